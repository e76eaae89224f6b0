package dev.vitrine.ui.view.groups;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Rebalance;
import dev.vitrine.model.projection.snapshot.GroupHistory.StateSpan;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.support.text.Texts;

import java.util.ArrayList;
import java.util.List;

/// Draws the name of the group, its state machine, its protocol, the time that partitions had no
/// owner, and the names of the other groups.
final class GroupSummary {
    static final double HEIGHT = 58;

    private static final List<GroupState> CLASSIC =
            List.of(
                    GroupState.EMPTY,
                    GroupState.PREPARING_REBALANCE,
                    GroupState.COMPLETING_REBALANCE,
                    GroupState.STABLE,
                    GroupState.DEAD);
    private static final List<GroupState> CONSUMER =
            List.of(
                    GroupState.EMPTY,
                    GroupState.ASSIGNING,
                    GroupState.RECONCILING,
                    GroupState.STABLE,
                    GroupState.DEAD);
    private static final Paint GROUND = Paint.of(Colour.STAGE);
    private static final double NAME_WIDTH_MAX = 150;
    private static final double PLATE = 20;
    private static final double LINK = 12;
    private static final double CHIP_MIN = 120;
    private static final double TENTH_MS = 100;

    private final DrawingBuilder drawing;
    private final GroupView group;
    private final long nowMs;
    private final Box box;

    GroupSummary(DrawingBuilder drawing, GroupView group, long nowMs, Box box) {
        this.drawing = drawing;
        this.group = group;
        this.nowMs = nowMs;
        this.box = box;
    }

    /// @param groups all groups, so that the user can select another group
    void draw(List<GroupView> groups) {
        double y = box.y() + PLATE / 2;
        double x = name(box.x(), y) + 16;
        double end = states(x, y);
        others(groups, end + 20, y);
        drawSecondLine(box.y() + 42);
    }

    private double name(double x, double y) {
        String name = drawing.fitName(group.name(), NAME_WIDTH_MAX, TextStyle.TITLE);
        double end = drawing.label(x, y, name, TextStyle.TITLE, Colour.TEXT, GROUND);
        drawing.add(
                new DrawnElement(
                        "groups-name",
                        DrawnElement.Role.GROUP,
                        group.name(),
                        group.state().toString(),
                        say("Group %s, %s", group.name(), group.state()),
                        new Box(x, y - PLATE / 2, end - x, PLATE),
                        new Subject.OfGroup(group.name()),
                        null));
        return end;
    }

    private double states(double from, double y) {
        List<GroupState> states =
                switch (group.protocol()) {
                    case CONSUMER -> CONSUMER;
                    case SHARE -> List.of(GroupState.EMPTY, GroupState.STABLE, GroupState.DEAD);
                    case CLASSIC, UNKNOWN -> CLASSIC;
                };
        double x = from;
        for (int i = 0; i < states.size(); i++) {
            GroupState state = states.get(i);
            String name = state.toString();
            boolean lit = state == group.state();
            TextStyle style = lit ? TextStyle.SMALL_STRONG : TextStyle.SMALL;
            if (x + drawing.badgeWidth(name, style) > box.right()) {
                return x;
            }
            if (i > 0) {
                double link = x + LINK;
                drawing.add(
                        new Shape.Line(
                                x,
                                Math.round(y),
                                link,
                                Math.round(y),
                                1,
                                Paint.of(
                                        i == states.size() - 1
                                                ? Colour.CARD_BORDER
                                                : Colour.FAINT)));
                x = link;
            }
            Box plate =
                    drawing.badge(
                            x,
                            y,
                            PLATE,
                            name,
                            style,
                            lit ? Colour.ON_ACCENT : Colour.MUTED,
                            lit ? Paint.of(Colour.ACCENT) : GROUND,
                            Paint.of(lit ? Colour.ACCENT : Colour.CARD_BORDER),
                            Shape.Dash.SOLID);
            drawing.add(
                    new DrawnElement(
                            "groups-state-" + name,
                            DrawnElement.Role.NOTE,
                            name,
                            lit ? "LIT" : "DARK",
                            stateTip(state, lit),
                            plate));
            x = plate.right();
        }
        return x;
    }

    private String stateTip(GroupState state, boolean lit) {
        List<StateSpan> spans = group.past().states();
        if (lit && !spans.isEmpty()) {
            return say(
                    "%s has been %s for %s",
                    group.name(), state, NumberFormats.duration(nowMs - spans.getLast().fromMs()));
        }
        for (int i = spans.size() - 2; i >= 0; i--) {
            if (spans.get(i).state() == state) {
                long from = spans.get(i).fromMs();
                long to = spans.get(i + 1).fromMs();
                return say(
                        "%s for %s, until %s ago",
                        state,
                        NumberFormats.duration(to - from),
                        NumberFormats.duration(nowMs - to));
            }
        }
        return say("%s has not been %s in the recorded time", group.name(), state);
    }

    private void others(List<GroupView> groups, double from, double y) {
        int left = groups.size() - 1;
        if (left == 0) {
            return;
        }
        String also = say("other {1$group|groups}", left);
        double x = from + drawing.width(also, TextStyle.SMALL) + 8;
        if (x + CHIP_MIN <= box.right()) {
            drawing.label(from, y, also, TextStyle.SMALL, Colour.MUTED, GROUND);
        } else {
            x = from;
        }
        for (GroupView other : GroupView.runningFirst(groups)) {
            if (other.name().equals(group.name())) {
                continue;
            }
            String name = drawing.fitName(other.name(), NAME_WIDTH_MAX, TextStyle.SMALL);
            double more = left > 1 ? 70 : 0;
            if (x + drawing.badgeWidth(name, TextStyle.SMALL) + more > box.right()) {
                break;
            }
            Box chip =
                    drawing.badge(
                            x,
                            y,
                            PLATE,
                            name,
                            TextStyle.SMALL,
                            Colour.TEXT,
                            Paint.of(Colour.CARD),
                            Paint.of(Colour.CARD_BORDER),
                            Shape.Dash.SOLID);
            drawing.add(
                    new DrawnElement(
                            "groups-choose-" + other.name(),
                            DrawnElement.Role.GROUP,
                            other.name(),
                            other.state().toString(),
                            say("Show group %s, %s", other.name(), other.state()),
                            chip,
                            new Subject.OfGroup(other.name()),
                            null));
            x = chip.right() + 6;
            left--;
        }
        String more = say("+ %s more", left);
        if (left > 0 && x + drawing.width(more, TextStyle.SMALL) <= box.right()) {
            drawing.label(x, y, more, TextStyle.SMALL, Colour.MUTED, GROUND);
        }
    }

    private void drawSecondLine(double y) {
        if (group.isShared()) {
            String all = drawing.fit(String.join(" · ", text()), box.width(), TextStyle.BODY);
            drawing.label(box.x(), y, all, TextStyle.BODY, Colour.MUTED, GROUND);
            return;
        }
        GroupHistory past = group.past();
        String number = seconds(past.unownedMs(nowMs)) + " s";
        String what = say("without an owner, added up over all partitions");
        if (!past.rebalances().isEmpty()) {
            Rebalance last = past.rebalances().getLast();
            what += "; " + say("%s s in the last rebalance", seconds(past.unownedMs(last, nowMs)));
        }
        double x = box.x();
        double end = drawing.label(x, y, number, TextStyle.NAME, Colour.TEXT, GROUND);
        end = drawing.label(end + 5, y, what, TextStyle.BODY, Colour.MUTED, GROUND);
        drawing.add(
                new DrawnElement(
                        "groups-unowned",
                        DrawnElement.Role.NOTE,
                        number,
                        "",
                        unownedTip(past),
                        new Box(x, y - 9, end - x, 18)));
        String rest = String.join(" · ", text());
        double room = box.right() - end - 22;
        String fitting = drawing.fit(rest, room, TextStyle.BODY);
        if (!fitting.isEmpty()) {
            drawing.labelRight(box.right(), y, fitting, TextStyle.BODY, Colour.MUTED, GROUND);
            drawing.add(
                    new DrawnElement(
                            "groups-protocol",
                            DrawnElement.Role.NOTE,
                            group.protocol().toString(),
                            group.state().toString(),
                            rest,
                            new Box(box.right() - room, y - 9, room, 18)));
        }
    }

    private List<String> text() {
        List<String> words = new ArrayList<>();
        boolean classic = group.protocol() == GroupProtocol.CLASSIC;
        words.add(say(group.protocol().message()));
        if (!group.assignor().isEmpty()) {
            words.add(group.assignor());
        }
        words.add(say(classic ? "generation %s" : "group epoch %s", group.generation()));
        if (group.coordinator() != Event.OUTSIDE) {
            words.add(say("coordinator: broker %s", group.coordinator()));
        }
        int size = group.members().size();
        words.add(say("%s {member|members}", size));
        return words;
    }

    private String unownedTip(GroupHistory past) {
        StringBuilder tip =
                new StringBuilder(
                        say(
                                "How long partitions had no owner while the group had members,"
                                        + " added up over all partitions, in the last %s",
                                NumberFormats.duration(nowMs - past.sinceMs())));
        List<Rebalance> all = past.rebalances();
        for (int i = Math.max(0, all.size() - 3); i < all.size(); i++) {
            tip.append('\n').append(text(all.get(i), past, nowMs, group.protocol()));
        }
        return tip.toString();
    }

    /// Describes a rebalance for a tooltip: its generation, its duration, the partitions taken from
    /// their owners, the time without an owner, and the request counts.
    static String text(Rebalance rebalance, GroupHistory past, long nowMs, GroupProtocol protocol) {
        boolean classic = protocol == GroupProtocol.CLASSIC;
        long until = rebalance.isOpen() ? nowMs : rebalance.toMs();
        String asked =
                classic
                        ? say(
                                "JoinGroup ×%s, SyncGroup ×%s",
                                rebalance.joinGroups(), rebalance.syncGroups())
                        : say(
                                "JoinGroup ×%s, ConsumerGroupHeartbeat ×%s",
                                rebalance.joinGroups(), rebalance.heartbeats());
        return say(
                classic
                        ? "generation %s: %s; partitions taken from their owners: %s; without an"
                                + " owner: %s s in total; %s"
                        : "epoch %s: %s; partitions taken from their owners: %s; without an owner:"
                                + " %s s in total; %s",
                rebalance.generation(),
                say(
                        rebalance.isOpen() ? "running for %s" : "took %s",
                        NumberFormats.duration(until - rebalance.fromMs())),
                rebalance.lost(),
                seconds(past.unownedMs(rebalance, nowMs)),
                asked);
    }

    /// Formats a duration as seconds with one decimal: `3.2`.
    static String seconds(long ms) {
        long tenths = Math.round(ms / TENTH_MS);
        return NumberFormats.grouped(tenths / 10) + Texts.decimalPoint() + tenths % 10;
    }
}
