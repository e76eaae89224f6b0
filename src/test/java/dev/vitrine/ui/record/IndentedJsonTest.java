package dev.vitrine.ui.record;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Random;

final class IndentedJsonTest {
    @Test
    void onlyTheSpaceBetweenTokensChanges() {
        assertThat(
                        IndentedJson.of(
                                " {\"a\":9.30,\"a\":[1E2,{ },[]],\r\n\"b\\\"{\":\"x, \\u00e4\"}\n"))
                .isEqualTo(
                        """
                        {
                          "a": 9.30,
                          "a": [
                            1E2,
                            {},
                            []
                          ],
                          "b\\"{": "x, \\u00e4"
                        }\
                        """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "17", "\"a\"", "{\"a\":1", "{a:1}", "[1,]", "{} {}", "[1] x", "[\"a]"})
    void otherTextIsNotIndented(String text) {
        assertThat(IndentedJson.of(text)).isNull();
    }

    @Test
    void deepPartsStayOnOneLine() {
        String deep = "[".repeat(5_000) + "1" + "]".repeat(5_000);

        assertThat(IndentedJson.of(deep))
                .hasLineCount(2 * IndentedJson.INDENTS_MAX + 1)
                .isEqualToIgnoringWhitespace(deep);
        assertThat(IndentedJson.of("[".repeat(IndentedJson.DEPTH_MAX + 1))).isNull();
    }

    @Test
    void randomTextIsIndentedOrLeftAlone() {
        List<String> parts =
                List.of(
                        "[", "]", "[", "]", "{\"k\":", "}", ",", "1.50", "\"", "\\", "\"]\"", " ",
                        "[]");
        Random random = new Random(31);
        int indented = 0;
        for (int i = 0; i < 3_000; i++) {
            StringBuilder text = new StringBuilder("[");
            random.ints(random.nextInt(6), 0, parts.size())
                    .forEach(at -> text.append(parts.get(at)));
            String json = IndentedJson.of(text.append(']').toString());
            if (json != null) {
                indented++;
                assertThat(json).isEqualToIgnoringWhitespace(text);
                assertThat(IndentedJson.of(json)).isEqualTo(json);
            }
        }
        assertThat(indented).isGreaterThan(100);
    }
}
