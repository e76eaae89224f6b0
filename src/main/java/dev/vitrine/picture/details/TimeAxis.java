package dev.vitrine.picture.details;

import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

/// A horizontal axis of the engine's time, with the same ticks in every view.
///
/// @param fromMs the time at `left`
/// @param toMs the time at `right`
/// @param startMs when the run began: labels count from there, like the time bar
/// @param nowMs the present, which may lie after `toMs`
public record TimeAxis(
        double fromMs, double toMs, double left, double right, long startMs, long nowMs) {
    private static final double TICK_PIXELS_MIN = 110;
    private static final double LABEL_GAP = 3;
    private static final long SECOND_MS = 1_000;
    private static final long[] STEPS_MS = {
        1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 15_000, 30_000, 60_000,
        120_000, 300_000, 600_000, 1_800_000, 3_600_000
    };

    public double x(double ms) {
        return left + (ms - fromMs) / (toMs - fromMs) * (right - left);
    }

    /// The x coordinate of a time. It is not clamped, so it may lie outside the axis.
    public double x(long ms) {
        return x((double) ms);
    }

    public double clampedX(long ms) {
        return Math.clamp(x(ms), left, right);
    }

    public double msAt(double x) {
        return fromMs + (x - left) / (right - left) * (toMs - fromMs);
    }

    public double msPerPixel() {
        return (toMs - fromMs) / (right - left);
    }

    public double width() {
        return right - left;
    }

    /// Whether any part of a time span is on the axis.
    public boolean shows(long spanFromMs, long spanToMs) {
        return spanToMs >= fromMs && spanFromMs <= toMs;
    }

    /// The time between two ticks.
    long stepMs() {
        for (long step : STEPS_MS) {
            if (step / msPerPixel() >= TICK_PIXELS_MIN) {
                return step;
            }
        }
        return STEPS_MS[STEPS_MS.length - 1];
    }

    /// Draws vertical lines from `top` to `bottom`, and their times around `labelY`.
    public void drawTicks(DrawingBuilder drawing, double labelY, double top, double bottom) {
        long step = stepMs();
        int decimals = step < SECOND_MS ? 3 : 0;
        long first = startMs + Math.ceilDiv((long) fromMs - startMs, step) * step;
        for (long ms = first; ms <= toMs; ms += step) {
            double x = x(ms);
            double lineX = Math.round(x);
            Paint paint = Paint.mix(Colour.CARD_BORDER, 0.6, Colour.STAGE);
            drawing.add(new Shape.Line(lineX, top, lineX, bottom, 1, paint));
            String time = NumberFormats.minutes(ms - startMs, decimals);
            if (ms >= startMs && x + drawing.width(time, TextStyle.SMALL) < right - LABEL_GAP - 1) {
                drawing.label(
                        x + LABEL_GAP,
                        labelY,
                        time,
                        TextStyle.SMALL,
                        Colour.MUTED,
                        Paint.of(Colour.STAGE));
            }
        }
    }
}
