package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.GroupMember;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.Fx;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// The signs on the cards of clients and on the frames of groups.
class ClientSignsTest {
    private static final double WIDTH = 1_150;
    private static final double HEIGHT = 440;

    private final ClusterScript script = new ClusterScript();
    private final Set<Term> terms = EnumSet.allOf(Term.class);
    private final List<Action> actions = new ArrayList<>();
    private final List<Reference> references = new ArrayList<>();
    private final Sent sent = new Sent();
    private final List<ReceivedRecord> received = new ArrayList<>();

    /// The acknowledged records of the shop.
    private static final class Sent implements RecordContents.Fixed {
        private final List<RecordFate> fates = new ArrayList<>();

        @Override
        public @Nullable RecordRow row(ReplicaView log, long offset) {
            return null;
        }

        @Override
        public boolean isGap(ReplicaView log, long offset) {
            return false;
        }

        @Override
        public @Nullable RecordFate fate(RecordId id) {
            return fates.stream().filter(each -> each.id().equals(id)).findFirst().orElse(null);
        }

        @Override
        public @Nullable GroupPosition position(String group, TopicPartition partition) {
            return null;
        }
    }

    ClientSignsTest() {
        script.nodes(2);
        script.controller(1, 1);
        script.topic("orders", List.of(List.of(1, 2), List.of(2, 1)));
    }

    /// Also checks that nothing overlaps.
    private Drawing draw() {
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        WIDTH,
                        HEIGHT,
                        0,
                        null,
                        Theme.DARK.palette());
        Drawing drawing =
                Fx.on(() -> {
                    StageLayout stage = Stages.detailed();
                    stage.setContents(sent);
                    stage.setNeeds(Exhibit.NEEDS_CARDS);
                    stage.setReceived((_, _, _) -> received);
                    stage.setOptions(
                            new StageOptions(true, terms, List.of(), actions, references, null));
                    return stage.draw(input, new FontMeasure());
                });
        assertThat(LayoutFaults.of(drawing, WIDTH, HEIGHT, 1)).isEmpty();
        return drawing;
    }

    private DrawnElement element(String id) {
        return Objects.requireNonNull(draw().element(id), id);
    }

    private SignMeaning meaning(String id) {
        return (SignMeaning) Objects.requireNonNull(element(id).value());
    }

    private String state(String client) {
        return element("state-client-" + client).text();
    }

    private boolean isInFrame(String client) {
        Box group = element("group-kitchen").bounds();
        Box card = element("client-" + client).bounds();
        return draw().shapes().stream()
                .anyMatch(shape ->
                        shape instanceof Shape.Plate frame
                                && frame.box().y() == group.y()
                                && frame.box().contains(card));
    }

    private void kitchen(String state, GroupMember... members) {
        script.group(1, "kitchen", "classic", state, 1, "range", List.of(members));
    }

    private static GroupMember member(String client, Integer... partitions) {
        return ClusterScript.member(client, "orders", partitions);
    }

    private void rebalanced(String client, Event.RebalanceStep step, int partition) {
        script.emit(
                new Event.ConsumerRebalanced(
                        Event.OUTSIDE,
                        script.nowMs(),
                        client,
                        "kitchen",
                        client + "-id",
                        1,
                        step,
                        Map.of("orders", List.of(partition))));
    }

    /// Ann reads orders-0, and Ben orders-1.
    private void annAndBen(Map<String, String> ofAnn) {
        script.consumer("ann", "orders", "kitchen", ofAnn);
        script.consumer("ben", "orders", "kitchen", Map.of());
        for (String each : List.of("ann", "ben")) {
            script.emit(
                    new Event.GroupMemberJoined(
                            1, script.nowMs(), "kitchen", each + "-id", each, ""));
        }
        kitchen("PreparingRebalance", member("ann"), member("ben"));
        script.pass(100);
        kitchen("Stable", member("ann", 0), member("ben", 1));
        rebalanced("ann", Event.RebalanceStep.ASSIGNED, 0);
        rebalanced("ben", Event.RebalanceStep.ASSIGNED, 1);
        script.pass(100);
    }

    private void end(String client, Reason why) {
        script.emit(new Event.ClientStopped(Event.OUTSIDE, script.nowMs(), client, why));
    }

    private void close(String client) {
        script.emit(new Event.ConsumerStopping(Event.OUTSIDE, script.nowMs(), client));
        end(client, Reason.NONE);
    }

    private void send(@Nullable String key, int partition) {
        long number = sent.fates.size() + 1L;
        sent.fates.add(
                new RecordFate(
                        new RecordId("shop", number),
                        "orders",
                        key,
                        partition,
                        0,
                        RecordFate.State.ACKNOWLEDGED,
                        "",
                        1,
                        0,
                        true,
                        RecordFate.Trace.NONE));
        script.produced("shop", number, number, 0, 0);
    }

    @Test
    void producersAndConsumersHaveDifferentIconsAndColours() {
        script.producer("shop", "orders", Map.of());
        script.consumer("ann", "orders", "kitchen");

        assertThat(draw().shapes())
                .filteredOn(Shape.Icon.class::isInstance)
                .extracting(icon -> ((Shape.Icon) icon).glyph())
                .containsOnlyOnce(Shape.Glyph.WRITES, Shape.Glyph.READS);
        assertThat(meaning("client-shop").colour()).isNotEqualTo(meaning("client-ann").colour());
    }

    @Test
    void groupKeepsItsColourWhenOthersComeAndGo() {
        script.consumer("first", "orders", "");
        annAndBen(Map.of());
        Colour before = meaning("group-kitchen").colour();

        script.group(1, "accounting", "classic", "Stable", 1, "range", List.of());
        script.consumer("cem", "orders", "accounting");
        close("first");
        script.pass(2 * SnapshotLimits.GONE_CLIENT_KEPT_MS);

        assertThat(meaning("group-kitchen").colour()).isEqualTo(before);
        assertThat(meaning("client-ann").colour()).isEqualTo(before);
        assertThat(meaning("group-accounting").colour()).isNotEqualTo(before);
    }

    @Test
    void memberIsBusyWhileRecordsWaitThatTakeTime() {
        annAndBen(Map.of("processing", "1000 ms"));
        assertThat(state("ann")).isEqualTo("active");

        script.grow("orders", 0, 3);

        assertThat(state("ann")).isEqualTo("busy");
        assertThat(state("ben")).isEqualTo("active");
    }

    @Test
    void rebalancePausesTheMembersAndNobodyReads() {
        annAndBen(Map.of());
        assertThat(draw().element("nobody-reads-kitchen")).isNull();

        close("ann");
        kitchen("PreparingRebalance", member("ben", 1));
        assertThat(meaning("nobody-reads-kitchen").about())
                .contains(new Subject.OfPartition("orders", 0))
                .doesNotContain(new Subject.OfPartition("orders", 1));
        rebalanced("ben", Event.RebalanceStep.REVOKED, 1);

        assertThat(element("state-group-kitchen").text()).isEqualTo("rebalancing");
        assertThat(state("ben")).isEqualTo("paused");
        assertThat(element("client-ben").tip()).contains("gave back orders-1");
        assertThat(state("ann")).isEqualTo("left");
        assertThat(element("client-ann").tip()).contains("had orders-0");
        assertThat(isInFrame("ben")).isTrue();
        assertThat(isInFrame("ann")).isFalse();
        assertThat(draw().shapes()).noneMatch(Shape.Wire.class::isInstance);
    }

    @Test
    void staticMemberIsAwayAndKeepsItsPlace() {
        annAndBen(Map.of("group.instance.id", "stove"));

        close("ann");

        assertThat(state("ann")).isEqualTo("away");
        assertThat(isInFrame("ann")).isTrue();
        assertThat(element("client-ann").tip()).contains("its place is kept", "orders-0");
        assertThat(element("name-tag-ann").text()).contains("group.instance.id", "stove");
        terms.remove(Term.STATIC_MEMBER);
        assertThat(draw().element("name-tag-ann")).isNull();
    }

    /// Older recordings do not say how a consumer ended.
    @Test
    void consumerThatEndsWithoutACauseIsClosed() {
        annAndBen(Map.of());

        end("ann", Reason.NONE);

        assertThat(state("ann")).isEqualTo("closed");
    }

    @Test
    void crashDiffersFromAnError() {
        annAndBen(Map.of());

        script.emit(
                new Event.ClientStopped(Event.OUTSIDE, script.nowMs(), "ann", Reason.NONE, true));
        end("ben", new Reason.ClientFailed("FencedInstanceIdException", ""));

        assertThat(state("ann")).isEqualTo("crashed");
        assertThat(isInFrame("ann")).isTrue();
        assertThat(state("ben")).isEqualTo("failed");
    }

    @Test
    void runningConsumerThatIsNoMemberAnyMoreIsThrownOut() {
        annAndBen(Map.of());

        kitchen("Stable", member("ben", 0, 1));
        assertThat(state("ann")).isEqualTo("thrown out");
        assertThat(isInFrame("ann")).isFalse();

        close("ann");
        script.pass(100);
        script.consumer("ann", "orders", "kitchen");
        assertThat(draw().element("state-client-ann")).isNull();
    }

    @Test
    void olderProducerKeepsItsEpoch() {
        script.producer("old", "orders", Map.of("transactional.id", "till"));
        till(0);
        script.producer("new", "orders", Map.of("transactional.id", "till"));
        till(1);

        assertThat(element("name-tag-old").text()).contains("till", "producer epoch 0", "outdated");
        assertThat(element("name-tag-new").text()).endsWith("producer epoch 1");
    }

    private void till(int epoch) {
        script.emit(
                new Event.TransactionChanged(
                        1,
                        script.nowMs(),
                        "till",
                        7,
                        epoch,
                        TransactionState.EMPTY,
                        Map.of(),
                        Reason.NONE));
    }

    @Test
    void noteHasThePartitionOfEachKey() {
        script.producer("shop", "orders", Map.of());
        send("Ann", 1);
        send("Ben", 0);
        send("Jo", 1);
        send("Ann", 1);

        assertThat(element("note-shop").text().lines())
                .containsExactly("key → partition", "Ben → orders-0", "Ann, Jo → orders-1");
        terms.remove(Term.KEY);
        assertThat(draw().element("note-shop")).isNull();
    }

    @Test
    void consumerShowsWhenItReadInAnotherOrder() {
        script.producer("shop", "orders", Map.of());
        send("Ann", 1);
        send("Ben", 0);
        script.consumer("ann", "orders", "");
        script.consumed("ann", 2);
        received.add(new ReceivedRecord(1, 0, "Ann", "", false));
        received.add(new ReceivedRecord(2, 0, "Ben", "", false));
        assertThat(draw().element("order-ann")).isNull();

        received.add(received.removeFirst());

        assertThat(element("order-ann").text().lines())
                .containsExactly("sent: Ann, Ben", "read: Ben, Ann", "each key in order");
    }

    @Test
    void noteCountsRecordsWithoutAKeyThatStayWithAPartition() {
        script.producer("shop", "orders", Map.of());
        List.of(1, 1, 1, 0).forEach(partition -> send(null, partition));

        assertThat(element("note-shop").text().lines())
                .containsExactly(
                        "without a key:", "3 in a row → orders-1", "1 in a row → orders-0");
    }

    @Test
    void noteThatATextRefersToMeasuresTheBytesOfEachTurn() {
        script.producer("shop", "orders", Map.of("bytes", "6000"));
        references.add(new Reference("", "it", "", true, "note", Sign.NOTE, List.of(), null));
        List.of(1, 1, 1, 1, 1, 1, 0).forEach(partition -> send(null, partition));

        assertThat(element("note-shop").text().lines())
                .endsWith("orders-1 18 kB", "orders-1 18 kB", "orders-0 6 kB");
    }

    @Test
    void noteHasTheLeaderThatTheProducerBelievesIn() {
        script.topic("bills", List.of(List.of(1, 2)));
        script.producer("shop", "bills", Map.of());
        script.emit(
                new Event.ClientBelieved(
                        Event.OUTSIDE,
                        script.nowMs(),
                        "shop",
                        Map.of("bills", List.of(1)),
                        Map.of(),
                        "",
                        -1));
        assertThat(element("note-shop").text()).endsWith("broker 1 leads");

        script.partition("bills", 0, List.of(1, 2), 2);

        assertThat(element("note-shop").text()).contains("broker 1 leads", "outdated");
        terms.remove(Term.METADATA);
        assertThat(draw().element("note-shop")).isNull();
    }

    @Test
    void producerSaysThatItsRecordsAreLost() {
        script.producer("shop", "orders", Map.of("acks", "1"));
        script.produced("shop", 3, 3, 0, 0);

        script.impossible(
                new Event.RecordsLost(Event.OUTSIDE, script.nowMs(), "shop", "orders", 0, 0, 2));

        assertThat(element("lost-shop").text()).isEqualTo("3 lost: in no log");
    }

    @Test
    void clientThatTheStepStartsHasAnOutlineUntilThen() {
        actions.add(new Action.StartConsumer(ConsumerPlan.of("ann", "kitchen", "orders")));
        assertThat(meaning("outline-ann").about())
                .containsExactly(new Subject.OfClient("ann"), new Subject.OfGroup("kitchen"));
        assertThat(element("outline-ann").bounds().x()).isGreaterThan(WIDTH / 2);

        script.consumer("ann", "orders", "kitchen");

        assertThat(draw().element("outline-ann")).isNull();
    }
}
