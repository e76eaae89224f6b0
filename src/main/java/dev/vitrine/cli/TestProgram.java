package dev.vitrine.cli;

import dev.vitrine.classroom.exercise.ExerciseReport;
import dev.vitrine.classroom.exercise.ExerciseRun;
import dev.vitrine.classroom.exercise.ProgramCommand;
import dev.vitrine.classroom.exercise.TestResult;
import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.FilePermissions;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Wait;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.support.output.ShortPaths;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/// `test EXERCISE -- COMMAND…`: tests the user's program.
@Command(
        name = "test",
        customSynopsis = "vitrine test [OPTIONS] EXERCISE -- COMMAND...",
        description =
                "Test your own program with an exercise, while brokers and the program are killed."
                    + " Each test has a new cluster, whose address is in KAFKA_BOOTSTRAP_SERVERS."
                    + " Exits with code 1 if a test fails.",
        sortOptions = false)
final class TestProgram implements Callable<Integer> {
    private static final int PATIENCE_MAX = (int) (Wait.WITHIN_MS_MAX / 1_000);

    @Parameters(
            index = "0",
            paramLabel = "EXERCISE",
            description = "The exercise's file, or its id as the command exercise lists it.")
    private String exercise = "";

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description =
                    "What starts your program, such as python3 billing.py. No shell reads it.")
    private List<String> words = List.of();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "The port of broker 1, for a program with a fixed address such as"
                            + " localhost:9092. The other brokers get the next ports. Default: free"
                            + " ports.")
    private int port;

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description =
                    "Write the results to a file: JSON for FILE.json, JUnit XML for FILE.xml. May"
                            + " be given twice.")
    private List<Path> reports = new ArrayList<>();

    @Option(
            names = "--record",
            paramLabel = "FILE",
            description =
                    "Record the first test that fails, or else the last one. vitrine FILE opens"
                            + " it.")
    private @Nullable Path record;

    @Option(
            names = "--patience",
            paramLabel = "SECONDS",
            description =
                    "How long a test waits for the program before it gives up. Default: as the"
                            + " exercise says, usually 60.")
    private @Nullable Integer patience;

    @Option(
            names = "--verbose",
            description =
                    "Print each step, and the program's output as it comes. Default: only its last"
                            + " lines when a test fails.")
    private boolean isVerbose;

    @Mixin private CourseOption course = new CourseOption();

    @Mixin private LanguageOption in = new LanguageOption();

    @Spec private CommandSpec spec;

    private final Map<Path, FilePermissions> reportPermissions = new LinkedHashMap<>();

    @Override
    public Integer call() {
        reports.forEach(this::prepareReport);
        Lesson lesson = in.readExercise(course.exercise(exercise, in));
        if (words.isEmpty()) {
            throw new CommandException(
                    "say what starts your program, as in: vitrine test "
                            + exercise
                            + " -- python3 my_program.py");
        }
        ProgramCommand command = new ProgramCommand(words, Path.of(""));
        PrintWriter out = spec.commandLine().getOut();
        in.use();
        try (TextTests text = new TextTests(out, isVerbose, record)) {
            ExerciseRun run =
                    new ExerciseRun(lesson, command, config -> config.withBasePort(port), text);
            if (patience != null) {
                CommandException.checkRange("--patience", patience, 1, PATIENCE_MAX);
                run.setPatienceMs(TimeUnit.SECONDS.toMillis(patience));
            }
            out.println(lesson.title());
            out.flush();
            ExerciseReport report = new ExerciseReport(lesson.id(), command, runAll(run));
            text.end(lesson, exercise + course.words(), report);
            reportPermissions.forEach((file, permissions) -> write(report, file, permissions));
            return report.passed() ? 0 : ExitCodes.FAILED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCodes.FAILED;
        }
    }

    /// Ctrl-C also reaches the program. That must not become a verdict.
    private static List<TestResult> runAll(ExerciseRun run) throws InterruptedException {
        Thread cancel = new Thread(run::cancel, "cancel-tests");
        Runtime.getRuntime().addShutdownHook(cancel);
        try {
            return run.runAll();
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(cancel);
            } catch (IllegalStateException e) {
                // The process is ending.
            }
        }
    }

    private static boolean isOfKind(Path file, String suffix) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(suffix);
    }

    private void prepareReport(Path file) {
        if (Files.isDirectory(file) || !(isOfKind(file, ".json") || isOfKind(file, ".xml"))) {
            throw new CommandException(
                    "--report needs a file that ends with .json or .xml, not " + file);
        }
        reportPermissions.putIfAbsent(
                file,
                OutputCheck.removeOld(
                        isOfKind(file, ".xml") ? OutputKind.XML_REPORT : OutputKind.JSON_REPORT,
                        file));
    }

    private void write(ExerciseReport report, Path file, FilePermissions permissions) {
        try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            String text =
                    ShortPaths.of(spec.commandLine().getParseResult().expandedArgs())
                            .in(isOfKind(file, ".xml") ? report.xml() : report.json());
            WholeFile.write(
                    file, permissions, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new CommandException(
                    "cannot write to " + file + ": " + FileErrors.whyNotWritten(e));
        }
    }
}
