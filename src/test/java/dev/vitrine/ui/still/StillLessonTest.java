package dev.vitrine.ui.still;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.export.slide.LiveLesson;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Theme;
import dev.vitrine.run.player.Audience;
import dev.vitrine.ui.Await;

import javafx.application.Platform;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class StillLessonTest {

    /// Otherwise a consumer that is busy for ten seconds can be done before the next step acts.
    @Test
    void timeStandsStillWhileTheLessonWaitsForJavaFx() throws InterruptedException {
        HeadlessDrawing.start();
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), "en");
        Lesson lesson = library.read(Path.of("scenarios", "welcome.json"));

        List<Boolean> wasPaused = new CopyOnWriteArrayList<>();
        try (LiveLesson played = LiveLesson.start(lesson, lesson.timings())) {
            DilatableClock clock = played.player().run().cluster().clock();
            Audience keepsJavaFxBusy =
                    new Audience() {
                        @Override
                        public void onNarration(String words) {
                            Thread playing = Thread.currentThread();
                            Platform.runLater(() -> {
                                while (!waitsForAResult(playing)) {
                                    Thread.onSpinWait();
                                }
                                wasPaused.add(clock.isPaused());
                            });
                        }
                    };

            var _ = ReferenceCheck.playOnLaptop(played, keepsJavaFxBusy, library, _ -> {});
        }

        assertThat(wasPaused).containsOnly(true);
    }

    /// A suite has a window for each lesson, and the window holds the lesson's cluster.
    @Test
    void closedWindowAndItsLessonAreCollected() throws InterruptedException {
        WeakReference<LiveLesson> closed = playWithPictures();

        Await.until(
                "the lesson to be collected",
                () -> {
                    System.gc();
                    return closed.refersTo(null);
                });
    }

    private static WeakReference<LiveLesson> playWithPictures() throws InterruptedException {
        HeadlessDrawing.start();
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), "en");
        Lesson lesson = library.read(Path.of("scenarios", "welcome.json"));
        LessonScreenshots.Format format = new LessonScreenshots.Format(1_280, 720, Theme.LIGHT);
        List<Screenshot> pictures = new CopyOnWriteArrayList<>();
        try (LiveLesson played = LiveLesson.start(lesson, lesson.timings());
                LessonScreenshots window =
                        new LessonScreenshots(
                                new Audience() {}, played, library, format, pictures::add)) {
            assertThat(played.play(window).broken()).isEmpty();
            assertThat(pictures).isNotEmpty();
            return new WeakReference<>(played);
        }
    }

    private static boolean waitsForAResult(Thread thread) {
        return LockSupport.getBlocker(thread)
                instanceof CompletableFuture.AsynchronousCompletionTask;
    }
}
