package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.log.Detail;
import dev.vitrine.ui.log.LogTrack;
import dev.vitrine.ui.log.OffsetWindow;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

/// Draws an empty place for each record that a follower lacks, and says how many these are.
record MissingRecords(LogSigns signs) {
    private static final double RADIUS = 5;
    private static final double EDGE = 1.5;

    /// How many records are shown as missing. A follower that is in sync and can fetch lacks
    /// records only for a moment, and has no sign.
    static long count(Replication replication, ReplicaView log) {
        StageOptions options = replication.content().options();
        PartitionView partition = replication.partition();
        boolean isShown =
                replication.content().showsSigns()
                        && options.explains(Term.FOLLOWER)
                        && replication.followers().contains(log.node())
                        && (!partition.isr().contains(log.node())
                                || replication.isStopped(log.node()));
        return isShown ? Math.max(0, partition.logEnd() - log.logEndOffset()) : 0;
    }

    void draw() {
        long count = count(signs.replication(), signs.log());
        if (count == 0) {
            return;
        }
        OffsetWindow window = signs.window();
        LogTrack track = signs.drawn().track();
        long from = signs.log().logEndOffset();
        // Truncated records keep their places.
        long to = signs.drawn().row().end() > from ? from : Math.min(from + count, window.to());
        if (window.detail() != Detail.BAR) {
            for (long offset = Math.max(from, window.from()); offset < to; offset++) {
                place(track.cell(offset));
            }
        }
        Box after = new Box(signs.end(), track.box().y(), 0, track.box().height());
        Box places = signs.cells(from, to).orElse(after);
        String text = say("%s behind", NumberFormats.grouped(count));
        Box box =
                signs.note(places, places.right(), text, Ink.DANGER_TEXT)
                        .map(places::union)
                        .orElse(places);
        track.signs().add(text);
        signs.sign(
                "behind",
                text,
                box,
                signs.meaning(Sign.BEHIND, Ink.DANGER_TEXT).at(from, from + count));
    }

    private void place(Box cell) {
        double radius = Math.min(RADIUS, cell.width() / 4);
        Tint edge = Tint.of(Ink.FAINT);
        signs.drawing()
                .add(new Shape.Plate(cell.inset(1), radius, null, edge, EDGE, Shape.Dash.DOTTED));
    }
}
