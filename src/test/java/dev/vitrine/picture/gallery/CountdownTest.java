package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/// Broker 1 leads, and three brokers have four records.
final class CountdownTest {
    private static final double WIDTH = 1_150;
    private static final double HEIGHT = 440;

    private final ClusterScript script = new ClusterScript();
    private List<Reference> references = List.of();

    @BeforeEach
    void fourRecords() {
        script.nodes(3);
        script.emit(
                new Event.NodeConfigured(
                        1, script.nowMs(), Map.of("replica.lag.time.max.ms", "5000")));
        script.topic("orders", List.of(List.of(1, 2, 3)));
        script.grow("orders", 0, 4);
    }

    private List<String> countdowns(long laterMs, boolean isStill) {
        StageLayout stage = Stages.detailed();
        stage.setContents(new CannedRecords());
        stage.setOptions(
                new StageOptions(
                        true, EnumSet.range(Term.BROKER, Term.ACKS), List.of(), references, null));
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs() + laterMs,
                        WIDTH,
                        HEIGHT,
                        1,
                        null,
                        RecordHighlight.NONE,
                        List.of(),
                        Theme.LIGHT.palette(),
                        isStill ? DrawingInput.NO_PULSE : 0);
        Drawing drawing = Fx.on(() -> stage.draw(input, new FontMeasure()));
        assertThat(LayoutFaults.of(drawing, WIDTH, HEIGHT, 1)).isEmpty();
        return drawing.elements().stream()
                .filter(each ->
                        each.value() instanceof SignMeaning its && its.sign() == Sign.COUNTDOWN)
                .map(DrawnElement::text)
                .toList();
    }

    private void stopCopying() {
        script.emit(new Event.FaultInjected(Event.OUTSIDE, script.nowMs(), "hold FETCH 3->1"));
    }

    private void referToIt() {
        references = List.of(new Reference("", "", "", true, "", Sign.COUNTDOWN, List.of(), null));
    }

    @Test
    void followerThatHasEveryRecordHasNone() {
        stopCopying();

        assertThat(countdowns(0, true)).isEmpty();
    }

    @Test
    void runsInTheWindowAndHasTheLimitInAStillPicture() {
        stopCopying();
        script.append(1, "orders", 0, 4, 6, 0);

        assertThat(countdowns(2_000, false)).containsExactly("no copying: out of sync in 3 s");
        assertThat(countdowns(6_000, false))
                .containsExactly("no copying: out of sync when the brokers can agree");
        script.controller(2, 1);
        assertThat(countdowns(6_000, false)).containsExactly("no copying: out of sync any moment");
        assertThat(countdowns(60_000, true))
                .containsExactly("no copying: out of sync if this lasts 5 s");
    }

    @Test
    void staysAfterItsEndOnlyWhileATextRefersToIt() {
        stopCopying();
        script.append(1, "orders", 0, 4, 6, 0);
        script.pass(5_000);
        script.partition("orders", 0, List.of(1, 2), 1);
        assertThat(countdowns(5_000, true)).isEmpty();

        referToIt();
        assertThat(countdowns(5_000, true)).containsExactly("no copying for 5 s: out of sync");
    }

    @Test
    void killedBrokerCountsAsDeadOnceItIsFenced() {
        referToIt();
        script.emit(new Event.ControllerActivated(1, script.nowMs(), 9));
        script.emit(new Event.NodeEnded(3, script.nowMs(), Event.Ending.KILLED, ""));
        assertThat(countdowns(1_000, false)).containsExactly("no heartbeat: counts as dead in 8 s");

        script.emit(new Event.BrokerFencingChanged(1, script.nowMs(), 3, 999, true, false));
        assertThat(countdowns(0, true)).containsExactly("no heartbeat for 9 s: counts as dead");
    }
}
