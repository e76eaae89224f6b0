package dev.vitrine.picture.details.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.gallery.Exhibit;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Objects;

/// What the comparison of groups shows, without a window. The key moment of the lesson `rebalance`
/// has three groups.
class GroupComparisonTest {
    private static final double WIDTH = 1_000;
    private static final double HEIGHT = 440;

    private static Drawing draw(String exhibit, List<String> groups) {
        return Fx.on(() -> {
            Exhibit shown =
                    Exhibits.all().stream()
                            .filter(each -> each.fullName().equals("groups-" + exhibit))
                            .findFirst()
                            .orElseThrow();
            GroupComparison comparison = new GroupComparison();
            comparison.compare(groups);
            return comparison.draw(
                    new DrawingInput(
                            shown.snapshot(),
                            shown.nowMs(),
                            WIDTH,
                            HEIGHT,
                            0,
                            null,
                            Theme.DARK.palette()),
                    new FontMeasure());
        });
    }

    private static DrawnElement billing(Drawing drawing) {
        return Objects.requireNonNull(drawing.element("group-billing"));
    }

    private static List<String> words(Drawing drawing) {
        return drawing.labels().stream().map(Shape.Label::text).toList();
    }

    @Test
    void gapIsTheLongestTimeWithoutAReaderSinceTheLastMemberJoined() {
        // Three partitions had no reader for 1.4 + 0.9 s, the others for 0.9 s.
        assertThat(billing(draw("eager", List.of("billing"))).tip()).endsWith("gap: 2.3 s");
        assertThat(billing(draw("cooperative", List.of("billing"))).tip()).endsWith("gap: 1.3 s");
    }

    @Test
    void eachPartitionHasItsReadersAndItsGap() {
        List<String> words = words(draw("eager", List.of("billing")));

        assertThat(words).contains("orders-0", "orders-5", "billing-1", "billing-2", "billing-3");
        assertThat(words)
                .contains("billing-3 joins")
                .filteredOn("nobody reads"::equals)
                .isNotEmpty();
    }

    @Test
    void unknownGroupsAreLeftOut() {
        assertThat(words(draw("eager", List.of("shipping")))).isEmpty();
        GroupComparison comparison = new GroupComparison();
        comparison.compare(List.of("billing"));
        DrawingInput empty =
                new DrawingInput(Snapshot.EMPTY, 0, WIDTH, HEIGHT, 0, null, Theme.DARK.palette());
        assertThat(words(Fx.on(() -> comparison.draw(empty, new FontMeasure())))).isEmpty();
    }

    /// Seconds would mislead: a short stop of all partitions would look best.
    @Test
    void headingCountsThePartitionsThatStopped() {
        Drawing eager = draw("eager", List.of("billing"));
        assertThat(words(eager)).contains("6 of 6 partitions stopped");
        assertThat(billing(eager).state()).isEqualTo("ALL");
        Drawing cooperative = draw("cooperative", List.of("billing"));
        assertThat(words(cooperative)).contains("2 of 6 partitions stopped");
        assertThat(billing(cooperative).state()).isEqualTo("SOME");
    }
}
