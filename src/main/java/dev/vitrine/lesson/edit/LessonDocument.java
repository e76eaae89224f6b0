package dev.vitrine.lesson.edit;

import static dev.vitrine.support.text.Texts.say;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.expression.TextWithValues;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.lesson.file.LessonValidator;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.lesson.json.JsonText;
import dev.vitrine.support.failure.UserFacingException;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The text of a valid lesson file, and the changes that the editor makes to it. Each change gives
/// another document, or throws a [UserFacingException] if the lesson would be invalid.
///
/// Steps are counted from 0 through all chapters.
public final class LessonDocument {
    /// The fields that change nothing in a run.
    private static final List<String> WORDING =
            List.of(
                    "title",
                    "subtitle",
                    "summary",
                    "watchFor",
                    "learnt",
                    "narrate",
                    "question",
                    "answer",
                    "reply",
                    "yourTurn",
                    "explain",
                    "tryThis",
                    "notes",
                    "onPaper");

    private final Path file;
    private final JsonText json;
    private final Lesson lesson;

    private LessonDocument(Path file, JsonText json) {
        this.file = file;
        this.json = json;
        if (json.text().getBytes(StandardCharsets.UTF_8).length > LessonReader.FILE_BYTES_MAX) {
            throw new UserFacingException(say("These are too many actions for one lesson."));
        }
        Lesson read =
                LessonLibrary.hasOtherMeaning(file)
                        ? null
                        : LessonValidator.read(file, json.text()).lesson();
        if (read == null) {
            throw new UserFacingException(
                    say(
                            "The name %s has another meaning in this folder. Choose another name.",
                            file.getFileName()));
        }
        this.lesson = read;
    }

    /// @param file where the text is, or will be
    public static LessonDocument of(Path file, String text) {
        return new LessonDocument(file, new JsonText(String.valueOf(file.getFileName()), text));
    }

    public Path file() {
        return file;
    }

    public JsonText json() {
        return json;
    }

    public Lesson lesson() {
        return lesson;
    }

    /// The places of the steps that can be edited. A challenge has none, and a diagnosis only those
    /// before its cases.
    public List<String> steps() {
        return Stream.concat(items("/chapters").stream(), Stream.of("/diagnosis"))
                .flatMap(each -> items(each + "/steps").stream())
                .toList();
    }

    /// The places of the items of a list.
    public List<String> items(String list) {
        return IntStream.range(0, json.at(list).size()).mapToObj(i -> list + "/" + i).toList();
    }

    /// Whether a run of the other is also a run of this one.
    public boolean playsLike(LessonDocument other) {
        return withoutWording().equals(other.withoutWording());
    }

    private JsonNode withoutWording() {
        ObjectNode all = (ObjectNode) json.at("");
        WORDING.forEach(
                name -> all.findParents(name).forEach(each -> ((ObjectNode) each).remove(name)));
        all.withObjectProperty("topology").remove("repeatable");
        return all;
    }

    /// @param text as the file gets it; an empty one removes a field
    public LessonDocument withText(String place, String text) {
        boolean isItem = JsonPointer.compile(place).last().mayMatchElement();
        return new LessonDocument(
                file,
                text.isBlank() && !isItem
                        ? json.without(place)
                        : json.with(place, TextNode.valueOf(text)));
    }

    public LessonDocument without(String place) {
        return new LessonDocument(file, json.without(place));
    }

    /// What the teacher takes from the picture, such as the number of a broker, must hold in every
    /// run.
    public LessonDocument repeatable() {
        return new LessonDocument(file, json.with("/topology/repeatable", BooleanNode.TRUE));
    }

    public LessonDocument withQuestion(int step, JsonNode question) {
        return new LessonDocument(file, json.with(steps().get(step) + "/ask", question));
    }

    public LessonDocument withFact(int step, JsonNode fact) {
        return new LessonDocument(file, json.withItem(steps().get(step) + "/expect", fact))
                .repeatable();
    }

    /// The places of the actions with which a step sends records.
    public List<String> sends(int step) {
        return items(steps().get(step) + "/act").stream()
                .map(each -> each + "/send")
                .filter(json::has)
                .toList();
    }

    /// Also changes the number in the sentence that Vitrine has written about these records.
    ///
    /// @param send one of [#sends]
    public LessonDocument withRecords(int step, String send, int records) {
        String producer = json.at(send + "/producer").asText();
        IntFunction<String> sentence =
                count ->
                        TextWithValues.escaped(
                                say("%s sends %s {record|records}.", producer, count));
        String place = steps().get(step) + "/narrate";
        return new LessonDocument(file, json.with(send + "/records", IntNode.valueOf(records)))
                .withText(
                        place,
                        json.at(place)
                                .asText()
                                .replace(
                                        sentence.apply(json.at(send + "/records").asInt(1)),
                                        sentence.apply(records)));
    }

    public LessonDocument withoutStep(int step) {
        return new LessonDocument(file, removed(json, step));
    }

    /// A chapter goes with its last step. The card keeps its picture.
    private JsonText removed(JsonText from, int step) {
        JsonPointer place = JsonPointer.compile(steps().get(step));
        boolean isOnly = json.has("/chapters") && items(place.head().toString()).size() == 1;
        JsonText rest = from.without((isOnly ? place.head().head() : place).toString());
        int card = lesson.stepNumbers().indexOf(lesson.wording().card().step());
        if (card < step) {
            return rest;
        }
        List<String> numbers = new LessonDocument(file, rest.without("/card")).lesson.stepNumbers();
        return rest.with("/card/step", TextNode.valueOf(numbers.get(Math.max(0, card - 1))));
    }

    /// Whether its chapter has a next step.
    public boolean canJoin(int step) {
        return step + 1 < steps().size() && !steps().get(step + 1).endsWith("/0");
    }

    /// Makes one step of this one and the next. It has the texts and actions of both, and the waits
    /// of the second.
    ///
    /// @param lasts whether a fact of the first still holds after the second
    public LessonDocument joined(int step, Predicate<Expectation> lasts) {
        String first = steps().get(step);
        JsonNode second = json.at(steps().get(step + 1));
        if (json.has(first + "/ask") && second.has("ask")) {
            throw new UserFacingException(
                    say("A step can have only one question. Remove one of the two first."));
        }
        JsonText joined = json;
        if (second.has("act")) {
            joined = joined.without(first + "/wait");
            List<Expectation> facts = lesson.allSteps().get(step).expectations();
            for (int i = facts.size() - 1; i >= 0; i--) {
                joined = lasts.test(facts.get(i)) ? joined : joined.without(first + "/expect/" + i);
            }
            List<Action> actions = lesson.allSteps().get(step).actions();
            if (!actions.isEmpty() && !(actions.getLast() instanceof Action.Settle)) {
                joined =
                        joined.withItem(
                                first + "/act",
                                JsonNodeFactory.instance.objectNode().put("settle", "all"));
            }
        }
        for (Map.Entry<String, JsonNode> field : second.properties()) {
            String place = first + "/" + field.getKey();
            joined =
                    joined.with(
                            place,
                            switch (joined.at(place)) {
                                case ArrayNode list
                                        when field.getValue() instanceof ArrayNode more ->
                                        list.addAll(more);
                                case ObjectNode object
                                        when field.getValue() instanceof ObjectNode more ->
                                        object.<ObjectNode>setAll(more);
                                case TextNode text when WORDING.contains(field.getKey()) ->
                                        TextNode.valueOf(
                                                text.asText() + " " + field.getValue().asText());
                                default -> field.getValue();
                            });
        }
        return new LessonDocument(file, removed(joined, step + 1));
    }

    /// Adds the steps that a longer version has at its end. What students can try stays in the last
    /// step.
    public LessonDocument withStepsOf(Lesson longer) {
        String last = steps().getLast();
        String list = JsonPointer.compile(last).head().toString();
        JsonNode all = new JsonText(longer.id(), LessonWriter.write(longer)).at(list);
        JsonText grown = json;
        for (int i = items(list).size(); i < all.size(); i++) {
            grown = grown.withItem(list, all.get(i));
        }
        for (String field : List.of("/tryThis", "/tryWith")) {
            if (json.has(last + field)) {
                grown =
                        grown.without(last + field)
                                .with(list + "/" + (all.size() - 1) + field, json.at(last + field));
            }
        }
        return new LessonDocument(file, grown).repeatable();
    }
}
