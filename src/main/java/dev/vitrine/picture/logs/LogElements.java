package dev.vitrine.picture.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.RecordRow;

/// Adds the elements of a log, for the mouse and for screen readers: one for each cell and each
/// mark. Also draws the number of older records that have no cell.
public record LogElements(LogDrawing drawn) {
    /// @param isExplored whether a click on a truncated record opens that record, and not its
    ///   offset
    public void add(boolean isExplored) {
        addCells(isExplored);
        older();
        ReplicaView log = drawn.row().log();
        Box high = drawn.line(LogMark.HIGH_WATERMARK);
        if (high != null) {
            String text = say("high watermark %s", NumberFormats.grouped(log.highWatermark()));
            String tip = say("%s: every in-sync replica has the records before it", text);
            add("high-watermark", text, tip, high);
        }
        Box stable = drawn.line(LogMark.LAST_STABLE_OFFSET);
        if (stable != null) {
            String text =
                    say("last stable offset %s", NumberFormats.grouped(log.lastStableOffset()));
            String tip =
                    say(
                            "%s: a transaction is open from here on. Consumers with"
                                    + " read_committed wait.",
                            text);
            add("last-stable-offset", text, tip, stable);
        }
    }

    /// Adds elements only for the cells, named or not.
    public void addCells(boolean isExplored) {
        drawn.eachCell((cell, box) -> cell(cell, box, isExplored));
    }

    /// Adds elements for small cells. They have no names, and only handle clicks.
    public void addLinks() {
        ReplicaView log = drawn.row().log();
        Subject replica = new Subject.OfReplica(log.id().topic(), log.id().partition(), log.node());
        String prefix = drawn.row().id("square") + "-";
        String tip = say("A record of %s. Click it to see it.", log.id());
        drawn.eachCell((cell, box) -> {
            if (cell.state() != RecordState.DELETED) {
                String id = prefix + cell.offset() + (cell.ghost() == null ? "" : "-cut");
                drawn.track()
                        .drawing()
                        .add(
                                new DrawnElement(
                                                id,
                                                DrawnElement.Role.READING,
                                                "",
                                                "",
                                                tip,
                                                box,
                                                replica)
                                        .with(RecordLink.of(log, cell)));
            }
        });
    }

    public void add(String what, String text, String tip, Box box) {
        String id = drawn.row().id(what);
        drawn.track()
                .drawing()
                .add(new DrawnElement(id, DrawnElement.Role.READING, text, "", tip, box));
    }

    private void cell(Cell cell, Box box, boolean isExplored) {
        ReplicaView log = drawn.row().log();
        RecordRow record = cell.record();
        Meaning meaning = meaning(cell);
        Subject replica = new Subject.OfReplica(log.id().topic(), log.id().partition(), log.node());
        String tip = say("%s, offset %s", log.id(), NumberFormats.grouped(cell.offset()));
        tip += record == null ? "" : "\n" + RecordText.inTip(record);
        tip += meaning.text.isEmpty() ? "" : "\n" + meaning.text;
        tip += cell.part() == TransactionPart.NONE ? "" : "\n" + cell.part().text();
        // An offset does not identify a truncated record, because another record may have it now.
        DrawnElement.Value value =
                isExplored && cell.ghost() != null
                        ? RecordLink.of(log, cell)
                        : SignMeaning.of(Sign.RECORDS, Colour.hueText(cell.hue()), replica)
                                .at(cell.offset(), cell.offset() + 1);
        drawn.track()
                .drawing()
                .add(
                        new DrawnElement(
                                        drawn.row().id(cell.ghost() == null ? "cell" : "cut")
                                                + "-"
                                                + cell.offset(),
                                        DrawnElement.Role.RECORD,
                                        cell.text(),
                                        meaning.state,
                                        tip,
                                        box,
                                        replica)
                                .with(value));
    }

    /// The state of a cell's element, and a line for its tooltip.
    private record Meaning(String state, String text) {}

    private Meaning meaning(Cell cell) {
        String state = cell.state().name();
        return switch (cell.state()) {
            case COMMITTED ->
                    switch (drawn.row().role()) {
                        case GONE -> new Meaning("OFFLINE", say("on a broker that is down"));
                        case OUT_OF_SYNC ->
                                new Meaning("OUT_OF_SYNC", say("on a replica that is not in sync"));
                        case LEADER, IN_SYNC ->
                                new Meaning(cell.isTombstone() ? "TOMBSTONE" : state, "");
                    };
            case UNCOMMITTED, DIVERGED, LOST, TRUNCATED, DELETED ->
                    new Meaning(state, cell.state().text());
        };
    }

    /// Draws the number of older records that have no cell.
    private void older() {
        LogTrack track = drawn.track();
        ReplicaView log = drawn.row().log();
        long older = track.window().from() - log.logStartOffset();
        if (older <= 0) {
            return;
        }
        // A compacted log has fewer records than offsets.
        boolean isCounted = log.compactedTo() <= log.logStartOffset();
        String brief = say("%s older", "").strip();
        String whole = isCounted ? say("%s older", NumberFormats.grouped(older)) : brief;
        Box all = track.box();
        double room = track.window().x() - all.x() - Detail.NAMED.gap();
        String text = track.drawing().width(whole, TextStyle.SMALL) <= room ? whole : brief;
        Colour colour = drawn.row().role() == ReplicaRole.GONE ? Colour.DEAD_TEXT : Colour.MUTED;
        double end =
                track.drawing()
                        .label(all.x(), all.centreY(), text, TextStyle.SMALL, colour, track.on());
        Box box = new Box(all.x(), all.y(), end - all.x(), all.height());
        add("older", text, say("%s records are not drawn", whole), box);
    }
}
