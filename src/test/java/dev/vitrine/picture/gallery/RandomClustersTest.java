package dev.vitrine.picture.gallery;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.signs.StageMeasure;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The grid shows the leaders, owners and lags of any ordinary cluster. Nothing overlaps, and
/// nothing moves when a broker dies.
@Tag("slow")
class RandomClustersTest {

    private static final int SEEDS = 60;

    /// The stage of a laptop, and of a projector.
    private static final double[][] SIZES = {{1_280, 560}, {1_024, 420}};

    static LongStream seeds() {
        return LongStream.range(0, SEEDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyRowHasItsLeaderItsOwnersAndItsLags(long seed) {
        RandomCluster cluster = new RandomCluster(seed);
        List<StageMeasure> before = Stream.of(SIZES).map(size -> check(cluster, size)).toList();
        cluster.killABroker();
        for (int i = 0; i < SIZES.length; i++) {
            assertThat(check(cluster, SIZES[i]).jumpSince(before.get(i))).isEmpty();
        }
    }

    /// Scrolls through all rows.
    ///
    /// @return of the first page
    private static StageMeasure check(RandomCluster cluster, double[] size) {
        Exhibit exhibit =
                Exhibit.of(
                        Stages::detailed, "random", "", cluster.script(), null, size[0], size[1]);
        StageLayout stage = Stages.detailed();
        stage.setOnPress(_ -> false);
        Set<TopicPartition> seen = new TreeSet<>();
        List<StageMeasure> pages = new ArrayList<>();
        DrawnElement more;
        do {
            Drawing drawing = Canned.draw(stage, exhibit, size[0], size[1]);
            pages.add(new StageMeasure(drawing));
            assertThat(pages.getLast().faults()).isEmpty();
            for (PartitionView partition : exhibit.snapshot().partitionsOfUsers()) {
                if (drawing.element("row-" + partition.id()) != null) {
                    seen.add(partition.id());
                    checkLeader(drawing, partition);
                    exhibit.snapshot()
                            .groups()
                            .forEach(group -> checkReader(drawing, group, partition.id()));
                }
            }
            more = drawing.element("rows-below");
        } while (more != null && stage.pressed(more));
        assertThat(seen).hasSameSizeAs(exhibit.snapshot().partitionsOfUsers());
        return pages.getFirst();
    }

    private static DrawnElement element(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id);
    }

    private static void checkLeader(Drawing drawing, PartitionView partition) {
        if (partition.isOffline()) {
            assertThat(element(drawing, "no-leader-" + partition.id()).text()).isNotEmpty();
        } else {
            DrawnElement leader =
                    element(drawing, "replica-" + partition.id() + "@" + partition.leader());
            assertThat(leader.state()).isEqualTo("LEADER");
            assertThat(
                            element(drawing, "broker-" + partition.leader())
                                    .bounds()
                                    .contains(leader.bounds()))
                    .isTrue();
        }
    }

    private static void checkReader(Drawing drawing, GroupView group, TopicPartition id) {
        if (drawing.element("group-" + group.name()) == null) {
            assertThat(drawing.element("hidden-consumers")).isNotNull();
            return;
        }
        for (Lag lag : group.lags().stream().filter(each -> each.id().equals(id)).toList()) {
            DrawnElement committed = drawing.element("committed-" + id + "-" + group.name());
            DrawnElement waiting = drawing.element("lag-" + id + "-" + group.name());
            if (lag.lag() > 0) {
                assertThat(waiting).as("the lag of %s in %s", group.name(), id).isNotNull();
                String count = grouped(lag.lag());
                assertThat(waiting.text()).isIn(count, count + " waiting", "lag " + count);
            }
            DrawnElement inRow =
                    Objects.requireNonNull(waiting == null ? committed : waiting, id.toString());
            assertThat(drawing.elements())
                    .filteredOn(each -> each.role() == DrawnElement.Role.MEMBER)
                    .filteredOn(each ->
                            each.bounds()
                                    .contains(inRow.bounds().centreX(), inRow.bounds().centreY()))
                    .extracting(DrawnElement::subject)
                    .containsExactly(new Subject.OfMember(group.name(), lag.memberId()));
        }
    }
}
