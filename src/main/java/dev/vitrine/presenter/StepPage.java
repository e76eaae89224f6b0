package dev.vitrine.presenter;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Term;
import dev.vitrine.presenter.LessonModel.Check;
import dev.vitrine.presenter.LessonModel.Phase;

import javafx.beans.property.Property;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/// A saved copy of the state of a [LessonModel] in one step, or on the last page, for showing it
/// again.
public final class StepPage {
    private final LessonModel model;
    private final Phase phase;
    private final int chapter;
    private final int step;
    private final boolean wasLecture;
    private final @Nullable Set<Term> terms;
    private final List<Reference> references;
    private final List<Check> checks;

    /// Each runnable restores the saved value of one property.
    private final List<Runnable> values;

    /// Saves the current state of the model.
    public StepPage(LessonModel model) {
        this.model = model;
        phase = model.phaseProperty().get();
        chapter = model.chapterProperty().get();
        step = model.stepProperty().get();
        wasLecture = model.lectureProperty().get();
        terms = model.termsProperty().get();
        references = model.references().allProperty().get();
        checks = List.copyOf(model.checks());
        values =
                List.of(
                        keep(model.references().coloursProperty()),
                        keep(model.references().outputsProperty()),
                        keep(model.narrationProperty()),
                        keep(model.explanationProperty()),
                        keep(model.waitsForProperty()),
                        keep(model.missingProperty()),
                        keep(model.notesProperty()),
                        keep(model.turnProperty()),
                        keep(model.questionProperty()),
                        // After the question, because a new question clears what was typed.
                        keep(model.selectedProperty()),
                        keep(model.promptProperty()));
    }

    private static <T extends @Nullable Object> Runnable keep(Property<T> property) {
        T value = property.getValue();
        return () -> property.setValue(value);
    }

    /// Restores the saved state in the model.
    public void show() {
        model.enterStep("", List.of());
        model.enterChapter(chapter == 0 ? model.chapters().size() : chapter - 1);
        model.stepProperty().set(step);
        model.termsProperty().set(terms);
        model.references().allProperty().set(references);
        model.checks().setAll(checks);
        values.forEach(Runnable::run);
        model.phaseProperty().set(phase);
        if (wasLecture != model.lectureProperty().get()) {
            model.setLecture(!wasLecture);
        }
    }
}
