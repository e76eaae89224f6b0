package dev.vitrine.ui.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.handout.Html;
import dev.vitrine.ui.model.BuildInfo;

/// The parts that the pages of lessons, runs and courses share. The script finds them by their ids.
final class PageParts {
    /// The maximum length of a student's name.
    private static final int NAME_CHARS_MAX = 100;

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

    /// Writes the controls that save the student's work as a file for the teacher, and load it
    /// again.
    ///
    /// @param course the id of a teacher's own course; empty for Vitrine's
    static void saving(Html html, String course) {
        String kept =
                say("The file has your first answer to each question. Answers in it: %s", "{0}");
        html.open("div", "id", "saving", "data-course", course)
                .open("label")
                .plainText(say("Your name"))
                .open("input", "id", "student", "required", "", "maxlength", "" + NAME_CHARS_MAX)
                .close("label")
                .text("button", say("Save my answers…"), "id", "save")
                .text(
                        "button",
                        say("Load saved answers…"),
                        "id",
                        "load",
                        "data-wrong",
                        say("This file has no answers of this course."))
                .open("input", "id", "file", "type", "file", "accept", ".json", "hidden", "")
                .open("details")
                .text("summary", say("Another student?"))
                .text("button", say("Delete all and start again"), "id", "forget")
                .close("details")
                .text("p", kept, "id", "kept", "class", "quiet")
                .close("div");
    }
}
