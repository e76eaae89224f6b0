package dev.vitrine.cli;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.classroom.exercise.ExerciseReport;
import dev.vitrine.classroom.exercise.ExerciseText;
import dev.vitrine.classroom.exercise.ProgramEvent;
import dev.vitrine.classroom.exercise.TestListener;
import dev.vitrine.classroom.exercise.TestResult;
import dev.vitrine.classroom.exercise.Verdict;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.RetriedFiles;
import dev.vitrine.cluster.recording.Recorder;
import dev.vitrine.cluster.workload.Auditor;
import dev.vitrine.lesson.Exercise;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.player.Player;
import dev.vitrine.support.failure.CommandException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/// Prints the tests of an exercise while they run, and records one of them.
final class TextTests implements TestListener, AutoCloseable {
    /// How many of the program's last lines are printed when a test fails.
    private static final int LINES_MAX = 20;

    private static final String INDENT = "      ";

    private final PrintWriter out;
    private final boolean isVerbose;
    private final @Nullable Path record;
    private @Nullable Recorder recorder;
    private @Nullable Auditor auditor;

    /// The test whose recording is in the file; null before the first result.
    private @Nullable TestResult recorded;

    /// @param record the file for the first test that fails, or else the last one; may be null
    TextTests(PrintWriter out, boolean isVerbose, @Nullable Path record) {
        this.out = out;
        this.isVerbose = isVerbose;
        this.record = record;
    }

    @Override
    public void onTest(int number, Lesson test, EventHub hub) {
        if (record == null || (recorded != null && !recorded.passed())) {
            return;
        }
        if (recorded != null) {
            delete(record);
        }
        recorder = Recorder.begin(record, hub, this::print);
    }

    private static void delete(Path file) {
        try {
            RetriedFiles.delete(file);
        } catch (IOException e) {
            throw new CommandException("cannot write to " + file + ": " + FileErrors.reason(e));
        }
    }

    @Override
    public void onCluster(LiveRun run) {
        if (recorder != null) {
            auditor = run.recordTo(recorder);
        }
    }

    @Override
    public void onNarration(String words) {
        if (isVerbose) {
            print(INDENT + words);
        }
    }

    @Override
    public void onProgram(ProgramEvent event) {
        if (isVerbose) {
            print(event);
        }
    }

    @Override
    public void onResult(TestResult result) {
        if (recorder != null) {
            recorded = result;
        }
        String sign =
                result.passed()
                        ? "PASS  "
                        : result.verdict() == Verdict.NOT_RUN ? "SKIP  " : "FAIL  ";
        print(sign + ExerciseText.line(result));
        if (!result.detail().isEmpty()) {
            print(INDENT + result.detail());
        }
        if (!result.passed() && !isVerbose) {
            List<ProgramEvent> output = result.output();
            output.subList(Math.max(0, output.size() - LINES_MAX), output.size())
                    .forEach(this::print);
        }
        result.account().forEach(line -> print(INDENT + line));
    }

    @Override
    public void close(Player player) {
        if (auditor != null) {
            auditor.close();
            auditor = null;
        }
        // First, so that the recording does not end with the death of all brokers.
        close();
        player.close();
    }

    /// @param name the exercise as the command exercise takes it
    void end(Lesson lesson, String name, ExerciseReport report) {
        print(ExerciseText.summary(report.results()));
        Exercise exercise = Objects.requireNonNull(lesson.exercise());
        if (report.passed() && !exercise.success().isEmpty()) {
            print(exercise.success());
        } else if (!report.passed() && !exercise.hints().isEmpty()) {
            print(say("For a hint: %s", "vitrine exercise " + name + " --hints 1"));
        }
        if (recorded != null) {
            print(ExerciseText.recorded(recorded, String.valueOf(record)));
        }
    }

    private void print(ProgramEvent event) {
        print(INDENT + "| " + event.text());
    }

    private void print(String line) {
        out.println(line);
        out.flush();
    }

    /// Ends the recording.
    @Override
    public void close() {
        if (recorder != null) {
            recorder.close();
            recorder = null;
        }
    }
}
