package dev.vitrine.ui.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.Drawing;
import dev.vitrine.ui.draw.DrawingInput;
import dev.vitrine.ui.draw.DrawingSource.Gesture;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.FontMeasure;
import dev.vitrine.ui.draw.RecordHighlight;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.stage.StageLayout;
import dev.vitrine.ui.stage.ZoomLevel;
import dev.vitrine.ui.theme.Theme;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// All zoom levels show the same state, and say what they leave out.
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
                still ? 0 : DrawingView.TRAVEL_MS,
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
        return draw(StageLayout.at(level), exhibit, 0);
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

    @Test
    void aMatrixHasAGlyphForEachReplicaInItsTrueState() {
        StageLayout stage = new StageLayout();
        Map<String, String> shown = replicas(draw(stage, TROUBLE, 0));
        assertThat(stage.level()).isEqualTo(ZoomLevel.MATRIX);
        assertThat(shown).hasSize(StageExhibits.PARTITIONS * 3);
        assertThat(shown).isEqualTo(truth(TROUBLE.snapshot()));
    }

    @Test
    void glyphsDoNotOverlapAndLieOnTheirBrokersCards() {
        Drawing drawing = draw(ZoomLevel.MATRIX, TROUBLE);
        List<DrawnElement> glyphs =
                drawing.elements().stream()
                        .filter(element -> element.role() == DrawnElement.Role.REPLICA)
                        .toList();
        for (int i = 0; i < glyphs.size(); i++) {
            DrawnElement one = glyphs.get(i);
            Box card =
                    element(drawing, "broker-" + one.id().substring(one.id().indexOf('@') + 1))
                            .bounds();
            assertThat(card.contains(one.bounds().x(), one.bounds().y())).isTrue();
            assertThat(one.bounds().right()).isLessThan(card.right());
            assertThat(one.bounds().bottom()).isLessThan(card.bottom());
            for (int j = i + 1; j < glyphs.size(); j++) {
                assertThat(one.bounds().overlaps(glyphs.get(j).bounds())).isFalse();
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
    void whatHasNoRowIsCountedAndTroubleHasARowFirst(ZoomLevel level) {
        Drawing drawing = draw(level, TROUBLE);
        Map<String, String> truth = truth(TROUBLE.snapshot());
        Map<String, String> shown = replicas(drawing);
        assertThat(truth).containsAllEntriesOf(shown);
        for (NodeView node : TROUBLE.snapshot().nodes()) {
            List<PartitionView> here =
                    TROUBLE.snapshot().partitions().stream()
                            .filter(each -> each.replicas().contains(node.id()))
                            .toList();
            long rows = shown.keySet().stream().filter(id -> id.endsWith("@" + node.id())).count();
            long troubled = here.stream().filter(StageLevelsTest::isInTrouble).count();
            long healthyRows =
                    here.stream()
                            .filter(each -> shown.containsKey(id(each, node)))
                            .filter(each -> !isInTrouble(each))
                            .count();
            assertThat(healthyRows).isEqualTo(Math.max(0, rows - troubled));
            long hiddenTrouble = troubled - (rows - healthyRows);
            long hiddenHealthy = here.size() - rows - hiddenTrouble;
            assertThat(element(drawing, "rest-" + node.id()).text())
                    .isEqualTo(rest(hiddenTrouble, hiddenHealthy));
        }
    }

    private static String id(PartitionView partition, NodeView node) {
        return "replica-" + partition.id() + "@" + node.id();
    }

    private static boolean isInTrouble(PartitionView partition) {
        return partition.leader() != partition.preferredLeader() || partition.isUnderReplicated();
    }

    private static String rest(long troubled, long healthy) {
        String well = healthy + " healthy " + (healthy == 1 ? "partition" : "partitions");
        return troubled == 0
                ? "+ " + well
                : "+ " + troubled + " unhealthy" + (healthy == 0 ? "" : " · " + well);
    }

    @Test
    void theWorstIsNamedOnTheCards() {
        Drawing drawing = draw(ZoomLevel.MATRIX, TROUBLE);
        assertThat(element(drawing, "trouble-orders-46@2").state()).isEqualTo("NO_LEADER");
        assertThat(element(drawing, "trouble-orders-39@4").state()).isEqualTo("OUT_OF_SYNC");
        assertThat(drawing.element("trouble-orders-0@1")).isNull();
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
    void membersOfGroupsThatDoNotFitAreCounted() {
        Drawing drawing = Canned.draw(StageLayout.at(ZoomLevel.MATRIX), TROUBLE, WIDTH, 700);
        assertThat(element(drawing, "members-billing").text()).isEqualTo("8 members");
        assertThat(element(drawing, "members-search").text()).isEqualTo("6 members");
        assertThat(element(drawing, "members-audit").text()).isEqualTo("4 members");
        assertThat(element(drawing, "members-alerts").text()).isEqualTo("2 members");
        Drawing high =
                Fx.on(() ->
                        new StageLayout()
                                .draw(moment(TROUBLE, 1_300, 0, false), new FontMeasure()));
        assertThat(high.elements())
                .filteredOn(element -> element.role() == DrawnElement.Role.MEMBER)
                .hasSize(20);
    }

    @Test
    void cardsAndGlyphsStayWhereTheyAreWhenABrokerDies() {
        Map<String, Box> before = homes(draw(new StageLayout(), exhibit("ten-brokers"), 0));
        Map<String, Box> after = homes(draw(new StageLayout(), TROUBLE, 0));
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
        StageLayout stage = StageLayout.at(ZoomLevel.LANES);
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
        StageLayout stage = StageLayout.at(ZoomLevel.LANES);
        draw(stage, EVERYDAY, 1_000);
        stage.zoom(-1);
        for (long frameMs = 2_000; frameMs <= 2_600; frameMs += 20) {
            long translucent =
                    draw(stage, EVERYDAY, frameMs).shapes().stream()
                            .filter(Shape.Translucent.class::isInstance)
                            .map(Shape.Translucent.class::cast)
                            .filter(each ->
                                    each.shapes().stream().anyMatch(Shape.Label.class::isInstance))
                            .count();
            assertThat(translucent).isLessThanOrEqualTo(1);
        }
    }

    @Test
    void withReducedMotionALevelIsAStep() {
        StageLayout stage = StageLayout.at(ZoomLevel.LANES);
        draw(stage, EVERYDAY, 1_000);
        stage.zoom(-1);
        Drawing next =
                Fx.on(() -> stage.draw(moment(EVERYDAY, HEIGHT, 1_016, true), new FontMeasure()));
        assertThat(homes(next)).isEqualTo(homes(draw(ZoomLevel.ROWS, EVERYDAY)));
        assertThat(stage.isMoving()).isFalse();
    }

    @Test
    void aTurnOfTheWheelIsAStepAndHalfATurnWaitsForTheOtherHalf() {
        StageLayout stage = StageLayout.at(ZoomLevel.MATRIX);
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
        StageLayout stage = new StageLayout();
        draw(stage, EVERYDAY, 0);
        assertThat(stage.level()).isEqualTo(ZoomLevel.LANES);
        stage.zoom(-1);
        draw(stage, EVERYDAY, 0);
        assertThat(stage.level()).isEqualTo(ZoomLevel.ROWS);
        assertThat(stage.chosen()).isEqualTo(ZoomLevel.ROWS);
        stage.choose(null);
        draw(stage, EVERYDAY, 0);
        assertThat(stage.level()).isEqualTo(ZoomLevel.LANES);
    }
}
