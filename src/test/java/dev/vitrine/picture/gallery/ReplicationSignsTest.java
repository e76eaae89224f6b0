package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// The signs of replication in a lesson. Broker 1 leads, and three brokers have four records.
final class ReplicationSignsTest {
    private static final double WIDTH = 1_150;
    private static final double HEIGHT = 440;

    private final ClusterScript script = new ClusterScript();
    private final Set<Term> terms = EnumSet.range(Term.BROKER, Term.ACKS);

    @BeforeEach
    void fourRecords() {
        script.nodes(3);
        script.topic("orders", List.of(List.of(1, 2, 3)));
        script.grow("orders", 0, 4);
    }

    private Drawing draw() {
        StageLayout stage = Stages.detailed();
        stage.setContents(new CannedRecords());
        stage.setNeeds(
                script.snapshot().partitionsOfUsers().size() > 1 ? Exhibit.NEEDS_CARDS : null);
        stage.setOptions(new StageOptions(true, terms, List.of()));
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        WIDTH,
                        HEIGHT,
                        0,
                        null,
                        Theme.LIGHT.palette());
        Drawing drawing = Fx.on(() -> stage.draw(input, new FontMeasure()));
        assertThat(LayoutFaults.of(drawing, WIDTH, HEIGHT, 1)).isEmpty();
        return drawing;
    }

    private List<DrawnElement> signs(Sign sign) {
        return draw().elements().stream()
                .filter(each ->
                        each.value() instanceof SignMeaning meaning && meaning.sign() == sign)
                .toList();
    }

    private Box card(int node) {
        return Objects.requireNonNull(draw().element("broker-" + node)).bounds();
    }

    private List<String> words() {
        return draw().labels().stream().map(Shape.Label::text).toList();
    }

    private void fault(String words) {
        script.emit(new Event.FaultInjected(Event.OUTSIDE, script.nowMs(), words));
    }

    @Test
    void neighboursShareOneFrame() {
        script.partition("orders", 0, List.of(2, 1), 1);

        assertThat(signs(Sign.ISR))
                .extracting(DrawnElement::text)
                .containsExactly("in sync: brokers 1, 2");
        Box frame = signs(Sign.ISR).getFirst().bounds();
        assertThat(frame.contains(card(1).union(card(2)))).isTrue();
        assertThat(frame.overlaps(card(3))).isFalse();
        assertThat(words()).doesNotContain("LAGGING");
    }

    @Test
    void noFrameIncludesABrokerBetweenTwoMembers() {
        script.partition("orders", 0, List.of(1, 3), 1);
        Box outside = card(2);

        assertThat(signs(Sign.ISR))
                .hasSize(2)
                .noneMatch(frame -> frame.bounds().contains(outside.centreX(), outside.centreY()));
    }

    @Test
    void frameIsRedWithTooFewMembers() {
        terms.add(Term.MIN_INSYNC_REPLICAS);
        script.emit(
                new Event.ConfigChanged(
                        1, script.nowMs(), "topic orders", "min.insync.replicas", "2"));
        script.partition("orders", 0, List.of(1), 1);

        DrawnElement frame = signs(Sign.ISR).getFirst();
        assertThat(frame.text()).isEqualTo("1 in sync, needs 2");
        assertThat(frame.value())
                .isInstanceOfSatisfying(
                        SignMeaning.class,
                        meaning -> assertThat(meaning.colour()).isEqualTo(Colour.DANGER_TEXT));
    }

    @Test
    void withSeveralPartitionsEachMembersRowHasAFrame() {
        script.topic("bills", List.of(List.of(2, 3)));
        script.partition("orders", 0, List.of(1, 3), 1);

        assertThat(signs(Sign.ISR))
                .extracting(DrawnElement::id)
                .containsExactlyInAnyOrder(
                        "isr-orders-0@1", "isr-orders-0@3", "isr-bills-0@2", "isr-bills-0@3");
    }

    @Test
    void signsWaitForTheirTerms() {
        terms.removeAll(List.of(Term.ISR, Term.FOLLOWER, Term.HIGH_WATERMARK));

        for (Sign sign :
                List.of(Sign.ISR, Sign.COPY_LINE, Sign.HIGH_WATERMARK, Sign.REPLICA_LIST)) {
            assertThat(signs(sign)).as(sign.word()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"hold FETCH 3->1", "cut 1 3"})
    void followerThatCannotFetchHasABarrierAndEmptyPlaces(String fault) {
        fault(fault);
        script.append(1, "orders", 0, 4, 6, 0);

        assertThat(signs(Sign.COPY_LINE)).hasSize(2);
        assertThat(signs(Sign.BARRIER))
                .extracting(DrawnElement::id)
                .containsExactly("barrier-orders-0@3");
        assertThat(signs(Sign.BEHIND))
                .extracting(DrawnElement::id)
                .containsExactly("behind-orders-0@3");
        assertThat(words()).contains("copying stopped", "3 behind", "high watermark 4");
    }

    @Test
    void barrierGoesWithItsFault() {
        fault("hold FETCH 3->1");
        fault("release");

        assertThat(signs(Sign.BARRIER)).isEmpty();
    }

    @Test
    void stoppedLeaderShowsWhatNobodyCopied() {
        script.append(1, "orders", 0, 4, 5, 0);
        script.end(1, Event.Ending.KILLED);
        script.partition("orders", 0, List.of(2, 3), 2);
        List.of(2, 3).forEach(node -> script.append(node, "orders", 0, 4, 5, 1));

        assertThat(signs(Sign.RECORDS))
                .filteredOn(cell -> cell.id().contains("@1-") && cell.state().equals("UNCOMMITTED"))
                .extracting(DrawnElement::id)
                .containsExactly("cell-orders-0@1-4", "cell-orders-0@1-5");
        assertThat(words()).contains("not copied");
        assertThat(signs(Sign.STATE)).extracting(DrawnElement::text).containsExactly("killed");
        assertThat(signs(Sign.LEADER))
                .extracting(DrawnElement::id)
                .containsExactly("role-orders-0@2");
        assertThat(signs(Sign.COPY_LINE))
                .extracting(DrawnElement::id)
                .containsExactly("copy-line-orders-0@3");
    }

    @Test
    void preferredLeaderIsMarkedOnItsCard() {
        terms.add(Term.PREFERRED_LEADER);
        script.partition("orders", 0, List.of(1, 2, 3), 2);
        Box first = card(1);

        assertThat(signs(Sign.REPLICA_LIST))
                .allMatch(each -> first.contains(each.bounds()))
                .extracting(DrawnElement::text)
                .containsExactly("preferred leader");
    }
}
