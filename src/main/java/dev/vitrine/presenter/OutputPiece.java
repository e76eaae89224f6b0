package dev.vitrine.presenter;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.cluster.tools.OutputValue;
import dev.vitrine.picture.words.ShownQuestion;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/// A text fragment of commands and their output, for a page outside the window.
///
/// @param mark the name of its [ValueMarks.Mark] in lower case; empty for text between the values
/// @param answer the answer that a click on the fragment gives
/// @param meaning the sentence that explains a value; empty for plain text, or if it would reveal
///   the answer
public record OutputPiece(String text, String mark, OptionalLong answer, String meaning) {
    /// Splits the commands and their output into fragments. Together they give the whole text,
    /// including line breaks.
    public static List<OutputPiece> of(List<CommandOutput> outputs, ValueMarks marks) {
        List<OutputPiece> pieces = new ArrayList<>();
        for (ConsoleLine line : ConsoleLine.of(outputs)) {
            int at = 0;
            for (OutputValue value : line.values()) {
                OutputValue part = marks.marked(value);
                if (part.from() >= at) {
                    pieces.add(plain(line.text().substring(at, part.from())));
                    pieces.add(
                            ofValue(line.text().substring(part.from(), part.to()), value, marks));
                    at = part.to();
                }
            }
            pieces.add(plain(line.text().substring(at) + "\n"));
        }
        return pieces;
    }

    private static OutputPiece plain(String text) {
        return new OutputPiece(text, "", OptionalLong.empty(), "");
    }

    private static OutputPiece ofValue(String text, OutputValue value, ValueMarks marks) {
        ShownQuestion asked = marks.asked();
        String mark = marks.on(value).name().toLowerCase(Locale.ROOT);
        return asked != null && asked.waitsForOutput()
                ? new OutputPiece(text, mark, asked.answerBy(value), "")
                : new OutputPiece(text, mark, OptionalLong.empty(), ValueMeaning.sentence(value));
    }
}
