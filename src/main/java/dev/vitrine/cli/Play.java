package dev.vitrine.cli;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.files.FilePermissions;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Outcome;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.Quantity;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.file.ChallengeSolution;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.model.fault.TimeCommand;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.Report;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.WindowLauncher;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.draw.HeadlessDrawing;
import dev.vitrine.ui.slide.LiveLesson;
import dev.vitrine.ui.still.LessonScreenshots;
import dev.vitrine.ui.still.ReferenceCheck;
import dev.vitrine.ui.still.Screenshot;
import dev.vitrine.ui.still.StillLesson;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/// `play FILE or ID`: a lesson, without a window as a page of text.
@Command(name = "play", description = "Play a lesson.", sortOptions = false)
final class Play implements Callable<Integer> {
    private static final int PATIENCE_MAX = (int) (Wait.WITHIN_MS_MAX / 1_000);

    @Parameters(
            paramLabel = "LESSON",
            description = "The lesson's file, or its id as the command lessons lists it.")
    private String lesson = "";

    @Option(names = "--headless", description = "Play as text, without a window.")
    private boolean headless;

    @Option(
            names = "--check",
            description =
                    "Exit with code 1 if a fact does not hold, a control breaks its promise, or the"
                            + " stage does not show what a text refers to, and say which one.")
    private boolean check;

    @Mixin private PictureOptions pictures = new PictureOptions();

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description = "Write the result of every fact and the failed pictures to a JSON file.")
    private @Nullable Path report;

    @Option(
            names = "--timings",
            paramLabel = "PRESET",
            description =
                    "classroom (timeouts about ten times shorter than Kafka's) or production"
                            + " (Kafka's own timeouts). Default: the lesson's own setting.")
    private @Nullable TimingPreset timings;

    @Option(
            names = "--patience",
            paramLabel = "SECONDS",
            description =
                    "Without a window: wait at most this long for each condition. Default: as the"
                            + " lesson says.")
    private int patience = PATIENCE_MAX;

    @Option(
            names = "--solution",
            paramLabel = "FILE",
            description =
                    "Without a window: test a challenge, or the first solution of a puzzle, with"
                        + " the settings of this JSON file. Default: the lesson's own solution.")
    private @Nullable Path solution;

    @Option(
            names = "--speed",
            paramLabel = "N",
            description =
                    "The speed of the cluster's time: 1 is real time, 0.1 is ten times slower."
                            + " Default: 1 in a window; without one, idle time is skipped.")
    private @Nullable Double speed;

    @Mixin private CaseOption hidden = new CaseOption();

    @Mixin private LanguageOption in = new LanguageOption();

    @Spec private CommandSpec spec;

    /// False if the options are wrong.
    private boolean wantsWindow;

    private FilePermissions reportPermissions = FilePermissions.DEFAULT;

    @Override
    public Integer call() throws InterruptedException {
        if (report != null) {
            reportPermissions = OutputCheck.removeOld(OutputKind.JSON_REPORT, report);
        }
        wantsWindow =
                !(pictures.areWanted() || headless || check || report != null || solution != null);
        Path file = in.file(lesson);
        if (wantsWindow() && Display.missing().isEmpty() && in.isExercise(file)) {
            WindowLauncher.open(file, null, 1, in.typed());
            return 0;
        }
        Lesson parsed = hidden.of(in.read(file));
        int slowdown = slowdown();
        if (opensWindow()) {
            WindowLauncher.launch(
                    StartOptions.ofLesson(file, timings, slowdown, in.typed())
                            .inCase(hidden.number()));
            return 0;
        }
        CommandException.checkRange("--patience", patience, 1, PATIENCE_MAX);
        if (solution != null && parsed.isPuzzle()) {
            PuzzleLessons of = new PuzzleLessons(parsed);
            parsed = of.prevention(of.puzzle().solutions().getFirst());
        }
        PrintWriter out = spec.commandLine().getOut();
        TextLesson text = new TextLesson(out, solution == null ? null : solution(parsed, solution));
        KeptPictures kept = pictures.kept();
        PictureReport drawn = new PictureReport();
        boolean checksReferences = check && parsed.hasReferences() && canDraw();
        Outcome outcome =
                pictures.areWanted() || checksReferences
                        ? playAndDraw(parsed, text, kept, checksReferences ? drawn : null)
                        : play(parsed, text);
        if (parsed.isPuzzle() && (check || report != null)) {
            outcome = playOtherChecks(parsed, outcome, text);
        }
        Report results =
                new Report(
                        outcome,
                        kept == null ? Map.of() : kept.differencesByName(),
                        drawn.failures());

        if (check && !outcome.passed()) {
            printWrong(outcome);
        }
        drawn.print(out, spec.commandLine().getErr());
        if (kept != null) {
            printDifferences(kept);
        }
        write(results);
        boolean passed = check ? results.passed() : results.picturesPassed();
        return passed ? 0 : ExitCodes.FAILED;
    }

    private Outcome play(Lesson parsed, TextLesson text) throws InterruptedException {
        try (Player player =
                Player.open(parsed, announce(parsed, text), new EventHub(), config -> config)) {
            configure(player);
            return player.play(text);
        }
    }

    /// @param first the outcome of the puzzle's first solution
    private Outcome playOtherChecks(Lesson puzzle, Outcome first, TextLesson text)
            throws InterruptedException {
        List<PuzzleLessons.Check> checks = new PuzzleLessons(puzzle).checks();
        Outcome all = first;
        for (PuzzleLessons.Check each : checks.subList(1, checks.size())) {
            spec.commandLine().getOut().printf("%nNext: %s%n", each.name());
            all = all.and(each.name(), play(each.lesson(), text));
        }
        spec.commandLine()
                .getOut()
                .printf(
                        "%nAll solutions and remedies: %d of %s held.%n",
                        all.facts().size() - all.wrong().size(),
                        Quantity.of(all.facts().size(), "fact"));
        return all;
    }

    /// A server may lack the libraries that JavaFX needs for text. Its facts are still checked.
    private boolean canDraw() {
        Optional<String> why = HeadlessDrawing.whyImpossible();
        why.ifPresent(reason ->
                spec.commandLine()
                        .getErr()
                        .println(
                                "warning: the references of the texts are not checked, because this"
                                        + " computer cannot draw the stage: "
                                        + reason));
        return why.isEmpty();
    }

    /// @param drawn gets what the check of the pictures finds; null to leave them unchecked
    private Outcome playAndDraw(
            Lesson parsed,
            TextLesson text,
            @Nullable KeptPictures kept,
            @Nullable PictureReport drawn)
            throws InterruptedException {
        LessonScreenshots.Format format = pictures.format();
        pictures.prepareFolder();
        in.use();
        HeadlessDrawing.start();
        Consumer<Screenshot> write = pictures::write;
        Consumer<Screenshot> take = kept == null ? write : write.andThen(kept::compare);
        try (LiveLesson played = LiveLesson.start(parsed, announce(parsed, text));
                StillLesson screenshots =
                        pictures.areWanted()
                                ? new LessonScreenshots(text, played, in.library(), format, take)
                                : null) {
            configure(played.player());
            Audience audience = screenshots == null ? text : screenshots;
            return drawn == null
                    ? played.play(audience)
                    : ReferenceCheck.play(played, audience, in.library(), drawn);
        }
    }

    /// Prints the heading, and returns the timings that it names.
    private TimingPreset announce(Lesson parsed, TextLesson text) {
        TimingPreset chosen = timings == null ? parsed.timings() : timings;
        text.open(parsed, chosen.word());
        return chosen;
    }

    private void configure(Player player) {
        player.run().cluster().clock().setSlowdown(slowdown());
        player.setHurrying(speed == null);
        player.setTriesControls(check);
        player.setWaitMsMax(patience * 1_000L);
    }

    private void printDifferences(KeptPictures kept) {
        List<String> differences = kept.differences();
        if (differences.isEmpty()) {
            spec.commandLine().getOut().println("Compared " + kept.summary() + ": no difference.");
        }
        differences.stream().flatMap(String::lines).forEach(spec.commandLine().getErr()::println);
    }

    private static Map<String, String> solution(Lesson lesson, Path file) {
        if (lesson.challenge() == null) {
            throw new CommandException(
                    "--solution needs a challenge, and this is a lesson of steps");
        }
        if (!Files.isRegularFile(file)) {
            throw new CommandException("there is no file " + file);
        }
        try {
            return ChallengeSolution.read(file, lesson.challenge());
        } catch (LessonFileException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    /// Options that check or write something play the lesson as text.
    private boolean opensWindow() {
        if (!wantsWindow()) {
            return false;
        }
        Optional<String> missing = Display.missing();
        missing.ifPresent(why -> {
            spec.commandLine().getOut().println(why + ", so the lesson plays here as text.");
            StartFailure.show(why + ".");
        });
        return missing.isEmpty();
    }

    boolean wantsWindow() {
        return wantsWindow;
    }

    private void printWrong(Outcome outcome) {
        PrintWriter err = spec.commandLine().getErr();
        List<FactResult> wrong = outcome.wrong();
        for (FactResult each : wrong) {
            if (each.reached()) {
                err.println(TextLesson.wrong(each));
            }
        }
        if (!outcome.broken().isEmpty()) {
            long missed = wrong.stream().filter(each -> !each.reached()).count();
            String when =
                    missed == 0
                            ? ""
                            : " before " + Quantity.of(missed, "fact") + " could be checked";
            err.printf("The lesson stopped%s: %s.%n", when, outcome.broken());
        }
        err.flush();
    }

    private int slowdown() {
        if (speed == null) {
            return 1;
        }
        long times = speed > 0 ? Math.round(1 / speed) : 0;
        if (speed > 1 || times < 1 || times > TimeCommand.SLOWDOWN_MAX) {
            throw new CommandException(
                    "--speed must be between 1 and 1/"
                            + TimeCommand.SLOWDOWN_MAX
                            + ", not "
                            + speed);
        }
        return (int) times;
    }

    private void write(Report results) {
        if (report == null) {
            return;
        }
        try {
            results.write(report, reportPermissions);
        } catch (IOException e) {
            throw new CommandException("the report cannot be written: " + e.getMessage());
        }
    }
}
