package dev.vitrine.ui.run;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.picture.motion.episode.EpisodePlayer;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.run.Run;
import dev.vitrine.run.RunData;
import dev.vitrine.run.WatchedRun;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.model.Futures;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/// Decides which moment of the run the window shows: the current state or the past. Recording
/// continues while the past is shown. All methods are for the JavaFX thread.
public final class TimeTravel implements AutoCloseable {
    private final Commands commands;
    private final Runnable onAnotherRun;
    private final Branches branches;
    private final PastPlayer player = new PastPlayer(this);
    private final EpisodePlayer episodes = new EpisodePlayer(this::readLate);

    /// The recording of the shown run. New events go to the recording of the current run, which may
    /// be another one.
    private Recording recording;

    /// The shown moment of the past; null for the current state.
    private @Nullable RecordedMoment shown;

    /// The requested moment. It is shown as soon as it is computed.
    private long wantedMs;

    private boolean past;

    /// The current run; null while its cluster starts.
    private @Nullable Run run;

    /// The faults of a moment that [#showPast] shows; otherwise empty.
    private List<Fault> pastFaults = List.of();

    private boolean working;
    private boolean hasNewMoment;

    /// @param onAnotherRun called when another run is shown
    TimeTravel(Commands commands, Runnable onAnotherRun) {
        this.commands = commands;
        this.onAnotherRun = onAnotherRun;
        this.branches = new Branches(ended -> commands.run(ended::close));
        this.recording = branches.shown().recording();
    }

    /// Starts another run.
    ///
    /// @param origin the fork that starts this run; null for none
    void begin(Branch.@Nullable Origin origin) {
        branches.begin(new Recording(), origin);
        episodes.reset();
        run = null;
        goLive();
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
                episodes.reset();
                recording = recorded;
                goTo(recorded.lastMs());
            }
        }
    }

    /// The logs, the ledger and the frames of the shown moment, live or past. Empty while a cluster
    /// starts or the first moment of a file is computed.
    public Optional<RunData> data() {
        if (shown != null) {
            return Optional.of(shown);
        }
        return Optional.ofNullable(run).filter(_ -> !isOver()).map(Run::latest);
    }

    /// The present of the shown run while its past is shown. Empty if that run has ended.
    public Optional<RunData> present() {
        return shown != null
                        && run instanceof LiveRun live
                        && branches.shown() == branches.running()
                ? Optional.of(live.latest())
                : Optional.empty();
    }

    /// As [RunData#faults], for the shown moment.
    List<Fault> faults() {
        return shown != null ? pastFaults : data().map(RunData::faults).orElse(List.of());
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

    /// Computes the moments of a span of the running run.
    ///
    /// @return completes on the JavaFX thread
    public CompletableFuture<List<RecordedMoment>> read(RunSpan span) {
        Recording of = branches.running().recording();
        return commands.ask(() -> span.read(of));
    }

    /// Goes to a moment from [#read] at once. The caller draws it.
    void showPast(RecordedMoment moment, List<Fault> faults) {
        goLive();
        past = true;
        shown = moment;
        wantedMs = moment.ms();
        pastFaults = faults;
        hasNewMoment = false;
    }

    /// Shows another run at its end, or the current state of the current run.
    public void look(int number) {
        Branch found = branches.find(number);
        if (found == branches.running()) {
            goLive();
        } else if (found != null) {
            turnTo(found);
            goTo(recording.lastMs());
        }
    }

    private void turnTo(Branch branch) {
        branches.show(branch);
        episodes.reset();
        recording = branch.recording();
        onAnotherRun.run();
    }

    public PastPlayer player() {
        return player;
    }

    /// The player of episodes. While it plays one, the stage shows an earlier moment than the
    /// newest.
    public EpisodePlayer episodes() {
        return episodes;
    }

    private CompletableFuture<RecordedMoment> readLate(long ms, long eventsMin, long eventsMax) {
        RecordedRun of = new RecordedRun(recording);
        return commands.ask(() -> of.at(ms, eventsMin, eventsMax));
    }

    /// The ledger of the moment on the screen, which is late during an episode.
    public Optional<RunData> shownLedger() {
        return Optional.<RunData>ofNullable(episodes.shown().recorded()).or(this::data);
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

    public Recording recording() {
        return recording;
    }

    public boolean isPast() {
        return past;
    }

    /// Shows the run at a time, limited to its first and last event. A live run without events has
    /// no past.
    public void goTo(long ms) {
        if (recording.size() == 0 && !isOver() && branches.shown() == branches.running()) {
            return;
        }
        long first = recording.firstMs();
        wantedMs = Math.clamp(ms, first, Math.max(first, recording.lastMs()));
        past = true;
        pastFaults = List.of();
        if (!working) {
            computeWantedMoment();
        }
    }

    /// Moves the shown moment by this duration; a negative value goes back.
    public void goBy(long ms) {
        goTo(pastMs().orElse(recording.lastMs()) + ms);
    }

    public void goLive() {
        if (branches.shown() != branches.running()) {
            turnTo(branches.running());
        }
        recording = branches.running().recording();
        past = isOver();
        if (!past) {
            shown = null;
        }
    }

    /// Computes the requested moment. If another one is requested meanwhile, computes that next.
    private void computeWantedMoment() {
        working = true;
        long ms = wantedMs;
        Recording of = recording;
        Futures.whenDone(
                commands.ask(() -> new RecordedRun(of).at(ms)),
                (found, failure) -> {
                    working = false;
                    if (past && of != recording) {
                        computeWantedMoment();
                        return;
                    }
                    if (!past) {
                        return;
                    }
                    if (found != null) {
                        shown = found;
                        hasNewMoment = true;
                    }
                    if (wantedMs != ms && failure == null) {
                        computeWantedMoment();
                    }
                });
    }

    /// Takes the newly computed moment; null if there is none since the last call.
    @Nullable RecordedMoment takeComputedMoment() {
        RecordedMoment next = hasNewMoment ? shown : null;
        hasNewMoment = false;
        return next;
    }

    /// The shown moment of the past; null for the current state.
    public @Nullable RecordedMoment shown() {
        return shown;
    }

    /// The requested moment of the past, which the shown one follows; empty for the current state.
    public OptionalLong pastMs() {
        return past ? OptionalLong.of(wantedMs) : OptionalLong.empty();
    }

    @Override
    public void close() {
        branches.close();
    }
}
