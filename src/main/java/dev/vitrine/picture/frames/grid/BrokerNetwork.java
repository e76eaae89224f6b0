package dev.vitrine.picture.frames.grid;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;

import java.util.List;

/// Draws the network of the brokers below their columns. Each broker has a plug, which cuts it off
/// or reconnects it.
record BrokerNetwork(Grid grid) {
    /// What it takes from the height of the columns.
    static final double HEIGHT = 22;

    private static final double PLUG = 6;
    private static final double WIDTH = 2;
    private static final Tint ON = Tint.of(Ink.STAGE);
    private static final Tint WIRE = Tint.of(Ink.FAINT);
    private static final Tint CUT = Tint.of(Ink.DANGER);

    void draw() {
        List<NodeView> brokers = grid.frame().brokers();
        Box first = grid.frame().column(brokers.getFirst().id());
        double y = first.bottom() + HEIGHT;
        grid.above()
                .add(
                        new Shape.Line(
                                first.centreX(),
                                y,
                                grid.frame().column(brokers.getLast().id()).centreX(),
                                y,
                                WIDTH,
                                WIRE));
        brokers.forEach(this::plug);
        String name = say("network of the brokers");
        double right = first.centreX() - HEIGHT;
        if (right - grid.above().width(name, TextStyle.SMALL) >= grid.frame().busX()) {
            grid.above()
                    .labelRight(right, y - HEIGHT / 2 + 2, name, TextStyle.SMALL, Ink.MUTED, ON);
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
                            apart.isEmpty() ? Tint.of(Ink.CARD) : CUT,
                            apart.isEmpty() ? Tint.of(Ink.MUTED) : CUT,
                            WIDTH,
                            Shape.Dash.SOLID));
        }
        Subject broker = new Subject.OfNode(node.id());
        boolean isCut = now.hasOwnCut(node.id());
        if (isCut) {
            String text = isCutOff ? say("cut off") : say("cut from %s", Replication.listed(apart));
            grid.placer()
                    .add(
                            Note.of(
                                    "cut-" + node.id(),
                                    Note.Look.STRONG,
                                    SignMeaning.of(Sign.NOTE, Ink.DANGER_TEXT, broker),
                                    text),
                            List.of(
                                    Place.leftIn(
                                            new Box(
                                                    box.right() + PLUG,
                                                    box.y() + 2,
                                                    column.width() - HEIGHT - PLUG,
                                                    HEIGHT - PLUG),
                                            ON)));
        }
        if (grid.model().scene().isExplored()) {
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
