package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.ParsedExpression;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/// A button with which the student tries something after the last step. A slider or fields beside
/// it change one of its actions.
///
/// @param button the words on it
/// @param lets names for values, taken when it is pressed
/// @param slider the values to choose from, for the setting or the number of records; may be empty
/// @param fields what the student can type into the records that it sends
/// @param promise becomes true if all controls up to this one are pressed in order, as the file has
///   them; null for none
/// @param withinMs the time limit of the promise, in the cluster's time
public record Control(
        String button,
        List<Binding> lets,
        List<Action> actions,
        List<String> slider,
        List<Field> fields,
        @Nullable ParsedExpression promise,
        long withinMs) {
    public enum Field {
        KEY,
        VALUE;

        /// As a lesson file names it.
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// The actions that a slider or a field could change. A control with one has exactly one.
    public List<Action> adjustable() {
        return actions.stream()
                .filter(each -> each instanceof Action.Send || each instanceof Action.Configure)
                .toList();
    }

    /// The value at which the slider is.
    public String slid() {
        Action action = adjustable().getFirst();
        if (action instanceof Action.Send send) {
            return Integer.toString(send.records());
        }
        return action instanceof Action.Configure set && set.value() != null ? set.value() : "";
    }

    /// This control with its slider at another value.
    public Control slidTo(String value) {
        return withActions(action -> {
            if (action instanceof Action.Send send) {
                return send.with(Integer.parseInt(value), send.everyMs());
            }
            return action instanceof Action.Configure set
                    ? new Action.Configure(set.owner(), set.setting(), value)
                    : action;
        });
    }

    /// The text in one of its fields.
    public String typed(Field field) {
        Action.Send send = (Action.Send) adjustable().getFirst();
        return field == Field.KEY ? send.key() : send.value();
    }

    /// This control with another text in a field.
    public Control withTyped(Field field, String text) {
        return withActions(action ->
                action instanceof Action.Send send
                        ? new Action.Send(
                                send.producer(),
                                send.records(),
                                send.partition(),
                                field == Field.KEY ? text : send.key(),
                                field == Field.VALUE ? text : send.value(),
                                send.timestamp(),
                                send.topic(),
                                send.everyMs())
                        : action);
    }

    private Control withActions(UnaryOperator<Action> change) {
        List<Action> changed = actions.stream().map(change).toList();
        return new Control(button, lets, changed, slider, fields, promise, withinMs);
    }

    Control withButton(String words) {
        return new Control(words, lets, actions, slider, fields, promise, withinMs);
    }
}
