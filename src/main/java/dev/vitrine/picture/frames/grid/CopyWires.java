package dev.vitrine.picture.frames.grid;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.projection.snapshot.Obstacles;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;

import java.util.List;

/// Draws the wires on which the followers of a row copy. They run right below the cells. A wire
/// that a fault stops leaves that lane, and ends at a bar before its follower.
record CopyWires(Grid grid) {
    /// The distance from the cells to the lane.
    static final double BELOW = 3;

    private static final double WIDTH = 1.5;
    private static final double SHARE = 0.6;
    private static final double HEAD = 3.5;
    private static final double BAR = 5;

    void draw(GridRow row) {
        StageScene scene = grid.model().scene();
        PartitionView partition = row.partition();
        Obstacles obstacles = scene.snapshot().diagnostics().obstacles();
        // At rest, these wires are there only while a copy travels on them.
        boolean hasLane =
                row.isLarge() && row.inset() == null && scene.details().ofCopying(partition.id());
        if (row.isFolded()
                || grid.model().joinsBrokers()
                || scene.snapshot().isWatched()
                || (!hasLane && obstacles.linkFaults().isEmpty())) {
            return;
        }
        Replication replication = new Replication(scene, partition);
        for (int follower : replication.followers()) {
            if (replication.isStopped(follower)) {
                stopped(
                        row,
                        follower,
                        obstacles.isCut(LinkEnd.of(follower), LinkEnd.of(partition.leader())));
            } else if (hasLane) {
                grid.placer().addLast(() -> copying(row, follower));
            }
        }
    }

    /// 1 if the follower is at the right of its leader, and else -1.
    private int side(GridRow row, int follower) {
        return grid.frame().column(follower).x() > grid.frame().column(row.partition().leader()).x()
                ? 1
                : -1;
    }

    /// The gap between the columns through which the wire reaches the follower.
    private double entrance(GridRow row, int follower) {
        Box column = grid.frame().column(follower);
        return column.centreX() - side(row, follower) * (column.width() + GridFrame.GAP) / 2;
    }

    private double start(GridRow row, int follower) {
        Box cells = grid.frame().cells(row, row.partition().leader());
        return cells.centreX() + side(row, follower) * cells.width() / 2;
    }

    private void copying(GridRow row, int follower) {
        Box cells = grid.frame().cells(row, follower);
        int side = side(row, follower);
        double y = cells.bottom() + BELOW;
        double tip = entrance(row, follower) + side * 2 * HEAD;
        boolean isInSync = row.partition().isr().contains(follower);
        lane(row, start(row, follower), tip, y, isInSync ? Shape.Dash.SOLID : Shape.Dash.DASHED);
        grid.below()
                .add(
                        new Shape.Path(
                                List.of(tip - side * (HEAD + 1), tip, tip - side * (HEAD + 1)),
                                List.of(y - HEAD, y, y + HEAD),
                                WIDTH,
                                isInSync ? paint(row) : Paint.of(Colour.WARNING),
                                Shape.Dash.SOLID));
    }

    private void stopped(GridRow row, int follower, boolean isCut) {
        Box cells = grid.frame().cells(row, follower);
        double x = entrance(row, follower);
        Box bar = new Box(x - BAR / 2, cells.y(), BAR, cells.height() - 1);
        if (row.isLarge() && row.inset() == null) {
            double turn = x - side(row, follower) * 2 * BAR;
            double y = cells.bottom() + BELOW;
            grid.placer().addLast(() -> lane(row, start(row, follower), turn, y, Shape.Dash.SOLID));
            grid.below()
                    .add(
                            new Shape.Path(
                                    List.of(turn, turn, x),
                                    List.of(y, cells.centreY(), cells.centreY()),
                                    WIDTH,
                                    paint(row),
                                    Shape.Dash.SOLID));
        }
        grid.above()
                .add(
                        new Shape.Plate(
                                bar,
                                BAR / 2,
                                Paint.of(isCut ? Colour.DANGER : Colour.WARNING),
                                null,
                                0,
                                Shape.Dash.SOLID));
        Subject replica = new Replication(grid.model().scene(), row.partition()).replica(follower);
        grid.above()
                .sign(
                        "copy-bar-" + row.partition().id() + "@" + follower,
                        say(isCut ? "cut from its leader" : "copying stopped"),
                        bar,
                        SignMeaning.ofWords(Colour.DANGER_TEXT, replica));
    }

    /// Draws a horizontal wire between two x positions, with gaps for the labels on its way.
    private void lane(GridRow row, double one, double other, double y, Shape.Dash dash) {
        for (Box part :
                grid.placer().taken().freeParts(Math.min(one, other), Math.max(one, other), y)) {
            grid.below()
                    .add(
                            new Shape.Path(
                                    List.of(part.x(), part.right()),
                                    List.of(y, y),
                                    WIDTH,
                                    paint(row),
                                    dash));
        }
    }

    private Paint paint(GridRow row) {
        return Paint.mix(
                Colour.hue(grid.model().scene().hue(row.partition().id())), SHARE, Colour.CARD);
    }
}
