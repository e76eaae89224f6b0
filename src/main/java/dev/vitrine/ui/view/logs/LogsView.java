package dev.vitrine.ui.view.logs;

import static dev.vitrine.text.Texts.english;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.live.OperatingSystem;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.text.Texts;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.Drawing;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawingInput;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.RecordHighlight;
import dev.vitrine.ui.draw.TextMeasure;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.log.OffsetWindow;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Palette;
import dev.vitrine.ui.theme.Tint;
import dev.vitrine.ui.view.View;
import dev.vitrine.ui.view.logs.LogsDrawing.Density;
import dev.vitrine.ui.view.logs.ReplicaComparison.Row;

import javafx.scene.Node;
import javafx.scene.control.Button;

import org.jspecify.annotations.Nullable;

import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.LongSupplier;

/// The logs of one partition's replicas, aligned by offset, with a table of the records of one
/// replica and an explanation.
///
/// It shows the partition that was selected last.
public final class LogsView implements View {
    private static final double MARGIN = 16;
    private static final double NAME_WIDTH = 148;
    private static final double TITLE = 24;
    private static final double SENTENCE = 18;
    private static final double CELL_MIN = 18;
    private static final double CELL_MAX = 34;

    /// The room below the rows.
    private static final double FOOT = 60;

    /// On a lower tab rows have one line.
    private static final double LOW_BELOW = 220;

    /// From this width on the table is at the right, otherwise below.
    private static final double BESIDE_FROM = 1_080;

    private static final double TABLE_SHARE = 0.38;
    private static final double TABLE_MAX = 640;
    private static final double ZOOM_BUTTON = 1.44;

    /// One of this many columns may show records that are not read yet.
    private static final int UNREAD_PART = 4;

    /// How many records are shown before one that was chosen elsewhere.
    private static final int RECORDS_BEFORE = 3;

    private static final Tint GROUND = Tint.of(Ink.STAGE);

    private final LogReadCache cache;
    private final RecordFateText fates;
    private final OffsetView view = new OffsetView();
    private final List<Node> tools;
    private Runnable onChange = () -> {};
    private @Nullable TopicPartition shown;
    private @Nullable Long chosen;
    private RecordHighlight highlight = RecordHighlight.NONE;
    private long highWatermark;
    private boolean fits = true;
    private @Nullable Seen seen;
    private Drawing drawing = Drawing.EMPTY;

    /// Grows when the user scrolls, zooms or selects.
    private long looks;

    /// @param zone of the times shown
    public LogsView(LogPort port, ZoneId zone) {
        this(port, zone, System::nanoTime);
    }

    LogsView(LogPort port, ZoneId zone, LongSupplier nanos) {
        cache = new LogReadCache(port, nanos);
        fates = new RecordFateText(port, zone);
        tools =
                List.of(
                        tool(
                                "start",
                                english("Log start"),
                                english("Go to the first offset (Home)"),
                                this::toStart),
                        tool(
                                "high-watermark",
                                english("High watermark"),
                                english("Go to the high watermark"),
                                this::toHighWatermark),
                        tool(
                                "end",
                                english("End"),
                                english("Go to the end of the log and follow it (End)"),
                                view::followEnd),
                        tool(
                                "closer",
                                "+",
                                english(
                                        OperatingSystem.isMac()
                                                ? "Wider cells (pinch, or +)"
                                                : "Wider cells (Ctrl + wheel, or +)"),
                                () -> view.zoom(ZOOM_BUTTON, 0)),
                        tool(
                                "farther",
                                "−",
                                english(
                                        OperatingSystem.isMac()
                                                ? "Narrower cells (pinch, or −)"
                                                : "Narrower cells (Ctrl + wheel, or −)"),
                                () -> view.zoom(1 / ZOOM_BUTTON, 0)));
    }

    private Button tool(String id, String words, String tip, Runnable action) {
        Button button = new Button();
        LiveText.setText(button, words);
        button.setId("microscope-" + id);
        LiveText.setAccessibleTip(button, tip);
        button.setOnAction(event -> {
            action.run();
            looks++;
            onChange.run();
        });
        return button;
    }

    private void toStart() {
        view.show(0);
    }

    private void toHighWatermark() {
        view.reveal(highWatermark);
    }

    @Override
    public String id() {
        return "microscope";
    }

    @Override
    public String title() {
        return say("Logs");
    }

    @Override
    public String purpose() {
        return say("One partition's replicas, aligned by offset");
    }

    @Override
    public List<Node> tools() {
        return tools;
    }

    @Override
    public void onChange(Runnable redraw) {
        onChange = redraw;
        cache.onChange(redraw);
    }

    @Override
    public String describe(Snapshot snapshot) {
        TopicPartition id = shown;
        PartitionView partition =
                id == null ? null : snapshot.partition(id.topic(), id.partition());
        return partition == null
                ? say("The logs")
                : say("The logs. %s", CompactLogsView.describe(partition));
    }

    @Override
    public boolean moved(Gesture gesture) {
        boolean across = Math.abs(gesture.dx()) > Math.abs(gesture.dy());
        looks++;
        if (gesture.kind() == Gesture.Kind.SCROLL && !across) {
            return fits
                    && view.moved(
                            new Gesture(gesture.kind(), gesture.x(), gesture.y(), gesture.dy(), 0));
        }
        return view.moved(gesture);
    }

    @Override
    public boolean pressed(DrawnElement element) {
        if (!(element.value() instanceof RecordOffset(long offset))) {
            return false;
        }
        chosen = chosen != null && chosen == offset ? null : Long.valueOf(offset);
        view.reveal(offset);
        looks++;
        return true;
    }

    /// Shows a record, and chooses it as a click does.
    public void choose(TopicPartition id, long offset) {
        shown = id;
        chosen = offset;
        view.show(Math.max(0, offset - RECORDS_BEFORE));
        looks++;
    }

    // ---- drawing -------------------------------------------------------------------------------

    /// Everything that a drawing depends on. It is reused while this does not change.
    private record Seen(
            PartitionView partition,
            List<NodeView> nodes,
            List<GroupView> groups,
            List<ClientView> clients,
            double width,
            double height,
            @Nullable Subject selection,
            RecordHighlight highlight,
            Palette palette,
            Locale language,
            long readings,
            long looks) {
        @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
        boolean isSame(Seen other) {
            return partition == other.partition
                    && nodes == other.nodes
                    && groups == other.groups
                    && clients == other.clients
                    && width == other.width
                    && height == other.height
                    && Objects.equals(selection, other.selection)
                    && highlight == other.highlight
                    && palette == other.palette
                    && language.equals(other.language)
                    && readings == other.readings
                    && looks == other.looks;
        }
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        Snapshot snapshot = input.snapshot();
        PartitionView partition = partition(snapshot, input.selection());
        turnTo(partition);
        if (partition == null) {
            seen = null;
            DrawingBuilder builder = new DrawingBuilder(measure);
            builder.emptyMessage(input.width(), input.height(), say("No topics yet"));
            return builder.drawing(input.width(), input.height());
        }
        ReplicaComparison comparison = ReplicaComparison.of(snapshot, partition);
        Layout layout = layout(input, comparison, comparison.end());
        if (reveals(input.highlight(), comparison)) {
            layout = layout(input, comparison, comparison.end());
        }
        read(comparison, layout.window);
        if (view.follows()) {
            layout = layout(input, comparison, followed(comparison, input, layout.window));
        }
        Seen now =
                new Seen(
                        partition,
                        snapshot.nodes(),
                        snapshot.groups(),
                        snapshot.clients(),
                        input.width(),
                        input.height(),
                        input.selection(),
                        input.highlight(),
                        input.palette(),
                        Texts.locale(),
                        cache.version(),
                        looks);
        Seen before = seen;
        if (before == null || !before.isSame(now)) {
            seen = now;
            drawing = draw(input, measure, comparison, layout);
        }
        return drawing;
    }

    /// Scrolls to new highlighted records.
    @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
    private boolean reveals(RecordHighlight next, ReplicaComparison comparison) {
        List<Range> ranges = next.of(comparison.partition().id());
        if (next == highlight) {
            return false;
        }
        highlight = next;
        if (!ranges.isEmpty()) {
            view.reveal(ranges.getFirst().from());
        }
        return !ranges.isEmpty();
    }

    private void turnTo(@Nullable PartitionView partition) {
        TopicPartition id = partition == null ? null : partition.id();
        if (!Objects.equals(id, shown)) {
            shown = id;
            chosen = null;
            highlight = RecordHighlight.NONE;
            view.followEnd();
        }
        cache.turnTo(id);
    }

    /// The selected partition, else the one shown last, else the one with the most lost records,
    /// else the first.
    private @Nullable PartitionView partition(Snapshot snapshot, @Nullable Subject selection) {
        PartitionView selected =
                switch (selection) {
                    case Subject.OfPartition of -> snapshot.partition(of.topic(), of.partition());
                    case Subject.OfReplica of -> snapshot.partition(of.topic(), of.partition());
                    case Subject.OfMessage of -> snapshot.partitionOf(of);
                    case Subject.OfTopic of -> snapshot.partition(of.topic(), 0);
                    case null -> null;
                    case Subject.OfNode _,
                            Subject.OfClient _,
                            Subject.OfGroup _,
                            Subject.OfMember _,
                            Subject.OfFrame _,
                            Subject.OfCluster _ ->
                            null;
                };
        if (selected != null) {
            return selected;
        }
        PartitionView last =
                shown == null ? null : snapshot.partition(shown.topic(), shown.partition());
        if (last != null) {
            return last;
        }
        return snapshot.partitionsOfUsers().stream()
                .reduce((one, other) -> lost(other) > lost(one) ? other : one)
                .orElse(null);
    }

    private static long lost(PartitionView partition) {
        return partition.lost().stream().mapToLong(Range::size).sum();
    }

    private record Layout(
            OffsetWindow window,
            double right,
            double cellHeight,
            Density density,
            boolean beside) {}

    /// The end of the shown offsets while the view follows the log end. If the log grows faster
    /// than it is read, it is shown up to a few columns after the last read.
    private long followed(ReplicaComparison comparison, DrawingInput input, OffsetWindow newest) {
        Row row = listed(comparison, input.selection());
        ReplicaView log = row == null || !row.up() ? null : row.log();
        if (log == null) {
            return comparison.end();
        }
        long read = cache.of(log.node()).readTo(log);
        return read == log.logEndOffset()
                ? comparison.end()
                : Math.min(comparison.end(), read + newest.columns() / UNREAD_PART);
    }

    /// @param end one past the last offset that is shown while the view follows the log end
    private Layout layout(DrawingInput input, ReplicaComparison comparison, long end) {
        boolean beside = input.width() >= BESIDE_FROM;
        double table = beside ? Math.min(TABLE_MAX, input.width() * TABLE_SHARE) : 0;
        double right = input.width() - MARGIN - (beside ? table + MARGIN * 1.5 : 0);
        double x = MARGIN + NAME_WIDTH;
        OffsetWindow window = view.scope(x, right - x, comparison.start(), end);
        highWatermark = comparison.highWatermark();
        int rows = Math.max(1, comparison.rows().size());
        Density density = input.height() < LOW_BELOW ? Density.LOW : Density.ROOMY;
        double room = input.height() - 2 * MARGIN - TITLE - FOOT - SENTENCE;
        double extra = density.above() + density.gap();
        double cell = Math.clamp(room / rows - extra, CELL_MIN, CELL_MAX);
        return new Layout(window, right, Math.floor(cell), density, beside);
    }

    private void read(ReplicaComparison comparison, OffsetWindow window) {
        for (Row row : comparison.rows()) {
            if (row.log() != null) {
                cache.want(row.log(), row.up(), window.from(), window.to());
            }
        }
    }

    private Drawing draw(
            DrawingInput input, TextMeasure measure, ReplicaComparison comparison, Layout layout) {
        DrawingBuilder builder = new DrawingBuilder(measure);
        OffsetWindow window = layout.window;
        title(builder, input.palette(), comparison, layout);
        double y =
                new LogsDrawing(
                                builder,
                                input,
                                comparison,
                                window,
                                cache,
                                fates,
                                MARGIN,
                                layout.cellHeight,
                                layout.density,
                                chosen,
                                GROUND)
                        .draw(MARGIN / 2 + TITLE);
        y += 6;
        for (LogExplanations.Remark remark :
                LogExplanations.of(input.snapshot(), comparison, gaps(comparison, window))) {
            remark(builder, remark, layout.right, y);
            y += SENTENCE;
        }
        Row row = listed(comparison, input.selection());
        if (row != null) {
            Box box =
                    layout.beside
                            ? new Box(
                                    layout.right + MARGIN * 1.5,
                                    MARGIN / 2,
                                    input.width() - layout.right - MARGIN * 2.5,
                                    Math.max(input.height(), y) - MARGIN)
                            : new Box(
                                    MARGIN,
                                    y + 8,
                                    input.width() - 2 * MARGIN,
                                    input.height() - y - 8 - MARGIN);
            RecordTable table = new RecordTable(builder, comparison, window, fates, chosen, GROUND);
            y = Math.max(y, table.draw(row, cache.of(row.node()), box));
        }
        double height = Math.max(input.height(), y + MARGIN / 2);
        fits = height <= input.height();
        return builder.drawing(input.width(), height);
    }

    /// The selected replica, else the leader, else the first one.
    private static @Nullable Row listed(ReplicaComparison comparison, @Nullable Subject selection) {
        if (selection instanceof Subject.OfReplica of) {
            Row row = comparison.row(of.node());
            if (row != null && comparison.partition().id().topic().equals(of.topic())) {
                return row;
            }
        }
        Row leader = comparison.leader();
        return leader != null || comparison.rows().isEmpty()
                ? leader
                : comparison.rows().getFirst();
    }

    private long gaps(ReplicaComparison comparison, OffsetWindow window) {
        Row leader = comparison.leader();
        if (leader == null || leader.log() == null) {
            return 0;
        }
        long gaps = 0;
        for (long offset = Math.max(window.from(), leader.log().logStartOffset());
                offset < Math.min(window.to(), leader.log().compactedTo());
                offset++) {
            gaps += cache.of(leader.node()).isGap(offset) ? 1 : 0;
        }
        return gaps;
    }

    private static void remark(
            DrawingBuilder builder, LogExplanations.Remark remark, double right, double y) {
        String words = builder.fit(remark.text(), right - MARGIN, TextStyle.BODY);
        double end =
                builder.label(
                        MARGIN,
                        y + SENTENCE / 2,
                        words,
                        TextStyle.BODY,
                        remark.bad() ? Ink.DANGER_TEXT : Ink.MUTED,
                        GROUND);
        builder.add(
                new DrawnElement(
                        "remark-" + Math.round(y),
                        DrawnElement.Role.NOTE,
                        remark.text(),
                        remark.bad() ? "BAD" : "PLAIN",
                        remark.text(),
                        new Box(MARGIN, y, end - MARGIN, SENTENCE)));
    }

    private void title(
            DrawingBuilder builder, Palette palette, ReplicaComparison comparison, Layout layout) {
        double y = MARGIN / 2 + TITLE / 2 - 2;
        PartitionView partition = comparison.partition();
        double x =
                builder.label(
                        MARGIN, y, partition.id().toString(), TextStyle.TITLE, Ink.TEXT, GROUND);
        String state =
                (partition.isOffline()
                                ? say("no leader, epoch %s", partition.leaderEpoch())
                                : say(
                                        "leader broker %s, epoch %s",
                                        partition.leader(), partition.leaderEpoch()))
                        + " · "
                        + say(
                                "in sync %s",
                                partition.isr().isEmpty()
                                        ? say("none")
                                        : String.join(
                                                ", ",
                                                partition.isr().stream()
                                                        .map(String::valueOf)
                                                        .toList()))
                        + (view.follows() ? " · " + say("following the end") : "")
                        + (highlight.of(partition.id()).isEmpty()
                                ? ""
                                : " · " + say("highlighted: %s", highlight.what()));
        String fitting = builder.fit(state, layout.right - x - 14, TextStyle.BODY);
        x = builder.label(x + 14, y, fitting, TextStyle.BODY, Ink.MUTED, GROUND);
        new LogLegend(builder, palette, comparison, cache, layout.window, GROUND)
                .draw(x + 20, layout.right, y);
    }
}
