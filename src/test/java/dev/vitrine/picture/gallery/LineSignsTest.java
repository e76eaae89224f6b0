package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.SentRecord;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// The lines between clients and brokers show what stops a request, and what a broker answered.
final class LineSignsTest {
    private static final double WIDTH = 1_150;
    private static final double HEIGHT = 440;
    private static final int PRODUCE = 0;
    private static final int FETCH = 1;
    private static final int JOIN_GROUP = 11;

    private final ClusterScript script = new ClusterScript();
    private final StageLayout stage = Stages.detailed();

    LineSignsTest() {
        script.nodes(3);
        script.topic("orders", List.of(List.of(1, 2, 3)));
        script.producer("shop", "orders", Map.of("acks", "all"));
        script.connect("shop", 1, "java");
        script.connect("shop", 2, "java");
        explain(EnumSet.allOf(Term.class));
    }

    private void explain(Set<Term> terms) {
        stage.setOptions(new StageOptions(true, terms, List.of()));
    }

    private void referTo(Sign sign, String client) {
        Target thing = new Target.OfThing(new Subject.OfClient(client));
        List<Reference> references = List.of(Reference.to(sign, List.of(thing), null));
        stage.setOptions(
                new StageOptions(true, EnumSet.allOf(Term.class), List.of(), references, null));
    }

    private Drawing draw() {
        return draw(script);
    }

    private Drawing draw(ClusterScript cluster) {
        DrawingInput input =
                new DrawingInput(
                        cluster.snapshot(),
                        cluster.nowMs(),
                        WIDTH,
                        HEIGHT,
                        0,
                        null,
                        RecordHighlight.NONE,
                        List.of(),
                        Theme.LIGHT.palette(),
                        DrawingInput.NO_PULSE);
        Drawing drawing = Fx.on(() -> stage.draw(input, new FontMeasure()));
        assertThat(LayoutFaults.of(drawing, WIDTH, HEIGHT, 1)).isEmpty();
        return drawing;
    }

    /// `barrier-shop@1: held`
    private List<String> signs() {
        return draw().elements().stream()
                .filter(each -> each.id().matches("(barrier|answer|sent-again).*-(shop|cook).*"))
                .map(each -> each.id() + ": " + each.text())
                .toList();
    }

    private List<String> textsOf(String id) {
        Drawing drawing = draw();
        DrawnElement sign = Objects.requireNonNull(drawing.element(id), id);
        return drawing.labels().stream()
                .filter(label -> sign.bounds().contains(label.box()))
                .map(Shape.Label::text)
                .toList();
    }

    private void send(long number, String content) {
        List<SentRecord> sent = List.of(new SentRecord(number, "", content));
        script.emit(
                new Event.ProducerProgressed(
                        Event.OUTSIDE, script.nowMs(), "shop", number, number - 1, 0, 1, sent));
    }

    private void store(int node, long number) {
        script.ask("shop", node, "Produce", "orders-0");
        script.answer("shop", node, "Produce", "NONE");
        script.produced("shop", number, number, 0, 0);
    }

    private void fault(String words) {
        script.emit(new Event.FaultInjected(Event.OUTSIDE, script.nowMs(), words));
    }

    private void park(String client, int api, boolean isAnswer) {
        script.emit(
                new Event.FrameParked(
                        1,
                        script.nowMs(),
                        1,
                        script.connection(client, 1),
                        isAnswer ? 1 : Event.OUTSIDE,
                        isAnswer ? Event.OUTSIDE : 1,
                        false,
                        api,
                        1,
                        isAnswer,
                        80,
                        -1));
    }

    private void failOver() {
        script.end(1, Event.Ending.KILLED);
        script.partition("orders", 0, List.of(2, 3), 2);
    }

    @Test
    void answerStaysUntilTheNextSend() {
        assertThat(signs()).isEmpty();
        send(1, "Ann: 1 tea");
        store(1, 1);
        script.pass(60_000);
        assertThat(signs()).containsExactly("answer-shop: stored");
        send(2, "Ben: 1 tea");
        assertThat(signs()).isEmpty();
        script.ask("shop", 1, "Produce", "orders-0");
        assertThat(signs()).containsExactly("answer-shop: no answer yet");
    }

    @Test
    void answerOfTheOldLeaderIsNotOnTheLineToTheNewOne() {
        send(1, "Ann: 1 tea");
        store(1, 1);
        failOver();
        assertThat(signs()).isEmpty();
    }

    @Test
    void heldRecordWaitsInFrontOfABarrier() {
        fault("hold PRODUCE clients->1");
        send(1, "Fay 7 €");
        park("shop", PRODUCE, false);
        assertThat(textsOf("barrier-shop@1")).containsExactly("Fay", "held");
    }

    @Test
    void frameThatOnlyWaitsForTheTimeHasNoBarrier() {
        send(1, "Fay 7 €");
        park("shop", PRODUCE, false);
        assertThat(signs()).isEmpty();
    }

    @Test
    void lostRequestIsSentAgainToTheNewLeader() {
        fault("hold PRODUCE clients->1");
        send(1, "Fay 7 €");
        park("shop", PRODUCE, false);
        failOver();
        store(2, 1);
        assertThat(signs())
                .containsExactly(
                        "barrier-shop@1-before: never arrived",
                        "sent-again-shop@2: sent again",
                        "answer-shop@2: 2nd try: stored");
        assertThat(textsOf("sent-again-shop@2")).containsExactly("Fay", "sent again");
        script.start(1);
        assertThat(signs()).containsExactly("answer-shop: stored");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedTryFadesWithTheTryThatWasStored(boolean isRefused) {
        referTo(Sign.RECORDS, "shop");
        send(1, "Fay 7 €");
        script.ask("shop", 1, "Produce", "orders-0");
        if (isRefused) {
            script.partition("orders", 0, List.of(1, 2, 3), 2);
            script.answer("shop", 1, "Produce", "NOT_LEADER_OR_FOLLOWER");
        } else {
            failOver();
        }
        assertThat(signs()).hasSize(1);

        store(2, 1);

        assertThat(signs()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_ENOUGH_REPLICAS, refused: not enough replicas",
        "REQUEST_TIMED_OUT, no answer in time: it may be stored",
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND, not confirmed: it may be stored",
        "NETWORK_EXCEPTION, not confirmed: it may be stored"
    })
    void errorIsARefusalOnlyIfNothingWasStored(String error, String words) {
        send(1, "Fay 7 €");
        script.ask("shop", 1, "Produce", "orders-0");
        script.answer("shop", 1, "Produce", error);

        assertThat(signs()).containsExactly("answer-shop@1: " + words);
    }

    @Test
    void holdOfAnswersHasItsBarrier() {
        fault("hold PRODUCE 1->shop");
        send(1, "Gil 30 €");
        script.ask("shop", 1, "Produce", "orders-0");
        script.answer("shop", 1, "Produce", "NONE");
        park("shop", PRODUCE, true);

        assertThat(textsOf("barrier-shop@1")).containsExactly("answer held");
    }

    @Test
    void heldAnswerIsLostWithItsBroker() {
        fault("hold PRODUCE clients->1");
        send(1, "Gil 30 €");
        script.ask("shop", 1, "Produce", "orders-0");
        script.answer("shop", 1, "Produce", "NONE");
        park("shop", PRODUCE, true);
        assertThat(textsOf("barrier-shop@1")).containsExactly("answer held");
        failOver();
        assertThat(textsOf("barrier-shop@1-before")).containsExactly("stored", "answer lost");
    }

    @Test
    void storedRepeatLeavesWithItsBroker() {
        send(1, "Gil 30 €");
        script.ask("shop", 1, "Produce", "orders-0");
        failOver();
        store(2, 1);
        assertThat(signs()).contains("sent-again-shop@2: sent again");
        script.end(2, Event.Ending.KILLED);
        assertThat(signs()).noneMatch(sign -> sign.contains("shop@2"));
    }

    @Test
    void brokerThatDiesWithARequestGivesNoAnswer() {
        send(1, "Gil 30 €");
        script.ask("shop", 1, "Produce", "orders-0");
        failOver();
        assertThat(signs()).containsExactly("barrier-shop@1-before: no answer");
    }

    @Test
    void refusalStaysAlsoIfTheProducerReportsItsSendLater() {
        script.partition("orders", 0, List.of(1, 2, 3), 2);
        script.ask("shop", 1, "Produce", "orders-0");
        script.answer("shop", 1, "Produce", "NOT_LEADER_OR_FOLLOWER");
        send(1, "Fay: 1 tea");
        store(2, 1);
        assertThat(signs())
                .containsExactly(
                        "answer-shop@1: refused: broker 2 leads",
                        "sent-again-shop@2: sent again",
                        "answer-shop@2: 2nd try: stored");
        send(2, "Gil: 1 tea");
        store(2, 2);
        assertThat(signs()).containsExactly("answer-shop: stored");
    }

    @Test
    void refusalStaysWhileTheProducerTriesAgainAndUsesOnlyKnownTerms() {
        send(1, "Fay: 1 tea");
        script.ask("shop", 1, "Produce", "orders-0");
        script.answer("shop", 1, "Produce", "NOT_ENOUGH_REPLICAS");
        script.ask("shop", 1, "Produce", "orders-0");
        assertThat(signs())
                .containsExactly(
                        "sent-again-shop@1: sent again",
                        "answer-shop@1: refused: not enough replicas");
        explain(EnumSet.of(Term.BROKER));
        assertThat(signs()).contains("answer-shop@1: refused");
    }

    @Test
    void cutLineHasABarrierUntilItHeals() {
        fault("cut shop 1");
        assertThat(signs()).containsExactly("barrier-shop@1: no connection");
        fault("heal");
        assertThat(signs()).isEmpty();
    }

    @Test
    void heldRequestOfAConsumerHasABarrier() {
        script.consumer("cook", "orders", "kitchen");
        script.connect("cook", 1, "java");
        fault("hold JOIN_GROUP cook->1");
        park("cook", JOIN_GROUP, false);
        assertThat(signs()).containsExactly("barrier-requests-cook@1: held");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void barrierKeepsAwayFromTheLinesToOtherBrokers(int held) {
        ClusterScript three = new ClusterScript();
        three.nodes(3);
        three.topic("orders", List.of(List.of(1), List.of(2), List.of(3)));
        // The cards below push the first one up.
        for (String name : List.of("cook", "waiter", "boss")) {
            three.consumer(name, "orders", "");
        }
        for (int node = 1; node <= 3; node++) {
            three.connect("cook", node, "java");
            three.ask("cook", node, "Fetch", "orders-" + (node - 1));
        }
        three.emit(
                new Event.FaultInjected(Event.OUTSIDE, three.nowMs(), "hold FETCH cook->" + held));
        long connection = three.connection("cook", held);
        three.emit(
                new Event.FrameParked(
                        held,
                        three.nowMs(),
                        1,
                        connection,
                        Event.OUTSIDE,
                        held,
                        false,
                        FETCH,
                        1,
                        false,
                        80,
                        -1));
        referTo(Sign.BARRIER, "cook");

        Drawing drawing = draw(three);

        Box sign =
                Objects.requireNonNull(drawing.element("barrier-requests-cook@" + held)).bounds();
        List<Box> parts =
                drawing.shapes().stream()
                        .flatMap(each ->
                                each instanceof Shape.Plate it
                                        ? Stream.of(it.box())
                                        : Stream.empty())
                        .filter(sign::contains)
                        .toList();
        assertThat(parts).hasSize(2);
        assertThat(drawing.shapes())
                .filteredOn(Shape.Wire.class::isInstance)
                .hasSize(3)
                .filteredOn(wire -> parts.stream().anyMatch(wire::reaches))
                .hasSize(1);
    }

    @Test
    void lineGoesToTheLeaderThatTheProducerBelievesIn() {
        script.emit(
                new Event.ClientBelieved(
                        Event.OUTSIDE,
                        script.nowMs(),
                        "shop",
                        Map.of("orders", List.of(1)),
                        Map.of(),
                        "",
                        -1));
        script.partition("orders", 0, List.of(1, 2, 3), 2);
        assertThat(hasLineTo(1)).isTrue();
        assertThat(hasLineTo(2)).isFalse();
    }

    private boolean hasLineTo(int node) {
        Drawing drawing = draw();
        DrawnElement shop = Objects.requireNonNull(drawing.element("client-shop"));
        DrawnElement broker = Objects.requireNonNull(drawing.element("broker-" + node));
        return drawing.shapes().stream()
                .anyMatch(each ->
                        each instanceof Shape.Wire wire
                                && wire.x1() == shop.bounds().right()
                                && broker.bounds().contains(wire.x2(), wire.y2()));
    }
}
