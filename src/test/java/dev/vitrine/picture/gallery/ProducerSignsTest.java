package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.LingeringBatch;
import dev.vitrine.engine.event.Event.LogTransaction;
import dev.vitrine.engine.event.Event.SentRecord;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.logs.StoredBatch;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.StageMeasure;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.model.Forms;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The signs for batches, for transactions, and for what the producer `shop` knows.
final class ProducerSignsTest {
    private static final double WIDTH = 1_150;
    private static final double HEIGHT = 440;
    private static final int RECORD_BYTES = 200;
    private static final List<String> NAMES = List.of("Ann", "Ben", "Cem", "Dora", "Eve");

    private final ClusterScript script = new ClusterScript();
    private final List<RecordRow> rows = new ArrayList<>();
    private final Map<Long, RecordFate> fates = new HashMap<>();
    private RecordContents contents = new Contents();

    ProducerSignsTest() {
        script.nodes(1);
        script.topic("orders", List.of(List.of(1)));
    }

    private final class Contents implements RecordContents.Fixed {
        @Override
        public @Nullable RecordRow row(ReplicaView log, long offset) {
            return offset >= 0 && offset < rows.size() ? rows.get((int) offset) : null;
        }

        @Override
        public boolean isGap(ReplicaView log, long offset) {
            return false;
        }

        @Override
        public @Nullable RecordFate fate(RecordId id) {
            return fates.get(id.number());
        }

        @Override
        public @Nullable GroupPosition position(String group, TopicPartition partition) {
            return null;
        }
    }

    private void shop(Map<String, String> settings) {
        script.producer("shop", "orders", settings);
        script.connect("shop", 1, "java");
    }

    /// Stores a batch with the records that the shop sent with these numbers.
    private void store(boolean isNumbered, int... numbers) {
        store(
                isNumbered,
                "none",
                StoredBatch.HEADER_BYTES + RECORD_BYTES * numbers.length,
                numbers);
    }

    private void store(boolean isNumbered, String compression, int bytes, int[] numbers) {
        long first = rows.size();
        RecordRow.Size size = new RecordRow.Size(RECORD_BYTES, numbers.length, bytes, compression);
        for (int number : numbers) {
            RecordId id = new RecordId("shop", number);
            RecordRow.Place place =
                    new RecordRow.Place(first, isNumbered ? number - 1 : -1, size, null);
            String value = id + " " + NAMES.get((number - 1) % NAMES.size());
            rows.add(new RecordRow(rows.size(), 0, 0, "–", value, "", "", -1, null, id, place));
        }
        script.grow("orders", 0, numbers.length);
    }

    private void send(int sent, int pending) {
        send(sent, pending, 0, 0);
    }

    /// @param lingering how many of the pending records are in a batch that waits for 8 s
    private void send(int sent, int pending, int lingering, long waitMs) {
        int bytes = StoredBatch.HEADER_BYTES + RECORD_BYTES * lingering;
        long now = script.nowMs();
        List<LingeringBatch> batches =
                lingering == 0
                        ? List.of()
                        : List.of(new LingeringBatch(0, lingering, bytes, now, now + 8_000));
        List<SentRecord> all =
                Stream.iterate(1, n -> n + 1)
                        .limit(sent)
                        .map(n -> new SentRecord(n, "", NAMES.get(n - 1)))
                        .toList();
        script.emit(
                new Event.ProducerProgressed(
                        Event.OUTSIDE,
                        script.nowMs(),
                        "shop",
                        sent,
                        sent - pending,
                        0,
                        pending,
                        all,
                        batches,
                        waitMs,
                        List.of(),
                        false));
    }

    private void fate(long number, long offset, RecordFate.State state) {
        RecordId id = new RecordId("shop", number);
        fates.put(
                number,
                new RecordFate(
                        id,
                        "orders",
                        null,
                        0,
                        offset,
                        state,
                        "",
                        1,
                        0,
                        true,
                        RecordFate.Trace.NONE));
    }

    private void request() {
        script.ask("shop", 1, "Produce", "orders-0");
        script.answer("shop", 1, "Produce", "NONE");
    }

    private Drawing draw(Sign... named) {
        List<Reference> references =
                Stream.of(named)
                        .map(sign -> new Reference("", "", "", true, "", sign, List.of(), null))
                        .toList();
        StageLayout stage = Stages.detailed();
        stage.setOptions(
                new StageOptions(true, EnumSet.allOf(Term.class), List.of(), references, null));
        stage.setContents(contents);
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

    /// While a text refers to the sign.
    private List<String> texts(Sign sign) {
        return texts(sign, draw(sign));
    }

    private static List<String> texts(Sign sign, Drawing drawing) {
        return drawing.elements().stream()
                .filter(each -> each.value() instanceof SignMeaning it && it.sign() == sign)
                .map(each -> each.text().replace('\n', ' '))
                .toList();
    }

    @Test
    void batchesHaveBracketsWhileATextRefersToThem() {
        shop(Map.of());
        store(true, 1, 2);
        store(true, 3);
        request();
        request();
        send(3, 0);

        assertThat(texts(Sign.BATCH, draw())).isEmpty();
        assertThat(texts(Sign.BATCH)).containsExactly("one batch", "one batch");
        assertThat(texts(Sign.REQUESTS)).containsExactly("in 2 requests");
    }

    private String card(Drawing drawing) {
        return drawing.elements().stream()
                .filter(each -> each.id().equals("client-shop"))
                .map(each -> each.tip().replace('\n', ' '))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void lingeringRecordsWaitForNoAnswer() {
        shop(Map.of());
        send(3, 3, 3, 0);
        assertThat(card(draw())).contains("3 still in its batch").doesNotContain("answer");

        send(5, 5, 1, 0);
        assertThat(card(draw())).contains("1 still in its batch", "4 pending");
    }

    @Test
    void batchFillsInTheProducerAndItsNoteKeepsItsHeight() {
        shop(Map.of("linger.ms", "8000", "batch.size", "900"));
        send(2, 0);
        double height = sign(Sign.LINGERING).bounds().height();
        assertThat(texts(Sign.LINGERING)).singleElement().asString().contains("empty");

        send(5, 3, 3, 0);
        assertThat(texts(Sign.LINGERING))
                .singleElement()
                .asString()
                .contains("0.7 kB of 0.9 kB", "Cem, Dora, Eve", "3 records pending", "8");
        assertThat(sign(Sign.LINGERING).bounds().height()).isEqualTo(height);
        assertThat(card(draw(Sign.LINGERING)))
                .contains("linger.ms=8000, batch.size=900", "2 sent, 2 stored");
    }

    @Test
    void largeBatchSaysHowMuchRoomItHas() {
        shop(Map.of("linger.ms", "8000"));
        send(3, 3, 3, 0);
        assertThat(texts(Sign.LINGERING))
                .singleElement()
                .asString()
                .containsPattern("room for \\d\\d more");
    }

    private DrawnElement sign(Sign sign) {
        return draw(sign).elements().stream()
                .filter(each -> each.value() instanceof SignMeaning it && it.sign() == sign)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void lessonWithoutReferencesShowsBatchesIfAProducerSetsThem() {
        shop(Map.of("acks", "all", "linger.ms", "8000"));
        store(true, 1);
        store(true, 2, 3, 4);
        send(5, 1, 1, 0);

        Drawing drawing = draw();
        assertThat(texts(Sign.BATCH, drawing)).containsExactly("batch of 1", "one batch of 3");
        assertThat(texts(Sign.LINGERING, drawing)).hasSize(1);
        assertThat(card(drawing)).contains("linger.ms=8000").doesNotContain("acks");
    }

    @Test
    void savedLessonDoesNotShowTheBatchSizeThatTheFormPresets() {
        shop(new Forms.Producer("shop", "orders", "all", 1, "", 0).settings());
        store(true, 1);
        send(1, 0);

        Drawing drawing = draw();
        assertThat(card(drawing)).doesNotContain("batch.size");
        assertThat(texts(Sign.BATCH, drawing)).isEmpty();
    }

    /// @param last the records of the last batch, which move the first cell along its batch
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void batchThatBeginsBeforeTheFirstCellHasAnOpenBracket(int last) {
        shop(Map.of("linger.ms", "8000"));
        for (int number = 1; number < 25; number += 5) {
            store(true, IntStream.range(number, number + 5).toArray());
        }
        store(true, IntStream.range(26, 26 + last).toArray());

        Drawing drawing = draw();

        long first =
                LongStream.range(0, rows.size())
                        .filter(offset -> drawing.element("cell-orders-0@1-" + offset) != null)
                        .findFirst()
                        .orElseThrow();
        List<String> brackets = texts(Sign.BATCH, drawing);
        assertThat(first).isPositive();
        assertThat(hooks(drawing)).isEqualTo(2L * brackets.size() - (first % 5 == 0 ? 0 : 1));
        assertThat(brackets.getFirst()).matches(".*batch of 5|…");
    }

    /// The upright ends of all brackets.
    private static long hooks(Drawing drawing) {
        return drawing.shapes().stream()
                .flatMap(shape -> shape instanceof Shape.Path path ? Stream.of(path) : Stream.of())
                .filter(path -> path.paint().equals(Paint.of(Colour.hueText(0))))
                .flatMapToInt(path ->
                        IntStream.range(1, path.xs().size())
                                .filter(i -> path.xs().get(i).equals(path.xs().get(i - 1))))
                .count();
    }

    @Test
    void compressedBatchHasBothSizes() {
        shop(Map.of("compression.type", "gzip"));
        store(true, 1, 2);
        store(true, "gzip", 210, new int[] {3, 4, 5});

        assertThat(texts(Sign.BATCH_BYTES))
                .containsExactly("0.5 kB, not compressed", "gzip: 0.2 kB instead of 0.7 kB");
    }

    /// All bars have the scale of the fullest batch, so an outline may end anywhere in its bracket.
    @Test
    void sizesStayClearOfTheOutlineOfTheirBar() {
        shop(Map.of("compression.type", "gzip"));
        store(true, 1);
        store(true, "gzip", 210, new int[] {2, 3, 4, 5});

        Drawing drawing = draw(Sign.BATCH_BYTES);

        assertThat(drawing.labels()).anyMatch(label -> label.text().startsWith("gzip: 0.2 kB"));
        assertThat(new StageMeasure(drawing).faults()).isEmpty();
    }

    @Test
    void costsBeginAgainWithOtherSettings() {
        shop(Map.of("rate", "10 rec/s"));
        request();
        request();
        send(2, 0, 0, 3);
        shop(Map.of("rate", "10 rec/s", "linger.ms", "500"));
        request();
        send(5, 0, 0, 260);

        assertThat(texts(Sign.BATCH_COSTS))
                .singleElement()
                .asString()
                .contains("requests a second 3.3 was 10", "pending for 260 ms was 3 ms");
    }

    @Test
    void repeatedBatchIsKnownByItsNumber() {
        shop(Map.of("idempotence", "on"));
        script.producer("till", "orders", Map.of("idempotence", "off"));
        store(true, 1, 2);
        store(true, 3);
        send(3, 1);
        script.ask("shop", 1, "Produce", "orders-0");
        restart();
        script.ask("shop", 1, "Produce", "orders-0");
        script.emit(new Event.DuplicateBatchReceived(1, script.nowMs(), "orders", 0, 2, 2));
        script.answer("shop", 1, "Produce", "NONE");

        assertThat(texts(Sign.BATCH))
                .containsExactly(
                        "batch no. 0–1", "batch no. 2", "no. 2 came again: not stored again");
        assertThat(texts(Sign.ANSWER)).containsExactly("had it already");
    }

    private void restart() {
        script.end(1, Event.Ending.KILLED);
        script.start(1);
        script.connect("shop", 1, "java");
    }

    @Test
    void batchesWithoutNumbersCanChangePlaces() {
        shop(Map.of("idempotence", "off"));
        store(false, 1);
        store(false, 4, 5);
        store(false, 2, 3);

        assertThat(texts(Sign.BATCH))
                .containsExactly("no number", "batch, no number", "batch, no number");
        assertThat(texts(Sign.OVERTAKEN))
                .containsExactly("sent later", "sent later", "sent earlier", "sent earlier");
    }

    @Test
    void producerWithoutAnswersKnowsNoOffsetAndKeepsNothing() {
        shop(Map.of("acks", "0"));
        store(false, 1, 2);
        send(4, 0);
        fate(4, -1, RecordFate.State.ACKNOWLEDGED);

        assertThat(texts(Sign.ANSWER)).containsExactly("wants no answer");
        assertThat(texts(Sign.TOLD_OFFSET)).singleElement().asString().endsWith("unknown (-1)");
        assertThat(texts(Sign.KEPT))
                .containsExactly("keeps nothing sent, but not in the log: Cem, Dora");
        assertThat(texts(Sign.LOST)).isEmpty();

        fate(3, -1, RecordFate.State.LOST);
        fate(4, -1, RecordFate.State.LOST);
        assertThat(texts(Sign.LOST)).containsExactly("lost: Cem, Dora");
    }

    @Test
    void recordsForAPausedBrokerAreKeptAndSentAgain() {
        shop(Map.of("acks", "1"));
        store(true, 1);
        request();
        send(1, 0);
        fate(1, 0, RecordFate.State.ACKNOWLEDGED);
        script.emit(new Event.NodePaused(1, script.nowMs(), true));
        send(3, 2);
        assertThat(texts(Sign.KEPT)).containsExactly("keeps in memory: Ben, Cem");

        restart();
        request();
        assertThat(texts(Sign.SENT_AGAIN)).containsExactly("sent again");
    }

    @Test
    void questionForTheLeaderShowsWhileATextRefersToIt() {
        shop(Map.of());
        script.ask("shop", 1, "Metadata", "");
        script.answer("shop", 1, "Metadata", "NONE");
        script.emit(
                new Event.ClientBelieved(
                        Event.OUTSIDE,
                        script.nowMs(),
                        "shop",
                        Map.of("orders", List.of(1)),
                        Map.of(),
                        "",
                        -1));

        assertThat(texts(Sign.METADATA, draw())).isEmpty();
        assertThat(texts(Sign.METADATA)).containsExactly("asks: who leads?");
        assertThat(texts(Sign.ANSWER, draw(Sign.METADATA))).containsExactly("broker 1 leads");
    }

    private void transaction(LogTransaction now, TransactionState state) {
        contents = new CannedRecords().in(now, 0, 1, 2);
        script.emit(new Event.LogTransactionChanged(1, script.nowMs(), "orders", 0, now));
        script.emit(
                new Event.TransactionChanged(
                        1, script.nowMs(), "till", 7, 0, state, Map.of(), Reason.NONE));
    }

    @Test
    void transactionHasItsStateAtItsRecordsAndOnItsProducer() {
        shop(Map.of("transactional.id", "till"));
        script.consumer("bank", "orders", "", Map.of("isolation.level", "read_committed"));
        script.grow("orders", 0, 2);
        transaction(new LogTransaction(7, 0, LogTransaction.OPEN, false), TransactionState.ONGOING);
        assertThat(texts(Sign.TRANSACTION, draw()))
                .containsExactly("open transaction", "open transaction");
        assertThat(texts(Sign.ISOLATION, draw())).containsExactly("read_committed");

        script.grow("orders", 0, 1);
        transaction(new LogTransaction(7, 0, 2, true), TransactionState.COMPLETE_COMMIT);
        assertThat(texts(Sign.TRANSACTION)).containsExactly("transaction succeeded", "succeeded");
        assertThat(texts(Sign.MARKER)).containsExactly("marker");
    }

    @Test
    void programThatReadsAndWritesIsOneCard() {
        script.topic("bills", List.of(List.of(1)));
        script.producer("billing-producer", "bills", Map.of());
        script.consumer("billing", "orders", "");
        script.produced("billing-producer", 3, 3, 0, 0);

        List<DrawnElement> all = draw().elements();

        assertThat(all.stream().filter(each -> each.role() == DrawnElement.Role.CLIENT))
                .extracting(DrawnElement::id)
                .containsExactly("client-billing");
        assertThat(all).extracting(DrawnElement::text).contains("has written 3 to bills");
    }
}
