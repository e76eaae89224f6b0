package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.Generated;
import dev.vitrine.lesson.expression.Function;
import dev.vitrine.lesson.file.ActionSchema;
import dev.vitrine.lesson.file.LessonSchema;
import dev.vitrine.lesson.file.ObjectSchema;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultVerb;
import dev.vitrine.model.projection.Projector;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The reference for lesson files matches the code. `mvn -q test -Dwrite` updates its tables of
/// functions, actions, signs and faults.
@Tag(Generated.WRITES)
final class LessonGuideTest {
    private static final Path PAGE = Path.of("scenarios", "REFERENCE.md");

    @Test
    void tableOfFunctionsMatchesTheCode() throws IOException {
        check("functions", functions());
    }

    @Test
    void listOfMetricsMatchesTheCode() throws IOException {
        check(
                "metrics",
                new Projector()
                        .snapshot().diagnostics().metrics().now().stream()
                                .map(metric -> "`" + metric.name() + "`")
                                .collect(Collectors.joining(",\n", "", ".\n")));
    }

    @Test
    void tableOfActionsMatchesTheSchema() throws IOException {
        check("actions", actions());
    }

    @Test
    void tableOfTheTopologyMatchesTheSchema() throws IOException {
        StringBuilder table = new StringBuilder("| field | what it says |\n|---|---|\n");
        JsonNode schema = new ObjectMapper().readTree(PAGE.resolveSibling("schema.json").toFile());
        schema.at("/$defs/topology/properties")
                .forEachEntry((name, field) ->
                        table.append(
                                "| `%s` | %s |\n"
                                        .formatted(name, field.get("description").asText())));
        check("topology", table.toString());
    }

    @Test
    void tableOfSignsMatchesTheCode() throws IOException {
        StringBuilder table =
                new StringBuilder(
                        "| sign | what it refers to | where it stands | terms that it needs | shown"
                                + " | in the picture |\n"
                                + "|---|---|---|---|---|---|\n");
        for (Sign each : Sign.values()) {
            String picture = "pictures/signs/" + each.word() + ".png";
            assertThat(PAGE.resolveSibling(picture))
                    .as("the picture that LessonPictures takes from a lesson")
                    .exists();
            table.append(
                    "| `%s` | %s | %s | %s | %s | ![%1$s](%s) |\n"
                            .formatted(
                                    each.word(),
                                    each.meaning(),
                                    each.declaration().where(),
                                    each.declaration().terms().stream()
                                            .map(Term::word)
                                            .collect(Collectors.joining(", ")),
                                    each.declaration().visibility().words(),
                                    picture));
        }
        check("signs", table.toString());
    }

    @Test
    void tableOfFaultsMatchesTheCode() throws IOException {
        StringBuilder table = new StringBuilder("| fault | what it does |\n|---|---|\n");
        for (FaultVerb each : FaultVerb.values()) {
            table.append("| `%s` | %s |\n".formatted(each.example(), each.help()));
        }
        check("faults", table.toString());
    }

    /// @param name the name of the table in the comments around it
    private static void check(String name, String table) throws IOException {
        String found = Files.readString(PAGE);
        String begin = "<!-- " + name + " -->\n";
        String right =
                found.substring(0, found.indexOf(begin) + begin.length())
                        + table
                        + found.substring(found.indexOf("<!-- end of " + name + " -->\n"));
        Generated.check(PAGE, right);
    }

    private static String actions() {
        StringBuilder table =
                new StringBuilder(
                        "| action | what happens | needs | may have |\n|---|---|---|---|\n");
        for (ObjectSchema.Field each : ActionSchema.ACTION.fields()) {
            if (ActionSchema.ACTION.choice().contains(each.name())) {
                table.append(
                        "| `%s` | %s | %s | %s |\n"
                                .formatted(
                                        each.name(),
                                        each.text(),
                                        parts(each.kind(), true),
                                        parts(each.kind(), false)));
            }
        }
        return table.toString();
    }

    private static String parts(ObjectSchema.Kind kind, boolean required) {
        return switch (kind) {
            case ObjectSchema.Kind.Part(ObjectSchema schema) ->
                    schema.fields().stream()
                            .filter(field -> field.required() == required)
                            .map(field -> "`" + field.name() + "`")
                            .collect(Collectors.joining(", "));
            case ObjectSchema.Kind.Expressed(String _, String example) when required ->
                    "a text: `" + example + "`";
            case ObjectSchema.Kind.Text() when required -> "its name";
            default -> "";
        };
    }

    private static String functions() {
        StringBuilder table = new StringBuilder("| function | what it comes to |\n|---|---|\n");
        for (Function each : Function.values()) {
            table.append(
                    "| `%s` | %s: %s |\n".formatted(each.usage(), each.type.words, each.words));
        }
        return table.toString();
    }

    @Test
    void everyFaultInTheGuideIsValid() throws IOException {
        String page = Files.readString(PAGE);
        String faults = page.substring(page.indexOf("| fault |"), page.indexOf("`{ \"time\""));
        List<String> words =
                Pattern.compile("`([^`]+)`")
                        .matcher(faults)
                        .results()
                        .map(at -> at.group(1))
                        .toList();

        assertThat(words)
                .isNotEmpty()
                .allSatisfy(each -> assertThat(Fault.parse(each).text()).isEqualTo(each));
    }

    @Test
    void everyFieldOfAStepIsExplained() throws IOException {
        String page = Files.readString(PAGE);

        assertThat(LessonSchema.STEP.names())
                .allSatisfy(name -> assertThat(page).contains("`" + name + "`"));
    }
}
