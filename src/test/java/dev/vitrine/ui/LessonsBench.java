package dev.vitrine.ui;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.support.memory.GarbageWatch;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.run.Session;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// What finished lessons leave behind. A robot takes lessons from all over the course in one
/// window, and starts each from the page of the course. Idle time is skipped. The argument is the
/// number of lessons.
final class LessonsBench {
    private static final int LESSONS_PER_LINE = 4;

    private LessonsBench() {}

    public static void main(String[] args) {
        GarbageWatch.start();
        HeadlessScreen.removeCopying();
        int count = args.length == 0 ? 10 : Integer.parseInt(args[0]);
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        List<Lesson> lessons =
                library.files().stream()
                        .map(library::read)
                        .filter(lesson ->
                                !lesson.isChallenge()
                                        && !lesson.isPuzzle()
                                        && !lesson.isExercise()
                                        && lesson.diagnosis() == null)
                        .toList();
        StartOptions welcome = StartOptions.ofWelcome().with(ClusterSetup.DEFAULT.withPort(0));
        List<WeakReference<Cluster>> clusters = new ArrayList<>();
        int minutes = 0;
        System.out.println("lessons  minutes  " + Footprint.HEADING + "  clusters");
        try (OpenWindow open = OpenWindow.with(welcome, library)) {
            Await.until("the first cluster", () -> open.window().session() != null);
            for (int done = 1; done <= count; done++) {
                Lesson lesson = lessons.get((done - 1) * lessons.size() / count);
                clusters.add(new WeakReference<>(play(open, lesson)));
                minutes += lesson.minutes();
                if (done == 1 || done % LESSONS_PER_LINE == 0 || done == count) {
                    System.out.printf(
                            "%7d %8d  %s %9d%n",
                            done,
                            minutes,
                            Footprint.line(),
                            clusters.stream().filter(each -> !each.refersTo(null)).count());
                }
            }
        }
        System.exit(0);
    }

    private static Cluster play(OpenWindow open, Lesson lesson) {
        WindowParts window = open.window();
        Session before = open.session();
        Fx.on(() -> {
            window.course().show();
            return true;
        });
        open.startFromCourse(lesson.id());
        Await.until(lesson.id(), () -> window.session() != null && window.session() != before);
        open.session().player().orElseThrow().setHurrying(true);
        Phase end = new LessonStudent(open, false).playToItsEnd();
        if (end != Phase.FINISHED) {
            System.out.println(lesson.id() + " ended as " + end);
        }
        return open.session().cluster();
    }
}
