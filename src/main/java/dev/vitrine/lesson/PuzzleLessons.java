package dev.vitrine.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.Value;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Turns the moves in a puzzle into lessons that a player can play.
public record PuzzleLessons(Lesson lesson) {
    /// Before the first move, groups form and some records are read.
    public static final long START_MS = 5_000;

    /// A replay shortens the student's longer pauses.
    private static final long PAUSE_MS_MAX = 15_000;

    /// After the last move, a replay watches this much longer than the win took.
    private static final long MARGIN_MS = 6_000;

    private static final ParsedExpression NEVER =
            new ParsedExpression(new Expression.Constant(Value.of(false), Value.Type.TRUTH));
    private static final ParsedExpression REACHED =
            new ParsedExpression(new Expression.Named(Puzzle.REACHED, Value.Type.TRUTH));

    public Puzzle puzzle() {
        return Objects.requireNonNull(lesson.puzzle());
    }

    /// Only the cluster and its clients: the student makes the moves.
    public Lesson unsolved() {
        return lesson.withChapters(List.of());
    }

    /// The goal, and a step for each move. The only fact is that they reach the goal.
    public Lesson solved(Puzzle.Solution solution) {
        List<Step> steps = new ArrayList<>();
        steps.add(
                step(Step.of(lesson.watchFor(), List.of()), START_MS, List.of(), lesson.summary()));
        List<Puzzle.Move> moves = solution.moves();
        for (Puzzle.Move move : moves.subList(0, moves.size() - 1)) {
            steps.add(step(move.step(), move.pauseMs(), List.of(), move.step().explanation()));
        }
        Step last = moves.getLast().step();
        Expectation wins =
                new Expectation(
                        "1." + (steps.size() + 1) + ".1",
                        lesson.summary(),
                        Expectation.When.EVENTUALLY,
                        REACHED,
                        Wait.WITHIN_MS);
        steps.add(
                step(
                        last,
                        0,
                        List.of(wins),
                        last.explanation().isEmpty() ? puzzle().success() : last.explanation()));
        return lesson.withChapters(
                List.of(new Lesson.Chapter(lesson.title(), List.of(), List.copyOf(steps))));
    }

    /// A challenge whose test has these moves. What they did to the settings that the student may
    /// change is there from the start, so that the student can change it.
    public Lesson prevention(Puzzle.Solution solution) {
        return prevention(
                solution,
                say("The test plays your moves again, with the settings that you choose."));
    }

    /// The same with the first solution, for a student whose moves cannot be prevented. It names
    /// these moves, because the student has not seen them.
    public Lesson storedPrevention() {
        return prevention(
                puzzle().solutions().getFirst(),
                say(
                        "Vitrine found no setting here that helps against your moves. So the test"
                                + " plays these: %s",
                        storedMoves()));
    }

    /// The same for a student who has reached the goal at an earlier visit.
    public Lesson laterPrevention() {
        return prevention(
                puzzle().solutions().getFirst(),
                say(
                        "You have already reached the goal. The test plays these moves: %s",
                        storedMoves()));
    }

    private String storedMoves() {
        return puzzle().solutions().getFirst().moves().stream()
                .map(each -> each.step().narration())
                .collect(Collectors.joining(" "));
    }

    private Lesson prevention(Puzzle.Solution solution, String about) {
        Puzzle.Prevention prevention = puzzle().prevention();
        MovedSettings settings =
                new MovedSettings(lesson.topology(), prevention.mayChange(), solution.moves());
        List<Step> steps = new ArrayList<>();
        steps.add(
                step(
                        Step.of(
                                say("The cluster runs with your settings. The moves come next."),
                                List.of()),
                        START_MS,
                        List.of(),
                        ""));
        for (Puzzle.Move move : solution.moves()) {
            Step taken = settings.take(move.step());
            int all = solution.moves().size();
            String words = say("Move %s of %s: %s", steps.size(), all, taken.narration());
            if (steps.size() < all) {
                long pauseMs =
                        taken.actions().isEmpty()
                                ? START_MS
                                : Math.min(move.pauseMs(), PAUSE_MS_MAX);
                steps.add(step(Step.of(words, taken.actions()), pauseMs, List.of(), ""));
            } else {
                long watchMs =
                        Math.clamp(move.pauseMs(), puzzle().goal().forMs(), Wait.WITHIN_MS)
                                + MARGIN_MS;
                steps.add(
                        step(
                                Step.of(words, taken.actions()),
                                watchMs,
                                harm(),
                                prevention.facts(),
                                ""));
            }
        }
        return lesson.withTopology(settings.topology())
                .withChapters(List.of(new Lesson.Chapter(about, List.of(), List.copyOf(steps))))
                .withChallenge(
                        new Challenge(
                                settings.mayChange(),
                                prevention.hints(),
                                solution.remedy(),
                                "",
                                List.of()),
                        prevention.task());
    }

    /// The test ends as soon as it has failed, so that the records which show that are still new.
    private ParsedExpression harm() {
        Expression passes =
                new Expression.And(
                        puzzle().prevention().facts().stream()
                                .map(each -> each.condition().expression())
                                .toList());
        return new ParsedExpression(
                new Expression.And(List.of(REACHED.expression(), new Expression.Not(passes))));
    }

    /// Values that may help against some moves, the likeliest first: the stored remedies, all of
    /// them together, and each other value alone.
    public List<Map<String, String>> possibleRemedies(List<Puzzle.Move> moves) {
        MovedSettings settings =
                new MovedSettings(lesson.topology(), puzzle().prevention().mayChange(), moves);
        moves.forEach(each -> settings.take(each.step()));
        List<Map<String, String>> all = new ArrayList<>();
        Map<String, String> together = new LinkedHashMap<>();
        for (Puzzle.Solution each : puzzle().solutions()) {
            all.add(settings.forTheirClients(each.remedy()));
            all.getLast().forEach(together::putIfAbsent);
        }
        all.add(together);
        for (ChangeableSetting each : settings.mayChange()) {
            each.values().reversed().forEach(value -> all.add(Map.of(each.key(), value)));
        }
        return all.stream()
                .filter(values ->
                        (settings.differ(values)
                                        && puzzle().prevention().remedyOf(values).isPresent())
                                || (!values.isEmpty() && settings.undoOnly(values)))
                .distinct()
                .toList();
    }

    /// @param name for reports: `solution 1`, `remedy 1`
    public record Check(String name, Lesson lesson) {}

    /// Each stored solution, and after it the same moves with their remedy.
    public List<Check> checks() {
        List<Check> checks = new ArrayList<>();
        List<Puzzle.Solution> solutions = puzzle().solutions();
        for (int i = 0; i < solutions.size(); i++) {
            checks.add(new Check("solution " + (i + 1), solved(solutions.get(i))));
            if (!solutions.get(i).remedy().isEmpty()) {
                checks.add(new Check("remedy " + (i + 1), prevention(solutions.get(i))));
            }
        }
        return List.copyOf(checks);
    }

    private static Step step(Step move, long pauseMs, List<Expectation> facts, String explanation) {
        return step(move, pauseMs, NEVER, facts, explanation);
    }

    /// The clients of a puzzle never rest, so each picture varies.
    ///
    /// @param until ends the pause early
    private static Step step(
            Step move,
            long pauseMs,
            ParsedExpression until,
            List<Expectation> facts,
            String explanation) {
        Guidance own = move.guidance();
        return new Step(
                move.narration(),
                move.directive(),
                List.of(),
                null,
                move.actions(),
                pauseMs == 0
                        ? List.of()
                        : List.of(new Wait(until.toString(), until, pauseMs, true, false)),
                facts,
                explanation,
                "",
                new Guidance(
                        "",
                        null,
                        false,
                        true,
                        Pace.USUAL,
                        null,
                        List.of(),
                        "",
                        "",
                        "",
                        own.values(),
                        own.references(),
                        Trial.NONE));
    }
}
