package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/// A lesson holds although its whole process stands still, as at a breakpoint or in a long garbage
/// collection.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it stops a process with a signal")
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class StoppedProcessTest {
    private static final int STOPPED_SECONDS = 20;

    @Test
    void lessonHoldsAndNobodyLosesASession() throws Exception {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Stopped.class.getName())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        try {
            assertThat(process.inputReader().lines())
                    .containsExactly("stopped", "wrong: []", "broken: ", "uncaused: []");
        } finally {
            process.destroyForcibly();
        }
    }

    /// Plays a lesson, and has itself stopped while the second step waits.
    static final class Stopped implements Audience {
        private String step = "";
        private boolean hasStopped;

        public static void main(String[] args) throws InterruptedException {
            Lesson lesson = LessonReader.read(Path.of("scenarios", "kill-the-leader.json"));
            try (Player player =
                    Player.open(lesson, lesson.timings(), new EventHub(), config -> config)) {
                LessonOutcome outcome = player.play(new Stopped());
                System.out.println("wrong: " + outcome.wrong());
                System.out.println("broken: " + outcome.broken());
                System.out.println("uncaused: " + outcome.uncaused());
            }
        }

        @Override
        public void onStep(String number, Lesson.Step next) {
            step = number;
        }

        @Override
        public void onWait(String text) {
            if (hasStopped || !step.equals("1.2")) {
                return;
            }
            hasStopped = true;
            String script = "kill -STOP $PPID && sleep " + STOPPED_SECONDS + "; kill -CONT $PPID";
            try {
                new ProcessBuilder("sh", "-c", script).start().onExit().join();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            System.out.println("stopped");
        }
    }
}
