package dev.vitrine.picture.frames.wires;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Delivery;
import dev.vitrine.picture.frames.parts.RecordStrip;
import dev.vitrine.picture.frames.parts.WrappedPill;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.scene.Exchange;
import dev.vitrine.picture.scene.Exchange.Kind;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Draws an [Exchange] on a horizontal part of the producer's wire.
///
/// ```text
///      sent again
///   ──── Fay ──|····    the request, and a barrier if it does not arrive
///    ◄─|─ stored ───    the answer, and a barrier if it does not arrive
///     answer lost       what the barrier does
/// ```
final class ExchangeLane {
    /// The width of the curve in which the wire reaches the lane. `END_BEND` is the curve at the
    /// broker.
    private static final double BEND = 22;

    private static final double END_BEND = 14;
    private static final double SPACING = 3;

    /// The gap between the wire and the labels, if the lane has no cells.
    private static final double CLEAR = 7;

    /// The width left of an answer for its arrowhead or its barrier.
    private static final double TIP = 14;

    private static final double REQUEST_BAR = 32;
    private static final double ANSWER_BAR = 24;

    /// From the barrier of a request to the end of the lane.
    private static final double AFTER_BAR = 16;

    private final Exchange exchange;
    private final int hue;
    private final double left;
    private final double right;
    private final Box card;
    private final @Nullable RecordStrip cells;
    private final WrappedPill again;
    private final WrappedPill answer;
    private final WrappedPill barrier;

    /// @param left the right edge of the producers' cards
    /// @param right the left edge of the brokers' cards
    /// @param card the bounds of the card of the exchange's broker
    ExchangeLane(
            DrawingBuilder measure,
            StageScene scene,
            Exchange exchange,
            double left,
            double right,
            Box card) {
        this.exchange = exchange;
        this.hue = exchange.partitions().stream().mapToInt(scene::hue).findFirst().orElse(0);
        this.left = left;
        this.card = card;
        this.right = right - END_BEND;
        double room = this.right - left - SPACING;
        Delivery delivery = exchange.producer().delivery();
        List<String> names = delivery.first().stream().map(RecordText::onCell).toList();
        double forCells = room - BEND - (exchange.kind().stopsRequest() ? AFTER_BAR + CLEAR : 0);
        RecordStrip strip =
                exchange.showsRecords(scene)
                        ? RecordStrip.of(measure, names, delivery.records(), forCells)
                        : null;
        this.cells = strip != null && strip.width() <= forCells + BEND ? strip : null;
        this.again = WrappedPill.of(measure, exchange.request(), room);
        String words = exchange.answer(scene);
        WrappedPill besideBend = WrappedPill.of(measure, words, room - TIP - BEND / 2);
        this.answer =
                besideBend.isShown() ? besideBend : WrappedPill.of(measure, words, room - TIP);
        this.barrier = WrappedPill.of(measure, exchange.barrier(scene), room);
    }

    Exchange exchange() {
        return exchange;
    }

    /// The distance from the wire to the top of the signs.
    double above() {
        return half() + again.height();
    }

    /// The distance from the wire to the bottom of the signs.
    double below() {
        return half() + answerHeight() + barrier.height();
    }

    private double half() {
        if (exchange.kind().stopsRequest()) {
            return REQUEST_BAR / 2 + SPACING;
        }
        return cells == null ? CLEAR : RecordStrip.HEIGHT / 2 + SPACING;
    }

    private double answerHeight() {
        return exchange.kind().stopsAnswer()
                ? Math.max(ANSWER_BAR, answer.height()) + SPACING
                : answer.height();
    }

    private double centre() {
        return (left + BEND + right) / 2;
    }

    /// The horizontal part of the wire.
    ///
    /// @param cardX the left edge of the broker's card
    Shape.Wire.HorizontalRun run(double y, double cardX) {
        return new Shape.Wire.HorizontalRun(left + BEND, cardX - END_BEND, y);
    }

    private double barX() {
        return right - AFTER_BAR;
    }

    /// Draws the wire, dotted behind a barrier.
    void drawWire(DrawingBuilder drawing, Shape.Wire wire, double y, double cardX) {
        if (!exchange.kind().stopsRequest() || exchange.kind().isBroken()) {
            drawing.add(wire);
            return;
        }
        double x = Math.max(barX(), left + BEND + 2);
        drawing.add(
                new Shape.Wire(wire.x1(), wire.y1(), x, y, wire.width(), wire.paint(), wire.dash())
                        .through(new Shape.Wire.HorizontalRun(left + BEND, x - 1, y)));
        Shape.Dash dotted = Shape.Dash.DOTTED;
        drawing.add(
                new Shape.Wire(x, y, wire.x2(), wire.y2(), wire.width(), wire.paint(), dotted)
                        .through(new Shape.Wire.HorizontalRun(x + 1, cardX - END_BEND, y)));
    }

    /// Draws the cells, labels and barriers of the lane.
    ///
    /// @param y the y of the wire
    /// @return the box around the signs
    Box draw(DrawingBuilder drawing, Palette palette, double y, TakenPlaces taken) {
        Kind kind = exchange.kind();
        Box records = cells == null ? null : drawCells(drawing, palette, cells, y);
        if (again.isShown()) {
            Box box = centred(again, y - above());
            boolean asks = kind == Kind.METADATA;
            Colour colour = asks ? exchange.answerColour() : Colour.hueText(hue);
            again.draw(drawing, box, colour, false);
            sign(
                    drawing,
                    asks ? Sign.METADATA : Sign.SENT_AGAIN,
                    again,
                    records == null ? box : box.union(records),
                    colour);
        }
        double top = y + half();
        Box stop = null;
        if (kind.stopsRequest()) {
            Box bar = LineMarks.barAt(barX(), y, REQUEST_BAR);
            LineMarks.bar(drawing, bar, exchange.barrierColour());
            stop = records == null ? bar : bar.union(records);
        } else if (kind.stopsAnswer()) {
            stop = drawStoppedAnswer(drawing, top);
        } else if (answer.isShown()) {
            Box box = answer.at(answerX(), top);
            Paint paint = Paint.of(exchange.answerColour());
            if (kind != Kind.WAITING) {
                arrow(drawing, box.x() - TIP + 2, box.centreY(), paint);
            }
            answer.draw(drawing, box, exchange.answerColour(), kind != Kind.WAITING);
            sign(drawing, Sign.ANSWER, answer, box, exchange.answerColour());
        }
        if (stop != null) {
            boolean isPause = kind == Kind.THROTTLED;
            Colour colour = exchange.barrierColour();
            if (barrier.isShown()) {
                double x = Math.min(stop.centreX() - barrier.width() / 2, right - barrier.width());
                // The wire of another producer may cross the lane.
                Box words =
                        Stream.of(Math.max(left + SPACING, x), left + 1, right - barrier.width())
                                .map(at -> barrier.at(at, top + answerHeight()))
                                .min(Comparator.comparingDouble(taken::coveredBy))
                                .orElseThrow();
                barrier.draw(drawing, words, colour, true);
                stop = stop.union(words);
            }
            sign(drawing, isPause ? Sign.THROTTLED : Sign.BARRIER, barrier, stop, colour);
        }
        return new Box(left, y - above(), right - left, above() + below());
    }

    private Box drawCells(DrawingBuilder drawing, Palette palette, RecordStrip strip, double y) {
        Kind kind = exchange.kind();
        double x =
                kind.stopsRequest()
                        ? barX() - CLEAR - strip.width()
                        : Math.min(centre() - strip.width() / 2, right - strip.width());
        boolean isTaken = kind != Kind.REFUSED && kind != Kind.REQUEST_LOST;
        return strip.draw(drawing, palette, x, y, hue, isTaken);
    }

    /// Draws an answer that comes from the right and ends at a barrier, and returns its bounds.
    private Box drawStoppedAnswer(DrawingBuilder drawing, double top) {
        double y = Math.round(top + (answerHeight() - SPACING) / 2);
        double x = answer.isShown() ? answerX() : centre() + TIP / 2;
        Box bar = LineMarks.barAt(x - TIP, y, ANSWER_BAR);
        Paint paint = Paint.of(answer.isShown() ? exchange.answerColour() : Colour.FAINT);
        arrow(drawing, bar.right() + 2, y, paint);
        LineMarks.bar(drawing, bar, exchange.barrierColour());
        if (!answer.isShown()) {
            return bar;
        }
        Box box = answer.at(x, y - answer.height() / 2);
        answer.draw(drawing, box, exchange.answerColour(), false);
        return bar.union(box);
    }

    /// Draws the answer's arrow from the broker's card. If the lane is beside another card, the
    /// arrow is only short.
    private void arrow(DrawingBuilder drawing, double toX, double y, Paint paint) {
        boolean isBeside = card.contains(right + END_BEND + 1, y);
        LineMarks.arrow(drawing, isBeside ? card.x() : toX + 2 * TIP, toX, y, paint);
    }

    private double answerX() {
        return Math.min(centre() - (answer.width() - TIP) / 2, right - answer.width());
    }

    private Box centred(WrappedPill pill, double top) {
        return pill.at(Math.min(centre() - pill.width() / 2, right - pill.width()), top);
    }

    private void sign(
            DrawingBuilder drawing, Sign sign, WrappedPill words, Box box, Colour colour) {
        SignMeaning meaning = SignMeaning.of(sign, colour, exchange.subjects());
        drawing.sign(exchange.id(sign.word()), words.text(), box, meaning);
    }
}
