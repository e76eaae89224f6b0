package dev.vitrine.picture.logs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/// Shortens texts so that different texts still look different. A text keeps its beginning if that
/// is enough. Otherwise it shows where it differs from texts that begin alike: `…total: 9.30}`.
///
/// @param room the maximum width of a shortened text
/// @param letterWidth measures one character
public record DistinctTexts(double room, ToDoubleFunction<String> letterWidth) {
    private static final String ELLIPSIS = "…";

    /// The maximum number of parts that a shortened text may skip.
    private static final int SKIPS_MAX = 3;

    /// How many characters of a word are kept before the first that differs.
    private static final int CONTEXT_MAX = 8;

    /// For a font whose characters all have the same width.
    public static DistinctTexts ofChars(int chars) {
        return new DistinctTexts(chars, _ -> 1);
    }

    /// The short text for each text.
    public Map<String, String> of(Collection<String> texts) {
        Map<String, String> labels = new LinkedHashMap<>();
        shorten(texts.stream().distinct().toList(), "", 0, 0, labels);
        return labels;
    }

    /// @param head the text that replaces the common part of all these texts before `from`
    private void shorten(
            List<String> texts, String head, int from, int skips, Map<String, String> labels) {
        Map<String, List<String>> byLabel = byLabel(texts, head, from);
        byLabel.forEach((label, alike) -> {
            alike.forEach(text -> labels.put(text, label));
            if (alike.size() == 1 || skips == SKIPS_MAX) {
                return;
            }
            // Keep the common beginning only if it tells these texts from the other texts.
            boolean needsBeginning = byLabel.size() > 1;
            String begun = head + alike.getFirst().substring(from);
            String kept = needsBeginning ? cut(begun, room / 2) : head;
            Skip withHead = bestSkip(alike, kept.isEmpty() ? ELLIPSIS : kept);
            Skip without = withHead.labels == alike.size() ? withHead : bestSkip(alike, ELLIPSIS);
            Skip skip = without.labels > withHead.labels ? without : withHead;
            if (skip.labels > 1) {
                shorten(alike, skip.head, skip.start, skips + 1, labels);
            }
        });
    }

    /// One way to skip the common part of some texts.
    ///
    /// @param start the index at which the texts continue after the head
    /// @param labels the number of distinct labels that result
    private record Skip(String head, int start, int labels) {}

    private Skip bestSkip(List<String> texts, String head) {
        String first = texts.getFirst();
        int differs = commonLength(texts);
        int start = differs;
        while (start > 0 && differs - start < CONTEXT_MAX && isInWord(first.charAt(start - 1))) {
            start--;
        }
        Skip best = new Skip(head, start, 1);
        for (; start <= differs && best.labels < texts.size(); start++) {
            int labels = byLabel(texts, head, start).size();
            if (labels > best.labels) {
                best = new Skip(head, start, labels);
            }
        }
        return best;
    }

    private static boolean isInWord(char letter) {
        return Character.isLetterOrDigit(letter) || letter == '.' || letter == '#';
    }

    private static int commonLength(List<String> texts) {
        String first = texts.getFirst();
        int common = first.length();
        for (String text : texts) {
            int same = 0;
            while (same < Math.min(common, text.length())
                    && text.charAt(same) == first.charAt(same)) {
                same++;
            }
            common = same;
        }
        boolean isInLetter = common > 0 && Character.isHighSurrogate(first.charAt(common - 1));
        return isInLetter ? common - 1 : common;
    }

    private Map<String, List<String>> byLabel(List<String> texts, String head, int from) {
        Map<String, List<String>> byLabel = new LinkedHashMap<>();
        for (String text : texts) {
            String label = cut(head + text.substring(from), room);
            byLabel.computeIfAbsent(label, _ -> new ArrayList<>()).add(text);
        }
        return byLabel;
    }

    public boolean fits(String text) {
        return fitting(text, room) == text.length();
    }

    private String cut(String text, double width) {
        if (fitting(text, width) == text.length()) {
            return text;
        }
        int end = fitting(text, width - letterWidth.applyAsDouble(ELLIPSIS));
        boolean hasEllipsis = end > 0 && text.charAt(end - 1) == ELLIPSIS.charAt(0);
        return text.substring(0, end) + (hasEllipsis ? "" : ELLIPSIS);
    }

    /// How many characters fit into a width.
    private int fitting(String text, double width) {
        double used = 0;
        int end = 0;
        while (end < text.length()) {
            int next = text.offsetByCodePoints(end, 1);
            used += letterWidth.applyAsDouble(text.substring(end, next));
            if (used > width) {
                break;
            }
            end = next;
        }
        return end;
    }
}
