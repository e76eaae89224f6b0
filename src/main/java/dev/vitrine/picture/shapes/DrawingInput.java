package dev.vitrine.picture.shapes;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The moment to draw, and the size, selection and colours to draw it with. A drawing also depends
/// on the state of its [DrawingSource].
///
/// @param nowMs the engine's time to show, not before the snapshot's
/// @param width in pixels at 100 %
/// @param travelMs how long a request is drawn in flight, in the engine's time; zero or less draws
///   no request in flight
/// @param highlight records that the user asked to see
/// @param pointedOut the subjects that a lesson points at
/// @param palette knows which text colour is readable on a hue, and how pale a follower is
/// @param frameMs the pulse's time, for animations that do not follow the engine's time, such as a
///   change of zoom level; only differences are meaningful. [#NO_PULSE] for a still picture
public record DrawingInput(
        Snapshot snapshot,
        long nowMs,
        double width,
        double height,
        double travelMs,
        @Nullable Subject selection,
        RecordHighlight highlight,
        List<Subject> pointedOut,
        Palette palette,
        long frameMs) {
    public static final long NO_PULSE = -1;

    /// The duration of a request's animation while the clock runs at full speed.
    public static final double TRAVEL_MS = 700;

    /// Creates the input for a still picture without highlights.
    public DrawingInput(
            Snapshot snapshot,
            long nowMs,
            double width,
            double height,
            double travelMs,
            @Nullable Subject selection,
            Palette palette) {
        this(
                snapshot,
                nowMs,
                width,
                height,
                travelMs,
                selection,
                RecordHighlight.NONE,
                List.of(),
                palette,
                NO_PULSE);
    }

    /// A copy with another snapshot.
    public DrawingInput with(Snapshot other) {
        return new DrawingInput(
                other,
                nowMs,
                width,
                height,
                travelMs,
                selection,
                highlight,
                pointedOut,
                palette,
                frameMs);
    }

    /// Whether nothing is animated: for a single picture, or with reduced motion.
    public boolean isStill() {
        return frameMs == NO_PULSE || travelMs <= 0;
    }
}
