package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.details.charts.ChartsPicture;
import dev.vitrine.picture.details.charts.ChartsPicture.Window;
import dev.vitrine.picture.details.charts.MetricStrip;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/// The elements of the charts and of the row of metrics.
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
                        () -> new ChartsPicture(seq -> {}, _ -> {}),
                        "killed",
                        "",
                        script.snapshot(),
                        script.nowMs(),
                        null,
                        1_200,
                        300);

        assertThat(draw(new ChartsPicture(seq -> {}, _ -> {}), killed, null, 1_200, 300).elements())
                .filteredOn(element -> element.state().equals("PIN"))
                .extracting(DrawnElement::text)
                .contains("broker 2 is killed");
    }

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
        ChartsPicture view = new ChartsPicture(asked::add, _ -> {});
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
                .containsExactly(Window.MINUTE, Window.FIVE_MINUTES, Window.HOUR);
    }

    private static Window spanAfterSwipe(int pixels) {
        List<Window> chosen = new ArrayList<>();
        swipe(new ChartsPicture(_ -> {}, chosen::add), DrawingSource.Gesture.Kind.ZOOM, pixels);
        return chosen.getLast();
    }
}
