package dev.vitrine.ui.exercise;

import static dev.vitrine.support.text.Texts.say;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Splits the student's command into words, without a shell. Quotes keep spaces in a word. Nothing
/// is expanded, and a backslash or a semicolon is a character like any other, so the paths and
/// class paths of Windows stay as they are.
final class CommandWords {
    static final int CHARS_MAX = 4_000;

    private static final Set<String> OF_SHELL =
            Set.of("|", "||", "&", "&&", ";", "<", ">", ">>", "2>&1");

    private CommandWords() {}

    /// @return at least one word
    /// @throws IllegalArgumentException with a sentence for the student
    static List<String> split(String line) {
        if (line.length() > CHARS_MAX) {
            throw new IllegalArgumentException(
                    say("A command has at most %s characters.", CHARS_MAX));
        }
        List<String> words = new ArrayList<>();
        for (int at = 0; at < line.length(); at++) {
            if (!Character.isWhitespace(line.charAt(at))) {
                at = readWord(line, at, words);
            }
        }
        if (words.isEmpty() || words.getFirst().isBlank()) {
            throw new IllegalArgumentException(say("Type the command that starts your program."));
        }
        return words;
    }

    /// @return the index after the word
    private static int readWord(String line, int start, List<String> words) {
        StringBuilder word = new StringBuilder();
        int at = start;
        while (at < line.length() && !Character.isWhitespace(line.charAt(at))) {
            char letter = line.charAt(at);
            // Inside a word, a single quote is an apostrophe, as in C:\Users\O'Brien.
            boolean mayQuote = at == start || line.charAt(at - 1) == '=';
            if (letter == '"' || (letter == '\'' && mayQuote)) {
                int end = line.indexOf(letter, at + 1);
                if (end < 0) {
                    throw new IllegalArgumentException(
                            say("The closing quote %s is missing.", String.valueOf(letter)));
                }
                word.append(line, at + 1, end);
                at = end + 1;
            } else {
                word.append(letter);
                at++;
            }
        }
        if (OF_SHELL.contains(line.substring(start, at))) {
            throw new IllegalArgumentException(
                    say(
                            "No shell reads the command, so %s does not work. Write a script, and"
                                    + " name that.",
                            word.toString()));
        }
        words.add(word.toString());
        return at;
    }
}
