package dev.vitrine.picture.words;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.gallery.InsightExhibits;

import org.junit.jupiter.api.Test;

import java.util.Comparator;
import java.util.List;

final class HistoryTest {
    private static final Snapshot NOW = InsightExhibits.snapshotOf("failover");
    private static final Subject ALL = new Subject.OfCluster();

    private static List<History.Entry> entries(Subject about, History.Filter filter) {
        return new History(NOW, about, filter).entries(each -> each.kind().name());
    }

    @Test
    void itHasEpisodesAndChangesNewestFirst() {
        assertThat(entries(ALL, History.Filter.NONE))
                .hasSize(NOW.activity().size() + NOW.diagnostics().episodes().size())
                .isSortedAccordingTo(Comparator.comparingLong(History.Entry::atMs).reversed());
    }

    @Test
    void aPartitionHasOnlyItsOwnLines() {
        assertThat(entries(new Subject.OfPartition("orders", 1), History.Filter.NONE))
                .extracting(History.Entry::text)
                .contains("FAILOVER")
                .anyMatch(text -> text.startsWith("orders-1"))
                .noneMatch(text -> text.startsWith("orders-0"));
    }

    @Test
    void theFilterKnowsTextsProblemsAndMetadataRecords() {
        assertThat(entries(ALL, new History.Filter("ORDERS-1", false, false)))
                .isNotEmpty()
                .allMatch(each -> each.text().contains("orders-1"));
        assertThat(entries(ALL, new History.Filter("", true, false)))
                .isNotEmpty()
                .extracting(History.Entry::severity)
                .isSubsetOf(Severity.WARNING, Severity.BAD);
        assertThat(entries(ALL, new History.Filter("", false, true)))
                .filteredOn(each -> each.source() instanceof History.OfMetadata)
                .isNotEmpty()
                .hasSameSizeAs(NOW.diagnostics().quorum().records());
    }
}
