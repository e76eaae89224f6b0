package dev.vitrine.lesson.json;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SyntaxMistakeTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    "a": “till”          | 6  | write " in place of “
                    „a“: 1               | 1  | write " in place of „
                    "a": 'till'          | 6  | write " in place of '
                    "a": "till”, "b": 1  | 11 | write " in place of ”
                    "a": "till”          | 11 | write " in place of ”
                    "a": "till           | 11 | a " is missing in this line; a text must end in the line in which it begins
                    "a": "say "hi" now"  | 12 | write \\" for a quotation mark inside a text
                    "a": 1 "b": 2        | 8  | a comma is missing before this
                    "a": [{} {}]         | 10 | a comma is missing before this
                    "a": 2,5             | 7  | write a point in a number, as in 2.5
                    "a" = 1              | 5  | write a colon after the name of a field
                    a: 1                 | 1  | write the name of a field in quotation marks: "a"
                    "a": till            | 6  | write a text in quotation marks: "till"
                    "a": True            | 6  | write true in small letters
                    "a": "C:\\Users"     | 9  | write \\\\ for a backslash
                    "a": [1}             | 8  | found }, but the [ in line 2 is not closed
                    "a": 1; "b": 2       | 7  | found ";", expected a comma
                    "a": 007             | 7  | write a number as in 7, -7 or 2.5
                    "a": 1,, "b": 2      | 8  | "," is not allowed here
                    """)
    void mistakeIsExplainedWithWhatToType(String line, int column, String sentence) {
        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> Json.parse("a.json", "{ /* a comment */\r\n" + line + "\r\n}"))
                .withMessage("a.json:2:" + column + ": this is not valid JSON: " + sentence);
    }

    @Test
    void limitsAreNamed() {
        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> Json.parse("a.json", "{\n\"a\": \"" + "x".repeat(4001) + "\"}"))
                .withMessage("a.json:2:6: a text can have at most 4000 characters");
        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> Json.parse("a.json", "{\"a\":" + "[".repeat(30)))
                .withMessageEndingWith(": brackets and braces can have at most 20 levels");
    }
}
