package dev.vitrine.ui.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;

import org.junit.jupiter.api.Test;

import java.util.List;

final class CloseUpsTest {
    @Test
    void whatOnlyTheWidePictureHasGetsAWarning() {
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
        assertThat(
                        new CloseUps(new Drawing(357, 400, List.of(), List.of()), with, named)
                                .warnings("1.2"))
                .singleElement()
                .asString()
                .startsWith("in step 1.2 a phone has no room for \"The shop\" (shop)");
        assertThat(
                        new CloseUps(new Drawing(357, 400, List.of(), List.of()), with, named)
                                .warnings(""))
                .singleElement()
                .asString()
                .startsWith("beside the code a phone has no room");
    }
}
