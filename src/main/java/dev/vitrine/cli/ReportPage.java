package dev.vitrine.cli;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.DeltaType;

import dev.vitrine.cli.pictures.ComparedPicture;
import dev.vitrine.cli.pictures.LineDifference;
import dev.vitrine.cli.pictures.PictureFiles;
import dev.vitrine.cluster.live.files.RetriedFiles;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.handout.Html;
import dev.vitrine.ui.web.WebPage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The page of `play --report FILE.html`. It has all failures with their pictures, and needs no
/// other file.
final class ReportPage {
    /// Further failures have only their words, so that a browser can still open the page.
    private static final int WITH_PICTURES_MAX = 150;

    private final Html html = new Html();
    private int withPictures;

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
        result.wrongPictures().forEach(this::picture);
        html.close("section");
    }

    private void picture(ComparedPicture result) {
        PictureFiles kept = result.kept();
        PictureFiles taken = result.taken();
        html.open("article").text("h3", "Picture " + result.name());
        result.problems()
                .values()
                .forEach(each ->
                        html.text("p", each.lines().findFirst().orElse(""), "class", "problem"));
        result.changes().forEach(this::change);
        if (withPictures++ < WITH_PICTURES_MAX) {
            pictures(
                    kept == null ? "" : address(kept.picture()),
                    taken == null ? "" : address(taken.newPicture()),
                    taken == null ? "" : address(taken.difference()));
        } else {
            html.text("p", "Its pictures are in the folder of the kept pictures.");
        }
        html.close("article");
    }

    /// Each is empty if there is no such picture.
    private void pictures(String kept, String actual, String difference) {
        html.open("div", "class", "pictures");
        if (!difference.isEmpty()) {
            // The script gives the slider the two pictures that follow, so that the page has each
            // only once.
            html.open("figure", "class", "slider")
                    .text("figcaption", "Kept at the left, new at the right")
                    .empty("div")
                    .open(
                            "input",
                            "type",
                            "range",
                            "aria-label",
                            "The border between the kept and the new picture")
                    .close("figure");
        }
        figure("Difference", difference);
        figure("Kept", kept);
        figure("New", actual);
        html.close("div");
    }

    private void figure(String title, String address) {
        if (!address.isEmpty()) {
            html.open("figure", "class", title.toLowerCase(Locale.ROOT))
                    .text("figcaption", title)
                    .open("img", "alt", title, "src", address)
                    .close("figure");
        }
    }

    private static String address(Path picture) {
        try {
            return Files.isRegularFile(picture) && OutputKind.PNG.mayReplace(picture)
                    ? "data:image/png;base64,"
                            + Base64.getEncoder().encodeToString(RetriedFiles.read(picture))
                    : "";
        } catch (IOException e) {
            // The message of the comparison says why.
            return "";
        }
    }

    /// One line, with the words marked that were removed and added.
    private void change(LineDifference.Change change) {
        html.open("p", "class", "change");
        for (AbstractDelta<String> delta :
                DiffUtils.diff(words(change.kept()), words(change.actual()), true).getDeltas()) {
            String kept = String.join("", delta.getSource().getLines());
            if (delta.getType() == DeltaType.EQUAL) {
                html.words(kept);
            } else {
                mark("del", kept);
                mark("ins", String.join("", delta.getTarget().getLines()));
            }
        }
        html.close("p");
    }

    private void mark(String element, String words) {
        if (!words.isEmpty()) {
            html.open(element).words(words).closeInline(element);
        }
    }

    /// Its words, and each other character.
    private static List<String> words(String line) {
        return Pattern.compile("[\\p{L}\\p{N}]+|.")
                .matcher(line)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
