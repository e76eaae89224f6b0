package dev.vitrine.ui.run;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.playback.Source;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.run.Run;
import dev.vitrine.run.RunData;
import dev.vitrine.run.RunSpan;
import dev.vitrine.run.WatchedRun;
import dev.vitrine.ui.common.Commands;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Gives the playback the run to show: the current one, an earlier branch of a fork, or a file. It
/// reads the data of the shown moment for the panels. All methods are for the JavaFX thread.
public final class TimeTravel implements AutoCloseable {
    private final Commands commands;
    private final Runnable onAnotherRun;
    private final Branches branches;
    private final Playback playback;

    /// The current run; null while its cluster starts.
    private @Nullable Run run;

    /// @param onAnotherRun called when the playback has opened another run
    TimeTravel(Commands commands, Runnable onAnotherRun) {
        this.commands = commands;
        this.onAnotherRun = onAnotherRun;
        this.branches = new Branches(ended -> commands.run(ended::close));
        this.playback = new Playback(source());
    }

    private Source source() {
        boolean isLive = !isOver() && branches.shown() == branches.running();
        return new Source(recording(), commands::ask, isLive ? this::readsSince : null);
    }

    private List<ReadRun> readsSince(String consumer, long count) {
        return run == null ? List.of() : run.latest().readsSince(consumer, count);
    }

    /// Starts another run.
    ///
    /// @param origin the fork that starts this run; null for none
    void begin(Branch.@Nullable Origin origin) {
        branches.begin(new Recording(), origin);
        run = null;
        playback.open(source());
    }

    /// Shows a recorded run at its end, or the live run that [#begin] has announced. Call it before
    /// any client of a live run starts, so that the recording has the whole ledger.
    void show(Run next) {
        run = next;
        switch (next) {
            case LiveRun live -> {
                Recording to = branches.running().recording();
                live.cluster().captureBytes(to::add);
                live.workload().journal(to::add);
            }
            case WatchedRun _ -> {}
            case RecordedRun(Recording recorded) -> {
                branches.begin(recorded, null);
                playback.open(source());
            }
        }
    }

    /// The logs, the ledger and the frames of the shown moment, live or past. Empty while a cluster
    /// starts or the first moment of a file is computed.
    public Optional<RunData> data() {
        RecordedMoment shown = shown();
        if (shown != null) {
            return Optional.of(shown);
        }
        return Optional.ofNullable(run).filter(_ -> !isOver()).map(Run::latest);
    }

    /// The present of the shown run while its past is shown. Empty if that run has ended.
    public Optional<RunData> present() {
        return shown() != null
                        && run instanceof LiveRun live
                        && branches.shown() == branches.running()
                ? Optional.of(live.latest())
                : Optional.empty();
    }

    /// As [RunData#faults], for the shown moment.
    List<Fault> faults() {
        return shown() != null
                ? playback.pastFaults()
                : data().map(RunData::faults).orElse(List.of());
    }

    /// As [RunData#received]. The consumers of the live run answer for its past moments too. Empty
    /// for any other run.
    List<ReceivedRecord> received(String consumer, long count, int recordsMax) {
        return run instanceof LiveRun live && branches.shown() == branches.running()
                ? live.latest().received(consumer, count, recordsMax)
                : List.of();
    }

    /// The present point of the running run; empty without one, and when its recording is full.
    Optional<RunSpan.Mark> mark() {
        Recording of = branches.running().recording();
        if (!(run instanceof LiveRun live) || of.isFull()) {
            return Optional.empty();
        }
        long nowMs = live.cluster().clock().nowMs();
        return Optional.of(new RunSpan.Mark(nowMs, of.size(), live.latest().faults()));
    }

    /// Shows another run at its end, or the current state of the current run.
    public void look(int number) {
        Branch found = branches.find(number);
        if (found == branches.running()) {
            goLive();
        } else if (found != null) {
            turnTo(found);
        }
    }

    private void turnTo(Branch branch) {
        branches.show(branch);
        playback.open(source());
        onAnotherRun.run();
    }

    /// Plays the shown run.
    public Playback playback() {
        return playback;
    }

    /// The ledger of the moment on the screen, which is late during an episode.
    public Optional<RunData> shownLedger() {
        return Optional.<RunData>ofNullable(playback.frame().moment().recorded()).or(this::data);
    }

    public Branches branches() {
        return branches;
    }

    boolean isWatching() {
        return run instanceof WatchedRun;
    }

    /// Whether the run comes from a file, so that there is no current state.
    public boolean isOver() {
        return run instanceof RecordedRun;
    }

    /// The recording of the shown run. New events go to that of the current run, which may be
    /// another one.
    public Recording recording() {
        return branches.shown().recording();
    }

    public boolean isPast() {
        return playback.isPast();
    }

    /// As [Playback#goTo].
    public void goTo(long ms) {
        playback.goTo(ms);
    }

    /// Shows the present of the current run.
    public void goLive() {
        if (branches.shown() != branches.running()) {
            turnTo(branches.running());
        }
        playback.goLive();
    }

    /// The shown moment of the past; null for the current state.
    public @Nullable RecordedMoment shown() {
        return playback.isPast() ? playback.frame().moment().recorded() : null;
    }

    /// The requested moment of the past, which the shown one follows; empty for the current state.
    public OptionalLong pastMs() {
        return playback.pastMs();
    }

    @Override
    public void close() {
        branches.close();
    }
}
