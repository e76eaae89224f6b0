package dev.vitrine.lesson.file;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Binding;
import dev.vitrine.lesson.Control;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Expectation.When;
import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Measure;
import dev.vitrine.lesson.OutputSpot;
import dev.vitrine.lesson.Pace;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.RecordOffset;
import dev.vitrine.lesson.Spot;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.Trial;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ExpressionReader;
import dev.vitrine.lesson.expression.Function;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.lesson.json.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the steps of a lesson.
final class StepReader {
    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_]{0,39}");
    private static final List<String> RESERVED = List.of("and", "not", "in", "none");

    private final String source;
    private final SymbolTable symbols;
    private final ActionReader actions;
    private final ViewDirectiveReader directives;
    private final TextExpressionReader texts;
    private final PlaceReader places;
    private final Consumer<String> warnings;

    StepReader(
            String source, SymbolTable symbols, ActionReader actions, Consumer<String> warnings) {
        this.source = source;
        this.symbols = symbols;
        this.warnings = warnings;
        this.texts = new TextExpressionReader(source, warnings);
        this.actions = actions;
        this.directives = new ViewDirectiveReader(source, symbols);
        this.places = new PlaceReader(source, symbols, directives);
    }

    Step step(SchemaFields fields, String number) {
        List<Binding> lets = fields.has("let") ? lets(fields) : List.of();
        Question question = fields.has("ask") ? question(fields.part("ask")) : null;
        List<Action> acts = fields.parts("act", actions::action);
        if (fields.has("yourTurn") && acts.isEmpty()) {
            throw fields.wrong("yourTurn", "\"yourTurn\" needs at least one action in \"act\"");
        }
        List<Wait> waits = fields.parts("wait", this::waitFor);
        // The texts can refer to the clients and topics that the actions start.
        ReferenceReader marked = referenceReader();
        String narration = marked.text(fields, "narrate", false);
        if (question != null) {
            question = question.withText(marked.text(fields.part("ask"), "question", false));
        }
        String turn = marked.text(fields, "yourTurn", false);
        String explanation = marked.text(fields, "explain", true);
        ViewDirective look =
                fields.has("look") ? directives.look(fields.part("look")) : ViewDirective.UNCHANGED;
        List<Expectation> facts = expectations(fields, "expect", number);
        ParsedExpression until =
                fields.has("yourTurnUntil") ? condition(fields, "yourTurnUntil") : null;
        Map<String, ParsedExpression> values = texts.read(textsOf(fields), symbols);
        // Last, because only the text of the controls can name what they start.
        List<Control> controls =
                new ControlReader(actions, this::lets, this::condition).controls(fields);
        ReferenceReader tried = referenceReader();
        String variation = tried.text(fields, "tryThis", true);
        return new Step(
                narration,
                look,
                lets,
                question,
                acts,
                waits,
                facts,
                explanation,
                variation,
                new Guidance(
                        turn,
                        until,
                        fields.isTrue("running"),
                        fields.isTrue("varies"),
                        fields.has("pace")
                                ? Pace.valueOf(fields.text("pace").toUpperCase(Locale.ROOT))
                                : Pace.USUAL,
                        fields.has("follow") ? followed(fields.part("follow")) : null,
                        fields.texts("introduces").stream().map(GlossaryTerm::of).toList(),
                        fields.text("repeat"),
                        fields.text("notes"),
                        fields.text("onPaper"),
                        values,
                        marked.references(),
                        new Trial(controls, tried.references())));
    }

    /// For texts that can name everything that the steps so far have started.
    ReferenceReader referenceReader() {
        return new ReferenceReader(source, directives, warnings);
    }

    static List<Term> terms(SchemaFields fields, String name) {
        return fields.texts(name).stream().map(Term::called).flatMap(Optional::stream).toList();
    }

    /// The texts of a step that may contain values.
    private static List<Json.Str> textsOf(SchemaFields step) {
        List<Json.Str> all = new ArrayList<>();
        Stream.of("narrate", "yourTurn", "explain", "tryThis", "notes", "onPaper")
                .filter(step::has)
                .map(step::string)
                .forEach(all::add);
        if (step.has("ask")) {
            all.add(step.part("ask").string("question"));
            all.addAll(step.part("ask").parts("choices", choice -> choice.string("answer")));
            step.part("ask").parts("choices", choice -> choice).stream()
                    .filter(choice -> choice.has("reply"))
                    .forEach(choice -> all.add(choice.string("reply")));
        }
        all.addAll(step.parts("tryWith", control -> control.string("button")));
        return all;
    }

    List<Binding> lets(SchemaFields fields) {
        Json json = fields.required("let");
        if (!(json instanceof Json.Obj object)) {
            throw fields.wrong(
                    "let", "\"let\" must map names to expressions; found " + json.describe());
        }
        List<Binding> lets = new ArrayList<>();
        object.fields()
                .forEach((name, field) -> {
                    if (!NAME.matcher(name).matches()
                            || RESERVED.contains(name)
                            || Function.isReserved(name)) {
                        throw fields.wrong(
                                field.nameAt(),
                                "\""
                                        + name
                                        + "\" cannot be a name: use up to 40 letters and digits,"
                                        + " and no word of the condition language");
                    }
                    if (!(field.value() instanceof Json.Str text)) {
                        throw field.value().isNot(source, "an expression as a text");
                    }
                    Expression is = ExpressionReader.any(source, text, symbols);
                    symbols.lets().put(name, is.type());
                    lets.add(new Binding(name, new ParsedExpression(is)));
                });
        return List.copyOf(lets);
    }

    private Wait waitFor(SchemaFields fields) {
        ParsedExpression until = condition(fields, "until");
        String text = fields.has("for") ? fields.text("for") : until.toString();
        return new Wait(
                text,
                until,
                fields.integer("withinMs"),
                fields.isTrue("optional"),
                fields.isTrue("deliver"));
    }

    List<Expectation> expectations(SchemaFields parent, String field, String number) {
        return parent.numberedParts(field, (fact, place) -> fact(fact, number + "." + place));
    }

    private Expectation fact(SchemaFields fields, String id) {
        String when = fields.chosen();
        ParsedExpression condition = condition(fields, when);
        boolean watched = when.equals("always") || when.equals("never");
        if (watched && condition.expression().needsAudit()) {
            throw fields.wrong(
                    when,
                    "this condition has to read the logs, which always and never cannot do; use"
                            + " eventually or now");
        }
        ReferenceReader marked = referenceReader();
        String otherwise = marked.text(fields, "otherwise", true);
        return new Expectation(
                id,
                fields.text("fact"),
                When.called(when),
                condition,
                fields.integer("withinMs"),
                otherwise,
                fields.text("because"),
                texts.read(
                        Stream.of("otherwise", "because")
                                .filter(fields::has)
                                .map(fields::string)
                                .toList(),
                        symbols),
                marked.references());
    }

    ParsedExpression condition(SchemaFields fields, String name) {
        return new ParsedExpression(
                ExpressionReader.condition(source, fields.string(name), symbols));
    }

    private Question question(SchemaFields fields) {
        String words = fields.text("question");
        List<Spot> offsets = places.offsets(fields);
        if (fields.has("replaces") && !fields.has("choices")) {
            throw fields.wrong("replaces", "\"replaces\" needs a question with \"choices\"");
        }
        return switch (fields.chosen()) {
            case "number" -> new Question.OfNumber(words, number(fields, "number"), offsets);
            case "broker" -> new Question.OfBroker(words, number(fields, "broker"));
            default ->
                    new Question.OfChoice(
                            words,
                            fields.parts("choices", this::choice),
                            fields.parts(
                                    "replaces",
                                    each ->
                                            new Question.Former(
                                                    each.text("question"), each.text("answer"))));
        };
    }

    /// After all steps, because it can use their names.
    Measure measure(SchemaFields fields) {
        return new Measure(fields.text("label"), number(fields, "value"), fields.text("unit"));
    }

    private ParsedExpression number(SchemaFields fields, String name) {
        return new ParsedExpression(
                ExpressionReader.whole(source, fields.string(name), symbols, Value.Type.NUMBER));
    }

    private Question.Choice choice(SchemaFields fields) {
        OutputSpot output = fields.has("click") ? places.output(fields.string("click")) : null;
        return new Question.Choice(
                fields.text("answer"),
                fields.has("click") && output == null ? places.place(fields.string("click")) : null,
                output,
                condition(fields, "rightIf"),
                fields.text("reply"));
    }

    private RecordOffset followed(SchemaFields fields) {
        return new RecordOffset(TopicFields.partition(actions, fields), fields.integer("offset"));
    }
}
