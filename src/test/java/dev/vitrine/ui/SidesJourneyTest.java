package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.model.Forms;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;

/// A student acts on two clusters at once and looks back at both, in a lesson and in free play.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class SidesJourneyTest {
    private static final String WAITS =
            "Records that shop believes stored: 2 on the left, 4 on the right";
    private static final String LOST = "Lost records of shop: 0 on the left, 2 on the right";

    private OpenWindow open;
    private LessonModel lesson;
    private DrawingView stage;

    @AfterEach
    void closes() {
        open.close();
    }

    @Test
    void oneClickReachesBothClustersAndTheStripSaysWhatDiffers() {
        open =
                OpenWindow.withLesson(
                        "acks-side-by-side",
                        new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH));
        lesson = open.window().lesson();
        stage = open.window().layout().stage();
        playUntil(3, Prompt.TURN);
        Await.until(
                "the first difference",
                () -> text("differs-0").equals(WAITS) && !text("parting").isEmpty());

        open.click(stage, "right-kill-3");
        Await.until("the result", () -> isAt(3, Prompt.CONTINUE));
        Await.until("the lost orders", () -> text("differs-0").equals(LOST));
        assertThat(Fx.on(() -> stage.drawing().elements()))
                .extracting(DrawnElement::id)
                .contains("restart-3", "right-restart-3");

        open.click("#one-step-back");
        Await.until(
                "both clusters in the step before",
                () -> text("differs-0").equals(WAITS) && !text("right-kill-3").isEmpty());
        open.click("#main-button");
        Await.until("the present", () -> text("differs-0").equals(LOST));
    }

    @Test
    void freePlayContinuesOnTwoClustersAndThenOnOne() {
        open = OpenWindow.withOrders();
        stage = open.window().stage();
        open.session().start(new Forms.Producer("shop", "orders", "all", 0, "", 100));
        open.session().send("shop", 2);
        Await.until("two orders", () -> orders() == 2);

        open.choose("time-sides");
        open.click("#sides-form-submit");
        awaitRun(2);
        String same = "Records that shop believes stored: 2 on the left, 2 on the right";
        Await.until("the orders in both", () -> text("same-0").equals(same));
        assertThat(Fx.on(() -> text("parting"))).isEmpty();
        long sameMs = open.shown().atMs();

        int leader = open.partition("orders", 0).leader();
        open.session().apply(Fault.parse("hold FETCH " + (leader % 3 + 1) + "->" + leader));
        open.session().apply(Fault.parse("hold FETCH " + ((leader + 1) % 3 + 1) + "->" + leader));
        open.session().send("shop", 2);
        Await.until(
                "the difference",
                () -> text("differs-0").equals(WAITS) && !text("parting").isEmpty());

        Fx.on(() -> {
            open.window().travel().goTo(sameMs);
            return true;
        });
        Await.until("the past of both", () -> text("same-0").equals(same));

        open.click("#sides-one");
        awaitRun(3);
        Await.until("the orders of then", () -> orders() == 2);
        assertThat(Fx.on(() -> open.hasElement("right-broker-1"))).isFalse();
    }

    private long orders() {
        PartitionView shown = open.window().shown().partition("orders", 0);
        return shown == null ? 0 : shown.logEnd();
    }

    /// Waits until a run has repeated the actions. All earlier runs must be kept.
    private void awaitRun(int number) {
        Await.until(
                "run " + number,
                () ->
                        open.window().travel().branches().runs().size() == number
                                && open.window().session() != null
                                && !open.session().isReplaying());
    }

    private String text(String id) {
        DrawnElement element = stage.drawing().element(id);
        return element == null ? "" : element.text();
    }

    private boolean isAt(int step, Prompt prompt) {
        return lesson.stepProperty().get() == step && lesson.promptProperty().get() == prompt;
    }

    private void playUntil(int step, Prompt prompt) {
        LessonStudent student = new LessonStudent(open, false);
        Await.until("the first step", student::waits);
        while (!Fx.on(() -> isAt(step, prompt))) {
            assertThat(Fx.on(() -> lesson.stepProperty().get())).isLessThanOrEqualTo(step);
            student.doOneThing();
            Await.until("the next thing to read", student::waits);
        }
    }
}
