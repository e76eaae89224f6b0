package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.playback.Moment;
import dev.vitrine.picture.playback.Sentence;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The controller's decision, when a dead broker has led many partitions.
final class DecisionLabelsTest {
    private static final int DEAD = 2;

    private final ClusterScript script = new ClusterScript();
    private final List<Episode.Move> moves = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"9, 200, 1", "9, 200, 0.3", "3, 6, 0.3"})
    void newLeadersShareOneLabel(int brokers, int partitions, double sent) {
        failOver(brokers, partitions);

        assertThat(drawDecision(sent).elements())
                .filteredOn(each -> each.id().matches("episode-(decision|message)"))
                .extracting(DrawnElement::text)
                .containsExactly("the new leaders");
    }

    private void failOver(int brokers, int partitions) {
        script.nodes(brokers);
        script.controller(1, 1);
        List<List<Integer>> placement =
                IntStream.range(0, partitions)
                        .mapToObj(i ->
                                List.of(
                                        i % brokers + 1,
                                        (i + 1 + i / brokers % (brokers - 1)) % brokers + 1))
                        .toList();
        script.topic("big", placement);
        script.end(DEAD, Event.Ending.KILLED);
        for (int i = DEAD - 1; i < partitions; i += brokers) {
            int next = placement.get(i).getLast();
            script.partition("big", i, List.of(next), next);
            moves.add(
                    new Episode.Move(
                            new Subject.OfPartition("big", i),
                            new Subject.OfNode(DEAD),
                            new Subject.OfNode(next)));
        }
    }

    private List<Arrow> arrows(Episode.Mark at) {
        Arrow.Content content =
                moves.stream()
                        .map(each ->
                                Arrow.Content.of(
                                        each.subject(), ((Subject.OfNode) each.to()).node()))
                        .reduce(Arrow.Content::and)
                        .orElseThrow();
        return script.snapshot().nodes().stream()
                .filter(each -> each.id() > DEAD)
                .map(each ->
                        new Arrow(
                                Arrow.Kind.DECISION,
                                "Fetch",
                                new Subject.OfNode(1),
                                new Subject.OfNode(each.id()),
                                at,
                                1,
                                content))
                .toList();
    }

    private Drawing drawDecision(double sent) {
        Episode.Mark now = new Episode.Mark(script.snapshot().counters().events(), script.nowMs());
        Episode.Phase decision =
                new Episode.Phase(
                        Episode.Step.DECISION,
                        now,
                        now,
                        1,
                        List.of(new Subject.OfNode(1)),
                        moves,
                        Reason.NONE,
                        false,
                        arrows(now),
                        PhaseDetail.NONE);
        Episode episode =
                new Episode(
                        0,
                        Episode.Kind.FAILOVER,
                        List.of(new Subject.OfNode(DEAD)),
                        List.of(decision),
                        List.of(),
                        null,
                        0,
                        false);
        StageLayout stage = new StageLayout();
        var _ =
                stage.show(
                        new Frame(
                                0,
                                script.snapshot(),
                                new Moment(script.snapshot(), script.nowMs(), null),
                                List.of(),
                                new ShownPhase(episode, 0, sent, true),
                                null,
                                Sentence.NONE,
                                0,
                                null));
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        1_366,
                        560,
                        DrawingInput.TRAVEL_MS,
                        null,
                        Theme.LIGHT.palette());
        return Fx.on(() -> stage.draw(input, new FontMeasure()));
    }
}
