package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Language;
import dev.vitrine.ui.command.Choice;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.model.Forms;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A window that changes its language shows the same as one that began with it.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class LanguageTest {
    private static final int LOOKS_MAX = 20;

    @Test
    void everyTextChangesAtOnceAndBack() {
        WindowParts window = open();
        speak(window, "en");
        List<String> english = texts(window);
        speak(window, "de");
        List<String> german = texts(window);
        speak(window, "en");
        List<String> again = texts(window);
        speak(window, "de");
        WindowParts other = open();
        speak(other, "de");
        List<String> germanFromTheStart = texts(other);
        Fx.on(() -> {
            window.close();
            other.close();
            return true;
        });

        assertThat(german).contains("Netzwerkfehler …", "Verlauf");
        assertThat(difference(german, germanFromTheStart)).isEmpty();
        Language de = LessonLibrary.shipped("de").phrases();
        assertThat(german.stream().filter(text -> !de.say(text).equals(text)).distinct())
                .as("texts that stayed English, except Kafka's names of protocols")
                .isSubsetOf(Forms.PROTOCOLS);
        assertThat(difference(again, english)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"en, de, Broker 1 ist ein", "de, en, Broker 1 is a"})
    void languageOfTheCommandLineHoldsForOneRun(String chosen, String typed, String sentence) {
        LessonLibrary lessons = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        Path file = lessons.find("first-record").orElseThrow();
        WindowPreferences preferences = WindowPreferences.none();
        preferences.language(chosen);
        StartOptions start = StartOptions.ofLesson(file, null, 1, typed).onPort(0);
        try (OpenWindow open = OpenWindow.with(start, preferences, lessons)) {
            var narration = open.window().lesson().narrationProperty();
            Await.until("the first sentence", () -> narration.get().contains("roker"));

            assertThat(Fx.on(narration::get)).startsWith(sentence);
            assertThat(preferences.language()).contains(chosen);
        }
    }

    private static WindowParts open() {
        return Fx.on(() -> CannedWindow.of(1_440, 900, 100, false, WindowPreferences.Look.LIGHT));
    }

    private static void speak(WindowParts window, String language) {
        // The menus have the puzzles and the plans of the list, which is read in the background.
        boolean[] isListed = {false};
        Fx.on(() -> {
            window.lessonList().catalogueProperty().subscribe((_, _) -> isListed[0] = true);
            window.lessonList().setLanguage(language);
            return true;
        });
        Await.until("the list of lessons", () -> isListed[0]);
    }

    /// The texts that only one of them has.
    private static List<String> difference(List<String> one, List<String> other) {
        List<String> different = new ArrayList<>(one);
        different.removeAll(other);
        other.stream().filter(text -> !one.contains(text)).forEach(different::add);
        return different.stream().distinct().toList();
    }

    /// All texts of the window, with each tab, when it has read all that it shows.
    private static List<String> texts(WindowParts window) {
        List<String> before = List.of();
        List<String> now = textsNow(window);
        for (int look = 0; look < LOOKS_MAX && !now.equals(before); look++) {
            before = now;
            now = textsNow(window);
        }
        return now;
    }

    private static List<String> textsNow(WindowParts window) {
        return Fx.on(() -> {
            List<String> texts = new ArrayList<>();
            window.model().selectionProperty().set(new Subject.OfPartition("orders", 1));
            for (Choice tab : window.tabs().choices()) {
                tab.effect().run();
                CannedWindow.show(window);
                texts.addAll(ScreenTexts.all(window.scene().getRoot()));
            }
            return texts;
        });
    }
}
