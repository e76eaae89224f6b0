package dev.vitrine.ui.model;

import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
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
    public static final int ROWS_MAX = 2_000;

    /// A table of texts.
    ///
    /// @param columns the names of the columns, each after the sign of its [Column.Kind]
    /// @param rows one cell per column, at most [#ROWS_MAX] rows
    /// @param more the number of hidden rows
    /// @param tips explain the first rows; may be empty
    public record Table(
            String heading,
            List<String> columns,
            List<List<String>> rows,
            int more,
            List<String> tips) {
        public static Table of(String heading, List<String> columns, List<List<String>> rows) {
            int shown = Math.min(rows.size(), ROWS_MAX);
            return new Table(
                    heading, columns, rows.subList(0, shown), rows.size() - shown, List.of());
        }

        Table withTips(List<String> all) {
            return new Table(heading, columns, rows, more, all);
        }
    }

    public record Column(String name, Kind kind) {
        public enum Kind {
            /// Its sign is `#`.
            NUMBER,
            /// An offset in the partition that the row's first cell names. Its sign is `>`.
            OFFSET,
            /// The ids of brokers. Its sign is `@`.
            BROKERS,
            /// It has no sign.
            TEXT;

            public boolean isNumber() {
                return this == NUMBER || this == OFFSET;
            }
        }

        public static Column of(String declared) {
            return switch (declared.isEmpty() ? ' ' : declared.charAt(0)) {
                case '#' -> new Column(declared.substring(1), Kind.NUMBER);
                case '>' -> new Column(declared.substring(1), Kind.OFFSET);
                case '@' -> new Column(declared.substring(1), Kind.BROKERS);
                default -> new Column(declared, Kind.TEXT);
            };
        }
    }
}
