package dev.vitrine.export.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.export.web.Bands.Band;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import org.junit.jupiter.api.Test;

import java.util.List;

final class FocusTest {
    private static Shape label(double y, String text) {
        return new Shape.Label(
                new Box(10, y, 100, 16),
                text,
                TextStyle.BODY,
                Paint.of(Colour.TEXT),
                Paint.of(Colour.CARD));
    }

    private static Drawing drawing(Shape... shapes) {
        return new Drawing(357, 900, List.of(shapes), List.of());
    }

    private static DrawnElement thing(double y, double height) {
        return new DrawnElement(
                "at " + y, DrawnElement.Role.SIGN, "", "", "", new Box(10, y, 100, height));
    }

    @Test
    void oneThingOfEachPhraseComesBeforeTheOthers() {
        assertThat(
                        Focus.ofStep(
                                drawing(),
                                List.of(
                                        List.of(thing(100, 20), thing(200, 20)),
                                        List.of(thing(700, 20)))))
                .containsExactly(new Band(99, 121), new Band(699, 721), new Band(199, 221));
    }

    @Test
    void aGroupIsWantedAsAWholeAndOfAColumnOnlyTheTop() {
        assertThat(
                        Focus.ofStep(
                                drawing(),
                                List.of(List.of(thing(100, 600)), List.of(thing(700, 120)))))
                .containsExactly(new Band(99, 157), new Band(699, 821), new Band(699, 757));
    }

    @Test
    void theLargestChangeComesFirst() {
        Drawing before = drawing(label(10, "shop"), label(400, "orders"));
        Drawing after =
                drawing(
                        label(10, "shop"),
                        label(400, "bills"),
                        label(800, "cook1"),
                        label(804, "cook2"));

        assertThat(Focus.ofChanges(before, after))
                .containsExactly(new Band(799, 821), new Band(399, 417));
    }

    @Test
    void noLabelOfAMovementLiesInAGap() {
        Bands bands = new Bands();
        bands.add(drawing(label(10, "shop"), label(100, "on its way")));
        bands.add(drawing(label(10, "shop"), label(110, "on its way")));

        assertThat(bands.all()).containsExactly(new Band(9, 27), new Band(99, 127));
    }
}
