package dev.vitrine.ui.view.logs;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.log.LogMark;
import dev.vitrine.ui.log.OffsetWindow;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;
import dev.vitrine.ui.view.logs.ReplicaComparison.Flag;
import dev.vitrine.ui.view.logs.ReplicaComparison.Row;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/// Draws lines for special offsets and flags for committed offsets, with names below the logs.
/// Names that would touch move further down; those that do not fit are counted.
final class OffsetMarkers {
    private static final double LINE = 16;
    private static final double APART = 10;

    /// Half the gap between two cells, at most.
    private static final double GAP = 2;

    private static final int LINES_MAX = 4;
    private static final TextStyle LETTERING = TextStyle.MONO;
    private static final String UP = "▲";

    /// The marks of the leader's log beside the high watermark.
    private static final List<LogMark> MARKS =
            List.of(LogMark.LAST_STABLE_OFFSET, LogMark.LOG_END, LogMark.LOG_START);

    private static final List<LogMark> BRIEF_MARKS = List.of(LogMark.LAST_STABLE_OFFSET);

    private final DrawingBuilder drawing;
    private final ReplicaComparison comparison;
    private final OffsetWindow window;
    private final Tint ground;
    private final boolean brief;

    /// @param brief whether the names are short and only the high watermark has a line
    OffsetMarkers(
            DrawingBuilder drawing,
            ReplicaComparison comparison,
            OffsetWindow window,
            Tint ground,
            boolean brief) {
        this.drawing = drawing;
        this.comparison = comparison;
        this.window = window;
        this.ground = ground;
        this.brief = brief;
    }

    /// @param line the mark whose line crosses the logs; null for the flag of a group
    private record Item(String id, long offset, String text, Ink ink, @Nullable LogMark line) {
        Item withText(String other) {
            return new Item(id, offset, other, ink, line);
        }
    }

    /// Draws the lines across the logs, before the cells.
    void lines(double top, double bottom) {
        for (Item item : items()) {
            if (window.showsEdge(item.offset)) {
                line(item, top, bottom);
            }
        }
    }

    private void line(Item item, double top, double bottom) {
        double x = window.edge(item.offset);
        drawing.add(
                item.line == null
                        ? new Shape.Line(x, top, x, bottom, 1, Tint.of(item.ink))
                        : item.line.line(x, top, bottom));
    }

    /// Writes the names.
    ///
    /// @return the height of the names
    double names(double top) {
        List<Item> items = new ArrayList<>(items());
        flags(items);
        items.sort(Comparator.comparingLong(Item::offset).reversed());
        List<Placed> placed = new ArrayList<>();
        int left = 0;
        double bottom = top;
        for (Item item : items) {
            Placed name = place(item, top, placed);
            if (name == null) {
                left++;
                continue;
            }
            placed.add(name);
            bottom = Math.max(bottom, name.box.bottom());
        }
        for (Placed each : placed) {
            name(each, top, placed);
        }
        if (left > 0) {
            String more = say("+ %s more", left);
            drawing.label(window.x(), bottom + LINE / 2, more, LETTERING, Ink.MUTED, ground);
            bottom += LINE;
        }
        return bottom - top;
    }

    private record Placed(Item item, Box box) {}

    private void name(Placed placed, double top, List<Placed> all) {
        Item item = placed.item;
        Box box = placed.box;
        boolean here = window.showsEdge(item.offset);
        double x = window.edge(item.offset);
        if (here && box.y() > top && isClear(x, box, all)) {
            line(item, top, box.y());
        }
        drawing.label(box.x(), box.centreY(), item.text, LETTERING, item.ink, ground);
        drawing.add(
                new DrawnElement(
                        item.id,
                        DrawnElement.Role.NOTE,
                        item.text,
                        here ? "SHOWN" : "OUT_OF_VIEW",
                        item.text,
                        box));
    }

    /// Marks at the same offset share a name, and the line of the first.
    private List<Item> items() {
        TreeMap<Long, List<LogMark>> marks = new TreeMap<>();
        long high = comparison.highWatermark();
        marks.put(high, new ArrayList<>(List.of(LogMark.HIGH_WATERMARK)));
        Row row = comparison.leader();
        ReplicaView leader = row == null ? null : row.log();
        if (leader != null) {
            for (LogMark mark : brief ? BRIEF_MARKS : MARKS) {
                marks.computeIfAbsent(mark.offsetIn(leader), _ -> new ArrayList<>()).add(mark);
            }
        }
        List<Item> items = new ArrayList<>();
        marks.forEach((offset, here) -> {
            boolean isHigh = offset == high;
            if (isHigh || window.showsEdge(offset)) {
                List<String> names = here.stream().map(mark -> name(mark, isHigh)).toList();
                String text = String.join(" = ", names) + " " + NumberFormats.grouped(offset);
                String id = isHigh ? "high-watermark" : "line-" + offset;
                items.add(new Item(id, offset, text, Ink.TEXT, here.getFirst()));
            }
        });
        return items;
    }

    private String name(LogMark mark, boolean isAtHighWatermark) {
        return switch (mark) {
            case HIGH_WATERMARK -> brief ? "HW" : say("high watermark");
            case LAST_STABLE_OFFSET ->
                    brief || isAtHighWatermark ? "LSO" : say("last stable offset (LSO)");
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
                            Ink.HUE_2_TEXT,
                            null));
        }
    }

    /// A name that starts at its offset, or ends there if there is no room on the right. The arrow
    /// of a flag is always at the offset; a name that has room on neither side has no arrow.
    private @Nullable Placed place(Item item, double top, List<Placed> placed) {
        double edge = window.edge(Math.clamp(item.offset, window.from(), window.to()));
        if (item.line != null) {
            double x = Math.min(edge, window.right() - width(item));
            return place(item, Math.max(window.x(), x), top, placed);
        }
        double arrow = drawing.width(UP, LETTERING) / 2;
        if (item.offset > window.to()) {
            Item after = item.withText(item.text + " ▶");
            return place(after, window.right() - width(after), top, placed);
        }
        if (item.offset < window.from()) {
            return place(item.withText("◀ " + item.text), window.x() - arrow, top, placed);
        }
        Item right = item.withText(UP + " " + item.text);
        if (edge - arrow + width(right) <= window.right()) {
            return place(right, edge - arrow, top, placed);
        }
        Item left = item.withText(item.text + " " + UP);
        if (edge + arrow - width(left) >= window.x() - arrow) {
            return place(left, edge + arrow - width(left), top, placed);
        }
        return place(item, window.x(), top, placed);
    }

    private double width(Item item) {
        return drawing.width(item.text, LETTERING);
    }

    private @Nullable Placed place(Item item, double x, double top, List<Placed> placed) {
        double width = width(item);
        double arrow = drawing.width(UP, LETTERING) / 2;
        if (x < window.x() - GAP - arrow || x + width > window.right() + arrow) {
            return null;
        }
        for (int line = 0; line < LINES_MAX; line++) {
            Box box = new Box(x, top + 4 + line * LINE, width, LETTERING.height());
            if (placed.stream().noneMatch(other -> touches(other, box))) {
                return new Placed(item, box);
            }
        }
        return null;
    }

    /// Whether a name touches another one or the line that leads to it.
    private boolean touches(Placed other, Box box) {
        double line = window.edge(other.item.offset);
        boolean crossed =
                window.showsEdge(other.item.offset)
                        && box.y() < other.box.y()
                        && box.x() - 2 < line
                        && line < box.right() + 2;
        return crossed || touches(other.box, box);
    }

    private static boolean touches(Box one, Box other) {
        return one.x() < other.right() + APART
                && other.x() < one.right() + APART
                && one.y() < other.bottom()
                && other.y() < one.bottom();
    }

    private static boolean isClear(double x, Box own, List<Placed> all) {
        return all.stream()
                .map(Placed::box)
                .noneMatch(box -> box.x() - 1 < x && x < box.right() + 1 && box.y() < own.y());
    }
}
