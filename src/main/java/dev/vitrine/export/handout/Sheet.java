package dev.vitrine.export.handout;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.Box;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/// The common frame of all hand-outs: one HTML file without scripts, with its header and pictures.
/// The file contains only the pictures that it shows.
public final class Sheet {
    private static final String STYLE = "handout.css";

    private final Html html = new Html();
    private final List<Figure> figures = new ArrayList<>();

    /// @param language a tag such as `de` or `pt-BR`
    public Sheet(String title, String language) {
        html.doctype()
                .open("html", "lang", language)
                .open("head")
                .open("meta", "charset", "utf-8")
                .open("meta", "name", "viewport", "content", "width=device-width,initial-scale=1")
                .text("title", title)
                .open("style")
                .insert(style())
                .close("style")
                .close("head")
                .open("body")
                .open("header")
                .text("h1", title);
    }

    private static String style() {
        try (InputStream in = Sheet.class.getResourceAsStream(STYLE)) {
            if (in == null) {
                throw new IllegalStateException("the jar lacks " + STYLE);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Html html() {
        return html;
    }

    /// Ends the header with these paragraphs.
    ///
    /// @param hasName whether the student writes a name on the paper
    public void begin(boolean hasName, String... paragraphs) {
        for (String each : paragraphs) {
            html.text("p", each);
        }
        html.text("p", hasName ? say("Name") + ":" : "", "class", "name");
        html.close("header").open("main");
    }

    /// Adds blank lines for handwriting. They appear only in print.
    void lines(int count) {
        for (int line = 0; line < count; line++) {
            html.open("div", "class", "line").close("div");
        }
    }

    public void figure(@Nullable Figure figure) {
        if (figure != null) {
            html.open("figure");
            picture(figure);
            html.text("figcaption", figure.caption()).close("figure");
        }
    }

    /// Adds a picture, unless it is null. A phone shows its narrow version, or else scrolls the
    /// wide version sideways.
    void picture(@Nullable Figure figure) {
        if (figure == null) {
            return;
        }
        Figure narrow = figure.onPhone();
        picture(figure, narrow == null ? "" : "wide");
        if (narrow != null) {
            picture(narrow, "narrow");
        }
    }

    private void picture(Figure figure, String style) {
        if (!figures.contains(figure)) {
            figures.add(figure);
        }
        html.open("div", "class", String.join(" ", "picture", style).strip())
                .open(
                        "svg",
                        "viewBox",
                        viewBox(figure.shown()),
                        "style",
                        "--width: " + Math.round(figure.shown().width()) + "px",
                        "role",
                        "img",
                        "aria-label",
                        figure.caption())
                .text("desc", figure.description())
                .open("use", "href", "#" + id(figure))
                .close("use")
                .close("svg")
                .close("div");
    }

    private String id(Figure figure) {
        return "picture-" + (figures.indexOf(figure) + 1);
    }

    private static String viewBox(Box box) {
        return DoubleStream.of(box.x(), box.y(), box.width(), box.height())
                .mapToObj(number -> Long.toString(Math.round(number)))
                .collect(Collectors.joining(" "));
    }

    /// Finishes the page, and returns the whole file. Defines each picture once and references it,
    /// because each answer appears twice in the page.
    public String end() {
        html.close("main").open("svg", "class", "shapes", "aria-hidden", "true").open("defs");
        for (Figure figure : figures) {
            html.open("g", "id", id(figure)).insert(figure.svg()).close("g");
        }
        return html.close("defs").close("svg").close("body").close("html").toString();
    }
}
