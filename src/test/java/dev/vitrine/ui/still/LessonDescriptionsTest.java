package dev.vitrine.ui.still;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson.Source;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.details.logs.StillRecords;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.run.player.Audience;
import dev.vitrine.support.text.BackToEnglish;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.still.LessonScreenshots.Format;

import javafx.scene.AccessibleAttribute;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The descriptions of all moments of the shipped lessons, in their stored runs.
@Tag("slow")
@ExtendWith(BackToEnglish.class)
final class LessonDescriptionsTest {
    private static final Format LAPTOP = new Format(1_280, 720, Theme.LIGHT);
    private static final Format DESKTOP = new Format(1_920, 1_080, Theme.DARK);
    private static final double WIDER = 1.05;

    /// For the short forms that share no word with their long one.
    private static final Map<String, String> LONG_FORMS = Map.of("none", "no number");

    /// A word or a number that the picture has not shortened.
    private static final Pattern WORD =
            Pattern.compile("(?<![…\\p{L}\\d])(\\p{L}{3,}+|\\d++)(?!…)");

    static Stream<String> lessons() {
        return library("en").ids().stream().filter(Sweep::has);
    }

    private static LessonLibrary library(String language) {
        return new LessonLibrary(Path.of("scenarios"), language);
    }

    private static <T> Map<String, T> moments(
            String id, String language, Format format, Function<StillWindow, T> eye)
            throws InterruptedException {
        HeadlessDrawing.start();
        LessonLibrary library = library(language);
        Map<String, T> seen = new LinkedHashMap<>();
        try (PlayedLesson played = Source.shipped(id).open(library);
                StillLesson still =
                        new StillLesson(new Audience() {}, played, library, format) {
                            @Override
                            void lookAt(String name, StillWindow window) {
                                seen.put(name, HeadlessDrawing.of(() -> eye.apply(window)));
                            }
                        }) {
            played.play(still);
        }
        assertThat(seen).isNotEmpty();
        return seen;
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void staysTheSameWithOtherLettersThemeAndSize(String id) throws InterruptedException {
        assertThat(moments(id, "de", DESKTOP, LessonDescriptionsTest::afterWiderLetters))
                .containsExactlyEntriesOf(
                        moments(id, "de", LAPTOP, window -> window.stage().description()));
    }

    private static String afterWiderLetters(StillWindow window) {
        DrawingView stage = window.stage();
        FontMeasure font = new FontMeasure();
        // At the same size the stage would keep its layout.
        var _ =
                StillRecords.settled(() ->
                        stage.drawingAt(
                                stage.getWidth() - 1,
                                stage.getHeight(),
                                (text, style) -> WIDER * font.width(text, style)));
        return stage.description();
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void hasTheWordsOfAllThatATextRefersTo(String id) throws InterruptedException {
        Map<String, List<String>> missing =
                moments(id, "en", DESKTOP, LessonDescriptionsTest::missing);
        missing.values().removeIf(List::isEmpty);
        assertThat(missing).as(id).isEmpty();
    }

    /// A sign may have a shorter form in the window, so one line must have at least half of its
    /// words.
    private static List<String> missing(StillWindow window) {
        List<DrawnElement> drawn = window.stage().drawing().elements();
        List<Set<String>> lines =
                window.stage().description().lines().map(LessonDescriptionsTest::words).toList();
        return window.model().shownReferences().stream()
                .flatMap(reference ->
                        ReferencedElements.of(reference, drawn).elements().stream()
                                .map(DrawnElement::text)
                                .map(text -> LONG_FORMS.getOrDefault(text, text))
                                .filter(text ->
                                        lines.stream()
                                                .noneMatch(line ->
                                                        2
                                                                        * words(text).stream()
                                                                                .filter(
                                                                                        line
                                                                                                ::contains)
                                                                                .count()
                                                                >= words(text).size()))
                                .map(text -> reference.address() + ": " + text))
                .distinct()
                .toList();
    }

    private static Set<String> words(String text) {
        return WORD.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(found -> found.group())
                .collect(Collectors.toSet());
    }

    @Test
    void isInTheLanguageOfTheUser() throws InterruptedException {
        assertThat(
                        moments(
                                        "kill-the-leader",
                                        "de",
                                        LAPTOP,
                                        window -> window.stage().description())
                                .get("1.6"))
                .contains("orders-0: Leader auf Broker 1", "Offsets 0 bis 5")
                .doesNotContain("killed", "running", " to ");
    }

    @Test
    void isTheAccessibleTextOfTheStage() throws InterruptedException {
        assertThat(
                        moments(
                                        "kill-the-leader",
                                        "en",
                                        LAPTOP,
                                        window ->
                                                (String)
                                                        window.stage()
                                                                .queryAccessibleAttribute(
                                                                        AccessibleAttribute.TEXT))
                                .get("1.6"))
                .contains(
                        "Broker 3: killed.",
                        "orders-0: leader on broker 1",
                        "took over",
                        "Group kitchen in orders-0: committed 6");
    }

    @Test
    void namesACutAndKeepsTruncatedRecordsApart() throws InterruptedException {
        Map<String, String> texts =
                moments("cut-off-leader", "en", LAPTOP, window -> window.stage().description());

        assertThat(texts.get("1.3"))
                .contains("Broker 3: running; CUT OFF")
                .doesNotContainPattern("on broker 3: .*copies from");
        assertThat(texts.get("1.5"))
                .contains(
                        "former records, deleted",
                        "contents as listed above (at offsets 0 to 3); formerly 2 ")
                .doesNotContainIgnoringCase("cut off");
    }

    @Test
    void hasEachTopicOfAPictureByTopics() throws InterruptedException {
        assertThat(
                        moments(
                                        "try-again-later",
                                        "en",
                                        LAPTOP,
                                        window -> window.stage().description())
                                .get("2.1-before"))
                .contains("served-0: offsets 0 to 2")
                .doesNotContain("not shown", "not here yet");
    }
}
