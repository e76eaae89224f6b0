package dev.vitrine.ui.view.timeline;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.ui.view.TimeAxis;

import java.util.Locale;

/// The shown time span and the filter.
final class TimelineViewState {
    static final double SPAN_MS = 12_000;
    static final double SPAN_MS_MIN = 20;
    static final double SPAN_MS_MAX = 600_000;

    /// Pixels of the wheel that halve or double the time span.
    private static final double ZOOM_PIXELS = 160;

    /// The share of the time span that stays empty at the right while the view follows the present.
    private static final double AHEAD = 0.03;

    private double spanMs = SPAN_MS;
    private double endMs;
    private boolean follows = true;
    private String searchText = "";
    private boolean errorsOnly;

    /// The axis of the last drawing.
    private TimeAxis axis = new TimeAxis(0, SPAN_MS, 0, 1, 0, 0);

    TimeAxis axis(long startMs, long nowMs, double left, double right) {
        if (follows) {
            endMs = nowMs + spanMs * AHEAD;
        }
        axis = new TimeAxis(endMs - spanMs, endMs, left, right, startMs, nowMs);
        return axis;
    }

    /// The time at an x coordinate of the last drawing.
    long msAt(double x) {
        return Math.round(axis.msAt(x));
    }

    /// Whether a point of the last drawing is on the axis.
    boolean isOnAxis(double x, double y) {
        return y < TimelineDrawing.AXIS && x >= axis.left() && x <= axis.right();
    }

    boolean follows() {
        return follows;
    }

    void follow(boolean follow) {
        follows = follow;
    }

    void show(double fromMs, double toMs) {
        follows = false;
        spanMs = Math.clamp(toMs - fromMs, SPAN_MS_MIN, SPAN_MS_MAX);
        endMs = toMs;
    }

    void pan(double pixels) {
        follows = false;
        endMs -= pixels * axis.msPerPixel();
    }

    /// @param x the coordinate that stays fixed; while the view follows the present, the right end
    ///   stays fixed
    void zoom(double x, double pixels) {
        double factor = Math.pow(2, -pixels / ZOOM_PIXELS);
        double before = spanMs;
        spanMs = Math.clamp(spanMs * factor, SPAN_MS_MIN, SPAN_MS_MAX);
        if (!follows) {
            double share = (axis.right() - x) / (axis.right() - axis.left());
            endMs += (spanMs - before) * share;
        }
    }

    void filter(String text) {
        searchText = text.strip().toLowerCase(Locale.ROOT);
    }

    String filter() {
        return searchText;
    }

    void errorsOnly(boolean only) {
        errorsOnly = only;
    }

    boolean isFiltered() {
        return errorsOnly || !searchText.isEmpty();
    }

    /// Whether a request passes the filter. Every word must occur in its API, client, node, error
    /// or a partition.
    boolean matchesFilter(Message message) {
        if (errorsOnly && !message.isError()) {
            return false;
        }
        if (searchText.isEmpty()) {
            return true;
        }
        for (String word : searchText.split("\\s+")) {
            if (!names(message, word)) {
                return false;
            }
        }
        return true;
    }

    private static boolean names(Message message, String word) {
        if (message.api().toLowerCase(Locale.ROOT).contains(word)
                || message.from().toLowerCase(Locale.ROOT).contains(word)
                || say(message.errorName()).toLowerCase(Locale.ROOT).contains(word)
                || message.subject().toLowerCase(Locale.ROOT).contains(word)
                || word.equals(Integer.toString(message.to()))) {
            return true;
        }
        for (TopicPartition id : message.about()) {
            if (id.toString().toLowerCase(Locale.ROOT).contains(word)) {
                return true;
            }
        }
        return false;
    }
}
