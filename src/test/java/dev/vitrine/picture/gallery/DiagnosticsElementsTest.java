package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Diagnostics;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.support.text.Message;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.theme.Theme;
import dev.vitrine.ui.view.charts.ChartsView;
import dev.vitrine.ui.view.charts.MetricStrip;
import dev.vitrine.ui.view.why.WhyView;

import javafx.scene.Node;
import javafx.scene.control.ToggleButton;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/// The elements of the views for the quorum, causes, checks and charts.
final class DiagnosticsElementsTest {
    private static Exhibit exhibit(String fullName) {
        return InsightExhibits.all().stream()
                .filter(each -> each.fullName().equals(fullName))
                .findFirst()
                .orElseThrow();
    }

    private static Drawing draw(
            DrawingSource source,
            Exhibit exhibit,
            @Nullable Subject selection,
            double width,
            double height) {
        return Canned.draw(source, exhibit, selection, width, height, Theme.DARK);
    }

    private static Drawing drawing(String fullName) {
        Exhibit exhibit = exhibit(fullName);
        return draw(
                exhibit.source().get(),
                exhibit,
                exhibit.selection(),
                exhibit.width(),
                exhibit.height());
    }

    private static DrawnElement element(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id);
    }

    // ---- quorum
    // ----------------------------------------------------------------------------------

    @Test
    void quorumSaysWhoLeadsHowFarLogsReachAndWhoVoted() {
        Drawing drawing = drawing("quorum-elected");
        assertThat(element(drawing, "quorum-state").text())
                .isEqualTo("active controller: broker 2, epoch 4");
        assertThat(element(drawing, "voter-1").state()).isEqualTo("DOWN");
        assertThat(element(drawing, "voter-1").tip())
                .contains("Fenced")
                .contains("6 records behind");
        assertThat(element(drawing, "voter-2").state()).isEqualTo("LEADER");
        assertThat(element(drawing, "voter-3").tip())
                .contains("log end 13, high watermark 12")
                .contains("The leader knows that it has all records before offset 13");
        assertThat(element(drawing, "vote-0").text()).isEqualTo("epoch 4 vote 3 → 2 granted");
        assertThat(element(drawing, "vote-1").text()).isEqualTo("epoch 3 pre-vote 3 → 2 granted");
        DrawnElement record = element(drawing, "record-9");
        assertThat(record.subject()).isEqualTo(new Subject.OfPartition("orders", 1));
        assertThat(drawing.shapes())
                .anyMatch(shape ->
                        shape instanceof Shape.Icon icon && icon.glyph() == Shape.Glyph.LOCK);
    }

    @Test
    void aNodesEndIsPinnedEvenIfAnotherHasJustStarted() {
        ClusterScript script = new ClusterScript();
        script.nodes(3);
        script.controller(1, 1);
        script.pass(1_000);
        script.end(2, Event.Ending.KILLED);
        script.pass(2_000);
        script.controller(1, 1);
        Exhibit killed =
                new Exhibit(
                        () -> new ChartsView(seq -> {}),
                        "killed",
                        "",
                        script.snapshot(),
                        script.nowMs(),
                        null,
                        1_200,
                        300);

        assertThat(draw(new ChartsView(seq -> {}), killed, null, 1_200, 300).elements())
                .filteredOn(element -> element.state().equals("PIN"))
                .extracting(DrawnElement::text)
                .contains("broker 2 is killed");
    }

    @Test
    void quorumWithoutAMajoritySaysSo() {
        DrawnElement state = element(drawing("quorum-lost"), "quorum-state");
        assertThat(state.text()).isEqualTo("no quorum: 1 of 3 voters running");
        assertThat(state.state()).isEqualTo("NO_QUORUM");
    }

    // ---- why
    // -------------------------------------------------------------------------------------

    @Test
    void chainNamesTheSettingAndEndsWhereItBegan() {
        Drawing drawing = drawing("why-leader");
        assertThat(element(drawing, "why-0").text()).startsWith("orders-1: broker 3 leads it");
        assertThat(element(drawing, "why-1").tip()).contains("broker.session.timeout.ms = 1500");
        assertThat(element(drawing, "why-2").text()).isEqualTo("because broker 1 is killed");
        assertThat(element(drawing, "why-2").state()).isEqualTo("ROOT");
        assertThat(element(drawing, "why-2").subject()).isEqualTo(new Subject.OfNode(1));
        assertThat(drawing.labels())
                .extracting(Shape.Label::text)
                .contains("broker.session.timeout.ms = 1500");
    }

    @Test
    void chainStaysWhileOneWalksAlongItAndGoesWithAnotherSelection() {
        Exhibit exhibit = exhibit("why-leader");
        WhyView view = new WhyView();
        draw(view, exhibit, exhibit.selection(), 1_000, 300);
        Drawing along = draw(view, exhibit, new Subject.OfNode(1), 1_000, 300);
        assertThat(element(along, "why-0").text()).startsWith("orders-1: broker 3 leads it");
        Drawing elsewhere = draw(view, exhibit, new Subject.OfPartition("orders", 0), 1_000, 300);
        assertThat(element(elsewhere, "why-0").text()).startsWith("orders-0: broker 2 leads it");
    }

    @Test
    void withoutASelectionItExplainsTheLastElection() {
        Exhibit exhibit = exhibit("why-leader");
        WhyView view = new WhyView();
        Drawing unasked = draw(view, exhibit, null, 1_000, 300);
        assertThat(element(unasked, "why-0").text()).contains(" leads it");
        Drawing asked = draw(view, exhibit, new Subject.OfTopic("orders"), 1_000, 300);
        assertThat(element(asked, "why-0").text()).contains(": in sync ");
    }

    @Test
    void whileNothingIsSelectedAGroupInTroubleComesBeforeAnOldElection() {
        assertThat(drawing("why-loop").elements())
                .extracting(DrawnElement::text)
                .startsWith(
                        "group kitchen: Stable, generation 7",
                        "because group kitchen: PreparingRebalance, generation 6",
                        "because kitchen-1 joins group kitchen",
                        "because kitchen-1 leaves group kitchen",
                        "No earlier cause is known.");
    }

    @Test
    void aClickOnTheLastLinkOfALongChainShowsItsEarlierCauses() {
        Exhibit exhibit = new Exhibit(WhyView::new, "", "", chainOf(8), 0, null, 1_000, 300);
        WhyView view = new WhyView();
        view.ask(7);
        Drawing newest = draw(view, exhibit, null, 1_000, 300);

        assertThat(view.pressed(element(newest, "why-4"))).isFalse();
        assertThat(view.pressed(element(newest, "why-5"))).isTrue();

        Drawing oldest = draw(view, exhibit, null, 1_000, 300);
        assertThat(oldest.elements())
                .extracting(DrawnElement::text)
                .containsExactly(
                        "change 2",
                        "because change 1",
                        "because change 0",
                        "This is the first cause.");
        assertThat(view.pressed(element(oldest, "why-2"))).isFalse();
    }

    /// A snapshot with nothing but changes, each the cause of the next.
    private static Snapshot chainOf(int length) {
        List<ClusterChange> changes = new ArrayList<>();
        for (long seq = 0; seq < length; seq++) {
            changes.add(
                    new ClusterChange(
                            seq,
                            0,
                            ClusterChange.Kind.CONFIG,
                            Message.of("change %s", seq),
                            Message.EMPTY,
                            "",
                            new Subject.OfCluster(),
                            seq == 0 ? ClusterChange.ROOT : seq - 1,
                            List.of(),
                            ChangeEffect.NONE));
        }
        Snapshot empty = Snapshot.EMPTY;
        Diagnostics none = Diagnostics.EMPTY;
        return new Snapshot(
                0,
                empty.controller(),
                List.of(),
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                empty.counters(),
                false,
                empty.timeline(),
                empty.traffic(),
                new Diagnostics(
                        none.quorum(),
                        changes,
                        List.of(),
                        List.of(),
                        none.metrics(),
                        List.of(),
                        none.rights(),
                        none.obstacles(),
                        none.topicCreation(),
                        List.of(),
                        none.usage(),
                        null,
                        none.totals(),
                        null));
    }

    @Test
    void whatNothingChangedHasNoChain() {
        Exhibit exhibit = exhibit("why-leader");
        Drawing drawing = draw(new WhyView(), exhibit, new Subject.OfGroup("nobody"), 1_000, 300);
        assertThat(drawing.elements()).isEmpty();
        assertThat(drawing.labels()).hasSize(1);
    }

    // ---- checks
    // ----------------------------------------------------------------------------------

    @Test
    void violationsComeFirstAndNameTheRecord() {
        List<DrawnElement> elements = drawing("checks-violated").elements();
        assertThat(elements.getFirst().state()).isEqualTo("VIOLATED");
        assertThat(elements)
                .filteredOn(element -> element.state().equals("VIOLATION"))
                .extracting(DrawnElement::text)
                .containsExactly(
                        "orders-1 epoch 1: broker 3 and broker 2",
                        "orders-1: offset 52 is committed, and broker 2, in sync, has only what"
                                + " is before 50");
        assertThat(drawing("checks-hold").elements())
                .extracting(DrawnElement::state)
                .isSubsetOf("HOLDS", "NOT_CHECKED");
    }

    @Test
    void whatIsNotCheckedSaysWhyAndComesBeforeWhatHoldsEverywhere() {
        List<DrawnElement> elements = drawing("checks-not-judged").elements();
        assertThat(elements.getFirst().text()).isEqualTo("nothing acknowledged is lost");
        assertThat(elements.getFirst().state()).isEqualTo("HOLDS");
        assertThat(elements.getFirst().tip()).contains("3 skipped");
        assertThat(elements.subList(1, 4))
                .extracting(DrawnElement::state)
                .containsOnly("NOT_CHECKED");
        assertThat(elements.get(3).text())
                .isEqualTo(
                        "orders-0 is no longer checked, because the disks of brokers 2 and 3 lost"
                                + " data, and no other broker had all records");
        assertThat(elements.get(3).subject()).isEqualTo(new Subject.OfPartition("orders", 0));
    }

    // ---- charts and metrics
    // ------------------------------------------------------------------------

    @Test
    void chartIsReadOffBySeconds() {
        Drawing drawing = drawing("charts-storm");
        List<DrawnElement> readings =
                drawing.elements().stream()
                        .filter(element -> element.id().startsWith("reading-in-sync-"))
                        .toList();
        assertThat(readings).hasSizeBetween(20, 60);
        assertThat(readings).extracting(DrawnElement::role).containsOnly(DrawnElement.Role.READING);
        assertThat(readings).anyMatch(element -> element.tip().contains("in sync: 6\nall: 9"));
        assertThat(readings.getLast().tip()).contains("in sync: 9\nall: 9");
    }

    @Test
    void killIsPinnedInEveryChartAndAClickAsksWhy() {
        Exhibit exhibit = exhibit("charts-storm");
        List<Long> asked = new ArrayList<>();
        ChartsView view = new ChartsView(asked::add);
        Drawing drawing = draw(view, exhibit, null, 1_100, 420);
        List<DrawnElement> kills =
                drawing.elements().stream()
                        .filter(element -> element.text().equals("broker 1 is killed"))
                        .toList();
        assertThat(kills).hasSize(6);
        assertThat(view.pressed(kills.getFirst())).isTrue();
        assertThat(exhibit.snapshot().diagnostics().changes())
                .filteredOn(change -> asked.contains(change.seq()))
                .extracting(change -> change.text())
                .containsExactly("broker 1 is killed");
    }

    @ParameterizedTest
    @CsvSource({"900, 130", "1440, 260", "2400, 700"})
    void labelsOfChartsNeverLieOverOneAnother(double width, double height) {
        Exhibit exhibit = exhibit("charts-storm");
        Drawing drawing = draw(exhibit.source().get(), exhibit, null, width, height);
        List<Shape.Label> labels = drawing.labels();
        for (int i = 0; i < labels.size(); i++) {
            for (int j = i + 1; j < labels.size(); j++) {
                Shape.Label one = labels.get(i);
                Shape.Label other = labels.get(j);
                assertThat(one.box().overlaps(other.box()))
                        .as("'%s' over '%s'", one.text(), other.text())
                        .isFalse();
            }
            assertThat(labels.get(i).box().right()).isLessThanOrEqualTo(width);
        }
    }

    @Test
    void aClickOnTheStripAsksWhyAMetricChangedOrShowsAllMetrics() {
        Exhibit exhibit = exhibit("metrics-strip");
        List<Long> asked = new ArrayList<>();
        AtomicInteger showsAll = new AtomicInteger();
        MetricStrip strip = new MetricStrip(asked::add, showsAll::incrementAndGet);
        Drawing drawing = draw(strip, exhibit, null, 900, MetricStrip.HEIGHT);

        assertThat(strip.pressed(element(drawing, "metric-UnderReplicatedPartitions"))).isTrue();
        assertThat(showsAll).hasValue(0);
        assertThat(strip.pressed(element(drawing, "metrics-more"))).isTrue();
        assertThat(showsAll).hasValue(1);
        assertThat(exhibit.snapshot().diagnostics().metrics().now())
                .filteredOn(metric -> metric.name().equals("UnderReplicatedPartitions"))
                .extracting(metric -> metric.change())
                .isNotEmpty()
                .isEqualTo(asked);
    }

    @Test
    void stripCountsWhatDoesNotFitAndTheWheelBringsItIn() {
        Exhibit exhibit = exhibit("metrics-strip");
        MetricStrip strip = new MetricStrip(_ -> {}, () -> {});
        Drawing drawing = draw(strip, exhibit, null, 900, MetricStrip.HEIGHT);
        assertThat(element(drawing, "metric-UnderReplicatedPartitions").state())
                .isEqualTo("WARNING");
        assertThat(element(drawing, "metric-UnderReplicatedPartitions").tip())
                .contains("kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions")
                .contains("Last changed by: orders-");
        int all = exhibit.snapshot().diagnostics().metrics().now().size();
        int shown = drawing.elements().size() - 1;
        assertThat(element(drawing, "metrics-more").text()).isEqualTo(all - shown + " more");
        strip.moved(new DrawingSource.Gesture(DrawingSource.Gesture.Kind.SCROLL, 0, 0, 0, -40));
        Drawing next = draw(strip, exhibit, null, 900, MetricStrip.HEIGHT);
        assertThat(next.element("metric-UnderReplicatedPartitions")).isNull();
        assertThat(element(next, "metric-UnderMinIsrPartitionCount").state()).isEqualTo("PLAIN");
    }

    private static void swipe(DrawingSource source, DrawingSource.Gesture.Kind kind, int pixels) {
        for (int i = 0; i < pixels; i++) {
            source.moved(new DrawingSource.Gesture(kind, 0, 0, 0, -1));
        }
    }

    @Test
    void trackpadMovesTheStripByItsDistance() {
        Exhibit exhibit = exhibit("metrics-strip");
        MetricStrip strip = new MetricStrip(_ -> {}, () -> {});
        String second = draw(strip, exhibit, null, 900, MetricStrip.HEIGHT).elements().get(1).id();

        swipe(strip, DrawingSource.Gesture.Kind.SCROLL, 40);

        assertThat(draw(strip, exhibit, null, 900, MetricStrip.HEIGHT).elements().getFirst().id())
                .isEqualTo(second);
    }

    @Test
    void trackpadZoomsTheChartsByItsDistance() {
        assertThat(List.of(2, 40, 80))
                .map(pixels -> Fx.on(() -> spanAfterSwipe(pixels)))
                .containsExactly("charts-minute", "charts-five_minutes", "charts-hour");
    }

    private static String spanAfterSwipe(int pixels) {
        ChartsView view = new ChartsView(_ -> {});
        swipe(view, DrawingSource.Gesture.Kind.ZOOM, pixels);
        return view.tools().stream()
                .filter(tool -> ((ToggleButton) tool).isSelected())
                .map(Node::getId)
                .findFirst()
                .orElseThrow();
    }
}
