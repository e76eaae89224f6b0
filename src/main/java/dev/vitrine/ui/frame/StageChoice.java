package dev.vitrine.ui.frame;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.ui.command.Choice;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.run.RunView;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableBooleanValue;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/// The user's choice of the stage's layout (brokers or topics), zoom and details, with its
/// commands.
public final class StageChoice {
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
    public BooleanProperty detailsProperty() {
        return details;
    }

    /// Zooms in, with -1 out, with 0 to fit the window.
    private void zoom(int step) {
        view.layout().zoom(step);
        choose(step == 0 ? null : view.layout().chosen());
    }

    private void choose(@Nullable ZoomLevel level) {
        view.layout().choose(level);
        preferences.level(level);
        view.stage().redraw();
    }

    public void bind(CommandSet commands) {
        commands.on(Command.PICTURE).lists(this::pictures).when(hasChoice::get);
        commands.on(Command.FIT)
                .runs(() -> zoom(0))
                .when(() -> !showsTopics.get())
                .ticked(() -> view.layout().chosen() == null);
        commands.on(Command.LEVEL)
                .lists(() -> Stream.of(ZoomLevel.values()).map(this::level).toList())
                .when(() -> !showsTopics.get());
        commands.on(Command.ZOOM_IN).runs(() -> zoom(1)).when(() -> canZoom(1));
        commands.on(Command.ZOOM_OUT).runs(() -> zoom(-1)).when(() -> canZoom(-1));
        commands.on(Command.DETAILS).runs(() -> details.set(!details.get())).ticked(details::get);
    }

    private boolean canZoom(int step) {
        return !showsTopics.get() && view.layout().canZoom(step);
    }

    private List<Choice> pictures() {
        return List.of(
                Choice.value(
                        "picture-brokers",
                        say("Brokers"),
                        !showsTopics.get(),
                        () -> topics.set(false)),
                Choice.value(
                        "picture-topics",
                        say("Topics and programs"),
                        showsTopics.get(),
                        () -> topics.set(true)));
    }

    private Choice level(ZoomLevel level) {
        return Choice.value(
                "zoom-" + level.id(),
                level.word() + ": " + level.purpose(),
                view.layout().chosen() == level,
                () -> choose(level));
    }
}
