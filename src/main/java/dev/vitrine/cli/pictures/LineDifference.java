package dev.vitrine.cli.pictures;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// The lines in which a new text differs from a kept one.
public final class LineDifference {
    static final int SHOWN_LINES_MAX = 20;

    /// How many lines of each text are matched, from the first difference on.
    private static final int MATCHED_LINES_MAX = 1_000;

    private LineDifference() {}

    /// @param kept empty for a line that was added
    /// @param actual empty for a line that was removed
    public record Change(String kept, String actual) {}

    /// Empty for equal texts.
    public static List<Change> changes(List<String> kept, List<String> actual) {
        int first = Arrays.mismatch(kept.toArray(), actual.toArray());
        List<Change> changes = new ArrayList<>();
        if (first >= 0) {
            for (AbstractDelta<String> delta :
                    DiffUtils.diff(from(first, kept), from(first, actual)).getDeltas()) {
                List<String> gone = delta.getSource().getLines();
                List<String> added = delta.getTarget().getLines();
                for (int i = 0; i < Math.max(gone.size(), added.size()); i++) {
                    changes.add(
                            new Change(
                                    i < gone.size() ? gone.get(i) : "",
                                    i < added.size() ? added.get(i) : ""));
                }
            }
        }
        return changes;
    }

    private static List<String> from(int first, List<String> lines) {
        return lines.stream().skip(first).limit(MATCHED_LINES_MAX).toList();
    }

    /// For a terminal. A changed line stands below the one that it replaces.
    public static List<String> lines(List<Change> changes) {
        List<String> all = new ArrayList<>();
        for (Change each : changes) {
            if (!each.kept.isEmpty()) {
                all.add("kept: " + each.kept);
            }
            if (!each.actual.isEmpty()) {
                all.add("new:  " + each.actual);
            }
        }
        return all.size() <= SHOWN_LINES_MAX
                ? all
                : Stream.concat(
                                all.stream().limit(SHOWN_LINES_MAX),
                                Stream.of("More lines differ."))
                        .toList();
    }
}
