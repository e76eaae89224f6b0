package dev.vitrine.ui.model;

import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.words.Detail;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The details of one item, for the inspector.
///
/// @param kind `partition`, `broker` …
/// @param partition the partition whose logs are drawn; null for other items
/// @param tables in the order in which they are shown
/// @param findings warnings about conflicting settings
/// @param account the lines of a client's account; empty for other items
public record Inspection(
        String kind,
        String title,
        List<Detail> details,
        @Nullable PartitionView partition,
        List<Table> tables,
        List<ConfigWarnings.Warning> findings,
        List<String> account) {
    Inspection(
            String kind,
            String title,
            List<Detail> details,
            @Nullable PartitionView partition,
            List<Table> tables) {
        this(kind, title, details, partition, tables, List.of(), List.of());
    }

    Inspection with(List<ConfigWarnings.Warning> found) {
        return new Inspection(kind, title, details, partition, tables, List.copyOf(found), account);
    }

    Inspection withAccount(List<String> lines) {
        return new Inspection(kind, title, details, partition, tables, findings, lines);
    }

    Inspection with(List<Detail> moreDetails, List<Table> moreTables) {
        List<Detail> allDetails = new ArrayList<>(details);
        allDetails.addAll(moreDetails);
        List<Table> allTables = new ArrayList<>(tables);
        allTables.addAll(moreTables);
        return new Inspection(kind, title, allDetails, partition, allTables, findings, account);
    }

    /// The maximum number of rows in a table. Further rows are only counted.
    public static final int ROWS_MAX = 24;

    /// A table in the inspector.
    ///
    /// @param columns the column names; a leading `#` marks a column of numbers, which is aligned
    ///   to the right
    /// @param rows one cell per column, at most [#ROWS_MAX] rows
    /// @param more the number of hidden rows
    /// @param subjects for each row, the subject that a click on its first cell selects; empty if
    ///   the rows cannot be clicked
    public record Table(
            String heading,
            List<String> columns,
            List<List<String>> rows,
            int more,
            List<Subject> subjects) {
        public static Table of(String heading, List<String> columns, List<List<String>> rows) {
            int shown = Math.min(rows.size(), ROWS_MAX);
            return new Table(
                    heading, columns, rows.subList(0, shown), rows.size() - shown, List.of());
        }

        Table about(List<? extends Subject> all) {
            return new Table(heading, columns, rows, more, List.copyOf(all));
        }
    }
}
