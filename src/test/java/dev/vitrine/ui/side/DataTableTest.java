package dev.vitrine.ui.side;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.ui.Await;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.model.Inspection.Table;

import javafx.scene.Scene;
import javafx.scene.control.Tooltip;
import javafx.scene.robot.Robot;
import javafx.stage.Stage;
import javafx.stage.Window;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

final class DataTableTest {
    private final DataTable table = Fx.on(() -> new DataTable(5, _ -> {}));
    private final Stage stage = Fx.on(Stage::new);

    @AfterEach
    void closeWindow() {
        Fx.on(() -> {
            stage.close();
            return true;
        });
    }

    @Test
    void tooltipStaysOpenWhileOtherRowsChange() {
        Fx.on(() -> {
            stage.setScene(new Scene(table, 300, 200));
            stage.show();
            return show("first", "second", "third");
        });
        Await.until("the next frame", () -> true);
        Fx.on(() -> {
            new Robot().mouseMove(table.lookup(".table-row-cell").localToScreen(40, 10));
            return true;
        });
        Await.until("the tooltip", () -> openTips().contains("first"));

        assertThat(Fx.on(() -> show("first", "changed"))).containsExactly("first");
    }

    /// @return the texts of the tooltips that are then open
    private List<String> show(String... rows) {
        table.show(
                Table.of("Rows", List.of("name"), Stream.of(rows).map(List::of).toList()),
                new Mentions(Snapshot.EMPTY));
        table.applyCss();
        table.layout();
        return openTips();
    }

    private static List<String> openTips() {
        return Window.getWindows().stream()
                .filter(Tooltip.class::isInstance)
                .map(each -> ((Tooltip) each).getText())
                .toList();
    }
}
