package dev.vitrine.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// The lines in which a new text differs from a kept one.
final class LineDifference {
    static final int SHOWN_LINES_MAX = 20;

    /// How many lines of each text are matched, from the first difference on.
    private static final int MATCHED_LINES_MAX = 1_000;

    private LineDifference() {}

    /// Empty for equal texts. A changed line stands below the one that it replaces.
    static List<String> of(List<String> kept, List<String> actual) {
        int first = Arrays.mismatch(kept.toArray(), actual.toArray());
        if (first < 0) {
            return List.of();
        }
        List<String> all = unmatched(from(first, kept), from(first, actual));
        return all.size() <= SHOWN_LINES_MAX
                ? all
                : Stream.concat(
                                all.stream().limit(SHOWN_LINES_MAX),
                                Stream.of("More lines differ."))
                        .toList();
    }

    private static List<String> from(int first, List<String> lines) {
        return lines.stream().skip(first).limit(MATCHED_LINES_MAX).toList();
    }

    private static List<String> unmatched(List<String> kept, List<String> actual) {
        int[][] common = common(kept, actual);
        List<String> lines = new ArrayList<>();
        int k = 0;
        int a = 0;
        while (k < kept.size() || a < actual.size()) {
            boolean hasBoth = k < kept.size() && a < actual.size();
            if (hasBoth && kept.get(k).equals(actual.get(a))) {
                k++;
                a++;
                continue;
            }
            boolean isChanged = hasBoth && common[k + 1][a + 1] == common[k][a];
            boolean isGone = k < kept.size() && common[k + 1][a] == common[k][a];
            if (isGone) {
                lines.add("kept: " + kept.get(k++));
            }
            if (isChanged || !isGone) {
                lines.add("new:  " + actual.get(a++));
            }
        }
        return lines;
    }

    /// The length of the longest common subsequence, from each pair of lines on.
    private static int[][] common(List<String> kept, List<String> actual) {
        int[][] common = new int[kept.size() + 1][actual.size() + 1];
        for (int k = kept.size() - 1; k >= 0; k--) {
            for (int a = actual.size() - 1; a >= 0; a--) {
                common[k][a] =
                        kept.get(k).equals(actual.get(a))
                                ? common[k + 1][a + 1] + 1
                                : Math.max(common[k + 1][a], common[k][a + 1]);
            }
        }
        return common;
    }
}
