package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The page about conformance matches the tables of the conformance run. `mvn -q test -Dwrite`
/// updates it.
@Tag(Generated.WRITES)
class ConformancePageTest {
    private static final Path PAGE = Path.of("src/docs/reports/COMPARISON.md");
    private static final Path TABLES = Path.of("src/conformance/resources/conformance");
    private static final List<String> AREAS =
            List.of(
                    "topics",
                    "configs",
                    "ctl",
                    "fetch",
                    "storage",
                    "groups",
                    "k848",
                    "transactions",
                    "admin",
                    "quotas",
                    "login",
                    "rights",
                    "min-isr");

    @Test
    void pageMatchesTheTables() throws IOException {
        String page = page();
        Generated.check(PAGE, page);
    }

    @Test
    void everyDifferenceHasAReason() throws IOException {
        for (String table : List.of("known-differences.json", "normal.json")) {
            assertThat(read(table))
                    .allSatisfy(entry -> assertThat(entry.path("why").asText()).isNotEmpty());
        }
    }

    private static String page() throws IOException {
        StringBuilder page = new StringBuilder();
        page.append(
                """
                # Exceptions of the comparison with Apache Kafka

                This report lists every difference and exception that [the comparison with Apache Kafka](../CONFORMANCE.md) allows.
                `ConformancePageTest` writes it from the scripts in `src/conformance/resources/conformance`: `mvn -q test -Dwrite`.
                Do not edit it. Requests, fields and lines are given as regular expressions.

                ## Known differences

                | area | where | why |
                |---|---|---|
                """);
        for (JsonNode entry : read("known-differences.json")) {
            String where = code(entry.path("call").asText());
            if (entry.has("path")) {
                where += " at " + code(entry.path("path").asText());
            }
            row(page, entry.path("area").asText(), where, entry.path("why").asText());
        }
        page.append(
                """

                ## Values that may differ

                | value | in | what is compared | why |
                |---|---|---|---|
                """);
        for (JsonNode rule : read("normal.json")) {
            List<String> fields = new ArrayList<>();
            rule.path("fields").forEach(field -> fields.add(code(field.asText())));
            rule.path("settings").forEach(setting -> fields.add(code(setting.asText())));
            rule.path("texts").fieldNames().forEachRemaining(text -> fields.add(code(text)));
            row(
                    page,
                    String.join(", ", fields),
                    of(rule),
                    rule.has("texts") ? "all but this part" : how(rule.path("as").asText("set")),
                    rule.path("why").asText());
        }
        page.append(
                """

                The entries of a list are compared by their names or ids, not by their order. Only the in-sync replicas
                and the partitions of a transaction are compared in order. Where the cluster chooses the replicas of a
                topic, they are compared by their place in the list of replicas.

                ## Exceptions for single requests

                A request with *until* is repeated up to 200 times, until the answer has that value. *Own entries*
                means that only entries with the names of the script are compared.

                | area | request | exception | why |
                |---|---|---|---|
                """);
        for (String area : AREAS) {
            Set<List<String>> rows = new LinkedHashSet<>();
            calls(read(area + ".json"), call -> ofCall(area, call).ifPresent(rows::add));
            rows.forEach(cells -> row(page, cells.toArray(String[]::new)));
        }
        page.append(
                """

                ## Exceptions for tools

                Addresses, folders and random ids are replaced by the same names on both sides, and the width of columns
                is ignored. The other exceptions are:

                | command | replaced | lines compared |
                |---|---|---|
                """);
        Set<List<String>> rows = new LinkedHashSet<>();
        read("tools.json")
                .forEach(
                        tool -> tool.path("runs").forEach(run -> ofTool(run).ifPresent(rows::add)));
        rows.forEach(cells -> row(page, cells.toArray(String[]::new)));
        return page.toString();
    }

    /// Passes on every call of a script, at any depth.
    private static void calls(JsonNode at, Consumer<JsonNode> each) {
        if (at.has("call")) {
            each.accept(at);
        }
        at.forEach(inner -> calls(inner, each));
    }

    /// The cells for a call that is repeated or whose answer is compared only in part.
    private static Optional<List<String>> ofCall(String area, JsonNode call) {
        List<String> how = new ArrayList<>();
        if (call.has("any")) {
            how.add("without " + codes(call.path("any")));
        }
        if (call.path("own").asBoolean()) {
            how.add("own entries");
        }
        for (Map.Entry<String, JsonNode> value : call.path("until").properties()) {
            String wanted = value.getValue().asText();
            how.add(
                    "until "
                            + code(value.getKey())
                            + " is "
                            + (wanted.isEmpty() ? "gone" : wanted));
        }
        return how.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        List.of(
                                area,
                                call.path("call").asText(),
                                String.join(", ", how),
                                call.path("why").asText()));
    }

    private static Optional<List<String>> ofTool(JsonNode run) {
        if (!run.has("any") && !run.has("lines") && !run.path("sorted").asBoolean()) {
            return Optional.empty();
        }
        String[] words = run.path("run").asText().split(" +");
        String options =
                Arrays.stream(words)
                        .skip(1)
                        .filter(word -> word.startsWith("--") && !word.equals("--bootstrap-server"))
                        .collect(Collectors.joining(" "));
        List<String> replaced = new ArrayList<>();
        run.path("any").fieldNames().forEachRemaining(pattern -> replaced.add(code(pattern)));
        String lines = run.has("lines") ? "with " + code(run.path("lines").asText()) : "all";
        return Optional.of(
                List.of(
                        code((words[0].replaceAll(".*\\.", "") + " " + options).strip()),
                        String.join(", ", replaced),
                        lines + (run.path("sorted").asBoolean() ? ", in any order" : "")));
    }

    private static String codes(JsonNode texts) {
        List<String> codes = new ArrayList<>();
        texts.forEach(text -> codes.add(code(text.asText())));
        return String.join(", ", codes);
    }

    private static String of(JsonNode rule) {
        if (rule.has("settings")) {
            return "values of settings";
        }
        return rule.has("texts") ? "texts" : rule.path("api").asText("every API");
    }

    private static String how(String as) {
        return switch (as) {
            case "id" -> "whether the same value returns";
            case "number" -> "whether it is 0";
            case "some" -> "whether it is negative";
            case "positive" -> "whether it is positive";
            case "now" -> "whether it is within the last hour";
            case "port" -> "of which node it is";
            case "set" -> "whether it is set";
            case "any" -> "nothing";
            default -> throw new IllegalArgumentException(as);
        };
    }

    private static String code(String text) {
        return "`" + text.replace("|", "\\|") + "`";
    }

    private static void row(StringBuilder page, String... cells) {
        page.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }

    private static JsonNode read(String table) throws IOException {
        return JsonMapper.builder()
                .enable(JsonParser.Feature.ALLOW_COMMENTS)
                .build()
                .readTree(Files.readString(TABLES.resolve(table)));
    }
}
