package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.presenter.ReferenceModel;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.glossary.LinkedText;
import dev.vitrine.ui.panel.CopyMenu;
import dev.vitrine.ui.panel.PanelParts;

import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import javafx.stage.Stage;
import javafx.stage.Window;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.Consumer;

final class CopyMenuTest {
    private static final String SENTENCE = "Broker 1 is down.";

    private static void inPanel(Consumer<VBox> test) {
        Fx.on(() -> {
            VBox panel = new VBox();
            Stage stage = new Stage();
            stage.setScene(new Scene(panel, 400, 300));
            stage.show();
            try {
                test.accept(panel);
            } finally {
                stage.close();
            }
            return true;
        });
    }

    /// Returns the menus that the click opens.
    private static List<ContextMenu> rightClick(Node node) {
        List<Window> before = List.copyOf(Window.getWindows());
        node.fireEvent(
                new ContextMenuEvent(
                        ContextMenuEvent.CONTEXT_MENU_REQUESTED, 0, 0, 0, 0, false, null));
        return Window.getWindows().stream()
                .filter(each -> !before.contains(each))
                .map(ContextMenu.class::cast)
                .toList();
    }

    private static String copy(List<ContextMenu> menus) {
        assertThat(menus).hasSize(1);
        ContextMenu menu = menus.getFirst();
        assertThat(menu.isShowing()).isTrue();
        assertThat(menu.getItems().getFirst().getText()).isEqualTo("Copy");
        menu.getItems().getFirst().fire();
        menu.hide();
        return Clipboard.getSystemClipboard().getString();
    }

    @Test
    void sentenceIsCopiedEvenIfItIsReplacedMeanwhile() {
        inPanel(panel -> {
            CopyMenu.installOnTexts(panel);
            Node sentence = LinkedText.marked(SENTENCE, "", "", List.of(), new ReferenceModel());
            panel.getChildren().add(sentence);

            List<ContextMenu> menus = rightClick(sentence);
            panel.getChildren().clear();

            assertThat(copy(menus)).isEqualTo(SENTENCE);
        });
    }

    @Test
    void panelOffersTheTextUnderThePointer() {
        inPanel(panel -> {
            CopyMenu.installOnTexts(panel);
            Label name = new Label("min.insync.replicas");
            Label heading = PanelParts.heading("settings");
            Text value = new Text("2");
            Label hint = new Label("Space");
            Button button = new Button("Continue", hint);
            panel.getChildren()
                    .addAll(name, heading, new TextFlow(value, new Text(" of 3")), button);
            panel.applyCss();
            panel.layout();

            assertThat(copy(rightClick(name.lookup(".text")))).isEqualTo("min.insync.replicas");
            assertThat(copy(rightClick(heading))).isEqualTo("settings");
            assertThat(copy(rightClick(value))).isEqualTo("2 of 3");
            assertThat(rightClick(hint)).isEmpty();
            assertThat(rightClick(panel)).isEmpty();
        });
    }

    @Test
    void inspectorOffersItsTexts() {
        Fx.on(() -> {
            Stage stage = new Stage();
            try (WindowParts window =
                    CannedWindow.of(1_440, 900, 100, false, WindowPreferences.Look.LIGHT)) {
                window.model().selectionProperty().set(new Subject.OfNode(1));
                CannedWindow.settle(window);
                stage.setScene(window.scene());
                stage.show();

                Node title = window.scene().lookup("#inspector-title");
                assertThat(copy(rightClick(title))).isEqualTo("Broker 1");
            } finally {
                stage.close();
            }
            return true;
        });
    }
}
