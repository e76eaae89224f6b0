package dev.vitrine.lesson.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

final class JsonTextTest {
    private static final List<String> GAPS =
            List.of("", " ", "\n  ", "\r\n\t", "/* 😀, ] */", " // \"a\": {,\n", "\u00A0");
    private static final List<String> SCALARS =
            List.of("1", "-2.5e3", "true", "null", "\"\"", "\"a\\\"}, // \\u00e4\u00AD\"");

    private static String any(List<String> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    /// @param places gets those of all values inside
    private static String value(String place, List<String> places, Random random) {
        if (!place.isEmpty() && (place.length() > 8 || random.nextBoolean())) {
            return any(SCALARS, random);
        }
        boolean isObject = place.isEmpty() || random.nextBoolean();
        StringBuilder text = new StringBuilder(isObject ? "{" : "[");
        int count = random.nextInt(place.isEmpty() ? 1 : 0, 4);
        for (int i = 0; i < count; i++) {
            String inner = place + (isObject ? "/f" : "/") + i;
            places.add(inner);
            text.append(any(GAPS, random))
                    .append(isObject ? "\"f" + i + "\":" + any(GAPS, random) : "")
                    .append(value(inner, places, random))
                    .append(any(GAPS, random))
                    .append(i + 1 < count || random.nextBoolean() ? "," : "");
        }
        return text + (isObject ? "}" : "]");
    }

    @Test
    void randomChangesAreThoseOfATree() {
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            List<String> places = new ArrayList<>();
            JsonText json = new JsonText("random", value("", places, random));
            String place = any(places, random);
            JsonPointer pointer = JsonPointer.compile(place);
            JsonNode word = TextNode.valueOf("\"new\" \\");
            JsonText replaced = json.with(place, word);
            assertThat(replaced.at(place)).as(json.text()).isEqualTo(word);
            assertThat(replaced.with(place, json.at(place)).at("")).isEqualTo(json.at(""));

            JsonNode tree = json.at("");
            JsonText changed = json.without(place);
            if (tree.at(pointer.head()) instanceof ArrayNode list) {
                list.add(word).remove(pointer.last().getMatchingIndex());
                changed = changed.withItem(pointer.head().toString(), word);
            } else {
                tree.withObject(pointer.head())
                        .<ObjectNode>set("added", word)
                        .remove(pointer.last().getMatchingProperty());
                changed = changed.with(pointer.head() + "/added", word);
            }
            assertThat(changed.at("")).as(json.text()).isEqualTo(tree);
        }
    }

    @Test
    void commentsAndLineEndsStay() {
        JsonText json = new JsonText("file", "{\r\n  // why\r\n  \"a\": 1,\r\n  \"b\": 2 }");
        assertThat(json.without("/b").with("/c", TextNode.valueOf("x")).text())
                .isEqualTo("{\r\n  // why\r\n  \"a\": 1,\r\n  \"c\": \"x\" }");
    }
}
