package dev.vitrine.presenter;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Lesson;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;

import org.jspecify.annotations.Nullable;

/// The view model of a diagnosis lesson. It tells the window whether to hide the cause from the
/// student.
public final class DiagnosisModel {
    private final ObservableValue<@Nullable Lesson> lesson;
    private final BooleanProperty hidden = new SimpleBooleanProperty(this, "hidden");

    DiagnosisModel(ObservableValue<@Nullable Lesson> lesson) {
        this.lesson = lesson;
        lesson.addListener((of, before, now) -> hidden.set(false));
    }

    /// The diagnosis of the current lesson; null if the lesson is no diagnosis.
    public @Nullable Diagnosis played() {
        Lesson now = lesson.getValue();
        return now == null ? null : now.diagnosis();
    }

    /// Whether the window must hide everything that reveals the cause.
    public BooleanProperty hiddenProperty() {
        return hidden;
    }

    public boolean isHidden() {
        return hidden.get();
    }
}
