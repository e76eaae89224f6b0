package dev.vitrine.picture.details.groups;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.TimeAxis;
import dev.vitrine.picture.details.TimeWindow;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.TextMeasure;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/// Shows the selected group: its state machine, which member has owned which partition over time,
/// and its lag. It follows the present until the user scrolls back.
public final class OwnersPicture implements DrawingSource {
    private static final double MARGIN = 10;
    private static final int HUES_PER_TOPIC = 3;

    /// The height that the members' rows share, as long as each has room for its partitions.
    private static final double ROWS_HEIGHT = 190;

    /// Room for the lags of eight partitions.
    private static final double LAGS_HEIGHT = 192;

    private final LongSupplier runStartMs;
    private final TimeWindow time = new TimeWindow("groups");
    private String shown = "";
    private GroupRows rows = GroupRows.of(GroupHistory.NONE);

    /// @param runStartMs supplies the start time of the shown run
    public OwnersPicture(LongSupplier runStartMs) {
        this.runStartMs = runStartMs;
    }

    /// The group that a subject is or belongs to; null for none.
    public static @Nullable GroupView groupOf(@Nullable Subject subject, Snapshot now) {
        return switch (subject) {
            case Subject.OfGroup(String name) -> now.group(name);
            case Subject.OfMember(String name, String _) -> now.group(name);
            case Subject.OfClient(String name) -> {
                ClientView client = now.client(name);
                yield client == null ? null : now.group(client.group());
            }
            case null, default -> null;
        };
    }

    @Override
    public String id() {
        return "groups";
    }

    @Override
    public String describe(Snapshot snapshot) {
        GroupView group = snapshot.group(shown);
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
                RebalanceText.seconds(group.past().unownedMs(snapshot.atMs())));
    }

    @Override
    public boolean moved(Gesture gesture) {
        return time.moved(gesture, rows.past().sinceMs());
    }

    @Override
    public boolean pressed(DrawnElement element) {
        return time.pressed(element);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        DrawingBuilder drawing = new DrawingBuilder(measure, input.snapshot());
        GroupView group = groupOf(input.selection(), input.snapshot());
        shown = group == null ? "" : group.name();
        time.clear();
        if (group == null || group.past().sinceMs() == GroupHistory.NEVER) {
            return drawing.drawing(input.width(), 0);
        }
        if (rows.past() != group.past()) {
            rows = GroupRows.of(group.past());
        }
        double width = input.width() - 2 * MARGIN;
        ToIntFunction<TopicPartition> hue = hues(input.snapshot());
        double y =
                new GroupStates(drawing, group, input.nowMs()).draw(MARGIN, MARGIN, width) + MARGIN;
        if (!group.isShared()) {
            Box area = new Box(MARGIN, y, width, ROWS_HEIGHT);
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
            time.drawSpan(drawing, MARGIN, y + 7);
            y += gantt.height() + MARGIN;
        }
        GroupLags lags = new GroupLags(drawing, group, new Box(MARGIN, y, width, LAGS_HEIGHT), hue);
        lags.draw();
        return drawing.drawing(input.width(), Math.ceil(y + lags.height() + MARGIN));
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
