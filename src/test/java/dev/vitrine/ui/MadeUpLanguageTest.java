package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.Sweep;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.ShippedPrograms;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.Phrases;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.support.text.Language;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.side.Place;

import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Plays lessons in a language that has Cyrillic letters in place of the Latin ones. Latin letters
/// on the screen must then be a name, a word of Kafka, or one of the [#untranslated] texts.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class MadeUpLanguageTest {
    private static final Path SHIPPED = Path.of("scenarios");
    private static final Path SETTINGS = Path.of("src/main/resources/dev/vitrine/engine/config");
    private static final String TAG = "xx";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TURNS_MAX = 200;

    /// The translation of each name. It must never be shown.
    private static final String CHANGED = "ЯЯЯ";

    /// A placeholder or an expression, which stays; or else one letter.
    private static final Pattern LETTER =
            Pattern.compile("%(?:\\d\\$)?[sd]|\\{[^{}|]*}|([a-zA-Z])");

    private static final Pattern WORD = Pattern.compile("[a-zA-Z][\\w.=…-]*[\\w…]");

    /// The settings and calls at the end of a line of an account, as a program spells them.
    private static final Pattern CALLS = Pattern.compile(" \\[[\\w.()]+(, [\\w.()]+)*]$");

    /// A line with a command, in the console or in the tip of an action.
    private static final Pattern KAFKA_COMMAND = Pattern.compile("(?m)^kafka-[a-z-]+ .*$");

    /// Settings, constants, ids and API names, and words that are cut off.
    private static final Pattern IDENTIFIER = Pattern.compile(".*([\\d._=…]|[a-z][A-Z]).*");

    /// Units, names of products, of languages, of metrics and of the timings, and values of
    /// settings.
    private static final String UNIVERSAL =
            "ms req svg vitrine apache-kafka-java records-lag-max client-id classroom true false on"
                    + " off  all delete producer classic range cooperative-sticky english xx";

    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource({"kill-the-leader", "four-cooks"})
    void screenHasNoEnglishAndNoChangedName(String id) throws IOException {
        Path lesson = folder.resolve(id + ".json");
        Set<String> names = writeLanguage(id);
        Set<String> texts = new TreeSet<>();
        StartOptions start = StartOptions.ofLesson(lesson, null, 1, TAG).onPort(0);
        List<String> clients;
        List<String> untranslated;
        try (OpenWindow open =
                OpenWindow.with(start, WindowPreferences.none(), new LessonLibrary(folder, TAG))) {
            play(open, texts);
            clients = open.shown().clients().stream().map(Snapshot.ClientView::name).toList();
            explore(open, texts);
            untranslated = untranslated(open.shown());
            kafkasWords(open.shown())
                    .flatMap(MadeUpLanguageTest::words)
                    .forEach(word -> names.add(word.toLowerCase(Locale.ROOT)));
        }

        assertThat(englishWords(texts, names, untranslated))
                .as("English words, each with a text that has it")
                .isEmpty();
        assertThat(texts).noneMatch(text -> text.contains(CHANGED));
        assertThat(clients).isNotEmpty().allMatch(texts::contains);
        assertThat(texts).contains(madeUp("Show me"));
    }

    private static void play(OpenWindow open, Set<String> texts) {
        LessonStudent student = new LessonStudent(open, false);
        var phase = open.window().lesson().phaseProperty();
        Await.until("the lesson", () -> phase.get() == Phase.RUNNING);
        for (int turn = 0; turn < TURNS_MAX; turn++) {
            Await.until("the student's turn", student::waits);
            texts.addAll(look(open));
            if (Fx.on(phase::get) != Phase.RUNNING) {
                break;
            }
            student.doOneThing();
        }
        assertThat(Fx.on(phase::get)).isEqualTo(Phase.FINISHED);
    }

    /// Opens each view, and selects one thing of each kind.
    private static void explore(OpenWindow open, Set<String> texts) {
        open.exploreFreely();
        WindowParts window = open.window();
        Snapshot now = open.shown();
        List<Subject> subjects = new ArrayList<>(List.of(new Subject.OfNode(1)));
        now.clients().forEach(client -> subjects.add(new Subject.OfClient(client.name())));
        now.groups().forEach(group -> subjects.add(new Subject.OfGroup(group.name())));
        subjects.add(new Subject.OfPartition("orders", 0));
        for (Subject subject : subjects) {
            Fx.on(() -> {
                window.model().selectionProperty().set(subject);
                window.tabs().askWhy();
                return true;
            });
            texts.addAll(look(open));
        }
        for (Place place : Place.values()) {
            Fx.on(() -> {
                window.side().open(place);
                return true;
            });
            texts.addAll(look(open));
        }
        open.click("#tab-charts");
        texts.addAll(look(open));
        open.click("#tab-console");
        texts.addAll(look(open));
    }

    private static List<String> look(OpenWindow open) {
        return Fx.on(() -> {
            WindowParts window = open.window();
            window.show(window.model().snapshot(), window.model().nowMs());
            CannedWindow.settle(window);
            return ScreenTexts.visible(window.scene().getRoot());
        });
    }

    private static Stream<String> kafkasWords(Snapshot now) {
        return Stream.of(
                        Stream.of(UNIVERSAL),
                        Stream.of(ApiKeys.values()).map(api -> api.name),
                        Stream.of(GroupState.values()).map(String::valueOf),
                        Stream.of(Event.QuorumRole.values()).map(String::valueOf),
                        now.clients().stream()
                                .map(client -> client.settings().toString().replace('=', ' ')))
                .flatMap(words -> words);
    }

    /// What stays English in all languages: the records of the metadata log, the descriptions of
    /// settings, and the reason that Kafka's consumer gives when it leaves.
    private static List<String> untranslated(Snapshot now) throws IOException {
        List<String> texts = new ArrayList<>(List.of("the consumer is being closed"));
        now.diagnostics().quorum().records().forEach(record -> texts.add(record.text()));
        for (String kind : List.of("broker", "topic", "group")) {
            for (String line : Files.readAllLines(SETTINGS.resolve(kind + ".settings"))) {
                if (line.contains("|") && line.endsWith(".")) {
                    texts.add(line.substring(line.lastIndexOf('|') + 1).strip());
                }
            }
        }
        texts.sort(Comparator.comparingInt(String::length).reversed());
        return texts;
    }

    private static List<String> englishWords(
            Set<String> texts, Set<String> names, List<String> untranslated) {
        Map<String, String> english = new TreeMap<>();
        for (String whole : texts) {
            String text = KAFKA_COMMAND.matcher(whole).replaceAll("");
            if (text.endsWith("…")
                    && untranslated.stream()
                            .anyMatch(known ->
                                    known.startsWith(
                                            text.substring(0, text.length() - 1).strip()))) {
                continue;
            }
            words(
                            untranslated.stream()
                                    .reduce(
                                            CALLS.matcher(text.replace("\u200A", ""))
                                                    .replaceFirst(""),
                                            (rest, known) -> rest.replace(known, "")))
                    .filter(word -> !IDENTIFIER.matcher(word).matches())
                    .map(word -> word.toLowerCase(Locale.ROOT))
                    .filter(word -> !names.contains(word))
                    .forEach(word -> english.putIfAbsent(word, text));
        }
        return english.entrySet().stream().map(Object::toString).toList();
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group);
    }

    // ---- the language --------------------------------------------------------------------------

    /// Copies the lessons, and translates all that has a German translation.
    ///
    /// @return the words in the names, keys and values of the lesson, in small letters
    private Set<String> writeLanguage(String id) throws IOException {
        Path language = Files.createDirectory(folder.resolve(TAG));
        ShippedPrograms.copyAll(folder);
        try (Stream<Path> german = Files.list(SHIPPED.resolve("de"))) {
            for (Path file : german.toList()) {
                String name = String.valueOf(file.getFileName());
                Files.copy(SHIPPED.resolve(name), folder.resolve(name));
                JsonNode there = JSON.readTree(file.toFile());
                Map<String, Object> table = new HashMap<>();
                there.properties()
                        .forEach(text ->
                                table.put(
                                        text.getKey(),
                                        text.getValue().isArray()
                                                ? List.of(madeUp(text.getKey()))
                                                : madeUp(text.getKey())));
                table.remove("$names");
                JSON.writeValue(language.resolve(name).toFile(), table);
            }
        }
        JsonNode lesson = JSON.readTree(folder.resolve(id + ".json").toFile());
        Map<String, String> phrases = new HashMap<>();
        Phrases.english().forEach(text -> phrases.put(text, madeUp(text)));
        phrases.remove(Language.PLURAL_RULES);
        values(lesson, List.of("name", "group"))
                .forEach(name -> phrases.putIfAbsent(name, CHANGED));
        // Lessons call the records of the topic "orders" by that noun, and translate it.
        phrases.remove("orders", CHANGED);
        JSON.writeValue(language.resolve("phrases.json").toFile(), phrases);
        Set<String> names = new TreeSet<>();
        values(lesson, List.of("name", "group", "keys", "values"))
                .flatMap(MadeUpLanguageTest::words)
                .forEach(word -> names.add(word.toLowerCase(Locale.ROOT)));
        return names;
    }

    private static Stream<String> values(JsonNode lesson, Collection<String> fields) {
        return fields.stream()
                .flatMap(field -> lesson.findValues(field).stream())
                .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
                .map(JsonNode::asText);
    }

    private static String madeUp(String english) {
        return LETTER.matcher(english)
                .replaceAll(found -> {
                    if (found.group(1) == null) {
                        return Matcher.quoteReplacement(found.group());
                    }
                    char letter = found.group(1).charAt(0);
                    return Character.toString(
                            letter >= 'a' ? letter - 'a' + 'а' : letter - 'A' + 'А');
                });
    }
}
