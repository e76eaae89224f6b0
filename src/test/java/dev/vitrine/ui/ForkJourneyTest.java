package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.ui.panel.TimeBar;
import dev.vitrine.ui.run.Session;

import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/// A person kills a broker, looks back to when it lived, goes on from there and kills another; the
/// first story stays to be looked at.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class ForkJourneyTest {
    private OpenWindow open;

    @Test
    void aRunIsForkedBeforeAKillAndBothStoriesStay() {
        try (OpenWindow opened = OpenWindow.ofThreeBrokers()) {
            open = opened;
            open.addOrdersAndAProducer();
            Await.until("records flow", () -> records(shown()) > 20);
            Snapshot then = open.shown();
            String clock =
                    Fx.on(() ->
                            NumberFormats.minutes(
                                    then.atMs() - open.window().travel().recording().firstMs(), 0));
            kill(2);
            Await.until("others lead", () -> isLedBut(2));
            assertThat(runs()).containsExactly("Run 1");

            forkAt(then.atMs(), () -> open.click("#time-fork"));

            Session second = open.session();
            assertThat(notice()).startsWith("Run 2 continues from " + clock + " of run 1.");
            assertThat(shown().node(2).isUp()).isTrue();
            assertThat(records(shown())).isGreaterThanOrEqualTo(records(then));
            for (PartitionView view : then.topic("orders").partitions()) {
                assertThat(open.partition("orders", view.id().partition()).leader())
                        .isEqualTo(view.leader());
            }
            long now = records(shown());
            Await.until("the producer goes on", () -> records(shown()) > now + 10);

            kill(3);
            Await.until("others lead", () -> isLedBut(3) && shown().node(2).isUp());

            markTheFirstRecord();
            open.choose("time-run-1");
            Await.until(
                    "the first story",
                    () -> state().equals("PAST") && isLedBut(2) && !shown().node(2).isUp());
            assertThat(shown().node(3).isUp()).isTrue();
            assertThat(Fx.on(() -> open.window().model().marksProperty().get()))
                    .as("records of the other run")
                    .isEqualTo(RecordHighlight.NONE);
            assertThat(open.session()).isSameAs(second);
            assertThat(marks()).containsExactly("Run 2 was forked here.");
            open.click("#time-live");
            Await.until(
                    "the second story",
                    () -> state().equals("LIVE") && isLedBut(3) && !shown().node(3).isUp());
            assertThat(marks()).hasSize(1);
            assertThat(marks().getFirst())
                    .startsWith("Up to here, this run replayed run 1 until " + clock + ".");
        }
    }

    @Test
    void aLessonIsForkedAtAStep() {
        try (OpenWindow opened = OpenWindow.ofThreeBrokers()) {
            open = opened;
            LessonModel lesson = open.window().lesson();
            open.startLesson("kill-the-leader");
            Await.until("the first sentence", () -> lesson.promptProperty().get() == Prompt.SHOW);
            open.click("#main-button");
            Await.until(
                    "the first step is over",
                    () -> lesson.promptProperty().get() == Prompt.CONTINUE);
            String first = Fx.on(() -> lesson.narrationProperty().get());
            long thenMs = open.shown().atMs();
            open.click("#main-button");
            Await.until("a question", () -> lesson.questionProperty().get() != null);

            forkAt(
                    thenMs,
                    () -> {
                        Fx.on(() -> {
                            open.window().stage().requestFocus();
                            return 0;
                        });
                        open.robot.type(KeyCode.G);
                    });

            Await.until(
                    "the first step is over again",
                    () ->
                            lesson.promptProperty().get() == Prompt.CONTINUE
                                    && lesson.narrationProperty().get().equals(first)
                                    && records(shown()) == 3);
            open.click("#main-button");
            Await.until("the question", () -> lesson.questionProperty().get() != null);
        }
    }

    private void markTheFirstRecord() {
        Map<TopicPartition, List<Range>> first =
                Map.of(new TopicPartition("orders", 0), List.of(new Range(0, 1)));
        Fx.on(() -> {
            open.window()
                    .model()
                    .marksProperty()
                    .set(new RecordHighlight("1 consumed", false, first));
            return 0;
        });
    }

    private void forkAt(long ms, Runnable fork) {
        Session before = open.session();
        Fx.on(() -> {
            open.window().travel().goTo(ms);
            return 0;
        });
        Await.until("the past", () -> state().equals("PAST") && shown().atMs() <= ms);
        fork.run();
        // A fast replay may end before anybody reads what takes so long.
        Await.until(
                "what takes so long",
                () ->
                        notice().startsWith("Replaying run 1 up to ")
                                || notice().startsWith("Run 2"));
        Await.until(
                "another cluster has come as far",
                () -> {
                    Session now = open.window().session();
                    return now != null
                            && now != before
                            && !now.isReplaying()
                            && notice().startsWith("Run 2");
                });
    }

    private Snapshot shown() {
        return open.window().shown();
    }

    private String notice() {
        return open.window().notifications().shown();
    }

    private void kill(int node) {
        open.clickBroker(node);
        open.robot.type(KeyCode.K);
        Await.until("it is dead", () -> !shown().node(node).isUp());
    }

    /// False while the window reads the first moment of another run, and shows no cluster.
    private boolean isLedBut(int node) {
        Snapshot.TopicView orders = shown().topic("orders");
        return orders != null
                && orders.partitions().stream()
                        .allMatch(view -> !view.isOffline() && view.leader() != node);
    }

    private static long records(Snapshot snapshot) {
        return snapshot.topic("orders").partitions().stream()
                .mapToLong(PartitionView::highWatermark)
                .sum();
    }

    private List<String> runs() {
        return Fx.on(() ->
                open.window().travel().branches().runs().stream().map(TimeBar.Run::text).toList());
    }

    private List<String> marks() {
        return Fx.on(() ->
                open.window().scene().getRoot().lookupAll(".v-time-fork").stream()
                        .map(Node::getAccessibleText)
                        .toList());
    }

    private String state() {
        return ((Labeled) scene("#time-state")).getText();
    }

    private Node scene(String id) {
        return Objects.requireNonNull(open.window().scene().lookup(id), id);
    }
}
