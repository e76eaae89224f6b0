package dev.vitrine.ui;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.gallery.CannedRecords;
import dev.vitrine.picture.gallery.Exhibit;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.picture.words.ShownQuestion.Choice;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;

import java.nio.file.Path;
import java.util.List;

/// The whole window with a canned moment, that nobody sees, and no cluster. Its toolkit lays it out
/// and draws it all the same. On the JavaFX thread.
final class CannedWindow {
    private CannedWindow() {}

    static WindowParts of(
            int width, int height, int percent, boolean projector, WindowPreferences.Look look) {
        WindowPreferences preferences = WindowPreferences.none();
        preferences.size(width, height);
        preferences.look(look);
        preferences.percent(percent);
        preferences.motion(WindowPreferences.Motion.FULL);
        WindowParts window =
                new WindowParts(
                        StartOptions.ofFreePlay(0),
                        preferences,
                        new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH));
        window.setContents(new CannedRecords());
        teach(window);
        settle(window);
        if (projector) {
            window.toggleProjector();
        }
        show(window);
        window.model().selectionProperty().set(moment().selection());
        show(window);
        return window;
    }

    /// In the middle of a lesson, with a question that was answered.
    private static void teach(WindowParts window) {
        LessonModel lesson = window.lesson();
        lesson.begin(
                "Who leads next?",
                List.of("Three brokers, one topic", "The leader dies", "The old leader returns"));
        lesson.enterChapter(1);
        lesson.enterStep(
                "Broker 2 led orders-1. It died with records that nobody had copied yet.",
                List.of("Another broker leads orders-1.", "Nothing acknowledged is lost."));
        lesson.questionProperty()
                .set(
                        ShownQuestion.of(
                                        "Who becomes the leader?",
                                        List.of(
                                                new Choice("Broker 1", 1, new Subject.OfNode(1)),
                                                new Choice("Broker 3", 3, new Subject.OfNode(3))))
                                .answer(3));
        lesson.preview("Another broker leads orders-1.", true);
        lesson.waitsForProperty().set("broker 3 to be told");
        window.bar().breadcrumbOfLesson("Who leads next?");
    }

    /// Shows it the moment.
    static void show(WindowParts window) {
        window.show(moment().snapshot(), moment().nowMs());
        settle(window);
    }

    static void settle(WindowParts window) {
        ScaledRoot.settle(window.scene());
        window.scene().getRoot().layout();
    }

    private static Exhibit moment() {
        return Exhibits.all().stream()
                .filter(exhibit -> exhibit.fullName().equals("stage-failed-over"))
                .findFirst()
                .orElseThrow();
    }
}
