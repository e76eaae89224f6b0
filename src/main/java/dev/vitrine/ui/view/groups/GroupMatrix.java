package dev.vitrine.ui.view.groups;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.GroupHistory.Hold;
import dev.vitrine.model.projection.snapshot.GroupHistory.MemberPast;
import dev.vitrine.model.projection.snapshot.GroupHistory.Ownership;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Draws the current and the target assignment: members × partitions.
final class GroupMatrix {
    private static final double HEAD = 38;
    private static final double PITCH_MIN = 6;
    private static final double PITCH_MAX = 14;
    private static final double ROW = 16;
    private static final int COLUMNS_PER_NUMBER = 8;
    private static final Paint GROUND = Paint.of(Colour.STAGE);

    private final DrawingBuilder drawing;
    private final GroupView group;
    private final Box box;
    private final double pitch;
    private final List<TopicPartition> columns;
    private final int hidden;
    private final List<MemberPast> members;
    private final Map<TopicPartition, Hold> now = new TreeMap<>();

    GroupMatrix(DrawingBuilder drawing, GroupView group, GroupRows rows, Box area) {
        this.drawing = drawing;
        this.group = group;
        this.box = area;
        double room = area.width() - GroupGantt.NAME_WIDTH;
        group.past().open().forEach(hold -> now.put(hold.id(), hold));
        int count = Math.max(1, now.size());
        this.pitch = Math.clamp(Math.floor(room / count), PITCH_MIN, PITCH_MAX);
        int fitting = (int) Math.min(now.size(), room / pitch);
        List<TopicPartition> ids = List.copyOf(now.keySet());
        this.columns = ids.subList(0, fitting);
        this.hidden = ids.size() - fitting;
        this.members =
                rows.rows().stream().map(GroupRows.Row::last).filter(MemberPast::isHere).toList();
    }

    double height() {
        return HEAD + (members.size() + 1) * ROW;
    }

    void draw() {
        String title =
                say("CURRENT ASSIGNMENT · %s MEMBERS × %s PARTITIONS", members.size(), now.size());
        double end =
                drawing.label(
                        box.x(),
                        box.y() + 7,
                        drawing.fit(title, box.width(), TextStyle.SMALL_STRONG),
                        TextStyle.SMALL_STRONG,
                        Colour.MUTED,
                        GROUND);
        String more = hidden == 0 ? "" : say("+ %s partitions not shown", hidden);
        drawing.label(
                end + 12,
                box.y() + 7,
                drawing.fit(more, box.right() - end - 12, TextStyle.SMALL),
                TextStyle.SMALL,
                Colour.MUTED,
                GROUND);
        numbers(box.y() + 26);
        double y = box.y() + HEAD;
        for (MemberPast member : members) {
            row(member, y);
            y += ROW;
        }
        unowned(y);
    }

    private double x(int column) {
        return box.x() + GroupGantt.NAME_WIDTH + column * pitch;
    }

    /// Labels the columns: every eighth partition with its number, and the first partition of a
    /// topic with its name.
    private void numbers(double y) {
        double free = 0;
        String topic = "";
        for (int i = 0; i < columns.size(); i++) {
            TopicPartition id = columns.get(i);
            boolean first = !id.topic().equals(topic);
            topic = id.topic();
            if (first || id.partition() % COLUMNS_PER_NUMBER == 0) {
                String text = first ? id.toString() : Integer.toString(id.partition());
                double width = drawing.width(text, TextStyle.SMALL);
                if (x(i) >= free && x(i) + width <= box.right()) {
                    drawing.label(x(i), y, text, TextStyle.SMALL, Colour.MUTED, GROUND);
                    free = x(i) + width + 6;
                }
            }
        }
    }

    private void row(MemberPast member, double y) {
        name(member.name(), y);
        cells(
                0,
                columns.size(),
                Shape.Look.SOLID,
                Paint.mix(Colour.CARD_BORDER, 0.55, Colour.STAGE),
                y);
        List<Shape.Look> looks = new ArrayList<>();
        List<String> has = new ArrayList<>();
        List<String> gets = new ArrayList<>();
        for (TopicPartition id : columns) {
            Hold hold = now.get(id);
            if (hold != null && hold.memberId().equals(member.memberId())) {
                has.add(id.toString());
                looks.add(OwnershipBars.look(hold.ownership()));
            } else if (member.target().contains(id)) {
                gets.add(id.toString());
                looks.add(Shape.Look.OPEN);
            } else {
                looks.add(Shape.Look.GHOST);
            }
        }
        runs(looks, y, Paint.of(Colour.ACCENT));
        drawing.add(
                new DrawnElement(
                        "groups-matrix-" + member.memberId(),
                        DrawnElement.Role.MEMBER,
                        member.name(),
                        gets.isEmpty() ? has.isEmpty() ? "IDLE" : "OWNS" : "WAITS",
                        say(
                                        "%s owns %s",
                                        member.name(),
                                        has.isEmpty() ? say("nothing") : String.join(" ", has))
                                + (gets.isEmpty()
                                        ? ""
                                        : "; " + say("will get %s", String.join(" ", gets))),
                        new Box(box.x(), y, box.width(), ROW),
                        new Subject.OfMember(group.name(), member.memberId())));
    }

    private void unowned(double y) {
        name(say("no owner"), y);
        List<Shape.Look> looks = new ArrayList<>();
        List<String> ids = new ArrayList<>();
        for (TopicPartition id : columns) {
            Hold hold = now.get(id);
            boolean nobody = hold != null && hold.ownership() == Ownership.UNOWNED;
            looks.add(nobody ? Shape.Look.OPEN : Shape.Look.GHOST);
            if (nobody) {
                ids.add(id.toString());
            }
        }
        runs(looks, y, Paint.of(Colour.WARNING));
        drawing.add(
                new DrawnElement(
                        "groups-matrix-nobody",
                        DrawnElement.Role.NOTE,
                        say("no owner"),
                        ids.isEmpty() ? "NONE" : "SOME",
                        ids.isEmpty()
                                ? say("Every partition has an owner")
                                : say("Without an owner: %s", String.join(" ", ids)),
                        new Box(box.x(), y, box.width(), ROW)));
    }

    private void name(String name, double y) {
        drawing.label(
                box.x(),
                y + ROW / 2,
                drawing.fitName(name, GroupGantt.NAME_WIDTH - 10, TextStyle.SMALL),
                TextStyle.SMALL,
                Colour.TEXT,
                GROUND);
    }

    /// Draws neighbouring cells of one look together; [Shape.Look#GHOST] means no cell.
    private void runs(List<Shape.Look> looks, double y, Paint paint) {
        int from = 0;
        while (from < looks.size()) {
            int to = from + 1;
            while (to < looks.size() && looks.get(to) == looks.get(from)) {
                to++;
            }
            if (looks.get(from) == Shape.Look.OPEN) {
                cells(from, to, Shape.Look.OPEN, Paint.of(Colour.WARNING), y);
            } else if (looks.get(from) != Shape.Look.GHOST) {
                cells(from, to, looks.get(from), paint, y);
            }
            from = to;
        }
    }

    private void cells(int from, int to, Shape.Look look, Paint paint, double y) {
        double size = Math.min(pitch, ROW) - (pitch > 8 ? 3 : 2);
        Box first = new Box(x(from), y + (ROW - size) / 2, size, size);
        drawing.add(new Shape.Cells(first, pitch, to - from, look, paint, GROUND));
    }
}
