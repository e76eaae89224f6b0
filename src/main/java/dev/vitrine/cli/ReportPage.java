package dev.vitrine.cli;

import dev.vitrine.cli.pictures.PictureArticles;
import dev.vitrine.export.handout.Html;
import dev.vitrine.export.web.WebPage;
import dev.vitrine.lesson.FactResult;

import java.util.List;
import java.util.stream.Collectors;

/// The page of `play --report FILE.html`. It has all failures with their pictures, and needs no
/// other file.
final class ReportPage {
    private final Html html = new Html();
    private final PictureArticles pictures = new PictureArticles(html);

    private ReportPage() {}

    static String of(Verdict verdict) {
        ReportPage page = new ReportPage();
        page.write(verdict);
        return WebPage.ofReport("Vitrine: test results", page.html);
    }

    private void write(Verdict verdict) {
        List<LessonResult> failed = verdict.failedLessons();
        html.open("main").text("h1", Summary.count(verdict)).text("p", Summary.nextStep(verdict));
        if (failed.size() > 1) {
            html.open("ul");
            for (int i = 0; i < failed.size(); i++) {
                html.open("li").text("a", failed.get(i).id(), "href", "#lesson-" + i).close("li");
            }
            html.close("ul");
        }
        for (int i = 0; i < failed.size(); i++) {
            lesson(failed.get(i), "lesson-" + i);
        }
        html.text("h2", verdict.leftOver().isEmpty() ? "" : "Pictures without a lesson");
        verdict.leftOver().forEach(each -> html.text("p", each.problem(), "class", "failure"));
        html.text("h2", verdict.skipped().isEmpty() ? "" : "Skipped");
        verdict.skipped().forEach(each -> html.text("p", each));
        String passed =
                verdict.lessons().stream()
                        .filter(LessonResult::passed)
                        .map(LessonResult::id)
                        .collect(Collectors.joining(", "));
        html.text("h2", passed.isEmpty() ? "" : "Passed").text("p", passed).close("main");
    }

    private void lesson(LessonResult result, String id) {
        html.open("section", "id", id)
                .text("h2", result.id())
                .text("p", result.stop(), "class", "failure");
        result.wrongFacts().stream()
                .filter(FactResult::reached)
                .forEach(each -> html.text("p", TextLesson.wrong(each), "class", "failure"));
        result.references().forEach(each -> html.text("p", each, "class", "failure"));
        result.renumbering().forEach(each -> html.text("p", each));
        result.wrongPictures().forEach(pictures::add);
        html.close("section");
    }
}
