package dev.vitrine.picture.frames.description;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The lines of a description. Each names a thing, and lists what the picture says about it.
final class Sentences {
    /// A user's text must not begin a line of its own.
    private static final Pattern BLANKS = Pattern.compile("[\\v\\t ]+");

    private final List<String> lines = new ArrayList<>();

    /// Adds nothing without a clause.
    void add(String thing, List<String> clauses) {
        String said = joined(clauses, "; ");
        if (!said.isEmpty()) {
            add(thing + ": " + said);
        }
    }

    void add(String sentence) {
        lines.add(BLANKS.matcher(sentence).replaceAll(" ") + (sentence.endsWith(".") ? "" : "."));
    }

    /// A part that ends with a colon or a full stop needs no separator.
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
