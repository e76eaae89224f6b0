package dev.vitrine.lesson.edit;

import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.expression.TextWithValues;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/// A text of a step while a teacher edits it: the plain words, and which of them refer to the
/// stage.
///
/// @param links in order, without overlap
/// @param values what stood in braces in the file and is computed. All other braces are text
public record EditedText(String plain, List<Link> links, Set<String> values) {
    /// @param address as between the parentheses of a reference
    public record Link(int from, int to, String address) {}

    /// @param marked as the file has it
    public static EditedText of(String marked, Step step) {
        List<String> valid =
                Stream.concat(
                                step.guidance().references().stream(),
                                step.guidance().trial().references().stream())
                        .map(Reference::address)
                        .toList();
        StringBuilder plain = new StringBuilder();
        List<Link> links = new ArrayList<>();
        int done = 0;
        for (MatchResult link :
                Reference.LINK
                        .matcher(marked)
                        .results()
                        .filter(each -> valid.contains(each.group(2)))
                        .toList()) {
            int from =
                    plain.append(TextWithValues.unescaped(marked.substring(done, link.start())))
                            .length();
            links.add(
                    new Link(
                            from,
                            plain.append(TextWithValues.unescaped(link.group(1))).length(),
                            link.group(2)));
            done = link.end();
        }
        plain.append(TextWithValues.unescaped(marked.substring(done)));
        Set<String> values = new TreeSet<>(step.guidance().values().keySet());
        values.removeIf(each -> !marked.contains("{" + each + "}"));
        return new EditedText(plain.toString(), links, values);
    }

    /// As the file gets it.
    public String marked() {
        StringBuilder marked = new StringBuilder();
        int done = 0;
        for (Link link : links) {
            marked.append(escaped(plain.substring(done, link.from)))
                    .append('[')
                    .append(escaped(phrase(link)))
                    .append("](")
                    .append(link.address)
                    .append(')');
            done = link.to;
        }
        return marked.append(escaped(plain.substring(done))).toString();
    }

    /// A part of the plain text as the file gets it.
    public String escaped(String part) {
        String text = TextWithValues.escaped(part);
        for (String value : values) {
            text = text.replace(TextWithValues.escaped("{" + value + "}"), "{" + value + "}");
        }
        return text;
    }

    public String phrase(Link link) {
        return plain.substring(link.from, link.to);
    }

    /// The text after typing. A link moves with its words, and goes with the last of them.
    public EditedText withPlain(String typed) {
        int shorter = Math.min(plain.length(), typed.length());
        int start = 0;
        while (start < shorter && plain.charAt(start) == typed.charAt(start)) {
            start++;
        }
        int growth = typed.length() - plain.length();
        int end = plain.length();
        while (Math.min(end, end + growth) > start
                && plain.charAt(end - 1) == typed.charAt(end + growth - 1)) {
            end--;
        }
        List<Link> moved = new ArrayList<>();
        for (Link link : links) {
            int from = link.from < start ? link.from : Math.max(link.from, end) + growth;
            int to = link.to > end ? link.to + growth : Math.min(link.to, start);
            if (from < to) {
                moved.add(new Link(from, to, link.address));
            }
        }
        return new EditedText(typed, moved, values);
    }

    /// Lets a selection refer to something, in place of the links that it touches. It loses the
    /// spaces at its ends, and takes a value whole.
    public EditedText withLink(int start, int end, String address) {
        int from = end - plain.substring(start, end).stripLeading().length();
        int to = start + plain.substring(start, end).stripTrailing().length();
        for (MatchResult value : TextWithValues.braces(plain).toList()) {
            if (values.contains(value.group(1)) && value.start() < to && from < value.end()) {
                from = Math.min(from, value.start());
                to = Math.max(to, value.end());
            }
        }
        Link added = new Link(from, to, address);
        return from >= to
                ? this
                : new EditedText(
                        plain,
                        Stream.concat(
                                        links.stream()
                                                .filter(each ->
                                                        each.to <= added.from
                                                                || added.to <= each.from),
                                        Stream.of(added))
                                .sorted(Comparator.comparingInt(Link::from))
                                .toList(),
                        values);
    }

    public EditedText without(Link link) {
        return new EditedText(
                plain, links.stream().filter(each -> !each.equals(link)).toList(), values);
    }
}
