package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource.Gesture;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// All zoom levels show the same state, and say what they leave out.
@Tag("slow")
class StageLevelsTest {
    private static final double WIDTH = 1_280;
    private static final double HEIGHT = 800;
    private static final Exhibit TROUBLE = exhibit("ten-brokers-trouble");
    private static final Exhibit EVERYDAY = exhibit("failed-over");

    private static Exhibit exhibit(String name) {
        return Exhibits.all().stream()
                .filter(each -> each.fullName().equals("stage-" + name))
                .findFirst()
                .orElseThrow();
    }

    private static DrawingInput moment(
            Exhibit exhibit, double height, long frameMs, boolean still) {
        return new DrawingInput(
                exhibit.snapshot(),
                exhibit.nowMs(),
                WIDTH,
                height,
                still ? 0 : DrawingInput.TRAVEL_MS,
                null,
                RecordHighlight.NONE,
                List.of(),
                Theme.DARK.palette(),
                frameMs);
    }

    private static Drawing draw(StageLayout stage, Exhibit exhibit, long frameMs) {
        return Fx.on(() -> stage.draw(moment(exhibit, HEIGHT, frameMs, false), new FontMeasure()));
    }

    private static Drawing draw(ZoomLevel level, Exhibit exhibit) {
        return draw(Stages.detailed(level), exhibit, 0);
    }

    private static Map<String, String> replicas(Drawing drawing) {
        Map<String, String> states = new TreeMap<>();
        drawing.elements().stream()
                .filter(element -> element.role() == DrawnElement.Role.REPLICA)
                .forEach(element -> states.put(element.id(), element.state()));
        return states;
    }

    /// What the snapshot says, without the stage's code.
    private static Map<String, String> truth(Snapshot snapshot) {
        Map<String, String> states = new TreeMap<>();
        for (PartitionView partition : snapshot.partitions()) {
            if (partition.id().topic().startsWith("__")) {
                continue;
            }
            for (int replica : partition.replicas()) {
                boolean up = Objects.requireNonNull(snapshot.node(replica)).isUp();
                String state =
                        !up
                                ? "GONE"
                                : partition.leader() == replica
                                        ? "LEADER"
                                        : partition.isr().contains(replica)
                                                ? "IN_SYNC"
                                                : "OUT_OF_SYNC";
                states.put("replica-" + partition.id() + "@" + replica, state);
            }
        }
        return states;
    }

    private static DrawnElement element(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id);
    }

    @ParameterizedTest
    @EnumSource(ZoomLevel.class)
    void scrollingShowsEachReplicaInItsTrueState(ZoomLevel level) {
        StageLayout stage = Stages.detailed(level);
        Map<String, String> shown = new TreeMap<>();
        DrawnElement more;
        do {
            Drawing page = draw(stage, TROUBLE, 0);
            shown.putAll(replicas(page));
            more = page.element("rows-below");
        } while (more != null && stage.pressed(more));
        assertThat(shown).hasSize(StageExhibits.PARTITIONS * 3);
        assertThat(shown).isEqualTo(truth(TROUBLE.snapshot()));
    }

    @Test
    void dotsDoNotOverlapAndLieInTheirBrokersColumns() {
        Drawing drawing = draw(ZoomLevel.MATRIX, TROUBLE);
        List<DrawnElement> dots =
                drawing.elements().stream()
                        .filter(element -> element.role() == DrawnElement.Role.REPLICA)
                        .toList();
        for (int i = 0; i < dots.size(); i++) {
            DrawnElement one = dots.get(i);
            Box card =
                    element(drawing, "broker-" + one.id().substring(one.id().indexOf('@') + 1))
                            .bounds();
            assertThat(card.contains(one.bounds().x(), one.bounds().y())).isTrue();
            assertThat(one.bounds().right()).isLessThan(card.right());
            assertThat(one.bounds().bottom()).isLessThan(card.bottom());
            for (int j = i + 1; j < dots.size(); j++) {
                assertThat(one.bounds().overlaps(dots.get(j).bounds())).isFalse();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(ZoomLevel.class)
    void everyLevelShowsTheSameReplicasInTheSameStates(ZoomLevel level) {
        assertThat(replicas(draw(level, EVERYDAY))).isEqualTo(truth(EVERYDAY.snapshot()));
    }

    @ParameterizedTest
    @EnumSource(
            value = ZoomLevel.class,
            names = {"ROWS", "LANES"})
    void whatIsNotInViewIsCountedWithItsTrouble() {
        Drawing drawing = draw(ZoomLevel.ROWS, TROUBLE);
        Map<String, String> shown = replicas(drawing);
        List<PartitionView> hidden =
                TROUBLE.snapshot().partitionsOfUsers().stream()
                        .filter(each ->
                                !shown.containsKey(
                                        "replica-" + each.id() + "@" + each.preferredLeader()))
                        .toList();
        long troubled = hidden.stream().filter(each -> each.isr().size() < 3).count();
        assertThat(element(drawing, "rows-below").text())
                .isEqualTo(hidden.size() + " below · " + troubled + " not in sync");
    }

    @Test
    void aRowWithoutALeaderSaysSo() {
        Subject offline = new Subject.OfPartition("orders", 46);
        Drawing drawing =
                Canned.draw(
                        Stages.detailed(ZoomLevel.MATRIX),
                        TROUBLE,
                        offline,
                        WIDTH,
                        HEIGHT,
                        Theme.DARK);
        assertThat(element(drawing, "no-leader-orders-46").text()).isEqualTo("no leader");
        assertThat(drawing.element("no-leader-orders-47")).isNull();
    }

    @ParameterizedTest
    @EnumSource(ZoomLevel.class)
    void aFencedBrokerHasItsLockAtEveryLevel(ZoomLevel level) {
        Drawing drawing = draw(level, TROUBLE);
        Box badge = element(drawing, "fenced-9").bounds();
        assertThat(drawing.shapes())
                .anySatisfy(shape -> {
                    assertThat(shape).isInstanceOf(Shape.Icon.class);
                    Shape.Icon icon = (Shape.Icon) shape;
                    assertThat(icon.glyph()).isEqualTo(Shape.Glyph.LOCK);
                    assertThat(badge.contains(icon.box().centreX(), icon.box().centreY())).isTrue();
                });
    }

    @Test
    void aBrokerIsLaggingWhenItIsUpAndBehindALeader() {
        Drawing drawing = draw(ZoomLevel.MATRIX, TROUBLE);
        List<String> lagging =
                drawing.elements().stream()
                        .map(DrawnElement::id)
                        .filter(id -> id.startsWith("lagging-"))
                        .toList();
        assertThat(lagging).containsExactly("lagging-4");
    }

    @Test
    void theGroupsOfTheRowsInViewHaveColumnsAndTheOthersAreCounted() {
        Subject sensors = new Subject.OfTopic("sensors");
        StageLayout stage = Stages.detailed(ZoomLevel.ROWS);
        stage.setOnPress(_ -> false);
        Drawing drawing = Canned.draw(stage, TROUBLE, sensors, WIDTH, 500, Theme.DARK);
        assertThat(drawing.element("group-alerts")).isNotNull();
        long columns =
                drawing.elements().stream()
                        .filter(each -> each.role() == DrawnElement.Role.GROUP)
                        .count();
        assertThat(element(drawing, "hidden-consumers").text())
                .isEqualTo("+ " + (4 - columns) + " more");
    }

    @Test
    void columnsAndCellsStayWhereTheyAreWhenABrokerDies() {
        Map<String, Box> before = homes(draw(Stages.detailed(), exhibit("ten-brokers"), 0));
        Map<String, Box> after = homes(draw(Stages.detailed(), TROUBLE, 0));
        assertThat(after).isEqualTo(before);
    }

    private static Map<String, Box> homes(Drawing drawing) {
        Map<String, Box> homes = new LinkedHashMap<>();
        for (DrawnElement element : drawing.elements()) {
            if (element.role() == DrawnElement.Role.REPLICA
                    || element.role() == DrawnElement.Role.BROKER) {
                homes.put(element.id(), element.bounds());
            }
        }
        return homes;
    }

    @Test
    void halfWayEachReplicaIsBetweenItsTwoHomes() {
        StageLayout stage = Stages.detailed(ZoomLevel.LANES);
        Drawing lanes = draw(stage, EVERYDAY, 1_000);
        stage.zoom(-1);
        assertThat(homes(draw(stage, EVERYDAY, 2_000))).isEqualTo(homes(lanes));
        assertThat(stage.isMoving()).isTrue();
        Drawing half = draw(stage, EVERYDAY, 2_300);
        Drawing rows = draw(ZoomLevel.ROWS, EVERYDAY);
        assertThat(replicas(half).keySet()).isEqualTo(replicas(lanes).keySet());
        homes(half)
                .forEach((id, box) -> {
                    Box from = element(lanes, id).bounds();
                    Box to = element(rows, id).bounds();
                    assertThat(box.x()).isCloseTo((from.x() + to.x()) / 2, within());
                    assertThat(box.y()).isCloseTo((from.y() + to.y()) / 2, within());
                    assertThat(box.width()).isCloseTo((from.width() + to.width()) / 2, within());
                });
        Drawing end = draw(stage, EVERYDAY, 2_600);
        assertThat(homes(end)).isEqualTo(homes(rows));
        assertThat(stage.isMoving()).isFalse();
    }

    private static org.assertj.core.data.Offset<Double> within() {
        return org.assertj.core.data.Offset.offset(0.01);
    }

    @Test
    void textsOfTwoLevelsAreNeverSeenTogether() {
        StageLayout stage = Stages.detailed(ZoomLevel.LANES);
        draw(stage, EVERYDAY, 1_000);
        stage.zoom(-1);
        for (long frameMs = 2_000; frameMs <= 2_600; frameMs += 20) {
            long translucent =
                    draw(stage, EVERYDAY, frameMs).shapes().stream()
                            .filter(Shape.Translucent.class::isInstance)
                            .map(Shape.Translucent.class::cast)
                            .filter(each ->
                                    each.shapes().stream().anyMatch(Shape.Label.class::isInstance))
                            .map(Shape.Translucent::opacity)
                            .distinct()
                            .count();
            assertThat(translucent)
                    .as("the texts of one level fade together")
                    .isLessThanOrEqualTo(1);
        }
    }

    @Test
    void withReducedMotionALevelIsAStep() {
        StageLayout stage = Stages.detailed(ZoomLevel.LANES);
        draw(stage, EVERYDAY, 1_000);
        stage.zoom(-1);
        Drawing next =
                Fx.on(() -> stage.draw(moment(EVERYDAY, HEIGHT, 1_016, true), new FontMeasure()));
        assertThat(homes(next)).isEqualTo(homes(draw(ZoomLevel.ROWS, EVERYDAY)));
        assertThat(stage.isMoving()).isFalse();
    }

    @Test
    void aTurnOfTheWheelIsAStepAndHalfATurnWaitsForTheOtherHalf() {
        StageLayout stage = Stages.detailed(ZoomLevel.MATRIX);
        draw(stage, EVERYDAY, 0);
        assertThat(stage.moved(wheel(Gesture.Kind.SCROLL, 40))).isFalse();
        assertThat(stage.moved(wheel(Gesture.Kind.ZOOM, 40))).isTrue();
        draw(stage, EVERYDAY, 0);
        assertThat(stage.level()).isEqualTo(ZoomLevel.ROWS);
        stage.moved(wheel(Gesture.Kind.ZOOM, -20));
        draw(stage, EVERYDAY, 0);
        assertThat(stage.level()).isEqualTo(ZoomLevel.ROWS);
        stage.moved(wheel(Gesture.Kind.ZOOM, -20));
        draw(stage, EVERYDAY, 0);
        assertThat(stage.level()).isEqualTo(ZoomLevel.MATRIX);
    }

    private static Gesture wheel(Gesture.Kind kind, double pixels) {
        return new Gesture(kind, 100, 100, 0, pixels);
    }

    @Test
    void zeroGivesTheLevelBackToWhatHasRoom() {
        StageLayout stage = Stages.detailed();
        draw(stage, EVERYDAY, 0);
        assertThat(stage.level()).isEqualTo(ZoomLevel.RECORDS);
        stage.zoom(-1);
        draw(stage, EVERYDAY, 0);
        assertThat(stage.level()).isEqualTo(ZoomLevel.LANES);
        assertThat(stage.chosen()).isEqualTo(ZoomLevel.LANES);
        stage.choose(null);
        draw(stage, EVERYDAY, 0);
        assertThat(stage.level()).isEqualTo(ZoomLevel.RECORDS);
    }
}
