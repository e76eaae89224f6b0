package dev.vitrine.picture.signs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/// Plants each kind of fault in a picture that has none.
class StageMeasureTest {

    private static final Paint PAINT = Paint.of(Colour.TEXT);
    private static final Shape WIRE = new Shape.Wire(0, 50, 200, 50, 2, PAINT, Shape.Dash.SOLID);

    private final DrawingBuilder drawing = new DrawingBuilder((text, _) -> text.length() * 10.0);

    private void write(double x, String text) {
        drawing.label(x, 50, text, TextStyle.BODY, PAINT, PAINT);
    }

    private StageMeasure measure() {
        return new StageMeasure(drawing.drawing(200, 100));
    }

    @Test
    void recordsAndOffsetsAreNoLabels() {
        write(0, "lag 3");
        write(60, "17");
        write(100, "Ann");
        drawing.add(
                new DrawnElement(
                        "cell", DrawnElement.Role.RECORD, "Ann", "", "", new Box(95, 40, 40, 20)));

        assertThat(measure().labels()).isEqualTo(1);
        assertThat(measure().faults()).isEmpty();
    }

    @Test
    void textsThatTouch() {
        write(0, "busy");
        write(41, "lag 3");

        assertThat(measure().faults()).containsExactly("texts touch: 'busy' and 'lag 3'");
    }

    @Test
    void aWireThroughAText() {
        drawing.add(WIRE);
        write(20, "stored");

        assertThat(measure().faults()).containsExactly("a wire runs through 'stored'");
    }

    @Test
    void aFrameThroughAText() {
        write(20, "stored");
        drawing.add(new Shape.Plate(new Box(0, 50, 200, 40), 4, null, PAINT, 1, Shape.Dash.DASHED));

        assertThat(measure().faults()).containsExactly("a frame runs through 'stored'");
    }

    @Test
    void aPillHidesTheWireBelowIt() {
        drawing.add(WIRE);
        drawing.pill(100, 50, "stored", Colour.TEXT, false);

        assertThat(measure().faults()).isEmpty();
    }

    @Test
    void aTextWithoutAKeyHasNoOwner() {
        write(0, "stored");
        try (var _ = drawing.as(ShapeKey.of("legend"))) {
            write(100, "leader");
        }
        assertThat(measure().withoutOwner()).containsExactly("stored");
    }

    @Test
    void aLabelOfALayoutStandsAtAnotherBroker() {
        for (int node = 1; node <= 2; node++) {
            drawing.add(
                    new DrawnElement(
                            "broker-" + node,
                            DrawnElement.Role.BROKER,
                            "",
                            "",
                            "",
                            new Box(100 * (node - 1), 0, 90, 100),
                            new Subject.OfNode(node)));
        }
        try (var _ = drawing.as(ShapeKey.ofNode(1, ""))) {
            write(10, "runs");
            write(110, "dead");
        }
        assertThat(measure().faults()).containsExactly("'dead' seems to belong to broker 2");
    }

    /// `play --check` prints these warnings.
    @Test
    void anAuthorIsToldTheFaultsOfAGrid() {
        for (int each = 1; each <= 3; each++) {
            Box column = new Box(300 * each - 300, 0, 290, 600);
            drawing.add(
                    new DrawnElement(
                            "broker-" + each,
                            DrawnElement.Role.BROKER,
                            "",
                            "",
                            "",
                            column,
                            new Subject.OfNode(each)));
            Subject.OfPartition partition = new Subject.OfPartition("orders", each - 1);
            Box row = new Box(0, 60 * each, 900, 60);
            drawing.add(
                    new DrawnElement(
                                    "row-" + each,
                                    DrawnElement.Role.PARTITION,
                                    "",
                                    "",
                                    "",
                                    row,
                                    partition)
                            .with(new Owners.Row(partition)));
        }
        try (var _ = drawing.as(ShapeKey.ofCell(new TopicPartition("orders", 0), 1, 0))) {
            drawing.add(
                    new Shape.Plate(new Box(320, 70, 40, 30), 4, PAINT, null, 0, Shape.Dash.SOLID));
        }

        assertThat(new StageMeasure(drawing.drawing(900, 600)).warnings())
                .extracting(each -> each.substring(0, each.indexOf(". Refer to fewer signs")))
                .containsExactly(
                        "a record of broker 1 stands in the column of broker 2",
                        "the rows take only 40 % of the stage's height");
    }

    @Test
    void aTextInTheTipOfARoundCornerIsNotCrossed() {
        write(20, "stored");
        Box letters = drawing.drawing(200, 100).labels().getFirst().box().inset(2.5);
        Box ring = new Box(letters.right() - 1, letters.bottom() - 1, 60, 24);
        drawing.add(new Shape.Plate(ring, 8, null, PAINT, 1, Shape.Dash.SOLID));

        assertThat(measure().faults()).isEmpty();
    }

    private static StageMeasure brokersAt(double... tops) {
        List<DrawnElement> cards = new ArrayList<>();
        for (double top : tops) {
            cards.add(
                    new DrawnElement(
                            "broker-" + (cards.size() + 1),
                            DrawnElement.Role.BROKER,
                            "",
                            "",
                            "",
                            new Box(0, top, 50, 20)));
        }
        return new StageMeasure(new Drawing(200, 100, List.of(), cards));
    }

    @Test
    void aBrokerMayMoveOnlyWhenAnotherComesOrGoes() {
        assertThat(brokersAt(20).jumpSince(brokersAt(40)))
                .hasValue("broker 1 has moved by 20 pixels without a cause");
        assertThat(brokersAt(20, 60).jumpSince(brokersAt(40))).isEmpty();
    }

    private static StageMeasure logsFrom(double top, String... names) {
        List<DrawnElement> rows = new ArrayList<>();
        for (String name : names) {
            Box box = new Box(0, top + 20 * rows.size(), 50, 20);
            rows.add(
                    new DrawnElement(
                            "replica-" + name + "-0@1",
                            DrawnElement.Role.REPLICA,
                            "",
                            "",
                            "",
                            box));
        }
        return new StageMeasure(new Drawing(200, 100, List.of(), rows));
    }

    private static StageMeasure cell(long offset, double width) {
        SignMeaning meaning =
                SignMeaning.of(Sign.RECORDS, Colour.TEXT, new Subject.OfTopic("orders"))
                        .at(offset, offset + 1);
        DrawnElement cell =
                new DrawnElement(
                                "cell",
                                DrawnElement.Role.RECORD,
                                "",
                                "",
                                "",
                                new Box(0, 0, width, 20))
                        .with(meaning);
        return new StageMeasure(new Drawing(200, 100, List.of(), List.of(cell)));
    }

    @Test
    void cellsMayGetWiderOnlyForAnotherDigitOfTheirOffsets() {
        assertThat(cell(99, 76).jumpSince(cell(80, 67)))
                .hasValue("the cells have changed their width from 67 to 76 pixels");
        assertThat(cell(100, 76).jumpSince(cell(80, 67))).isEmpty();
    }

    @Test
    void aLogMayNotMoveWhenAnotherComes() {
        assertThat(logsFrom(30, "orders", "payments").jumpSince(logsFrom(40, "orders")))
                .hasValue("orders-0 on broker 1 has moved by 10 pixels without a cause");
        assertThat(logsFrom(40, "orders", "payments").jumpSince(logsFrom(40, "orders"))).isEmpty();
    }
}
