package dev.vitrine.ui.view.timeline;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Timeline.Beats;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.FrameText;
import dev.vitrine.ui.view.TimeAxis;
import dev.vitrine.ui.view.timeline.TimelineRows.Kind;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Draws a time span: lifelines from left to right, with requests and responses between them.
///
/// ```text
///            00:41        00:42
/// Broker 1 ══════●═══════════╪═══      a mark: something happened here
/// Broker 2 ══════════ killed ┄┄┄┄
/// checkout ──────┼──────────────       an arrow to the broker when it receives the request,
///                ▲                     and one back when it responds
/// ```
final class TimelineDrawing {
    /// The height of the axis, at the top.
    static final double AXIS = 46;

    private static final double PITCH_MIN = 34;
    private static final double PITCH_MAX = 64;
    private static final double CLUSTER_PIXELS = 12;
    private static final int TIP_LINES_MAX = 12;
    private static final int BEAT_LEVELS = 3;
    private static final Paint GROUND = Paint.of(Colour.STAGE);

    private final DrawingInput input;
    private final Snapshot snapshot;
    private final TimelineViewState viewState;
    private final TimeAxis axis;
    private final DrawingBuilder drawing;
    private final TimelineRows rows;
    private final Map<String, Double> levels = new LinkedHashMap<>();
    private final double pitch;
    private final double height;
    private final LabelPlacer labels;

    TimelineDrawing(
            TimelineViewState viewState, DrawingInput input, TextMeasure measure, long startMs) {
        this.input = input;
        this.snapshot = input.snapshot();
        this.viewState = viewState;

        this.drawing = new DrawingBuilder(measure, snapshot);
        this.axis =
                viewState.axis(
                        startMs,
                        input.nowMs(),
                        TimelineLifelines.NAMES,
                        input.width() - TimelineLifelines.MARGIN);
        this.rows = new TimelineRows(snapshot, axis);
        int count = Math.max(1, rows.rows().size());
        pitch = Math.clamp((input.height() - AXIS - 6) / count, PITCH_MIN, PITCH_MAX);
        double y = AXIS;
        for (String key : rows.rows().keySet()) {
            levels.put(key, Math.round(y + pitch * 0.58) * 1.0);
            y += pitch;
        }
        this.height = Math.max(input.height(), y + 6);
        this.labels =
                new LabelPlacer(
                        drawing,
                        new Box(axis.left(), 0, axis.right() - axis.left(), height),
                        GROUND);
    }

    Drawing draw() {
        axis();
        now();
        new TimelineLifelines(drawing, axis, labels, input, levels).draw(rows);
        TimelineTraffic traffic = new TimelineTraffic(snapshot, viewState, axis, rows);
        TimelineArrows arrows = new TimelineArrows(drawing, axis, labels, input, traffic, levels);
        density(traffic);
        arrows.draw();
        marks();
        beats();
        arrows.name(pitch);
        labels.draw();
        if (snapshot.nodes().isEmpty()) {
            drawing.emptyMessage(input.width(), input.height(), say("Nothing has happened yet"));
        }
        return drawing.drawing(input.width(), height);
    }

    private double level(String key) {
        return levels.getOrDefault(key, -1.0);
    }

    private void element(
            String id,
            DrawnElement.Role role,
            String text,
            String state,
            String tip,
            Box box,
            @Nullable Subject subject) {
        drawing.add(new DrawnElement(id, role, text, state, tip, box, subject));
    }

    // ---- the axis ------------------------------------------------------------------------------

    private void axis() {
        axis.drawTicks(drawing, 8, AXIS - 30, height);
        element(
                "timeline-axis",
                DrawnElement.Role.NOTE,
                "",
                "TIMES",
                say("Click to go to that time"),
                new Box(axis.left(), 0, axis.right() - axis.left(), AXIS),
                null);
        drawing.label(
                TimelineLifelines.MARGIN,
                8,
                follows(),
                TextStyle.SMALL_STRONG,
                Colour.MUTED,
                GROUND);
        String words = rows.left() > 0 ? say("Cluster, + %s more", rows.left()) : say("Cluster");
        drawing.label(
                TimelineLifelines.MARGIN, AXIS - 10, words, TextStyle.BODY, Colour.TEXT, GROUND);
    }

    private String follows() {
        return viewState.follows() ? say("FOLLOWING") : say("FIXED TIME");
    }

    private void now() {
        if (axis.shows(input.nowMs())) {
            double x = Math.round(axis.x(input.nowMs()));
            drawing.add(new Shape.Line(x, AXIS - 30, x, height, 1, Paint.of(Colour.WATERMARK)));
        }
    }

    // ---- marks ---------------------------------------------------------------------------------

    /// Draws events on the lifelines that they belong to.
    private void marks() {
        Map<String, List<ActivityLine>> byRow = new TreeMap<>();
        for (ActivityLine line : snapshot.activity()) {
            String key = TimelineRows.of(line.about());
            boolean hasRow = key != null && levels.containsKey(key);
            if (axis.shows(line.atMs()) && (key == null || hasRow)) {
                byRow.computeIfAbsent(key == null ? "" : key, absent -> new ArrayList<>())
                        .add(line);
            }
        }
        byRow.forEach((key, lines) -> {
            double y = key.isEmpty() ? AXIS - 8 : level(key);
            List<ActivityLine> together = new ArrayList<>();
            for (ActivityLine line : lines) {
                boolean near =
                        !together.isEmpty()
                                && axis.x(line.atMs()) - axis.x(together.getFirst().atMs())
                                        < CLUSTER_PIXELS;
                if (!near && !together.isEmpty()) {
                    mark(together, y);
                    together = new ArrayList<>();
                }
                together.add(line);
            }
            mark(together, y);
        });
    }

    private void mark(List<ActivityLine> lines, double y) {
        ActivityLine worst = lines.getFirst();
        for (ActivityLine line : lines) {
            worst = line.severity().compareTo(worst.severity()) > 0 ? line : worst;
        }
        double x = axis.x(lines.getFirst().atMs());
        Colour colour =
                switch (worst.severity()) {
                    case PLAIN -> Colour.ACCENT;
                    case GOOD -> Colour.GOOD;
                    case WARNING -> Colour.WARNING;
                    case BAD -> Colour.DANGER;
                };
        drawing.add(new Shape.Dot(x, y, 3.5, Paint.of(colour), GROUND, 5));
        String words = (lines.size() == 1 ? "" : lines.size() + "× ") + say(worst.message());
        Colour text = worst.severity() == Severity.BAD ? Colour.DANGER_TEXT : Colour.MUTED;
        boolean written =
                labels.write(x + 7, y - TimelineLifelines.LABEL_RISE, words, TextStyle.SMALL, text);
        if (!written && lines.size() > 1) {
            labels.write(
                    x + 7,
                    y - TimelineLifelines.LABEL_RISE,
                    "×" + lines.size(),
                    TextStyle.SMALL,
                    text);
        }
        StringBuilder tip = new StringBuilder();
        for (ActivityLine line : lines.subList(0, Math.min(TIP_LINES_MAX, lines.size()))) {
            tip.append(tip.isEmpty() ? "" : "\n")
                    .append(axis.exactTime(line.atMs()))
                    .append("  ")
                    .append(say(line.message()));
        }
        if (lines.size() > TIP_LINES_MAX) {
            tip.append('\n').append(say("and %s more", lines.size() - TIP_LINES_MAX));
        }
        element(
                "mark-" + lines.getFirst().seq(),
                DrawnElement.Role.BADGE,
                words,
                worst.severity().name(),
                tip.toString(),
                new Box(x - 6, y - 6, 12, 12),
                worst.about() instanceof Subject.OfCluster ? null : worst.about());
    }

    // ---- heartbeats ----------------------------------------------------------------------------

    private void beats() {
        Map<String, Integer> stacked = new LinkedHashMap<>();
        Map<String, Integer> used = new LinkedHashMap<>();
        if (viewState.isFiltered()) {
            return;
        }
        for (Beats run : snapshot.timeline().beats()) {
            String from = TimelineRows.from(run.from(), run.fromNode());
            if (run.toMs() < axis.fromMs() || run.fromMs() > axis.toMs() || level(from) < 0) {
                continue;
            }
            String key = from + ">" + run.to() + run.api();
            int level =
                    stacked.computeIfAbsent(key, absent -> used.merge(from, 1, Integer::sum) - 1);
            beats(run, from, Math.min(level, BEAT_LEVELS - 1));
        }
    }

    private void beats(Beats run, String from, int level) {
        double y = level(from) + 5 + 4 * level;
        double left = axis.x(Math.max(axis.fromMs(), (double) run.fromMs()));
        double right = Math.max(left + 2, axis.x(Math.min(axis.toMs(), (double) run.toMs())));
        Box box = new Box(left, y, right - left, 2);
        drawing.add(
                new Shape.Plate(
                        box,
                        1,
                        Paint.mix(Colour.FAINT, 0.7, Colour.STAGE),
                        null,
                        0,
                        Shape.Dash.SOLID));
        String count = "×" + run.count();
        if (level == 0 && right - left > drawing.width(count, TextStyle.SMALL) + 6) {
            labels.write(
                    left + 2,
                    y + TimelineLifelines.LABEL_RISE,
                    run.api() + " " + count,
                    TextStyle.SMALL,
                    Colour.MUTED);
        }
        element(
                "beats-"
                        + from.replace(' ', '-')
                        + "-"
                        + run.to()
                        + "-"
                        + run.api()
                        + "-"
                        + run.fromMs(),
                DrawnElement.Role.MESSAGE,
                run.api() + " " + count,
                "BEATS",
                say(
                        "%s × %s from %s to broker %s without any change, %s to %s",
                        run.count(),
                        run.api(),
                        FrameText.sender(run.from(), run.fromNode()),
                        run.to(),
                        axis.exactTime(run.fromMs()),
                        axis.exactTime(run.toMs())),
                new Box(left, y - 1, right - left, 4),
                null);
    }

    // ---- density -------------------------------------------------------------------------------

    private void density(TimelineTraffic traffic) {
        double edge = axis.right();
        String words = traffic.text();
        if (!words.isEmpty()) {
            double width = drawing.badgeWidth(words, TextStyle.SMALL_STRONG);
            Box badge =
                    drawing.badge(
                            edge - width,
                            AXIS - 12,
                            17,
                            words,
                            TextStyle.SMALL_STRONG,
                            Colour.WARNING_TEXT,
                            GROUND,
                            Paint.of(Colour.WARNING),
                            Shape.Dash.SOLID);
            labels.reserveSpace(badge);
            element(
                    "aggregated",
                    DrawnElement.Role.NOTE,
                    words,
                    "AGGREGATED",
                    traffic.tip(),
                    badge,
                    null);
        }
        traffic.columns()
                .forEach((node, columns) -> {
                    double y = level(TimelineRows.key(Kind.NODE, Integer.toString(node)));
                    if (y >= 0 && !columns.isEmpty()) {
                        density(node, columns, y);
                    }
                });
    }

    private void density(int node, List<TimelineTraffic.Column> columns, double y) {
        int requests = 0;
        int errors = 0;
        for (TimelineTraffic.Column column : columns) {
            double tall = Math.max(1, column.share() * TimelineTraffic.COLUMN_HEIGHT);
            boolean hasErrors = column.errors() > 0;
            requests += column.requests();
            errors += column.errors();
            Box box =
                    new Box(
                            column.x(),
                            y - TimelineLifelines.LINE / 2 - tall,
                            column.width() - 1,
                            tall);
            Colour colour = hasErrors ? Colour.DANGER : Colour.ACCENT;
            Paint paint = Paint.mix(colour, 0.6, Colour.STAGE);
            drawing.add(new Shape.Plate(box, 0, paint, null, 0, Shape.Dash.SOLID));
            if (hasErrors && column.width() >= CLUSTER_PIXELS) {
                TimelineArrows.cross(drawing, box.centreX(), box.y() - 6, Paint.of(Colour.DANGER));
            }
        }
        double left = columns.getFirst().x();
        double tall = TimelineTraffic.COLUMN_HEIGHT;
        double right = columns.getLast().x() + columns.getLast().width();
        Box box = new Box(left, y - TimelineLifelines.LINE / 2 - tall, right - left, tall);
        labels.reserveSpace(box);
        String counted =
                say("%s requests, %s with an error", NumberFormats.grouped(requests), errors);
        element(
                "density-" + node,
                DrawnElement.Role.NOTE,
                counted,
                "AGGREGATED",
                say("broker %s received %s", node, counted),
                box,
                new Subject.OfNode(node));
    }
}
