package dev.vitrine.export.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.handout.Html;
import dev.vitrine.lesson.CodeExample;
import dev.vitrine.lesson.CodePage;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.presenter.CodeText;

import java.util.List;

/// The page *In your program* below the stage, as HTML. The script shows one language at a time.
final class CodeSection {
    private CodeSection() {}

    /// @param named the referenced elements; an index in this list ties a line of code to its rings
    ///   on the stage
    static String of(Lesson lesson, CodePage page, List<ReferencedElements> named) {
        Html html = new Html();
        html.open("div", "id", "program")
                .open("div", "id", "languages")
                .text("h2", say("In your program"));
        for (CodeExample each : page.examples()) {
            html.text("button", CodeText.title(each.kind()), "data-language", each.kind().word());
        }
        html.close("div");
        for (CodeExample each : page.examples()) {
            html.open("div", "class", "example", "data-example", each.kind().word());
            html.text("p", page.note(), "class", "code-note");
            lines(html, each.shownAt(CodeText.usualBrokers(lesson)), named);
            html.open("div")
                    .open("p")
                    .text("button", say("Copy"), "data-copied", say("Copied"))
                    .close("p")
                    .text("p", CodeText.howToRunElsewhere(each.kind()), "class", "quiet")
                    .text("code", CodeText.commandFor(each))
                    .close("div")
                    .open("details")
                    .text("summary", CodeText.wholeTitle(each.kind()))
                    .lines(each.at(CodeText.usualBrokers(lesson)))
                    .close("details")
                    .close("div");
        }
        return html.close("div").toString();
    }

    private static void lines(
            Html html, List<CodeExample.Line> shown, List<ReferencedElements> named) {
        List<Reference> references = named.stream().map(ReferencedElements::reference).toList();
        html.open("pre", "class", "lines", "tabindex", "0");
        for (CodeExample.Line line : shown) {
            int place = line.reference() == null ? -1 : references.indexOf(line.reference());
            if (place < 0) {
                html.open("span");
            } else {
                String color = "--ink:" + PageColors.of(named.get(place).colour());
                html.open("span", "data-phrase", "" + place, "tabindex", "0", "style", color);
            }
            html.plainText(line.text() + "\n").closeInline("span");
        }
        html.close("pre");
    }
}
