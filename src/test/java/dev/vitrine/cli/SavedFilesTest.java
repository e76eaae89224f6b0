package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonReader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Files as people save and type them are read, or refused with what to do instead.
@Tag("slow")
final class SavedFilesTest {
    private static final String LESSON =
            """
            {
              "title": "Grüße", "summary": "Sie sagt: „Zwölf Brötchen“, // und \\"/* mehr */\\".",
              "topology": {
                "brokers": 1,
                "topics": [{ "name": "menu" }],
                "producers": [{ "name": "till", "topic": "menu" }]
              },
              "chapters": [{ "title": "Brötchen", "steps": [
                {
                  "act": [{ "send": { "producer": "till", "records": 2 } }],
                  "wait": [{ "until": "acknowledged(till) >= 2" }]
                }
              ] }]
            }
            """;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    static Stream<Arguments> waysToSave() {
        return Stream.of(
                way("byte order mark", text -> ("\uFEFF" + text).getBytes(UTF_8)),
                way("UTF-16 of Windows", text -> ("\uFEFF" + text).getBytes(UTF_16LE)),
                way("UTF-16, high byte first", text -> ("\uFEFF" + text).getBytes(UTF_16BE)),
                way("UTF-16 without a mark", text -> text.getBytes(UTF_16LE)),
                typed("line ends of Windows", "\n", "\r\n"),
                typed("comma after the last item", " }]", " },]"),
                typed("comma after the last field", "\n}", ",\n}"),
                typed("comment to the end of the line", "{\n", "{ // a \" and a “\n"),
                typed("comment as in a script", "{\n", "{ # it's here\n"),
                typed("comment of two lines", "{\n", "{ /* one \"\n two */\n"),
                typed("non-breaking spaces as indentation", "  ", "\u00A0\u00A0"),
                typed("zero-width space between fields", "  \"", "  \u200B\""),
                typed("zero-width space in names and texts", "t", "t\u200B"));
    }

    private static Arguments way(String name, Function<String, byte[]> save) {
        return Arguments.of(name, save);
    }

    private static Arguments typed(String name, String usual, String typed) {
        return way(name, text -> text.replace(usual, typed).getBytes(UTF_8));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("waysToSave")
    void lessonIsTheSame(String name, Function<String, byte[]> save) throws IOException {
        Path file = Files.write(folder.resolve("mine.json"), save.apply(LESSON));

        assertThat(LessonReader.read(file)).isEqualTo(LessonReader.read("mine.json", LESSON));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("waysToSave")
    void translationIsTheSame(String name, Function<String, byte[]> save) throws IOException {
        Path lesson = Files.writeString(folder.resolve("mine.json"), LESSON);
        Files.write(
                Files.createDirectory(folder.resolve("fr")).resolve("mine.json"),
                save.apply("{\n  \"Grüße\": \"Salut à tous\"\n}"));

        assertThat(new LessonLibrary(folder, "fr").read(lesson).title()).isEqualTo("Salut à tous");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("waysToSave")
    void answersAreTheSame(String name, Function<String, byte[]> save) throws IOException {
        String answers =
                """
                {
                  "answers": [{ "lesson": "mine", "step": "1.1", "question": "Wofür?",
                    "answer": "3", "right": true }]
                }
                """;

        assertThat(run("answers", Files.write(folder.resolve("a.json"), save.apply(answers)) + ""))
                .isZero();
        assertThat(out.toString()).contains("1.1     1 of 1   Wofür?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ju\u0308rgen M", "Jürgen\u00A0M", "Jürgen M\u00A0"})
    void nameThatLooksTheSameIsOneStudent(String name) throws IOException {
        String answers = "{ \"name\": \"%s\", \"answers\": [] }";
        Path one = Files.writeString(folder.resolve("1.json"), answers.formatted("Jürgen M"));
        Path other = Files.writeString(folder.resolve("2.json"), answers.formatted(name));

        assertThat(run("answers", one + "", other + "")).isZero();
        assertThat(out.toString()).startsWith("Answers of 1 student");
    }

    @Test
    void translatorGetsAllTextsOfTheWindowInANewFile() throws IOException {
        Path french = folder.resolve("fr").resolve("phrases.json");

        assertThat(run("phrases", french + "")).isZero();
        String translated =
                Files.readString(french).replace("\"Close\" : \"\"", "\"Close\" : \"Fermer\"");
        Files.writeString(french, translated);

        assertThat(new LessonLibrary(folder, "fr").phrases().say("Close")).isEqualTo("Fermer");
        assertThat(run("validate", french + "")).isZero();
        assertThat(out.toString())
                .contains("a translation of 1 text", "does not translate \"Pause\"");
        assertThat(run("phrases", french + "")).isNotZero();
        assertThat(french).content(UTF_8).isEqualTo(translated);
    }

    @Test
    void emptyTranslationIsMissing() throws IOException {
        Path lesson = Files.writeString(folder.resolve("mine.json"), LESSON);
        Path french = Files.createDirectory(folder.resolve("fr")).resolve("mine.json");
        Files.writeString(french, "{ \"Grüße\": \"\" }");

        assertThat(new LessonLibrary(folder, "fr").read(lesson).title()).isEqualTo("Grüße");
        assertThat(run("validate", french + "")).isZero();
        assertThat(out.toString()).contains("fr/mine.json does not translate \"Grüße\"");
    }

    @Test
    void numberInQuotationMarksIsExplained() throws IOException {
        assertThat(run("validate", lesson(": 1,", ": \"1\","))).isEqualTo(ExitCodes.FAILED);
        assertThat(err.toString().strip()).endsWith("from 1 to 9, without quotation marks");
    }

    @Test
    void fenceOfMarkdownIsExplained() throws IOException {
        Path file = Files.writeString(folder.resolve("mine.json"), "```json\n" + LESSON + "```");

        assertThat(run("validate", file + "")).isEqualTo(ExitCodes.FAILED);
        assertThat(err.toString().strip()).endsWith("delete the lines that begin with ```");
    }

    @Test
    void oldEncodingOfWindowsIsRejectedWithItsLine() throws IOException {
        Path file =
                Files.write(
                        folder.resolve("mine.json"),
                        LESSON.getBytes(Charset.forName("windows-1252")));

        assertThat(run("validate", file + "")).isEqualTo(ExitCodes.FAILED);
        assertThat(err.toString().strip())
                .isEqualTo("mine.json:2:15: line 2 is not UTF-8: save the file as UTF-8");
    }

    @Test
    void topicWithAnUmlautIsRejectedAsInKafka() throws IOException {
        assertThat(run("validate", lesson("menu", "menü"))).isEqualTo(ExitCodes.FAILED);
        assertThat(err.toString().strip())
                .isEqualTo(
                        "mine.json:5:26: \"menü\" is not a topic name: Kafka allows only the"
                            + " letters a to z and A to Z, digits, dots, dashes and underscores, so"
                            + " not \"ü\"");
    }

    @Test
    void invisibleCharacterInANameIsShown() throws IOException {
        assertThat(run("validate", lesson("\"brokers\"", "\"brokers\u00A0\"")))
                .isEqualTo(ExitCodes.FAILED);
        assertThat(err.toString()).contains("has no field \"brokers<no-break space>\"");
    }

    @Test
    void nonBreakingSpaceInAConditionOrFaultIsASpace() throws IOException {
        String fault = LESSON.replace("\"act\": [", "\"act\": [{ \"fault\": \"kill 1\" }, ");
        String pasted = fault.replace(" >= ", "\u00A0>=\u202F").replace("kill 1", "kill\u00A01");

        assertThat(LessonReader.read("mine.json", pasted))
                .isEqualTo(LessonReader.read("mine.json", fault));
    }

    @ParameterizedTest
    @ValueSource(strings = {"🍕kasse", "Kasse 1 (Küche, links)", "till #2", "a=b:c*"})
    void clientNameIsAnyText(String name) throws IOException {
        String lesson =
                LESSON.replace(
                                "\"producers\"",
                                "\"consumers\": [{ \"name\": \"till!\", \"topics\": [\"menu\"],"
                                    + " \"group\": \"g\", \"settings\": { \"auto.offset.reset\":"
                                    + " \"earliest\" } }], \"producers\"")
                        .replace(">= 2", ">= 2 and consumed(till!) == 2 and lost(menu) == 0")
                        .replace("till", name);
        Path file = Files.writeString(folder.resolve("mine.json"), lesson);

        int exit = run("play", file + "", "--check");

        assertThat(err.toString()).isEmpty();
        assertThat(exit).isZero();
    }

    @Test
    void clientWithAnEmojiIsAnEndOfALink() throws IOException {
        String cut = LESSON.replace("\"act\": [", "\"act\": [{ \"fault\": \"cut till 1\" }, ");
        Path file = Files.writeString(folder.resolve("mine.json"), cut.replace("till", "🍕küche"));

        assertThat(run("validate", file + "")).as(err.toString()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"till ", "ti\\nll", "till #2 left"})
    void clientNameThatWouldBeMisreadIsRejected(String name) throws IOException {
        assertThat(run("validate", lesson("till", name))).isEqualTo(ExitCodes.FAILED);
        assertThat(err.toString()).contains("is not a valid producer name: ").hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"validate", "play", "handout", "rehearse", ""})
    void archiveIsExplained(String command) throws IOException {
        Path zip = folder.resolve("lessons.zip");
        try (ZipOutputStream packed = new ZipOutputStream(Files.newOutputStream(zip))) {
            packed.putNextEntry(new ZipEntry("mine.json"));
            packed.write(LESSON.getBytes(UTF_8));
        }

        assertThat(command.isEmpty() ? run(zip + "") : run(command, zip + "")).isIn(1, 2);
        assertThat(err.toString())
                .startsWith("lessons.zip: this is a ZIP archive: unpack it, and choose a .json")
                .hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"validate", "play", "handout", "rehearse", "answers"})
    void recordingIsExplained(String command) {
        assertThat(run(command, "src/test/resources/released/run.vitrine")).isIn(1, 2);
        assertThat(err.toString())
                .startsWith("run.vitrine: this is a recording or another packed file: open a")
                .hasLineCount(1);
    }

    @Test
    void textOfAWordProcessorIsExplained() throws IOException {
        Path file = Files.writeString(folder.resolve("mine.json"), "{\\rtf1\\ansi \\{ \\}}");

        assertThat(run("validate", file + "")).isEqualTo(ExitCodes.FAILED);
        assertThat(err.toString()).contains("save it as plain text");
    }

    @Test
    void endingInCapitalsIsALesson() throws IOException {
        Path file = Files.writeString(folder.resolve("MINE.JSON"), LESSON);
        Path wrong = Files.writeString(folder.resolve("WRONG.JSON"), "{}");

        assertThat(LessonReader.read(file).id()).isEqualTo("MINE");
        assertThat(new LessonLibrary(folder, "en").ids()).containsExactly("MINE", "WRONG");
        assertThat(run(wrong + "")).isEqualTo(ExitCodes.REJECTED);
        assertThat(err.toString()).startsWith("WRONG.JSON:1:1: a lesson needs the field");
    }

    private String lesson(String usual, String typed) throws IOException {
        return Files.writeString(folder.resolve("mine.json"), LESSON.replace(usual, typed)) + "";
    }

    private int run(String... args) {
        return VitrineCommand.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
    }
}
