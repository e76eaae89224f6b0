package dev.vitrine.export.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.handout.Html;

/// The controls that save a student's work as a file for the teacher, load it again, and delete it.
/// `saving.js` finds them by their ids.
final class SavingControls {
    /// The maximum length of a student's name.
    private static final int NAME_CHARS_MAX = 100;

    private SavingControls() {}

    /// @param course the id of a teacher's own course; empty for Vitrine's
    static void write(Html html, String course) {
        String kept =
                say("The file has your first answer to each question. Answers in it: %s", "{0}");
        String unstored =
                say(
                        "This browser cannot store your work. Save your answers before you leave"
                                + " this page.");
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
                .text("button", say("Another student?"), "id", "other-student")
                .text("p", unstored, "id", "unstored", "class", "bad")
                .empty("p", "id", "kept", "class", "quiet", "data-text", kept)
                .close("div");
    }

    /// Writes the questions that come before work is deleted or merged. They must stand outside the
    /// parts that a page hides. The first button of each changes nothing, and gets the focus.
    static void questions(Html html) {
        whetherToDelete(html);
        whoseWork(html);
    }

    private static void whetherToDelete(Html html) {
        String saved =
                say(
                        "Delete all answers, solutions and progress from this computer? Saved files"
                                + " stay.");
        String unsaved =
                say(
                        "Delete all answers, solutions and progress from this computer? Some of"
                                + " this work is not saved in a file.");
        html.open("dialog", "id", "deleting", "aria-labelledby", "deleting-question")
                .open("p", "id", "deleting-question", "class", "task")
                .text("span", saved, "data-unsaved", "false")
                .text("span", unsaved, "data-unsaved", "true")
                .close("p")
                .open("div")
                .text("button", say("Delete nothing"), "id", "keep-answers")
                .text("button", say("Delete all and start again"), "id", "delete-answers")
                .text("button", say("Keep only the answers of this run"), "id", "keep-run")
                .close("div")
                .close("dialog");
    }

    private static void whoseWork(Html html) {
        String inBrowser =
                say("In this browser: %s. Answers: %s. Lessons done: %s.", "{0}", "{1}", "{2}");
        String inFile = say("In the file: %s. Answers: %s. Lessons done: %s.", "{0}", "{1}", "{2}");
        String unsaved = say("Some of the work in this browser is not saved in a file.");
        String conflicts =
                say("Answers that differ: %s. A merge keeps those in this browser.", "{0}");
        html.open(
                        "dialog",
                        "id",
                        "choosing",
                        "aria-labelledby",
                        "choosing-question",
                        "data-nobody",
                        say("no name"))
                .text(
                        "p",
                        say("Whose work do you want to keep?"),
                        "id",
                        "choosing-question",
                        "class",
                        "task")
                .empty("p", "id", "in-browser", "data-text", inBrowser)
                .empty("p", "id", "in-file", "data-text", inFile)
                .text("p", unsaved, "class", "bad", "data-unsaved", "true")
                .empty("p", "id", "conflicts", "data-text", conflicts)
                .open("div")
                .text(
                        "button",
                        say("Keep the browser's work, and load nothing"),
                        "id",
                        "keep-browser")
                .text(
                        "button",
                        say("Delete the browser's work, and load the file"),
                        "id",
                        "take-file")
                .text("button", say("Both are mine: merge them"), "id", "merge")
                .close("div")
                .close("dialog");
    }
}
