package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.Function;
import dev.vitrine.lesson.expression.ParsedExpression;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What makes a lesson a puzzle: the student breaks its cluster in a few moves, and then prevents
/// that. The lesson's summary is the goal in words, and its only chapter is the first solution.
/// [PuzzleLessons] makes what is played.
///
/// @param movesMax a move is one request of the student
/// @param success what has happened, unless one of the endings says it
/// @param references those of that text. The stage shows their signs after a win
/// @param endings the first whose condition is true at the win replaces `success`
public record Puzzle(
        Goal goal,
        int movesMax,
        List<Rule> forbidden,
        List<String> hints,
        List<Solution> solutions,
        String success,
        List<Reference> references,
        List<Ending> endings,
        Prevention prevention) {
    /// The name by which facts know whether the goal has been reached.
    public static final String REACHED = "reached";

    /// What stands for the index of an ending if none fits.
    public static final int NO_ENDING = -1;

    /// What has happened on one way to the goal.
    ///
    /// @param condition may use the names of the goal
    public record Ending(ParsedExpression condition, String success) {}

    /// @param ending its index, or [#NO_ENDING]
    public String success(int ending) {
        return ending == NO_ENDING ? success : endings.get(ending).success;
    }

    /// It is reached when `lasting` has been true for a time, and `condition` is true.
    ///
    /// @param lets they are taken at the start, and again whenever `lasting` is not true
    /// @param lasting null if nothing must last
    public record Goal(
            List<Binding> lets,
            @Nullable ParsedExpression lasting,
            long forMs,
            ParsedExpression condition,
            List<NearMiss> nearMisses) {
        /// The functions in `lasting` and `condition`, in this order.
        Stream<Function> functions() {
            return Stream.concat(Stream.ofNullable(lasting), Stream.of(condition))
                    .flatMap(each -> each.expression().calls())
                    .map(call -> call.function());
        }
    }

    /// Something that looks like the goal, and does not count.
    ///
    /// @param condition may use the names of the goal
    public record NearMiss(ParsedExpression condition, String why) {}

    /// Moves that would make the puzzle trivial.
    ///
    /// @param actions their names in a file, or the first words of faults; empty for all
    /// @param on names of clients, groups and topics, or [ChangeableSetting#ALL_BROKERS]; empty for
    ///   all
    public record Rule(List<String> actions, List<String> on, String why) {}

    /// @param step has the words and the actions
    /// @param pauseMs the time until the next move, or until the goal
    public record Move(Lesson.Step step, long pauseMs) {}

    /// @param remedy with these values its moves do no harm, by [ChangeableSetting#key]; empty if
    ///   no setting helps
    public record Solution(List<Move> moves, Map<String, String> remedy) {}

    /// The challenge after a win.
    ///
    /// @param facts they must hold after the student's moves
    public record Prevention(
            String task,
            List<ChangeableSetting> mayChange,
            List<String> hints,
            List<Expectation> facts,
            List<Remedy> remedies) {
        /// Whether the puzzle's file lists this setting. Other settings come from the student's
        /// moves.
        public boolean offers(ChangeableSetting setting) {
            return mayChange.stream().anyMatch(each -> each.key().equals(setting.key()));
        }

        /// The first remedy whose settings all have these values. A client that the student has
        /// added may have a value in place of the puzzle's own client.
        public Optional<Remedy> remedyOf(Map<String, String> values) {
            Map<String, String> all = new HashMap<>(values);
            values.forEach((key, value) ->
                    mayChange.stream()
                            .filter(own ->
                                    key.endsWith(" " + own.setting())
                                            && mayChange.stream()
                                                    .noneMatch(each -> each.key().equals(key)))
                            .forEach(own -> all.put(own.key(), value)));
            return remedies.stream()
                    .filter(each -> all.entrySet().containsAll(each.settings.entrySet()))
                    .findFirst();
        }
    }

    /// @param isLessSafe whether it accepts another harm, such as lost or skipped records
    public record Remedy(
            Map<String, String> settings, String explanation, String cost, boolean isLessSafe) {}
}
