package dev.vitrine.support.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.Generated;
import dev.vitrine.ui.model.Limits;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

final class TextsTest {
    private static final Path CODE = Path.of("src/main/java/dev/vitrine");
    private static final Path GERMAN =
            Path.of("src/main/resources/dev/vitrine/support/text/de.json");

    /// Sources whose texts nobody reads in the window: files, style sheets and commands.
    private static final Set<String> UNSEEN =
            Set.of(
                    "PreferencesFile",
                    "WindowPreferences",
                    "StudentWork",
                    "PictureText",
                    "SvgPainter",
                    "SvgCells",
                    "WebPage",
                    "Html",
                    "SequenceText",
                    "HeadlessDrawing",
                    "ReferencedElements",
                    "UndrawnRecords",
                    "ReferenceCheck",
                    "CloseUps",
                    "LayoutFaults",
                    "StageMeasure",
                    "GridMeasure",
                    "ClientMoves",
                    "SystemDescription",
                    "JavaFxErrors",
                    "Appearance");

    /// Names in recordings and lessons, which are compared but not shown.
    private static final Set<String> NAMES = Set.of("Produce", "first steps", " rec/s", "Vitrine");

    /// A separator at an end, or a value that continues a word or another value. `v%s` is a
    /// version.
    private static final Pattern PART =
            Pattern.compile("^([\\s,;:.·]|so )|\\s$|(?<! v)(?<=[a-z}])%[sd]|%[sd][a-z]");

    private static final ObjectMapper JSON = new ObjectMapper();

    @AfterEach
    void speakEnglish() {
        Texts.use(Language.ENGLISH);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "picture",
                "paint",
                "presenter",
                "export",
                "ui",
                "run/LogReadText.java",
                "run/RecordRow.java",
                "run/RecordedMoment.java"
            })
    void everyTextOfTheWindowCanBeTranslated(String sources) throws IOException {
        assertThat(
                        SourceTexts.in(CODE.resolve(sources)).bare().stream()
                                .filter(text -> !UNSEEN.contains(text.split("\\.")[0]))
                                .filter(text ->
                                        !NAMES.contains(text.substring(text.indexOf(": ") + 2))))
                .as("texts that neither say() nor english() gets")
                .isEmpty();
    }

    @Test
    void everyTextInFxmlCanBeTranslated() throws IOException {
        assertThat(FxmlTexts.read().bare()).as("texts without LiveText").isEmpty();
    }

    /// The English texts, each with the class or file that has it.
    private static Map<String, String> texts() throws IOException {
        Map<String, String> texts = new LinkedHashMap<>();
        for (String folder :
                List.of(
                        "lesson",
                        "classroom/exercise",
                        "classroom/compare",
                        "cli",
                        "classroom/handin",
                        "picture",
                        "paint",
                        "presenter",
                        "export",
                        "ui",
                        "run",
                        "cluster/watch")) {
            add(texts, SourceTexts.in(CODE.resolve(folder)));
        }
        FxmlTexts.read().translatable().forEach(texts::putIfAbsent);

        for (String name :
                List.of("engine/event", "model/fault", "model/projection", "cluster/tools")) {
            add(texts, SourceTexts.templatesIn(CODE.resolve(name)));
        }
        for (Limits.Limit limit : Limits.all()) {
            texts.putIfAbsent(limit.of(), "limits.txt");
            texts.putIfAbsent(limit.beyond(), "limits.txt");
        }

        return texts;
    }

    private static void add(Map<String, String> texts, SourceTexts found) {
        found.translatable()
                .forEach((text, place) -> texts.putIfAbsent(text, place.split("\\.")[0]));
    }

    /// `-Dwrite` removes the texts that are gone, and adds the new ones without a translation.
    @Test
    @Tag(Generated.WRITES)
    void germanTranslatesAllTextsAndNoOthers() throws IOException {
        Map<String, String> texts = texts();
        texts.put(Language.PLURAL_RULES, "Language");
        Map<String, String> german = read(GERMAN);
        if (Generated.isWriting()) {
            german.keySet().retainAll(texts.keySet());
            texts.keySet().forEach(text -> german.putIfAbsent(text, ""));
            DefaultPrettyPrinter lines =
                    new DefaultPrettyPrinter(
                                    Separators.createDefaultInstance()
                                            .withObjectFieldValueSpacing(Separators.Spacing.AFTER))
                            .withObjectIndenter(new DefaultIndenter("  ", "\n"));
            Files.writeString(GERMAN, JSON.writer(lines).writeValueAsString(german) + "\n");
        }

        assertThat(
                        texts.entrySet().stream()
                                .filter(text -> german.getOrDefault(text.getKey(), "").isEmpty()))
                .as("texts that %s does not translate", GERMAN)
                .isEmpty();
        assertThat(german.keySet().stream().filter(text -> !texts.containsKey(text)))
                .as("translations in %s of texts that are gone", GERMAN)
                .isEmpty();
    }

    /// A part of a sentence fixes the English order of words for all languages.
    @Test
    void everyTextIsWhole() throws IOException {
        assertThat(texts().keySet().stream().filter(PART.asPredicate()))
                .as("texts that continue another one; write the whole sentence as one template")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " is killed",
                ", but not now",
                "rack ",
                "so it waits",
                "%s member%s",
                "%s%s starts"
            })
    void partOfASentenceIsFound(String text) {
        assertThat(text).containsPattern(PART);
    }

    @ParameterizedTest
    @CsvSource({"0, 0 records", "1, 1 record", "21, 21 records", "9092, 9092 records"})
    void englishHasTwoPluralFormsAndNumbersHaveNoSeparator(long count, String text) {
        assertThat(Message.of("%s {record|records}", count)).hasToString(text);
    }

    @Test
    void pluralFormCanFollowAValueThatIsNotShown() {
        assertThat(Texts.say("{2$Broker|Brokers} %s", "2, 3", 2)).isEqualTo("Brokers 2, 3");
        assertThat(Texts.say("{2$Broker|Brokers} %s", "2", 1)).isEqualTo("Broker 2");
    }

    @Test
    void regionOfALanguageDecidesHowNumbersAreWritten() {
        Texts.use(Language.of("de-CH", Map.of()));

        assertThat(Texts.locale().getCountry()).isEqualTo("CH");
        assertThat(Texts.decimalPoint()).isEqualTo('.');
    }

    @Test
    void translationCanChangeTheOrderOfValues() {
        Texts.use(Language.of("de", Map.of("%s of %s", "%2$s: %1$s")));

        assertThat(Texts.say("%s of %s", 3, "orders")).isEqualTo("orders: 3");
        assertThat(Texts.say("100 % of %s", "it")).isEqualTo("100 % of it");
        assertThat(Texts.decimalPoint()).isEqualTo(',');
    }

    @Test
    void messagesInValuesAreTranslatedButNamesAreNot() {
        Texts.use(
                Language.of(
                        "de",
                        Map.of(
                                "broker %s", "Broker %s",
                                "%s leads %s", "%2$s wird von %1$s geleitet",
                                "the log", "das Log")));
        Message leads = Message.of("%s leads %s", Message.of("broker %s", 2), "the log");

        assertThat(Texts.say(leads)).isEqualTo("the log wird von Broker 2 geleitet");
        assertThat(leads).hasToString("broker 2 leads the log");
        assertThat(Texts.say(Message.of("nobody knows"))).isEqualTo("nobody knows");
        assertThat(Texts.say(Message.plain("the log"))).isEqualTo("the log");
    }

    @Test
    void placeholderInAValueIsNotFilled() {
        Message both = Message.join(", ", List.of(Message.plain("%s"), Message.plain("100 %")));

        assertThat(Message.of("%s and %s", both, "%1$s")).hasToString("%s, 100 % and %1$s");
    }

    private static Map<String, String> read(Path file) throws IOException {
        return JSON.readValue(file.toFile(), new TypeReference<LinkedHashMap<String, String>>() {});
    }
}
