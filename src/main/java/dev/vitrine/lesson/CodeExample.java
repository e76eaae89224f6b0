package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.ExpressionValues;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A program or a command that does what a lesson has shown. Vitrine never runs it.
///
/// @param file as the lesson names it: below its folder, with `/`
/// @param source the text of that file, with its markers
/// @param whole the same without them
/// @param shown the lines that the student sees
public record CodeExample(Kind kind, String file, String source, String whole, List<Line> shown) {
    public static final int SHOWN_LINES_MAX = 15;
    public static final int LINE_CHARS_MAX = 72;

    /// Kafka's usual address, and those of more brokers after it.
    private static final Pattern ADDRESS = Pattern.compile("localhost:9092\\b(,localhost:\\d+)*");

    public enum Kind {
        PYTHON(".py", "#"),
        JAVA(".java", "//"),
        COMMAND(".txt", "#");

        private final String suffix;
        private final String comment;

        Kind(String suffix, String comment) {
            this.suffix = suffix;
            this.comment = comment;
        }

        /// The name of its field in a lesson file.
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public String suffix() {
            return suffix;
        }

        /// What begins a comment.
        public String comment() {
            return comment;
        }
    }

    /// @param reference its thing on the stage; null for none
    public record Line(String text, @Nullable Reference reference) {}

    public String fileName() {
        return file.substring(file.lastIndexOf('/') + 1);
    }

    /// The whole text for one cluster.
    ///
    /// @param brokers their addresses, with commas
    public String at(String brokers) {
        return ADDRESS.matcher(whole).replaceAll(Matcher.quoteReplacement(brokers));
    }

    /// The shown lines for one cluster. They have room only for the first address.
    public List<Line> shownAt(String brokers) {
        String first = Matcher.quoteReplacement(brokers.split(",", -1)[0]);
        return shown.stream()
                .map(line ->
                        new Line(ADDRESS.matcher(line.text()).replaceAll(first), line.reference()))
                .toList();
    }

    CodeExample withValues(ExpressionValues facts) {
        return new CodeExample(
                kind,
                file,
                source,
                whole,
                shown.stream().map(line -> withValues(line, facts)).toList());
    }

    private static Line withValues(Line line, ExpressionValues facts) {
        Reference reference = line.reference();
        return reference == null
                ? line
                : new Line(line.text(), reference.withValues(text -> text, facts));
    }
}
