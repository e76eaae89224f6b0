package dev.vitrine.presenter;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.cluster.tools.OutputReader;
import dev.vitrine.cluster.tools.OutputValue;

import java.util.ArrayList;
import java.util.List;

/// A line of the output of commands.
///
/// @param values the values in the text that the user can point at
public record ConsoleLine(Kind kind, String text, List<OutputValue> values) {
    private static final int TAB_STOP = 4;
    private static final int TAB_MIN = 2;

    public enum Kind {
        /// A command or an input line from the user or the lesson.
        TYPED,
        /// A line of a tool's output. It is not wrapped, so that tables keep their columns.
        OUTPUT,
        /// A message from Vitrine itself.
        NOTE
    }

    public static ConsoleLine typed(String text) {
        return new ConsoleLine(Kind.TYPED, text, List.of());
    }

    public static ConsoleLine note(String text) {
        return new ConsoleLine(Kind.NOTE, text, List.of());
    }

    /// @param dropped the number of lines that were omitted before `lines`
    public static List<ConsoleLine> output(OutputReader reader, long dropped, List<String> lines) {
        List<ConsoleLine> all = new ArrayList<>();
        if (dropped > 0) {
            all.add(note(say("Lines that are left out here: %s.", dropped)));
        }
        lines.forEach(line -> all.add(withoutTabs(line, reader.read(line))));
        return all;
    }

    /// JavaFX leaves almost no gap for some tabs, so spaces replace them.
    private static ConsoleLine withoutTabs(String line, List<OutputValue> values) {
        StringBuilder text = new StringBuilder();
        int[] places = new int[line.length() + 1];
        for (int at = 0; at < line.length(); at++) {
            if (line.charAt(at) == '\t') {
                text.repeat(' ', TAB_MIN + Math.floorMod(-text.length() - TAB_MIN, TAB_STOP));
            } else {
                text.append(line.charAt(at));
            }
            places[at + 1] = text.length();
        }
        return new ConsoleLine(
                Kind.OUTPUT,
                text.toString(),
                values.stream()
                        .map(at ->
                                new OutputValue(
                                        places[at.from()], places[at.to()], at.field(), at.row()))
                        .toList());
    }

    public static List<ConsoleLine> of(List<CommandOutput> outputs) {
        List<ConsoleLine> lines = new ArrayList<>();
        for (CommandOutput output : outputs) {
            lines.add(ConsoleLine.typed("$ " + output.line()));
            output.input().forEach(line -> lines.add(ConsoleLine.typed(">" + line)));
            OutputReader reader = new OutputReader(output.command());
            lines.addAll(ConsoleLine.output(reader, output.dropped(), output.compact().lines()));
        }
        return lines;
    }
}
