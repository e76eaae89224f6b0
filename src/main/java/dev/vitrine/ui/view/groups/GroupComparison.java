package dev.vitrine.ui.view.groups;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.GroupHistory.Hold;
import dev.vitrine.projection.snapshot.GroupHistory.Ownership;
import dev.vitrine.projection.snapshot.GroupProtocol;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.Drawing;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawingInput;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextMeasure;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Palette;
import dev.vitrine.ui.theme.Tint;
import dev.vitrine.ui.view.View;

import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/// Compares consumer groups side by side: who read which partition since a member last joined or
/// left, and for how long nobody did. All groups have the same time scale, and their last changes
/// are at the same place.
///
/// ```text
///            eager                     cooperative
///            2 of 2 partitions stopped 1 of 2 partitions stopped
///                 Cleo joins                Finn joins
/// orders-0   Ann  │ nobody     Ann     Dan  │
/// orders-1   Ann  │ nobody     Ben     Dan  │          Finn
/// ```
///
/// The heading counts partitions, because the protocol decides which of them stop. Unless a member
/// is busy, the length of a gap depends on the next heartbeat and on the computer.
///
/// A lesson names the groups.
public final class GroupComparison implements View {
    private static final double MARGIN = 16;
    private static final double GAP = 20;
    private static final double HEADER = 66;
    private static final double AXIS = 18;
    private static final double LANE_MIN = 18;
    private static final double LANE_MAX = 46;
    private static final double LANE_GAP = 4;
    private static final double TEXT_AIR = 5;
    private static final double NARROWEST = 1.5;

    /// The share of a column that shows the time before the change.
    private static final double BEFORE = 0.16;

    /// The share of the rest that shows the time after everything has settled.
    private static final double AFTER = 0.2;

    private static final long SPAN_MS_MIN = 2_000;
    private static final long SPAN_MS_MAX = 60_000;
    private static final double SECOND_MS = 1_000;
    private static final Tint GROUND = Tint.of(Ink.STAGE);
    private static final Tint READER = Tint.mix(Ink.ACCENT, 0.28, Ink.STAGE);
    private static final Tint NEW_READER = Tint.of(Ink.ACCENT);

    private List<String> names = List.of();

    /// @param names of the groups, in the order of the columns
    public void compare(List<String> names) {
        this.names = List.copyOf(names);
    }

    @Override
    public String id() {
        return "group-comparison";
    }

    @Override
    public String title() {
        return say("Groups side by side");
    }

    @Override
    public String purpose() {
        return say("Who read which partition after a member joined or left, in several groups");
    }

    @Override
    public String describe(Snapshot snapshot) {
        return String.join(
                "; ",
                groups(snapshot).stream()
                        .map(group -> LastChange.of(group, snapshot.atMs()))
                        .map(GroupComparison::words)
                        .toList());
    }

    private static String words(LastChange change) {
        return change.group().name() + ": " + stopped(change) + ", " + longestGap(change);
    }

    private static String stopped(LastChange change) {
        return say("%s of %s partitions stopped", change.stopped(), change.partitions());
    }

    private static String longestGap(LastChange change) {
        return say("longest gap: %s s", GroupSummary.seconds(change.longestGapMs()));
    }

    private List<GroupView> groups(Snapshot snapshot) {
        return names.stream().map(snapshot::group).filter(Objects::nonNull).toList();
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        DrawingBuilder drawing = new DrawingBuilder(measure);
        List<LastChange> changes =
                groups(input.snapshot()).stream()
                        .map(group -> LastChange.of(group, input.nowMs()))
                        .toList();
        TreeSet<TopicPartition> ids = new TreeSet<>();
        changes.forEach(change -> change.holds().forEach(hold -> ids.add(hold.id())));
        if (ids.isEmpty()) {
            return drawing.drawing(input.width(), input.height());
        }
        return new Page(drawing, input, changes, List.copyOf(ids)).draw();
    }

    /// One drawing.
    private static final class Page {
        private final DrawingBuilder drawing;
        private final DrawingInput input;
        private final Palette palette;
        private final List<LastChange> changes;
        private final List<TopicPartition> ids;
        private final double namesWidth;
        private final double columnWidth;
        private final double laneHeight;
        private final double spanMs;

        Page(
                DrawingBuilder drawing,
                DrawingInput input,
                List<LastChange> changes,
                List<TopicPartition> ids) {
            this.drawing = drawing;
            this.input = input;
            this.palette = input.palette();
            this.changes = changes;
            this.ids = ids;
            this.namesWidth =
                    ids.stream()
                            .mapToDouble(id -> drawing.width(id.toString(), TextStyle.STRONG))
                            .max()
                            .orElse(0);
            double room = input.width() - 2 * MARGIN - namesWidth;
            this.columnWidth = room / changes.size() - GAP;
            double height = input.height() - 2 * MARGIN - HEADER - AXIS;
            this.laneHeight = Math.clamp(Math.floor(height / ids.size()), LANE_MIN, LANE_MAX);
            long longestMs =
                    changes.stream().mapToLong(LastChange::lengthMs).max().orElse(SPAN_MS_MIN);
            this.spanMs =
                    Math.clamp(longestMs / (1 - AFTER), SPAN_MS_MIN, SPAN_MS_MAX) / (1 - BEFORE);
        }

        Drawing draw() {
            double height = HEADER + ids.size() * laneHeight + AXIS;
            double top = Math.max(MARGIN, (input.height() - height) / 2);
            double lanes = top + HEADER;
            for (int i = 0; i < ids.size(); i++) {
                drawing.label(
                        MARGIN,
                        lanes + (i + 0.5) * laneHeight - LANE_GAP / 2,
                        ids.get(i).toString(),
                        TextStyle.STRONG,
                        Ink.MUTED,
                        GROUND);
            }
            double x = MARGIN + namesWidth + GAP;
            for (LastChange change : changes) {
                column(change, x, top);
                x += columnWidth + GAP;
            }
            return drawing.drawing(input.width(), Math.max(input.height(), top + height + MARGIN));
        }

        private double x(LastChange change, double left, long ms) {
            if (change.member() == null) {
                // Nothing has changed: its only member reads everything.
                return ms == input.nowMs() ? left + columnWidth : left;
            }
            double share = BEFORE + (ms - change.atMs()) / spanMs;
            return left + Math.clamp(share, 0, 1) * columnWidth;
        }

        private void column(LastChange change, double left, double top) {
            GroupView group = change.group();
            double lanes = top + HEADER;
            double bottom = lanes + ids.size() * laneHeight - LANE_GAP;
            String name = drawing.fit(group.name(), columnWidth, TextStyle.TITLE);
            double end = drawing.label(left, top + 8, name, TextStyle.TITLE, Ink.TEXT, GROUND);
            drawing.label(
                    end + TEXT_AIR,
                    top + 8,
                    drawing.fit(protocol(group), left + columnWidth - end, TextStyle.BODY),
                    TextStyle.BODY,
                    Ink.MUTED,
                    GROUND);
            boolean isAll = change.stopped() == change.partitions();
            if (change.member() != null) {
                Ink settled = group.state().isRebalancing() ? Ink.TEXT : Ink.GOOD_TEXT;
                drawing.label(
                        left,
                        top + 27,
                        drawing.fit(stopped(change), columnWidth, TextStyle.TITLE),
                        TextStyle.TITLE,
                        isAll ? Ink.WARNING_TEXT : settled,
                        GROUND);
            }
            double changeX = Math.round(x(change, left, change.atMs()));
            for (Hold hold : change.holds()) {
                double from = x(change, left, hold.fromMs());
                double to = x(change, left, hold.until(input.nowMs()));
                double y = lanes + ids.indexOf(hold.id()) * laneHeight;
                double width = Math.max(NARROWEST, to - from);
                bar(change, hold, new Box(from, y, width, laneHeight - LANE_GAP), changeX);
            }
            if (change.member() != null) {
                event(change, changeX, lanes, bottom);
                ticks(change, left, bottom + AXIS / 2 + 2);
            }
            drawing.add(
                    new DrawnElement(
                            "compared-" + group.name(),
                            DrawnElement.Role.GROUP,
                            group.name(),
                            isAll ? "ALL" : "SOME",
                            words(change),
                            new Box(left, top, columnWidth, bottom - top),
                            new Subject.OfGroup(group.name())));
        }

        /// `classic protocol, range`. Only in the classic protocol do members choose the assignor.
        private static String protocol(GroupView group) {
            return group.protocol() == GroupProtocol.CLASSIC
                    ? say("classic protocol") + ", " + group.assignor()
                    : say("consumer protocol");
        }

        private void bar(LastChange change, Hold hold, Box box, double changeX) {
            boolean isGap = hold.ownership() == Ownership.UNOWNED;
            Tint tint =
                    isGap
                            ? Tint.of(Ink.WARNING)
                            : change.isNew(hold.memberId()) ? NEW_READER : READER;
            Shape.Look look = isGap ? Shape.Look.OPEN : Shape.Look.SOLID;
            drawing.add(new Shape.Cells(box, box.width(), 1, look, tint, GROUND));
            String words = isGap ? say("nobody") : change.nameOf(hold.memberId());
            double textWidth = drawing.width(words, TextStyle.STRONG) + 2 * TEXT_AIR;
            // The line of the change does not cross the name.
            double start = box.x();
            if (start < changeX && start + textWidth > changeX) {
                start = changeX;
            }
            if (start + textWidth <= box.right()) {
                drawing.label(
                        start + TEXT_AIR,
                        box.centreY(),
                        words,
                        TextStyle.STRONG,
                        isGap ? Ink.WARNING_TEXT : palette.letterOn(tint),
                        isGap ? GROUND : tint);
            }
        }

        /// The line at which a member joined or left.
        private void event(LastChange change, double x, double top, double bottom) {
            drawing.add(new Shape.Line(x, top - 6, x, bottom, 2, Tint.of(Ink.TEXT)));
            drawing.label(
                    x,
                    top - 15,
                    say(change.joined() ? "%s joins" : "%s leaves", change.who()),
                    TextStyle.STRONG,
                    Ink.TEXT,
                    GROUND);
        }

        /// Seconds since the change.
        private void ticks(LastChange change, double left, double y) {
            double afterMs = spanMs * (1 - BEFORE);
            long stepMs =
                    afterMs < 5 * SECOND_MS ? 1_000 : afterMs < 25 * SECOND_MS ? 5_000 : 10_000;
            for (long ms = 0; ms <= afterMs; ms += stepMs) {
                String text = ms / 1_000 + " s";
                double x = x(change, left, change.atMs() + ms);
                if (x + drawing.width(text, TextStyle.SMALL) <= left + columnWidth) {
                    drawing.label(x, y, text, TextStyle.SMALL, Ink.MUTED, GROUND);
                }
            }
        }
    }
}
