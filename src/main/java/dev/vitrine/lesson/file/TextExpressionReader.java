package dev.vitrine.lesson.file;

import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ExpressionReader;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.expression.TextWithValues;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Reads the expressions in the texts of a step, see [TextWithValues].
final class TextExpressionReader {
    private final String source;
    private final Consumer<String> warnings;

    /// @param warnings gets a sentence with its position for braces that contain no expression
    TextExpressionReader(String source, Consumer<String> warnings) {
        this.source = source;
        this.warnings = warnings;
    }

    /// The expressions by their text between the braces.
    Map<String, ParsedExpression> read(List<Json.Str> texts, SymbolTable symbols) {
        Map<String, ParsedExpression> found = new LinkedHashMap<>();
        for (Json.Str text : texts) {
            TextWithValues.braces(text.text())
                    .forEach(braces -> {
                        String inside = braces.group(1);
                        Json.At at = text.at().plus(braces.start(1));
                        try {
                            Expression read =
                                    ExpressionReader.any(source, new Json.Str(at, inside), symbols);
                            // `{3}` is a set, as it is in conditions.
                            if (!(read instanceof Expression.Constant)) {
                                found.put(inside, new ParsedExpression(read));
                            }
                        } catch (LessonFileException e) {
                            // `{"a": 1}` is JSON, not a mistake.
                            if (!inside.stripLeading().startsWith("\"")) {
                                warnings.accept(
                                        Warning.at(
                                                source,
                                                new Json.At(e.line(), e.column()),
                                                "the text shows these braces as they are: "
                                                        + e.sentence()));
                            }
                        }
                    });
        }
        return found;
    }
}
