package dev.vitrine.ui.model;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.run.player.replay.PuzzleAttempt;

import javafx.beans.binding.Bindings;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/// What the bar of a puzzle shows.
public final class PuzzleModel {
    private final ObjectProperty<@Nullable Lesson> lesson =
            new SimpleObjectProperty<>(this, "lesson");
    private final ObjectProperty<PuzzleAttempt.State> state =
            new SimpleObjectProperty<>(this, "state", PuzzleAttempt.State.STARTING);
    private final IntegerProperty hint = new SimpleIntegerProperty(this, "hint");
    private final ObservableValue<StageOptions> stage =
            Bindings.createObjectBinding(
                    () ->
                            Optional.ofNullable(lesson.get())
                                    .map(it -> StageOptions.ofPuzzle(it, isWon()))
                                    .orElse(StageOptions.EXPLORE),
                    lesson,
                    state);
    private String lastId = "";

    /// The same puzzle keeps its hint.
    public void begin(Lesson next) {
        if (!next.id().equals(lastId)) {
            hint.set(0);
        }
        lastId = next.id();
        state.set(PuzzleAttempt.State.STARTING);
        lesson.set(next);
    }

    public void leave() {
        lesson.set(null);
    }

    public boolean isShown() {
        return lesson.get() != null;
    }

    public boolean isUntouched() {
        return isShown() && state.get().history().isEmpty();
    }

    public boolean isWon() {
        return isShown() && state.get().phase() == PuzzleAttempt.Phase.WON;
    }

    /// Null while the student solves no puzzle.
    public ReadOnlyObjectProperty<@Nullable Lesson> lessonProperty() {
        return lesson;
    }

    public ObjectProperty<PuzzleAttempt.State> stateProperty() {
        return state;
    }

    /// The number of the hint that is shown, from 1; 0 for none.
    public IntegerProperty hintProperty() {
        return hint;
    }

    /// What the stage of free play shows, with or without a puzzle.
    public ObservableValue<StageOptions> stageProperty() {
        return stage;
    }
}
