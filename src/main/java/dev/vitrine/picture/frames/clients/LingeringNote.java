package dev.vitrine.picture.frames.clients;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.picture.shapes.NumberFormats.kilobytes;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.BatchSettings;
import dev.vitrine.engine.event.Event.LingeringBatch;
import dev.vitrine.engine.event.Event.SentRecord;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Batching;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.logs.StoredBatch;
import dev.vitrine.picture.scene.Durations;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;

/// A note that shows a producer's open batch: its records, its free slots, and a clock for
/// `linger.ms`. Of several batches it shows the one that is sent first. The note keeps its height
/// while the batch comes and goes. A still picture shows the limit instead of the remaining time.
record LingeringNote(NoteOnCard note, Colour colour) {
    private static final double CELL = 30;
    private static final double PITCH_MIN = 38;
    private static final double PITCH_MAX = 56;
    private static final double GAP = 3;
    private static final double SPACING = 4;
    private static final double RADIUS = 5;
    private static final double PEN = 1.5;

    private static final double CLOCK_RADIUS = 12;
    private static final double CLOCK_PEN = 4;
    private static final double CLOCK_ROOM = 38;

    /// The number of line segments that approximate a full circle.
    private static final int CLOCK_PIECES = 40;

    /// The fraction of the time that the clock shows as remaining in a still picture.
    private static final double STILL_LEFT = 0.7;

    private static final long SECOND_MS = 1_000;

    List<CardPart> parts() {
        Batching batching = note.client().delivery().batching();
        List<CardPart> lines = new ArrayList<>();
        if (batching.lingering().isEmpty()) {
            lines.add(line(say("Its next batch"), TextStyle.NAME, Colour.TEXT));
            lines.add(new Places(List.of(), 0, 0, 0, colour));
            lines.add(line(say("empty"), TextStyle.STRONG, Colour.MUTED));
            lines.add(new CardPart.Space(CardPart.Line.HEIGHT));
        } else {
            LingeringBatch batch = batching.lingering().getFirst();
            String bytes = say("%s of %s", kilobytes(batch.bytes()), kilobytes(size()));
            lines.add(
                    new CardPart.Line(
                            List.of(
                                    new CardPart.Span(
                                            say("Its next batch"), TextStyle.NAME, Colour.TEXT),
                                    new CardPart.Span(bytes, TextStyle.BODY, Colour.MUTED))));
            lines.add(places(batch));
            lines.add(line(notSent(batching), TextStyle.STRONG, Colour.TEXT));
            lines.add(line(leaves(batch), TextStyle.STRONG, colour));
        }
        return note.of(Sign.LINGERING, colour, lines);
    }

    private static CardPart line(String text, TextStyle style, Colour itsColour) {
        return CardPart.Line.of(text, style, itsColour);
    }

    private long size() {
        return new BatchSettings(note.client().settings()).size();
    }

    private static String notSent(Batching batching) {
        String records = grouped(batching.lingeringRecords());
        return batching.lingering().size() == 1
                ? say("%s {record|records} pending", records)
                : say("%s pending in %s batches", records, batching.lingering().size());
    }

    private String leaves(LingeringBatch batch) {
        return note.scene().isStill()
                ? say("leaves when full, or after %s", Durations.of(limitMs(batch)))
                : say("leaves when full, or in %s", running(leftMs(batch)));
    }

    private static long limitMs(LingeringBatch batch) {
        return Math.max(1, batch.leavesAtMs() - batch.beganAtMs());
    }

    private long leftMs(LingeringBatch batch) {
        return Math.clamp(batch.leavesAtMs() - note.scene().nowMs(), 0, limitMs(batch));
    }

    private static String running(long ms) {
        return ms < SECOND_MS ? say("%s ms", ms) : NumberFormats.duration(ms);
    }

    private Places places(LingeringBatch batch) {
        int fitting = (int) Math.max(2, room(CardNote.inner(note.width())) / PITCH_MIN);
        long each =
                Math.max(
                        1,
                        (batch.bytes() - StoredBatch.HEADER_BYTES) / Math.max(1, batch.records()));
        long free = Math.max(0, (size() - batch.bytes()) / each);
        boolean fitsWhole = batch.records() + free <= fitting;
        double left = note.scene().isStill() ? STILL_LEFT : (double) leftMs(batch) / limitMs(batch);
        return new Places(
                fitsWhole ? cells(batch.records()) : List.of(),
                batch.records(),
                free,
                left,
                colour);
    }

    /// The names of the newest records.
    private List<String> cells(int named) {
        List<String> cells = new ArrayList<>();
        // With several partitions, the stage does not know which batch a record is in.
        TopicView topic = note.scene().snapshot().topic(note.client().topic());
        List<SentRecord> newest =
                topic != null && topic.partitions().size() == 1
                        ? note.client().delivery().newest()
                        : List.of();
        for (int i = newest.size() - named; i < newest.size(); i++) {
            cells.add(i < 0 ? "" : RecordText.onCell(newest.get(i)));
        }
        return cells;
    }

    private static double room(double width) {
        return width - CLOCK_ROOM - GAP;
    }

    /// The frame of the batch, and the clock beside it.
    ///
    /// @param cells the names of the records; empty if the slots are too narrow for names
    /// @param free how many more records of their size fit
    /// @param left the remaining fraction of `linger.ms`
    private record Places(List<String> cells, int records, long free, double left, Colour colour)
            implements CardPart {
        @Override
        public double height() {
            return CELL + 2 * (GAP + SPACING);
        }

        @Override
        public String text() {
            return cells.isEmpty() && free > 0
                    ? say("room for %s more", grouped(free))
                    : String.join(", ", cells);
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {
            double room = room(area.width());
            double pitch = Math.min(PITCH_MAX, Math.floor(room / Math.max(1, records + free)));
            double width = cells.isEmpty() ? room : pitch * (records + free);
            Box frame = new Box(area.x(), area.y() + SPACING, width + GAP, CELL + 2 * GAP);
            Paint card = Paint.of(Colour.CARD);
            drawing.add(
                    new Shape.Plate(
                            frame, RADIUS + GAP, card, Paint.of(colour), PEN, Shape.Dash.SOLID));
            double x = frame.x() + GAP;
            for (String text : cells) {
                record(drawing, new Box(x, frame.y() + GAP, pitch - GAP, CELL), text);
                x += pitch;
            }
            if (cells.isEmpty()) {
                toScale(drawing, frame.inset(GAP));
            } else {
                for (int i = 0; i < free; i++) {
                    freePlace(drawing, new Box(x + i * pitch, frame.y() + GAP, pitch - GAP, CELL));
                }
            }
            clock(drawing, area.right() - CLOCK_RADIUS - CLOCK_PEN, area.centreY(), ground);
        }

        /// One bar for all records, as wide as their share of the batch.
        private void toScale(DrawingBuilder drawing, Box all) {
            double used = 0;
            if (records > 0) {
                double width = Math.max(GAP, Math.rint(all.width() * records / (records + free)));
                String count = grouped(records);
                boolean fits = drawing.width(count, TextStyle.STRONG) <= width - 2;
                record(drawing, new Box(all.x(), all.y(), width, CELL), fits ? count : "");
                used = width + GAP;
            }
            if (used < all.width()) {
                Box rest = new Box(all.x() + used, all.y(), all.width() - used, CELL);
                freePlace(drawing, rest);
                if (free > 0 && drawing.width(text(), TextStyle.BODY) + SPACING <= rest.width()) {
                    drawing.labelCentred(
                            rest.centreX(),
                            rest.centreY(),
                            text(),
                            TextStyle.BODY,
                            Paint.of(Colour.MUTED),
                            Paint.of(Colour.CARD));
                }
            }
        }

        private static void freePlace(DrawingBuilder drawing, Box box) {
            drawing.add(
                    new Shape.Plate(
                            box,
                            RADIUS,
                            Paint.of(Colour.CARD),
                            Paint.of(Colour.FAINT),
                            1,
                            Shape.Dash.DASHED));
        }

        /// Draws a record, paler than in a log because it is not stored yet.
        private void record(DrawingBuilder drawing, Box box, String text) {
            Paint fill = Paint.mix(colour, 0.2, Colour.CARD);
            drawing.add(new Shape.Plate(box, RADIUS, fill, Paint.of(colour), 1, Shape.Dash.SOLID));
            String shown = drawing.fit(text, box.width() - 2, TextStyle.STRONG);
            if (!shown.isEmpty()) {
                drawing.labelCentred(
                        box.centreX(),
                        box.centreY(),
                        shown,
                        TextStyle.STRONG,
                        Paint.of(Colour.TEXT),
                        fill);
            }
        }

        private void clock(DrawingBuilder drawing, double x, double y, Paint ground) {
            Paint track = Paint.mix(colour, 0.2, Colour.CARD);
            drawing.add(new Shape.Ring(x, y, CLOCK_RADIUS, CLOCK_PEN, track, ground));
            int pieces = (int) Math.ceil(left * CLOCK_PIECES);
            List<Double> xs = new ArrayList<>();
            List<Double> ys = new ArrayList<>();
            for (int i = 0; i <= pieces && pieces > 0; i++) {
                double angle = 2 * Math.PI * left * i / pieces;
                xs.add(x + CLOCK_RADIUS * Math.sin(angle));
                ys.add(y - CLOCK_RADIUS * Math.cos(angle));
            }
            if (pieces > 0) {
                drawing.add(new Shape.Path(xs, ys, CLOCK_PEN, Paint.of(colour), Shape.Dash.SOLID));
            }
        }
    }
}
