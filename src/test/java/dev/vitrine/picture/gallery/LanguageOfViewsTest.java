package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Views reuse a drawing while nothing changes. A new language is a change, too.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
class LanguageOfViewsTest {
    @AfterEach
    void english() {
        Texts.use(Language.ENGLISH);
    }

    @Test
    void viewSpeaksTheNewLanguageAtOnce() {
        LessonLibrary german =
                new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH).in("de");
        for (Exhibit exhibit : Exhibits.all()) {
            english();
            DrawingSource view = Fx.on(exhibit.source()::get);
            texts(view, exhibit);
            Texts.use(german.phrases());
            DrawingSource other = Fx.on(exhibit.source()::get);

            assertThat(texts(view, exhibit))
                    .as(exhibit.fullName())
                    .isEqualTo(texts(other, exhibit));
        }
    }

    private static List<String> texts(DrawingSource view, Exhibit exhibit) {
        DrawingInput input =
                new DrawingInput(
                        exhibit.snapshot(),
                        exhibit.nowMs(),
                        exhibit.width(),
                        exhibit.height(),
                        0,
                        exhibit.selection(),
                        Theme.DARK.palette());
        Drawing drawing = Fx.on(() -> view.draw(input, new FontMeasure()));
        return Stream.concat(
                        drawing.labels().stream().map(Shape.Label::text),
                        drawing.elements().stream().map(DrawnElement::tip))
                .toList();
    }
}
