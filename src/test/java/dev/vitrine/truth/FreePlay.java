package dev.vitrine.truth;

import dev.vitrine.event.Event;
import dev.vitrine.fault.Fault;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.live.ClusterException;
import dev.vitrine.live.EventHub;
import dev.vitrine.live.Subscription;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.player.replay.LessonFromSession;
import dev.vitrine.player.replay.RecordedSession;
import dev.vitrine.projection.Projector;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.recording.Recording;
import dev.vitrine.recording.RecordingFile;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.action.ActionExecutor;
import dev.vitrine.ui.model.StartingPoint;
import dev.vitrine.ui.offer.Offers;
import dev.vitrine.ui.run.StillRecords;
import dev.vitrine.workload.Auditor;
import dev.vitrine.workload.Workload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// A hurried live cluster with clients of the app and from outside. Those from outside are Kafka's
/// clients too, but only the witness gets their reports.
final class FreePlay implements AutoCloseable {
    private static final int EVENTS_MAX = 1_000_000;
    private static final TimingPreset TIMINGS = TimingPreset.CLASSROOM;
    private static final ClusterSetup SETUP =
            StartingPoint.ORDERS.setup(ClusterSetup.DEFAULT.withPort(0)).forWindow();

    /// The actions so far, each with its refusal if it had one.
    final List<String> log = new CopyOnWriteArrayList<>();

    private final RawHistory history = new RawHistory();
    private final Projector projector = new Projector();
    private final List<Event> all = new ArrayList<>();
    private final Queue<Event> ofOutside = new ConcurrentLinkedQueue<>();
    private final ExecutorService hands = Executors.newCachedThreadPool();
    private final Subscription events;
    private final LiveRun run;
    private final Workload outside;
    private final ActionExecutor outsideActions;
    private final Auditor auditor;

    record Moment(Snapshot shown, Witness truth) {}

    FreePlay() {
        EventHub hub = new EventHub();
        events = hub.open(EVENTS_MAX);
        run = LiveRun.start(SETUP.config(TIMINGS, null), TIMINGS, hub);
        run.cluster().awaitReady(Duration.ofMinutes(2));
        outside =
                new Workload(run.cluster()::bootstrap, run.cluster().clientClock(), ofOutside::add);
        outsideActions = new ActionExecutor(run.cluster(), outside, TIMINGS);
        Stream.of(run.workload(), outside).forEach(each -> each.ledger().journal(history::take));
        auditor = run.startAuditor();
    }

    /// An action may wait for a broker that is down, so it has a thread of its own.
    ///
    /// @return completes with false if the action was refused
    CompletableFuture<Boolean> act(String line) {
        ActionExecutor executor = RandomStudent.isOutside(line) ? outsideActions : run.executor();
        history.acted(nowMs(), line);
        log.add(nowMs() % 1_000_000 + " " + line);
        return CompletableFuture.supplyAsync(
                        () -> executor.execute(executor.read(line.replace('\'', '"')), false),
                        hands)
                .thenCompose(effect -> effect)
                .thenApply(_ -> true)
                .exceptionally(failure -> {
                    log.add("refused: " + failure.getMessage());
                    return false;
                });
    }

    /// Ends a fault at once. Actions wait for each other, and one of them may wait for this repair.
    void repair(String line) {
        log.add(nowMs() % 1_000_000 + " " + line);
        hands.execute(() -> {
            try {
                run.cluster().apply(Fault.parse(line));
            } catch (ClusterException e) {
                log.add("refused: " + e.getMessage());
            }
        });
    }

    String bootstrap() {
        return run.cluster().bootstrap();
    }

    ReceivedRecords received() {
        return run.workload().history()::newest;
    }

    RecordContents records() {
        return StillRecords.of(run::latest);
    }

    long nowMs() {
        return run.cluster().clock().nowMs();
    }

    /// @param ms in the cluster's time
    Moment after(long ms) {
        for (long endMs = nowMs() + ms; nowMs() < endMs; ) {
            if (!run.cluster().skipIdleTime(this::wakeClients)) {
                LockSupport.parkNanos(200_000);
            }
        }
        events.drain(this::take);
        Witness truth = new Witness(run.cluster(), run.workload(), outside, history);
        events.drain(this::take);
        while (!ofOutside.isEmpty()) {
            history.take(ofOutside.remove());
        }
        Snapshot shown = projector.snapshot();
        auditor.observe(shown);
        return new Moment(shown, truth);
    }

    private void wakeClients() {
        run.workload().wakeClients();
        outside.wakeClients();
    }

    private void take(Event event) {
        all.add(event);
        history.take(event);
        projector.apply(event);
    }

    void save(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        try (Recording recording = new Recording()) {
            all.forEach(recording::add);
            RecordingFile.save(recording, "", file);
        }
    }

    @Override
    public void close() {
        auditor.close();
        outside.abort();
        run.close();
        hands.shutdownNow();
        events.close();
    }

    Offers offers(Snapshot shown) {
        return new Offers(shown, run);
    }

    /// Saves the actions so far as the window does.
    LessonFromSession asLesson() throws InterruptedException {
        try (Recording past = new Recording()) {
            all.forEach(past::add);
            return LessonFromSession.of(
                    "Free play",
                    SETUP.topology(),
                    TIMINGS,
                    RecordedSession.of(
                            run.executor().actionLog(),
                            past.firstMs(),
                            past.lastMs(),
                            ms -> past.at(past.momentAt(ms))),
                    LessonFromSession.Progress.NONE);
        }
    }
}
