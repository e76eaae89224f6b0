package dev.vitrine.export.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import org.junit.jupiter.api.Test;

import java.util.List;

final class CloseUpsTest {
    @Test
    void aCloseUpShowsWhatThePhoneLacksAndACutNameGetsAWarning() {
        Subject shop = new Subject.OfClient("shop");
        List<Reference> named =
                List.of(
                        new Reference(
                                "",
                                "The shop",
                                "",
                                true,
                                "shop",
                                null,
                                List.of(new ViewDirective.Target.OfThing(shop)),
                                null));
        Drawing with =
                new Drawing(
                        357,
                        400,
                        List.of(),
                        List.of(
                                new DrawnElement(
                                        "client-shop",
                                        DrawnElement.Role.CLIENT,
                                        "shop",
                                        "",
                                        "",
                                        new Box(20, 20, 100, 50),
                                        shop)));

        assertThat(new CloseUps(with, with, named).warnings("1.2")).isEmpty();
        CloseUps lacking = new CloseUps(new Drawing(357, 400, List.of(), List.of()), with, named);
        assertThat(lacking.parts()).hasSize(1);
        assertThat(lacking.warnings("1.2")).isEmpty();
        assertThat(new CloseUps(labelled("…", with), with, named).warnings("1.2")).isEmpty();
        CloseUps cut = new CloseUps(labelled("sh…", with), with, named);
        assertThat(cut.warnings("1.2"))
                .containsExactly(
                        "in step 1.2 a phone cuts a label of \"The shop\" (shop): \"sh…\"");
        assertThat(cut.warnings(""))
                .singleElement()
                .asString()
                .startsWith("beside the code a phone cuts");
    }

    @Test
    void aSignSharesOneCloseUpWithItsRecord() {
        Subject log = new Subject.OfPartition("orders", 0);
        List<ViewDirective.Target> things = List.of(new ViewDirective.Target.OfThing(log));
        Box cell = new Box(100, 50, 60, 60);
        Box sign = new Box(100, 170, 60, 20);
        Drawing wide =
                new Drawing(
                        1200,
                        400,
                        List.of(),
                        List.of(
                                element(
                                        DrawnElement.Role.RECORD,
                                        cell,
                                        SignMeaning.ofThing(Colour.TEXT, List.of(log))),
                                element(
                                        DrawnElement.Role.SIGN,
                                        sign,
                                        SignMeaning.of(Sign.LOCKED, Colour.TEXT, log))));
        CloseUps both =
                new CloseUps(
                        new Drawing(357, 400, List.of(), List.of()),
                        wide,
                        List.of(
                                Reference.to(null, things, new Range(0, 1)),
                                Reference.to(Sign.LOCKED, things, new Range(0, 1))));

        assertThat(both.parts())
                .singleElement()
                .matches(part -> part.from().contains(cell.union(sign)));
        assertThat(both.warnings("1.2")).isEmpty();
    }

    private static DrawnElement element(DrawnElement.Role role, Box box, SignMeaning meaning) {
        return new DrawnElement(role.name(), role, "", "", "", box, null, null, meaning.at(0, 1));
    }

    private static Drawing labelled(String text, Drawing drawing) {
        Shape label =
                new Shape.Label(
                        new Box(30, 30, 30, 12),
                        text,
                        TextStyle.NAME,
                        Paint.of(Colour.TEXT),
                        Paint.of(Colour.CARD));
        return new Drawing(357, 400, List.of(label), drawing.elements());
    }
}
