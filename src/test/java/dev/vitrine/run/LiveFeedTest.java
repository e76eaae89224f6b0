package dev.vitrine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.UnexpectedErrors;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

@Timeout(60)
final class LiveFeedTest {
    private final EventHub hub = new EventHub();
    private final Recording recording = new Recording();
    private final LiveFeed feed = LiveFeed.start(hub, recording);
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private volatile long nowMs;

    @AfterEach
    void close() {
        feed.close();
        released.complete(null);
        recording.close();
    }

    /// Stops the feed's thread at the beginning of a round, where it reads the clock.
    private void holdTheFolds() {
        Thread test = Thread.currentThread();
        CompletableFuture<Void> held = new CompletableFuture<>();
        feed.follow(() -> {
            if (!Thread.currentThread().equals(test)) {
                held.complete(null);
                released.join();
            }
            return nowMs;
        });
        held.join();
    }

    private Snapshot folded() {
        CompletableFuture<Void> folded = feed.folded();
        released.complete(null);
        folded.join();
        return feed.newest().snapshot();
    }

    private static Event started(int node) {
        return new Event.NodeStarted(node, 0, true, true, 0, 0, "");
    }

    private static Event request(int fromNode) {
        return new Event.RequestReceived(1, 0, 7, fromNode, "app", "Fetch", 9, 1, 1, "", Map.of());
    }

    @Test
    void aSnapshotHasAllEarlierEventsAndTheRecordingHasItsEvents() {
        hub.publish(started(1));
        assertThat(folded().isUp(1)).isTrue();
        hub.publish(request(2));

        assertThat(folded().counters().events()).isEqualTo(2);
        assertThat(recording.size()).isEqualTo(2);
        assertThat(feed.newest().changes()).as("without requests between nodes").isEqualTo(1);
    }

    @Test
    void aMarkIsExactAndDoesNotWaitForTheFolds() {
        holdTheFolds();
        hub.publish(started(1));
        hub.publish(started(2));

        feed.record();

        assertThat(recording.size()).isEqualTo(2);
        assertThat(feed.newest().snapshot().nodes()).isEmpty();
        assertThat(feed.folded()).isNotDone();
        hub.publish(started(3));
        assertThat(folded().nodes()).hasSize(3);
        assertThat(recording.size()).isEqualTo(3);
    }

    @Test
    void theTimeWaitsForTheFolds() {
        holdTheFolds();
        nowMs = 100;
        assertThat(feed.timeOf(feed.newest())).isEqualTo(100);
        nowMs = 60_000;
        assertThat(feed.timeOf(feed.newest())).isEqualTo(LiveFeed.AHEAD_MS_MAX);

        var _ = folded();

        assertThat(feed.timeOf(feed.newest())).isEqualTo(60_000);
    }

    @Test
    void anOldStateIsBehind() {
        long minuteAgo = System.nanoTime() - 60_000_000_000L;
        long inAMinute = System.nanoTime() + 60_000_000_000L;
        assertThat(new LiveFeed.State(Snapshot.EMPTY, 0, null, 0, minuteAgo).behindMs())
                .isGreaterThanOrEqualTo(60_000);
        assertThat(new LiveFeed.State(Snapshot.EMPTY, 0, null, 0, inAMinute).behindMs()).isZero();
    }

    @Test
    void tooManyRequestsAreSampledButAKillIsKept() {
        holdTheFolds();
        hub.publish(started(1));
        for (int i = 0; i < 2 * LiveFeed.EVENTS_MAX; i++) {
            hub.publish(request(2));
        }
        hub.publish(new Event.NodeEnded(1, 0, Event.Ending.KILLED, ""));

        Snapshot now = folded();

        assertThat(now.isUp(1)).isFalse();
        assertThat(now.counters().events()).isEqualTo(LiveFeed.EVENTS_MAX + 1);
        assertThat(now.sampled()).isTrue();
        assertThat(recording.at(recording.size()).sampled()).isTrue();
    }

    @Test
    void slowRoundsLowerTheDetailAndQuickRoundsRestoreIt() {
        int all = LiveFeed.EVENTS_MAX;
        assertThat(LiveFeed.capacityAfter(all, all, LiveFeed.SLOW_ROUND_MS)).isEqualTo(all);
        assertThat(LiveFeed.capacityAfter(all, 40_000, 1_000)).isEqualTo(4_000);
        assertThat(LiveFeed.capacityAfter(4_000, 6_000, 200)).isEqualTo(3_000);
        assertThat(LiveFeed.capacityAfter(all, 10, 9_000)).isEqualTo(LiveFeed.EVENTS_MIN);

        int capacity = LiveFeed.EVENTS_MIN;
        for (int round = 0; round < 100; round++) {
            capacity = LiveFeed.capacityAfter(capacity, 10, 1);
        }
        assertThat(capacity).isEqualTo(all);
    }

    @Test
    void aLostSubscriptionIsReportedAndNobodyWaitsForIt() {
        UnexpectedErrors.expect("Too many events came at once");
        holdTheFolds();
        Event kept = started(1);
        for (int i = 0; i <= Subscription.BACKLOG_FACTOR * LiveFeed.EVENTS_MAX; i++) {
            hub.publish(kept);
        }

        assertThat(folded().nodes()).isEmpty();
        assertThat(feed.folded()).isDone();
    }
}
