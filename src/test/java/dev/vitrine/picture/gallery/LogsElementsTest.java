package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.details.logs.LogExplanations;
import dev.vitrine.picture.details.logs.ReplicasPicture;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawingSource.Gesture;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.ui.Fx;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The elements of the picture of the replicas.
class LogsElementsTest {
    private RecordHighlight highlight = RecordHighlight.NONE;

    private static Exhibit exhibit(String name) {
        return LogsExhibits.all().stream()
                .filter(each -> each.fullName().equals("replicas-" + name))
                .findFirst()
                .orElseThrow();
    }

    private Drawing draw(DrawingSource view, Exhibit exhibit) {
        return draw(view, exhibit, exhibit.selection());
    }

    private Drawing draw(DrawingSource view, Exhibit exhibit, @Nullable Subject selection) {
        return Fx.on(() ->
                view.draw(
                        new DrawingInput(
                                exhibit.snapshot(),
                                exhibit.nowMs(),
                                exhibit.width(),
                                exhibit.height(),
                                0,
                                selection,
                                highlight,
                                List.of(),
                                Theme.DARK.palette(),
                                DrawingInput.NO_PULSE),
                        new FontMeasure()));
    }

    private Drawing draw(String name) {
        return draw(Fx.on(() -> exhibit(name).source().get()), exhibit(name));
    }

    private List<String> remarks(String name) {
        ReplicasPicture picture = (ReplicasPicture) exhibit(name).source().get();
        draw(picture, exhibit(name));
        return picture.remarks().stream().map(LogExplanations.Remark::text).toList();
    }

    private static DrawnElement element(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id);
    }

    private static List<String> texts(Drawing drawing, String idStart) {
        return drawing.elements().stream()
                .filter(element -> element.id().startsWith(idStart))
                .map(DrawnElement::text)
                .toList();
    }

    private static long count(Drawing drawing, String idStart, String state) {
        return drawing.elements().stream()
                .filter(element ->
                        element.id().startsWith(idStart) && element.state().equals(state))
                .count();
    }

    @Test
    void uncleanElectionIsDescribedAsInTheMockUp() {
        Drawing drawing = draw("unclean-election");
        assertThat(count(drawing, "ghost-2-", "LOST")).isEqualTo(8);
        assertThat(drawing.labels()).extracting(Shape.Label::text).contains("LOST", "epoch 6");
        assertThat(element(drawing, "high-watermark").text())
                .isEqualTo("high watermark = LSO 1\u2009031");
        assertThat(texts(drawing, "flag-")).containsExactly("△ billing committed 1\u2009025");
        assertThat(element(drawing, "cell-1-1031").state()).isEqualTo("UNCOMMITTED");
        assertThat(element(drawing, "cell-1-1030").state()).isEqualTo("COMMITTED");
        assertThat(remarks("unclean-election"))
                .contains(
                        "8 records were acknowledged with acks=1 and then lost: offsets"
                            + " 1\u2009028–1\u2009035 of epoch 5. 4 of their offsets now hold other"
                            + " records of epoch 6.");
    }

    @Test
    void whatLiesAtALostRecordsOffsetNowHidesItNot() {
        Drawing drawing = draw("acks-1-lost");
        assertThat(count(drawing, "ghost-2-", "LOST")).isEqualTo(5);
        DrawnElement ghost =
                drawing.elements().stream()
                        .filter(element ->
                                element.id().startsWith("ghost-2-") && element.id().endsWith("-12"))
                        .findFirst()
                        .orElseThrow();
        DrawnElement now = element(drawing, "cell-2-12");
        assertThat(ghost.bounds().y()).isGreaterThanOrEqualTo(now.bounds().bottom());
        assertThat(ghost.bounds().x()).isEqualTo(now.bounds().x());
        assertThat(ghost.tip()).contains("leader epoch 0").contains("LOST");
    }

    @Test
    void columnIsAnOffsetOnEveryBroker() {
        Drawing drawing = draw("behind");
        for (int offset = 29; offset < 33; offset++) {
            double x = element(drawing, "cell-2-" + offset).bounds().x();
            assertThat(element(drawing, "cell-1-" + offset).bounds().x()).isEqualTo(x);
            assertThat(element(drawing, "cell-3-" + offset).bounds().x()).isEqualTo(x);
            assertThat(element(drawing, "offset-" + offset).bounds().x()).isEqualTo(x);
        }
        assertThat(drawing.labels())
                .extracting(Shape.Label::text)
                .contains("next fetch 42", "next fetch 33");
        assertThat(texts(drawing, "flag-"))
                .containsExactlyInAnyOrder("△ billing committed 39", "◀ audit committed 12");
    }

    @Test
    void compactionLeavesGapsAndNothingElseMoves() {
        Drawing drawing = draw("compacted");
        assertThat(drawing.element("cell-2-7")).isNull();
        assertThat(drawing.element("cell-2-10")).isNull();
        assertThat(element(drawing, "cell-2-8").text()).isEqualTo("k14");
        double pitch =
                element(drawing, "cell-2-9").bounds().x()
                        - element(drawing, "cell-2-8").bounds().x();
        assertThat(
                        element(drawing, "cell-2-8").bounds().x()
                                - element(drawing, "cell-2-6").bounds().x())
                .isEqualTo(2 * pitch);
        assertThat(remarks("compacted").getFirst()).startsWith("8 offsets are empty here");
    }

    @Test
    void duplicateSaysTwice() {
        Drawing drawing = draw("duplicate");
        assertThat(element(drawing, "cell-2-6").state()).isEqualTo("DUPLICATE");
        assertThat(element(drawing, "cell-2-7").state()).isEqualTo("DUPLICATE");
        assertThat(drawing.labels()).extracting(Shape.Label::text).contains("×2");
    }

    @Test
    void downBrokersLogIsAsItWasAndSaysThatItWasNotRead() {
        Drawing drawing = draw("nobody-leads");
        assertThat(element(drawing, "log-2").state()).isEqualTo("GONE");
        assertThat(element(drawing, "cell-2-29").tip()).contains("before the broker went down");
        assertThat(remarks("nobody-leads"))
                .containsExactly("No leader: no replica that can lead is running.");
        assertThat(drawing.labels())
                .extracting(Shape.Label::text)
                .contains("high watermark 30")
                .as("nobody told the last stable offset")
                .noneMatch(text -> text.contains("LSO"));
    }

    @Test
    void anOffsetMarksItsColumnAndACommittedOffsetIsALink() {
        Exhibit exhibit = exhibit("behind");
        DrawingSource view = exhibit.source().get();
        Drawing before = draw(view, exhibit);

        assertThat(view.pressed(element(before, "offset-35"))).isTrue();
        assertThat(element(draw(view, exhibit), "offset-35").state()).isEqualTo("CHOSEN");
        assertThat(view.pressed(element(before, "log-2"))).as("a name selects").isFalse();
        assertThat(element(before, "flag-billing").value())
                .isEqualTo(new RecordLink(RecordPlace.of(new TopicPartition("orders", 1), 39)));
    }

    @Test
    void followsTheEndUntilSomebodyScrollsBack() {
        Exhibit exhibit = exhibit("unclean-election");
        DrawingSource view = Fx.on(() -> exhibit.source().get());
        assertThat(draw(view, exhibit).element("offset-1034")).isNotNull();
        move(view, Gesture.Kind.HOME, 0, 0);
        Drawing start = draw(view, exhibit);
        assertThat(start.element("offset-0")).isNotNull();
        assertThat(start.element("offset-1034")).isNull();
        assertThat(texts(start, "line-0")).containsExactly("log start 0");
        move(view, Gesture.Kind.SCROLL, -300, 0);
        assertThat(draw(view, exhibit).element("cell-1-10")).isNotNull();
        assertThat(draw(view, exhibit).element("cell-1-9")).isNull();
        move(view, Gesture.Kind.END, 0, 0);
        assertThat(draw(view, exhibit).element("offset-1034")).isNotNull();
    }

    @Test
    void keysGoWhenCellsGetNarrowAndMoreOffsetsCome() {
        Exhibit exhibit = exhibit("unclean-election");
        DrawingSource view = Fx.on(() -> exhibit.source().get());
        Drawing wide = draw(view, exhibit);
        for (int i = 0; i < 6; i++) {
            move(view, Gesture.Kind.ZOOM, 0, -40);
        }
        Drawing narrow = draw(view, exhibit);
        assertThat(keysOnCells(wide)).isPositive();
        assertThat(keysOnCells(narrow)).isZero();
        long shown =
                narrow.shapes().stream()
                        .filter(Shape.Cells.class::isInstance)
                        .mapToLong(shape -> ((Shape.Cells) shape).count())
                        .sum();
        assertThat(shown).isGreaterThan(150);
    }

    private static long keysOnCells(Drawing drawing) {
        double right = element(drawing, "offset-1030").bounds().right();
        return drawing.labels().stream()
                .filter(label -> label.text().matches("k\\d+") && label.box().x() < right)
                .count();
    }

    @Test
    void marksOfWhatIsLostFrameTheGhostsAndNotWhatLiesThereNow() {
        highlight =
                new RecordHighlight(
                        "5 lost",
                        true,
                        Map.of(new TopicPartition("orders", 1), List.of(new Range(10, 15))));
        assertThat(frames(draw("acks-1-lost"))).isEqualTo(5);
        highlight = new RecordHighlight("5 consumed", false, highlight.ranges());
        assertThat(frames(draw("acks-1-lost"))).as("on each replica").isEqualTo(15);
    }

    private static long frames(Drawing drawing) {
        return drawing.shapes().stream()
                .filter(Shape.Plate.class::isInstance)
                .map(Shape.Plate.class::cast)
                .filter(plate -> plate.edge() != null && plate.edge().colour() == Colour.ACCENT)
                .filter(plate -> plate.fill() == null)
                .count();
    }

    private static void move(DrawingSource view, Gesture.Kind kind, double dx, double dy) {
        Fx.on(() -> view.moved(new Gesture(kind, 0, 0, dx, dy)));
    }
}
