package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.vitrine.Sweep;
import dev.vitrine.export.web.Browser;

import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.Slider;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

import javax.imageio.ImageIO;

/// A person chooses a span with the slider and keeps it as a GIF, as pictures and as a web page.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class FilmJourneyTest {
    private static OpenWindow open;

    @BeforeAll
    static void opens() {
        open = OpenWindow.ofThreeBrokers();
        open.addOrdersAndAProducer();
        Await.until("ten seconds", () -> open.window().shown().counters().recordsAppended() > 50);
    }

    @AfterAll
    static void closes() {
        open.close();
    }

    @Test
    void aSpanBecomesAGifAndPicturesAndCanBeStopped(@TempDir Path folder) throws Exception {
        open.choose("time-film");
        look(0.5);
        open.click("#film-to");
        look(0.8);
        open.click("#film-from");
        String span = Fx.on(() -> text("#film-span"));
        assertThat(span).matches("\\d\\d:\\d\\d\\.\\d – \\d\\d:\\d\\d\\.\\d");
        int pictures = Integer.parseInt(Fx.on(() -> text("#film-count")).split(" ")[0]);
        assertThat(pictures).isGreaterThan(1);

        Path gif = folder.resolve("run.gif");
        saveTo(gif);
        Await.until("the GIF is written", () -> said().equals("Saved: " + gif));
        assertThat(ImageIO.read(gif.toFile()).getWidth()).isEqualTo(1_280);

        saveTo(folder.resolve("nowhere").resolve("run.gif"));
        Await.until("it says why not", () -> said().endsWith("there is no such folder."));

        choose("#film-kind", 1);
        choose("#film-pace", 4);
        open.click("#film-lately");
        saveTo(folder.resolve("run.png"));
        Await.until("the first picture", () -> Files.exists(folder.resolve("run-001.png")));
        open.click("#film-stop");
        Await.until("it has stopped", () -> said().startsWith("Stopped. Pictures saved: "));
        assertThat(open.window().session().cluster().clock().isPaused()).isFalse();

        shareWithoutContents(folder.resolve("outage.html"));
    }

    private static void shareWithoutContents(Path page) throws IOException {
        open.choose("time-share");
        assertThat(Fx.on(() -> text("#film-about"))).contains("has the keys and values");
        open.click("#film-contents");
        open.click("#film-to");
        assertThat(Fx.on(() -> text("#film-about"))).contains("has no keys or values");
        saveTo(page);
        Await.until("the page is written", () -> said().equals("Saved: " + page));
        assertThat(Browser.unpacked(page))
                .contains("<title>outage", "Broker 3", "has no keys or values");
    }

    /// Looks back, and finds the slider where the hand left it.
    ///
    /// @param share of the way from the run's beginning to where the slider is: the run goes on
    private static void look(double share) {
        Fx.on(() -> {
            Slider slider = (Slider) node("#time-slider");
            double to = slider.getValue() * share;
            slider.setValue(to);
            open.window().show(open.window().shown(), 0);
            assertThat(slider.getValue()).isCloseTo(to, within(0.05));
            return 0;
        });
        Await.until("the past", () -> text("#time-state").equals("PAST"));
    }

    private static void saveTo(Path file) {
        open.means(file);
        open.click("#film-save");
    }

    private static void choose(String id, int index) {
        Fx.on(() -> {
            ((ComboBox<?>) node(id)).getSelectionModel().select(index);
            return 0;
        });
    }

    private static String said() {
        return open.window().notifications().shown();
    }

    private static String text(String id) {
        return ((Labeled) node(id)).getText();
    }

    private static Node node(String id) {
        return Objects.requireNonNull(open.window().scene().lookup(id), id);
    }
}
