package dev.vitrine.picture.frames.grid;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Majority;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/// Draws the network of the brokers below their columns. Each broker has a plug, which cuts it off
/// or reconnects it.
record BrokerNetwork(Grid grid) {
    /// The height that the network takes from the brokers' columns.
    static final double HEIGHT = 22;

    /// The vertical distance between the wires of two sides of a split network.
    private static final double LEVEL = 5;

    private static final int LEVELS_MAX = 3;
    private static final double PLUG = 6;
    private static final double WIDTH = 1.5;
    private static final Paint ON = Paint.of(Colour.STAGE);
    private static final Paint WIRE = Paint.of(Colour.FAINT);
    private static final Paint CUT = Paint.of(Colour.DANGER);

    void draw() {
        List<NodeView> brokers = grid.frame().brokers();
        Box first = grid.frame().column(brokers.getFirst().id());
        double y = first.bottom() + HEIGHT;
        List<List<Integer>> sides = sides();
        for (int level = 0; level < sides.size(); level++) {
            wire(sides.get(level), y, Math.min(level, LEVELS_MAX - 1) * LEVEL);
        }
        for (int i = 1; i < brokers.size(); i++) {
            List<Integer> pair = List.of(brokers.get(i - 1).id(), brokers.get(i).id());
            if (sides.stream().noneMatch(side -> side.containsAll(pair))) {
                gap(grid.frame().column(pair.getLast()).x() - GridFrame.GAP / 2, y);
            }
        }
        brokers.forEach(this::plug);
        if (hasMessages()) {
            return;
        }
        if (showsVoters(sides.size() > 1)) {
            brokers.stream().filter(NodeView::controller).forEach(this::vote);
        } else if (grid.model().scene().details().ofStage()) {
            name(first, y);
        }
    }

    /// The messages of an episode travel where the network has its labels.
    private boolean hasMessages() {
        return grid.model().scene().episode().isShown();
    }

    /// Splits the brokers into sides that can still reach each other. A broker that is cut off from
    /// all others counts for its neighbour's side, because its open plug shows the cut.
    private List<List<Integer>> sides() {
        Snapshot now = grid.model().scene().snapshot();
        List<List<Integer>> sides = new ArrayList<>();
        for (NodeView node : grid.frame().brokers()) {
            List<Integer> apart = now.isCutOff(node.id()) ? List.of() : now.cutPairsOf(node.id());
            List<Integer> own = new ArrayList<>();
            for (List<Integer> side : List.copyOf(sides)) {
                boolean reaches =
                        now.isCutOff(node.id())
                                ? side.equals(sides.getLast())
                                : side.stream().allMatch(now::isCutOff)
                                        || side.stream()
                                                .anyMatch(other ->
                                                        !apart.contains(other)
                                                                && !now.isCutOff(other));
                if (reaches) {
                    own.addAll(side);
                    sides.remove(side);
                }
            }
            own.add(node.id());
            sides.add(own);
        }
        return sides;
    }

    /// Draws the wire of one side. Each side has its own level, because its brokers need not be
    /// neighbours.
    private void wire(List<Integer> side, double y, double lower) {
        DoubleSummaryStatistics xs =
                side.stream()
                        .mapToDouble(id -> grid.frame().column(id).centreX())
                        .summaryStatistics();
        grid.above()
                .add(new Shape.Line(xs.getMin(), y + lower, xs.getMax(), y + lower, WIDTH, WIRE));
        for (int id : lower > 0 ? side : List.<Integer>of()) {
            double x = grid.frame().column(id).centreX();
            grid.above().add(new Shape.Line(x, y, x, y + lower, WIDTH, WIRE));
        }
    }

    /// Draws two strokes that mark the split between neighbours on different sides.
    private void gap(double x, double y) {
        Box box = new Box(x - 2 * PLUG, y - 2 * PLUG - 2, 4 * PLUG, 3 * PLUG);
        for (double at : List.of(x - PLUG / 2, x + PLUG / 2)) {
            grid.above().add(new Shape.Line(at - 3, box.bottom(), at + 3, box.y(), WIDTH + 1, CUT));
        }
        grid.above()
                .sign(
                        "split-" + Math.round(x),
                        say("the network is split here"),
                        box,
                        SignMeaning.ofWords(Colour.DANGER_TEXT));
    }

    /// Whether to mark the voters: when the network is split, when the majority is lost, or when a
    /// broker is in trouble and only some brokers vote.
    private boolean showsVoters(boolean isSplit) {
        StageScene scene = grid.model().scene();
        List<NodeView> brokers = grid.frame().brokers();
        boolean hasFault = brokers.stream().anyMatch(each -> scene.stateOf(each).isTrouble());
        return isSplit
                || Majority.of(scene.snapshot()).isLost()
                || (hasFault && !brokers.stream().allMatch(NodeView::controller));
    }

    private void vote(NodeView node) {
        Box column = grid.frame().column(node.id());
        Box line =
                new Box(
                        column.x() + 2 * PLUG,
                        column.bottom() + 2,
                        column.width() / 2 - HEIGHT / 2 - 2 * PLUG,
                        HEIGHT - PLUG);
        grid.placer()
                .add(
                        Note.of(
                                "votes-" + node.id(),
                                Note.Look.STRONG,
                                SignMeaning.ofWords(Colour.TEXT, new Subject.OfNode(node.id())),
                                say("votes")),
                        List.of(Place.rightIn(line, ON)));
    }

    private void name(Box first, double y) {
        String name = say("network of the brokers");
        double right = first.centreX() - HEIGHT;
        if (right - grid.above().width(name, TextStyle.SMALL) >= grid.frame().busX()) {
            grid.above()
                    .labelRight(right, y - HEIGHT / 2 + 2, name, TextStyle.SMALL, Colour.MUTED, ON);
        }
    }

    private void plug(NodeView node) {
        Snapshot now = grid.model().scene().snapshot();
        DrawingBuilder drawing = grid.above();
        Box column = grid.frame().column(node.id());
        Box box = new Box(column.centreX() - HEIGHT / 2, column.bottom(), HEIGHT, HEIGHT);
        double x = box.centreX();
        double y = box.centreY();
        boolean isCutOff = now.isCutOff(node.id());
        List<Integer> apart = now.cutPairsOf(node.id());
        double gap = isCutOff ? PLUG - 2 : PLUG;
        for (int side : List.of(-1, 1)) {
            drawing.add(
                    new Shape.Line(
                            x,
                            y + side * gap,
                            x,
                            y + side * HEIGHT / 2,
                            WIDTH,
                            isCutOff ? CUT : WIRE));
            if (isCutOff) {
                drawing.add(
                        new Shape.Line(
                                box.x(),
                                y + side * gap + 3,
                                box.right(),
                                y + side * gap - 3,
                                WIDTH + 1,
                                CUT));
            }
        }
        if (!isCutOff) {
            drawing.add(
                    new Shape.Plate(
                            Box.around(x, y, x, y, PLUG),
                            PLUG,
                            apart.isEmpty() ? Paint.of(Colour.CARD) : CUT,
                            apart.isEmpty() ? Paint.of(Colour.MUTED) : CUT,
                            WIDTH,
                            Shape.Dash.SOLID));
        }
        Subject broker = new Subject.OfNode(node.id());
        boolean isCut = now.hasOwnCut(node.id());
        if (isCut && !hasMessages()) {
            String text = isCutOff ? say("cut off") : say("cut from %s", Replication.listed(apart));
            grid.placer()
                    .add(
                            Note.of(
                                    "cut-" + node.id(),
                                    Note.Look.STRONG,
                                    SignMeaning.ofWords(Colour.DANGER_TEXT, broker),
                                    text,
                                    say("cut")),
                            List.of(
                                    Place.leftIn(
                                            new Box(
                                                    box.right() + PLUG,
                                                    box.y() + 2,
                                                    Math.min(
                                                            column.width() - HEIGHT - PLUG,
                                                            grid.frame().allBrokers().right()
                                                                    + GridFrame.GAP
                                                                    - box.right()
                                                                    - PLUG),
                                                    HEIGHT - PLUG),
                                            ON),
                                    Place.rightIn(
                                            new Box(
                                                    column.x(),
                                                    box.y() + 2,
                                                    box.x() - PLUG - column.x(),
                                                    HEIGHT - PLUG),
                                            ON)));
        }
        if (grid.model().scene().has(Feature.CONTROLS)) {
            String words =
                    say(
                            isCut
                                    ? "Reconnect broker %s"
                                    : "Cut broker %s off from the other brokers",
                            node.id());
            drawing.add(
                    new DrawnElement(
                                    "plug-" + node.id(),
                                    DrawnElement.Role.BUTTON,
                                    words,
                                    "",
                                    words,
                                    box)
                            .with(
                                    new StageButton.Offer(
                                            broker, isCut ? "reconnect" : "cut-from-brokers")));
        }
    }
}
