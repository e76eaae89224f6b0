package dev.vitrine.picture.frames.grid;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;

import java.util.List;

/// Marks the coordinator of each group at the foot of its broker's column, with a dotted wire to
/// the group.
record CoordinatorMarks(Grid grid) {
    private static final double ABOVE_EDGE = 13;

    /// The route from a group's column to that of a broker.
    static Route route(GridFrame frame, GridFrame.GroupPlace group, int broker) {
        Box line = line(frame, broker);
        return Route.through(
                List.of(
                        new Point(group.frame().x(), line.centreY()),
                        new Point(line.right(), line.centreY())));
    }

    private static Box line(GridFrame frame, int broker) {
        Box column = GridFrame.inner(frame.column(broker));
        double height = DrawingBuilder.PILL_HEIGHT;
        return new Box(
                column.x(),
                frame.column(broker).bottom() - ABOVE_EDGE - height / 2,
                column.width(),
                height);
    }

    void draw() {
        for (NodeView broker : grid.frame().brokers()) {
            Place place = Place.rightIn(line(grid.frame(), broker.id()), grid.ground(broker));
            for (Note note : grid.model().rules().ofBroker(broker)) {
                if (note.meaning().sign() == Sign.GROUP_COORDINATOR) {
                    grid.placer().add(note, List.of(place));
                    grid.placer().addLast(() -> wire(note.meaning(), broker.id()));
                }
            }
        }
    }

    /// Draws the dotted wire from the mark to each of its groups, with gaps for the labels on its
    /// way.
    private void wire(SignMeaning mark, int broker) {
        for (GridFrame.GroupPlace group : grid.frame().groups()) {
            if (mark.isAbout(new Subject.OfGroup(group.readers().name()))) {
                Route route = route(grid.frame(), group, broker);
                double y = route.at(0).y();
                Paint paint = Paint.mix(mark.colour(), 0.5, Colour.STAGE);
                grid.placer()
                        .taken()
                        .freeParts(route.at(1).x(), route.at(0).x(), y)
                        .forEach(part ->
                                grid.below()
                                        .add(
                                                new Shape.Path(
                                                        List.of(part.x(), part.right()),
                                                        List.of(y, y),
                                                        1.25,
                                                        paint,
                                                        Shape.Dash.DOTTED)));
            }
        }
    }
}
