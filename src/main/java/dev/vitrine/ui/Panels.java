package dev.vitrine.ui;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.panel.CollapsiblePane;
import dev.vitrine.ui.panel.Drawer;
import dev.vitrine.ui.panel.InspectorPanel;
import dev.vitrine.ui.panel.LessonPanel;

import javafx.beans.value.ObservableBooleanValue;
import javafx.geometry.Side;
import javafx.scene.control.TextField;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// The panels around the stage: lesson on the left, inspector on the right, time bar, events and
/// views below. Each can be hidden. The preferences store which panels are open, and the open tab.
final class Panels {
    private final Map<Side, CollapsiblePane> folds = new EnumMap<>(Side.class);
    private final Map<Side, Boolean> openBefore = new EnumMap<>(Side.class);
    private final Drawer drawer;

    /// Whether panels are changing for projector mode, not by the user.
    private boolean makingRoom;

    /// @param hasLesson whether a lesson is played
    Panels(
            WindowPreferences preferences,
            ObservableBooleanValue hasLesson,
            LessonPanel lesson,
            InspectorPanel inspector,
            Region time,
            Drawer drawer,
            BorderPane frame) {
        this.drawer = drawer;
        folds.put(
                Side.LEFT,
                new CollapsiblePane(
                        Side.LEFT, say("Hide the lesson"), say("Show the lesson"), lesson));
        folds.put(
                Side.RIGHT,
                new CollapsiblePane(
                        Side.RIGHT,
                        say("Hide the inspector"),
                        say("Show the inspector"),
                        inspector));
        folds.put(
                Side.BOTTOM,
                new CollapsiblePane(
                        Side.BOTTOM,
                        say("Hide events and views"),
                        say("Show events and views"),
                        drawer));
        frame.setLeft(fold(Side.LEFT));
        frame.setRight(fold(Side.RIGHT));
        frame.setBottom(new VBox(time, fold(Side.BOTTOM)));
        PanelAutoHide narrow =
                new PanelAutoHide(
                        frame.widthProperty(), hasLesson, fold(Side.LEFT), fold(Side.RIGHT));
        folds.forEach((side, fold) -> {
            String name = side.name().toLowerCase(Locale.ROOT);
            fold.openProperty().set(preferences.isOpen(name));
            fold.openProperty()
                    .subscribe(open -> {
                        if (!narrow.isFolding() && !makingRoom) {
                            preferences.open(name, open);
                        }
                    });
        });
        narrow.install();
        drawer.height(preferences.drawerHeight());
        frame.heightProperty().subscribe(high -> drawer.room(high.doubleValue()));
        drawer.setOnHeight(preferences::drawerHeight);
        drawer.open(preferences.tab());
        drawer.shownProperty().subscribe((before, now) -> preferences.tab(now));
    }

    private CollapsiblePane fold(Side side) {
        return Objects.requireNonNull(folds.get(side), side.name());
    }

    /// The panel at a side, also while it is hidden.
    Region panel(Side side) {
        return fold(side).panel();
    }

    /// Hides or shows a panel.
    void toggle(Side side) {
        CollapsiblePane fold = fold(side);
        fold.openProperty().set(!fold.openProperty().get());
    }

    /// Types a digit into the answer to a lesson's question.
    void typeAnswer(int digit) {
        if (fold(Side.LEFT).panel().lookup("#answer") instanceof TextField answer) {
            answer.requestFocus();
            answer.appendText(Integer.toString(digit));
            answer.end();
        }
    }

    /// Opens a tab below the stage, and the panel if it is hidden.
    void openTab(String id) {
        drawer.open(id);
        fold(Side.BOTTOM).openProperty().set(true);
    }

    /// Opens the next tab below the stage, or with -1 the previous one.
    void openTab(int step) {
        List<String> ids = drawer.ids();
        int at = ids.indexOf(drawer.shownProperty().get());
        openTab(ids.get(Math.floorMod(at + step, ids.size())));
    }

    /// Hides panels for projector mode, and restores them afterwards.
    void setProjector(boolean chosen) {
        makingRoom = true;
        if (chosen) {
            folds.forEach((side, fold) -> openBefore.put(side, fold.openProperty().get()));
            fold(Side.RIGHT).openProperty().set(false);
            fold(Side.BOTTOM).openProperty().set(false);
        } else {
            openBefore.forEach((side, open) -> fold(side).openProperty().set(open));
        }
        makingRoom = false;
    }
}
