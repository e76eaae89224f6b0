package dev.vitrine.cli;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;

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
        List<String> lines = new ArrayList<>();
        for (AbstractDelta<String> delta : DiffUtils.diff(kept, actual).getDeltas()) {
            List<String> gone = delta.getSource().getLines();
            List<String> added = delta.getTarget().getLines();
            for (int i = 0; i < Math.max(gone.size(), added.size()); i++) {
                if (i < gone.size()) {
                    lines.add("kept: " + gone.get(i));
                }
                if (i < added.size()) {
                    lines.add("new:  " + added.get(i));
                }
            }
        }
        return lines;
    }
}
