package dev.vitrine.ui.exercise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class CommandWordsTest {
    @Test
    void quotesKeepSpacesAndNothingIsExpanded() {
        assertThat(
                        CommandWords.split(
                                "  python3\t'my billing.py' --x=\"a b\" --y='c d' $HOME * \"\" "))
                .containsExactly(
                        "python3", "my billing.py", "--x=a b", "--y=c d", "$HOME", "*", "");
    }

    @Test
    void pathsOfWindowsStayAsTheyAre() {
        assertThat(
                        CommandWords.split(
                                "\"C:\\Program Files\\java.exe\" -cp lib\\*;. \"\\\\pc\\my lab\\\""
                                        + " C:\\Users\\O'Brien\\B.java"))
                .containsExactly(
                        "C:\\Program Files\\java.exe",
                        "-cp",
                        "lib\\*;.",
                        "\\\\pc\\my lab\\",
                        "C:\\Users\\O'Brien\\B.java");
    }

    @Test
    void mistakeIsSaidInASentence() {
        assertRefused(" ", "Type the command");
        assertRefused("\"\" a", "Type the command");
        assertRefused("python \"a b", "closing quote \"");
        assertRefused("make && ./a", "so && does not work");
        assertRefused("a".repeat(CommandWords.CHARS_MAX + 1), "at most");
        assertThat(CommandWords.split("grep '|'")).containsExactly("grep", "|");
    }

    private static void assertRefused(String line, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> CommandWords.split(line))
                .withMessageContaining(reason);
    }

    @Test
    void randomWordsInQuotesComeBackAndRandomLinesAreSplitOrRefused() {
        Random random = new Random(31);
        for (int i = 0; i < 2_000; i++) {
            List<String> words =
                    Stream.generate(() -> "a" + text(random, "ab \\';|=*ä")).limit(3).toList();
            String line = words.stream().collect(Collectors.joining("\" \"", "\"", "\""));
            assertThat(CommandWords.split(line)).isEqualTo(words);
            try {
                assertThat(CommandWords.split(text(random, "a \"'\\=|\n"))).isNotEmpty();
            } catch (IllegalArgumentException e) {
                assertThat(e.getMessage()).endsWith(".");
            }
        }
    }

    private static String text(Random random, String letters) {
        return random.ints(random.nextInt(10), 0, letters.length())
                .mapToObj(at -> letters.substring(at, at + 1))
                .collect(Collectors.joining());
    }
}
