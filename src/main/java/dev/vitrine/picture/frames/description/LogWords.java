package dev.vitrine.picture.frames.description;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.frames.parts.StageLogs;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.RecordState;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.logs.Truncation;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Describes as text the information that the cells of one log show graphically: its offsets, and
/// the states and contents of its records.
record LogWords(LogRow row, List<Cell> cells) {
    /// The pitch of a cell with a name.
    private static final double PITCH = 44;

    /// @param shown the offsets that have a cell; null for a row without cells
    static LogWords of(
            StageLogs logs,
            NodeView node,
            PartitionView partition,
            ReplicaView log,
            @Nullable Range shown) {
        Range offsets = shown == null ? new Range(log.logEndOffset(), log.logEndOffset()) : shown;
        OffsetWindow window = new OffsetWindow(0, PITCH, offsets.from(), (int) offsets.size());
        LogRow row = logs.briefRow(node, partition, log, window);
        List<Cell> cells =
                new ArrayList<>(
                        row.cells(window).stream().filter(each -> each.ghost() == null).toList());
        for (Truncation cut : row.truncations()) {
            row.cells(new OffsetWindow(0, PITCH, cut.place(), window.columns())).stream()
                    .filter(each -> each.ghost() != null)
                    .forEach(cells::add);
        }
        return new LogWords(row, cells);
    }

    String offsets() {
        Range all = new Range(row.log().logStartOffset(), row.log().logEndOffset());
        return all.size() == 0 ? say("no records") : Clause.named(List.of(all));
    }

    /// The log's signs, followed by a clause for each cell state that no sign reports.
    List<Clause> withStates(List<Clause> signs) {

        List<Range> told =
                signs.stream()
                        .filter(each -> each.has(SignTrait.SAYS_RECORD_STATE))
                        .flatMap(each -> Stream.ofNullable(each.offsets()))
                        .toList();
        Stream<Clause> states =
                cells.stream()
                        .filter(each ->
                                each.state() != RecordState.COMMITTED
                                        && !Range.contains(told, each.offset()))
                        .map(each -> at(each, each.state().text()));
        return Stream.concat(
                        signs.stream().map(this::limitedToLogEnd).map(this::withFormerRecords),
                        states)
                .toList();
    }

    /// Prefixes a clause about truncated records with "former records", because other records may
    /// have their offsets by now.
    private Clause withFormerRecords(Clause clause) {
        Range at = clause.offsets();
        boolean isOfFormer =
                at != null
                        && (clause.sign() == Sign.DELETED || clause.sign() == Sign.UNACKNOWLEDGED)
                        && row.truncations().stream()
                                .anyMatch(cut -> cut.ghost().range().overlaps(at));
        return isOfFormer ? clause.withText(say("former records, %s", clause.text())) : clause;
    }

    /// Limits the active segment's offsets to the log end, because its box reaches beyond the last
    /// record.
    private Clause limitedToLogEnd(Clause clause) {
        Range at = clause.offsets();
        return at == null || clause.sign() != Sign.ACTIVE_SEGMENT
                ? clause
                : new Clause(
                        clause.about(),
                        clause.sign(),
                        clause.text(),
                        new Range(at.from(), Math.max(at.from(), row.log().logEndOffset())),
                        clause.staysApart());
    }

    /// Whether records before the first cell are left out, with their signs.
    boolean hasOlder() {
        return !cells.isEmpty() && cells.getFirst().offset() > row.log().logStartOffset();
    }

    /// The cells whose record is known.
    List<Cell> known() {
        return cells.stream()
                .filter(cell -> cell.state() != RecordState.DELETED && cell.record() != null)
                .toList();
    }

    /// The text for one of the [#known] cells, such as `3 key Ann, “pizza”`.
    String cellText(Cell cell) {
        String words =
                cell.offset()
                        + " "
                        + content(Objects.requireNonNull(cell.record()), cell.isTombstone());
        return cell.ghost() == null ? words : say("formerly %s", words);
    }

    static Clause at(Cell cell, String text) {
        return new Clause(List.of(), text, new Range(cell.offset(), cell.offset() + 1));
    }

    private String content(RecordRow record, boolean isTombstone) {
        if (record.control() != null) {
            return say("marker");
        }
        boolean hasKey = RecordText.hasKey(record);
        String value =
                isTombstone && row.isCompacted()
                        ? say("no value (a tombstone)")
                        : hasKey ? RecordText.belowKey(record) : RecordText.withoutFilling(record);
        String quoted =
                value.isEmpty() || isTombstone ? value : say("“%s”", RecordText.brief(value));
        return hasKey
                ? Sentences.joined(
                        List.of(say("key %s", RecordText.brief(record.key())), quoted), ", ")
                : value.isEmpty() ? RecordText.onCell(record) : quoted;
    }
}
