package dev.vitrine.ui;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.run.RunView;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The user's choice of the stage's layout (brokers or topics), zoom and details, with its menu
/// items.
final class StageChoice {
    private static final String DETAILS = "details";

    private final RunView view;
    private final WindowPreferences preferences;
    private final BooleanProperty topics = new SimpleBooleanProperty();
    private final BooleanProperty details = new SimpleBooleanProperty();
    private final BooleanBinding hasChoice;
    private final BooleanBinding showsTopics;

    /// @param teaches whether a lesson is played. Lessons speak of brokers, so they offer only the
    ///   layout with brokers
    StageChoice(RunView view, WindowPreferences preferences, ObservableBooleanValue teaches) {
        this.view = view;
        this.preferences = preferences;
        view.layout().choose(preferences.level());
        topics.set(preferences.showsTopics());
        topics.subscribe((_, now) -> preferences.showTopics(now));
        hasChoice =
                Bindings.not(teaches)
                        .and(view.showsSidesProperty().not())
                        .and(view.watchedProperty().not());
        showsTopics = topics.and(hasChoice);
        showsTopics.subscribe(view::showTopics);
        details.set(preferences.isOpen(DETAILS));
        details.subscribe((_, now) -> preferences.open(DETAILS, now));
        details.subscribe(all -> {
            view.layout().showDetails(all);
            view.stage().redraw();
        });
    }

    /// Whether every subject always shows its details.
    BooleanProperty detailsProperty() {
        return details;
    }

    /// Zooms in, with -1 out, with 0 to fit the window.
    void zoom(int step) {
        view.layout().zoom(step);
        choose(step == 0 ? null : view.layout().chosen());
    }

    private void choose(@Nullable ZoomLevel level) {
        view.layout().choose(level);
        preferences.level(level);
        view.stage().redraw();
    }

    List<MenuItem> items() {
        Menu zoom = new Menu(say("Zoom"));
        zoom.setId("zoom");
        zoom.setDisable(showsTopics.get());
        zoom.getItems()
                .add(
                        item(
                                "zoom-fit",
                                say("Fit to the window  (0)"),
                                view.layout().chosen() == null,
                                () -> choose(null)));
        for (ZoomLevel level : ZoomLevel.values()) {
            zoom.getItems()
                    .add(
                            item(
                                    "zoom-" + level.id(),
                                    level.word() + ": " + level.purpose(),
                                    view.layout().chosen() == level,
                                    () -> choose(level)));
        }
        CheckMenuItem all = new CheckMenuItem(say("All details"));
        all.setId("show-details");
        all.setSelected(details.get());
        all.setOnAction(_ -> details.set(!details.get()));
        return hasChoice.get()
                ? List.of(
                        item(
                                "picture-brokers",
                                say("Brokers"),
                                !topics.get(),
                                () -> topics.set(false)),
                        item(
                                "picture-topics",
                                say("Topics and programs"),
                                topics.get(),
                                () -> topics.set(true)),
                        zoom,
                        all)
                : List.of(zoom, all);
    }

    private static MenuItem item(String id, String text, boolean isChosen, Runnable choose) {
        RadioMenuItem item = new RadioMenuItem(text);
        item.setId(id);
        item.setSelected(isChosen);
        item.setOnAction(_ -> choose.run());
        return item;
    }
}
