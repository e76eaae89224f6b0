package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.draw.DrawingView;

import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

import javax.imageio.ImageIO;

/// A teacher makes a lesson by mouse.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class EditorJourneyTest {
    private static final String SENTENCE = "Broker 3 took over. \"[a](shop)\" {held()} <b>&#91;";

    @TempDir Path home;
    private Path file;
    private OpenWindow open;

    @BeforeEach
    void openWindow() {
        WindowPreferences preferences = WindowPreferences.in(home.resolve("window.properties"));
        preferences.size(1_366, 768);
        open = OpenWindow.asAtFirst(preferences);
        file = home.resolve("lunch.json");
        open.means(file);
    }

    @AfterEach
    void close() {
        open.close();
    }

    private void until(String what, Predicate<Snapshot> isSo) {
        Await.until(what, () -> isSo.test(open.window().shown()));
    }

    private void reads(String id, String words) {
        Await.until(
                id + " with " + words,
                () -> open.has(id) && ((Labeled) open.node(id)).getText().contains(words));
    }

    private Lesson saved() {
        reads("#edit-saved", ", saved");
        return LessonReader.read(file);
    }

    private void type(String id, String text) {
        open.click(id);
        Fx.on(() -> {
            ((TextField) open.node(id)).setText(text);
            return true;
        });
    }

    private void refer(String id, String words, String element) {
        Fx.on(() -> {
            TextField field = (TextField) open.node(id);
            field.selectRange(
                    field.getText().indexOf(words),
                    field.getText().indexOf(words) + words.length());
            return true;
        });
        open.click(Fx.on(() -> (DrawingView) open.node("#edit-stage")), element);
    }

    private Path share(String item, String name) {
        Path to = home.resolve(name);
        open.means(to);
        open.click("#edit-share");
        open.click("#share-" + item);
        Await.until(name, () -> open.window().notifications().shown().startsWith("Saved: " + to));
        return to;
    }

    @Test
    void fourStepsAreRecordedWordedPlayedAndShared() throws IOException {
        open.click("#new-cluster-orders");
        until(
                "orders",
                now ->
                        now.hasMembers("kitchen")
                                && now.group("kitchen").members().size() == 2
                                && now.partition("orders", 2).highWatermark() > 0);
        open.click(open.window().stage(), "kill-2");
        until("a failover", now -> now.partition("orders", 1).leader() == 3);
        open.click(open.window().stage(), "restart-2");
        until("all in sync", now -> now.underReplicated() == 0);
        open.click(open.window().stage(), "crash-cook2");
        until("one cook", now -> now.group("kitchen").members().size() == 1);
        open.choose("time-save-deeds");
        reads("#edit-verdict", "Plays");
        assertThat(saved().steps()).isEqualTo(4);
        assertThat(saved().allSteps().getFirst().explanation()).doesNotContain("joined");

        open.click("#edit-step-2");
        type("#edit-explain", SENTENCE);
        refer("#edit-explain", "took over", "took-over-orders-1@3");
        refer("#edit-explain", "Broker", "cell-orders-1@3-0");
        assertThat(Fx.on(() -> ((Label) open.node("#edit-verdict")).getText()))
                .as("texts need no new run")
                .startsWith("Plays");
        open.click("#choose-question");
        open.click("Which broker will lead orders-1?");
        reads("#edit-right", "Broker 3");
        assertThat(saved().allSteps().get(1).guidance().references())
                .extracting(Reference::address)
                .containsExactly("orders-1 0", "took-over: orders-1 on 3");

        play();
        open.click("#to-editor");
        editRecordsAndUseTheList();
        assertThat(ImageIO.read(share("png", "slide.png").toFile()).getWidth()).isEqualTo(2_560);
        for (String kind : List.of("page", "handout")) {
            assertThat(Files.readString(share(kind, kind + ".html")))
                    .contains(
                            "Which broker will lead orders-1?",
                            "[a](shop)",
                            "{held()} &lt;b&gt;&amp;#91;");
        }
    }

    private void play() {
        LessonModel model = open.window().lesson();
        List<String> read = new CopyOnWriteArrayList<>();
        Fx.on(() -> model.explanationProperty().subscribe((_, text) -> read.add(text)));
        open.click("#edit-play");
        Await.until(
                "the end",
                () -> {
                    if (model.questionProperty().get() != null
                            && model.questionProperty().get().waits()) {
                        model.choose(3);
                    }
                    if (model.phaseProperty().get() == LessonModel.Phase.RUNNING) {
                        open.window().layout().view().press();
                    }
                    return model.phaseProperty().get() == LessonModel.Phase.FINISHED;
                });
        assertThat(read).contains(SENTENCE);
        assertThat(Fx.on(() -> model.heldProperty().get()))
                .isEqualTo(LessonReader.read(file).facts().size());
        assertThat(Fx.on(() -> open.window().progress().firstAnswers().getLast().isRight()))
                .isTrue();
    }

    private void editRecordsAndUseTheList() {
        open.click("#edit-step-3");
        type("#edit-records", "1.5");
        open.robot.type(KeyCode.ENTER);
        reads("#edit-records-refusal", "Enter a whole number from 1 to");
        type("#edit-records", "7");
        type("#edit-explain", "All are in sync.");
        reads("#edit-verdict", "Plays");
        Fx.on(() -> {
            ((TextField) open.node("#edit-explain")).selectRange(8, 15);
            return true;
        });
        open.click("#edit-list");
        open.click("In sync");
        open.click("orders-1");
        Lesson.Step step = saved().allSteps().get(2);
        assertThat(step.guidance().references())
                .extracting(Reference::address)
                .containsExactly("isr: orders-1");
        assertThat(step.narration()).endsWith("shop sends 7 records.");
        assertThat(step.actions()).contains(new Action.Send("shop", 7, LessonProducer.AS_PLANNED));
    }

    @Test
    void stepsAreAddedAndDeletedAndAFailingOneIsMarked() throws IOException {
        open.click("#all-lessons");
        open.choose("new-lesson");
        open.click("#edit-record");
        Await.until(
                "the end",
                () -> open.window().notifications().shown().startsWith("The lesson ends here"));
        int dead =
                open.shown().nodes().stream()
                        .filter(each -> !each.isUp())
                        .findFirst()
                        .orElseThrow()
                        .id();
        open.click(open.window().stage(), "restart-" + dead);
        until("all in sync", now -> now.underReplicated() == 0);
        open.click("‹ Add my actions to the lesson");
        reads("#edit-verdict", "Plays: 4 facts");
        assertThat(saved().allSteps().getLast().guidance().trial().hasControls()).isTrue();

        open.click("#edit-step-2");
        open.click("#edit-delete");
        reads("#edit-trouble", "stays as it was");
        open.click("#choose-question");
        open.click("Write my own choices");
        open.click("#right-2");
        reads("#edit-right", "Choice 2");

        saved();
        String theirs =
                Files.readString(file).replace("logEnd(orders-0) == 10", "logEnd(orders-0) == 11");
        Files.writeString(file, theirs);
        type("#edit-narrate", "Mine.");
        open.click("#edit-take-other");
        reads("#edit-verdict", "Step 1.1 fails");
        assertThat(file).hasContent(theirs);
        open.click("#edit-step-1");
        reads("#edit-trouble", "ten orders are stored");
        open.click("#undo");
        reads("#edit-verdict", "Plays");
        assertThat(saved().allSteps().get(1).narration()).isEqualTo("Mine.");
        open.click("#redo");
        reads("#edit-trouble", "ten orders are stored");
        var _ = saved();
        assertThat(file).hasContent(theirs);
    }

    @Test
    void aLessonWithoutFactsIsNotShownAsChecked() {
        open.click("#all-lessons");
        open.choose("new-lesson");
        reads("#edit-verdict", "Plays");
        List<Lesson.Step> steps = saved().allSteps();
        for (int i = 0; i < steps.size(); i++) {
            open.click("#edit-step-" + (i + 1));
            steps.get(i).expectations().forEach(fact -> open.click(fact.text()));
        }
        reads("#edit-verdict", "Not checked: it has no facts");
        assertThat(saved().facts()).isEmpty();
    }
}
