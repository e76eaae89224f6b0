package dev.vitrine.picture.details.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.logs.ReplicaComparison.Row;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.words.SubjectText;

import org.jspecify.annotations.Nullable;

import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// The logs of the selected partition's replicas, aligned by offset, with a legend.
public final class ReplicasPicture implements DrawingSource {
    private static final double MARGIN = 10;
    private static final double NAME_WIDTH = 128;
    private static final double CELL_HEIGHT = 22;
    private static final double LEGEND_LINE = 18;
    private static final Paint GROUND = Paint.of(Colour.STAGE);

    /// While the picture follows the log end, one column in this many may show records that are not
    /// read yet.
    private static final int UNREAD_PART = 4;

    private final LogReadCache cache;
    private final RecordFateText fates;
    private final OffsetView view = new OffsetView();

    private @Nullable TopicPartition shown;
    private @Nullable Long chosen;
    private RecordHighlight highlight = RecordHighlight.NONE;
    private long highWatermark;
    private List<LogExplanations.Remark> remarks = List.of();

    /// @param zone the time zone of the timestamps
    /// @param redraw called when records have arrived
    public ReplicasPicture(LogPort port, ZoneId zone, Runnable redraw) {
        cache = new LogReadCache(port, System::nanoTime);
        cache.onChange(redraw);
        fates = new RecordFateText(port, zone);
    }

    @Override
    public String id() {
        return "replicas";
    }

    @Override
    public String describe(Snapshot snapshot) {
        PartitionView partition = shown == null ? null : snapshot.partition(shown);
        if (partition == null) {
            return say("The replicas' logs, aligned by offset");
        }
        return partition.logs().stream()
                .map(log ->
                        say(
                                "broker %s: high watermark %s, log end %s",
                                log.node(), log.highWatermark(), log.logEndOffset()))
                .collect(
                        Collectors.joining("; ", say("Replicas of %s:", partition.id()) + " ", ""));
    }

    /// The sentences that explain the last drawing.
    public List<LogExplanations.Remark> remarks() {
        return remarks;
    }

    public void showHighWatermark() {
        view.reveal(highWatermark);
    }

    /// The wheel belongs to the panel around the picture.
    @Override
    public boolean moved(Gesture gesture) {
        boolean isAcross = Math.abs(gesture.dx()) > Math.abs(gesture.dy());
        return (gesture.kind() != Gesture.Kind.SCROLL || isAcross) && view.moved(gesture);
    }

    @Override
    public boolean pressed(DrawnElement element) {
        if (element.value() instanceof RecordOffset(long offset)) {
            chosen = chosen != null && chosen == offset ? null : Long.valueOf(offset);
            return true;
        }
        return false;
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        DrawingBuilder drawing = new DrawingBuilder(measure);
        PartitionView partition = partitionOf(input.selection(), input.snapshot());
        turnTo(partition == null ? null : partition.id());
        if (partition == null) {
            remarks = List.of();
            return drawing.drawing(input.width(), 0);
        }
        ReplicaComparison comparison = ReplicaComparison.of(input.snapshot(), partition);
        highWatermark = comparison.highWatermark();
        OffsetWindow window = readWindow(input, comparison);
        remarks = LogExplanations.of(input.snapshot(), comparison, gaps(comparison, window));
        double y =
                new LogsDrawing(
                                drawing,
                                input,
                                comparison,
                                window,
                                cache,
                                fates,
                                MARGIN,
                                CELL_HEIGHT,
                                chosen,
                                GROUND)
                        .draw(MARGIN / 2);
        y =
                new LogLegend(drawing, input.palette(), comparison, cache, window, GROUND)
                        .draw(MARGIN, input.width() - MARGIN, y + MARGIN / 2, LEGEND_LINE);
        return drawing.drawing(input.width(), Math.ceil(y + MARGIN / 2));
    }

    private static @Nullable PartitionView partitionOf(@Nullable Subject selection, Snapshot now) {
        TopicPartition id = SubjectText.partitionOf(selection);
        return selection instanceof Subject.OfMessage message
                ? now.partitionOf(message)
                : id == null ? null : now.partition(id);
    }

    private void turnTo(@Nullable TopicPartition id) {
        if (!Objects.equals(id, shown)) {
            shown = id;
            chosen = null;
            highlight = RecordHighlight.NONE;
            view.followEnd();
        }
        cache.selectPartition(id);
    }

    /// Chooses the offsets to draw, and asks for their records.
    private OffsetWindow readWindow(DrawingInput input, ReplicaComparison comparison) {
        OffsetWindow window = window(input, comparison, comparison.end());
        List<Range> marked = input.highlight().of(comparison.partition().id());
        if (!input.highlight().equals(highlight) && !marked.isEmpty()) {
            view.reveal(marked.getFirst().from());
            window = window(input, comparison, comparison.end());
        }
        highlight = input.highlight();
        for (Row row : comparison.rows()) {
            if (row.log() != null) {
                cache.requestRecords(row.log(), row.up(), window.from(), window.to());
            }
        }
        return view.follows() ? window(input, comparison, followed(comparison, window)) : window;
    }

    private OffsetWindow window(DrawingInput input, ReplicaComparison comparison, long end) {
        double x = MARGIN + NAME_WIDTH;
        // Dropped records after the last log end need a column for their word.
        boolean endsDropped = comparison.rows().stream().allMatch(row -> row.end() < end);
        return view.computeWindow(
                x, input.width() - MARGIN - x, comparison.start(), endsDropped ? end + 1 : end);
    }

    /// The end of the shown offsets while the picture follows the log end. If the log grows faster
    /// than it is read, it is shown up to a few columns after the last read.
    private long followed(ReplicaComparison comparison, OffsetWindow newest) {
        Row leader = comparison.leader();
        ReplicaView log = leader == null || !leader.up() ? null : leader.log();
        if (log == null) {
            return comparison.end();
        }
        long read = cache.of(log.node()).readTo(log);
        return read == log.logEndOffset()
                ? comparison.end()
                : Math.min(comparison.end(), read + newest.columns() / UNREAD_PART);
    }

    /// The number of visible offsets that compaction has removed from the leader's log.
    private long gaps(ReplicaComparison comparison, OffsetWindow window) {
        Row leader = comparison.leader();
        ReplicaView log = leader == null ? null : leader.log();
        return log == null
                ? 0
                : LongStream.range(
                                Math.max(window.from(), log.logStartOffset()),
                                Math.min(window.to(), log.compactedTo()))
                        .filter(offset -> cache.isGap(log, offset))
                        .count();
    }
}
