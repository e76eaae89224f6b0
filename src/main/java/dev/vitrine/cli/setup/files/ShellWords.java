package dev.vitrine.cli.setup.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Splits a command line or a script into words, as a shell does. It runs nothing.
final class ShellWords {
    /// Stands in a word for a part that only a running shell could know, such as `$(cat file)`.
    static final char UNKNOWN = '\0';

    private static final Pattern VARIABLE =
            Pattern.compile("\\$(?:([A-Za-z_]\\w*+)|\\{(\\w++)(?::-([^${}]*+))?})");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)([A-Za-z_]\\w*+)=(.*)");
    private static final char NO_QUOTE = ' ';

    private final String text;
    private final boolean expands;
    private final Map<String, String> variables;
    private final UnaryOperator<String> counted;
    private final Map<String, String> assigned = new TreeMap<>();
    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private char quote = NO_QUOTE;
    private int at;

    private ShellWords(
            String text,
            boolean expands,
            Map<String, String> variables,
            UnaryOperator<String> counted) {
        this.text = text;
        this.expands = expands;
        this.variables = variables;
        this.counted = counted;
    }

    /// The words of a command that Compose starts without a shell. A `$` has no meaning there.
    static List<String> ofCommand(String text) {
        return new ShellWords(text, false, Map.of(), UnaryOperator.identity()).split();
    }

    /// The words of all commands in a script, with the values of its variables.
    ///
    /// @param counted gets each inserted value, and throws if they are too long together
    static List<String> ofScript(
            String text, Map<String, String> variables, UnaryOperator<String> counted) {
        return new ShellWords(text, true, variables, counted).split();
    }

    private List<String> split() {
        while (at < text.length()) {
            char next = text.charAt(at++);
            if (quote != NO_QUOTE && next == quote) {
                quote = NO_QUOTE;
            } else if (quote == '\'') {
                word.append(next);
            } else if (next == '\\' && at < text.length()) {
                readEscaped(text.charAt(at++));
            } else if (expands && (next == '$' || next == '`')) {
                readExpansion(next);
            } else if (quote == NO_QUOTE) {
                readUnquoted(next);
            } else {
                word.append(next);
            }
        }
        endWord();
        return words;
    }

    private void readEscaped(char next) {
        if (next == '\n') {
            return;
        }
        if (quote == '"' && "$`\"\\".indexOf(next) < 0) {
            word.append('\\');
        }
        word.append(next);
    }

    private void readUnquoted(char next) {
        if (next == '\'' || next == '"') {
            quote = next;
        } else if (next == '#' && word.isEmpty()) {
            int end = text.indexOf('\n', at);
            at = end < 0 ? text.length() : end;
        } else if (Character.isWhitespace(next) || (expands && ";&|<>()".indexOf(next) >= 0)) {
            endWord();
        } else {
            word.append(next);
        }
    }

    private void readExpansion(char first) {
        Matcher variable = VARIABLE.matcher(text).region(at - 1, text.length());
        if (variable.lookingAt()) {
            at = variable.end();
            String name = variable.group(variable.group(1) == null ? 2 : 1);
            String value = assigned.getOrDefault(name, variables.get(name));
            if (variable.group(3) != null && (value == null || value.isEmpty())) {
                value = variable.group(3);
            }
            word.append(value == null ? String.valueOf(UNKNOWN) : counted.apply(value));
        } else {
            boolean isPlain =
                    first == '$' && (at == text.length() || ",]\" ".indexOf(text.charAt(at)) >= 0);
            word.append(isPlain ? first : UNKNOWN);
        }
    }

    private void endWord() {
        if (!word.isEmpty()) {
            Matcher assignment = ASSIGNMENT.matcher(word);
            if (assignment.matches()) {
                assigned.put(assignment.group(1), assignment.group(2));
            }
            words.add(word.toString());
            word.setLength(0);
        }
    }
}
