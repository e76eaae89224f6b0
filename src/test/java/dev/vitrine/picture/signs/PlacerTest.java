package dev.vitrine.picture.signs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;

import org.junit.jupiter.api.Test;

import java.util.List;

class PlacerTest {

    private static final double LETTER = 10;
    private static final Place LINE = Place.leftIn(new Box(0, 0, 100, 18), Paint.of(Colour.CARD));
    private static final SignMeaning LAG = SignMeaning.of(Sign.LAG, Colour.TEXT);

    private final DrawingBuilder drawing = new DrawingBuilder((text, _) -> text.length() * LETTER);
    private final Placer placer = new Placer(drawing, new TakenPlaces(drawing));

    private void add(String id, boolean isReferenced, String... forms) {
        placer.add(
                Note.of(id, Note.Look.STRONG, LAG, forms).referenced(isReferenced), List.of(LINE));
    }

    private Drawing draw() {
        placer.draw(LINE.line());
        return drawing.drawing(100, 18);
    }

    @Test
    void aNoteMovesPastWhatIsTakenAndGetsAShorterForm() {
        placer.taken().reserve(new Box(0, 0, 50, 18));
        add("lag", false, "3 waiting", "3");

        assertThat(draw().labels())
                .singleElement()
                .satisfies(label -> {
                    assertThat(label.text()).isEqualTo("3");
                    assertThat(label.box().x()).isEqualTo(56);
                });
    }

    @Test
    void aNamedNoteIsServedFirst() {
        add("role", false, "leader");
        add("news", true, "took over");

        assertThat(draw().elements()).extracting(DrawnElement::id).containsExactly("news");
    }

    @Test
    void aNamedNoteWithoutRoomLeavesATrace() {
        add("lag", true, "far too many letters");

        Drawing drawn = draw();

        assertThat(drawn.labels()).isEmpty();
        assertThat(drawn.elements())
                .extracting(DrawnElement::value)
                .containsExactly(new Dropped(LAG, Dropped.DropReason.NO_ROOM));
    }

    @Test
    void aNamedNoteWithoutRoomInItsLineStandsNearby() {
        placer.taken().reserve(new Box(0, 0, 400, 18));
        add("lag", true, "far too many letters");
        placer.draw(new Box(0, 0, 400, 100));
        assertThat(drawing.drawing(400, 100).labels())
                .singleElement()
                .satisfies(label -> assertThat(label.box().y()).isBetween(18.0, 40.0));
    }

    @Test
    void aNoteKeepsAwayFromAWireThatNobodyReported() {
        drawing.add(new Shape.Line(10, -20, 10, 40, 2, Paint.of(Colour.TEXT)));
        add("lag", false, "3 lag");
        assertThat(draw().labels())
                .singleElement()
                .satisfies(label -> assertThat(label.box().x()).isGreaterThan(10));
    }

    @Test
    void theBackgroundOfALineHidesTheWiresBelowIt() {
        drawing.add(new Shape.Line(10, -20, 10, 40, 2, Paint.of(Colour.TEXT)));
        drawing.add(
                new Shape.Plate(
                        new Box(-5, -5, 110, 28),
                        0,
                        Paint.of(Colour.CARD),
                        null,
                        0,
                        Shape.Dash.SOLID));
        add("lag", false, "3 lag");
        assertThat(draw().labels())
                .singleElement()
                .satisfies(label -> assertThat(label.box().x()).isZero());
    }
}
