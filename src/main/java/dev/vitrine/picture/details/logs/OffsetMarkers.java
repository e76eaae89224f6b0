package dev.vitrine.picture.details.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.details.logs.ReplicaComparison.Flag;
import dev.vitrine.picture.details.logs.ReplicaComparison.Row;
import dev.vitrine.picture.logs.LogMark;
import dev.vitrine.picture.logs.MarkNames;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.run.RecordPlace;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Draws lines for special offsets and flags for committed offsets, with names below the logs.
/// Names that would touch move further down; a count stands for the names that do not fit.
final class OffsetMarkers {
    private static final int LINES_MAX = 4;

    /// The marks of the leader's log that are drawn in addition to the high watermark.
    private static final List<LogMark> MARKS =
            List.of(LogMark.LAST_STABLE_OFFSET, LogMark.LOG_END, LogMark.LOG_START);

    private final DrawingBuilder drawing;
    private final ReplicaComparison comparison;
    private final OffsetWindow window;
    private final Paint ground;

    OffsetMarkers(
            DrawingBuilder drawing,
            ReplicaComparison comparison,
            OffsetWindow window,
            Paint ground) {
        this.drawing = drawing;
        this.comparison = comparison;
        this.window = window;
        this.ground = ground;
    }

    /// @param line the mark whose line crosses the logs; null for the flag of a group
    private record Item(
            String id, long offset, String text, Colour colour, @Nullable LogMark line) {}

    /// Draws the lines across the logs, before the cells.
    void lines(double top, double bottom) {
        for (Item item : items()) {
            if (item.line != null && window.showsEdge(item.offset)) {
                drawing.add(item.line.line(window.edge(item.offset), top, bottom));
            }
        }
    }

    /// Draws the names of the marks and flags below the logs.
    ///
    /// @param left the names may reach this far, below the names of the brokers
    /// @return the height of the names
    double names(double left, double top) {
        List<Item> items = items();
        flags(items);
        double right = window.right() + drawing.width(MarkNames.HERE, TextStyle.MONO) / 2;
        Box room = new Box(left, top, right - left, LINES_MAX * MarkNames.LINE);
        MarkNames names =
                new MarkNames(drawing, room, ground, TextStyle.SMALL_STRONG, new TakenPlaces());
        int leftOut = 0;
        for (Item item : items) {
            leftOut += write(item, names) ? 0 : 1;
        }
        double bottom = names.bottom();
        if (leftOut > 0) {
            String more = say("+ %s more", leftOut);
            drawing.label(
                    window.x(),
                    bottom + MarkNames.LINE / 2,
                    more,
                    TextStyle.SMALL,
                    Colour.MUTED,
                    ground);
            bottom += MarkNames.LINE;
        }
        return bottom - top;
    }

    /// @return whether the name fitted
    private boolean write(Item item, MarkNames names) {
        boolean isShown = window.showsEdge(item.offset);
        String here = item.line == null ? MarkNames.COMMITTED : MarkNames.HERE;
        String sign = isShown ? here : item.offset < window.from() ? "◀" : "▶";
        double x = window.edge(Math.clamp(item.offset, window.from(), window.to()));
        Box box = names.write(x, sign, item.text, item.colour);
        if (box != null) {
            String text = item.line == null ? sign + " " + item.text : item.text;
            String state = isShown ? "SHOWN" : "OUT_OF_VIEW";
            RecordPlace next = RecordPlace.of(comparison.partition().id(), item.offset);
            drawing.add(
                    new DrawnElement(item.id, DrawnElement.Role.NOTE, text, state, text, box)
                            .with(item.line == null ? new RecordLink(next) : null));
        }
        return box != null;
    }

    /// Marks at the same offset share one label, and use the line of the first mark.
    private List<Item> items() {
        TreeMap<Long, List<LogMark>> marks = new TreeMap<>();
        long high = comparison.highWatermark();
        marks.put(high, new ArrayList<>(List.of(LogMark.HIGH_WATERMARK)));
        Row row = comparison.leader();
        ReplicaView leader = row == null ? null : row.log();
        if (leader != null) {
            for (LogMark mark : MARKS) {
                marks.computeIfAbsent(mark.offsetIn(leader), _ -> new ArrayList<>()).add(mark);
            }
        }
        List<Item> items = new ArrayList<>();
        marks.reversed()
                .forEach((offset, here) -> {
                    boolean isHigh = offset == high;
                    if (isHigh || window.showsEdge(offset)) {
                        List<String> names = here.stream().map(mark -> name(mark, isHigh)).toList();
                        String text =
                                String.join(" = ", names) + " " + NumberFormats.grouped(offset);
                        String id = isHigh ? "high-watermark" : "line-" + offset;
                        items.add(new Item(id, offset, text, Colour.TEXT, here.getFirst()));
                    }
                });
        return items;
    }

    private String name(LogMark mark, boolean isAtHighWatermark) {
        return switch (mark) {
            case HIGH_WATERMARK -> say("high watermark");
            case LAST_STABLE_OFFSET ->
                    isAtHighWatermark ? say("LSO") : say("last stable offset (LSO)");
            case LOG_END -> say("log end");
            case LOG_START -> say("log start");
        };
    }

    private void flags(List<Item> items) {
        for (Flag flag : comparison.flags()) {
            items.add(
                    new Item(
                            "flag-" + flag.group(),
                            flag.committed(),
                            say(
                                    "%s committed %s",
                                    flag.group(), NumberFormats.grouped(flag.committed())),
                            Colour.HUE_2_TEXT,
                            null));
        }
    }
}
