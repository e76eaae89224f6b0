package dev.vitrine.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.Generated;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;

/// Editors use `scenarios/schema.json` to complete lessons. `mvn -q test -Dwrite` updates it.
@Tag(Generated.WRITES)
final class SchemaTest {
    private static final Path FILE = Path.of("scenarios", Schema.FILE);

    private final ObjectMapper json = new ObjectMapper();

    @Test
    void schemaFileIsUpToDate() throws IOException {
        Generated.check(FILE, Schema.text());
    }

    static List<Path> lessons() {
        return new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH).files();
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void everyFieldOfALessonIsInTheSchema(Path lesson) throws IOException {
        JsonNode schema = json.readTree(Schema.text());
        TreeSet<String> unknown = new TreeSet<>();
        check(schema, schema, json.readTree(Files.readString(lesson)), "", unknown);

        assertThat(unknown).isEmpty();
    }

    /// Compares a file with the schema and collects everything that the schema does not allow.
    private static void check(
            JsonNode whole, JsonNode schema, JsonNode found, String at, TreeSet<String> unknown) {
        JsonNode here =
                schema.has("$ref") ? whole.at(schema.get("$ref").asText().substring(1)) : schema;
        if (found.isObject() && here.has("properties")) {
            here.path("required")
                    .forEach(name -> {
                        if (!found.has(name.asText())) {
                            unknown.add(at + " lacks " + name.asText());
                        }
                    });
            found.properties()
                    .forEach(field -> {
                        JsonNode its = here.get("properties").get(field.getKey());
                        if (its == null) {
                            unknown.add(at + "/" + field.getKey());
                        } else {
                            check(whole, its, field.getValue(), at + "/" + field.getKey(), unknown);
                        }
                    });
        } else if (found.isArray()) {
            int place = 0;
            for (JsonNode each : found) {
                check(whole, here.path("items"), each, at + "/" + place++, unknown);
            }
        } else if (here.has("enum") && !here.get("enum").toString().contains(found.toString())) {
            unknown.add(at + " is " + found);
        }
    }
}
