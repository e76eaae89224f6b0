package dev.vitrine.picture.details.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ledger.Ledger.Produced;
import dev.vitrine.cluster.workload.ledger.Ledger.ProducerReport;
import dev.vitrine.cluster.workload.ledger.Ledger.Report;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordFate.State;
import dev.vitrine.cluster.workload.ledger.RecordFate.Trace;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.cluster.workload.ledger.RecordStatus;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/// What a click on a count of the ledger highlights.
class LedgerPictureTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private RecordHighlight highlight = RecordHighlight.NONE;

    @ParameterizedTest
    @ValueSource(strings = {"shop", "eu/shop"})
    void aCountHighlightsTheRecordsOfItsProducerUntilTheNextClick(String producer) {
        LedgerPicture view = view(producer);
        String id = "fate/" + producer + "/LOST";

        assertThat(view.pressed(element(view, id))).isTrue();
        assertThat(highlight.of(ORDERS)).containsExactly(new Range(12, 13));
        assertThat(highlight.lost()).isTrue();
        assertThat(highlight.description()).endsWith(" from " + producer);
        assertThat(element(view, id).state()).isEqualTo("MARKED");
        assertThat(element(view, "fate/eu/LOST").state()).isEqualTo("LOST");

        assertThat(view.pressed(element(view, id))).isTrue();
        assertThat(highlight).isEqualTo(RecordHighlight.NONE);
    }

    @Test
    void theCountOfDuplicatesHighlightsRecordsWithSeveralCopies() {
        LedgerPicture view = view("eu/shop");

        assertThat(view.pressed(element(view, "fate/eu/shop/TWICE"))).isTrue();
        assertThat(highlight.of(ORDERS)).containsExactly(new Range(11, 12));
        assertThat(highlight.lost()).isFalse();
    }

    @Test
    void aProducersNameHighlightsNothing() {
        LedgerPicture view = view("eu/shop");

        assertThat(view.pressed(element(view, "ledger-eu/shop"))).isFalse();
    }

    private DrawnElement element(LedgerPicture view, String id) {
        DrawingInput input =
                new DrawingInput(
                        Snapshot.EMPTY,
                        0,
                        1_200,
                        260,
                        0,
                        null,
                        highlight,
                        List.of(),
                        Theme.DARK.palette(),
                        DrawingInput.NO_PULSE);
        return Objects.requireNonNull(
                view.draw(input, (text, _) -> text.length() * 7.0).element(id), id);
    }

    /// The ledger of a producer and of another one, `eu`.
    private LedgerPicture view(String producer) {
        Report report = new Report(List.of(producer("eu", 0), producer(producer, 10)), List.of());
        return Fx.on(() ->
                new LedgerPicture(new FixedLedger(report), (marked, _) -> highlight = marked));
    }

    /// A producer with three records: one is stored once, one twice, and one is lost.
    private static ProducerReport producer(String name, long firstOffset) {
        return new ProducerReport(
                name,
                new Produced(3, 3, 0, 0, 1, 1),
                0,
                Map.of(RecordStatus.COMMITTED, 2L, RecordStatus.LOST, 1L),
                0,
                Map.of(),
                List.of(
                        fate(name, firstOffset, State.ACKNOWLEDGED, 1),
                        fate(name, firstOffset + 1, State.ACKNOWLEDGED, 2),
                        fate(name, firstOffset + 2, State.LOST, 0)));
    }

    private static RecordFate fate(String producer, long offset, State state, int copies) {
        RecordId id = new RecordId(producer, offset + 1);
        return new RecordFate(
                id, "orders", null, 0, offset, state, "", copies, 0, copies > 0, Trace.NONE);
    }

    private record FixedLedger(Report report) implements LedgerPort {
        @Override
        public List<RecordFate> fates(Predicate<RecordFate> condition) {
            return report.producers().stream()
                    .flatMap(producer -> producer.newest().stream())
                    .filter(condition)
                    .toList();
        }

        @Override
        public void audit() {}
    }
}
