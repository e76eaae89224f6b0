package dev.vitrine.ui.view.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.view.View;
import dev.vitrine.ui.view.logs.ReplicaComparison.Row;

import javafx.scene.Node;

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
    /// While the view follows the log end, one column in this many may show records that are not
    /// read yet.
    private static final int UNREAD_PART = 4;

    /// How many records are shown before a record that was chosen in another view.
    private static final int RECORDS_BEFORE = 3;

    private final LogReadCache cache;
    private final RecordFateText fates;
    private final OffsetView view = new OffsetView();
    private final List<Node> tools;
    private Runnable onChange = () -> {};
    private @Nullable TopicPartition shown;
    private @Nullable RecordActions actions;
    private @Nullable Long chosen;

    /// The record at the chosen offset that is open in full; null for none.
    private @Nullable RecordPlace opened;

    private RecordHighlight highlight = RecordHighlight.NONE;
    private long highWatermark;
    private boolean fits = true;
    private @Nullable Seen seen;
    private Drawing drawing = Drawing.EMPTY;

    /// A counter that increases when the user scrolls, zooms or selects. A change invalidates the
    /// cached drawing.
    private long viewVersion;

    /// @param zone the time zone of the timestamps
    public LogsView(LogPort port, ZoneId zone) {
        this(port, zone, System::nanoTime);
    }

    LogsView(LogPort port, ZoneId zone, LongSupplier nanos) {
        cache = new LogReadCache(port, nanos);
        fates = new RecordFateText(port, zone);
        tools = new LogsTools(view, () -> highWatermark, this::look).buttons();
    }

    private void look() {
        viewVersion++;
        onChange.run();
    }

    /// From now on a click shows a record, and the table has links to search and to send.
    public void setActions(RecordActions actions) {
        this.actions = actions;
        viewVersion++;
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
        viewVersion++;
        if (gesture.kind() == Gesture.Kind.SCROLL && !across) {
            return fits
                    && view.moved(
                            new Gesture(gesture.kind(), gesture.x(), gesture.y(), gesture.dy(), 0));
        }
        return view.moved(gesture);
    }

    @Override
    public boolean isButton(DrawnElement element) {
        return actions != null && element.value() != null && element.subject() == null;
    }

    @Override
    public boolean pressed(DrawnElement element) {
        switch (element.value()) {
            case RecordOffset(long offset) -> toggle(offset);
            case RecordLink(RecordPlace place) when actions == null -> toggle(place.offset());
            case RecordLink(RecordPlace place) when place.equals(opened) -> close();
            case RecordLink(RecordPlace place) -> open(place);
            case TableLinks.Search(String topic) when actions != null -> actions.search(topic);
            case TableLinks.Send(TopicPartition id) when actions != null ->
                    actions.send(id.topic(), id.partition());
            case null, default -> {
                return false;
            }
        }
        viewVersion++;
        return true;
    }

    private void toggle(long offset) {
        chosen = chosen != null && chosen == offset ? null : Long.valueOf(offset);
        opened = null;
        view.reveal(offset);
    }

    private void open(RecordPlace place) {
        chosen = place.offset();
        opened = place;
        view.reveal(place.offset());
        Objects.requireNonNull(actions).show(place);
    }

    private void close() {
        chooseNothing();
        Objects.requireNonNull(actions).hide();
    }

    /// Scrolls to a record that is open in full, and marks it.
    public void choose(RecordPlace place) {
        if (!place.equals(opened)) {
            shown = place.id();
            chosen = place.offset();
            opened = place;
            view.show(Math.max(0, place.offset() - RECORDS_BEFORE));
            look();
        }
    }

    /// Removes the mark, after the open record was closed.
    public void chooseNothing() {
        chosen = null;
        opened = null;
        look();
    }

    // ---- drawing -------------------------------------------------------------------------------

    /// The inputs of the cached drawing. The drawing is reused while they do not change.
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
        highWatermark = comparison.highWatermark();
        LogsPage.Layout layout = LogsPage.layout(input, comparison, view, comparison.end());
        if (reveals(input.highlight(), comparison)) {
            layout = LogsPage.layout(input, comparison, view, comparison.end());
        }
        read(comparison, layout.window());
        if (view.follows()) {
            long end = followed(comparison, input, layout.window());
            layout = LogsPage.layout(input, comparison, view, end);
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
                        viewVersion);
        Seen before = seen;
        if (before == null || !before.isSame(now)) {
            seen = now;
            drawing =
                    new LogsPage(cache, fates, chosen, view.follows(), links(snapshot, partition))
                            .draw(input, measure, comparison, layout);
            fits = drawing.height() <= input.height();
        }
        return drawing;
    }

    private @Nullable TableLinks links(Snapshot snapshot, PartitionView partition) {
        TopicView topic = snapshot.topic(partition.id().topic());
        return actions == null || topic == null
                ? null
                : new TableLinks(partition.id(), !topic.internal());
    }

    /// Scrolls to the highlighted records if the highlight is new. Returns whether it is new and
    /// has records in this partition.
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
            opened = null;
            highlight = RecordHighlight.NONE;
            view.followEnd();
        }
        cache.selectPartition(id);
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

    /// The end of the shown offsets while the view follows the log end. If the log grows faster
    /// than it is read, it is shown up to a few columns after the last read.
    private long followed(ReplicaComparison comparison, DrawingInput input, OffsetWindow newest) {
        Row row = LogsPage.listed(comparison, input.selection());
        ReplicaView log = row == null || !row.up() ? null : row.log();
        if (log == null) {
            return comparison.end();
        }
        long read = cache.of(log.node()).readTo(log);
        return read == log.logEndOffset()
                ? comparison.end()
                : Math.min(comparison.end(), read + newest.columns() / UNREAD_PART);
    }

    private void read(ReplicaComparison comparison, OffsetWindow window) {
        for (Row row : comparison.rows()) {
            if (row.log() != null) {
                cache.requestRecords(row.log(), row.up(), window.from(), window.to());
            }
        }
    }
}
