package dev.vitrine.lesson.file;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Diagnosis.Case;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.lesson.json.Json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a diagnosis. Each variant of each case becomes three ordinary steps.
final class DiagnosisReader {
    static final Pattern PLACEHOLDER = Pattern.compile("\\$([A-Za-z]+)");

    private final String source;
    private final SymbolTable symbols;
    private final ActionReader actions;
    private final Consumer<String> warnings;
    private final SchemaFields diagnosis;

    DiagnosisReader(
            String source,
            SymbolTable symbols,
            ActionReader actions,
            Consumer<String> warnings,
            SchemaFields diagnosis) {
        this.source = source;
        this.symbols = symbols;
        this.actions = actions;
        this.warnings = warnings;
        this.diagnosis = diagnosis;
    }

    /// @param shared the steps before the fault
    Diagnosis read(List<Step> shared) {
        List<SchemaFields> written = diagnosis.parts("cases", each -> each);
        List<String> causes = written.stream().map(each -> each.text("cause")).distinct().toList();
        if (causes.size() < 2 || causes.size() > DiagnosisSchema.CAUSES_MAX) {
            throw diagnosis.wrong(
                    "cases",
                    "the cases must have 2 to %d different causes, not %d"
                            .formatted(DiagnosisSchema.CAUSES_MAX, causes.size()));
        }
        List<Case> cases = new ArrayList<>();
        for (SchemaFields each : written) {
            for (Map<String, String> variant : variants(each)) {
                if (cases.size() == DiagnosisSchema.CASES_MAX) {
                    throw each.wrong(
                            "a diagnosis has at most %d cases, with their variants"
                                    .formatted(DiagnosisSchema.CASES_MAX));
                }
                cases.add(read(each, variant, causes, shared.size()));
            }
        }
        return new Diagnosis(
                shared, List.copyOf(cases), diagnosis.parts("commands", this::command), 1);
    }

    private Diagnosis.Command command(SchemaFields fields) {
        return new Diagnosis.Command(
                fields.text("button"),
                CommandFields.read(fields.as(CommandFields.COMMAND), symbols.copy()).command());
    }

    private List<Map<String, String>> variants(SchemaFields fields) {
        List<Map<String, String>> all = new ArrayList<>();
        for (Json each : fields.list("variants")) {
            if (!(each instanceof Json.Obj object)) {
                throw each.isNot(source, "names with their texts, as in { \"hit\": \"2\" }");
            }
            Map<String, String> values = new LinkedHashMap<>();
            object.fields()
                    .forEach((name, field) -> {
                        if (!PLACEHOLDER.matcher("$" + name).matches()) {
                            throw fields.wrong(
                                    field.nameAt(), "a name in a variant has only letters");
                        }
                        values.put(name, fields.string(field.value()).text());
                    });
            if (!all.isEmpty() && !all.getFirst().keySet().equals(values.keySet())) {
                throw fields.wrong(each.at(), "all variants of a case must have the same names");
            }
            all.add(values);
        }
        return all.isEmpty() ? List.of(Map.of()) : all;
    }

    /// No case can name the topics and clients that another one starts.
    private Case read(
            SchemaFields fields, Map<String, String> variant, List<String> causes, int before) {
        SymbolTable own = symbols.copy();
        StepReader steps = new StepReader(source, own, actions.with(own), warnings);
        Json.At at = fields.required("cause").at();
        fields.part("evidence"); // Checks that it has no other fields.

        Map<String, Json> fault = take(fields, "let", "act", "wait", "expect", "varies");
        fault.put("narrate", diagnosis.required("narrate"));
        fault.put("explain", fields.required("symptom"));
        // Kafka's tools get answers only while the cluster's time runs.
        fault.put("running", new Json.Bool(at, true));
        Step hidden = steps.step(step(object(at, fault), variant), "1." + (before + 1));
        if (!hidden.guidance().references().isEmpty()) {
            throw fields.wrong(
                    "symptom", "symptom and narrate cannot refer to the stage: it is hidden");
        }

        Map<String, Json> asks = take(fields, "explain", "varies", "repeat");
        asks.put("narrate", fields.required("symptom"));
        asks.put("running", new Json.Bool(at, true));
        if (fields.has("why")) {
            Json tab = new Json.Str(at, "why");
            asks.put("look", object(at, Map.of("select", fields.required("why"), "tab", tab)));
        }
        Step asked = steps.step(step(object(at, asks), variant), "1." + (before + 2));

        String cause = fields.text("cause");
        return new Case(
                cause,
                hidden,
                asked.withQuestion(question(causes, cause)),
                steps.step(step(fields.required("evidence"), variant), "1." + (before + 3)));
    }

    private Question question(List<String> causes, String right) {
        List<Question.Choice> choices = new ArrayList<>();
        for (String cause : causes) {
            Expression isRight =
                    new Expression.Constant(new Value.Bool(cause.equals(right)), Value.Type.TRUTH);
            choices.add(new Question.Choice(cause, null, null, new ParsedExpression(isRight)));
        }
        return new Question.OfChoice(diagnosis.text("question"), List.copyOf(choices));
    }

    private static Map<String, Json> take(SchemaFields fields, String... names) {
        Map<String, Json> taken = new LinkedHashMap<>();
        for (String name : names) {
            if (fields.has(name)) {
                taken.put(name, fields.required(name));
            }
        }
        return taken;
    }

    private static Json object(Json.At at, Map<String, Json> values) {
        Map<String, Json.Field> fields = new LinkedHashMap<>();
        values.forEach((name, value) -> fields.put(name, new Json.Field(value.at(), value)));
        return new Json.Obj(at, fields);
    }

    private SchemaFields step(Json json, Map<String, String> variant) {
        return SchemaFields.of(source, LessonSchema.STEP, filled(json, variant));
    }

    /// The same with the values of a variant in all texts.
    private Json filled(Json json, Map<String, String> variant) {
        return switch (json) {
            case Json.Str text -> filledText(text, variant);
            case Json.Arr(Json.At at, List<Json> items) ->
                    new Json.Arr(at, items.stream().map(each -> filled(each, variant)).toList());
            case Json.Obj(Json.At at, var fields) -> {
                Map<String, Json.Field> all = new LinkedHashMap<>();
                fields.forEach((name, field) ->
                        all.put(
                                name,
                                new Json.Field(field.nameAt(), filled(field.value(), variant))));
                yield new Json.Obj(at, all);
            }
            case Json.Num _, Json.Bool _, Json.Null _ -> json;
        };
    }

    private Json filledText(Json.Str text, Map<String, String> variant) {
        String whole =
                PLACEHOLDER
                        .matcher(text.text())
                        .replaceAll(found ->
                                Matcher.quoteReplacement(
                                        variant.getOrDefault(found.group(1), found.group())));
        if (whole.length() > Json.TEXT_CHARS_MAX) {
            throw diagnosis.wrong(text.at(), "with the values of a variant this text is too long");
        }
        return new Json.Str(text.at(), whole);
    }
}
