package dev.vitrine.ui.view.timeline;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.RequestOutcome;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Timeline.Flow;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.ui.view.TimeAxis;
import dev.vitrine.ui.view.timeline.TimelineArrows.Arrow;
import dev.vitrine.ui.view.timeline.TimelineArrows.Related;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Decides which requests are drawn as arrows and which are only counted. It counts old requests
/// that the snapshot no longer has, and all requests if there are too many.
final class TimelineTraffic {
    /// The maximum number of arrows. More are aggregated, or sampled when there is a filter.
    static final int ARROWS_MAX = 400;

    /// The minimum width per arrow, in pixels.
    private static final double ARROW_WIDTH = 6;

    static final double COLUMN_HEIGHT = 14;
    private static final double COLUMN_WIDTH = 4;

    /// @param share the height relative to the highest column, 0 to 1
    record Column(double x, double width, double share, int requests, int errors) {}

    private final TimelineViewState viewState;
    private final TimeAxis axis;
    private final Snapshot snapshot;
    private final TimelineRows rows;
    private final List<Message> shown = new ArrayList<>();

    /// Requests before this time are only counted.
    private double keptFromMs;

    private int every = 1;
    private boolean aggregates;

    TimelineTraffic(
            Snapshot snapshot, TimelineViewState viewState, TimeAxis axis, TimelineRows rows) {
        this.snapshot = snapshot;
        this.viewState = viewState;
        this.axis = axis;
        this.rows = rows;
        keptFromMs =
                Math.max(oldestKeptMs(snapshot.messages()), oldestKeptMs(snapshot.nodeMessages()));
        collect(snapshot.messages());
        collect(snapshot.nodeMessages());
        shown.sort(Comparator.comparingLong(Message::seq));
        int most = Math.clamp((long) ((axis.right() - axis.left()) / ARROW_WIDTH), 1, ARROWS_MAX);
        if (shown.size() > most) {
            if (viewState.isFiltered()) {
                every = Math.ceilDiv(shown.size(), most);
            } else {
                aggregates = true;
            }
        }
    }

    /// The time of the oldest kept request if the list is full, because earlier requests are then
    /// missing; else 0.
    private static double oldestKeptMs(List<Message> messages) {
        return messages.size() < SnapshotLimits.MESSAGES_MAX ? 0 : messages.getFirst().atMs();
    }

    private void collect(List<Message> messages) {
        for (Message message : messages) {
            boolean isOver =
                    message.outcome() != RequestOutcome.WAITING
                            && message.endedAtMs() < axis.fromMs();
            if (!isOver
                    && message.atMs() <= axis.toMs()
                    && message.atMs() >= keptFromMs
                    && rows.rows().containsKey(TimelineRows.from(message))
                    && rows.rows().containsKey(TimelineRows.to(message))
                    && viewState.matchesFilter(message)) {
                shown.add(message);
            }
        }
    }

    /// All requests in the time span that match the filter, without sampling or aggregation.
    static List<Message> every(
            Snapshot snapshot, TimelineViewState viewState, TimeAxis axis, TimelineRows rows) {
        return new TimelineTraffic(snapshot, viewState, axis, rows).shown;
    }

    List<Message> shown() {
        List<Message> some = new ArrayList<>();
        for (int i = 0; i < shown.size() && !aggregates; i += every) {
            some.add(shown.get(i));
        }
        return some;
    }

    List<Arrow> arrows(Map<String, Double> levels, Related related) {
        return shown().stream()
                .map(message ->
                        new Arrow(
                                message,
                                levels.getOrDefault(TimelineRows.from(message), 0.0),
                                levels.getOrDefault(TimelineRows.to(message), 0.0),
                                related.lights(message)))
                .toList();
    }

    /// The time up to which requests are only counted.
    private double countedToMs() {
        return aggregates ? axis.toMs() : keptFromMs;
    }

    /// A note about requests that are not drawn; empty for none.
    String text() {
        if (every > 1) {
            return say("sampled: 1 of %s", every);
        }
        if (aggregates) {
            int counted =
                    columns().values().stream()
                            .flatMap(List::stream)
                            .mapToInt(Column::requests)
                            .sum();
            return say("aggregated: %s requests", NumberFormats.grouped(counted));
        }
        return countedToMs() > axis.fromMs() && !columns().isEmpty()
                ? say("older requests are aggregated")
                : "";
    }

    String tip() {
        return every > 1
                ? say("There are too many requests to draw: only 1 of %s is shown.", every)
                : say(
                        "The bars show how many requests each broker received. Red bars include"
                                + " errors. Zoom in to see arrows. They exist for the newest %s"
                                + " requests of clients and as many of brokers.",
                        NumberFormats.grouped(SnapshotLimits.MESSAGES_MAX));
    }

    /// Bars for the counted requests, by node.
    Map<Integer, List<Column>> columns() {
        double toMs = countedToMs();
        if (toMs <= axis.fromMs() || viewState.isFiltered()) {
            return Map.of();
        }
        double pixels = Math.max(COLUMN_WIDTH, SnapshotLimits.FLOW_MS / axis.msPerPixel());
        Map<Integer, Map<Long, int[]>> counts = new TreeMap<>();
        int most = 1;
        for (Flow flow : snapshot.timeline().flow()) {
            if (flow.fromMs() + SnapshotLimits.FLOW_MS <= axis.fromMs() || flow.fromMs() >= toMs) {
                continue;
            }
            // Columns start at fixed times, so that they do not flicker while the view scrolls.
            long number = (long) Math.floor(flow.fromMs() / (pixels * axis.msPerPixel()));
            int[] count =
                    counts.computeIfAbsent(flow.node(), absent -> new TreeMap<>())
                            .computeIfAbsent(number, absent -> new int[2]);
            count[0] += flow.requests();
            count[1] += flow.errors();
            most = Math.max(most, count[0]);
        }
        Map<Integer, List<Column>> columns = new LinkedHashMap<>();
        for (Map.Entry<Integer, Map<Long, int[]>> node : counts.entrySet()) {
            List<Column> nodeColumns = new ArrayList<>();
            for (Map.Entry<Long, int[]> each : node.getValue().entrySet()) {
                double x = axis.x(each.getKey() * pixels * axis.msPerPixel());
                double left = Math.max(axis.left(), x);
                double right = Math.min(axis.right(), x + pixels);
                if (right - left > 1) {
                    int[] count = each.getValue();
                    double share = (double) count[0] / most;
                    nodeColumns.add(new Column(left, right - left, share, count[0], count[1]));
                }
            }
            columns.put(node.getKey(), nodeColumns);
        }
        return columns;
    }
}
