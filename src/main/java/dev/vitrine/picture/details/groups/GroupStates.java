package dev.vitrine.picture.details.groups;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.GroupHistory.StateSpan;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;

/// Draws the state machine of a group, with its present state filled.
record GroupStates(DrawingBuilder drawing, GroupView group, long nowMs) {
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
    private static final double PLATE = 20;
    private static final double GAP = 5;

    /// @return the y coordinate of the bottom edge
    double draw(double left, double top, double width) {
        List<GroupState> states =
                switch (group.protocol()) {
                    case CONSUMER -> CONSUMER;
                    case SHARE -> List.of(GroupState.EMPTY, GroupState.STABLE, GroupState.DEAD);
                    case CLASSIC, UNKNOWN -> CLASSIC;
                };
        double x = left;
        double y = top;
        for (GroupState state : states) {
            String name = state.toString();
            boolean lit = state == group.state();
            if (state == GroupState.DEAD && !lit) {
                continue;
            }
            if (x > left && x + drawing.badgeWidth(name, TextStyle.SMALL) > left + width) {
                x = left;
                y += PLATE + GAP;
            }
            Box plate =
                    drawing.badge(
                            x,
                            y + PLATE / 2,
                            PLATE,
                            name,
                            TextStyle.SMALL,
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
            x = plate.right() + GAP;
        }
        return y + PLATE;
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
}
