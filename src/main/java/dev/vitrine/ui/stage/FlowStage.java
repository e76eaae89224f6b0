package dev.vitrine.ui.stage;

import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawingInput;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.TextMeasure;
import dev.vitrine.ui.flow.FlowLayout;
import dev.vitrine.ui.grid.ZoomLevel;
import dev.vitrine.ui.log.LogDrawing;
import dev.vitrine.ui.sign.LogSite;
import dev.vitrine.ui.sign.Note;
import dev.vitrine.ui.sign.Place;
import dev.vitrine.ui.stage.client.ClientState;
import dev.vitrine.ui.stage.content.Highlight;
import dev.vitrine.ui.stage.content.NamedElements;
import dev.vitrine.ui.stage.content.RecordContents;
import dev.vitrine.ui.stage.content.StageClient;
import dev.vitrine.ui.stage.content.StageContent;
import dev.vitrine.ui.stage.part.ClientPlaces;
import dev.vitrine.ui.stage.part.TurnButtons;
import dev.vitrine.ui.stage.rule.SignRules;
import dev.vitrine.ui.stage.wire.Routes;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The stage of a chapter that asks for topics and programs. It has no brokers, and no records
/// travel.
record FlowStage(StageContent content) implements Arrangement {
    private static final double LAST_LINE = 32;
    private static final double PADDING = 8;

    static StageDrawing draw(
            DrawingInput input,
            StageContent content,
            RecordContents contents,
            TextMeasure measure) {
        content.arrangeAsTopics();
        Layers layers = Layers.of(measure, input.snapshot());
        SignRules rules = new SignRules(content, contents);
        FlowLayout flow = new FlowLayout(LAST_LINE);
        flow.setContents(contents);
        content.outlook()
                .producers()
                .forEach(plan -> flow.await(plan.name(), "", List.of(plan.topic()), List.of()));
        content.outlook()
                .consumers()
                .forEach(plan ->
                        flow.await(
                                plan.name(),
                                plan.group(),
                                Stream.of(plan.output().topic())
                                        .filter(topic -> !topic.isEmpty())
                                        .toList(),
                                plan.topics()));
        flow.setWords(
                new FlowLayout.LogWords() {
                    @Override
                    public String nameOf(String id) {
                        return content.nameOf(id);
                    }

                    @Override
                    public long expected(String topic) {
                        return content.outlook().logs().records().getOrDefault(topic, 0L);
                    }

                    @Override
                    public void add(PartitionView partition, LogDrawing log, Box line) {
                        LogSite site = new LogSite(log, List.of(), List.of(line), Map.of());
                        rules.ofReplica(
                                        partition,
                                        log.row().log().node(),
                                        log.row(),
                                        log.row().cells(log.track().window()))
                                .forEach(note -> site.add(layers.placer(), note));
                    }
                });
        double height = flow.draw(layers.above(), layers.placer().taken(), input);
        List<DrawnElement> cards = layers.above().drawing(input.width(), height).elements();
        for (StageClient client :
                Stream.concat(
                                StageClient.left(content).stream(),
                                StageClient.right(content).stream())
                        .toList()) {
            List<Note> notes =
                    new ArrayList<>(
                            client.view() == null ? List.of() : rules.ofClient(client.view()));
            Stream.ofNullable(ClientState.of(client, content, contents))
                    .map(state -> content.marked(state.note(client.name())))
                    .filter(Note::isNamed)
                    .forEach(notes::add);
            for (DrawnElement each :
                    NamedElements.ofThing(new Subject.OfClient(client.name()), cards)) {
                notes.forEach(note -> layers.placer().add(note, places(each.bounds())));
            }
        }
        TurnButtons.draw(
                layers.above(), content, new Box(0, height - LAST_LINE, input.width(), LAST_LINE));
        return layers.finish(
                new FlowStage(content),
                input.width(),
                height,
                Highlight.of(input.snapshot(), null),
                contents);
    }

    /// The cards stand close together, so a note is on its own card if that has room.
    private static List<Place> places(Box card) {
        double height = DrawingBuilder.PILL_HEIGHT;
        Box line =
                new Box(
                        card.x() + PADDING,
                        card.bottom() - PADDING - height,
                        card.width() - 2 * PADDING,
                        height);
        return Stream.concat(
                        Stream.of(Place.leftIn(line, Tint.of(Ink.CARD))),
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
