package dev.vitrine.picture.frames.description;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Collects the lines of a description. Each line names a subject and lists its clauses.
final class Sentences {
    /// Whitespace to collapse, including line breaks: a user's text must not begin a line of its
    /// own.
    private static final Pattern BLANKS = Pattern.compile("[\\v\\t ]+");

    private final List<String> lines = new ArrayList<>();

    /// Adds the line `thing: clause; clause`, or nothing if all clauses are blank.
    void add(String thing, List<String> clauses) {
        String said = joined(clauses, "; ");
        if (!said.isEmpty()) {
            add(thing + ": " + said);
        }
    }

    void add(String sentence) {
        lines.add(BLANKS.matcher(sentence).replaceAll(" ") + (sentence.endsWith(".") ? "" : "."));
    }

    /// Joins the parts that are not blank. After a colon or a full stop, a space replaces the
    /// separator.
    static String joined(List<String> parts, String separator) {
        StringBuilder all = new StringBuilder();
        for (String part : parts) {
            if (!part.isBlank()) {
                all.append(
                                all.isEmpty()
                                        ? ""
                                        : ":.".indexOf(all.charAt(all.length() - 1)) >= 0
                                                ? " "
                                                : separator)
                        .append(part.strip());
            }
        }
        return all.toString();
    }

    String text() {
        return String.join("\n", lines);
    }
}
