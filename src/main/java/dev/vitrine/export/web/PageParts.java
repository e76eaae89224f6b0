package dev.vitrine.export.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.handout.Html;
import dev.vitrine.presenter.BuildInfo;

/// The parts that the pages of lessons, runs and courses share. The script finds them by their ids.
final class PageParts {
    private PageParts() {}

    /// @param coursePage the address of the course's page; empty for none
    static void header(Html html, String title, String coursePage) {
        header(html, title, coursePage, new Html());
    }

    /// @param buttons the buttons that only this kind of page has
    static void header(Html html, String title, String coursePage, Html buttons) {
        html.open("div", "id", "top")
                .text("a", coursePage.isEmpty() ? "" : "‹ " + say("Lessons"), "href", coursePage)
                .text("h1", title)
                .empty("span", "id", "place")
                .insert(buttons.toString())
                .text("button", say("Dark"), "id", "dark")
                .close("div");
    }

    /// @param note may be empty
    static void footer(Html html, String note) {
        html.open("div", "id", "bottom")
                .open("details")
                .text("summary", say("The picture in words"))
                .empty("ul", "id", "in-words")
                .close("details");
        writeDownloadNote(html);
        html.text("p", note).close("div");
    }

    static String onlyReplays() {
        return say(
                "This page replays one real run of Vitrine. To try your own ideas, you need the"
                        + " application.");
    }

    /// Writes a note that the page only replays a run. It has a download link only if the build
    /// knows the project's address.
    static void writeDownloadNote(Html html) {
        String address = BuildInfo.current().address();
        html.open("p")
                .plainText(onlyReplays() + " ")
                .text(
                        "a",
                        address.isEmpty() ? "" : say("Download Vitrine"),
                        "href",
                        address + "/releases/latest",
                        "target",
                        "_top")
                .close("p");
    }
}
