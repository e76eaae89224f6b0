package dev.vitrine.picture.frames;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.frames.cards.BrokerCards;
import dev.vitrine.picture.frames.cards.CopyLines;
import dev.vitrine.picture.frames.cards.InSyncFrame;
import dev.vitrine.picture.frames.cards.MajorityFrame;
import dev.vitrine.picture.frames.cards.ReplicaShape;
import dev.vitrine.picture.frames.clients.ClientColumns;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.grid.GridButton;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.frames.parts.Legend;
import dev.vitrine.picture.frames.parts.TurnButtons;
import dev.vitrine.picture.frames.wires.HeldFrames;
import dev.vitrine.picture.frames.wires.LineSigns;
import dev.vitrine.picture.frames.wires.LinkLines;
import dev.vitrine.picture.frames.wires.NarrowWires;
import dev.vitrine.picture.frames.wires.RefusedLines;
import dev.vitrine.picture.frames.wires.Routes;
import dev.vitrine.picture.motion.episode.Stations;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.signs.Placer;
import dev.vitrine.picture.signs.rules.SignRules;

import java.util.List;
import java.util.stream.Stream;

/// The stage layout with a card for each broker. The cards are stacked, so that equal offsets line
/// up vertically.
public record CardStage(
        StageScene scene, StageGeometry geometry, BrokerCards brokers, Routes routes)
        implements Arrangement {

    public static StageDrawing draw(
            DrawingInput input,
            StageScene scene,
            RecordContents contents,
            StageGeometry geometry,
            ReceivedRecords received,
            TextMeasure measure) {
        Layers layers = Layers.of(measure, scene);
        DrawingBuilder below = layers.below();
        DrawingBuilder above = layers.above();
        Placer placer = layers.placer();
        Highlight highlight = Highlight.of(input.snapshot(), input.selection());
        BrokerCards brokers =
                new BrokerCards(
                        above,
                        input.palette(),
                        scene,
                        geometry,
                        highlight,
                        input.highlight(),
                        contents,
                        placer);
        brokers.draw();
        CopyLines.draw(above, scene, geometry, placer.taken());
        InSyncFrame.aroundCards(below, above, scene, geometry, brokers, placer);
        new MajorityFrame(above, scene, highlight).draw(geometry.strip(scene.controllers().size()));
        ClientColumns clients =
                new ClientColumns(above, scene, highlight, input.pointedOut(), received, contents);
        ClientPlaces places = clients.draw(geometry.clients(), geometry.groups());
        SignRules rules = new SignRules(scene, contents);
        clients.addNotes(placer, scene.isNarrow() ? rules::ofClientAndRequests : rules::ofClient);
        Routes routes;
        if (scene.isNarrow()) {
            NarrowWires wires = new NarrowWires(scene, geometry, brokers, places);
            wires.draw(below);
            routes = wires;
        } else {
            LinkLines lines = new LinkLines(below, scene, geometry, brokers, places, highlight);
            lines.draw();
            new RefusedLines(above, scene, geometry, brokers, places, placer.taken()).draw();
            LineSigns.draw(layers.top(), input.palette(), scene, lines, placer.taken());
            if (!scene.has(Feature.UNNAMED_SIGNS)) {
                List<DrawnElement> drawn =
                        Stream.of(above, layers.top())
                                .flatMap(layer ->
                                        layer
                                                .drawing(input.width(), geometry.height())
                                                .elements()
                                                .stream())
                                .toList();
                clients.addMoreNotes(placer, client -> rules.besideLanes(client, drawn));
            }
            routes = lines;
        }
        if (scene.has(Feature.TURN_BUTTONS)) {
            // A lesson explains the signs itself, so the legend's line holds the buttons of the
            // student's turn.
            TurnButtons.draw(above, scene, TurnButtons.OnCards.ALL, geometry.legend());
        } else if (scene.details().ofStage()) {
            new Legend(above, input.palette(), geometry.legend()).ofLogs();
        }
        if (scene.opened() != null) {
            backButton(above, geometry.clients().x());
        }
        return layers.finish(
                new CardStage(scene, geometry, brokers, routes),
                input.width(),
                geometry.height(),
                contents);
    }

    private static void backButton(DrawingBuilder drawing, double x) {
        String text = "‹ " + say("All partitions");
        double y = DrawingBuilder.PILL_HEIGHT / 2;
        Box box = drawing.pill(x + drawing.pillWidth(text) / 2, y, text, Colour.ACCENT, true);
        drawing.add(
                new DrawnElement(
                                "all-partitions",
                                DrawnElement.Role.BUTTON,
                                text,
                                "",
                                say("All partitions"),
                                box)
                        .with(new GridButton.Close()));
    }

    @Override
    public ZoomLevel level() {
        return geometry.level();
    }

    @Override
    public Stations stations() {
        return Stations.beside(scene.brokers(), geometry.cards());
    }

    @Override
    public List<ReplicaShape> replicaShapes() {
        return brokers.replicaShapes();
    }

    @Override
    public Box noteLine() {
        Box line = geometry.legend();
        return new Box(geometry.clients().x(), line.y(), geometry.clients().width(), line.height());
    }

    @Override
    public void drawHeld(DrawingBuilder drawing, DrawingInput input, TakenPlaces taken) {
        if (scene.has(Feature.HELD_FRAMES) && routes instanceof LinkLines lines) {
            new HeldFrames(lines, geometry, scene.nodes(), input.selection())
                    .draw(drawing, input, scene, taken);
        } else if (scene.has(Feature.HELD_COUNTS)) {
            HeldFrames.countAt(
                    drawing, input.snapshot().traffic(), scene.brokers(), geometry.cards());
        }
    }

    @Override
    public Dimming dimming(List<DrawnElement> pointedOut, List<DrawnElement> elements) {
        return Dimming.of(pointedOut, elements, scene, geometry.cards(), geometry.pitch());
    }
}
