package dev.vitrine.picture.logs;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/// Helps with signs that span neighbouring cells of a log.
record CellSpans(LogRow row, LogTrack track) {
    /// The visible offsets of the log that match the predicate, as ranges. No range crosses a break
    /// between segments.
    List<Range> where(LongPredicate has) {
        OffsetWindow window = track.window();
        List<Range> spans = new ArrayList<>();
        for (long at = window.from(); at < Math.min(window.to(), row.log().logEndOffset()); at++) {
            if (has.test(at)) {
                boolean goesOn =
                        !spans.isEmpty()
                                && spans.getLast().to() == at
                                && !window.breaks().contains(at);
                spans.add(new Range(goesOn ? spans.removeLast().from() : at, at + 1));
            }
        }
        return spans;
    }

    Box box(Range span) {
        return track.cell(span.from()).union(track.cell(span.to() - 1));
    }

    /// The first of some texts that fits into a width; empty if none does.
    String fitting(List<String> texts, TextStyle style, double width) {
        return texts.stream()
                .filter(text -> track.drawing().width(text, style) <= width)
                .findFirst()
                .orElse("");
    }

    /// Adds the element of a sign.
    void addSign(Sign sign, Range span, String text, Box box, Colour colour) {
        ReplicaView log = row.log();
        Subject replica = new Subject.OfReplica(log.id().topic(), log.id().partition(), log.node());
        SignMeaning meaning = SignMeaning.of(sign, colour, replica).at(span.from(), span.to());
        track.drawing().sign(row.id(sign.word()) + "-" + span.from(), text, box, meaning);
    }
}
