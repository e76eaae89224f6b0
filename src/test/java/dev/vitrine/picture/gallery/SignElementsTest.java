package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.details.logs.ReplicasPicture;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Each sign is checked through its element, so that a wrong one is noticed even if it covers few
/// pixels.
class SignElementsTest {
    private static final double WIDTH = 1_400;
    private static final double HEIGHT = 800;
    private static final Subject ORDERS = new Subject.OfPartition("orders", 0);

    /// Of `orders-0` broker 1 is the preferred leader and follows, 2 leads and has three records
    /// that nobody has copied, 3 is out of sync, and 4 is killed.
    private static ClusterScript eachInItsPart() {
        ClusterScript script = new ClusterScript();
        script.nodes(4);
        script.controller(3, 1);
        script.topic("orders", List.of(List.of(1, 2, 3, 4)));
        script.grow("orders", 0, 10);
        script.end(4, Event.Ending.KILLED);
        script.pass(900);
        script.partition("orders", 0, List.of(2, 1), 2);
        script.append(2, "orders", 0, 10, 12, 1);
        return script;
    }

    /// Broker 1 led, and died with five records that nobody had copied; four of them were
    /// acknowledged.
    private static ClusterScript leaderDiedAhead() {
        ClusterScript script = new ClusterScript();
        script.nodes(3);
        script.controller(3, 1);
        script.topic("orders", List.of(List.of(1, 2, 3)));
        script.grow("orders", 0, 10);
        script.append(1, "orders", 0, 10, 14, 0);
        script.end(1, Event.Ending.KILLED);
        script.pass(900);
        script.partition("orders", 0, List.of(2, 3), 2);
        script.emit(
                new Event.RecordsLost(
                        Event.OUTSIDE, script.nowMs(), "checkout", "orders", 0, 10, 13));
        script.pass(900);
        return script;
    }

    private static Drawing draw(DrawingSource source, ClusterScript script) {
        Exhibit exhibit = Exhibit.of(() -> source, "", "", script, ORDERS, WIDTH, HEIGHT);
        return Canned.draw(source, exhibit, ORDERS, WIDTH, HEIGHT, Theme.DARK);
    }

    private static Drawing stage(ZoomLevel level, ClusterScript script) {
        return draw(Stages.detailed(level), script);
    }

    private static Drawing microscope(ClusterScript script, long twice) {
        CannedLogs logs = new CannedLogs(script.snapshot(), script.nowMs(), Set.of(), twice);
        return draw(Fx.on(() -> new ReplicasPicture(logs, ZoneOffset.UTC, () -> {})), script);
    }

    private static DrawnElement element(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id);
    }

    private static DrawnElement replica(Drawing drawing, int node) {
        return element(drawing, "replica-orders-0@" + node);
    }

    // ---- the stage ------------------------------------------------------------------------------

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "MATRIX | 1 | IN_SYNC     | follower",
                "MATRIX | 2 | LEADER      | leader",
                "MATRIX | 3 | OUT_OF_SYNC | out of sync",
                "MATRIX | 4 | GONE        | offline",
                "ROWS   | 1 | IN_SYNC     | follower",
                "ROWS   | 2 | LEADER      | leader · not readable yet",
                "ROWS   | 3 | OUT_OF_SYNC | out of sync · 3 behind",
                "ROWS   | 4 | GONE        | offline",
                "LANES  | 1 | IN_SYNC     | follower",
                "LANES  | 2 | LEADER      | leader · not readable yet",
                "LANES  | 3 | OUT_OF_SYNC | out of sync",
                "LANES  | 4 | GONE        | offline"
            })
    void replicasElementSaysWhatItsSignsSay(ZoomLevel level, int node, String state, String signs) {
        DrawnElement element = replica(stage(level, eachInItsPart()), node);
        assertThat(element.state()).isEqualTo(state);
        assertThat(element.text()).isEqualTo("orders-0 " + signs);
        assertThat(element.tip()).endsWith("\nshown as: " + signs);
    }

    /// The word and the hue are two signs of one thing: the legend explains the hue.
    @ParameterizedTest
    @CsvSource({"LANES, 1, follower", "LANES, 2, leader", "LANES, 3, out of sync"})
    void replicaLooksAsTheLegendSays(ZoomLevel level, int node, String meaning) {
        Drawing drawing = stage(level, eachInItsPart());
        Shape.Cells legend = besideWord(drawing, meaning);
        Shape.Cells drawn =
                cells(drawing)
                        .filter(cells -> isOn(replica(drawing, node), cells))
                        .findFirst()
                        .orElseThrow();
        assertThat(drawn.look()).isEqualTo(legend.look());
        if (drawn.look() == Shape.Look.SOLID) {
            assertThat(drawn.paint().share()).isEqualTo(legend.paint().share());
        }
    }

    private static Stream<Shape.Cells> cells(Drawing drawing) {
        return drawing.shapes().stream()
                .filter(Shape.Cells.class::isInstance)
                .map(Shape.Cells.class::cast);
    }

    private static boolean isOn(DrawnElement element, Shape.Cells cells) {
        return element.bounds().contains(cells.first().centreX(), cells.first().centreY());
    }

    /// The legend's cell before a word.
    private static Shape.Cells besideWord(Drawing drawing, String word) {
        Shape.Label label =
                drawing.labels().stream()
                        .filter(each -> each.text().equals(word))
                        .max(Comparator.comparingDouble(each -> each.box().y()))
                        .orElseThrow();
        return cells(drawing)
                .filter(cells -> cells.first().right() <= label.box().x())
                .filter(cells -> Math.abs(cells.first().centreY() - label.box().centreY()) < 3)
                .max(Comparator.comparingDouble(cells -> cells.first().x()))
                .orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(ZoomLevel.class)
    void leaderThatDiedKeepsItsSignUntilAnotherLeads(ZoomLevel level) {
        ClusterScript script = eachInItsPart();
        script.end(2, Event.Ending.KILLED);
        Drawing drawing = stage(level, script);
        String sign =
                switch (level) {
                    case LANES -> "";
                    case MATRIX, ROWS, RECORDS -> "leader · ";
                };
        assertThat(replica(drawing, 2).text()).isEqualTo("orders-0 " + sign + "offline");
        assertThat(replica(drawing, 2).tip()).contains("leader until a new one is elected");
    }

    @ParameterizedTest
    @CsvSource({"MATRIX", "LANES"})
    void partitionThatNobodyLeadsSaysSo(ZoomLevel level) {
        ClusterScript script = eachInItsPart();
        script.partition("orders", 0, List.of(), -1);
        assertThat(replica(stage(level, script), 3).text()).endsWith("no leader");
    }

    @Test
    void lostAndTruncatedRecordsAreShown() {
        ClusterScript script = leaderDiedAhead();
        assertThat(replica(stage(ZoomLevel.LANES, script), 1).text()).contains("LOST");
        assertThat(element(stage(ZoomLevel.ROWS, script), "lost-10-orders-0@1").text())
                .isEqualTo("4 lost");
        script.start(1);
        script.emit(new Event.LogTruncated(1, script.nowMs(), "orders", 0, 10, 15));
        assertThat(replica(stage(ZoomLevel.LANES, script), 1).text())
                .isEqualTo("orders-0 out of sync · LOST · cut off");
        assertThat(element(stage(ZoomLevel.ROWS, script), "lost-10-orders-0@1").text())
                .isEqualTo("4 lost");
        assertThat(replica(stage(ZoomLevel.LANES, script), 3).text())
                .isEqualTo("orders-0 follower");
    }

    @ParameterizedTest
    @EnumSource(ZoomLevel.class)
    void brokersSignsAreTheirOwn(ZoomLevel level) {
        ClusterScript script = eachInItsPart();
        script.emit(new Event.BrokerFencingChanged(3, script.nowMs(), 1, 1, true, false));
        script.emit(new Event.NodePaused(2, script.nowMs(), true));
        Drawing drawing = stage(level, script);
        Map<String, String> signs = new TreeMap<>();
        for (DrawnElement element : drawing.elements()) {
            if (element.id().matches("(state|fenced|controller|lagging)-\\d")) {
                signs.put(element.id(), element.text());
            }
        }
        assertThat(signs)
                .containsEntry("controller-3", "controller")
                .containsEntry("fenced-1", "FENCED")
                .containsEntry("state-2", "PAUSED")
                .containsKeys("lagging-3", "state-4")
                .hasSize(5);
    }

    @Test
    void framesThatAreHeldAndDelayedDiffer() {
        ClusterScript script = HeldExhibits.cluster(3);
        HeldExhibits.park(script, 1, 1, script.connection("checkout", 1), 0, 100, 231, -1);
        long until = script.nowMs() + 2_000;
        HeldExhibits.park(script, 2, 2, script.connection("web-clicks", 2), 0, 7, 231, until);
        script.pass(900);
        assertThat(element(stage(ZoomLevel.LANES, script), "frames-at-1").text())
                .isEqualTo("1 message held up");
        Drawing drawing = draw(Exhibit.opened(ZoomLevel.LANES), script);
        assertThat(element(drawing, "frame-1").state()).isEqualTo("HELD");
        assertThat(element(drawing, "frame-2").state()).isEqualTo("DELAYED");
    }

    // ---- the log microscope ---------------------------------------------------------------------

    @ParameterizedTest
    @CsvSource({
        "1, IN_SYNC, broker 1 preferred",
        "2, LEADER, broker 2 leader",
        "3, OUT_OF_SYNC, broker 3",
        "4, GONE, broker 4"
    })
    void logsElementSaysWhatItsSignSays(int node, String state, String text) {
        DrawnElement element = element(microscope(eachInItsPart(), -1), "log-" + node);
        assertThat(element.state()).isEqualTo(state);
        assertThat(element.text()).isEqualTo(text);
    }

    @Test
    void recordsUnderTheMicroscopeSayWhatTheyAre() {
        Drawing uncommitted = microscope(eachInItsPart(), -1);
        assertThat(element(uncommitted, "cell-2-9").state()).isEqualTo("COMMITTED");
        assertThat(element(uncommitted, "cell-2-10").state()).isEqualTo("UNCOMMITTED");

        ClusterScript script = leaderDiedAhead();
        script.start(1);
        Drawing back = microscope(script, -1);
        assertThat(element(back, "cell-1-13").state()).isEqualTo("LOST");
        assertThat(element(back, "cell-1-14").state()).isEqualTo("DIVERGED");

        long cutMs = script.nowMs();
        script.emit(new Event.LogTruncated(1, cutMs, "orders", 0, 10, 15));
        Drawing cut = microscope(script, -1);
        assertThat(element(cut, "ghost-1-" + cutMs + "-13").state()).isEqualTo("LOST");
        assertThat(element(cut, "ghost-1-" + cutMs + "-14").state()).isEqualTo("TRUNCATED");
    }

    /// It is crossed, and has no room for ×2.
    @Test
    void duplicateThatIsLostIsLost() {
        ClusterScript script = leaderDiedAhead();
        script.start(1);
        Drawing drawing = microscope(script, 9);
        assertThat(element(drawing, "cell-1-9").state()).isEqualTo("DUPLICATE");
        assertThat(element(drawing, "cell-1-10").state()).isEqualTo("LOST");
    }
}
