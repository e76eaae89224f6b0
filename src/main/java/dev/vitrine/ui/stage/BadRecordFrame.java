package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.Detail;
import dev.vitrine.ui.log.LogTrack;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.List;
import java.util.Objects;

/// Frames the record at a group's committed offset on which a consumer has failed, while a text
/// refers to the failure in this partition. Unlike [BadRecordWords] it fits into a low row.
record BadRecordFrame(LogSigns signs) {
    private static final double EDGE = 4;
    private static final double RADIUS = 6;
    private static final Ink INK = Ink.DANGER_TEXT;

    void draw() {
        StageContent content = signs.replication().content();
        boolean isNamed =
                content.options().references().stream()
                        .anyMatch(each ->
                                each.sign() == Sign.FAILURE
                                        && each.subjects().contains(signs.replication().subject()));
        if (isNamed && signs.isLeader()) {
            List<Cell> cells = signs.drawn().row().cells(signs.window());
            for (GroupView group : content.groups()) {
                cells.stream()
                        .filter(cell -> blocks(cell, group))
                        .findFirst()
                        .ifPresent(cell -> frame(cell, group));
            }
        }
    }

    /// Small cells have no record. For them only the group's place is known.
    private boolean blocks(Cell cell, GroupView group) {
        return group.lags().stream()
                        .anyMatch(lag ->
                                lag.id().equals(signs.log().id())
                                        && lag.committed() == cell.offset())
                && signs.replication().content().snapshot().clients().stream()
                        .filter(client -> client.group().equals(group.name()))
                        .filter(client ->
                                Objects.equals(client.exception(), FailureNote.PROCESSING))
                        .anyMatch(client ->
                                cell.record() == null || BadRecordWords.failsOn(client, cell));
    }

    private void frame(Cell cell, GroupView group) {
        long offset = cell.offset();
        // One record is too narrow to be seen in a bar, so the whole bar gets the frame.
        LogTrack track = signs.drawn().track();
        Box place = signs.window().detail() == Detail.BAR ? track.box() : track.cell(offset);
        String stuck = say("stuck at offset %s", offset);
        String text = cell.record() == null ? stuck : say("offset %s: bad record", offset);
        Box box =
                signs.note(place, signs.end(), text, INK)
                        .or(() -> signs.note(place, signs.end(), stuck, INK))
                        .filter(_ -> cell.record() == null)
                        .map(place::union)
                        .orElse(place)
                        .inset(-EDGE);
        signs.drawing()
                .add(
                        new Shape.Plate(
                                place.inset(-1),
                                RADIUS,
                                null,
                                Tint.of(Ink.DANGER),
                                EDGE,
                                Shape.Dash.SOLID));
        Subject replica = signs.replication().replica(signs.log().node());
        SignMeaning lag = SignMeaning.of(Sign.LAG, INK, new Subject.OfGroup(group.name()), replica);
        if (signs.replication().content().options().refersTo(lag)) {
            // A low row has no bracket, so the records that wait stand for the lag.
            long end = signs.log().highWatermark();
            Box waiting = signs.cells(offset, end).map(box::union).orElse(box);
            signs.sign("stuck-lag-" + group.name(), say("%s waiting", end - offset), waiting, lag);
        }
        // A low row has no flag, so the frame also stands for the committed offset.
        for (Sign sign : List.of(Sign.COMMITTED, Sign.FAILURE)) {
            SignMeaning meaning =
                    SignMeaning.of(sign, INK, new Subject.OfGroup(group.name()), replica);
            signs.sign(
                    "stuck-" + sign.word() + "-" + group.name(),
                    text,
                    box,
                    meaning.at(offset, offset + 1));
        }
    }
}
