package dev.vitrine.lesson.file;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Binding;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Expectation.When;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ExpressionReader;
import dev.vitrine.lesson.expression.Function;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the steps of a lesson.
final class StepReader {
    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_]{0,39}");
    private static final List<String> RESERVED = List.of("and", "not", "in", "none");

    private final String source;
    private final ActionReader actions;
    private final ViewDirectiveReader directives;
    private final TextExpressionReader texts;

    StepReader(String source, ActionReader actions, TextExpressionReader texts) {
        this.source = source;
        this.texts = texts;
        this.actions = actions;
        this.directives = new ViewDirectiveReader(source);
    }

    Step step(String number, Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.STEP, json);
        List<Binding> lets = lets(fields, symbols);
        Json ask = fields.value("ask");
        Question question = ask == null ? null : question(ask, symbols);
        List<Action> acts = new ArrayList<>();
        for (Json each : fields.list("act")) {
            acts.add(actions.read(each, symbols));
        }
        if (fields.has("yourTurn") && acts.isEmpty()) {
            throw fields.wrong("yourTurn", "\"yourTurn\" needs at least one action in \"act\"");
        }
        List<Wait> waits = new ArrayList<>();
        for (Json each : fields.list("wait")) {
            waits.add(waitFor(each, symbols));
        }
        Json look = fields.value("look");
        return new Step(
                fields.text("narrate", ""),
                look != null ? directives.look(look, symbols) : ViewDirective.UNCHANGED,
                lets,
                question,
                List.copyOf(acts),
                List.copyOf(waits),
                expectations(fields, "expect", number, symbols),
                fields.text("explain", ""),
                fields.text("tryThis", ""),
                new Guidance(
                        fields.text("yourTurn", ""),
                        fields.has("yourTurnUntil")
                                ? condition(fields, "yourTurnUntil", symbols)
                                : null,
                        fields.truth("running", false),
                        fields.truth("varies", false),
                        terms(fields, "introduces"),
                        fields.text("repeat", ""),
                        fields.text("notes", ""),
                        texts.read(textsOf(fields), symbols)));
    }

    static List<Term> terms(SchemaFields fields, String name) {
        return fields.allOf(name).stream().map(Term::called).flatMap(Optional::stream).toList();
    }

    /// The texts of a step that may contain values.
    private List<Json.Str> textsOf(SchemaFields step) {
        List<Json.Str> all = new ArrayList<>();
        Stream.of("narrate", "yourTurn", "explain", "tryThis", "notes")
                .filter(step::has)
                .map(step::string)
                .forEach(all::add);
        Json ask = step.value("ask");
        if (ask != null) {
            SchemaFields question = SchemaFields.of(source, ObjectSchema.QUESTION, ask);
            all.add(question.string("question"));
            for (Json choice : question.list("choices")) {
                all.add(SchemaFields.of(source, ObjectSchema.CHOICE, choice).string("answer"));
            }
        }
        return all;
    }

    private List<Binding> lets(SchemaFields fields, SymbolTable symbols) {
        Json json = fields.value("let");
        if (json == null) {
            return List.of();
        }
        if (!(json instanceof Json.Obj object)) {
            throw fields.wrong(
                    "let", "\"let\" must map names to expressions; found " + json.describe());
        }
        List<Binding> lets = new ArrayList<>();
        object.fields()
                .forEach((name, field) -> {
                    if (!NAME.matcher(name).matches()
                            || RESERVED.contains(name)
                            || Function.all().contains(name)) {
                        throw new LessonFileException(
                                source,
                                field.nameAt(),
                                "\""
                                        + name
                                        + "\" cannot be a name: use up to 40 letters and digits,"
                                        + " and no word of the condition language");
                    }
                    if (!(field.value() instanceof Json.Str text)) {
                        throw new LessonFileException(
                                source,
                                field.value().at(),
                                "found "
                                        + field.value().describe()
                                        + ", expected an expression as a text");
                    }
                    Expression is = ExpressionReader.any(source, text, symbols);
                    symbols.lets().put(name, is.type());
                    lets.add(new Binding(name, new ParsedExpression(is)));
                });
        return List.copyOf(lets);
    }

    private Wait waitFor(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.WAIT, json);
        ParsedExpression until = condition(fields, "until", symbols);
        return new Wait(fields.text("for", until.toString()), until, within(fields));
    }

    private static long within(SchemaFields fields) {
        return fields.integer("withinMs", (int) Wait.WITHIN_MS);
    }

    List<Expectation> expectations(
            SchemaFields parent, String field, String number, SymbolTable symbols) {
        List<Expectation> all = new ArrayList<>();
        for (Json each : parent.list(field)) {
            SchemaFields fields = SchemaFields.of(source, ObjectSchema.FACT, each);
            String when = fields.chosen();
            ParsedExpression condition = condition(fields, when, symbols);
            boolean watched = when.equals("always") || when.equals("never");
            if (watched && condition.expression().needsAudit()) {
                throw fields.wrong(
                        when,
                        "this condition has to read the logs, which always and never cannot do; use"
                                + " eventually or now");
            }
            all.add(
                    new Expectation(
                            number + "." + (all.size() + 1),
                            fields.text("fact"),
                            When.called(when),
                            condition,
                            within(fields),
                            fields.text("otherwise", ""),
                            fields.has("otherwise")
                                    ? texts.read(List.of(fields.string("otherwise")), symbols)
                                    : Map.of()));
        }
        return List.copyOf(all);
    }

    private ParsedExpression condition(SchemaFields fields, String name, SymbolTable symbols) {
        return new ParsedExpression(
                ExpressionReader.condition(source, fields.string(name), symbols));
    }

    private Question question(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.QUESTION, json);
        String words = fields.text("question");
        String kind = fields.chosen();
        if (!kind.equals("choices")) {
            ParsedExpression answer =
                    new ParsedExpression(
                            ExpressionReader.whole(
                                    source, fields.string(kind), symbols, Value.Type.NUMBER));
            return kind.equals("number")
                    ? new Question.OfNumber(words, answer)
                    : new Question.OfBroker(words, answer);
        }
        List<Question.Choice> choices = new ArrayList<>();
        for (Json each : fields.list("choices")) {
            SchemaFields choice = SchemaFields.of(source, ObjectSchema.CHOICE, each);
            choices.add(
                    new Question.Choice(
                            choice.text("answer"),
                            choice.has("click")
                                    ? directives.thing(choice.string("click"), symbols)
                                    : null,
                            condition(choice, "rightIf", symbols)));
        }
        return new Question.OfChoice(words, List.copyOf(choices));
    }
}
