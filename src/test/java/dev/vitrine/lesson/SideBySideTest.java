package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.lesson.json.LessonFileException;

import org.junit.jupiter.api.Test;

final class SideBySideTest {
    private static Lesson read(String field) {
        return LessonReader.read(
                "sides.json",
                """
                {"title": "Sides", "summary": "Two clusters.", %s
                 "topology": {"brokers": 1, "topics": [{"name": "orders"}],
                   "producers": [{"name": "shop", "topic": "orders"}]},
                 "chapters": [{"title": "One", "steps": [{"narrate": "Look.",
                   "expect": [{"fact": "Same.", "now": "left(sent(shop)) == right(sent(shop))"}]}]}]}
                """
                        .formatted(field));
    }

    private static Lesson read(String setting, String left, String right) {
        return read(
                "\"sideBySide\": {\"setting\": \"%s\", \"left\": \"%s\", \"right\": \"%s\"},"
                        .formatted(setting, left, right));
    }

    @Test
    void lessonHasTheLeftValueAndCanBeWrittenAgain() {
        Lesson lesson = read("shop acks", "1", "all");

        assertThat(lesson.topology().clients().producers().getFirst().plan().acks()).isEqualTo("1");
        assertThat(LessonReader.read("sides.json", LessonWriter.write(lesson)).sideBySide())
                .isNotNull()
                .isEqualTo(lesson.sideBySide());
    }

    @Test
    void mistakesGetASentence() {
        assertThatThrownBy(() -> read("shop acks", "1", "1"))
                .isInstanceOf(LessonFileException.class)
                .hasMessageContaining("must have different values");
        assertThatThrownBy(() -> read("till acks", "1", "all"))
                .isInstanceOf(LessonFileException.class)
                .hasMessageContaining("no client or topic \"till\"");
        assertThatThrownBy(() -> read(""))
                .isInstanceOf(LessonFileException.class)
                .hasMessageContaining("left() needs a lesson with \"sideBySide\"");
    }
}
