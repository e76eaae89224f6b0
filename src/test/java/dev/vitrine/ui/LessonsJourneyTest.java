package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.ShippedPrograms;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.command.MenuGroup;

import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A person goes to and fro in a lesson, and makes lessons of their own.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class LessonsJourneyTest {
    private static final Path SHIPPED = Path.of("scenarios", "first-record.json");

    @Test
    void aChapterIsGoneToAndTheLessonIsStartedAnew() {
        try (OpenWindow open = OpenWindow.ofThreeBrokers()) {
            LessonModel lesson = open.window().lesson();
            Lesson first = LessonReader.read(SHIPPED);

            open.startLesson("first-record");
            Await.until("the first step", () -> tells(lesson, first, 0));
            Await.until(
                    "what it points at",
                    () ->
                            new Subject.OfPartition("orders", 0)
                                            .equals(open.window().model().selectionProperty().get())
                                    && isChosen(open, "zoom-fit"));
            open.click("#step-2-1");
            Await.until("the second chapter", () -> tells(lesson, first, 1));
            assertThat(Fx.on(() -> lesson.chapters().getFirst().progress()))
                    .isEqualTo(LessonModel.Progress.DONE);
            assertThat(open.shown().partition("orders", 0)).isNotNull();

            open.exploreFreely();
            open.click("#restart-lesson");
            Await.until("the first step again", () -> tells(lesson, first, 0));
            Await.until("what it points at", () -> open.hasElement("replica-orders-0@1"));
            assertThat(open.partition("orders", 0).highWatermark()).isZero();

            open.exploreFreely();
            open.click("#leave-lesson");
            Await.until("free play", () -> isChosen(open, "zoom-fit"));
            open.click("#all-lessons");
            Await.until("the card", () -> spoken(open, "first-record").contains("step 1 of 8"));
            open.choose("language-de");
            String german = new LessonLibrary(Path.of("scenarios"), "de").read(SHIPPED).title();
            Await.until(
                    "the card in German", () -> spoken(open, "first-record").startsWith(german));
        }
    }

    private static String spoken(OpenWindow open, String lesson) {
        return open.has("#lesson-" + lesson)
                ? open.node("#lesson-" + lesson).getAccessibleText()
                : "";
    }

    private static boolean isChosen(OpenWindow open, String item) {
        Menu view = Menus.bar(open.window().scene()).getMenus().get(MenuGroup.Title.VIEW.ordinal());
        return Menus.all(Menus.itemsOf(view))
                .anyMatch(each -> item.equals(each.getId()) && ((CheckMenuItem) each).isSelected());
    }

    private static boolean tells(LessonModel lesson, Lesson scenario, int chapter) {
        return lesson.narrationProperty()
                .get()
                .equals(scenario.chapters().get(chapter).steps().getFirst().narration());
    }

    @Test
    void whatWasDoneIsSavedAndListedAndAShippedLessonIsNeverWrittenTo(@TempDir Path folder)
            throws IOException {
        try (OpenWindow open = OpenWindow.ofThreeBrokers()) {
            open.addOrdersAndAProducer();
            String before = Files.readString(SHIPPED);
            save(open, SHIPPED);
            Await.until(
                    "the refusal",
                    () -> open.window().notifications().shown().contains("is part of Vitrine"));
            assertThat(Files.readString(SHIPPED)).isEqualTo(before);

            Path mine = folder.resolve("my-first-cluster.json");
            save(open, mine);
            Await.until("it is listed", () -> lastLessons(open).contains("my-first-cluster"));
            Lesson saved = LessonReader.read(mine);
            assertThat(saved.title()).isEqualTo("My first cluster");
            assertThat(saved.topology().topics())
                    .extracting(Lesson.TopicPlan::name)
                    .containsExactly("orders");
            assertThat(saved.allSteps().getFirst().narration())
                    .startsWith("checkout starts to write to orders");

            Path copy = folder.resolve("copy.json");
            open.means(copy);
            open.agreeToDiscard();
            open.click("#all-lessons");
            open.click("#more-first-record");
            open.click("#copy-lesson");
            open.click("#all-lessons");
            Await.until("the copy is listed", () -> open.enabled("#lesson-copy").isPresent());
            assertThat(LessonReader.read(copy).chapters())
                    .isEqualTo(LessonReader.read(SHIPPED).chapters());
            Await.until(
                    "the schema that it names",
                    () -> Files.isRegularFile(folder.resolve("schema.json")));

            Files.writeString(copy, Files.readString(copy).replace("\"narrate\"", "\"narrates\""));
            open.click("#lesson-copy");
            Await.until(
                    "what is wrong", () -> open.window().scene().lookup("#lesson-trouble") != null);
            assertThat(Fx.on(() -> ((Label) open.node("#lesson-trouble")).getText()))
                    .matches("copy\\.json:\\d+:\\d+: .*narrates.*");
            assertThat(Fx.on(() -> lastLessons(open))).containsExactly("copy", "my-first-cluster");
        }
    }

    @Test
    void errorsInOtherFilesAreShownAndTheLessonsAreStillListed(@TempDir Path folder)
            throws IOException {
        ShippedPrograms.copyWithLesson(SHIPPED, folder.resolve("first-record.json"));
        Files.createDirectory(folder.resolve("de"));
        Files.writeString(folder.resolve("de/phrases.json"), "{ \"More\": }");
        try (OpenWindow open = OpenWindow.ofThreeBrokers(0, new LessonLibrary(folder, "de"))) {
            Await.until("the phrases' trouble", () -> open.hadNotice("de/phrases.json:1:"));
            open.click("#all-lessons");
            Await.until("the list", () -> isListed(open));

            Files.writeString(folder.resolve("course.json"), "{ \"parts\": }");
            Fx.on(() -> {
                open.window().lessonList().setLanguage("en");
                return 0;
            });
            Await.until("the course's trouble", () -> open.hadNotice("course.json:1:"));
            Await.until("the list", () -> isListed(open));
        }
    }

    private static boolean isListed(OpenWindow open) {
        return open.window().scene().lookup("#lesson-first-record") != null;
    }

    private static List<String> lastLessons(OpenWindow open) {
        Catalogue all = open.window().lessonList().catalogueProperty().get();
        return all == null
                ? List.of()
                : all.parts().getLast().lessons().stream().map(Catalogue.Entry::id).toList();
    }

    private static void save(OpenWindow open, Path to) {
        open.means(to);
        open.choose("time-save-deeds");
    }
}
