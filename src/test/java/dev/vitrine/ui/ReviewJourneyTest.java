package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.ui.run.Session;

import javafx.scene.control.Labeled;
import javafx.scene.control.Slider;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// *Back* and *Show that again* start no cluster and forget no answer.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class ReviewJourneyTest {
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    private OpenWindow open;
    private LessonModel lesson;
    private LessonStudent student;

    private void start(String id) {
        open = OpenWindow.withLesson(id, LESSONS);
        lesson = open.window().lesson();
        student = new LessonStudent(open, false);
        Await.until("the first step", student::waits);
    }

    @AfterEach
    void closes() {
        open.close();
    }

    @Test
    void studentLooksBackWithTheMouseInTheMiddleOfAQuestion() {
        start("kill-the-leader");
        Session session = open.session();
        playUntil(1, Prompt.CONTINUE);
        long first = Fx.on(this::logEnd);
        playUntil(2, Prompt.CONTINUE);
        long second = Fx.on(this::logEnd);
        ShownQuestion answered = Fx.on(() -> lesson.questionProperty().get());
        List<String> read = Fx.on(() -> List.of(text("#verdict"), text("#sentence")));
        open.click("#main-button");
        Await.until("the next question", () -> isAt(3) && student.waits());
        open.robot.type(KeyCode.DIGIT3);
        Await.until("the typed answer", () -> lesson.selectedProperty().get() != null);
        List<Object> present = Fx.on(this::page);

        open.click("#one-step-back");
        Await.until("the second step", () -> isAt(2) && open.window().travel().shown() != null);
        long stoodAtMs = session.cluster().clock().nowMs();
        Fx.on(() -> {
            assertThat(lesson.questionProperty().get()).isEqualTo(answered);
            assertThat(List.of(text("#verdict"), text("#sentence"))).isEqualTo(read);
            assertThat(logEnd()).isEqualTo(second).isGreaterThan(first);
            assertThat(open.node("#step-1-2").getStyleClass()).contains("v-step-here");
            return true;
        });
        open.click(open.window().layout().stage(), "kill-1");
        showsTheStepAgain(first, second);

        open.click("#one-step-back");
        Await.until("the first step", () -> isAt(1) && logEnd() == first);
        assertThat(Fx.on(() -> open.node("#one-step-back").isDisabled())).isTrue();
        open.click("#main-button");
        Await.until("the second step again", () -> isAt(2) && logEnd() == second);
        open.click("#main-button");
        Await.until("the present", () -> isAt(3) && open.window().travel().shown() == null);

        assertThat(Fx.on(this::page)).isEqualTo(present);
        assertThat(Fx.on(() -> ((TextField) open.node("#number")).getText())).isEqualTo("3");
        assertThat(open.session()).isSameAs(session);
        assertThat(session.cluster().clock().nowMs()).isEqualTo(stoodAtMs);
        assertThat(open.shown().node(1).isUp()).isTrue();
        open.click("#main-button");
        Await.until("the result", () -> lesson.promptProperty().get() == Prompt.CONTINUE);
        assertThat(Fx.on(() -> lesson.questionProperty().get().given())).isEqualTo(3);
    }

    private void showsTheStepAgain(long before, long after) {
        Playback playback = open.window().playback();
        List<Double> shares = new ArrayList<>();
        Fx.on(() -> {
            slider().valueProperty().subscribe((was, now) -> shares.add(now.doubleValue()));
            return true;
        });
        open.click("#show-again");
        Await.until("the result", () -> shares.contains(1.0) && logEnd() == after);
        assertThat(Fx.on(() -> List.copyOf(shares))).startsWith(0.0).isSorted();

        open.click(() -> slider().localToScreen(12, slider().getHeight() / 2));
        Await.until("the beginning", () -> slider().getValue() < 0.1 && logEnd() == before);
        open.click("#step-moment");
        Await.until("the middle", () -> slider().getValue() > 0.4);
        // When the records travel depends on how long the cluster took for the step.
        boolean travels = false;
        for (int percent = 1; percent < 100 && !travels; percent++) {
            double share = percent / 100.0;
            travels =
                    Fx.on(() -> {
                        slider().adjustValue(share);
                        return !playback.renew().transfers().isEmpty();
                    });
        }
        assertThat(travels).as("records on their way at some place of the slider").isTrue();
    }

    @Test
    void lessonGoesOnAsItWasWhereverTheStudentGoesBack() {
        start("first-record");
        Session session = open.session();
        int turns = 0;
        while (Fx.on(() -> lesson.phaseProperty().get()) == Phase.RUNNING) {
            if (!Fx.on(lesson::isAtFirstStep)) {
                goesBackAndReturns();
            }
            turns += Fx.on(() -> lesson.promptProperty().get()) == Prompt.TURN ? 1 : 0;
            student.doOneThing();
            Await.until("the next thing to read", student::waits);
        }
        assertThat(turns).isPositive();
        var ending = Fx.on(() -> lesson.endingProperty().get());
        assertThat(ending.asked()).isPositive();
        if (Fx.on(lesson.trial()::isShown)) {
            goesBackAndReturns();
            open.robot.type(KeyCode.SPACE);
            open.click("#one-step-back");
            Await.until("what to try, again", lesson.trial()::isShown);
            open.robot.type(KeyCode.SPACE);
        } else {
            goesBackAndReturns();
        }
        Await.until("the code", lesson.code()::isShown);
        open.robot.type(KeyCode.SPACE);
        open.robot.type(KeyCode.R);
        Await.until("the replay", () -> open.window().travel().shown() != null);
        assertThat(Fx.on(() -> open.has("#start-again"))).isTrue();
        Await.until("its end", () -> open.window().travel().shown() == null);

        assertThat(Fx.on(() -> lesson.endingProperty().get())).isEqualTo(ending);
        assertThat(open.session()).isSameAs(session);
    }

    private void goesBackAndReturns() {
        List<Object> present = Fx.on(this::page);
        open.click("#one-step-back");
        Await.until("the past", () -> open.window().travel().shown() != null);
        assertThat(Fx.on(this::page)).isNotEqualTo(present);
        assertThat(open.session().cluster().clock().isPaused()).isTrue();
        open.robot.type(KeyCode.SPACE);
        Await.until("the present", () -> open.window().travel().shown() == null);
        assertThat(Fx.on(this::page)).isEqualTo(present);
    }

    @Test
    void stepThatIsStillRunningGoesOnAfterALookBack() {
        start("kill-the-leader");
        playUntil(1, Prompt.CONTINUE);
        student.doOneThing();
        Await.until("the question", () -> isAt(2) && student.waits());
        Fx.on(() -> {
            lesson.choose(1);
            open.window().lessons().continueLesson();
            open.window().lessons().goBack();
            return true;
        });
        Await.until("the past", () -> open.window().travel().shown() != null);
        assertThat(Fx.on(() -> isAt(1))).isTrue();

        open.click("#explore");

        Await.until("the result", () -> isAt(2) && student.waits());
        assertThat(Fx.on(() -> lesson.questionProperty().get().right())).isNotNull();
        assertThat(Fx.on(() -> open.window().travel().shown())).isNull();
    }

    @Test
    void stepThatWasSkippedIsPlayedOnAnotherCluster() {
        start("first-record");
        open.click("#step-1-2");
        Await.until("the second step", () -> isAt(2) && student.waits());
        Session session = open.session();

        open.click("#one-step-back");

        Await.until("the first step", () -> isAt(1) && student.waits());
        assertThat(open.session()).isNotSameAs(session);
    }

    private void playUntil(int step, Prompt prompt) {
        while (!Fx.on(() -> isAt(step) && lesson.promptProperty().get() == prompt)) {
            student.doOneThing();
            Await.until("the next thing to read", student::waits);
        }
    }

    private boolean isAt(int step) {
        return lesson.chapterProperty().get() == 1 && lesson.stepProperty().get() == step;
    }

    private List<Object> page() {
        return Arrays.asList(
                lesson.phaseProperty().get(),
                List.copyOf(lesson.chapters()),
                lesson.stepProperty().get(),
                lesson.narrationProperty().get(),
                lesson.explanationProperty().get(),
                lesson.promptProperty().get(),
                lesson.turnProperty().get(),
                lesson.questionProperty().get(),
                lesson.selectedProperty().get(),
                lesson.termsProperty().get(),
                lesson.nextProperty().get(),
                lesson.references().allProperty().get(),
                List.copyOf(lesson.checks()));
    }

    private long logEnd() {
        PartitionView orders = open.window().shown().partition("orders", 0);
        return orders.log(orders.leader()).logEndOffset();
    }

    private Slider slider() {
        return (Slider) open.node("#step-moment");
    }

    private String text(String id) {
        return ((Labeled) open.window().layout().view().lookup(id)).getText();
    }
}
