package dev.vitrine.picture.frames;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.clients.ClientState;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.frames.parts.TurnButtons;
import dev.vitrine.picture.frames.topics.FlowLayout;
import dev.vitrine.picture.frames.wires.Routes;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.rules.SignRules;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The stage of a chapter that asks for topics and programs. It has no brokers, and no records
/// travel.
public record FlowStage(StageScene scene) implements Arrangement {
    private static final double LAST_LINE = 32;
    private static final double PADDING = 8;

    public static StageDrawing draw(
            DrawingInput input, StageScene scene, RecordContents contents, TextMeasure measure) {

        Layers layers = Layers.of(measure, scene);
        SignRules rules = new SignRules(scene, contents);
        FlowLayout flow = new FlowLayout(LAST_LINE);
        flow.setContents(contents);
        scene.chapterNeeds()
                .producers()
                .forEach(plan -> flow.await(plan.name(), "", List.of(plan.topic()), List.of()));
        scene.chapterNeeds()
                .consumers()
                .forEach(plan ->
                        flow.await(
                                plan.name(),
                                plan.group(),
                                Stream.of(plan.output().topic())
                                        .filter(topic -> !topic.isEmpty())
                                        .toList(),
                                plan.topics()));
        double height = flow.draw(layers.above(), layers.placer(), input, scene);
        List<DrawnElement> cards = layers.above().drawing(input.width(), height).elements();
        for (StageClient client :
                Stream.concat(StageClient.left(scene).stream(), StageClient.right(scene).stream())
                        .toList()) {
            List<Note> notes =
                    new ArrayList<>(
                            client.view() == null
                                    ? List.of()
                                    : rules.ofClientAndRequests(client.view()));
            Stream.ofNullable(ClientState.of(client, scene, contents))
                    .map(state -> scene.marked(state.note(client.name())))
                    .filter(Note::isReferenced)
                    .forEach(notes::add);
            for (DrawnElement each :
                    ReferencedElements.ofThing(new Subject.OfClient(client.name()), cards)) {
                notes.forEach(note -> layers.placer().add(note, places(each.bounds())));
            }
        }
        TurnButtons.draw(
                layers.above(),
                scene,
                TurnButtons.OnCards.NONE,
                new Box(0, height - LAST_LINE, input.width(), LAST_LINE));
        return layers.finish(new FlowStage(scene), input.width(), height, contents);
    }

    /// The candidate places for a client's note. The cards stand close together, so the card's own
    /// last line comes first.
    private static List<Place> places(Box card) {
        double height = DrawingBuilder.PILL_HEIGHT;
        Box line =
                new Box(
                        card.x() + PADDING,
                        card.bottom() - PADDING - height,
                        card.width() - 2 * PADDING,
                        height);
        return Stream.concat(
                        Stream.of(Place.leftIn(line, Paint.of(Colour.CARD))),
                        ClientPlaces.around(card, false).stream())
                .toList();
    }

    @Override
    public ZoomLevel level() {
        return ZoomLevel.RECORDS;
    }

    @Override
    public Routes routes() {
        return Routes.NONE;
    }
}
