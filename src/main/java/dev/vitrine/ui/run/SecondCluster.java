package dev.vitrine.ui.run;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.details.logs.ShownLogs;
import dev.vitrine.picture.details.logs.StageRecords;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.playback.Source;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.run.LiveFeed;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.RunData;
import dev.vitrine.ui.common.Commands;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Records the second cluster of a run, and reads it at the moment of the playback's frame. On the
/// JavaFX thread.
public final class SecondCluster {
    private final Recording recording = new Recording();
    private final Playback playback;
    private final Commands commands;
    private final LiveFeed feed;
    private final StageRecords records;

    /// Null while the cluster starts.
    private @Nullable LiveRun run;

    SecondCluster(EventHub hub, Playback playback, Commands commands) {
        this.playback = playback;
        this.commands = commands;
        feed = LiveFeed.start(hub, recording);
        records =
                new StageRecords(
                        new ShownLogs(
                                () -> recorded().filter(_ -> playback.isPast()).or(this::present),
                                () -> recorded().or(this::present),
                                commands::ask),
                        System::nanoTime);
    }

    /// Call it before any client starts, so that the recording has the whole ledger.
    public void follow(LiveRun started) {
        run = started;
        started.cluster().captureBytes(recording::add);
        started.workload().journal(recording::add);
        feed.follow(started.cluster().clock());
    }

    private Optional<RunData> recorded() {
        return Optional.ofNullable(playback.frame().right()).map(it -> it.moment().recorded());
    }

    private Optional<RunData> present() {
        return Optional.ofNullable(run).map(LiveRun::latest);
    }

    Source source() {
        return new Source(
                recording,
                commands::ask,
                (consumer, count) ->
                        present().map(data -> data.readsSince(consumer, count)).orElse(List.of()));
    }

    /// The records of the shown moment.
    public RecordContents records() {
        return records;
    }

    /// As [RunData#received].
    public List<ReceivedRecord> received(String consumer, long count, int recordsMax) {
        return present().map(data -> data.received(consumer, count, recordsMax)).orElse(List.of());
    }

    /// The present state.
    public Snapshot now() {
        return feed.newest().snapshot();
    }

    /// Completes when [#now] has all events so far.
    CompletableFuture<Void> folded() {
        return feed.folded();
    }

    /// The number of events so far; empty when the recording is full.
    Optional<Long> mark() {
        feed.record();
        return recording.isFull() ? Optional.empty() : Optional.of(recording.size());
    }

    void stop() {
        feed.close();
    }

    Recording recording() {
        return recording;
    }
}
