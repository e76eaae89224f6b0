package dev.vitrine.cli.pictures;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.DeltaType;

import dev.vitrine.cluster.live.files.RetriedFiles;
import dev.vitrine.export.handout.Html;
import dev.vitrine.support.output.OutputKind;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Writes the failed pictures of a report page: the kept one, the new one, their difference and the
/// changed lines of text.
public final class PictureArticles {
    /// Further failures have only their texts, so that a browser can still open the page.
    private static final int WITH_PICTURES_MAX = 150;

    private final Html html;
    private int withPictures;

    public PictureArticles(Html html) {
        this.html = html;
    }

    public void add(ComparedPicture result) {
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
                html.plainText(kept);
            } else {
                mark("del", kept);
                mark("ins", String.join("", delta.getTarget().getLines()));
            }
        }
        html.close("p");
    }

    private void mark(String element, String words) {
        if (!words.isEmpty()) {
            html.open(element).plainText(words).closeInline(element);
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
