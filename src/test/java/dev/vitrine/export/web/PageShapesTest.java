package dev.vitrine.export.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.export.handout.Html;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;

final class PageShapesTest {
    private final PageShapes shapes = new PageShapes();

    private List<String> written(String id) throws IOException {
        Html html = new Html();
        shapes.writeTo(html);
        return Browser.data(html.toString(), id).stream().map(Object::toString).toList();
    }

    @Test
    void aShapeThatMovesIsItsDifferencesFromTheLastOfItsForm() throws IOException {
        shapes.add(List.of(10L, 20L), "<text x='-1.5' y='12'>7 orders</text>");
        shapes.add(List.of(0L, 1L), "<g/>");

        assertThat(shapes.add(List.of(11L, 21L), "<text x='2.25' y='13'>7 orders</text>"))
                .isEqualTo(2);
        assertThat(written("shapes"))
                .containsExactly("[0,10,20,-150,1200]", "[1,0,1]", "[0,1,1,375,100]");
    }

    @Test
    void aFormKeepsItsTextAndWhatHundredthsCannotSay() throws IOException {
        shapes.add(List.of(0L, 1L), "<text a='-0.5' b='1.0'>7 orders</text>");

        assertThat(written("forms"))
                .containsExactly("[\"<text a='-\",\"' b='\",\".\",\"'>7 orders</text>\"]");
    }
}
