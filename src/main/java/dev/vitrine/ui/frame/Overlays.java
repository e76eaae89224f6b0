package dev.vitrine.ui.frame;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.ui.compare.ComparisonSheet;
import dev.vitrine.ui.edit.RemarksSheet;
import dev.vitrine.ui.panel.AboutSheet;
import dev.vitrine.ui.panel.AddPopovers;
import dev.vitrine.ui.panel.DiscardSheet;
import dev.vitrine.ui.panel.KeysSheet;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.TimingsSheet;
import dev.vitrine.ui.panel.UnsavedSheet;
import dev.vitrine.ui.panel.WhySheet;
import dev.vitrine.ui.theme.PanelIcon;

import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/// Shows the sheets and forms that cover the window until Escape or a click beside them. A sheet is
/// created when it is shown, and replaces the previous sheet. On the JavaFX thread.
public final class Overlays {
    /// Space between a sheet and the window's edge. A sheet that is too high scrolls.
    private static final Insets MARGIN = new Insets(12);

    private final Region veil = new Region();
    private final StackPane layer = new StackPane();
    private final Consumer<TimingPreset> chosen;
    private final AddPopovers forms;
    private boolean isLecture;
    private @Nullable Region sheet;

    /// The node that gets the focus back when the sheet closes.
    private @Nullable Node focusOwner;

    /// @param chosen receives the timings for a new cluster
    public Overlays(Consumer<TimingPreset> chosen, AddPopovers forms) {
        this.chosen = chosen;
        this.forms = forms;
        veil.getStyleClass().add("v-veil");
        veil.setOnMouseClicked(event -> hideSheet());
        layer.setVisible(false);
    }

    public Node node() {
        return layer;
    }

    private void show(Region next) {
        hideSheet();
        sheet = next;
        focusOwner = layer.getScene().getFocusOwner();
        next.setMaxSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
        StackPane.setMargin(next, MARGIN);
        layer.getChildren().setAll(veil, next);
        layer.setVisible(true);
    }

    /// Puts a button for closing beside the title of a sheet, which is its first node.
    private VBox withCloseButton(VBox titled) {
        Button close = PanelParts.iconButton(PanelIcon.CROSS, english("Close"), this::hideSheet);
        close.setId("close-sheet");
        Node title = titled.getChildren().removeFirst();
        titled.getChildren().addFirst(new BorderPane(null, null, close, null, title));
        return titled;
    }

    /// @return whether a sheet was shown
    private boolean hideSheet() {
        boolean wasShown = sheet != null;
        sheet = null;
        layer.getChildren().clear();
        layer.setVisible(false);
        if (wasShown && focusOwner != null) {
            focusOwner.requestFocus();
        }
        return wasShown;
    }

    public void toggleKeys() {
        if (sheet instanceof KeysSheet) {
            hideSheet();
        } else {
            KeysSheet keys = new KeysSheet(isLecture);
            keys.setOnMouseClicked(event -> hideSheet());
            show(withCloseButton(keys));
        }
    }

    /// @param isLecture whether the sheet of shortcuts lists the keys of a lecture
    public void setLecture(boolean isLecture) {
        this.isLecture = isLecture;
        if (sheet instanceof KeysSheet) {
            hideSheet();
        }
    }

    public void showComparison(ComparisonSheet comparison) {
        show(comparison);
        comparison.requestFocus();
    }

    public void showWhy(Headline headline, Snapshot snapshot) {
        show(new WhySheet(headline, snapshot, this::hideSheet));
    }

    public void showAbout() {
        show(withCloseButton(new AboutSheet()));
    }

    public void showTimings() {
        show(withCloseButton(new TimingsSheet(this::start)));
    }

    private void start(TimingPreset timings) {
        hide();
        chosen.accept(timings);
    }

    /// @param then runs if the user agrees to discard the cluster
    public void askToDiscard(Runnable then) {
        ask(DiscardSheet.ofCluster(this::hideSheet, then));
    }

    /// @param then runs if the user agrees to discard the moves of a puzzle
    public void askToDiscardMoves(Runnable then) {
        ask(DiscardSheet.ofMoves(this::hideSheet, then));
    }

    private void ask(DiscardSheet question) {
        show(question);
        question.focusKeep();
    }

    public void ask(UnsavedSheet question) {
        show(question);
        question.focusKeep();
    }

    /// @param then runs if the user accepts the remarks on the actions that the saved lesson omits
    public void askToSave(List<String> remarks, Runnable then) {
        RemarksSheet question = new RemarksSheet(remarks, this::hideSheet, then);
        show(question);
        question.focusSave();
    }

    /// Whether a sheet or a form is open.
    public boolean isShown() {
        return sheet != null || forms.isOpen();
    }

    public boolean isFormOpen() {
        return sheet instanceof RemarksSheet
                || sheet instanceof DiscardSheet
                || sheet instanceof UnsavedSheet
                || forms.isOpen()
                || sheet instanceof ComparisonSheet
                || sheet instanceof WhySheet;
    }

    /// @return whether a sheet or a form was open
    public boolean hide() {
        boolean open = hideSheet();
        return forms.hide() || open;
    }
}
