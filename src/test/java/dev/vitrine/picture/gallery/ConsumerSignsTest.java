package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.GroupMember;
import dev.vitrine.engine.event.Event.RebalanceStep;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.frames.cards.BrokerCards;
import dev.vitrine.picture.frames.clients.ClientColumns;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.frames.wires.LinkLines;
import dev.vitrine.picture.frames.wires.Routes;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.MarkRoom;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.signs.Placer;
import dev.vitrine.picture.signs.StageMeasure;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.Fx;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The signs that say why a consumer began, failed, stopped or missed records.
class ConsumerSignsTest {
    private final ClusterScript script = new ClusterScript();
    private final Records records = new Records();
    private final List<ReceivedRecord> received = new ArrayList<>();
    private final List<Action> actions = new ArrayList<>();
    private RecordContents contents = records;

    /// The records of the shop, and what the kitchen has read of them.
    private static final class Records implements RecordContents.Fixed {
        private final List<RecordFate> fates = new ArrayList<>();
        private final Map<String, RecordRow> rows = new HashMap<>();
        private final Map<TopicPartition, GroupPosition> positions = new HashMap<>();

        @Override
        public @Nullable RecordRow row(ReplicaView log, long offset) {
            return rows.get(log.id() + "@" + offset);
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
            return positions.get(partition);
        }
    }

    ConsumerSignsTest() {
        script.nodes(1);
        script.controller(1, 1);
    }

    private void orders(int partitions) {
        script.topic("orders", Stream.generate(() -> List.of(1)).limit(partitions).toList());
        script.producer("shop", "orders", Map.of());
    }

    /// The texts of a sign while a text refers to it, and to other signs.
    private List<String> texts(Sign sign, Sign... others) {
        List<Reference> references =
                Stream.concat(Stream.of(sign), Stream.of(others))
                        .map(each -> new Reference("", "", "", true, "", each, List.of(), null))
                        .toList();
        return texts(sign, references);
    }

    private List<String> texts(Sign sign, List<Reference> references) {
        return draw(references).elements().stream()
                .filter(each -> each.value() instanceof SignMeaning it && it.sign() == sign)
                .map(DrawnElement::text)
                .map(text -> text.replace('\n', ' '))
                .toList();
    }

    private List<String> labels() {
        return draw(List.of()).labels().stream().map(Shape.Label::text).toList();
    }

    private Drawing draw(List<Reference> references) {
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        1_280,
                        500,
                        0,
                        null,
                        Theme.DARK.palette());
        return Fx.on(() -> {
            StageLayout stage = Stages.detailed();
            stage.setContents(contents);
            stage.setReceived((_, _, _) -> received);
            stage.setOptions(
                    new StageOptions(
                            true, EnumSet.allOf(Term.class), List.of(), actions, references, null));
            return stage.draw(input, new FontMeasure());
        });
    }

    private void send(String topic, int partition, long offset, String key, String value) {
        RecordId id = new RecordId("shop", records.fates.size() + 1L);
        records.fates.add(
                new RecordFate(
                        id,
                        topic,
                        key,
                        partition,
                        offset,
                        RecordFate.State.ACKNOWLEDGED,
                        "",
                        1,
                        0,
                        true,
                        RecordFate.Trace.NONE));
        records.rows.put(
                topic + "-" + partition + "@" + offset,
                new RecordRow(offset, 0, ClusterScript.START_MS, key, value, "", "", -1, null, id));
        script.grow(topic, partition, 1);
        script.produced("shop", id.number(), id.number(), 0, 0);
    }

    private void kitchen(String state, int generation, GroupMember... members) {
        script.group(1, "kitchen", "classic", state, generation, "range", List.of(members));
    }

    private static GroupMember member(String client, Integer... partitions) {
        return ClusterScript.member(client, "orders", partitions);
    }

    private void joins(String client, String instance) {
        script.emit(
                new Event.GroupMemberJoined(
                        1, script.nowMs(), "kitchen", client + "-id", client, instance));
    }

    private void reports(String client, RebalanceStep step, Integer... partitions) {
        script.emit(
                new Event.ConsumerRebalanced(
                        Event.OUTSIDE,
                        script.nowMs(),
                        client,
                        "kitchen",
                        client + "-id",
                        1,
                        step,
                        Map.of("orders", List.of(partitions))));
    }

    private void annReads(Map<String, String> settings, Integer... partitions) {
        script.consumer("ann", "orders", "kitchen", settings);
        script.connect("ann", 1, "apache-kafka-java");
        joins("ann", settings.getOrDefault("group.instance.id", ""));
        kitchen("PreparingRebalance", 0, member("ann"));
        kitchen("Stable", 1, member("ann", partitions));
        reports("ann", RebalanceStep.ASSIGNED, partitions);
        script.pass(100);
    }

    private void benJoins() {
        script.consumer("ben", "orders", "kitchen");
        joins("ben", "");
        kitchen("PreparingRebalance", 1, member("ann", 0, 1), member("ben"));
    }

    private void annAndBenShare() {
        kitchen("Stable", 2, member("ann", 0), member("ben", 1));
        reports("ann", RebalanceStep.ASSIGNED, 0);
        reports("ben", RebalanceStep.ASSIGNED, 1);
        script.pass(100);
    }

    @Test
    void resetCountsOnlyForAConsumerThatAskedForTheEndsOfTheLog() {
        orders(1);
        annReads(Map.of("auto.offset.reset", "latest"), 0);
        script.ask("ann", 1, "FETCH", "");
        assertThat(texts(Sign.START))
                .containsExactly(
                        "auto.offset.reset latest not used: it went on at its committed offset");

        script.ask("ann", 1, "LIST_OFFSETS", "");
        assertThat(texts(Sign.START).getFirst())
                .endsWith("at its start nothing was committed, so it began at the end");

        script.answer("ann", 1, "FETCH", "OFFSET_OUT_OF_RANGE");
        assertThat(texts(Sign.START).getFirst())
                .endsWith("the record at its offset was gone, so it began at the end");
    }

    @ParameterizedTest
    @ValueSource(strings = {"earliest", "latest"})
    void closedConsumerDoesNotShowItsLastStartWhenTheStepStartsItAgain(String next) {
        orders(1);
        annReads(Map.of("auto.offset.reset", "earliest"), 0);
        script.emit(new Event.ClientStopped(Event.OUTSIDE, script.nowMs(), "ann", Reason.NONE));
        assertThat(texts(Sign.START)).hasSize(1);

        actions.add(
                new Action.StartConsumer(
                        ConsumerPlan.of("ann", "kitchen", "orders")
                                .with("auto.offset.reset", next)));

        assertThat(texts(Sign.START)).isEmpty();
    }

    @Test
    void recordThatBlocksTheGroupIsMarkedUntilAnotherConsumerStarts() {
        orders(1);
        annReads(Map.of("failsOn", "???"), 0);
        send("orders", 0, 0, "Ann", "???");
        assertThat(texts(Sign.FAILURE)).isEmpty();

        script.emit(
                new Event.ClientStopped(
                        Event.OUTSIDE,
                        script.nowMs(),
                        "ann",
                        new Reason.ClientFailed("ProcessingException", "")));
        assertThat(texts(Sign.FAILURE))
                .containsExactlyInAnyOrder(
                        "failed on the value “???”", "could not process a record");

        script.pass(100);
        script.consumer("ben", "orders", "kitchen");
        assertThat(texts(Sign.FAILURE)).containsExactly("could not process a record");
    }

    @Test
    void recordIsCopiedOnlyWhenTheDeadLetterTopicHasIt() {
        orders(1);
        script.topic("unreadable", List.of(List.of(1)));
        annReads(Map.of("failsOn", "???", "deadLetterTopic", "unreadable"), 0);
        send("orders", 0, 0, "Ann", "??? 1");
        send("orders", 0, 1, "Ben", "??? 2");
        assertThat(texts(Sign.DEAD_LETTER)).containsExactly("copies of what ann cannot process");

        send("unreadable", 0, 0, "Ben", "??? 2");

        assertThat(texts(Sign.DEAD_LETTER)).containsOnlyOnce("copied");
        assertThat(texts(Sign.ON_FAILURE))
                .containsExactly("copies what it cannot process to unreadable");
    }

    @Test
    void deadLetterIsNotCalledUndone() {
        orders(1);
        script.topic("unreadable", List.of(List.of(1)));
        annReads(Map.of("failsOn", "???", "deadLetterTopic", "unreadable"), 0);
        send("orders", 0, 0, "Ann", "soup");
        send("orders", 0, 1, "Ben", "???");
        send("unreadable", 0, 0, "Ben", "???");
        TopicPartition id = new TopicPartition("orders", 0);
        GroupPosition.Read soup = new GroupPosition.Read("ann", 0, new RecordId("shop", 1));
        records.positions.put(id, new GroupPosition(List.of(soup), 0));
        script.consumed("ann", 1);
        script.commit("kitchen", id, 2);

        assertThat(texts(Sign.UNREAD)).isEmpty();
        assertThat(texts(Sign.DEAD_LETTER)).containsOnlyOnce("copied");
        assertThat(labels()).contains("has read 1");
    }

    /// A consumer may finish a record of a partition that another member has by now.
    @Test
    void aRecordNeverTravelsOnTheWireOfAnotherPartition() {
        orders(2);
        annReads(Map.of(), 0, 1);
        benJoins();
        annAndBenShare();

        Routes routes = routesOnCards();

        assertThat(routes.ofRecords("ann", 1, false, new TopicPartition("orders", 0))).isNotNull();
        assertThat(routes.ofRecords("ann", 1, false, new TopicPartition("orders", 1))).isNull();
    }

    private Routes routesOnCards() {
        StageOptions options = new StageOptions(true, EnumSet.allOf(Term.class), List.of());
        StageScene content = new StageScene(script.snapshot(), script.nowMs(), options, List.of());
        StageGeometry.Load load =
                new StageGeometry.Load(
                        List.of(2),
                        false,
                        60,
                        0,
                        false,
                        StageGeometry.Sides.BOTH,
                        true,
                        0,
                        MarkRoom.TIGHT);
        StageGeometry geometry = StageGeometry.of(ZoomLevel.RECORDS, 1_150, 440, load);
        DrawingBuilder drawing = new DrawingBuilder((text, _) -> 7.0 * text.length());
        Highlight none = Highlight.of(script.snapshot(), null);
        BrokerCards brokers =
                new BrokerCards(
                        drawing,
                        Theme.LIGHT.palette(),
                        content,
                        geometry,
                        none,
                        RecordHighlight.NONE,
                        contents,
                        new Placer(drawing, new TakenPlaces(drawing)));
        ClientPlaces places =
                new ClientColumns(drawing, content, none, List.of(), ReceivedRecords.NONE, contents)
                        .draw(geometry.clients(), geometry.groups());
        LinkLines lines = new LinkLines(drawing, content, geometry, brokers, places, none);
        lines.draw();
        return lines;
    }

    @Test
    void deadLetterIsNotCalledSkipped() {
        orders(1);
        script.topic("unreadable", List.of(List.of(1)));
        annReads(Map.of("failsOn", "???", "deadLetterTopic", "unreadable"), 0);
        send("orders", 0, 0, "Ben", "???");
        send("orders", 0, 1, "Ann", "soup");
        send("unreadable", 0, 0, "Ben", "???");
        TopicPartition id = new TopicPartition("orders", 0);
        GroupPosition.Read soup = new GroupPosition.Read("ann", 1, new RecordId("shop", 2));
        records.positions.put(id, new GroupPosition(List.of(soup), 0));
        script.consumed("ann", 1);
        script.commit("kitchen", id, 2);

        assertThat(texts(Sign.DEAD_LETTER)).containsOnlyOnce("copied");
        assertThat(texts(Sign.SKIPPED)).isEmpty();
    }

    @Test
    void memberThatTookOverAndHasNoLagDoesNotSeemBehind() {
        orders(1);
        annReads(Map.of(), 0);
        script.grow("orders", 0, 5);
        script.consumed("ann", 3);
        script.emit(new Event.ClientStopped(Event.OUTSIDE, script.nowMs(), "ann", Reason.NONE));
        script.consumer("ben", "orders", "kitchen");
        joins("ben", "");
        kitchen("Stable", 2, member("ben", 0));
        script.consumed("ben", 2);
        script.commit("kitchen", new TopicPartition("orders", 0), 5);

        assertThat(labels()).contains("has read 2");
    }

    @Test
    void keyInTwoPartitionsShowsWhichRecordWasReadFirst() {
        orders(2);
        annReads(Map.of(), 0, 1);
        send("orders", 0, 0, "Ann", "soup");
        send("orders", 1, 0, "Ann", "cake");
        assertThat(texts(Sign.MOVED)).containsExactly("this key was in orders-0");
        assertThat(texts(Sign.KEY_ORDER))
                .containsExactly("Ann's older one: ann gets it", "Ann's newer one: ann gets it");

        reads(1, 2, false);
        assertThat(texts(Sign.KEY_ORDER))
                .containsExactly("Ann's older one: still waits", "Ann's newer one: read first");

        reads(0, 1, true);
        assertThat(texts(Sign.KEY_ORDER))
                .containsExactly(
                        "Ann's older one: read after the newer one", "Ann's newer one: read first");

        reads(0, 1, false);
        assertThat(texts(Sign.KEY_ORDER))
                .containsExactly("Ann's older one", "Ann's newer one: read last");
    }

    @Test
    void recordsWithDifferentKeysAreComparedOnlyIfATextNamesThem() {
        orders(2);
        annReads(Map.of(), 0, 1);
        send("orders", 0, 0, "Ann-0", "cake");
        send("orders", 1, 0, "Ann-2", "no cake");

        assertThat(texts(Sign.KEY_ORDER)).isEmpty();

        List<Reference> both = List.of(firstRecordOf(0), firstRecordOf(1));
        reads(1, 2, false, 0);
        assertThat(texts(Sign.KEY_ORDER, both))
                .containsExactly("sent earlier: still waits", "sent last: read first");

        reads(0, 1, false, 1);
        assertThat(texts(Sign.KEY_ORDER, both))
                .containsExactly("sent earlier: read after the newer one", "sent last: read first");

        reads(1, 2, false, 2);
        assertThat(texts(Sign.KEY_ORDER, both))
                .containsExactly("sent earlier", "sent last: read last");
    }

    private static Reference firstRecordOf(int partition) {
        Target log = new Target.OfThing(new Subject.OfPartition("orders", partition));
        return new Reference("", "", "", true, "", Sign.KEY_ORDER, List.of(log), new Range(0, 1));
    }

    @Test
    void eachPartitionSaysItsShareOfTheRecords() {
        orders(2);
        assertThat(texts(Sign.SHARE)).isEmpty();

        script.grow("orders", 0, 1);
        script.grow("orders", 1, 4);
        assertThat(texts(Sign.SHARE)).containsExactly("got 1 of 5 records", "got 4 of 5 records");
    }

    private void reads(int partition, long number, boolean isLate) {
        reads(partition, number, isLate, 0);
    }

    private void reads(int partition, long number, boolean isLate, long sequence) {
        GroupPosition.Read read =
                new GroupPosition.Read("ann", 0, new RecordId("shop", number), isLate, sequence);
        records.positions.put(
                new TopicPartition("orders", partition), new GroupPosition(List.of(read), 0));
    }

    @Test
    void remainderIsThePartitionThatKafkasProducerChooses() {
        orders(3);
        send("orders", 2, 0, "Ann", "soup");

        assertThat(texts(Sign.REMAINDER).getFirst()).contains("÷ 3").endsWith("→ 2");
    }

    @Test
    void tableHasTheLastValuesAndMarksAKeyThatTheLogHasLost() {
        orders(1);
        annReads(Map.of(), 0);
        send("orders", 0, 0, "tea", "3 €");
        received.add(new ReceivedRecord(1, 0, "tea", "2 €", false));
        received.add(new ReceivedRecord(2, 1, "rice", "7 €", false));
        received.add(new ReceivedRecord(3, 2, "tea", "3 €", false));
        script.consumed("ann", 3);
        assertThat(texts(Sign.TABLE))
                .containsExactly(
                        "its table of last values: tea: 3 € rice: 7 €",
                        "wrong: the log has no rice");

        received.add(new ReceivedRecord(4, 3, "rice", null, false));

        assertThat(texts(Sign.TABLE).getFirst()).endsWith("tea: 3 €");
    }

    @Test
    void onlyDeletedRecordsWithoutAReadAreMissed() {
        orders(1);
        annReads(Map.of(), 0);
        script.grow("orders", 0, 6);
        contents =
                new CannedRecords()
                        .compacted(Set.of(0L, 1L, 2L, 3L), Set.of())
                        .reads("kitchen", "ann", 1);

        assertThat(texts(Sign.MISSED)).containsExactly("kitchen never read these 3");
    }

    @Test
    void aRestartedConsumerReadsAtTheCommitWhenTheLogHasLostItsOldPosition() {
        orders(1);
        annReads(Map.of(), 0);
        script.consumed("ann", 5);
        annReads(Map.of(), 0);
        script.grow("orders", 0, 2);
        script.commit("kitchen", new TopicPartition("orders", 0), 2);
        contents = new CannedRecords().reads("kitchen", "ann", 5);

        assertThat(texts(Sign.POSITION)).containsExactly("kitchen reads next: 2");
    }

    @Test
    void aRestartedConsumerReadsAtTheCommitWhenItHadComeFurther() {
        orders(1);
        annReads(Map.of(), 0);
        script.grow("orders", 0, 6);
        script.consumed("ann", 5);
        script.commit("kitchen", new TopicPartition("orders", 0), 2);
        annReads(Map.of(), 0);
        contents = new CannedRecords().reads("kitchen", "ann", 5);

        assertThat(texts(Sign.POSITION)).containsExactly("kitchen reads next: 2");
    }

    @Test
    void theFrameOfMissedRecordsRunsThroughNoWord() {
        orders(1);
        annReads(Map.of(), 0);
        script.grow("orders", 0, 6);
        contents =
                new CannedRecords().compacted(Set.of(0L, 1L), Set.of()).reads("kitchen", "ann", 1);

        Drawing drawing =
                draw(List.of(new Reference("", "", "", true, "", Sign.MISSED, List.of(), null)));

        assertThat(new StageMeasure(drawing).faults()).isEmpty();
    }

    @Test
    void memberThatFinishesAfterItsSuccessorHasNotTakenOver() {
        orders(1);
        annReads(Map.of(), 0);
        script.grow("orders", 0, 4);
        script.commit("kitchen", new TopicPartition("orders", 0), 4);
        contents = new CannedRecords().reads("kitchen", "ben", 4).reads("kitchen", "ann", 1);

        assertThat(texts(Sign.CONTINUED))
                .containsExactly("done twice: first by ben, then too late by ann");
        assertThat(texts(Sign.POSITION)).containsExactly("kitchen reads next: 4");
    }

    @Test
    void memberTakesOverAtTheRecordThatItSkips() {
        orders(1);
        annReads(Map.of("failsOn", "???", "skipsFailures", "true"), 0);
        send("orders", 0, 0, "Ann", "soup");
        send("orders", 0, 1, "Ben", "???");
        send("orders", 0, 2, "Cem", "cake");
        List<GroupPosition.Read> reads =
                List.of(
                        new GroupPosition.Read("ben", 0, new RecordId("shop", 1)),
                        new GroupPosition.Read("ann", 2, new RecordId("shop", 3)));
        records.positions.put(new TopicPartition("orders", 0), new GroupPosition(reads, 0));

        assertThat(texts(Sign.CONTINUED)).containsExactly("ann took over at 1");
    }

    @Test
    void staticMemberTakesThePlaceOfTheOneWithItsName() {
        orders(1);
        annReads(Map.of("group.instance.id", "stove"), 0);
        assertThat(texts(Sign.SAME_PLACE)).isEmpty();

        script.consumer("tom", "orders", "kitchen", Map.of("group.instance.id", "stove"));
        joins("tom", "stove");
        kitchen("Stable", 1, member("tom", 0));

        assertThat(texts(Sign.SAME_PLACE)).containsExactly("same name: it took the place of ann");
    }

    @Test
    void stopWithinOneMillisecondIsShown() {
        orders(2);
        annReads(Map.of(), 0, 1);
        assertThat(texts(Sign.NOBODY_READS, Sign.READERS)).isEmpty();

        benJoins();
        reports("ann", RebalanceStep.REVOKED, 0, 1);
        annAndBenShare();

        assertThat(texts(Sign.NOBODY_READS, Sign.READERS)).hasSize(2);
        assertThat(texts(Sign.READERS)).containsExactly("ann", "ann", "ann", "ben");
        assertThat(texts(Sign.GAVE_UP, Sign.READERS))
                .containsExactly("ann gave up 2, and got 1 back");
    }

    @Test
    void partitionThatItsMemberKeepsDoesNotStop() {
        orders(2);
        annReads(Map.of(), 0, 1);

        benJoins();
        script.pass(5_000);
        reports("ann", RebalanceStep.REVOKED, 1);
        annAndBenShare();

        assertThat(texts(Sign.READERS)).containsExactly("ann", "ann", "ben");
        assertThat(texts(Sign.GAVE_UP, Sign.READERS)).containsExactly("ann read on");
        assertThat(texts(Sign.NEW_MEMBER, Sign.READERS)).containsExactly("ben (new) had to wait");
    }
}
