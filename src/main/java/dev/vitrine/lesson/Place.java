package dev.vitrine.lesson;

import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ExpressionValues;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

/// A [Spot] as a lesson file has it. Its broker or offset may be known only when the step is
/// played.
///
/// @param offset in the partition that is the target; null for the target itself
public record Place(Target target, @Nullable ParsedExpression offset) {
    /// This place with the present values.
    Place known(ExpressionValues facts) {
        if (offset == null) {
            return new Place(target.known(facts), null);
        }
        Value now = facts.value(offset.expression());
        return new Place(
                target, new ParsedExpression(new Expression.Constant(now, Value.Type.NUMBER)));
    }

    /// Null while its broker or offset is not known.
    public @Nullable Spot spot() {
        if (!(target instanceof Target.OfThing(Subject thing))) {
            return null;
        }
        if (offset == null) {
            return Spot.of(thing);
        }
        return offset.expression() instanceof Expression.Constant(Value.Number(long at), var _)
                        && at >= 0
                ? new Spot(thing, at)
                : null;
    }

    @Override
    public String toString() {
        return offset == null ? target.toString() : target + " " + offset;
    }
}
