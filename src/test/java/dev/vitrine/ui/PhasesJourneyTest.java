package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.ui.common.WindowPreferences;

import javafx.scene.control.Labeled;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;

/// A student watches episodes in free play, and uses the row of phases.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class PhasesJourneyTest {

    private static OpenWindow shopAndKitchen(WindowPreferences preferences) {
        preferences.size(1_366, 768);
        OpenWindow open = OpenWindow.asAtFirst(preferences);
        open.click("#new-cluster-orders");
        Await.until("a commit", () -> open.hasElement("bar-committed-orders-2-kitchen"));
        return open;
    }

    private static void awaitSentence(OpenWindow open, String part) {
        Await.until(
                "the sentence " + part,
                () -> ((Labeled) open.node("#news-text")).getText().contains(part));
    }

    @Test
    void aPhaseIsShownAgainAndSkipped() {
        try (OpenWindow open = shopAndKitchen(WindowPreferences.none())) {
            Playback player = open.window().playback();
            assertThat(Fx.on(player::frame).phases()).as("the rebalance of the start").isNull();

            open.click(open.window().stage(), "kill-1");
            awaitSentence(open, "Broker 1 is dead, so nobody can write or read orders-0.");
            Await.until(
                    "the cluster's failover",
                    () -> open.window().model().snapshot().partition("orders", 0).leader() == 2);
            open.click("#phases-skip");
            awaitSentence(open, "Only 2 of 3 replicas");

            open.click("#phases-1");
            awaitSentence(open, "Broker 1 is dead");
            open.click("#phases-pause");
            Await.until(
                    "the moment before the election",
                    () ->
                            player.frame().phases().isPaused()
                                    && open.window()
                                                    .model()
                                                    .moment()
                                                    .partition("orders", 0)
                                                    .leader()
                                            == 1);
            assertThat(Fx.on(() -> open.node("#phases-1").getAccessibleText()))
                    .matches("Phase 1 of \\d: The leader dies");

            open.click("#phases-skip");
            Await.until(
                    "the present",
                    () -> open.window().model().moment().partition("orders", 0).leader() == 2);
        }
    }

    @Test
    void anotherActionEndsTheSlowMotionAndTheNextFailoverIsQuick() {
        try (OpenWindow open = shopAndKitchen(WindowPreferences.none())) {
            Playback player = open.window().playback();
            open.click(open.window().stage(), "kill-1");
            awaitSentence(open, "The controller waits for a heartbeat from broker 1.");

            open.click(open.window().stage(), "restart-1");
            awaitSentence(open, "Broker 1 is back");
            open.click("#phases-skip");
            awaitSentence(open, "in sync again");
            open.click(open.window().stage(), "kill-3");

            awaitSentence(open, "Broker 3 is dead, so the controller must choose a new leader");
            assertThat(Fx.on(player::frame).phases().isSlow()).isFalse();
        }
    }

    @Test
    void aRecordingPlaysItsEpisodes() {
        try (OpenWindow open = OpenWindow.asAtFirst(WindowPreferences.none())) {
            Recording recording =
                    RecordingFile.open(Path.of("src/test/resources/released/de1588d1/run.vitrine"));
            Fx.on(() -> {
                open.window().showRecording(recording);
                open.window().travel().goTo(recording.firstMs() + 9_000);
                return true;
            });
            Await.until(
                    "the calm cluster",
                    () ->
                            open.hasElement("kill-2")
                                    && open.window().travel().shown().ms()
                                            < recording.firstMs() + 9_500);

            Fx.on(() -> {
                open.window().playback().setPlaying(true);
                return true;
            });

            awaitSentence(open, "Broker 2 is dead");
            awaitSentence(open, "The controller makes broker 3 the leader of orders-1.");
        }
    }
}
