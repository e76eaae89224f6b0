package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.UtcTime;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/// The signs around a log of ten records that the group `kitchen` reads.
class ReaderSignsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final ClusterScript script = new ClusterScript();
    private final CannedRecords records = new CannedRecords();
    private final Set<Term> terms = EnumSet.allOf(Term.class);
    private final List<Reference> references = new ArrayList<>();
    private double height = 500;

    ReaderSignsTest() {
        script.nodes(1);
        script.controller(1, 1);
        script.topic("orders", List.of(List.of(1)));
        script.consumer("cook", "orders", "kitchen");
        script.connect("cook", 1, "apache-kafka-java");
        script.group(
                1,
                "kitchen",
                "classic",
                "Stable",
                1,
                "range",
                List.of(ClusterScript.member("cook", "orders", 0)));
        script.grow("orders", 0, 10);
    }

    private Drawing draw() {
        StageLayout stage = Stages.detailed();
        stage.setOptions(new StageOptions(true, terms, List.of(), references, null));
        stage.setContents(records);
        return Fx.on(() ->
                stage.draw(
                        new DrawingInput(
                                script.snapshot(),
                                script.nowMs(),
                                1_280,
                                height,
                                DrawingInput.TRAVEL_MS,
                                null,
                                Theme.DARK.palette()),
                        new FontMeasure()));
    }

    private List<DrawnElement> signs(Sign sign) {
        return draw().elements().stream()
                .filter(each -> each.value() instanceof SignMeaning it && it.sign() == sign)
                .toList();
    }

    private List<String> texts(Sign sign) {
        return signs(sign).stream().map(DrawnElement::text).distinct().toList();
    }

    private List<Long> offsets(Sign sign) {
        return signs(sign).stream()
                .map(each -> ((SignMeaning) each.value()).offsets())
                .flatMap(at -> LongStream.range(at.from(), at.to()).boxed())
                .toList();
    }

    private Box cell(long offset) {
        return draw().element("cell-orders-0@1-" + offset).bounds();
    }

    /// A script knows no seek and no reset, so it takes a lower commit for impossible.
    private void commitBackwards(long offset) {
        long now = script.nowMs();
        script.impossible(
                new Event.OffsetCommitted(1, now, "kitchen", "orders", 0, offset, now, false));
    }

    private void referTo(Sign sign) {
        references.add(new Reference("", "it", "", true, sign.word(), sign, List.of(), null));
    }

    @Test
    void timesStandBelowTheCellsWhileATextRefersToThem() {
        assertThat(signs(Sign.TIMES)).isEmpty();

        referTo(Sign.TIMES);

        assertThat(texts(Sign.TIMES))
                .containsExactly(new UtcTime(ClusterScript.START_MS).timeOfDay());
        assertThat(signs(Sign.TIMES).getLast().bounds().y()).isGreaterThan(cell(9).bottom());
    }

    @Test
    void arrowLeadsFromTheFormerOffsetToTheFlagUntilTheNextCommit() {
        referTo(Sign.RESET);
        script.commit("kitchen", ORDERS, 8);
        script.group(1, "kitchen", "classic", "Empty", 2, "", List.of());
        commitBackwards(1);

        DrawnElement arrow = signs(Sign.RESET).getFirst();
        assertThat(arrow.text()).startsWith("before").endsWith(": 8");
        assertThat(arrow.bounds().x())
                .isGreaterThan(signs(Sign.COMMITTED).getFirst().bounds().right());

        script.commit("kitchen", ORDERS, 2);
        assertThat(signs(Sign.RESET)).isEmpty();
    }

    @Test
    void lowerCommitOfAMemberIsNoReset() {
        referTo(Sign.RESET);
        referTo(Sign.RESET_REFUSED);
        script.commit("kitchen", ORDERS, 8);
        commitBackwards(1);

        assertThat(signs(Sign.RESET)).isEmpty();
        assertThat(signs(Sign.RESET_REFUSED)).isEmpty();
    }

    @Test
    void flagStandsAboveTheCommittedOffsetAndThePositionIsBelow() {
        records.reads("kitchen", "cook", 6);
        script.commit("kitchen", ORDERS, 3);

        DrawnElement flag = signs(Sign.COMMITTED).getFirst();

        assertThat(flag.text()).isEqualTo("committed 3");
        assertThat(flag.bounds().bottom()).isLessThan(cell(3).y());
        assertThat(flag.bounds().x()).isBetween(cell(2).right() - 1, cell(3).x());
        assertThat(offsets(Sign.POSITION)).containsExactly(6L);
        assertThat(signs(Sign.POSITION).getFirst().bounds().y()).isGreaterThan(cell(6).bottom());
    }

    @Test
    void lowStageKeepsItsCellsAndHangsTheFlagBelowThem() {
        records.reads("kitchen", "cook", 3);
        script.commit("kitchen", ORDERS, 3);
        height = 180;

        assertThat(signs(Sign.COMMITTED).getFirst().bounds().y()).isGreaterThan(cell(3).bottom());
        assertThat(offsets(Sign.READ)).containsExactly(0L, 1L, 2L);
    }

    @Test
    void flagAtTheEndOfALowRowAlsoStandsForThePosition() {
        script.grow("orders", 0, 2);
        records.reads("kitchen", "cook", 12);
        script.commit("kitchen", ORDERS, 12);
        script.producer("shop", "orders", Map.of());
        height = 180;

        assertThat(texts(Sign.COMMITTED)).containsExactly("committed 12");
        assertThat(offsets(Sign.POSITION)).containsExactly(12L);
        assertThat(signs(Sign.POSITION).getFirst().bounds())
                .isEqualTo(signs(Sign.COMMITTED).getFirst().bounds());
    }

    @Test
    void groupWhoseMemberIsGoneKeepsItsTicksBesideNothingCommitted() {
        records.reads("kitchen", "cook", 4);
        script.group(1, "kitchen", "classic", "Empty", 2, "range", List.of());

        assertThat(texts(Sign.COMMITTED)).containsExactly("nothing committed");
        assertThat(offsets(Sign.READ)).containsExactly(0L, 1L, 2L, 3L);
        assertThat(signs(Sign.POSITION)).isEmpty();
    }

    @Test
    void bracketCountsTheWaitingRecordsOnceLagIsExplained() {
        records.reads("kitchen", "cook", 4);

        assertThat(texts(Sign.LAG)).containsExactly("6 waiting");
        assertThat(offsets(Sign.LAG)).containsExactly(4L, 5L, 6L, 7L, 8L, 9L);
        terms.remove(Term.LAG);
        assertThat(signs(Sign.LAG)).isEmpty();
    }

    @Test
    void besideTheRuleForCommitsTheBracketSaysThatRecordsAreNotDone() {
        records.reads("kitchen", "cook", 4);
        references.add(
                new Reference(
                        "", "it", "", true, "commit-rule", Sign.COMMIT_RULE, List.of(), null));

        assertThat(texts(Sign.LAG)).containsExactly("6 not done");
    }

    @Test
    void committedRecordsAreSkippedOnlyWhenTheGroupReadsALaterOne() {
        records.reads("kitchen", "cook", 4);
        script.commit("kitchen", ORDERS, 7);
        assertThat(texts(Sign.UNREAD)).containsExactly("3 committed, but not done");
        assertThat(signs(Sign.SKIPPED)).isEmpty();

        records.reads("kitchen", "cook", 7, 8);
        assertThat(signs(Sign.UNREAD)).isEmpty();
        assertThat(offsets(Sign.SKIPPED)).containsExactly(4L, 5L, 6L);
        assertThat(texts(Sign.CONTINUED)).containsExactly("jumped to 7");
        assertThat(offsets(Sign.CONTINUED)).containsExactly(7L);
    }

    @Test
    void recordsThatWereReadAgainSayHowOften() {
        records.reads("kitchen", "cook", 4).reads("kitchen", "cook", 2, 6);

        assertThat(texts(Sign.TWICE)).containsExactly("read twice");
        assertThat(offsets(Sign.TWICE)).containsExactly(2L, 3L);
        assertThat(offsets(Sign.READ)).containsExactly(0L, 1L, 4L, 5L);
        assertThat(texts(Sign.CONTINUED)).containsExactly("went back to 2");
    }

    @Test
    void stretchesNameTheirMembers() {
        records.reads("kitchen", "helper", 4).reads("kitchen", "cook", 4, 10);
        script.commit("kitchen", ORDERS, 10);

        assertThat(signs(Sign.READ))
                .extracting(DrawnElement::tip)
                .containsExactly("Read by helper", "Read by cook");
        assertThat(draw().labels())
                .extracting(Shape.Label::text)
                .contains("helper", "cook took over at committed 4");
    }

    @Test
    void consumerThatStartsAgainLeavesATraceWhereItWentOn() {
        records.reads("kitchen", "cook", 4);
        script.consumed("cook", 4);
        script.commit("kitchen", ORDERS, 4);
        script.emit(new Event.ClientStopped(Event.OUTSIDE, script.nowMs(), "cook", Reason.NONE));
        script.consumer("cook", "orders", "kitchen");
        assertThat(signs(Sign.CONTINUED)).isEmpty();

        records.reads("kitchen", "cook", 4, 10);

        assertThat(texts(Sign.CONTINUED)).containsExactly("cook restarted at committed 4");
        assertThat(offsets(Sign.CONTINUED)).containsExactly(4L);
    }

    @Test
    void consumerCountsOnlyTheRecordsThatItCanRead() {
        script.append(1, "orders", 0, 10, 11, 0);
        script.consumed("cook", 10);

        assertThat(draw().labels()).extracting(Shape.Label::text).contains("has read 10 of 10");
    }

    @Test
    void bothCopiesOfADuplicateAreStoredTwiceAndNotReadTwice() {
        records.copy(3, 2).reads("kitchen", "cook", 5);

        assertThat(texts(Sign.TWICE)).containsExactly("stored twice");
        assertThat(offsets(Sign.TWICE)).containsExactly(2L, 3L);
        assertThat(offsets(Sign.READ)).containsExactly(0L, 1L, 2L, 3L, 4L);
    }
}
