package dev.vitrine.picture.frames.topics;

import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.Shape;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/// Topics and programs in one column, for a narrow stage. A program stands below the first topic
/// that it reads, or else above the first that it writes. An arrow to a topic further away runs
/// along the side.
final class StackedFlow {
    private static final double TOP = 14;
    private static final double GUTTER = 24;
    private static final double GAP = 26;
    private static final double BETWEEN = 10;
    private static final double LANE = 8;
    private static final int LANES = 2;
    private static final int PROGRAMS_IN_LINE = 2;
    private static final double PEN = 2;
    private static final double HEAD = 6;

    private final Sheet sheet;
    private final double width;
    private final Map<TopicCard, Box> topics = new LinkedHashMap<>();
    private final Map<ProgramCard, Box> programs = new LinkedHashMap<>();
    private double y = TOP;
    private int sideArrows;

    private StackedFlow(Sheet sheet) {
        this.sheet = sheet;
        this.width = Math.floor(sheet.input().width() - 2 * GUTTER);
    }

    /// @return the lower edge of the lowest card
    static double draw(Sheet sheet, List<TopicView> shown) {
        StackedFlow flow = new StackedFlow(sheet);
        List<Program> left = new ArrayList<>(sheet.programs());
        for (TopicView topic : shown) {
            flow.place(
                    left, each -> each.reads().isEmpty() && each.writes().contains(topic.name()));
            TopicCard card = new TopicCard(sheet, topic, flow.width);
            flow.topics.put(card, new Box(GUTTER, flow.y, flow.width, card.height(Density.TIGHT)));
            flow.y += card.height(Density.TIGHT) + GAP;
            flow.place(left, each -> each.reads().contains(topic.name()));
        }
        flow.place(left, _ -> true);
        flow.programs.forEach(flow::arrows);
        flow.topics.forEach((card, box) -> card.draw(box, Density.TIGHT));
        flow.programs.forEach(ProgramCard::draw);
        return flow.y - GAP;
    }

    /// Removes the matching programs from `left`, and places their cards at the current y.
    private void place(List<Program> left, Predicate<Program> belongs) {
        List<Program> here = left.stream().filter(belongs).toList();
        left.removeAll(here);
        double each = Math.floor((width - BETWEEN) / PROGRAMS_IN_LINE);
        for (List<Program> line :
                here.stream().gather(Gatherers.windowFixed(PROGRAMS_IN_LINE)).toList()) {
            List<ProgramCard> cards =
                    line.stream().map(program -> new ProgramCard(sheet, program, each)).toList();
            double height =
                    Math.ceil(cards.stream().mapToDouble(ProgramCard::height).max().orElse(0));
            for (int i = 0; i < cards.size(); i++) {
                programs.put(cards.get(i), new Box(GUTTER + i * (each + BETWEEN), y, each, height));
            }
            y += height + GAP;
        }
    }

    private void arrows(ProgramCard card, Box from) {
        topics.forEach((topic, box) -> {
            if (card.program().writes().contains(topic.name())) {
                arrow(way(from, box, true), card.program(), topic);
            }
            if (card.program().reads().contains(topic.name())) {
                arrow(way(from, box, false).reversed(), card.program(), topic);
            }
        });
    }

    /// The corner points of the route from a program to a topic. Records enter a topic at the left,
    /// and leave it at the right.
    private List<Point> way(Box program, Box topic, boolean writes) {
        boolean isDown = topic.y() > program.y();
        double x = Math.rint(program.centreX() + (writes ? -2 : 2) * LANE);
        double start = isDown ? program.bottom() : program.y();
        double near = isDown ? topic.y() : topic.bottom();
        if (Math.abs(near - start) <= GAP + 1) {
            return List.of(new Point(x, start), new Point(x, near));
        }
        double out = LANE * (1.5 + sideArrows++ % LANES);
        double edge = writes ? topic.x() : topic.right();
        double lane = edge + (writes ? -out : out);
        double turn = start + (isDown ? 1 : -1) * out / 2;
        double end = Math.rint(topic.centreY() + out - 2 * LANE);
        return List.of(
                new Point(x, start),
                new Point(x, turn),
                new Point(lane, turn),
                new Point(lane, end),
                new Point(edge, end));
    }

    private void arrow(List<Point> way, Program program, TopicCard topic) {
        Point tip = way.getLast();
        Point before = way.get(way.size() - 2);
        // The last segment of the route is horizontal or vertical.
        double backX = HEAD * Math.signum(before.x() - tip.x());
        double backY = HEAD * Math.signum(before.y() - tip.y());
        path(way, topic, program.isHere() ? Shape.Dash.SOLID : Shape.Dash.DASHED);
        path(
                List.of(
                        new Point(tip.x() + backX + backY, tip.y() + backY + backX),
                        tip,
                        new Point(tip.x() + backX - backY, tip.y() + backY - backX)),
                topic,
                Shape.Dash.SOLID);
    }

    private void path(List<Point> corners, TopicCard topic, Shape.Dash dash) {
        sheet.drawing()
                .add(
                        new Shape.Path(
                                corners.stream().map(Point::x).toList(),
                                corners.stream().map(Point::y).toList(),
                                PEN,
                                Paint.of(topic.colour()),
                                dash));
    }
}
