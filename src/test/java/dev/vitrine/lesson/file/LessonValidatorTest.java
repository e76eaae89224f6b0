package dev.vitrine.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.json.LessonFileException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

final class LessonValidatorTest {
    private static final Path SCENARIOS = Path.of("scenarios");
    private static final int DAMAGED_FILES = 10_000;

    private static final String LESSON =
            """
            {
              "title": "T", "summary": "S", "watchFor": "W",
              "topology": {
                "topics": [{ "name": "orders" }],
                "producers": [{ "name": "app", "topic": "orders" }]
              },
              "chapters": [{ "title": "C", "steps": [
                {
                  "let": { "old": "leader(orders-0)" },
                  "act": [{ "fault": "kill old" }],
                  "wait": [{ "until": "size(isr(orders-0)) == 2" }],
                  "expect": [{ "fact": "F", "now": "leader(orders-0) != old" }]
                },
                {
                  "ask": { "question": "Q", "choices": [
                    { "answer": "A", "rightIf": "sent(app) == 1" },
                    { "answer": "B", "rightIf": "sent(app) == 0" }
                  ] },
                  "act": [{ "send": { "producer": "app" } }],
                  "wait": [{ "until": "acknowledged(app) == 1" }],
                  "expect": [{ "fact": "G", "now": "sent(app) == 1" }]
                },
                {
                  "act": [{ "send": { "producer": "app" } }],
                  "wait": [{ "until": "acknowledged(app) == 2" }],
                  "expect": [{ "fact": "H", "now": "acknowledged(app) == 2" }]
                }
              ] }]
            }
            """;

    @TempDir private Path folder;

    static List<Path> shipped() throws IOException {
        try (Stream<Path> all = Files.walk(SCENARIOS)) {
            return all.filter(file -> file.toString().endsWith(".json")).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("shipped")
    @Tag("slow")
    void shippedFilesHaveNoWarnings(Path file) {
        assertThat(LessonValidator.read(file).warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"old.json", "glossary.json", "course.json"})
    void translationWithoutItsOriginalIsNamed(String name) {
        Path stray = folder.resolve("de").resolve(name);
        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> LessonValidator.read(stray, "{\"A log\": \"Ein Log\"}"))
                .withMessageContainingAll("de/" + name, "there is no " + name + " to translate");
    }

    @Test
    void folderWithTheNameOfALanguageMayHoldLessons() {
        assertThat(LessonValidator.read(folder.resolve("cs/x.json"), LESSON).lesson()).isNotNull();
    }

    @Test
    void lessonThatWaitsForItsEffectsHasNoWarnings() {
        assertThat(LessonValidator.read(folder.resolve("x.json"), LESSON).warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"wait\": [{ \"until\": \"acknowledged(app) == 2\" }], | | 26:40 | can have an"
                        + " effect",
                "\"until\": \"acknowledged(app) == 2\" | \"until\": \"sent(app) == 1\""
                        + " | 25:27 | before the step acted",
                "sent(app) == 0 | sent(app) == 1 | 17:37 | another answer has the same condition",
                "\"let\": { | \"let\": { \"spare\": \"leader(orders-0)\", | 9:16"
                        + " | \"spare\" is never used",
                "\"send\": { \"producer\": \"app\" } }], | \"fault\": \"restart old\" }], | 3:15"
                        + " | auto.leader.rebalance.enable",
                "\"fault\": \"kill old\" | \"time\": \"to election\" | 11:27 | time is paused",
                "\"topology\": { | \"topology\": { \"settings\": {"
                        + " \"offsets.topic.num.partitions\": 100000 }, | 3:63 | at most 10000"
                        + " partitions",
                "\"topic\": \"orders\" | \"topic\": \"orders\", \"recordBytes\": 1000000,"
                        + " \"recordsPerSecond\": 1000 | 5:19 | 1000 MB a second",
                "\"fault\": \"kill old\" | \"time\": \"1/20\" | 11:27 | waits up to 20 minutes",
                "\"let\": { \"old\" | \"narrate\": \"Is {odl} up?\", \"let\": { \"old\" | 9:23"
                        + " | did you mean \"old\"?",
                "\"let\": { \"old\" | \"introduces\": [\"leader\", \"leader\"], \"let\": {"
                        + " \"old\" | 9:32 | \"leader\" has been explained before",
                "\"fault\": \"kill old\" | \"fault\": \"cut ap old\" | 10:26"
                        + " | no client \"ap\"; did you mean \"app\"?"
            })
    void probableMistakesCauseWarnings(String right, String doubtful, String at, String words) {
        assertThat(LESSON).contains(right);
        String text = LESSON.replace(right, doubtful == null ? "" : doubtful);

        List<String> warnings = LessonValidator.read(folder.resolve("x.json"), text).warnings();

        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith("x.json:" + at + ": warning: ")
                .contains(words);
    }

    @Test
    void jsonInATextIsNoMistake() {
        String text = LESSON.replace("\"let\": {", "\"explain\": \"{\\\"a\\\": 1}\", \"let\": {");

        assertThat(LessonValidator.read(folder.resolve("x.json"), text).warnings()).isEmpty();
    }

    @Test
    void nameInATextIsUsed() {
        String text =
                LESSON.replace(
                        "\"let\": {",
                        "\"explain\": \"{spare} led.\", \"let\": { \"spare\":"
                                + " \"leader(orders-0)\",");

        assertThat(LessonValidator.read(folder.resolve("x.json"), text).warnings()).isEmpty();
    }

    @Test
    void translationIsComparedWithItsLesson() throws IOException {
        Path german = Files.createDirectory(folder.resolve("de")).resolve("small.json");
        Files.writeString(folder.resolve("small.json"), LESSON);
        Files.writeString(german, "{ \"T\": \"Titel\",\n  \"Z\": \"Weg\" }");

        assertThat(LessonValidator.read(german).warnings())
                .contains(
                        "de/small.json:2:3: warning: small.json has no such text",
                        "small.json:2:28: warning: de/small.json does not translate \"S\"")
                .noneMatch(warn -> warn.startsWith("small.json:2:12:"));
    }

    @Test
    void courseWithAnUnknownLessonIsRejected() throws IOException {
        Files.writeString(folder.resolve("small.json"), LESSON);
        Path course = folder.resolve("course.json");
        Files.writeString(
                course,
                """
                { "parts": [{ "title": "P", "about": "A",
                    "lessons": ["smal"] }] }
                """);

        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> LessonValidator.read(course))
                .withMessageStartingWith("course.json:2:17: there is no lesson \"smal\"")
                .withMessageContaining("did you mean \"small\"?");
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    @Tag("computes")
    void damagedFileIsRejectedWithItsPositionOrStillValid() throws IOException {
        Map<Path, String> texts = new LinkedHashMap<>();
        for (Path file : shipped()) {
            texts.put(file, Files.readString(file));
        }
        List<Path> files = List.copyOf(texts.keySet());

        long rejected =
                IntStream.range(0, DAMAGED_FILES)
                        .parallel()
                        .filter(seed -> {
                            Path file = files.get(seed % files.size());
                            return isRejected(file, damaged(texts.get(file), new Random(seed)));
                        })
                        .count();

        assertThat(rejected).isGreaterThan(DAMAGED_FILES / 2);
    }

    private static boolean isRejected(Path file, String text) {
        try {
            LessonValidator.read(file, text);
            return false;
        } catch (LessonFileException e) {
            assertThat(e.getMessage())
                    .contains(file.getFileName() + ":" + e.line() + ":" + e.column() + ": ");
            assertThat((long) e.line()).isBetween(1L, text.lines().count() + 1);
            return true;
        }
    }

    /// Removes, repeats, changes or cuts off characters.
    private static String damaged(String text, Random random) {
        int at = random.nextInt(text.length());
        int to = Math.min(text.length(), at + 1 + random.nextInt(20));
        return switch (random.nextInt(4)) {
            case 0 -> text.substring(0, at);
            case 1 -> text.substring(0, at) + text.substring(to);
            case 2 -> text.substring(0, to) + text.substring(at);
            default -> {
                char wrong = "{}[]\",:0x\\ -(".charAt(random.nextInt(13));
                yield text.substring(0, at) + wrong + text.substring(at + 1);
            }
        };
    }
}
