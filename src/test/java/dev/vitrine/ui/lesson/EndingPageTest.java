package dev.vitrine.ui.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.presenter.Catalogue.Part;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.presenter.Ending;
import dev.vitrine.presenter.Ending.Missed;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.glossary.GlossaryPanel;

import javafx.beans.property.SimpleObjectProperty;
import javafx.event.ActionEvent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

final class EndingPageTest {
    private static final Path COOKS = Path.of("scenarios", "four-cooks.json");

    private static Catalogue catalogue() {
        Entry cooks =
                new Entry(
                        COOKS,
                        "Four cooks",
                        "",
                        "",
                        4,
                        List.of(),
                        List.of(),
                        List.of(),
                        Progress.NONE,
                        "");
        Entry task =
                new Entry(
                        Path.of("task.json"),
                        "Task",
                        "",
                        "",
                        "",
                        5,
                        List.of(),
                        List.of(),
                        List.of(),
                        Progress.NONE,
                        "",
                        true,
                        false);
        return new Catalogue(List.of(new Part("First steps", "", List.of(cooks, task))));
    }

    private static Missed missed(String lesson) {
        return new Missed("How many cooks have no partition?", "0", "1", lesson);
    }

    /// Finds the lesson, and adds what is started and who saves answers to a list.
    private static LessonView.Actions actions(List<Path> started) {
        return (LessonView.Actions)
                Proxy.newProxyInstance(
                        EndingPageTest.class.getClassLoader(),
                        new Class<?>[] {LessonView.Actions.class},
                        (_, method, values) ->
                                switch (method.getName()) {
                                    case "find" -> catalogue().find((String) values[0]);
                                    case "firstAnswers" ->
                                            List.of(
                                                    new AnswerSheet.Entry(
                                                            "other", "1.1", "Which?", "This.", 1,
                                                            false));
                                    case "start" -> {
                                        started.add((Path) values[0]);
                                        yield null;
                                    }
                                    case "saveAnswers" -> {
                                        started.add(Path.of((String) values[0]));
                                        yield null;
                                    }
                                    default -> null;
                                });
    }

    /// The links of the page.
    private static List<Hyperlink> links(List<Missed> missed, List<Path> started) {
        return page(missed, started).lookupAll(".hyperlink").stream()
                .map(Hyperlink.class::cast)
                .toList();
    }

    private static EndingPage page(List<Missed> missed, List<Path> started) {
        LessonModel model = new LessonModel();
        model.endingProperty().set(new Ending(9, 10, missed, List.of(), List.of()));
        return page(model, started);
    }

    private static EndingPage page(LessonModel model, List<Path> started) {
        var glossary =
                new GlossaryPanel(
                        model, new SimpleObjectProperty<>(), (name, then) -> {}, started::add);
        EndingPage page = new EndingPage(model, glossary, actions(started), false);
        new Scene(page, 800, 400);
        page.applyCss();
        page.layout();
        return page;
    }

    @Test
    void aWrongAnswerLeadsToTheLessonThatTeachesIt() {
        List<Path> started = new ArrayList<>();
        List<String> texts =
                Fx.on(() -> {
                    List<Hyperlink> links = links(List.of(missed("four-cooks")), started);
                    links.forEach(Hyperlink::fire);
                    return links.stream().map(Hyperlink::getText).toList();
                });

        assertThat(texts).containsExactly("Repeat “Four cooks”");
        assertThat(started).containsExactly(COOKS);
    }

    @Test
    void lessonLeadsToItsExerciseIfTheCourseHasIt() throws IOException {
        String file = Files.readString(COOKS);
        List<Path> started = new ArrayList<>();
        for (String id : List.of("task", "unknown")) {
            LessonModel model = new LessonModel();
            model.begin(LessonReader.read("own.json", file.replace("first-consumer", id)));
            Fx.on(() -> {
                model.endingProperty().set(new Ending(0, 0, List.of(), List.of(), List.of()));
                page(model, started)
                        .lookupAll("#practice-at-end")
                        .forEach(link -> ((Hyperlink) link).fire());
                return true;
            });
        }
        assertThat(started).containsExactly(Path.of("task.json"));
    }

    @Test
    void talkHasNoLinkIntoTheCourse() throws IOException {
        String file = Files.readString(COOKS).replace("first-consumer", "task");
        Lesson talk = LessonReader.read("own.json", file);
        LessonModel model = new LessonModel();
        model.talkProperty().set(talk);
        model.begin(talk);
        model.endingProperty()
                .set(new Ending(0, 1, List.of(missed("four-cooks")), List.of(), List.of()));

        List<String> links =
                Fx.on(() ->
                        page(model, new ArrayList<>()).lookupAll(".hyperlink").stream()
                                .map(link -> ((Hyperlink) link).getText())
                                .toList());

        assertThat(links).noneMatch(text -> text.contains("Four cooks") || text.contains("Task"));
    }

    @Test
    void enterAfterTheNameSavesTheAnswers() {
        List<Path> saved = new ArrayList<>();
        Fx.on(() -> {
            TextField name = (TextField) handingIn(saved).lookup("#student-name");
            name.setText(" Zoe ");
            name.fireEvent(new ActionEvent());
            return name;
        });

        assertThat(saved).containsExactly(Path.of("Zoe"));
    }

    @Test
    void nothingIsSavedWithoutAName() {
        List<Path> saved = new ArrayList<>();
        String said =
                Fx.on(() -> {
                    EndingPage page = handingIn(saved);
                    page.lookup("#student-name").fireEvent(new ActionEvent());
                    return ((Label) page.lookup("#saved-answers")).getText();
                });

        assertThat(saved).isEmpty();
        assertThat(said).startsWith("Type your name first.");
    }

    @Test
    void pageHasOneScore() {
        List<String> texts =
                Fx.on(() ->
                        handingIn(new ArrayList<>()).lookupAll(".label").stream()
                                .map(label -> ((Label) label).getText())
                                .toList());

        assertThat(texts)
                .filteredOn(text -> text.matches(".*\\d of \\d.*"))
                .singleElement()
                .asString()
                .endsWith("You predicted 9 of 10.");
    }

    @Test
    void otherLessonsOfferNothingToRepeat() {
        assertThat(Fx.on(() -> links(List.of(missed(""), missed("unknown")), new ArrayList<>())))
                .isEmpty();
    }

    /// The page after a click on *Hand in*. Before it there is no form.
    private static EndingPage handingIn(List<Path> saved) {
        EndingPage page = page(List.of(), saved);
        assertThat(page.lookup("#student-name")).isNull();
        ((ToggleButton) page.lookup("#hand-in-at-end")).fire();
        return page;
    }

    @Test
    void wrongAnswersAreShownOneAtATime() {
        Fx.on(() -> {
            EndingPage page =
                    page(
                            List.of(
                                    new Missed("First?", "0", "1", ""),
                                    new Missed("Second?", "2", "3", "")),
                            new ArrayList<>());
            Supplier<List<String>> shown =
                    () ->
                            page.lookupAll(".v-once-more").stream()
                                    .filter(each -> each.getParent().isVisible())
                                    .map(each -> ((Label) each).getText())
                                    .toList();
            assertThat(shown.get()).containsExactly("First?");
            ((Button) page.lookup("#missed-next")).fire();
            assertThat(shown.get()).containsExactly("Second?");
            return page;
        });
    }

    @Test
    void classGetsNoScore() {
        LessonModel model = new LessonModel();
        model.setLecture(true);
        model.endingProperty().set(new Ending(1, 2, List.of(missed("")), List.of(), List.of()));

        List<String> texts =
                Fx.on(() ->
                        page(model, new ArrayList<>()).lookupAll(".label").stream()
                                .map(label -> ((Label) label).getText())
                                .toList());

        assertThat(texts).contains("The class said: 0").noneMatch(text -> text.contains("You "));
    }
}
