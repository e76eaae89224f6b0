package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.lesson.Control;
import dev.vitrine.lesson.file.ObjectSchema.Field;
import dev.vitrine.lesson.file.ObjectSchema.Kind;

import java.util.List;
import java.util.stream.Stream;

/// The fields of the controls in `tryWith`.
final class ControlSchema {
    /// More do not fit below the stage.
    private static final int CONTROLS_MAX = 4;

    private static final int ACTIONS_MAX = 10;
    private static final int VALUES_MAX = 10;

    private ControlSchema() {}

    /// The field of a step.
    ///
    /// @param wait has the kinds of a condition and of its time limit
    static Field tryWith(ObjectSchema wait) {
        return field(
                "tryWith",
                new Kind.Items(new Kind.Part(control(wait)), 1, CONTROLS_MAX),
                "The controls for tryThis, in the order in which the student uses them. Only in the"
                        + " last step of the lesson.");
    }

    private static ObjectSchema control(ObjectSchema wait) {
        List<String> fields = Stream.of(Control.Field.values()).map(Control.Field::word).toList();
        return object(
                "control",
                "a control",
                required("button", new Kind.Prose(), "The words on the button: two to five."),
                field(
                        "let",
                        new Kind.Names(),
                        "Names for values of expressions, taken when the button is pressed."),
                required(
                        "act",
                        new Kind.Items(new Kind.Part(ActionSchema.ACTION), 1, ACTIONS_MAX),
                        "What the button does, in order."),
                field(
                        "slider",
                        new Kind.Items(new Kind.Scalar(), 2, VALUES_MAX),
                        "The values of a slider beside the button. It changes the value of a"
                                + " configure, or the records of a send."),
                field(
                        "fields",
                        new Kind.Items(new Kind.OneOf(fields), 1, fields.size()),
                        "Fields beside the button, in which the student changes the key or the"
                                + " value of a send."),
                field(
                        "promise",
                        wait.kind("until"),
                        "What becomes true after this button. play --check presses all buttons in"
                                + " order and waits for it."),
                wait.field("withinMs"));
    }
}
