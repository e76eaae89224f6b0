package dev.vitrine.picture.shapes;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/// Shortens a name so that it still differs from other names: `streams…changelog` beside
/// `streams…repartition`.
final class ShortName {
    private static final String ELLIPSIS = "…";
    private static final String SEPARATORS = "-_. ";

    /// The number of letters that must be shown for a difference to be noticeable.
    private static final int LETTERS_MIN = 4;

    /// The maximum number of extra fragments that are kept to distinguish names with the same end.
    private static final int PARTS_MAX = 2;

    private final String name;
    private final List<String> others;
    private final Predicate<String> fits;

    private ShortName(String name, List<String> others, Predicate<String> fits) {
        this.name = name;
        this.others = others;
        this.fits = fits;
    }

    /// @param cut the name's prefix with an ellipsis; this is the result unless another name has a
    ///   similar prefix
    /// @param all the names of the same kind, with or without this name
    static String of(String name, String cut, List<String> all, Predicate<String> fits) {
        // Ignore names that extend this name: their short forms show their own ends.
        List<String> others = all.stream().filter(each -> !each.startsWith(name)).toList();
        ShortName shortName = new ShortName(name, others, fits);
        int shared = others.stream().mapToInt(shortName::commonPrefixLength).max().orElse(0);
        boolean isClear = shared < LETTERS_MIN || shared + LETTERS_MIN < cut.length();
        String text = isClear ? "" : shortName.differingAt(shared);
        return text.isEmpty() ? cut : text;
    }

    /// Shortens the name around `place`, the index of the first letter that differs. Returns the
    /// first of these forms that fits, or an empty string:
    ///
    /// 1. the name from the differing word on
    /// 2. the last words of the name
    /// 3. a fragment that starts at the differing word
    /// 4. a fragment that starts at the differing letter
    private String differingAt(int place) {
        int word = wordAt(place);
        for (int from = word; from < name.length(); from = nextWord(from)) {
            BitSet kept = withDifferences(range(from, name.length()));
            if (fits.test(text(kept)) && (from == word || lookalikes(kept).isEmpty())) {
                return longest(count -> with(kept, 0, count));
            }
        }
        for (boolean isWithDifferences : List.of(true, false)) {
            for (int letters : List.of(LETTERS_MIN, 1)) {
                for (int from : List.of(word, place)) {
                    BitSet part = range(from, Math.min(name.length(), place + letters));
                    BitSet kept = isWithDifferences ? withDifferences(part) : part;
                    if (fits.test(text(kept))) {
                        return longest(count -> with(kept, from, count));
                    }
                }
            }
        }
        return "";
    }

    /// Extends the set of kept letters by fragments that distinguish this name from its lookalikes.
    private BitSet withDifferences(BitSet some) {
        BitSet kept = some;
        for (int part = 0; part < PARTS_MAX; part++) {
            List<String> alike = lookalikes(kept);
            if (alike.isEmpty()) {
                break;
            }
            int place =
                    commonPrefixLength(
                            alike.stream()
                                    .max(Comparator.comparingInt(this::commonPrefixLength))
                                    .orElseThrow());
            kept = with(kept, Math.max(wordAt(place), place - LETTERS_MIN + 1), LETTERS_MIN);
        }
        return kept;
    }

    /// The other names that also match the kept letters.
    private List<String> lookalikes(BitSet kept) {
        List<String> parts = parts(kept);
        return others.stream().filter(other -> matches(other, parts)).toList();
    }

    private static boolean matches(String other, List<String> parts) {
        if (!other.startsWith(parts.getFirst())) {
            return false;
        }
        int at = parts.getFirst().length();
        for (int i = 1; i < parts.size() - 1; i++) {
            at = other.indexOf(parts.get(i), at);
            if (at < 0) {
                return false;
            }
            at += parts.get(i).length();
        }
        return other.endsWith(parts.getLast()) && other.length() - parts.getLast().length() >= at;
    }

    /// The longest text that fits, found by binary search.
    ///
    /// @param withCount keeps more letters for a higher count; its result for 0 must fit
    private String longest(IntFunction<BitSet> withCount) {
        int low = 0;
        int high = name.length();
        while (low < high) {
            int middle = (low + high + 1) / 2;
            if (fits.test(text(withCount.apply(middle)))) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return text(withCount.apply(low));
    }

    private String text(BitSet kept) {
        return String.join(ELLIPSIS, parts(kept));
    }

    /// The texts between the ellipses. The first and the last may be empty.
    private List<String> parts(BitSet kept) {
        List<String> parts = new ArrayList<>();
        int from = 0;
        while (true) {
            int to = kept.nextClearBit(from);
            parts.add(name.substring(from, to));
            if (to == name.length()) {
                return parts;
            }
            int next = kept.nextSetBit(to);
            from = next < 0 ? name.length() : next;
        }
    }

    private BitSet with(BitSet some, int from, int count) {
        BitSet kept = range(from, Math.min(name.length(), from + count));
        kept.or(some);
        return kept;
    }

    private static BitSet range(int from, int to) {
        BitSet range = new BitSet();
        range.set(from, to);
        return range;
    }

    /// The length of the prefix that the other name shares with this name.
    private int commonPrefixLength(String other) {
        int most = Math.min(name.length(), other.length());
        int count = 0;
        while (count < most && name.charAt(count) == other.charAt(count)) {
            count++;
        }
        return count;
    }

    /// The start index of the word that contains index `place`; for a separator, that of the next
    /// word.
    private int wordAt(int place) {
        if (isSeparator(place)) {
            return Math.min(place + 1, name.length() - 1);
        }
        int start = place;
        while (start > 0 && !isSeparator(start - 1)) {
            start--;
        }
        return start;
    }

    private int nextWord(int from) {
        int end = from;
        while (end < name.length() && !isSeparator(end)) {
            end++;
        }
        return end + 1;
    }

    private boolean isSeparator(int place) {
        return SEPARATORS.indexOf(name.charAt(place)) >= 0;
    }
}
