package dev.vitrine.cli;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.Quantity;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Rehearsal;
import dev.vitrine.support.failure.CommandException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// `rehearse LESSON...`: checks that lessons pass every time, also on a slow machine.
///
/// Busy threads slow the machine down. That works on every system, needs no special rights, and has
/// the same effect as a slow laptop in a lecture: waiting threads wake up late.
@Command(
        name = "rehearse",
        description =
                "Play lessons many times without a window, and report how often all facts of each"
                    + " one held, and elections and lost sessions that the lesson did not cause."
                    + " Exits with code 1 if a fact did not hold.",
        sortOptions = false)
final class Rehearse implements Callable<Integer> {
    private static final int TIMES_MAX = 1_000;
    private static final int BUSY_MAX = 64;
    private static final int TALK_MAX = 600;
    private static final double MS_PER_SECOND = 1_000;

    @Parameters(
            arity = "0..*",
            paramLabel = "LESSON",
            description = "Files or ids of lessons (default: all lessons).")
    private List<String> lessons = List.of();

    @Option(
            names = "--times",
            paramLabel = "N",
            description = "How many times to play each lesson (default: 10).")
    private int times = 10;

    @Option(
            names = "--at-once",
            paramLabel = "N",
            description = "How many lessons play at the same time (default: 4).")
    private int atOnce = 4;

    @Option(
            names = "--busy",
            paramLabel = "N",
            description =
                    "Slow the machine down: this many threads use the processor all the time. Four"
                            + " per core make it very slow.")
    private int busy;

    @Option(
            names = "--talk",
            paramLabel = "SECONDS",
            description = "Wait this long after each step, like a lecturer who explains it.")
    private int talk;

    @Option(
            names = "--timings",
            paramLabel = "PRESET",
            description = "classroom or production (default: each lesson's own setting).")
    private @Nullable TimingPreset timings;

    @Mixin private CaseOption hidden = new CaseOption();

    @Mixin private LanguageOption in = new LanguageOption();

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        CommandException.checkRange("--times", times, 1, TIMES_MAX);
        CommandException.checkRange("--at-once", atOnce, 1, Rehearsal.AT_ONCE_MAX);
        CommandException.checkRange("--busy", busy, 0, BUSY_MAX);
        CommandException.checkRange("--talk", talk, 0, TALK_MAX);
        List<Path> files =
                lessons.isEmpty() ? in.library().files() : lessons.stream().map(in::file).toList();
        List<Lesson> read = files.stream().map(in::read).map(hidden::of).distinct().toList();
        ExecutorService busyThreads = Executors.newFixedThreadPool(Math.max(1, busy));
        try (Rehearsal rehearsal = new Rehearsal(atOnce)) {
            for (int i = 0; i < busy; i++) {
                busyThreads.execute(Rehearse::compute);
            }
            return rehearse(read, rehearsal) ? 0 : ExitCodes.FAILED;
        } finally {
            busyThreads.shutdownNow();
        }
    }

    private static void compute() {
        while (!Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }
    }

    private boolean rehearse(List<Lesson> read, Rehearsal rehearsal) throws InterruptedException {
        List<Runs> all = new ArrayList<>();
        for (Lesson lesson : read) {
            if (lesson.isPuzzle()) {
                for (PuzzleLessons.Check each : new PuzzleLessons(lesson).checks()) {
                    all.add(start(lesson.id() + ", " + each.name(), each.lesson(), rehearsal));
                }
            } else {
                all.add(start(lesson.id(), lesson, rehearsal));
            }
        }
        boolean held = true;
        for (Runs each : all) {
            held &= print(each.name(), each.lesson(), each.outcomes());
        }
        return held;
    }

    private record Runs(String name, Lesson lesson, List<Future<LessonOutcome>> outcomes) {}

    private Runs start(String name, Lesson lesson, Rehearsal rehearsal) {
        List<Future<LessonOutcome>> runs = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            runs.add(
                    rehearsal.play(
                            lesson.inCase(caseOf(i)),
                            timings == null ? lesson.timings() : timings,
                            _ -> lecturer()));
        }
        return new Runs(name, lesson, runs);
    }

    /// Without `--case`, each run of a diagnosis has the next case.
    private int caseOf(int run) {
        return hidden.isGiven() ? hidden.number() : run % Diagnosis.NUMBER_MAX + 1;
    }

    private Audience lecturer() {
        return new Audience() {
            @Override
            public void awaitContinue() throws InterruptedException {
                Thread.sleep(Duration.ofSeconds(talk));
            }
        };
    }

    /// Waits until a lesson has been played the last time, and prints the results.
    private boolean print(String name, Lesson lesson, List<Future<LessonOutcome>> all)
            throws InterruptedException {
        LongSummaryStatistics tookMs = new LongSummaryStatistics();
        Map<String, Integer> wrong = new LinkedHashMap<>();
        Map<String, Set<String>> answers = new TreeMap<>();
        int held = 0;
        for (int run = 0; run < all.size(); run++) {
            LessonOutcome outcome = Rehearsal.outcome(all.get(run));
            String where = lesson.diagnosis() == null ? "" : "Case " + caseOf(run) + ": ";
            tookMs.accept(outcome.tookMs());
            held += outcome.passed() ? 1 : 0;
            wrong(outcome).forEach(sentence -> wrong.merge(where + sentence, 1, Integer::sum));
            outcome.answers()
                    .forEach((step, words) ->
                            answers.computeIfAbsent(step, _ -> new TreeSet<>()).add(words));
        }
        PrintWriter out = spec.commandLine().getOut();
        out.printf(
                "%s: held %d of %s, in %.1f to %.1f s%n",
                name,
                held,
                Quantity.of(all.size(), "time"),
                tookMs.getMin() / MS_PER_SECOND,
                tookMs.getMax() / MS_PER_SECOND);
        wrong.forEach((sentence, often) -> out.printf("    %d × %s%n", often, sentence));
        answers.forEach((step, words) -> {
            if (words.size() > 1 && lesson.diagnosis() == null) {
                out.printf(
                        "    Step %s: the right answer was not always the same: %s%n",
                        step, String.join(" / ", words));
            }
        });
        out.flush();
        return held == all.size();
    }

    private static List<String> wrong(LessonOutcome outcome) {
        List<String> sentences = new ArrayList<>();
        for (FactResult each : outcome.wrong()) {
            if (each.reached()) {
                sentences.add(TextLesson.wrong(each));
            }
        }
        if (!outcome.broken().isEmpty()) {
            sentences.add("The lesson stopped: " + outcome.broken());
        }
        outcome.uncaused().forEach(what -> sentences.add("Not caused by the lesson: " + what));
        return sentences;
    }
}
