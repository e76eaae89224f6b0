package dev.vitrine.picture.details.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.logs.RecordState;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.RecordRow;

/// Describes the cells of one replica for the mouse and for screen readers.
record CellElements(DrawingBuilder drawing, LogRow row, RecordFateText fates) {
    void add(Cell cell, Box box) {
        if (cell.state() == RecordState.DELETED) {
            return;
        }
        int node = row.log().node();
        Ghost ghost = cell.ghost();
        RecordRow record = cell.record();
        StringBuilder tip =
                new StringBuilder(
                        say("Offset %s on broker %s", NumberFormats.grouped(cell.offset()), node));
        tip.append(ghost == null ? inTheLog(cell) : truncated(cell, ghost));
        String id = ghost == null ? "cell-" + node : "ghost-" + node + "-" + ghost.atMs();
        drawing.add(
                new DrawnElement(
                                id + "-" + cell.offset(),
                                DrawnElement.Role.RECORD,
                                record == null ? "" : record.key(),
                                cell.isDuplicate() ? "DUPLICATE" : cell.state().name(),
                                tip.toString(),
                                box)
                        .with(RecordLink.of(row.log(), cell)));
    }

    private String inTheLog(Cell cell) {
        ReplicaView log = row.log();
        String what =
                switch (cell.state()) {
                    // In a log with transactions, "committed" would suggest the outcome of a
                    // transaction.
                    case COMMITTED ->
                            say(
                                    log.transactions().isEmpty()
                                            ? "committed: on all in-sync replicas"
                                            : "on all in-sync replicas");
                    case UNCOMMITTED -> say("not committed yet: not on all in-sync replicas");
                    case DIVERGED -> say("not in the leader's log, will be cut off");
                    case LOST -> say("acknowledged, LOST: not in the leader's log");
                    case TRUNCATED, DELETED -> throw new IllegalArgumentException("not in the log");
                };
        StringBuilder tip = new StringBuilder("\n");
        tip.append(say("leader epoch %s", log.epochAt(cell.offset()))).append(", ").append(what);
        boolean isDown = row.role() == ReplicaRole.GONE;
        if (cell.record() != null) {
            tip.append('\n').append(fates.text(cell.record()));
            tip.append(cell.part() == TransactionPart.NONE ? "" : "\n" + cell.part().text());
            tip.append(isDown ? "\n" + say("read before the broker went down") : "");
        } else if (isDown) {
            tip.append("\n" + say("unknown record: it was not read before the broker went down"));
        }
        return tip.toString();
    }

    private String truncated(Cell cell, Ghost ghost) {
        boolean lost = cell.state() == RecordState.LOST;
        return ", "
                + say("leader epoch %s", ghost.epochAt(cell.offset()))
                + "\n"
                + say(lost ? "acknowledged, then cut off: LOST" : "cut off")
                + (cell.record() == null ? "" : "\n" + fates.text(cell.record()));
    }
}
