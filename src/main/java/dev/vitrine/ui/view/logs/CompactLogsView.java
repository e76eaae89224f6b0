package dev.vitrine.ui.view.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TextMeasure;

import org.jspecify.annotations.Nullable;

import java.time.ZoneOffset;
import java.util.stream.Collectors;

/// The ends of the selected partition's logs, small enough for the inspector.
public final class CompactLogsView implements DrawingSource {
    private static final double NAME_WIDTH = 36;
    private static final double PITCH = 19;
    private static final double CELL = 17;
    private static final double LEGEND = 18;
    private static final int COLUMNS_MAX = 13;

    /// The background colour.
    public static final Colour GROUND_COLOUR = Colour.PANEL;

    private static final Paint GROUND = Paint.of(GROUND_COLOUR);

    private final LogReadCache cache;
    private final RecordFateText fates = new RecordFateText(LogPort.NONE, ZoneOffset.UTC);

    /// Creates a view that reads no records, and so cannot show their transactions.
    public CompactLogsView() {
        this(LogPort.NONE, () -> {});
    }

    /// @param redraw called when records have arrived
    public CompactLogsView(LogPort port, Runnable redraw) {
        cache = new LogReadCache(port, System::nanoTime);
        cache.onChange(redraw);
    }

    @Override
    public String id() {
        return "compact-microscope";
    }

    @Override
    public String describe(Snapshot snapshot) {
        return say("The replicas' logs, aligned by offset");
    }

    static String describe(PartitionView partition) {
        return partition.logs().stream()
                .map(log ->
                        say(
                                "broker %s: high watermark %s, log end %s",
                                log.node(), log.highWatermark(), log.logEndOffset()))
                .collect(
                        Collectors.joining("; ", say("Replicas of %s:", partition.id()) + " ", ""));
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        DrawingBuilder drawing = new DrawingBuilder(measure);
        PartitionView partition = partition(input.snapshot(), input.selection());
        if (partition == null) {
            return drawing.drawing(input.width(), 0);
        }
        ReplicaComparison comparison = ReplicaComparison.of(input.snapshot(), partition);
        int columns = Math.clamp((int) ((input.width() - NAME_WIDTH) / PITCH), 1, COLUMNS_MAX);
        long from = Math.max(comparison.start(), comparison.end() + 1 - columns);
        OffsetWindow window = new OffsetWindow(NAME_WIDTH, PITCH, from, columns);
        cache.selectPartition(partition.id());
        for (ReplicaComparison.Row row : comparison.rows()) {
            // Only a record says to which transaction it belongs.
            ReplicaView log = row.log();
            if (log != null && !log.transactions().isEmpty()) {
                cache.requestRecords(log, row.up(), window.from(), window.to());
            }
        }
        double y =
                new LogsDrawing(
                                drawing,
                                input,
                                comparison,
                                window,
                                cache,
                                fates,
                                0,
                                CELL,
                                LogsDrawing.Density.BRIEF,
                                null,
                                GROUND)
                        .draw(0);
        y =
                new LogLegend(drawing, input.palette(), comparison, cache, window, GROUND)
                        .wrap(0, input.width(), y + 4, LEGEND);
        return drawing.drawing(input.width(), Math.ceil(y));
    }

    private static @Nullable PartitionView partition(
            Snapshot snapshot, @Nullable Subject selection) {
        return switch (selection) {
            case Subject.OfPartition of -> snapshot.partition(of.topic(), of.partition());
            case Subject.OfReplica of -> snapshot.partition(of.topic(), of.partition());
            case Subject.OfMessage of -> snapshot.partitionOf(of);
            case null -> null;
            case Subject.OfNode _,
                    Subject.OfTopic _,
                    Subject.OfClient _,
                    Subject.OfGroup _,
                    Subject.OfMember _,
                    Subject.OfFrame _,
                    Subject.OfCluster _ ->
                    null;
        };
    }
}
