package dev.vitrine.lesson.file;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.model.fault.FaultVerb;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Reads what a puzzle has in place of chapters.
record PuzzleReader(
        String source,
        SymbolTable symbols,
        ActionReader actions,
        Consumer<String> warnings,
        ChallengeReader settings) {
    Puzzle read(SchemaFields fields) {
        int movesMax = fields.integer("moves");
        List<Puzzle.Rule> rules = fields.parts("forbid", this::rule);
        Puzzle.Prevention prevention = prevention(fields.part("prevent"));
        ReferenceReader marked = reader(symbols).referenceReader();
        StepReader ofGoal = reader(symbols.copy());
        List<Puzzle.Solution> solutions =
                fields.numberedParts(
                        "solutions",
                        (each, number) -> {
                            if (number == 1 && !each.has("remedy")) {
                                throw each.wrong(
                                        "the first solution needs a \"remedy\": the test plays it"
                                            + " if no setting helps against the student's moves");
                            }
                            return solution(each, movesMax, rules);
                        });
        return new Puzzle(
                goal(fields.part("goal"), ofGoal),
                movesMax,
                rules,
                fields.texts("hints"),
                solutions,
                marked.text(fields, "success", false),
                marked.references(),
                fields.parts(
                        "endings",
                        each ->
                                new Puzzle.Ending(
                                        ofGoal.condition(each, "when"), each.text("success"))),
                prevention);
    }

    /// Each part is played on its own, so none can use the names of another.
    private StepReader reader(SymbolTable own) {
        return new StepReader(source, own, actions.with(own), warnings);
    }

    private static Puzzle.Goal goal(SchemaFields fields, StepReader reader) {
        return new Puzzle.Goal(
                fields.has("let") ? reader.lets(fields) : List.of(),
                fields.has("while") ? reader.condition(fields, "while") : null,
                fields.integer("forMs"),
                reader.condition(fields, "when"),
                fields.parts(
                        "nearMisses",
                        each ->
                                new Puzzle.NearMiss(
                                        reader.condition(each, "when"), each.text("why"))));
    }

    private Puzzle.Rule rule(SchemaFields fields) {
        if (!fields.has("actions") && !fields.has("on")) {
            throw fields.wrong("this would forbid all moves: add \"actions\" or \"on\"");
        }
        for (String name : fields.texts("actions")) {
            if (!ActionSchema.ACTION.has(name) && FaultVerb.of(name) == null) {
                throw fields.wrong("actions", "there is no action or fault \"" + name + "\"");
            }
        }
        List<String> things =
                Stream.of(
                                symbols.producers(),
                                symbols.consumers(),
                                symbols.groups(),
                                symbols.partitions().keySet(),
                                List.of(ChangeableSetting.ALL_BROKERS))
                        .flatMap(Collection::stream)
                        .toList();
        fields.texts("on")
                .forEach(name ->
                        fields.checkExists(
                                fields.required("on").at(),
                                "client, group or topic",
                                name,
                                things));
        return new Puzzle.Rule(fields.texts("actions"), fields.texts("on"), fields.text("why"));
    }

    private Puzzle.Solution solution(SchemaFields fields, int movesMax, List<Puzzle.Rule> rules) {
        StepReader reader = reader(symbols.copy());
        List<Puzzle.Move> moves = fields.parts("moves", each -> move(each, reader, rules));
        if (moves.size() > movesMax) {
            throw fields.wrong(
                    "moves",
                    "this solution has "
                            + moves.size()
                            + " moves, and the puzzle allows "
                            + movesMax);
        }
        return new Puzzle.Solution(moves, settings.values(fields, "remedy"));
    }

    private static Puzzle.Move move(
            SchemaFields fields, StepReader reader, List<Puzzle.Rule> rules) {
        Lesson.Step step = reader.step(fields.as(LessonSchema.STEP), "");
        for (Action action : step.actions()) {
            if (action instanceof Action.Time) {
                throw fields.wrong(
                        "act", "\"" + action.text() + "\" changes the time, and that is no move");
            }
            Puzzle.Rule rule = ForbiddenMoves.ruleAgainst(rules, action).orElse(null);
            if (rule != null) {
                throw fields.wrong(
                        "act",
                        "entry %s of \"forbid\" does not allow \"%s\": it forbids %s"
                                .formatted(
                                        rules.indexOf(rule) + 1,
                                        action.text(),
                                        ForbiddenMoves.describe(rule)));
            }
        }
        return new Puzzle.Move(step, fields.integer("pauseMs"));
    }

    private Puzzle.Prevention prevention(SchemaFields fields) {
        SymbolTable own = symbols.copy();
        own.lets().put(Puzzle.REACHED, Value.Type.TRUTH);
        List<Expectation> facts = reader(own).expectations(fields, "expect", "2.1");
        if (facts.isEmpty()
                || facts.stream().anyMatch(each -> each.when() != Expectation.When.NOW)) {
            throw fields.wrong(
                    "expect", "\"expect\" needs at least one fact, and each must use \"now\"");
        }
        return new Puzzle.Prevention(
                fields.text("task"),
                fields.parts("mayChange", settings::setting),
                fields.texts("hints"),
                facts,
                fields.parts(
                        "remedies",
                        each ->
                                new Puzzle.Remedy(
                                        settings.values(each, "with"),
                                        each.text("explain"),
                                        each.text("cost"),
                                        each.isTrue("lessSafe"))));
    }
}
