package dev.vitrine.picture.frames.grid;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.Placer;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.List;

/// Writes the offsets of a leader's log in a tall row.
record RowOffsets(GridScene scene, Placer placer, LogDrawing drawn) {
    private static final double AIR = 5;

    private static SignMeaning offsetsOf(ReplicaView log, Ink ink) {
        Subject replica = new Subject.OfReplica(log.id().topic(), log.id().partition(), log.node());
        return SignMeaning.of(Sign.OFFSETS, ink, replica);
    }

    /// Above the last record. Without it, logs of different lengths would look alike.
    void last(Box line) {
        ReplicaView log = drawn.row().log();
        OffsetWindow window = drawn.track().window();
        Tint on = drawn.track().on();
        long last = Math.min(window.to(), log.logEndOffset()) - 1;
        SignMeaning meaning = offsetsOf(log, Ink.MUTED);
        boolean isNamed = scene.isNamed(meaning);
        if (last >= window.from()
                && scene.explains(Term.OFFSET)
                && (isNamed || window.from() > 0)) {
            String text = grouped(last);
            double x =
                    window.x(last)
                            + (window.cellWidth()
                                            - drawn.track().drawing().width(text, TextStyle.BODY))
                                    / 2;
            placer.add(
                    Note.of(
                                    "offsets-" + log.id() + "@" + log.node(),
                                    Note.Look.QUIET,
                                    meaning,
                                    say("offset %s", text),
                                    text)
                            .named(isNamed),
                    // Above another cell it would be that one's offset.
                    List.of(
                            isNamed
                                    ? new Place(line, x, on)
                                    : Place.around(
                                            window.x(last) + window.cellWidth() / 2, line, on)));
        }
    }

    /// Below each record of the leader, or only below the last one if the numbers are too wide.
    void below(Box line) {
        OffsetWindow window = drawn.track().window();
        ReplicaView log = drawn.row().log();
        long end = Math.min(window.to(), log.logEndOffset());
        if (end <= window.from() || !scene.explains(Term.OFFSET)) {
            return;
        }
        double widest = drawn.track().drawing().width(grouped(end - 1), TextStyle.MONO);
        long from = widest + AIR <= window.pitch() ? window.from() : end - 1;
        List<Box> boxes = new ArrayList<>();
        for (long offset = from; offset < end; offset++) {
            String text = grouped(offset);
            double width = drawn.track().drawing().width(text, TextStyle.MONO);
            double x = drawn.track().cell(offset).centreX() - width / 2;
            // The wire to the readers begins behind the last cell.
            x = Math.max(line.x(), Math.min(x, drawn.track().cell(offset).right() - width));
            drawn.track()
                    .drawing()
                    .label(x, line.centreY(), text, TextStyle.MONO, Ink.MUTED, drawn.track().on());
            boxes.add(new Box(x, line.y(), width, line.height()));
        }
        Box all = Box.union(boxes);
        placer.taken().reserve(all);
        SignMeaning meaning = offsetsOf(log, Ink.ACCENT);
        if (scene.isNamed(meaning)) {
            Box last = drawn.track().cell(end - 1);
            Box box = all.union(new Box(last.x(), line.y(), last.width(), line.height()));
            drawn.track().drawing().sign(drawn.row().id("offsets"), "", box, meaning);
        }
    }

    /// The cells have the numbers already, so a text needs only something to refer to.
    void atCells() {
        OffsetWindow window = drawn.track().window();
        long end = Math.min(window.to(), drawn.row().log().logEndOffset());
        SignMeaning meaning = offsetsOf(drawn.row().log(), Ink.ACCENT);
        if (end > window.from() && scene.isNamed(meaning)) {
            Box all = drawn.track().cell(window.from()).union(drawn.track().cell(end - 1));
            drawn.track().drawing().sign(drawn.row().id("offsets"), "", all, meaning);
        }
    }
}
