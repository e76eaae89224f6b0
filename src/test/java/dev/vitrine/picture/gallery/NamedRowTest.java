package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.export.web.PageFormat;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.ChapterNeeds;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.signs.LogLines;
import dev.vitrine.picture.signs.StageMeasure;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// On random clusters, the row that a text names has its records, their offsets and its marks.
final class NamedRowTest {
    private static final int SEEDS = Sweep.of(60, 6);

    static LongStream seeds() {
        return LongStream.range(0, SEEDS);
    }

    /// The stage of a window of 1366x768.
    @ParameterizedTest
    @MethodSource("seeds")
    void onALaptop(long seed) {
        check(seed, 9, 1_183, 440);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void onAPhone(long seed) {
        check(seed, 3, PageFormat.NARROW.width(), PageFormat.NARROW.height(false));
    }

    private static void check(long seed, int brokersMax, double width, double height) {
        RandomGenerator random = new SplittableRandom(seed);
        int brokers = random.nextInt(2, brokersMax + 1);
        int partitions = random.nextInt(2, 25);
        int copies = random.nextInt(1, Math.min(3, brokers) + 1);
        ClusterScript script = new ClusterScript();
        script.nodes(brokers);
        script.controller(1, 1);
        script.topic(
                "orders",
                IntStream.range(0, partitions)
                        .mapToObj(row ->
                                IntStream.range(row, row + copies)
                                        .mapToObj(i -> i % brokers + 1)
                                        .toList())
                        .toList());
        script.producer("shop", "orders", Map.of());
        List<String> groups =
                List.of("kitchen", "billing", "search-api").subList(0, random.nextInt(1, 4));
        for (String group : groups) {
            script.consumer(group + "-1", "orders", group);
            script.group(
                    1,
                    group,
                    "classic",
                    "Stable",
                    1,
                    "range",
                    List.of(
                            new Event.GroupMember(
                                    group,
                                    group + "-1",
                                    "",
                                    Map.of(
                                            "orders",
                                            IntStream.range(0, partitions).boxed().toList()))));
        }
        for (int row = 0; row < partitions; row++) {
            script.grow("orders", row, 10);
            for (String group : groups) {
                script.commit(group, new TopicPartition("orders", row), 8);
            }
        }
        String group = groups.getLast();
        int row = random.nextInt(partitions);
        Reference reference =
                Reference.to(
                        Sign.COMMITTED,
                        List.of(
                                new Target.OfThing(new Subject.OfGroup(group)),
                                new Target.OfThing(new Subject.OfPartition("orders", row))),
                        null);
        StageLayout stage = Stages.detailed();
        stage.setContents(new CannedRecords().reads(group, group + "-1", 0, 10));
        stage.setNarrow(width < 960);
        stage.setNeeds(
                new StepNeeds(
                        List.of(),
                        Set.of(),
                        Set.of(),
                        true,
                        false,
                        ChapterNeeds.of(Lesson.Picture.GRID)));
        stage.setOptions(
                new StageOptions(
                        true, EnumSet.allOf(Term.class), List.of(), List.of(reference), null));

        Drawing drawing =
                Canned.draw(
                        stage,
                        Exhibit.of(() -> stage, "", "", script, null, width, height),
                        width,
                        height);

        String leader = "orders-" + row + "@" + (row % brokers + 1);
        assertThat(new StageMeasure(drawing).faults()).isEmpty();
        assertThat(drawing.elements())
                .extracting(DrawnElement::id)
                .contains(
                        "group-" + group,
                        "committed-orders-" + row + "-" + group,
                        "read-" + group + "-" + leader + "-9");
        DrawnElement cell = Objects.requireNonNull(drawing.element("cell-" + leader + "-9"));
        assertThat(drawing.labels())
                .filteredOn(label -> cell.bounds().inset(-LogLines.OFFSETS).overlaps(label.box()))
                .extracting(Shape.Label::text)
                .contains(cell.text(), "9");
    }
}
