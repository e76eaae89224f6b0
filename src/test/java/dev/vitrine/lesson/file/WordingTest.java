package dev.vitrine.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.lesson.CodePage;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.Wording;
import dev.vitrine.support.text.Message;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The subtitle, the card, what is learnt, the names of a translation, and the title of a course.
final class WordingTest {
    private static final String LESSON =
            """
            {
              "title": "Own", "subtitle": "Offsets", "summary": "A shop.", "practice": "send-orders",
              "card": { "step": "1.1", "words": "a shop" },
              "learnt": ["Offsets begin at 0."], "freePlay": true,
              "topology": {
                "topics": [{ "name": "orders" }],
                "producers": [{ "name": "shop", "topic": "orders" }]
              },
              "chapters": [{ "title": "One", "steps": [{ "narrate": "Look." }] }]
            }
            """;

    @TempDir private Path folder;

    private Path translated(String json) throws IOException {
        Files.writeString(folder.resolve("own.json"), LESSON);
        return Files.writeString(
                Files.createDirectories(folder.resolve("de")).resolve("own.json"), json);
    }

    @Test
    void fieldsAreReadAndWritten() {
        Wording read =
                LessonReader.read(
                                "own.json",
                                LessonWriter.write(LessonReader.read("own.json", LESSON)))
                        .wording();
        assertThat(read)
                .isEqualTo(
                        new Wording(
                                "send-orders",
                                "Offsets",
                                new Wording.Card("1.1", "a shop"),
                                List.of("Offsets begin at 0."),
                                CodePage.NONE,
                                ShownNames.NONE,
                                true));
    }

    @Test
    void practiceThatIsNoExerciseGetsAWarning() {
        Path file = folder.resolve("own.json");
        assertThat(LessonValidator.read(file, LESSON).warnings())
                .noneMatch(each -> each.contains("exercise"));
        for (String id : List.of("send-order", "same-key")) {
            assertThat(LessonValidator.read(file, LESSON.replace("send-orders", id)).warnings())
                    .anyMatch(each -> each.contains("there is no exercise \"" + id + "\""));
        }
    }

    @Test
    void cardMustNameAStepOfTheLesson() {
        assertThatThrownBy(() -> LessonReader.read("own.json", LESSON.replace("1.1", "1.2")))
                .hasMessageContainingAll("own.json:3:", "there is no step \"1.2\"");
    }

    @Test
    void translationNamesAClientAndKeepsItsId() throws IOException {
        translated("{ \"$names\": { \"shop\": \"Laden\" }, \"a shop\": \"ein Laden\" }");
        Lesson german = new LessonLibrary(folder, "de").read(folder.resolve("own.json"));
        assertThat(german.clientsAndGroups()).containsExactly("shop");
        assertThat(german.names().in(Message.of("%s: %s", "orders", Message.of("%s", "shop"))))
                .hasToString("orders: Laden");
        assertThat(german.wording().card().words()).isEqualTo("ein Laden");
    }

    @Test
    void nameForAnUnknownClientGetsAWarning() throws IOException {
        assertThat(
                        LessonValidator.read(translated("{ \"$names\": { \"shopp\": \"Laden\" } }"))
                                .warnings())
                .anyMatch(each -> each.contains("no client or group \"shopp\""))
                .noneMatch(each -> each.contains("no such text"));
    }

    @Test
    void namesMustBeAnObject() throws IOException {
        Path file = translated("{ \"$names\": [\"Laden\"] }");
        assertThatThrownBy(() -> LessonValidator.read(file))
                .hasMessageContaining("a name for each id");
    }

    @Test
    void courseHasATitleInEachLanguage() throws IOException {
        translated("{}");
        Files.writeString(
                folder.resolve("course.json"),
                "{ \"title\": \"Autumn\", \"parts\": [{ \"title\": \"A\", \"about\": \"B\","
                        + " \"lessons\": [\"own\"] }] }");
        Files.writeString(folder.resolve("de/course.json"), "{ \"Autumn\": \"Herbst\" }");
        LessonLibrary course = OwnCourse.open(folder, LessonLibrary.shipped(LessonLibrary.ENGLISH));
        assertThat(List.of(course.title(), course.in("de").title()))
                .containsExactly("Autumn", "Herbst");
    }
}
