package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.LessonSchema.ITEMS_MAX;
import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.file.ObjectSchema.Kind;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Items;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Part;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Prose;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Whole;

/// The fields of a puzzle.
final class PuzzleSchema {
    private static final int MOVES_MAX = 10;
    private static final int SOLUTIONS_MAX = 10;
    private static final int PAUSE_MS = 3_000;

    private PuzzleSchema() {}

    static ObjectSchema puzzle(ObjectSchema step, ObjectSchema challenge, Kind condition) {
        return object(
                "puzzle",
                "a puzzle",
                required("goal", new Part(goal(condition)), "When the student has won."),
                required(
                        "moves",
                        new Whole(1, MOVES_MAX),
                        "How many moves the student has. Undo gives one back."),
                field(
                        "forbid",
                        new Items(new Part(rule()), 1, ITEMS_MAX),
                        "Moves that would make the puzzle trivial."),
                challenge.field("hints"),
                required(
                        "solutions",
                        new Items(new Part(solution(step)), 1, SOLUTIONS_MAX),
                        "Ways to win. A check plays all of them, and a page shows the first."),
                required(
                        "success",
                        new Prose(),
                        "What has happened, unless one of the endings says it."),
                field(
                        "endings",
                        new Items(new Part(ending(condition)), 1, ITEMS_MAX),
                        "Other texts for some ways to win. The first that fits replaces success."),
                required(
                        "prevent",
                        new Part(prevention(step, challenge)),
                        "The challenge after a win. Its test has the student's moves."));
    }

    private static ObjectSchema goal(Kind condition) {
        return object(
                "goal",
                "a goal",
                field(
                        "let",
                        new Kind.Names(),
                        "Names for values. They are taken at the start, and again whenever while is"
                                + " not true."),
                field("while", condition, "What must stay true for the time of forMs."),
                field(
                        "forMs",
                        new Whole(0, (int) Wait.WITHIN_MS / 2),
                        "That time, in milliseconds of the cluster's time."),
                required("when", condition, "What must be true then."),
                field(
                        "nearMisses",
                        new Items(new Part(nearMiss(condition)), 1, ITEMS_MAX),
                        "What looks like the goal, and does not count."));
    }

    private static ObjectSchema nearMiss(Kind condition) {
        return object(
                "nearMiss",
                "a near miss",
                required("when", condition, "What is true then. It can use the names of the goal."),
                required("why", new Prose(), "Why it does not count."));
    }

    private static ObjectSchema ending(Kind condition) {
        return object(
                "puzzleEnding",
                "an ending",
                required(
                        "when",
                        condition,
                        "What is true at the win. It can use the names of the goal."),
                required("success", new Prose(), "What has happened on this way."));
    }

    private static ObjectSchema rule() {
        return object(
                "forbiddenMoves",
                "forbidden moves",
                field(
                        "actions",
                        new Items(new Kind.Text(), 1, ITEMS_MAX),
                        "Names of actions or first words of faults, such as setOffsets or wipe."
                                + " Default: all."),
                field(
                        "on",
                        new Items(new Kind.Text(), 1, ITEMS_MAX),
                        "Names of clients, groups or topics, or the word brokers. Default:"
                                + " everything."),
                required("why", new Prose(), "What the menu says about these moves."));
    }

    private static ObjectSchema solution(ObjectSchema step) {
        ObjectSchema move =
                object(
                        "move",
                        "a move",
                        step.field("narrate"),
                        required(
                                "act",
                                new Items(new Part(ActionSchema.ACTION), 1, ITEMS_MAX),
                                "The actions of one click."),
                        field(
                                "pauseMs",
                                new Whole(0, (int) Wait.WITHIN_MS).orElse(PAUSE_MS),
                                "The time until the next move, or about the time until the goal."
                                        + " Default: "
                                        + PAUSE_MS
                                        + "."),
                        step.field("explain"));
        return object(
                "puzzleSolution",
                "a solution",
                required("moves", new Items(new Part(move), 1, MOVES_MAX), "The moves, in order."),
                field(
                        "remedy",
                        new Kind.Settings(),
                        "Values with which these moves do no harm, as in { \"shop acks\": \"all\""
                                + " }. The first solution needs them."));
    }

    private static ObjectSchema prevention(ObjectSchema step, ObjectSchema challenge) {
        ObjectSchema remedy =
                object(
                        "remedy",
                        "a remedy",
                        field(
                                "with",
                                new Kind.Settings(),
                                "The values that the student must have chosen. Default: any."),
                        required("explain", new Prose(), "Why the moves do no harm now."),
                        required("cost", new Prose(), "What the remedy costs."),
                        field(
                                "lessSafe",
                                new Kind.Bool(),
                                "The remedy accepts another harm, such as lost or skipped records."
                                        + " The verdict says so."));
        return object(
                "prevention",
                "a prevention",
                required("task", new Prose(), "What the student should achieve."),
                challenge.field("mayChange"),
                challenge.field("hints"),
                required(
                        "expect",
                        step.kind("expect"),
                        "Facts with now that must hold after the moves. The name reached says"
                                + " whether they have reached the goal again."),
                required(
                        "remedies",
                        new Items(new Part(remedy), 1, ITEMS_MAX),
                        "A student who passes reads the first one that fits."));
    }
}
