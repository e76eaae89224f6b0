package dev.vitrine.presenter;

import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The state of *Auto*, which plays lessons without input.
///
/// ```text
/// OFF ⇄ PLAYING ── any input ──► PAUSED ── the user goes on by hand ──► OFF
///          ▲                        │
///          └─ its switch, or a loop ┘
/// ```
public final class AutoModel {
    public enum State {
        OFF,
        /// The lesson view hides its controls, and asks for no input.
        PLAYING,
        PAUSED
    }

    private final ObjectProperty<State> state =
            new SimpleObjectProperty<>(this, "state", State.OFF);
    private final StringProperty status = new SimpleStringProperty(this, "status", "");
    private final StringProperty announcement = new SimpleStringProperty(this, "announcement", "");
    private final IntegerProperty playedSteps = new SimpleIntegerProperty(this, "playedSteps");
    private long inputs;

    public ObjectProperty<State> stateProperty() {
        return state;
    }

    public boolean isPlaying() {
        return state.get() == State.PLAYING;
    }

    /// Turns *Auto* off if it is playing. Otherwise starts or resumes it.
    public void toggle() {
        state.set(isPlaying() ? State.OFF : State.PLAYING);
    }

    /// Counts a key press, click or scroll of the user, and pauses *Auto* if it is playing.
    public void onInput() {
        inputs++;
        if (isPlaying()) {
            state.set(State.PAUSED);
        }
    }

    /// The number of inputs so far.
    public long inputs() {
        return inputs;
    }

    /// The status line, which says when *Auto* continues, or that it is paused.
    public StringProperty statusProperty() {
        return status;
    }

    /// The action that *Auto* takes in place of the student, as a sentence; empty for none.
    public StringProperty announcementProperty() {
        return announcement;
    }

    /// How many steps *Auto* has played since the lesson started.
    public IntegerProperty playedStepsProperty() {
        return playedSteps;
    }
}
