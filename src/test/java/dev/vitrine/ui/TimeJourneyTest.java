package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.ui.run.Session;

import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.Slider;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/// A person stops the time, steps, runs to the next Produce, looks back, and keeps the run in a
/// file.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class TimeJourneyTest {
    private OpenWindow open;

    @Test
    void timeStandsStillAndStepsAndTheRunIsLookedBackAtAndKept(@TempDir Path folder)
            throws Exception {
        try (OpenWindow opened = OpenWindow.ofThreeBrokers()) {
            open = opened;
            open.addOrdersAndAProducer();
            Await.until("records flow", () -> appended() > 20);
            assertThat(Fx.on(this::state)).isEqualTo("LIVE");
            stopsAndSteps();
            runsToTheNextProduce();
            slowsDown();
            long end = looksBack();
            keepsTheRun(folder, end);
        }
    }

    private void stopsAndSteps() {
        focusStage();
        open.robot.type(KeyCode.SPACE);
        Await.until("it stands still", () -> state().equals("PAUSED"));
        assertThat(clock().isPaused()).isTrue();
        long events = events();
        open.robot.write(".");
        Await.until("one thing happens", () -> events() > events);
    }

    private void runsToTheNextProduce() {
        long before = appended();
        int actions = deeds();
        open.choose("time-to-produce");
        Await.until(
                "it went on, and stands still again",
                () -> deeds() > actions && clock().isPaused() && state().equals("PAUSED"));
        focusStage();
        open.robot.type(KeyCode.SPACE);
        Await.until("it goes on", () -> state().equals("LIVE") && appended() > before + 10);
    }

    private void slowsDown() {
        open.choose("time-pace-10");
        Await.until("the bar says so", () -> text("#time-pace").equals("1/10 speed"));
        assertThat(clock().slowdown()).isEqualTo(10);
        open.choose("time-pace-1");
        Await.until("as fast as the wall's", () -> text("#time-pace").equals("Normal speed"));
    }

    /// @return when the run is, at its end
    private long looksBack() {
        long now = appended();
        Fx.on(() -> {
            ((Slider) scene("#time-slider")).setValue(0.3);
            return 0;
        });
        Await.until("the past", () -> state().equals("PAST") && appended() < now);
        focusStage();
        open.robot.type(KeyCode.DIGIT1, KeyCode.K);
        Await.until(
                "it says that the past does not change",
                () -> open.window().notifications().shown().startsWith("This is the past"));
        assertThat(open.session().cluster().nodes())
                .allMatch(node -> node.state() == NodeStatus.State.RUNNING);
        open.robot.press(KeyCode.SHIFT).type(KeyCode.RIGHT).release(KeyCode.SHIFT);
        open.click("#time-live");
        Await.until("what is now", () -> state().equals("LIVE") && appended() >= now);
        return appended();
    }

    private void keepsTheRun(Path folder, long end) throws Exception {
        Path run = folder.resolve("run.vitrine");
        Path lines = folder.resolve("run.jsonl");
        open.means(lines);
        open.choose("time-events");
        Await.until("the events are written", () -> said().equals("Saved: " + lines));
        List<String> written = Files.readAllLines(lines);
        assertThat(written.size()).isGreaterThan(100);
        assertThat(written).allMatch(line -> line.startsWith("{\"type\":\""));
        open.means(run);
        open.choose("time-save");
        Await.until("the run is written", () -> said().equals("Saved: " + run));
        open.choose("open");
        open.agreeToDiscard();
        Await.until("it is open", () -> said().equals("Opened: " + run));
        Await.until("its end is shown", () -> state().equals("PAST") && appended() >= end);
        assertThat(Fx.on(() -> open.window().session())).isNull();
        open.robot.type(KeyCode.DIGIT1, KeyCode.K);
        Await.until("nothing can be done to it", () -> said().startsWith("This is a recorded run"));
    }

    @Test
    void anotherClusterBeginsWithTheTimingsOfProduction() {
        try (OpenWindow opened = OpenWindow.withOrders()) {
            open = opened;
            Session before = open.session();
            assertThat(before.run().timings()).isEqualTo(TimingPreset.CLASSROOM);
            open.click("#timings");
            Await.until("the table", () -> open.has("#timings-sheet"));
            open.click("#timings-production");
            assertThat(open.session()).as("the cluster with the user's topic").isSameAs(before);
            open.agreeToDiscard();
            Await.until(
                    "another cluster",
                    () -> open.window().session() != null && open.window().session() != before);
            assertThat(open.has("#timings-sheet")).isFalse();
            assertThat(open.session().run().timings()).isEqualTo(TimingPreset.PRODUCTION);
        }
    }

    private String said() {
        return open.window().notifications().shown();
    }

    private void focusStage() {
        Fx.on(() -> {
            open.window().stage().requestFocus();
            return 0;
        });
    }

    private DilatableClock clock() {
        return open.session().cluster().clock();
    }

    /// Each is written down when it has begun.
    private int deeds() {
        return open.session().run().executor().actionLog().until(Long.MAX_VALUE).size();
    }

    private long appended() {
        return open.window().model().snapshot().counters().recordsAppended();
    }

    private long events() {
        return open.window().model().snapshot().counters().events();
    }

    private String state() {
        return text("#time-state");
    }

    private String text(String id) {
        return ((Labeled) scene(id)).getText();
    }

    private Node scene(String id) {
        return Objects.requireNonNull(open.window().scene().lookup(id), id);
    }
}
