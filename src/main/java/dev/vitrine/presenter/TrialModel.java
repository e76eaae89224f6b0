package dev.vitrine.presenter;

import dev.vitrine.lesson.Control;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Trial;
import dev.vitrine.presenter.LessonModel.Phase;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;

import java.util.List;

/// The view model of *Try this*: the controls that the student can try after the last step, before
/// the last page.
public final class TrialModel {
    /// @param text says what to try, and what happens then
    public record Offer(String text, List<Control> controls) {
        static final Offer NONE = new Offer("", List.of());
    }

    private final ObjectProperty<Offer> offer =
            new SimpleObjectProperty<>(this, "offer", Offer.NONE);
    private final BooleanProperty open = new SimpleBooleanProperty(this, "open");
    private final ReadOnlyObjectProperty<Phase> phase;
    private final ReferenceModel references;

    TrialModel(ReadOnlyObjectProperty<Phase> phase, ReferenceModel references) {
        this.phase = phase;
        this.references = references;
    }

    public ReadOnlyObjectProperty<Offer> offerProperty() {
        return offer;
    }

    /// Whether a finished lesson shows the controls; otherwise it shows its last page.
    public BooleanProperty openProperty() {
        return open;
    }

    public boolean hasControls() {
        return !offer.get().controls().isEmpty();
    }

    /// Whether the controls are shown now.
    public boolean isShown() {
        return phase.get() == Phase.FINISHED && open.get();
    }

    /// Offers the controls of the last step, if it has any.
    public void offer(Step last) {
        Trial trial = last.guidance().trial();
        if (trial.hasControls()) {
            references.allProperty().set(trial.references());
            offer.set(new Offer(last.variation(), trial.controls()));
            open.set(true);
        }
    }

    public void clear() {
        open.set(false);
        offer.set(Offer.NONE);
    }
}
