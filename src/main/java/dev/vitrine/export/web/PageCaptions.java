package dev.vitrine.export.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.film.Caption;
import dev.vitrine.export.handout.Html;

import java.util.HashMap;
import java.util.Map;

/// All sentences and rows of phases of a page. Each is stored once, and a frame has its number.
final class PageCaptions {
    private final Map<Caption, Integer> numbers = new HashMap<>();
    private final PackedJson captions = new PackedJson();

    /// @return the number of the caption
    int add(Caption caption) {
        return numbers.computeIfAbsent(caption, captions::add);
    }

    /// Writes the place of the captions, which `captions.js` fills, and their data.
    void writeTo(Html html) {
        html.open("div", "id", "caption", "hidden", "")
                .empty("div", "id", "room", "aria-hidden", "true")
                .open("div", "id", "spoken")
                .empty(
                        "div",
                        "id",
                        "phases",
                        "class",
                        "phases",
                        "data-name",
                        say("Phase %s of %s: %s", "{0}", "{1}", "{2}"))
                .empty("p", "id", "said", "class", "sentence")
                .empty("p", "id", "more", "class", "quiet")
                .close("div")
                .close("div");
        captions.writeTo(html, "captions");
    }
}
