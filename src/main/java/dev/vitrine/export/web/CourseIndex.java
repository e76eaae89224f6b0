package dev.vitrine.export.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.handout.Html;
import dev.vitrine.export.handout.Sheet;
import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.Course;
import dev.vitrine.lesson.file.CourseQuestion;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.EntryText;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The first page of a site: a cluster in motion, a search, the lessons with their pictures, and
/// the questions.
final class CourseIndex {
    private final CourseSite site;
    private final LessonLibrary library;
    private final @Nullable LessonPage front;
    private final PageFrames frames;
    private final Map<String, Drawing> pictures;

    CourseIndex(CourseSite site, @Nullable LessonPage front, Map<String, Drawing> pictures) {
        this.site = site;
        this.library = site.library();
        this.front = front;
        this.frames = front == null ? new PageFrames("") : front.frames();
        this.pictures = pictures;
    }

    String write() {
        String title =
                library.title().isEmpty() ? say("Learn Kafka with Vitrine") : library.title();
        String about =
                say("See how Apache Kafka works: short lessons on a cluster that you break.");
        Sheet sheet = new Sheet(title, library.language());
        sheet.begin(false, about);
        parts(sheet.html(), false);

        Html html = new Html().open("div", "id", "screen");
        PageParts.header(html, title, "");
        if (front != null) {
            firstScreen(html, front);
        }
        html.close("div")
                .open("div", "id", "course", "data-done", "✓ " + say("done"))
                .open("label", "id", "finding")
                .plainText(say("Search the course"))
                .open("input", "id", "search", "type", "search")
                .close("label")
                .text(
                        "p",
                        say("No lesson and no question has these words."),
                        "id",
                        "nothing",
                        "role",
                        "status",
                        "hidden",
                        "");
        html.open("section", "hidden", "")
                .text("h2", say("Lessons"))
                .text("p", say("The best match comes first."))
                .empty("ul", "id", "found", "class", "cards")
                .close("section");
        parts(html, true);
        questions(html);
        SavingControls.write(html, library.courseId());
        PageParts.writeDownloadNote(html);
        html.close("div");
        SavingControls.questions(html);
        SearchData.of(library).writeTo(html);
        return WebPage.of(sheet.end(), title, about, html, frames.colors());
    }

    private void firstScreen(Html html, LessonPage page) {
        frames.writeTo(html);
        page.captions().writeTo(html.open("div", "id", "strip"));
        html.open("div", "id", "text", "role", "status")
                .text(
                        "p",
                        say(
                                "This is a Kafka cluster. A shop sends orders, three brokers keep"
                                        + " copies of them, and two cooks read them."),
                        "class",
                        "sentence")
                .text("p", say("What happens when a broker dies?"), "class", "task")
                .close("div")
                .close("div")
                .open("div", "id", "controls")
                .text("a", say("All lessons") + " ↓", "href", "#course");
        site.lessons().stream()
                .findFirst()
                .ifPresent(first ->
                        html.text(
                                "a",
                                say("Start “%s”", first.title()),
                                "href",
                                CourseSite.link(first),
                                "id",
                                "next",
                                "hidden",
                                ""));
        html.text("button", say("Kill broker 2"), "id", "main").close("div");
        page.writeData(html);
    }

    private void parts(Html html, boolean hasPictures) {
        Map<String, Lesson> left = new LinkedHashMap<>();
        site.lessons().forEach(each -> left.put(each.id(), each));
        for (Course.Section section : library.course().sections()) {
            for (Course.Part part : section.parts()) {
                cards(
                        html,
                        section.isFurtherReading()
                                ? section.title() + ": " + part.title()
                                : part.title(),
                        Catalogue.about(part),
                        part.lessons().stream().map(left::remove).filter(Objects::nonNull).toList(),
                        hasPictures);
            }
        }
        cards(html, say("More lessons"), "", left.values(), hasPictures);
    }

    private void cards(
            Html html, String title, String about, Collection<Lesson> part, boolean hasPictures) {
        if (part.isEmpty()) {
            return;
        }
        html.open("section").text("h2", title).text("p", about).open("ul", "class", "cards");
        for (Lesson each : part) {
            html.open("li", "data-found", SearchData.keyOf(each.id()));
            Drawing picture = pictures.get(each.id());
            if (hasPictures && picture != null) {
                html.open(
                        "svg",
                        "viewBox",
                        "0 0 " + (int) picture.width() + " " + (int) picture.height(),
                        "aria-hidden",
                        "true");
                picture.shapes().forEach(shape -> html.insert(frames.markup(shape)));
                html.close("svg");
            }
            html.text("a", each.title(), "href", CourseSite.link(each))
                    .text("p", each.subtitle(), "class", "quiet")
                    .text("p", each.summary())
                    .text(
                            "span",
                            each.minutes() == 0 ? "" : say("%d minutes", each.minutes()),
                            "class",
                            "quiet")
                    .empty("b", "data-lesson", each.id(), "class", "good")
                    .close("li");
        }
        html.close("ul").close("section");
    }

    /// Writes the list of questions. Each question unfolds to its glossary entry and a link to its
    /// step.
    private void questions(Html html) {
        List<CourseQuestion> questions = library.questions();
        if (questions.isEmpty()) {
            return;
        }
        Glossary glossary = library.glossary();
        html.open("section")
                .text("h2", say("Questions that people ask"))
                .open("ul", "id", "questions");
        for (CourseQuestion each : questions) {
            GlossaryTerm term = GlossaryTerm.of(each.term());
            boolean hasEntry = glossary.terms().contains(term);
            html.open("li", "data-found", SearchData.keyOf(each, questions))
                    .open("details")
                    .text("summary", each.text());
            if (hasEntry) {
                EntryText.paragraphs(glossary.entry(term))
                        .forEach(paragraph -> html.text("p", paragraph));
            }
            site.lessons().stream()
                    .filter(lesson -> lesson.id().equals(each.lesson()))
                    .findFirst()
                    .ifPresent(lesson ->
                            html.text(
                                    "a",
                                    say("See it in “%s”", lesson.title()),
                                    "href",
                                    CourseSite.link(lesson) + "#step-" + each.stepNumber()));
            html.close("details").close("li");
        }
        html.close("ul").close("section");
    }
}
