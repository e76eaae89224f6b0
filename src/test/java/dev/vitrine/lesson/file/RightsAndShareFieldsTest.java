package dev.vitrine.lesson.file;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.lesson.json.LessonFileException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RightsAndShareFieldsTest {
    private static final String LESSON =
            """
            { "title": "t", "summary": "s",
              "topology": { %s "topics": [{ "name": "orders" }],
                "consumers": [{ "name": "cook", "topics": ["orders"], %s }] },
              "chapters": [{ "title": "c", "steps": [{ "narrate": "n" }] }] }
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''                | "user": "ann"                    | add "users" to the topology
                    "users": ["ann"], | "user": "anne"                   | anne
                    "users": ["a;b"], | "group": "g"                     | is not a user name
                    "users": ["ann"], | "user": "ann", "password": "abc" | password
                    ''                | "wrongPassword": true            | needs a user
                    ''                | "share": "manual"                | needs a group
                    '' | "group": "g", "share": "manual", "processingMs": 5 | waits for actions
                    '' | "group": "g", "share": "manual", "settings": { "group.protocol": "classic" } | group.protocol
                    """)
    void mistakeIsNamed(String topology, String consumer, String message) {
        assertThatThrownBy(() -> LessonReader.read("my.json", LESSON.formatted(topology, consumer)))
                .isInstanceOf(LessonFileException.class)
                .hasMessageContaining(message);
    }
}
