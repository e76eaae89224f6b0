package dev.vitrine.ui;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.presenter.LessonModel.Welcome;
import dev.vitrine.run.player.Turn;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.draw.DrawingView;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// The lesson view without a cluster. It shows moments of lessons. On the JavaFX thread.
final class LessonScreen {
    private final WindowParts window;

    LessonScreen(int width, int height) {
        window = CannedWindow.of(width, height, 100, false, WindowPreferences.Look.LIGHT);
        window.layout().shownProperty().set(true);
        window.layout().stage().setTravelMs(0);
    }

    WindowParts window() {
        return window;
    }

    DrawingView stage() {
        return window.layout().stage();
    }

    void resize(int width, int height) {
        window.scene().getRoot().resize(width, height);
        CannedWindow.settle(window);
    }

    void show(Lesson lesson, LessonMoment moment, Snapshot snapshot, RecordContents contents) {
        show(lesson, moment);
        window.layout().setRecords(contents, moment::newest);
        window.layout().follow(moment.aim());
        // The side panel reads a run, and this window has none.
        window.tabs().showInLesson("");
        window.layout().show(snapshot, snapshot.atMs());
        CannedWindow.settle(window);
    }

    private void show(Lesson lesson, LessonMoment moment) {
        LessonModel model = window.lesson();
        model.begin(lesson);
        model.termsProperty().set(terms(lesson, moment));
        model.enterChapter(moment.chapter() - 1);
        model.stepProperty().set(moment.step());
        model.references()
                .allProperty()
                .set(moment.phrases().stream().map(LessonMoment.Phrase::reference).toList());
        model.narrationProperty().set(moment.narration());
        model.questionProperty().set(moment.question());
        model.explanationProperty().set(moment.explanation());
        model.promptProperty().set(Prompt.CONTINUE);
        if (!moment.turn().isEmpty()) {
            List<Action> actions =
                    moment.faults().stream().map(Fault::parse).map(Action::of).toList();
            model.turnProperty().set(new Turn(moment.turn(), actions));
            model.promptProperty().set(Prompt.TURN);
        }
        if (lesson.id().equals("welcome")) {
            model.welcomeProperty().set(new Welcome(true, "The first record", 4));
        }
    }

    /// The terms that are explained by then; null if the stage shows all labels.
    static @Nullable Set<Term> terms(Lesson lesson, LessonMoment moment) {
        if (lesson.knows() == null) {
            return null;
        }
        Set<Term> terms = EnumSet.noneOf(Term.class);
        terms.addAll(lesson.knows());
        for (int chapter = 0; chapter < moment.chapter(); chapter++) {
            List<Step> steps = lesson.chapters().get(chapter).steps();
            int last = chapter + 1 < moment.chapter() ? steps.size() : moment.step();
            steps.subList(0, last).forEach(each -> terms.addAll(each.guidance().introduces()));
        }
        return terms;
    }
}
