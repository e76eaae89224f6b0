package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.LogTransaction;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.ClusterCounts;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.details.logs.LogListing;
import dev.vitrine.picture.details.logs.LogPort;
import dev.vitrine.picture.details.logs.RecordFateText;
import dev.vitrine.picture.details.logs.ReplicasPicture;
import dev.vitrine.picture.details.logs.StageRecords;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordRow;
import dev.vitrine.run.RecordRow.Control;
import dev.vitrine.ui.model.ClusterStatus;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/// A log with an aborted, a committed and an open transaction, and a record without one; and the
/// internal topics that transactions bring.
final class TransactionRecordsTest {
    private static final Subject PAY = new Subject.OfPartition("pay", 0);
    private static final long PRODUCER = 7;
    private static final List<RecordRow> ROWS =
            List.of(
                    row(0, PRODUCER, null),
                    row(1, PRODUCER, Control.ABORT),
                    row(2, PRODUCER, null),
                    row(3, PRODUCER, Control.COMMIT),
                    row(4, PRODUCER, null),
                    row(5, -1, null));

    private final ClusterScript script = new ClusterScript();

    private static RecordRow row(long offset, long producer, @Nullable Control control) {
        return new RecordRow(offset, 0, 0, "k", "v", "", "", producer, control, null);
    }

    private static final class Logs implements LogPort {
        @Override
        public boolean isPast() {
            return false;
        }

        @Override
        public CompletableFuture<LogRange> read(TopicPartition id, int node, long from, int max) {
            return CompletableFuture.completedFuture(new LogRange(0, ROWS.size(), ROWS, List.of()));
        }

        @Override
        public @Nullable RecordFate fate(RecordId id) {
            return null;
        }
    }

    @BeforeEach
    void threeTransactions() {
        script.nodes(1);
        script.controller(1, 1);
        script.topic("pay", List.of(List.of(1)));
        script.grow("pay", 0, ROWS.size());
        for (LogTransaction each :
                List.of(
                        new LogTransaction(PRODUCER, 0, 1, false),
                        new LogTransaction(PRODUCER, 2, 3, true),
                        new LogTransaction(PRODUCER, 4, LogTransaction.OPEN, false))) {
            script.emit(new Event.LogTransactionChanged(1, script.nowMs(), "pay", 0, each));
        }
    }

    /// The first drawing asks for the records.
    private Drawing draw(DrawingSource source) {
        Exhibit exhibit = Exhibit.of(() -> source, "", "", script, PAY, 1_400, 800);
        Canned.draw(source, exhibit, PAY, 1_400, 800, Theme.DARK);
        return Canned.draw(source, exhibit, PAY, 1_400, 800, Theme.DARK);
    }

    private static DrawnElement element(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id);
    }

    /// The looks of the cells that are as high as those of records.
    private static List<Shape.Look> looks(Drawing drawing, DrawnElement within) {
        return drawing.shapes().stream()
                .filter(Shape.Cells.class::isInstance)
                .map(Shape.Cells.class::cast)
                .filter(cells -> Math.abs(cells.first().centreY() - within.bounds().centreY()) < 9)
                .map(Shape.Cells::look)
                .toList();
    }

    @Test
    void logsCallOnlyCommittedRecordsCommitted() {
        Drawing drawing = draw(new ReplicasPicture(new Logs(), ZoneOffset.UTC, () -> {}));
        Snapshot now = script.snapshot();
        LogListing log =
                new LogListing(
                        new Logs(), new RecordFateText(new Logs(), ZoneOffset.UTC), () -> {});
        assertThat(log.page(now, now.partition("pay", 0), -1).entries().reversed())
                .extracting(each -> "Offset " + each.place().offset() + ", " + each.fate())
                .containsExactly(
                        "Offset 0, aborted",
                        "Offset 1, abort marker",
                        "Offset 2, committed",
                        "Offset 3, commit marker",
                        "Offset 4, open",
                        "Offset 5, committed");
        assertThat(element(drawing, "cell-1-0").tip()).doesNotContain(" committed");
        assertThat(element(drawing, "cell-1-4").tip()).doesNotContain(" committed");
    }

    @Test
    void wholeRecordHasTheFateOfItsRow() {
        RecordFateText fates = new RecordFateText(new Logs(), ZoneOffset.UTC);

        assertThat(ROWS)
                .extracting(
                        row -> fates.at(script.snapshot(), place(row.offset()), row, false).text())
                .containsExactly(
                        "aborted",
                        "abort marker",
                        "committed",
                        "commit marker",
                        "open",
                        "committed");
    }

    @Test
    void recordThatWasNotRecordedIsNotCalledCommitted() {
        RecordFateText fates = new RecordFateText(new Logs(), ZoneOffset.UTC);

        assertThat(fates.at(script.snapshot(), place(0), RecordRow.unknown(0, 0), false).text())
                .isEqualTo("on all in-sync replicas");
    }

    private static RecordPlace place(long offset) {
        return new RecordPlace(new TopicPartition("pay", 0), 1, offset, 0);
    }

    @Test
    void detailsShowAbortedAndOpenRecords() {
        Drawing drawing = draw(new ReplicasPicture(new Logs(), ZoneOffset.UTC, () -> {}));
        assertThat(looks(drawing, element(drawing, "log-1"))).contains(Shape.Look.HATCHED);
        assertThat(drawing.shapes())
                .as("a large cell of an open transaction has a dashed frame")
                .filteredOn(
                        each -> each instanceof Shape.Plate it && it.dash() == Shape.Dash.DASHED)
                .extracting(each -> ((Shape.Plate) each).box())
                .contains(element(drawing, "cell-1-4").bounds().inset(-1));
    }

    @Test
    void stageShowsAbortedAndOpenRecords() {
        StageLayout stage = Stages.detailed(ZoomLevel.LANES);
        stage.setContents(new StageRecords(new Logs(), () -> 0));
        Drawing drawing = draw(stage);
        DrawnElement replica = element(drawing, "replica-pay-0@1");
        assertThat(replica.text()).contains("aborted", "open transaction", "marker");
        assertThat(looks(drawing, replica)).contains(Shape.Look.HATCHED, Shape.Look.BARRED);
    }

    @Test
    void eachInternalTopicIsCountedUnderItsOwnName() {
        script.topic("__consumer_offsets", List.of(List.of(1), List.of(1)));
        script.topic("__transaction_state", List.of(List.of(1), List.of(1), List.of(1)));
        assertThat(element(draw(Stages.detailed(ZoomLevel.LANES)), "internal-1").text())
                .isEqualTo("__consumer_offsets ×2, __transaction_state ×3 · leads 5");
        script.partition("__consumer_offsets", 0, List.of(1), -1);
        script.partition("__transaction_state", 0, List.of(1), -1);
        assertThat(ClusterStatus.of(script.snapshot()).offline().text())
                .isEqualTo("__consumer_offsets, __transaction_state leaderless");
    }

    @Test
    void topicOfAUserIsNotInternalWhateverItsName() {
        script.topic("__mine", List.of(List.of(1)));
        assertThat(ClusterCounts.of(script.snapshot()).topics()).isEqualTo(2);
    }
}
