package dev.vitrine.cli;

import static java.util.Objects.requireNonNull;

import dev.vitrine.cli.LessonsAtOnce.Job;
import dev.vitrine.cli.pictures.KeptPictures;
import dev.vitrine.cli.pictures.Variation;
import dev.vitrine.cli.pictures.WrittenPictures;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.export.slide.LiveLesson;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.Quantity;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.file.ChallengeSolution;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.model.fault.TimeCommand;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.still.LessonScreenshots;
import dev.vitrine.ui.still.ReferenceCheck;
import dev.vitrine.ui.still.Screenshot;
import dev.vitrine.ui.still.StillLesson;

import org.jspecify.annotations.Nullable;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Plays lessons without a window, with the options of `play`.
///
/// @param timings null for those of the lesson
/// @param speed null to skip idle time
/// @param solution the file with settings for a challenge; null for its own
/// @param playsAllOfPuzzle whether each solution and remedy of a puzzle is played
record LessonRun(
        boolean check,
        boolean playsAllOfPuzzle,
        PictureOptions pictures,
        @Nullable TimingPreset timings,
        int patience,
        @Nullable Double speed,
        @Nullable Path solution) {
    /// A picture that differs is taken again in up to this many runs, to tell a change from chance.
    private static final int MORE_RUNS_MAX = 2;

    /// Where the output goes.
    ///
    /// @param text gets the lesson as text
    /// @param notes gets warnings, and what happened to the pictures
    /// @param err gets failures
    record Output(PrintWriter text, PrintWriter notes, PrintWriter err) {}

    private interface FirstRun {
        LessonOutcome call() throws InterruptedException;
    }

    /// @param isAlone whether the command names only this lesson
    LessonResult play(Lesson read, ChosenLessons.Chosen chosen, boolean isAlone, Output to)
            throws InterruptedException {
        LessonLibrary library = chosen.library();
        Lesson lesson = solution != null && read.isPuzzle() ? preventionOf(read) : read;
        Map<String, String> values = solution == null ? null : solution(lesson, solution);
        TextLesson text = new TextLesson(to.text, values);
        if (pictures.areWanted()) {
            var _ = pictures.format();
        }
        KeptPictures kept = pictures.kept(chosen.id(), isAlone);
        WrittenPictures written = pictures.written(chosen.id(), isAlone);
        PictureReport drawn = new PictureReport();
        boolean checksReferences = check && lesson.hasReferences() && canDraw(to.err);
        Consumer<Screenshot> take =
                taken -> {
                    if (written != null) {
                        written.write(taken);
                    }
                    if (kept != null) {
                        kept.compare(taken);
                    }
                };
        FirstRun first =
                () ->
                        pictures.areWanted() || checksReferences
                                ? playAndDraw(
                                        lesson,
                                        library,
                                        text,
                                        take,
                                        checksReferences ? drawn : null)
                                : play(lesson, text);
        // The lessons of a suite use all cores already.
        boolean isTwiceAtOnce = isAlone && written != null && kept == null;
        LessonOutcome outcome =
                isTwiceAtOnce
                        ? playTwiceAtOnce(first, lesson, library, values, requireNonNull(written))
                        : playFirst(first, written);
        if (kept != null) {
            kept.alignSteps(outcome.broken().isEmpty());
        }
        if (outcome.passed() && !isTwiceAtOnce) {
            outcome = findChance(lesson, library, values, outcome, written, kept);
        }
        if (lesson.isPuzzle() && playsAllOfPuzzle) {
            outcome = playOtherChecks(lesson, outcome, text, to.text);
        }
        printWrong(outcome, to.err);
        drawn.print(to.notes, to.err);
        if (written != null) {
            printVariations(written.finish(), "--compare leaves it out.", to.notes);
            to.text.println("Wrote " + Quantity.of(written.count(), "picture") + ".");
        }
        LessonResult result =
                LessonResult.of(read.id(), outcome, checksReferences, drawn.failures());
        return kept == null ? result : judge(kept, result, to);
    }

    private static Lesson preventionOf(Lesson puzzle) {
        PuzzleLessons of = new PuzzleLessons(puzzle);
        return of.prevention(of.puzzle().solutions().getFirst());
    }

    private static LessonOutcome playFirst(FirstRun first, @Nullable WrittenPictures written)
            throws InterruptedException {
        boolean hasPassed = false;
        try {
            LessonOutcome outcome = first.call();
            hasPassed = outcome.passed();
            return outcome;
        } finally {
            if (written != null) {
                written.endFirstRun(hasPassed);
            }
        }
    }

    /// Plays the run that looks for chance beside the first one.
    private LessonOutcome playTwiceAtOnce(
            FirstRun first,
            Lesson lesson,
            LessonLibrary library,
            @Nullable Map<String, String> values,
            WrittenPictures written)
            throws InterruptedException {
        List<Job<LessonOutcome>> runs =
                List.of(
                        new Job<>("run 1", () -> playFirst(first, written)),
                        new Job<>(
                                "run 2",
                                () -> playAgain(lesson, library, values, written::compare)));
        List<LessonOutcome> both = new ArrayList<>();
        Texts.lock(library.phrases());
        try {
            new LessonsAtOnce(new PrintWriter(Writer.nullWriter()), 0, runs.size())
                    .play(runs, both::add);
        } finally {
            Texts.unlock();
        }
        return both.getFirst().passed() && !both.getLast().passed()
                ? both.getFirst().and(runs.getLast().id(), both.getLast())
                : both.getFirst();
    }

    private LessonOutcome playAgain(
            Lesson lesson,
            LessonLibrary library,
            @Nullable Map<String, String> values,
            Consumer<Screenshot> take)
            throws InterruptedException {
        TextLesson silent = new TextLesson(new PrintWriter(Writer.nullWriter()), values);
        return playAndDraw(lesson, library, silent, take, null);
    }

    /// Plays the lesson again, to find what does not repeat in its pictures.
    ///
    /// @return the outcome of the first run, with that of a further run that has failed
    private LessonOutcome findChance(
            Lesson lesson,
            LessonLibrary library,
            @Nullable Map<String, String> values,
            LessonOutcome outcome,
            @Nullable WrittenPictures written,
            @Nullable KeptPictures kept)
            throws InterruptedException {
        for (int run = 0; run < MORE_RUNS_MAX; run++) {
            WrittenPictures first = run == 0 ? written : null;
            boolean hasNew =
                    run == 0 && pictures.accepts() && kept != null && !kept.differences().isEmpty();
            if (first == null && !hasNew && (kept == null || !kept.hasDoubts())) {
                break;
            }
            LessonOutcome further =
                    playAgain(
                            lesson,
                            library,
                            values,
                            again -> {
                                if (first != null) {
                                    first.compare(again);
                                }
                                if (kept != null) {
                                    kept.confirm(again);
                                }
                            });
            if (!further.passed()) {
                return outcome.and("run " + (run + 2), further);
            }
        }
        return outcome;
    }

    /// Accepts the pictures if that is wanted, and prints how they compare.
    ///
    /// @param played the result without the pictures
    private LessonResult judge(KeptPictures kept, LessonResult played, Output to) {
        boolean accepts = pictures.accepts() && played.passed();
        printVariations(
                kept.foundVariations(),
                accepts ? "--compare leaves it out." : "It does not count. --accept stores that.",
                to.notes);
        List<String> notes = kept.renumbering();
        notes.forEach(to.notes::println);
        int accepted = accepts ? kept.accept() : 0;
        if (pictures.accepts() && !accepts) {
            to.err.println("Nothing is accepted, because the lesson fails. Correct it first.");
        } else if (accepted > 0) {
            to.text.println("Accepted " + Quantity.of(accepted, "picture") + ".");
        } else if (kept.differences().isEmpty()) {
            to.text.println("Compared " + kept.summary() + ": no difference.");
        }
        kept.differences().stream().flatMap(String::lines).forEach(to.err::println);
        return played.withPictures(kept.results(), notes, accepted);
    }

    private static void printVariations(
            Map<String, Variation> all, String result, PrintWriter out) {
        all.forEach((name, each) ->
                out.printf(
                        "In %s, this differs from run to run: %s. %s%n",
                        name, each.describe(), result));
    }

    private LessonOutcome play(Lesson parsed, TextLesson text) throws InterruptedException {
        try (Player player =
                Player.open(parsed, announce(parsed, text), new EventHub(), config -> config)) {
            configure(player);
            return player.play(text);
        }
    }

    /// @param first the outcome of the puzzle's first solution
    private LessonOutcome playOtherChecks(
            Lesson puzzle, LessonOutcome first, TextLesson text, PrintWriter out)
            throws InterruptedException {
        List<PuzzleLessons.Check> checks = new PuzzleLessons(puzzle).checks();
        LessonOutcome all = first;
        LessonOutcome last = first;
        for (PuzzleLessons.Check each : checks.subList(1, checks.size())) {
            if (each.lesson().isChallenge() && !last.passed()) {
                out.printf(
                        "%nLeft out: %s, because its moves do not reach the goal.%n", each.name());
            } else {
                out.printf("%nNext: %s%n", each.name());
                last = play(each.lesson(), text);
                all = all.and(each.name(), last);
            }
        }
        out.printf(
                "%nAll solutions and remedies: %d of %s held.%n",
                all.facts().size() - all.wrong().size(), Quantity.of(all.facts().size(), "fact"));
        return all;
    }

    /// A server may lack the libraries that JavaFX needs for text. Its facts are still checked.
    private boolean canDraw(PrintWriter err) {
        Optional<String> why = HeadlessDrawing.whyImpossible();
        why.ifPresent(reason ->
                err.println(
                        "warning: the references of the texts are not checked, because this"
                                + " computer cannot draw the stage: "
                                + reason));
        return why.isEmpty();
    }

    /// @param drawn gets what the check of the pictures finds; null to leave them unchecked
    private LessonOutcome playAndDraw(
            Lesson parsed,
            LessonLibrary library,
            TextLesson text,
            Consumer<Screenshot> take,
            @Nullable PictureReport drawn)
            throws InterruptedException {
        LessonScreenshots.Format format = pictures.format();
        Texts.use(library.phrases());
        HeadlessDrawing.start();

        try (LiveLesson played = LiveLesson.start(parsed, announce(parsed, text));
                StillLesson screenshots =
                        pictures.areWanted()
                                ? new LessonScreenshots(text, played, library, format, take)
                                : null) {
            configure(played.player());
            Audience audience = screenshots == null ? text : screenshots;
            return drawn == null
                    ? played.play(audience)
                    : ReferenceCheck.play(played, audience, library, drawn);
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

    private static void printWrong(LessonOutcome outcome, PrintWriter err) {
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

    int slowdown() {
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
}
