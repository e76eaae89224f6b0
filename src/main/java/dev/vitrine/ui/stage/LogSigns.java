package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.log.Detail;
import dev.vitrine.ui.log.LogDrawing;
import dev.vitrine.ui.log.OffsetWindow;
import dev.vitrine.ui.theme.Ink;

import java.util.Optional;

/// Draws the signs of replication at one replica's log. It comes last in a row, and takes the room
/// that is still free.
///
/// @param room the row, with the header of its card if that names the row
record LogSigns(Replication replication, LogDrawing drawn, FreeRoom room) {
    static final TextStyle STYLE = TextStyle.STRONG;

    /// How far the words of a card's only row may reach into its header and its foot.
    private static final double HEADER = 28;

    private static final double FOOT = 6;

    /// Keeps two labels on one line from reading as one.
    private static final double AIR = 14;

    static void draw(StageContent content, PartitionView partition, LogDrawing drawn, Box band) {
        Detail detail = drawn.track().window().detail();
        if (detail != Detail.NAMED && !content.options().isLesson()) {
            return;
        }
        double above = content.isNamedInHeader() ? HEADER : 0;
        double below = content.partitions().size() == 1 ? FOOT : 0;
        Box area = new Box(band.x(), band.y() - above, band.width(), band.height() + above + below);
        FreeRoom room = new FreeRoom(drawn.track().drawing(), area);
        LogSigns signs = new LogSigns(new Replication(content, partition), drawn, room);
        new MissingRecords(signs).draw();
        if (detail == Detail.NAMED) {
            if (content.options().coloursEpochs() && partition.replicas().size() > 1) {
                new EpochBands(signs).draw();
            }
            new DroppedRecords(signs).draw();
            new LostPlaces(signs).draw();
            new FramedRecords(signs).draw();
        }
        new BadRecordFrame(signs).draw();
        // In several logs that grow the names would come and go. The legend explains the line.
        if (!content.isExplored() || content.partitions().size() == 1) {
            new MarkLines(signs).draw();
        }
        signs.inSync();
    }

    /// Says what the frame around the row means.
    private void inSync() {
        if (InSyncFrame.isAroundRow(replication, log().node())) {
            String text = isLeader() ? replication.inSyncText() : say("in sync");
            Box cells = drawn.track().box();
            double width = drawing().width(text, STYLE);
            double top = cells.centreY() - STYLE.height() / 2;
            Box withAir = new Box(cells.right() - width - AIR, top, width + AIR, STYLE.height());
            room.above(withAir)
                    .map(at -> new Box(at.x() + AIR, at.y(), width, at.height()))
                    .ifPresent(box -> write(box, text, replication.inSyncTextInk()));
        }
    }

    DrawingBuilder drawing() {
        return room.drawing();
    }

    ReplicaView log() {
        return drawn.row().log();
    }

    OffsetWindow window() {
        return drawn.track().window();
    }

    boolean isLeader() {
        return replication.partition().leader() == log().node();
    }

    /// The box around the visible cells of some columns; empty if none is visible.
    ///
    /// @param to exclusive
    Optional<Box> cells(long from, long to) {
        long first = Math.max(from, window().from());
        long last = Math.min(to, window().to()) - 1;
        return first > last
                ? Optional.empty()
                : Optional.of(drawn.track().cell(first).union(drawn.track().cell(last)));
    }

    /// The right end of the row's last cell.
    double end() {
        return window().x(Math.clamp(drawn.row().end(), window().from(), window().to()));
    }

    /// Writes words beside some cells, if there is room.
    ///
    /// @param end the right end of all cells of the row
    Optional<Box> note(Box cells, double end, String text, Ink ink) {
        Optional<Box> box = room.beside(cells, end, drawing().width(text, STYLE), STYLE.height());
        box.ifPresent(at -> write(at, text, ink));
        return box;
    }

    void write(Box box, String text, Ink ink) {
        drawing().label(box.x(), box.centreY(), text, STYLE, ink, drawn.track().on());
    }

    SignMeaning meaning(Sign sign, Ink ink) {
        return SignMeaning.of(sign, ink, replication.replica(log().node()));
    }

    void sign(String what, String text, Box box, SignMeaning meaning) {
        drawing().sign(drawn.row().id(what), text, box, meaning);
    }
}
