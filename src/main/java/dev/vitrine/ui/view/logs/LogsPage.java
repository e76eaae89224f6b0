package dev.vitrine.ui.view.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.ui.view.logs.LogsDrawing.Density;
import dev.vitrine.ui.view.logs.ReplicaComparison.Row;

import org.jspecify.annotations.Nullable;

/// Lays out and draws the view *Logs*: a title, the logs, remarks and the table.
///
/// @param chosen the offset that is marked
/// @param follows whether the view follows the log end
/// @param links null where records cannot be searched or sent
record LogsPage(
        LogReadCache cache,
        RecordFateText fates,
        @Nullable Long chosen,
        boolean follows,
        @Nullable TableLinks links) {
    private static final double MARGIN = 16;
    private static final double NAME_WIDTH = 148;
    private static final double TITLE = 24;
    private static final double SENTENCE = 18;
    private static final double CELL_MIN = 18;
    private static final double CELL_MAX = 34;

    /// The height reserved below the rows.
    private static final double FOOT = 60;

    /// Below this height of the tab, each row has only one line of text.
    private static final double LOW_BELOW = 220;

    /// From this width on the table is at the right, otherwise below.
    private static final double BESIDE_FROM = 1_080;

    private static final double TABLE_SHARE = 0.38;
    private static final double TABLE_MAX = 640;
    private static final Paint GROUND = Paint.of(Colour.STAGE);

    /// @param beside whether the table is at the right
    record Layout(
            OffsetWindow window,
            double right,
            double cellHeight,
            Density density,
            boolean beside) {}

    /// @param end one past the last offset that is shown while the view follows the log end
    static Layout layout(
            DrawingInput input, ReplicaComparison comparison, OffsetView view, long end) {
        boolean beside = input.width() >= BESIDE_FROM;
        double table = beside ? Math.min(TABLE_MAX, input.width() * TABLE_SHARE) : 0;
        double right = input.width() - MARGIN - (beside ? table + MARGIN * 1.5 : 0);
        double x = MARGIN + NAME_WIDTH;
        OffsetWindow window = view.computeWindow(x, right - x, comparison.start(), end);
        int rows = Math.max(1, comparison.rows().size());
        Density density = input.height() < LOW_BELOW ? Density.LOW : Density.ROOMY;
        double room = input.height() - 2 * MARGIN - TITLE - FOOT - SENTENCE;
        double extra = density.above() + density.gap();
        double cell = Math.clamp(room / rows - extra, CELL_MIN, CELL_MAX);
        return new Layout(window, right, Math.floor(cell), density, beside);
    }

    Drawing draw(
            DrawingInput input, TextMeasure measure, ReplicaComparison comparison, Layout layout) {
        DrawingBuilder builder = new DrawingBuilder(measure);
        OffsetWindow window = layout.window;
        title(builder, input, comparison, layout);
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
            RecordTable table =
                    new RecordTable(builder, comparison, window, fates, chosen, links, GROUND);
            y = Math.max(y, table.draw(row, cache.of(row.node()), box));
        }
        double height = Math.max(input.height(), y + MARGIN / 2);
        return builder.drawing(input.width(), height);
    }

    /// The replica that the table lists: the selected replica, else the leader, else the first
    /// replica.
    static @Nullable Row listed(ReplicaComparison comparison, @Nullable Subject selection) {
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
                        remark.bad() ? Colour.DANGER_TEXT : Colour.MUTED,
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
            DrawingBuilder builder,
            DrawingInput input,
            ReplicaComparison comparison,
            Layout layout) {
        double y = MARGIN / 2 + TITLE / 2 - 2;
        PartitionView partition = comparison.partition();
        RecordHighlight highlight = input.highlight();
        double x =
                builder.label(
                        MARGIN, y, partition.id().toString(), TextStyle.TITLE, Colour.TEXT, GROUND);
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
                        + (follows ? " · " + say("following the end") : "")
                        + (highlight.of(partition.id()).isEmpty()
                                ? ""
                                : " · " + say("highlighted: %s", highlight.description()));
        String fitting = builder.fit(state, layout.right - x - 14, TextStyle.BODY);
        x = builder.label(x + 14, y, fitting, TextStyle.BODY, Colour.MUTED, GROUND);
        new LogLegend(builder, input.palette(), comparison, cache, layout.window, GROUND)
                .draw(x + 20, layout.right, y);
    }
}
