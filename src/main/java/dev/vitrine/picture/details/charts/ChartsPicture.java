package dev.vitrine.picture.details.charts;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Metrics;
import dev.vitrine.model.projection.snapshot.Metrics.Second;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.picture.details.TextCanvas;
import dev.vitrine.picture.details.WhyLink;
import dev.vitrine.picture.details.charts.Chart.Pin;
import dev.vitrine.picture.details.charts.Chart.Series;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.WheelSteps;
import dev.vitrine.support.text.Texts;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Charts for the last minute, five minutes or hour. They share one time axis with marked events.
public final class ChartsPicture implements DrawingSource {
    /// The maximum number of groups in the lag chart. The groups with the most lag are shown.
    static final int GROUPS_SHOWN_MAX = 4;

    private static final double COLUMN_MIN = 250;
    private static final double HEIGHT_MIN = 96;
    private static final double HEIGHT_MAX = 260;
    private static final double TOP = 6;

    /// Events closer together than this share of the axis have one mark.
    private static final double PIN_SHARE = 0.03;

    private static final Shape.Dash[] DASHES = Shape.Dash.values();

    /// The time span of the charts.
    public enum Window {
        MINUTE(english("1 min"), 60_000),
        FIVE_MINUTES(english("5 min"), 300_000),
        HOUR("1 h", 3_600_000);

        private final String labelTemplate;
        private final long millis;

        Window(String labelTemplate, long millis) {
            this.labelTemplate = labelTemplate;
            this.millis = millis;
        }

        public String inEnglish() {
            return labelTemplate;
        }
    }

    private final LongConsumer onWhy;
    private final Consumer<Window> onWindow;
    private final WheelSteps zoomSteps = new WheelSteps(WheelSteps.NOTCH_PIXELS);
    private Window window = Window.MINUTE;
    private @Nullable Drawn drawn;

    /// The cached drawing and its inputs. The drawing is reused while no input changes.
    private record Drawn(
            Metrics metrics,
            List<ClusterChange> changes,
            double width,
            double height,
            Window window,
            Palette palette,
            Locale language,
            Drawing drawing) {
        @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
        boolean isOf(DrawingInput input, Window now) {
            return metrics == input.snapshot().diagnostics().metrics()
                    && changes == input.snapshot().diagnostics().changes()
                    && width == input.width()
                    && height == input.height()
                    && window == now
                    && palette == input.palette()
                    && language.equals(Texts.locale());
        }
    }

    /// @param onWhy explains a change, given by its number
    /// @param onWindow is told when the time span changes
    public ChartsPicture(LongConsumer onWhy, Consumer<Window> onWindow) {
        this.onWindow = onWindow;
        this.onWhy = onWhy;
    }

    @Override
    public String id() {
        return "charts";
    }

    @Override
    public String describe(Snapshot snapshot) {
        List<Second> seconds = snapshot.diagnostics().metrics().seconds();
        if (seconds.isEmpty()) {
            return say("Charts: no data yet");
        }
        Second last = seconds.getLast();
        return say(
                "Charts. In the last second %s records in, %s out, %s partitions under-replicated",
                last.recordsIn(), last.recordsOut(), last.underReplicated());
    }

    public void selectWindow(Window wanted) {
        window = wanted;
        onWindow.accept(wanted);
    }

    @Override
    @SuppressWarnings("EnumOrdinal") // The windows are in the order of their length.
    public boolean moved(Gesture gesture) {
        if (gesture.kind() != Gesture.Kind.ZOOM || gesture.dy() == 0) {
            return false;
        }
        int next = window.ordinal() - zoomSteps.add(gesture.dy());
        selectWindow(Window.values()[Math.clamp(next, 0, Window.values().length - 1)]);
        return true;
    }

    @Override
    public boolean pressed(DrawnElement element) {
        if (element.value() instanceof WhyLink(long change)) {
            onWhy.accept(change);
            return true;
        }
        return false;
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        Drawn before = drawn;
        if (before != null && before.isOf(input, window)) {
            return before.drawing;
        }
        Metrics now = input.snapshot().diagnostics().metrics();

        Drawing made = buildDrawing(input, measure, now);
        drawn =
                new Drawn(
                        now,
                        input.snapshot().diagnostics().changes(),
                        input.width(),
                        input.height(),
                        window,
                        input.palette(),
                        Texts.locale(),
                        made);
        return made;
    }

    private Drawing buildDrawing(DrawingInput input, TextMeasure measure, Metrics now) {
        TextCanvas canvas = new TextCanvas(input, measure);
        if (now.seconds().isEmpty()) {
            canvas.middle(say("No data yet. The charts start after the first full second."));
            return canvas.drawing.drawing(input.width(), input.height());
        }
        Chart.Axis axis = axis(now, input.snapshot().diagnostics().changes());
        List<Chart> charts =
                input.snapshot().isWatched()
                        ? List.of(
                                chart(
                                        "records",
                                        say("Records per second"),
                                        "/s",
                                        line(
                                                say("in"),
                                                second -> second.perSecond(second.recordsIn()),
                                                0)),
                                lag(axis.data()),
                                inSync())
                        : charts(axis);
        double room = input.width() - 2 * TextCanvas.MARGIN + TextCanvas.GAP;
        int rows = Math.ceilDiv(charts.size(), Math.max(1, (int) (room / COLUMN_MIN)));
        int columns = Math.ceilDiv(charts.size(), rows);
        // Rows that have no room are scrolled to. None is cut by the lower edge.
        int seen = Math.clamp((int) ((input.height() - TOP) / HEIGHT_MIN), 1, rows);
        double width = room / columns - TextCanvas.GAP;
        double height = Math.clamp((input.height() - TOP) / seen, HEIGHT_MIN, HEIGHT_MAX);
        for (int i = 0; i < charts.size(); i++) {
            double x = TextCanvas.MARGIN + i % columns * (width + TextCanvas.GAP);
            int line = i / columns;
            double y = TOP + line * height;
            charts.get(i).draw(canvas, new Box(x, y, width, height - 8), axis);
        }
        double bottom = Math.floor(TOP + rows * height);
        return canvas.drawing.drawing(input.width(), Math.max(input.height(), bottom));
    }

    // ---- time ----------------------------------------------------------------------------------

    private Chart.Axis axis(Metrics now, List<ClusterChange> happenings) {
        Second last = now.seconds().getLast();
        long toMs = last.startMs() + last.millis();
        long fromMs = toMs - window.millis;
        List<Second> all = window == Window.HOUR ? now.spans() : now.seconds();
        List<Second> data = all.stream().filter(each -> each.startMs() >= fromMs).toList();
        return new Chart.Axis(data, fromMs, toMs, pins(happenings, fromMs, toMs));
    }

    /// Returns one pin for each set of events at about the same time: that of the most important
    /// event.
    private List<Pin> pins(List<ClusterChange> happenings, long fromMs, long toMs) {
        List<Pin> pins = new ArrayList<>();
        long nearMs = (long) (window.millis * PIN_SHARE);
        ClusterChange best = null;
        long begunMs = 0;
        for (ClusterChange each : happenings) {
            if (each.atMs() < fromMs || each.atMs() > toMs || rank(each) < 0) {
                continue;
            }
            if (best != null && each.atMs() - begunMs <= nearMs) {
                best = rank(each) < rank(best) ? each : best;
                continue;
            }
            if (best != null) {
                pins.add(pin(best));
            }
            best = each;
            begunMs = each.atMs();
        }
        if (best != null) {
            pins.add(pin(best));
        }
        return pins;
    }

    private static Pin pin(ClusterChange of) {
        String words =
                switch (of.kind()) {
                    case LEADER -> say("leaders change");
                    case IN_SYNC -> say("in-sync replicas change");
                    case FENCING -> say("fencing");
                    default -> say(of.message());
                };
        return new Pin(of.atMs(), of.seq(), rank(of), words);
    }

    /// The importance of an event, 0 is the highest; negative for events that are not marked.
    private static int rank(ClusterChange change) {
        return switch (change.kind()) {
            case NODE -> 0;
            case FAULT -> 1;
            case LOSS -> 2;
            case CONTROLLER -> 3;
            case LEADER -> 4;
            case FENCING -> 5;
            case IN_SYNC -> 6;
            case CONFIG, GROUP, TOPIC -> 7;
            case START -> 8;
            case QUORUM,
                    PROPOSAL,
                    PARTITION,
                    TRUNCATION,
                    MEMBER,
                    CLIENT,
                    TRANSACTION,
                    ACTION,
                    ERROR ->
                    -1;
        };
    }

    // ---- the charts ----------------------------------------------------------------------------

    private static List<Chart> charts(Chart.Axis axis) {
        return List.of(
                chart(
                        "records",
                        say("Records per second"),
                        "/s",
                        line(say("in"), second -> second.perSecond(second.recordsIn()), 0),
                        line(say("out"), second -> second.perSecond(second.recordsOut()), 1)),
                chart(
                        "bytes",
                        say("Bytes per second"),
                        "B/s",
                        line(say("in"), second -> second.perSecond(second.bytesIn()), 0),
                        line(say("out"), second -> second.perSecond(second.bytesOut()), 1)),
                chart(
                        "produce",
                        say("Produce in the broker, ms"),
                        "ms",
                        line("p50", second -> second.produce().p50(), 0),
                        line("p99", second -> second.produce().p99(), 1)),
                chart(
                        "fetch",
                        say("Fetch latency, ms"),
                        "ms",
                        line("p50", second -> second.fetch().p50(), 0),
                        line("p99", second -> second.fetch().p99(), 1)),
                lag(axis.data()),
                inSync());
    }

    private static Chart inSync() {
        return chart(
                "in-sync",
                say("Replicas"),
                "",
                line(say("in sync"), Second::inSync, 0),
                line(say("all"), Second::replicas, 1));
    }

    private static Chart chart(String id, String title, String unit, Series... series) {
        return new Chart(id, title, unit, "", List.of(series));
    }

    private static Series line(
            String name, java.util.function.ToDoubleFunction<Second> value, int number) {
        return new Series(name, value, Colour.hue(number), DASHES[number % DASHES.length]);
    }

    private static Chart lag(List<Second> data) {
        Map<String, Long> last = data.isEmpty() ? Map.of() : data.getLast().lag();
        List<String> groups = new ArrayList<>(last.keySet());
        groups.sort(
                Comparator.comparingLong((String group) -> -last.getOrDefault(group, 0L))
                        .thenComparing(Comparator.naturalOrder()));
        List<String> shown =
                groups.subList(0, Math.min(GROUPS_SHOWN_MAX, groups.size())).stream()
                        .sorted()
                        .toList();
        int more = groups.size() - shown.size();
        List<Series> series = new ArrayList<>();
        for (int i = 0; i < shown.size(); i++) {
            String group = shown.get(i);
            series.add(line(group, second -> second.lag().getOrDefault(group, -1L), i));
        }
        String left =
                more == 0
                        ? ""
                        : say(
                                groups.size() == SnapshotLimits.CHARTED_GROUPS_MAX
                                        ? "at least %s more {group|groups}"
                                        : "%s more {group|groups}",
                                more);
        return new Chart(
                "lag",
                say("Consumer lag, records"),
                say("records"),
                groups.isEmpty() ? say("no group yet") : left,
                series);
    }
}
