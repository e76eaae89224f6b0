package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.glossary.GlossaryPanel;

import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.text.Collator;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/// A student looks up terms: in the text of a lesson, in the list of lessons, and while exploring.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class GlossaryJourneyTest {
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void termInATextOpensItsEntry(String language) {
        Path file = LESSONS.find("kill-the-leader").orElseThrow();
        StartOptions start = StartOptions.ofLesson(file, null, 1, null).onPort(0);
        try (OpenWindow open = OpenWindow.with(start, LESSONS.in(language))) {
            GlossaryPanel glossary = open.window().layout().view().glossary();
            Node strip = Fx.on(() -> part(open, "#lesson-strip"));
            Await.until("a term in the text", () -> strip.lookup(".v-term") != null);
            Node link = Fx.on(() -> Objects.requireNonNull(strip.lookup(".v-term")));
            Term term = Term.valueOf(link.getId().substring("term-".length()));
            String meaning = LESSONS.in(language).glossary().meaning(term);

            open.click("#" + link.getId());
            Await.until("the entry", () -> meaning.equals(text(glossary, "#meaning")));
            Await.until("the picture", () -> height(glossary, "#picture") > 0);

            open.robot.type(KeyCode.ESCAPE);
            Await.until("no glossary", () -> !glossary.isVisible() && strip.isFocused());
            open.robot.type(KeyCode.TAB);
            Await.until("the focus on the term", () -> link.getId().equals(focusedId(open)));
            open.robot.type(KeyCode.SPACE);
            String spoken = LESSONS.in(language).glossary().name(term) + ": " + meaning;
            Await.until("the entry, read aloud", () -> spoken.equals(spoken(open)));
        }
    }

    @Test
    void termKeepsTheFocusWhileTheLessonWaitsForSomethingElse() {
        atTheFirstStep(open -> {
            Node link = part(open, "#lesson-strip").lookup(".v-term");
            link.requestFocus();

            open.window().lesson().waitsForProperty().set("the next order");
            assertThat(focusedId(open)).isEqualTo(link.getId());

            var narration = open.window().lesson().narrationProperty();
            narration.set(narration.get() + " Space continues at a new sentence.");
            assertThat(focusedId(open)).isEqualTo("lesson-strip");
        });
    }

    @Test
    void entryKeepsTheFocusWhenTheLessonExplainsMoreTerms() {
        atTheFirstStep(open -> {
            GlossaryPanel glossary = open.window().layout().view().glossary();
            glossary.show(Term.BROKER);
            glossary.applyCss();
            glossary.lookup("#word-BROKER").requestFocus();

            open.window().lesson().termsProperty().set(Set.of(Term.values()));

            assertThat(glossary.lookup("#word-BROKER"))
                    .isSameAs(open.window().scene().getFocusOwner());
        });
    }

    /// Runs a check on the JavaFX thread, while the lesson waits for the student.
    private static void atTheFirstStep(Consumer<OpenWindow> check) {
        Path file = LESSONS.find("kill-the-leader").orElseThrow();
        StartOptions start = StartOptions.ofLesson(file, null, 1, null).onPort(0);
        try (OpenWindow open = OpenWindow.with(start, LESSONS)) {
            LessonModel lesson = open.window().lesson();
            Await.until("the first step", () -> lesson.promptProperty().get() != Prompt.NONE);
            Fx.on(() -> {
                check.accept(open);
                return true;
            });
        }
    }

    private static @Nullable String focusedId(OpenWindow open) {
        Node owner = open.window().scene().getFocusOwner();
        return owner == null ? null : owner.getId();
    }

    @Test
    void termsAreSortedInTheLanguageAndTheNewestOneIsInSight() {
        Path file = LESSONS.find("kill-the-leader").orElseThrow();
        StartOptions start = StartOptions.ofLesson(file, null, 1, null).onPort(0);
        try (OpenWindow open = OpenWindow.with(start, LESSONS.in("de"))) {
            GlossaryPanel glossary = open.window().layout().view().glossary();
            LessonModel lesson = open.window().lesson();
            Await.until("the first step", () -> lesson.promptProperty().get() != Prompt.NONE);
            open.click("#show-words");
            Await.until("the picture", () -> height(glossary, "#picture") > 0);

            Fx.on(() -> {
                List<String> names =
                        glossary.lookupAll(".v-word").stream()
                                .sorted(Comparator.comparingDouble(GlossaryJourneyTest::top))
                                .map(word -> ((Labeled) word).getText())
                                .toList();
                assertThat(names)
                        .hasSameSizeAs(lesson.glossaryProperty().get().terms())
                        .isSortedAccordingTo(Collator.getInstance(Locale.GERMAN));
                Term newest = List.copyOf(lesson.termsProperty().get()).getLast();
                Node name = glossary.lookup("#entry").lookup("#word-" + newest.name());
                assertThat(top(name))
                        .isBetween(top(glossary), top(glossary) + glossary.getHeight());
                return true;
            });
        }
    }

    private static double top(Node node) {
        return node.localToScene(0, 0).getY();
    }

    private static @Nullable String spoken(OpenWindow open) {
        Node owner = open.window().scene().getFocusOwner();
        return owner == null ? null : owner.getAccessibleText();
    }

    @Test
    void lessonStartsFromTheGlossaryOfTheCourse() {
        try (OpenWindow open = OpenWindow.ofThreeBrokers()) {
            Await.until(
                    "the list", () -> open.window().lessonList().catalogueProperty().get() != null);

            open.click("#all-lessons");
            open.click("#show-words");
            GlossaryPanel glossary = open.window().glossary();
            Await.until("the glossary", glossary::isVisible);

            open.click("#word-search");
            Await.until(
                    "the focus in the search",
                    () -> open.window().scene().getFocusOwner() instanceof TextField);
            open.robot.write("ISR");
            Await.until("its meaning", () -> text(glossary, "#meaning").contains("in-sync"));
            open.click("#with-kill-the-leader");
            Await.until(
                    "the lesson",
                    () ->
                            open.window().layout().isShown()
                                    && open.window().lesson().phaseProperty().get()
                                            == Phase.RUNNING);
            assertThat(Fx.on(() -> open.window().lesson().titleProperty().get()))
                    .isEqualTo(LESSONS.read(LESSONS.find("kill-the-leader").orElseThrow()).title());
        }
    }

    private static Node part(OpenWindow open, String id) {
        return Objects.requireNonNull(open.window().scene().lookup(id), id);
    }

    private static String text(Node parent, String id) {
        return parent.lookup(id) instanceof Labeled labeled
                ? Objects.requireNonNull(labeled.getText())
                : "";
    }

    private static double height(Node parent, String id) {
        Node node = parent.lookup(id);
        return node == null ? 0 : node.getLayoutBounds().getHeight();
    }
}
