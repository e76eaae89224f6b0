package dev.vitrine.picture.details.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.gallery.Exhibit;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource.Gesture;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.Fx;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/// What the picture of a group shows, without a window.
class OwnersPictureTest {
    /// When the runs of the exhibits begin: 2026-01-05 09:00 UTC.
    private static final long RUN_START_MS = 1_767_603_600_000L;

    private final OwnersPicture view = new OwnersPicture(() -> RUN_START_MS);

    private static Exhibit exhibit(String name) {
        return Fx.on(() ->
                Exhibits.all().stream()
                        .filter(each -> each.fullName().equals("groups-" + name))
                        .findFirst()
                        .orElseThrow());
    }

    private Drawing draw(Exhibit exhibit, @Nullable Subject selection, double width) {
        return Fx.on(() ->
                view.draw(
                        new DrawingInput(
                                exhibit.snapshot(),
                                exhibit.nowMs(),
                                width,
                                exhibit.height(),
                                0,
                                selection,
                                Theme.DARK.palette()),
                        new FontMeasure()));
    }

    private Drawing draw(String name) {
        Exhibit exhibit = exhibit(name);
        return draw(exhibit, exhibit.selection(), 1_000);
    }

    private static DrawnElement element(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id);
    }

    private static List<String> states(Drawing drawing, String prefix) {
        return drawing.elements().stream()
                .filter(element -> element.id().startsWith(prefix))
                .map(DrawnElement::state)
                .toList();
    }

    @Test
    void theStateItIsInIsLitAndNoOther() {
        Drawing eager = draw("eager");
        assertThat(element(eager, "groups-state-Stable").state()).isEqualTo("LIT");
        assertThat(states(eager, "groups-state-")).containsOnlyOnce("LIT").hasSize(4);
        Drawing consumer = draw("consumer-protocol");
        assertThat(element(consumer, "groups-state-Reconciling").state()).isEqualTo("LIT");
        assertThat(consumer.element("groups-state-PreparingRebalance")).isNull();
    }

    @Test
    void aLaneSaysWhoseItIsInWords() {
        Drawing drawing = draw("consumer-protocol");
        assertThat(element(drawing, "groups-lane-orders-0").state()).isEqualTo("OWNED");
        DrawnElement moving = element(drawing, "groups-lane-orders-5");
        assertThat(moving.state()).isEqualTo("REVOKING");
        assertThat(moving.tip()).contains("billing-2, being revoked for 2.5 s");
        DrawnElement free = element(drawing, "groups-lane-orders-2");
        assertThat(free.state()).isEqualTo("UNOWNED");
        assertThat(free.tip()).contains("no owner for 1.5 s; before that, being revoked");
        assertThat(element(drawing, "groups-member-billing-2-id").tip())
                .contains("owns orders-3 orders-4; being revoked orders-5")
                .contains("target orders-3 orders-4");
    }

    @Test
    void statesLookDifferentWithoutColour() {
        assertThat(looks(draw("consumer-protocol")))
                .contains(Shape.Look.SOLID, Shape.Look.HATCHED, Shape.Look.OPEN);
        assertThat(looks(draw("paused-member"))).contains(Shape.Look.BARRED);
    }

    private static List<Shape.Look> looks(Drawing drawing) {
        return drawing.shapes().stream()
                .filter(Shape.Cells.class::isInstance)
                .map(shape -> ((Shape.Cells) shape).look())
                .distinct()
                .toList();
    }

    @Test
    void whoWasTakenOutIsThereWithTheReason() {
        DrawnElement left = element(draw("paused-member"), "groups-member-billing-2-id");
        assertThat(left.state()).isEqualTo("LEFT");
        assertThat(left.tip()).contains("no heartbeat for session.timeout.ms = 4500");
    }

    @Test
    void oneScaleHoldsForAllPartitionsAndIsWritten() {
        Drawing drawing = draw("paused-member");
        assertThat(drawing.labels())
                .extracting(Shape.Label::text)
                .contains("full height: 200 records · last 60 s");
        List<Shape.Bars> bars =
                drawing.shapes().stream()
                        .filter(Shape.Bars.class::isInstance)
                        .map(Shape.Bars.class::cast)
                        .toList();
        assertThat(bars).hasSize(4);
        double highest = Integer.parseInt(element(drawing, "groups-lag-orders-1").state()) / 200.0;
        assertThat(bars.get(1).heights().getLast()).isEqualTo(highest);
    }

    @Test
    void theWheelNarrowsTheSpanAroundNow() {
        assertThat(draw("eager").labels())
                .extracting(Shape.Label::text)
                .contains("00:10", "last 20 s");
        assertThat(view.moved(new Gesture(Gesture.Kind.ZOOM, 600, 200, 0, 200))).isTrue();
        Drawing near = draw("eager");
        assertThat(near.labels()).extracting(Shape.Label::text).contains("last 2.7 s");
        assertThat(near.labels()).extracting(Shape.Label::text).doesNotContain("00:10");
        view.moved(new Gesture(Gesture.Kind.ZOOM, 600, 200, 0, 10_000));
        draw("eager");
        assertThat(view.moved(new Gesture(Gesture.Kind.ZOOM, 600, 200, 0, 40))).isFalse();
    }

    @Test
    void draggingShowsThePastUntilOneComesBack() {
        draw("eager");
        assertThat(view.moved(new Gesture(Gesture.Kind.ZOOM, 600, 200, 0, 110))).isTrue();
        draw("eager");
        assertThat(view.moved(new Gesture(Gesture.Kind.DRAG, 600, 200, 300, 0))).isTrue();
        Drawing past = draw("eager");
        DrawnElement back = element(past, "groups-now");
        assertThat(view.pressed(back)).isTrue();
        assertThat(draw("eager").element("groups-now")).isNull();
    }

    @Test
    void joiningAndLeavingHaveTheSameSignsInEveryLanguage() {
        Drawing english = draw("paused-member");
        Drawing german;
        try {
            Texts.use(Language.of("de", Map.of("joined", "beigetreten", "left", "gegangen")));
            german = draw("paused-member");
        } finally {
            Texts.use(Language.ENGLISH);
        }

        assertThat(dotsAndIcons(german)).isNotEmpty().isEqualTo(dotsAndIcons(english));
        assertThat(element(german, "groups-joined-billing-1-id").text()).isEqualTo("beigetreten");
        assertThat(element(german, "groups-left-billing-2-id").state()).isEqualTo("LEFT");
    }

    private static List<Shape> dotsAndIcons(Drawing drawing) {
        return drawing.shapes().stream()
                .filter(shape -> shape instanceof Shape.Dot || shape instanceof Shape.Icon)
                .toList();
    }

    @Test
    void theWheelAloneScrollsTheDrawingAndNotTheTime() {
        draw("eager");
        assertThat(view.moved(new Gesture(Gesture.Kind.SCROLL, 600, 200, 0, -40))).isFalse();
    }
}
