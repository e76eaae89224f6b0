package dev.vitrine.ui.view.groups;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Rebalance;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.ui.view.TimeAxis;
import dev.vitrine.ui.view.TimeWindow;
import dev.vitrine.ui.view.View;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/// Shows a consumer group: its state machine, which member owned which partition over time, and its
/// lag.
///
/// The view shows the selected group, or the group of the selected member; otherwise the group
/// selected before, otherwise the group that rebalanced last. It follows the present until the user
/// scrolls back.
public final class GroupsView implements View {
    private static final double MARGIN = 16;
    private static final double GAP = 24;

    /// The minimum width in pixels at which the lags stand beside the chart, not below it.
    private static final double WIDE = 860;

    private static final double LAGS_WIDTH_MIN = 250;
    private static final double LAGS_WIDTH_MAX = 400;
    private static final double LAGS_SHARE = 0.27;
    private static final int HUES_PER_TOPIC = 3;

    private final LongSupplier runStartMs;

    private final TimeWindow time = new TimeWindow("groups");

    /// The group that the user chose.
    private String chosen = "";

    private GroupRows rows = GroupRows.of(GroupHistory.NONE);

    /// @param runStartMs supplies the start time of the shown run
    public GroupsView(LongSupplier runStartMs) {
        this.runStartMs = runStartMs;
    }

    @Override
    public String id() {
        return "groups";
    }

    @Override
    public String title() {
        return say("Groups");
    }

    @Override
    public String purpose() {
        return say("A consumer group's rebalances: which member owned which partition, and when");
    }

    @Override
    public String describe(Snapshot snapshot) {
        GroupView group = group(snapshot, null);
        if (group == null) {
            return say("Groups: none yet");
        }
        if (group.isShared()) {
            return say("share group %s, %s", group.name(), group.state());
        }
        return say(
                "Group %s is %s with %s members; its partitions had no owner for %s s in total",
                group.name(),
                group.state(),
                group.members().size(),
                GroupSummary.seconds(group.past().unownedMs(snapshot.atMs())));
    }

    // ---- how it is looked at -------------------------------------------------------------------

    @Override
    public boolean moved(Gesture gesture) {
        return time.moved(gesture, rows.past().sinceMs());
    }

    @Override
    public boolean pressed(DrawnElement element) {
        return time.pressed(element);
    }

    // ---- the drawing ---------------------------------------------------------------------------

    private @Nullable GroupView group(Snapshot snapshot, @Nullable Subject selection) {
        String wanted =
                switch (selection) {
                    case Subject.OfGroup of -> of.group();
                    case Subject.OfMember of -> of.group();
                    case Subject.OfClient of -> groupOf(snapshot.client(of.client()));
                    case null -> "";
                    case Subject.OfNode _,
                            Subject.OfTopic _,
                            Subject.OfPartition _,
                            Subject.OfReplica _,
                            Subject.OfMessage _,
                            Subject.OfFrame _,
                            Subject.OfCluster _ ->
                            "";
                };
        if (snapshot.group(wanted) != null) {
            chosen = wanted;
        }
        GroupView known = snapshot.group(chosen);
        return known != null
                ? known
                : snapshot.groups().stream()
                        .max(
                                Comparator.comparing((GroupView each) -> !each.members().isEmpty())
                                        .thenComparingLong(GroupsView::rebalancedMs))
                        .orElse(null);
    }

    /// The start time of the group's last rebalance; `NEVER` if it had none.
    private static long rebalancedMs(GroupView group) {
        List<Rebalance> all = group.past().rebalances();
        return all.isEmpty() ? GroupHistory.NEVER : all.getLast().fromMs();
    }

    private static String groupOf(@Nullable ClientView client) {
        return client == null ? "" : client.group();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        DrawingBuilder drawing = new DrawingBuilder(measure, input.snapshot());
        GroupView group = group(input.snapshot(), input.selection());
        if (group == null || group.past().sinceMs() == GroupHistory.NEVER) {
            time.clear();
            drawing.emptyMessage(
                    input.width(),
                    input.height(),
                    say(
                            group == null
                                    ? "No consumer group yet: start a consumer with a group"
                                    : "There are too many groups. The history of this one is not"
                                            + " recorded."));
            return drawing.drawing(input.width(), input.height());
        }
        if (rows.past() != group.past()) {
            rows = GroupRows.of(group.past());
        }
        return new Page(drawing, input, group).draw();
    }

    /// One drawing of one group.
    private final class Page {
        private final DrawingBuilder drawing;
        private final DrawingInput input;
        private final GroupView group;
        private final double width;
        private final ToIntFunction<TopicPartition> hue;

        Page(DrawingBuilder drawing, DrawingInput input, GroupView group) {
            this.drawing = drawing;
            this.input = input;
            this.group = group;
            this.width = input.width() - 2 * MARGIN;
            this.hue = hues(input.snapshot());
        }

        /// Draws the chart of partition owners.
        ///
        /// @return its height
        private double drawOwners(Box area) {
            TimeAxis axis =
                    time.axis(
                            GroupGantt.left(area),
                            GroupGantt.right(area),
                            runStartMs.getAsLong(),
                            input.nowMs());
            GroupGantt gantt =
                    new GroupGantt(
                            drawing,
                            group,
                            rows,
                            axis,
                            area,
                            hue,
                            input.palette(),
                            input.selection());
            gantt.draw();
            time.drawSpan(drawing, MARGIN, area.y() + 7);
            return gantt.height();
        }

        private double drawRecords(Box area) {
            time.clear();
            return new ShareTable(drawing, group, area, input.nowMs(), hue).draw();
        }

        Drawing draw() {
            double y = MARGIN;
            new GroupSummary(
                            drawing,
                            group,
                            input.nowMs(),
                            new Box(MARGIN, y, width, GroupSummary.HEIGHT))
                    .draw(input.snapshot().groups());
            y += GroupSummary.HEIGHT;
            boolean beside = input.width() >= WIDE;
            double lagsWidth =
                    beside
                            ? Math.clamp(
                                    Math.floor(width * LAGS_SHARE), LAGS_WIDTH_MIN, LAGS_WIDTH_MAX)
                            : width;
            double left = beside ? width - lagsWidth - GAP : width;
            Box area = new Box(MARGIN, y, left, Math.max(0, input.height() - y - MARGIN));
            double height = group.isShared() ? drawRecords(area) : drawOwners(area);
            double bottom = y + height;
            double lagsY = beside ? y : bottom + 8;
            double lagsX = beside ? MARGIN + left + GAP : MARGIN;
            boolean many = !group.isShared() && rows.ids().size() > OwnershipBars.LANES_MAX;
            double lagsHeight = !beside ? 0 : many ? height : Math.max(height, area.height());
            GroupLags lags =
                    new GroupLags(
                            drawing, group, new Box(lagsX, lagsY, lagsWidth, lagsHeight), hue);
            lags.draw();
            if (beside) {
                bottom = Math.max(bottom, lagsY + lags.height());
            } else {
                bottom = lagsY + lags.height();
            }
            if (many) {
                GroupMatrix matrix =
                        new GroupMatrix(
                                drawing, group, rows, new Box(MARGIN, bottom + 12, width, 0));
                matrix.draw();
                bottom += 12 + matrix.height();
            }
            return drawing.drawing(input.width(), Math.max(input.height(), bottom + MARGIN));
        }
    }

    /// The colours of the partitions, as on the stage.
    private static ToIntFunction<TopicPartition> hues(Snapshot snapshot) {
        Map<String, Integer> ordinals = new TreeMap<>();
        for (TopicView topic : snapshot.topics()) {
            ordinals.put(topic.name(), topic.ordinal());
        }
        return id -> ordinals.getOrDefault(id.topic(), 0) * HUES_PER_TOPIC + id.partition();
    }
}
