package dev.vitrine.picture.details;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingSource.Gesture;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

/// The time span that a view shows. It follows the present until the user scrolls back.
public final class TimeWindow {
    public static final long SPAN_MS = 30_000;
    public static final long SPAN_MS_MIN = 1_000;
    public static final long SPAN_MS_MAX = 1_800_000;

    /// The span of a young run grows in such steps, so that its bars have room.
    private static final long SPAN_STEP_MS = 10_000;

    private static final double ZOOM_PER_PIXEL = 1.01;
    private static final long NOW = -1;

    /// The value of the button that returns to now.
    private record BackToNow() implements DrawnElement.Value {}

    private final String buttonId;
    private long spanMs = SPAN_MS;
    private long untilMs = NOW;
    private boolean isZoomed;
    private @Nullable TimeAxis shown;

    /// @param viewId the prefix of the id of the button that returns to now
    public TimeWindow(String viewId) {
        buttonId = viewId + "-now";
    }

    /// Returns the axis for the next drawing, and keeps it to interpret gestures.
    public TimeAxis axis(double left, double right, long startMs, long nowMs) {
        if (!isZoomed && untilMs == NOW) {
            long steps = Math.ceilDiv(nowMs - startMs, SPAN_STEP_MS);
            spanMs = Math.clamp(steps * SPAN_STEP_MS, SPAN_STEP_MS, SPAN_MS);
        }
        long until = untilMs == NOW ? nowMs : Math.min(untilMs, nowMs);
        TimeAxis axis = new TimeAxis(until - spanMs, until, left, right, startMs, nowMs);
        shown = axis;
        return axis;
    }

    /// Forgets the axis when the view has nothing to scroll. Gestures are then ignored.
    public void clear() {
        shown = null;
    }

    /// Zooms or scrolls the time span.
    ///
    /// @param sinceMs the earliest time for which the view has data
    /// @return whether the gesture was applied
    public boolean moved(Gesture gesture, long sinceMs) {
        TimeAxis axis = shown;
        if (axis == null) {
            return false;
        }
        return switch (gesture.kind()) {
            case ZOOM -> zoom(axis, gesture.x(), Math.pow(ZOOM_PER_PIXEL, -gesture.dy()), sinceMs);
            case DRAG -> shift(axis, gesture.dx(), sinceMs);
            case SCROLL ->
                    Math.abs(gesture.dx()) > Math.abs(gesture.dy())
                            && shift(axis, gesture.dx(), sinceMs);
            case HOME -> moveTo(axis, 0, sinceMs);
            case END -> moveTo(axis, axis.nowMs(), sinceMs);
        };
    }

    private boolean zoom(TimeAxis axis, double x, double factor, long sinceMs) {
        long span = Math.clamp(Math.round(spanMs * factor), SPAN_MS_MIN, SPAN_MS_MAX);
        if (span == spanMs) {
            return false;
        }
        double share = Math.clamp((axis.right() - x) / axis.width(), 0, 1);
        long anchor = Math.round(axis.msAt(Math.clamp(x, axis.left(), axis.right())));
        spanMs = span;
        isZoomed = true;
        if (untilMs != NOW) {
            moveTo(axis, anchor + Math.round(share * span), sinceMs);
        }
        return true;
    }

    private boolean shift(TimeAxis axis, double dx, long sinceMs) {
        long by = Math.round(dx / axis.width() * spanMs);
        return by != 0 && moveTo(axis, (long) axis.toMs() - by, sinceMs);
    }

    private boolean moveTo(TimeAxis axis, long until, long sinceMs) {
        long first = Math.max(0, sinceMs) + spanMs;
        untilMs = until >= axis.nowMs() ? NOW : Math.max(until, Math.min(first, axis.nowMs()));
        return true;
    }

    /// Returns to now if the button was pressed.
    public boolean pressed(DrawnElement element) {
        if (element.value() instanceof BackToNow) {
            untilMs = NOW;
            return true;
        }
        return false;
    }

    /// Writes the shown time span, or draws a button that returns to now.
    public void drawSpan(DrawingBuilder drawing, double x, double centreY) {
        TimeAxis axis = shown;
        if (axis == null || untilMs == NOW) {
            drawing.label(
                    x,
                    centreY,
                    say("last %s", NumberFormats.duration(spanMs)),
                    TextStyle.SMALL,
                    Colour.MUTED,
                    Paint.of(Colour.STAGE));
            return;
        }
        Box button =
                drawing.badge(
                        x,
                        centreY,
                        20,
                        say("back to now"),
                        TextStyle.SMALL_STRONG,
                        Colour.TEXT,
                        Paint.of(Colour.CARD),
                        Paint.of(Colour.CARD_BORDER),
                        Shape.Dash.SOLID);
        drawing.add(
                new DrawnElement(
                                buttonId,
                                DrawnElement.Role.BUTTON,
                                say("back to now"),
                                "PAST",
                                say(
                                        "This is the past, up to %s ago. Click to return to now.",
                                        NumberFormats.duration(axis.nowMs() - (long) axis.toMs())),
                                button)
                        .with(new BackToNow()));
    }
}
