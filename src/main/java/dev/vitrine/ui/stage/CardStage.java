package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawingInput;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.TextMeasure;
import dev.vitrine.ui.grid.GridButton;
import dev.vitrine.ui.grid.ZoomLevel;
import dev.vitrine.ui.theme.Ink;

import java.util.List;

/// The brokers as cards, one below the other, so that equal offsets stand above each other.
record CardStage(
        StageContent content, StageGeometry geometry, BrokerCards brokers, LinkLines routes)
        implements Arrangement {

    static StageDrawing draw(
            DrawingInput input,
            StageContent content,
            RecordContents contents,
            StageGeometry geometry,
            ReceivedRecords received,
            TextMeasure measure) {
        DrawingBuilder below = new DrawingBuilder(measure);
        DrawingBuilder above = new DrawingBuilder(measure, input.snapshot());
        Highlight highlight = Highlight.of(input.snapshot(), input.selection());
        BrokerCards brokers =
                new BrokerCards(
                        above,
                        input.palette(),
                        content,
                        geometry,
                        highlight,
                        input.highlight(),
                        contents);
        brokers.draw();
        InSyncFrame.aroundCards(below, above, content, geometry, brokers);
        CopyLines.draw(above, content, geometry);
        Countdown.onBrokers(above, content, brokers);
        new MajorityFrame(above, content, highlight)
                .draw(ControllerStrip.of(geometry, content.controllers().size()));
        new CardWords(above, content, brokers).draw();
        ClientPlaces places =
                new ClientColumns(above, content, highlight, input.pointedOut(), received, contents)
                        .draw(geometry);
        LinkLines lines = new LinkLines(below, content, geometry, brokers, places, highlight);
        lines.draw();
        new RefusedLines(above, content, geometry, brokers, places).draw();
        AddressWords.wires(below, content, lines);
        if (content.options().isLesson()) {
            // The lesson explains the signs.
            TurnButtons.draw(above, content, geometry.legend());
        } else {
            new Legend(above, input.palette(), geometry.legend()).ofLogs();
        }
        if (content.opened() != null) {
            backButton(above, geometry.clients().x());
        }
        return new StageDrawing(
                below.drawing(input.width(), geometry.height()),
                above.drawing(input.width(), geometry.height()),
                new CardStage(content, geometry, brokers, lines),
                highlight,
                contents);
    }

    private static void backButton(DrawingBuilder drawing, double x) {
        String text = "‹ " + say("All partitions");
        double y = DrawingBuilder.PILL_HEIGHT / 2;
        Box box = drawing.pill(x + drawing.pillWidth(text) / 2, y, text, Ink.ACCENT, true);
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
    public List<Box> cards() {
        return geometry.cards();
    }

    @Override
    public List<CardHeader.Name> names() {
        return brokers.names();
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
    public void drawStanding(
            DrawingBuilder drawing, DrawingInput input, List<RecordFlow.Way> ways) {
        LineSigns.draw(drawing, input.palette(), content, routes, ways);
        if (content.options().showsAll()) {
            new HeldFrames(routes, geometry, content.nodes(), input.selection())
                    .draw(drawing, input, content.options());
        }
    }

    @Override
    public Dimming dimming(List<DrawnElement> pointedOut, List<DrawnElement> elements) {
        return Dimming.of(pointedOut, elements, content, geometry.cards(), geometry.pitch());
    }
}
