package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.english;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.projection.snapshot.FrameTraffic;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.Drawing;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawingInput;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextMeasure;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The stage at one level, at rest.
///
/// @param drawing the complete drawing of the moment for which it was made
/// @param below the wires, which lie below the dots
/// @param above everything else
/// @param dots the requests in flight; in lessons `recordDots` are drawn instead
/// @param heldFrames the held frames, on top of everything
/// @param replicaShapes a shape for each replica
/// @param names of its brokers, in their order
/// @param geometry where the cards are
record StageDrawing(
        Drawing drawing,
        Drawing below,
        Drawing above,
        RequestDots dots,
        RecordDots recordDots,
        HeldFrames heldFrames,
        List<ReplicaShape> replicaShapes,
        List<CardHeader.Name> names,
        StageGeometry geometry) {
    private static final String SAMPLED =
            english("Only some requests are drawn. Wider lines mean more requests per second.");
    private static final String DELIVERS =
            english("F10 delivers the selected message, or the one held longest.");
    private static final String AS_WIDTH =
            english(
                    "Single requests are not drawn here. Wider lines mean more requests per"
                            + " second.");

    static StageDrawing of(
            DrawingInput input,
            StageContent content,
            RecordContents contents,
            StageGeometry geometry,
            ReceivedRecords received,
            List<RecordFlow.Way> ways,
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
        new MajorityFrame(above, content, highlight).draw(geometry);
        new CardWords(above, content, brokers).draw();
        ClientPlaces places =
                new ClientColumns(above, content, highlight, input.pointedOut(), received, contents)
                        .draw(geometry);
        LinkLines lines = new LinkLines(below, content, geometry, brokers, places, highlight);
        lines.draw();
        new RefusedLines(above, content, geometry, brokers, places).draw();
        AddressWords.wires(below, content, lines);
        Legend legend = new Legend(above, input.palette(), geometry.legend());
        if (content.options().isLesson()) {
            // The lesson explains the signs.
            TurnButtons.draw(above, content, geometry.legend());
            if (!TurnButtons.areDrawn(content)) {
                content.leftOut().draw(above, geometry.legend());
            }
        } else if (geometry.level() == ZoomLevel.MATRIX) {
            legend.ofGlyphs(content.topics());
        } else {
            legend.ofLogs();
        }
        return new StageDrawing(
                        Drawing.EMPTY,
                        below.drawing(input.width(), geometry.height()),
                        above.drawing(input.width(), geometry.height()),
                        new RequestDots(lines, content, highlight),
                        new RecordDots(lines, content, contents, brokers.replicaShapes()),
                        new HeldFrames(lines, geometry, content.nodes(), input.selection()),
                        brokers.replicaShapes(),
                        brokers.names(),
                        geometry)
                .at(input, ways, measure);
    }

    /// The same with other wires and cards. [#at] then makes its complete drawing.
    StageDrawing with(Drawing wires, Drawing cards) {
        return new StageDrawing(
                drawing,
                wires,
                cards,
                dots,
                recordDots,
                heldFrames,
                replicaShapes,
                names,
                geometry);
    }

    /// The same drawing with what moves at its place at another moment.
    ///
    /// @param ways the records on their way in a lesson
    StageDrawing at(DrawingInput input, List<RecordFlow.Way> ways, TextMeasure measure) {
        DrawingBuilder moving = new DrawingBuilder(measure);
        if (recordDots.content().options().isLesson()) {
            recordDots.draw(moving, ways, input, above.elements());
        } else {
            drawRequests(moving, input);
        }
        Drawing between = moving.drawing(input.width(), geometry.height());
        DrawingBuilder standing = new DrawingBuilder(measure);
        LineSigns.draw(standing, input.palette(), recordDots.content(), recordDots.lines(), ways);
        if (recordDots.content().options().showsAll()) {
            heldFrames.draw(standing, input, recordDots.content().options());
        }
        Drawing onTop = standing.drawing(input.width(), geometry.height());
        DrawingBuilder pointing = new DrawingBuilder(measure);
        Rings.draw(pointing, above.elements(), pointedOut(input));
        Drawing rings = pointing.drawing(input.width(), geometry.height());
        DrawingBuilder pulsing = new DrawingBuilder(measure);
        Pulsing.draw(pulsing, above.elements(), input, recordDots.content().pulsingEndMs());
        StageOptions options = recordDots.content().options();
        if (options.lit() != null) {
            NamedElements.of(
                            options.lit(),
                            joined(below.elements(), above.elements(), onTop.elements()))
                    .light(pulsing);
        }
        Drawing halos = pulsing.drawing(input.width(), geometry.height());
        StageContent content = recordDots.content();
        List<DrawnElement> bright = options.references().isEmpty() ? rings.elements() : List.of();
        List<Shape> shapes =
                options.isLesson()
                        ? joined(
                                Dimming.of(bright, above.elements(), content, geometry)
                                        .apply(List.of(below, above)),
                                between.shapes(),
                                onTop.shapes(),
                                halos.shapes())
                        : joined(
                                below.shapes(),
                                between.shapes(),
                                above.shapes(),
                                onTop.shapes(),
                                rings.shapes());
        Drawing whole =
                new Drawing(
                        between.width(),
                        between.height(),
                        shapes,
                        // Rings come first, so that the mouse still reaches what they surround.
                        joined(
                                rings.elements(),
                                below.elements(),
                                between.elements(),
                                above.elements(),
                                onTop.elements()));
        whole = AnswerMarks.on(whole, options.answers(), measure);
        return new StageDrawing(
                whole, below, above, dots, recordDots, heldFrames, replicaShapes, names, geometry);
    }

    private List<Subject> pointedOut(DrawingInput input) {
        return recordDots.content().options().isLesson()
                ? Dimming.withTopics(input.pointedOut(), input.snapshot())
                : input.pointedOut();
    }

    /// The requests in flight, and a note on those that are not drawn.
    private void drawRequests(DrawingBuilder moving, DrawingInput input) {
        boolean sampled = input.snapshot().sampled();
        FrameTraffic traffic = input.snapshot().traffic();
        boolean someLeftOut = (!geometry.hasTrunks() && dots.draw(moving, input)) || sampled;
        if (!HeldFrames.summary(traffic, true).isEmpty()) {
            String more = geometry.hasTrunks() ? say(AS_WIDTH) : someLeftOut ? say(SAMPLED) : "";
            frames(moving, geometry, traffic, someLeftOut ? say("sampled") + "; " : "", more);
        } else if (geometry.hasTrunks()) {
            if (!input.snapshot().clients().isEmpty()) {
                note(moving, geometry, say("line width: requests/s"), say(AS_WIDTH));
            }
        } else if (someLeftOut) {
            note(moving, geometry, say("requests are sampled"), say(SAMPLED));
        }
    }

    @SafeVarargs
    private static <T> List<T> joined(List<T>... layers) {
        List<T> all = new ArrayList<>();
        for (List<T> layer : layers) {
            all.addAll(layer);
        }
        return Collections.unmodifiableList(all);
    }

    /// The number of held and delayed frames.
    private static void frames(
            DrawingBuilder builder,
            StageGeometry geometry,
            FrameTraffic traffic,
            String prefix,
            String more) {
        Box box = geometry.clients();
        double y = geometry.legend().centreY();
        String whole = prefix + HeldFrames.summary(traffic, false);
        boolean fits = builder.width(whole, TextStyle.SMALL) <= box.width();
        String words = fits ? whole : prefix + HeldFrames.summary(traffic, true);
        String text = builder.fit(words, box.width(), TextStyle.SMALL);
        double end =
                builder.label(
                        box.x(), y, text, TextStyle.SMALL, Ink.WARNING_TEXT, Tint.of(Ink.STAGE));
        builder.add(
                new DrawnElement(
                        "frames",
                        DrawnElement.Role.NOTE,
                        text,
                        "WAITING",
                        say("Waiting: %s\n%s", whole, say(DELIVERS))
                                + (more.isEmpty() ? "" : "\n" + more),
                        new Box(box.x(), y - 8, Math.max(1, end - box.x()), 16)));
    }

    private static void note(
            DrawingBuilder builder, StageGeometry geometry, String words, String tip) {
        Box box = geometry.clients();
        double y = geometry.legend().centreY();
        Tint on = Tint.of(Ink.STAGE);
        double end = builder.label(box.x(), y, words, TextStyle.SMALL, Ink.MUTED, on);
        builder.add(
                new DrawnElement(
                        "sampled",
                        DrawnElement.Role.NOTE,
                        words,
                        "SAMPLED",
                        tip,
                        new Box(box.x(), y - 8, end - box.x(), 16)));
    }
}
