package dev.vitrine.presenter;

import dev.vitrine.lesson.CodeExample;
import dev.vitrine.lesson.CodeExample.Kind;
import dev.vitrine.lesson.CodePage;
import dev.vitrine.lesson.Reference;
import dev.vitrine.presenter.LessonModel.Phase;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;

import java.util.List;
import java.util.Optional;

/// The view model of the page *In your program*. This page follows *Try this*, and precedes the
/// last page.
public final class CodeModel {
    private final ObjectProperty<CodePage> page =
            new SimpleObjectProperty<>(this, "page", CodePage.NONE);
    private final ObjectProperty<Kind> wanted =
            new SimpleObjectProperty<>(this, "wanted", Kind.PYTHON);
    private final BooleanProperty open = new SimpleBooleanProperty(this, "open");
    private final ReadOnlyObjectProperty<Phase> phase;
    private final TrialModel trial;

    CodeModel(ReadOnlyObjectProperty<Phase> phase, TrialModel trial) {
        this.phase = phase;
        this.trial = trial;
    }

    public ReadOnlyObjectProperty<CodePage> pageProperty() {
        return page;
    }

    /// The programming language that the student has chosen. The choice is kept for the next
    /// lessons.
    public ObjectProperty<Kind> wantedProperty() {
        return wanted;
    }

    /// False when the student has gone on to the last page.
    public BooleanProperty openProperty() {
        return open;
    }

    public boolean hasExamples() {
        return !page.get().isEmpty();
    }

    public boolean isShown() {
        return phase.get() == Phase.FINISHED && open.get() && !trial.isShown();
    }

    /// The example in the chosen language, or else the first example.
    public Optional<CodeExample> chosen() {
        List<CodeExample> all = page.get().examples();
        return all.stream()
                .filter(each -> each.kind() == wanted.get())
                .findFirst()
                .or(() -> all.stream().findFirst());
    }

    /// The references of the examples in all languages, so that a change of language does not
    /// change the stage. Empty while the page is not shown.
    public List<Reference> references() {
        return isShown() ? page.get().references() : List.of();
    }

    void offer(CodePage offered) {
        page.set(offered);
        open.set(!offered.isEmpty());
    }
}
