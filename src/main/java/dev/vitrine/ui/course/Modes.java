package dev.vitrine.ui.course;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.Optional;

/// The only place where the [Mode] changes. All methods are for the JavaFX thread.
///
/// ```text
/// ask, if work would be lost ──► end the old mode ──► change the value ──► begin the new mode
/// ```
///
/// Starting a lesson again is such a change, too. A fork and another try at a challenge replace
/// only the cluster.
public final class Modes {

    /// The callbacks with which the window takes part in a change of mode.
    public interface Parts {
        /// Runs `change`, unless the user wants to keep the running cluster.
        void askBeforeEnd(Runnable change);

        /// Afterwards the window ignores the events of the running cluster.
        void detach();

        /// Afterwards the window shows nothing of this mode.
        void end(Mode old);

        /// Shows the layout or the page of this mode.
        void begin(Mode next);
    }

    private final ReadOnlyObjectWrapper<Mode> current =
            new ReadOnlyObjectWrapper<>(this, "current", new Mode.None());
    private @Nullable Parts parts;

    /// Call it before the first change.
    public void setParts(Parts parts) {
        this.parts = parts;
    }

    public ReadOnlyObjectProperty<Mode> currentProperty() {
        return current.getReadOnlyProperty();
    }

    public Mode current() {
        return current.get();
    }

    /// The current lesson, puzzle or challenge.
    public Optional<Mode.Played> played() {
        return current() instanceof Mode.Played played ? Optional.of(played) : Optional.empty();
    }

    /// Changes the mode, unless the user wants to keep the running cluster.
    ///
    /// @param start starts the cluster of the new mode
    public void enter(Mode next, Runnable start) {
        askBeforeEnd(() -> enterNow(next, start));
    }

    /// Runs `change`, unless the user wants to keep the running cluster. Use it if other work must
    /// happen between the confirmation and [#enterNow].
    public void askBeforeEnd(Runnable change) {
        Objects.requireNonNull(parts).askBeforeEnd(change);
    }

    /// Changes the mode without asking the user.
    public void enterNow(Mode next, Runnable start) {
        // Detach first, so that no event of the old cluster changes the state that is reset next.
        Objects.requireNonNull(parts).detach();
        enterWithSameCluster(next, start);
    }

    /// Changes the mode, and does not end the running cluster.
    void enterWithSameCluster(Mode next, Runnable start) {
        Parts window = Objects.requireNonNull(parts);
        window.end(current());
        current.set(next);
        window.begin(next);
        start.run();
    }

    /// Shows the current mode again, for a user who has opened the panels or the course.
    void showAgain() {
        Objects.requireNonNull(parts).begin(current());
    }
}
