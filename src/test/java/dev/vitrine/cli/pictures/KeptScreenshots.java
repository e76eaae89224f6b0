package dev.vitrine.cli.pictures;

import static org.assertj.core.api.Assertions.fail;

import dev.vitrine.Generated;
import dev.vitrine.cluster.live.OperatingSystem;
import dev.vitrine.export.handout.Html;
import dev.vitrine.export.web.WebPage;
import dev.vitrine.ui.Golden;
import dev.vitrine.ui.still.Screenshot;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The screenshots of the window's tests. They have the files, the comparison and the report of
/// `play --compare`.
public final class KeptScreenshots {
    public static final Path KEPT = Path.of("src/test/resources/screenshots");
    private static final Path FAILED = Path.of("target/screenshots");

    private KeptScreenshots() {}

    /// Other systems draw letters in their own way, and a real screen has its own scale. There, and
    /// with `-Dtext`, only the texts are compared.
    private static boolean comparesPixels() {
        return OperatingSystem.current() == OperatingSystem.LINUX
                && "Headless".equals(System.getProperty("glass.platform"))
                && System.getProperty("text") == null;
    }

    /// With `-Dwrite`, it accepts a screenshot that differs.
    public static void compare(Screenshot shot) {
        compare(shot, KEPT, FAILED, comparesPixels(), Generated.isWriting());
    }

    /// @param failed gets the new files and the report
    static void compare(
            Screenshot shot, Path folder, Path failed, boolean comparesPixels, boolean accepts) {
        PictureFiles kept = new PictureFiles(folder, shot.name());
        PictureFiles taken = new PictureFiles(failed, shot.name());
        Path report = failed.resolve(shot.name() + ".html");
        ComparedPicture result =
                new PictureComparison(failed, comparesPixels, true, false)
                        .compare(shot, kept, Variation.NONE);
        try {
            Files.deleteIfExists(report);
            if (result.passed()) {
                return;
            }
            if (accepts) {
                PictureTextFile.write(shot.text(), kept.text());
                // A new test has a picture to look at, on any system.
                if (Files.exists(taken.newPicture()) || Files.notExists(kept.picture())) {
                    Golden.writeSmall(shot.picture(), kept.picture());
                }
                taken.deleteNew();
                return;
            }
            PictureFiles.write(shot.picture(), taken.newPicture());
            String advice = "If the new screenshot is right, run the same test with -Dwrite.";
            Html html = new Html();
            html.open("main")
                    .text("h1", "The screenshot " + shot.name() + " differs")
                    .text("p", advice);
            new PictureArticles(html).add(result);
            Files.writeString(
                    report, WebPage.ofReport("Vitrine: " + shot.name(), html.close("main")));
            fail(
                    "%s%nLook at %s, or at %s. %s",
                    String.join("\n", result.problems().values()),
                    report,
                    taken.newPicture(),
                    advice);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
