package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.ExpressionValues;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/// What the window shows during a step. Everything that is not set stays as it is. Highlights last
/// until the next step.
///
/// @param selected what the inspector shows; null for no change
/// @param highlighted other things that are highlighted
/// @param zoom `matrix`, `rows` or `logs`; empty for no change
/// @param tab the id of the view below the stage; empty for no change
public record ViewDirective(
        @Nullable Target selected, List<Target> highlighted, String zoom, String tab) {
    public static final ViewDirective UNCHANGED = new ViewDirective(null, List.of(), "", "");

    /// The same directive when the step is played and its brokers are known.
    ///
    /// @param selected null for no change
    public record Resolved(
            @Nullable Subject selected, List<Subject> highlighted, String zoom, String tab) {
        public static final Resolved UNCHANGED = new Resolved(null, List.of(), "", "");
    }

    public Resolved resolve(ExpressionValues evaluator) {
        return new Resolved(
                selected == null ? null : selected.subject(evaluator),
                highlighted.stream()
                        .map(target -> target.subject(evaluator))
                        .filter(Objects::nonNull)
                        .toList(),
                zoom,
                tab);
    }

    /// Something on the stage.
    public sealed interface Target {
        /// Null if the broker is not known.
        private @Nullable Subject subject(ExpressionValues evaluator) {
            return switch (this) {
                case OfThing(Subject thing) -> thing;
                case OfBroker(ParsedExpression broker) ->
                        evaluator.value(broker.expression()) instanceof Value.Number(long node)
                                ? new Subject.OfNode((int) node)
                                : null;
            };
        }

        /// The same with its present broker, if that is known.
        default Target known(ExpressionValues evaluator) {
            Subject thing = subject(evaluator);
            return thing == null ? this : new OfThing(thing);
        }

        record OfThing(Subject thing) implements Target {
            @Override
            public String toString() {
                return nameOf(thing);
            }
        }

        /// A broker that may be known only when the step is played.
        record OfBroker(ParsedExpression broker) implements Target {
            @Override
            public String toString() {
                return broker.toString();
            }
        }

        /// The name that a lesson file uses.
        static String nameOf(Subject thing) {
            return switch (thing) {
                case Subject.OfPartition(String topic, int partition) -> topic + "-" + partition;
                case Subject.OfTopic(String topic) -> topic;
                case Subject.OfClient(String client) -> client;
                case Subject.OfGroup(String group) -> group;
                case Subject.OfNode(int node) -> Integer.toString(node);
                default -> throw new IllegalArgumentException("a lesson cannot name " + thing);
            };
        }
    }
}
