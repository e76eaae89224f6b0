package dev.vitrine.lesson.file;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Binding;
import dev.vitrine.lesson.Control;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.json.Json;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Reads the controls in `tryWith`.
///
/// @param lets reads the field `let`
/// @param condition reads a field with a condition
record ControlReader(
        ActionReader actions,
        Function<SchemaFields, List<Binding>> lets,
        BiFunction<SchemaFields, String, ParsedExpression> condition) {
    /// The most records that a slider offers.
    private static final int RECORDS_MAX = 1_000;

    List<Control> controls(SchemaFields step) {
        if (step.has("tryWith") && !step.has("tryThis")) {
            throw step.wrong(
                    "tryWith", "\"tryWith\" needs a text in \"tryThis\" that says what to try");
        }
        return step.parts("tryWith", this::control);
    }

    private Control control(SchemaFields fields) {
        Control control =
                new Control(
                        fields.text("button"),
                        fields.has("let") ? lets.apply(fields) : List.of(),
                        fields.parts("act", actions::action),
                        fields.texts("slider"),
                        fields.texts("fields").stream()
                                .map(word -> Control.Field.valueOf(word.toUpperCase(Locale.ROOT)))
                                .distinct()
                                .toList(),
                        fields.has("promise") ? condition.apply(fields, "promise") : null,
                        fields.integer("withinMs"));
        List<Action> adjustable = control.adjustable();
        if (fields.has("fields")
                && !(adjustable.size() == 1 && adjustable.getFirst() instanceof Action.Send)) {
            throw fields.wrong(
                    "fields", "\"fields\" needs exactly one send in \"act\", and no configure");
        }
        if (fields.has("slider")) {
            checkSlider(fields, control);
        }
        return control;
    }

    private static void checkSlider(SchemaFields fields, Control control) {
        if (control.adjustable().size() != 1) {
            throw fields.wrong(
                    "slider", "\"slider\" needs exactly one send or configure in \"act\"");
        }
        if (control.adjustable().getFirst() instanceof Action.Configure set) {
            for (String value : control.slider()) {
                fields.check(
                        "slider",
                        () -> SettingFields.check(set.owner(), Map.of(set.setting(), value)));
            }
        } else {
            for (Json value : fields.list("slider")) {
                fields.integer(asNumber(value), 1, RECORDS_MAX);
            }
        }
        if (!control.slider().contains(control.slid())) {
            throw fields.wrong(
                    "slider",
                    "the slider begins at the value of the action, so it needs \""
                            + control.slid()
                            + "\", too");
        }
    }

    /// The values of a slider may be texts, like those of settings.
    private static Json asNumber(Json value) {
        return value instanceof Json.Str(Json.At at, String text) ? new Json.Num(at, text) : value;
    }
}
