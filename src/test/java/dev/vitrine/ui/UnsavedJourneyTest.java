package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Released;
import dev.vitrine.Sweep;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.run.saved.ClusterFile;
import dev.vitrine.run.saved.KeptCluster;
import dev.vitrine.run.saved.KeptClusters;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.model.Forms;

import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.stage.Window;
import javafx.stage.WindowEvent;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Work that cannot be written gets one notice with the cause, and the window asks before it
/// closes. A file in the place of a folder stands for a full disk: it stops every user on every
/// system.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class UnsavedJourneyTest {
    @TempDir Path home;
    private Path settings;
    private Path other;
    private OpenWindow open;

    @BeforeEach
    void makeFolders() throws IOException {
        settings = home.resolve("settings");
        other = Files.createDirectory(home.resolve("other"));
    }

    @AfterEach
    void close() {
        open.close();
    }

    private WindowPreferences preferences() {
        return WindowPreferences.in(settings.resolve("window.properties"));
    }

    private void openCourse(WindowPreferences preferences) throws IOException {
        StartOptions welcome = StartOptions.ofWelcome().onPort(0);
        open = OpenWindow.with(welcome, preferences, QuickCourse.in(home.resolve("course")));
        Fx.on(() -> {
            open.window().course().show();
            return true;
        });
    }

    /// @return whether the window is still open
    private boolean requestClose() {
        return Fx.on(() -> {
            Window window = open.window().scene().getWindow();
            window.fireEvent(new WindowEvent(window, WindowEvent.WINDOW_CLOSE_REQUEST));
            return window.isShowing();
        });
    }

    private void awaitNotice(String words) {
        Await.until(
                "a notice with " + words,
                () ->
                        open.has("#unsaved")
                                && ((Label) open.node("#unsaved-causes"))
                                        .getText()
                                        .contains(words));
    }

    private void saveElsewhereAndClose() {
        assertThat(requestClose()).as("the window asks first").isTrue();
        open.means(other);
        open.click("#unsaved-question-elsewhere");
        Await.until("the end", () -> !open.window().scene().getWindow().isShowing());
    }

    private void answerAQuestion() {
        open.click("#lesson-lesson-1");
        LessonModel model = open.window().lesson();
        Await.until(
                "the answer",
                () -> {
                    if (model.questionProperty().get() != null) {
                        model.choose(model.questionProperty().get().choices().getFirst().value());
                    }
                    open.window().lessons().continueLesson();
                    return model.phaseProperty().get() == LessonModel.Phase.FINISHED;
                });
    }

    @Test
    void answersAreSavedWhenTheDiskWorksAgain() throws IOException {
        Files.createFile(settings);
        openCourse(preferences());
        awaitNotice("Cannot write to " + settings);
        open.click("#unsaved-close");
        answerAQuestion();
        assertThat(Fx.on(() -> open.has("#unsaved"))).as("the same notice again").isFalse();
        assertThat(requestClose()).as("the window asks first").isTrue();
        open.click("#unsaved-question-keep");

        Files.delete(settings);

        assertThat(requestClose()).isFalse();
        assertThat(preferences().work().answers()).hasSize(1);
        assertThat(preferences().work().progress("lesson-1").done()).isTrue();
    }

    @Test
    void answersGoToAnotherFolder() throws IOException {
        Files.createFile(settings);
        openCourse(preferences());
        open.click("#unsaved-close");
        answerAQuestion();

        saveElsewhereAndClose();

        assertThat(AnswerSheet.read(other.resolve("answers-unsaved-1.json")).finished())
                .containsExactly("lesson-1");
        assertThat(
                        WindowPreferences.in(other.resolve("window-unsaved-1.properties"))
                                .work()
                                .answers())
                .hasSize(1);
    }

    @Test
    void anEditedLessonGoesToAnotherFolder() throws IOException {
        Path file = QuickCourse.copy("lesson", home.resolve("mine/own.json"));
        WindowPreferences preferences = WindowPreferences.none();
        preferences.ownLesson(file);
        openCourse(preferences);
        open.click("#more-own");
        open.click("#edit-lesson");
        Await.until("the editor", () -> open.has("#edit-narrate"));
        Files.delete(file);
        Files.delete(file.getParent());
        Files.createFile(file.getParent());

        open.click("#edit-narrate");
        Fx.on(() -> {
            ((TextField) open.node("#edit-narrate")).setText("A new sentence.");
            return true;
        });
        awaitNotice("Cannot write to " + file);
        saveElsewhereAndClose();

        assertThat(
                        LessonReader.read(other.resolve("own-unsaved-1.json"))
                                .allSteps()
                                .getFirst()
                                .narration())
                .isEqualTo("A new sentence.");
    }

    @Test
    void aKeptClusterIsStoredWhenTheDiskWorksAgain() throws IOException {
        open = OpenWindow.asAtFirst(preferences());
        KeptCluster kept = open.session().kept().orElseThrow();
        Path plan = kept.folder().resolve("vitrine-cluster.json");
        open.session().create(new Forms.Topic("orders", 1, 3, 2));
        synchronized (kept) {
            Files.delete(plan);
            Files.createDirectory(plan);
        }
        open.session().perform(new Action.StartProducer(ProducerPlan.of("shop", "orders")));
        awaitNotice("Cannot write to " + kept.folder());
        assertThat(requestClose()).as("the window asks first").isTrue();
        open.click("#unsaved-question-keep");

        Files.delete(plan);

        assertThat(requestClose()).isFalse();
        assertThat(kept.plan().actions()).anyMatch(Action.StartProducer.class::isInstance);
    }

    @Test
    void aSavedClusterOpensAlthoughNoMoreClustersAreKept() throws IOException {
        Path saved = Released.file("f9d43900/shop.vitrine-cluster");
        KeptClusters all = new KeptClusters(settings.resolve("clusters"));
        for (int i = 0; i < KeptClusters.CLUSTERS_MAX; i++) {
            ClusterFile.open(saved, all);
        }
        open = OpenWindow.asAtFirst(preferences());
        open.means(saved);

        open.choose("open");

        Await.until(
                "its topics",
                () ->
                        !open.window().shown().partitionsOfUsers().isEmpty()
                                || open.hadNotice("at most"));
        assertThat(open.shown().partitionsOfUsers()).isNotEmpty();
        assertThat(all.list()).hasSize(KeptClusters.CLUSTERS_MAX);
        open.session().awaitReady();
        open.session().create(new Forms.Topic("more", 1, 1, 1));
        awaitNotice("Vitrine keeps at most 20 clusters");
        saveElsewhereAndClose();
        Path copy =
                ClusterFile.open(
                        other.resolve("cluster-unsaved-1.vitrine-cluster"),
                        new KeptClusters(other));
        assertThat(copy.resolve("data")).isDirectoryRecursivelyContaining("glob:**more-0");
    }
}
