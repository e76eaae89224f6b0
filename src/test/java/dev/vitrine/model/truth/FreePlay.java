package dev.vitrine.model.truth;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.LoggedRecords;
import dev.vitrine.cluster.live.NodeStates;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.workload.Auditor;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.cluster.workload.ledger.LedgerEntry;
import dev.vitrine.engine.broker.NodeState;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.truth.SeenRun.Moment;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.action.ActionExecutor;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.player.replay.LessonFromSession;
import dev.vitrine.run.player.replay.RecordedSession;
import dev.vitrine.ui.model.StartingPoint;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.offer.Offers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/// A hurried live cluster with clients of the app and from outside. Those from outside are Kafka's
/// clients too, but only the witness gets their reports.
final class FreePlay implements AutoCloseable {
    private static final int EVENTS_MAX = 1_000_000;
    private static final int RECORDS_MAX = 2_000;
    private static final int RECEIVED_MAX = 20;
    private static final TimingPreset TIMINGS = TimingPreset.CLASSROOM;
    private static final ClusterSetup SETUP =
            StartingPoint.ORDERS.setup(ClusterSetup.DEFAULT.withPort(0)).forWindow();

    /// The actions so far, each with its refusal if it had one.
    final List<String> log = new CopyOnWriteArrayList<>();

    final SeenRun seen = new SeenRun();
    final WireWitness wire = new WireWitness();

    /// The events up to the last look.
    final List<Event> all = new ArrayList<>();

    private final Set<String> clientNames = new TreeSet<>();
    private final Queue<RawHistory.Fact> actions = new ConcurrentLinkedQueue<>();
    private final Queue<LedgerEntry> insideEntries = new ConcurrentLinkedQueue<>();
    private final Queue<LedgerEntry> outsideEntries = new ConcurrentLinkedQueue<>();
    private final Queue<Event> ofOutside = new ConcurrentLinkedQueue<>();
    private final ExecutorService hands = Executors.newCachedThreadPool();
    private final Subscription events;
    private final LiveRun run;
    private final Workload outside;
    private final ActionExecutor outsideActions;
    private final Auditor auditor;

    FreePlay() {
        this(SETUP.config(TIMINGS, null));
    }

    FreePlay(ClusterConfig config) {
        this(hub -> LiveRun.start(config, TIMINGS, hub));
    }

    FreePlay(Function<EventHub, LiveRun> start) {
        EventHub hub = new EventHub();
        events = hub.open(EVENTS_MAX);
        run = start.apply(hub);
        run.cluster().captureBytes(wire::take);
        run.cluster().keepFrames(true);
        run.cluster().awaitReady(Duration.ofMinutes(2));
        outside =
                new Workload(run.cluster()::bootstrap, run.cluster().clientClock(), ofOutside::add);
        outsideActions = new ActionExecutor(run.cluster(), outside, TIMINGS);
        run.workload().journal((entry, _) -> insideEntries.add(entry));
        outside.ledger().journal(outsideEntries::add);
        auditor = run.startAuditor();
    }

    /// An action may wait for a broker that is down, so it has a thread of its own.
    ///
    /// @return completes with false if the action was refused
    CompletableFuture<Boolean> act(String line) {
        ActionExecutor executor = RandomStudent.isOutside(line) ? outsideActions : run.executor();
        actions.add(new RawHistory.Fact(nowMs(), line));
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

    /// Runs several actions as one request, as a form does, and waits for them.
    void request(String... lines) {
        ActionExecutor executor = run.executor();
        for (String line : lines) {
            actions.add(new RawHistory.Fact(nowMs(), line));
            log.add(nowMs() % 1_000_000 + " " + line);
        }
        executor.executeAll(
                Stream.of(lines).map(line -> executor.read(line.replace('\'', '"'))).toList());
    }

    /// Runs an item of a menu, such as `kitchen to-end`, as one request.
    CompletableFuture<Boolean> choose(String line, Snapshot shown) {
        String[] words = line.split(" ", 2);
        List<Action> chosen =
                FindingLines.named(shown, words[0]).stream()
                        .flatMap(thing -> offers(shown).find(thing, words[1]).stream())
                        .findFirst()
                        .orElseThrow()
                        .actions();
        return run(line, chosen);
    }

    /// Runs the offer of a button.
    CompletableFuture<Boolean> press(Offer offer) {
        if (offer.effect() instanceof Offer.Faults(List<Fault> faults)) {
            log.add(nowMs() % 1_000_000 + " " + offer.text());
            return CompletableFuture.runAsync(() -> faults.forEach(run.cluster()::apply), hands)
                    .thenApply(_ -> true);
        }
        return run(offer.text(), offer.actions());
    }

    /// Tells the witness of actions that somebody else runs.
    void note(List<Action> done) {
        done.forEach(each ->
                actions.add(
                        new RawHistory.Fact(nowMs(), LessonWriter.line(each).replace('"', '\''))));
    }

    private CompletableFuture<Boolean> run(String line, List<Action> chosen) {
        note(chosen);
        log.add(nowMs() % 1_000_000 + " " + line);
        return CompletableFuture.runAsync(() -> run.executor().executeAll(chosen), hands)
                .thenApply(_ -> !chosen.isEmpty());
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

    /// The actions that were not refused.
    List<Action> done() {
        return run.executor().actionLog().actionsUntil(Long.MAX_VALUE).stream()
                .map(ActionLog.Done::action)
                .toList();
    }

    String bootstrap() {
        return run.cluster().bootstrap();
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
        Moment now = seen.take(look(), all);
        auditor.observe(now.shown());
        return now;
    }

    private Look look() {
        Cluster cluster = run.cluster();
        events.drain(all::add);
        List<String> faults = cluster.faults().stream().map(Fault::text).toList();
        Map<Integer, NodeStatus> nodes = new TreeMap<>();
        Map<Integer, NodeState> states = new TreeMap<>();
        for (NodeStatus each : cluster.nodes()) {
            nodes.put(each.node(), each);
            if (each.state() == NodeStatus.State.RUNNING
                    || each.state() == NodeStatus.State.STOPPING) {
                NodeStates.of(cluster, each.node())
                        .ifPresent(state -> states.put(each.node(), state));
            }
        }
        clientNames.addAll(seen.history.started);
        clientNames.addAll(run.workload().clients());
        clientNames.addAll(outside.clients());
        Map<String, Look.Client> clients = new TreeMap<>();
        clientNames.forEach(name -> clients.put(name, client(name)));
        long nowMs = nowMs();
        events.drain(all::add);
        Look.Reports reports =
                new Look.Reports(
                        drain(actions),
                        drain(insideEntries),
                        drain(outsideEntries),
                        drain(ofOutside));
        // The logs come last, so they have each record that was acknowledged.
        return new Look(
                nowMs,
                all.size(),
                faults,
                nodes,
                states,
                clients,
                seen.changesTo(logs(states)),
                reports);
    }

    private Look.Client client(String name) {
        Workload its = RandomStudent.isOutside(name) ? outside : run.workload();
        boolean runs = its.clients().contains(name);
        ConsumerPlan consumer = its.lastConsumerPlan(name);
        ProducerPlan producer = its.lastProducerPlan(name);
        Look.Plan plan = null;
        if (consumer != null) {
            plan = new Look.Plan("", consumer.group(), consumer.isShared(), consumer.settings());
        } else if (producer != null) {
            plan = new Look.Plan(producer.acks(), "", false, producer.settings());
        }
        return new Look.Client(
                runs,
                its.isPaused(name),
                its.ledger().produced(name),
                its.ledger().consumed(name),
                plan,
                run.workload().history().newest(name, Long.MAX_VALUE, RECEIVED_MAX));
    }

    private Map<String, LoggedRecords> logs(Map<Integer, NodeState> states) {
        Map<String, LoggedRecords> logs = new TreeMap<>();
        states.forEach((node, state) -> {
            for (NodeState.Replica each : state.replicas()) {
                try {
                    if (!each.topic().startsWith("__")) {
                        logs.put(
                                Look.logName(each.topic() + "-" + each.partition(), node),
                                run.cluster()
                                        .records(
                                                node,
                                                each.topic(),
                                                each.partition(),
                                                0,
                                                RECORDS_MAX)
                                        .join());
                    }
                } catch (ClusterException | CompletionException _) {
                    // The node or its replica has gone since, or the log is corrupt.
                }
            }
        });
        return logs;
    }

    private static <T> List<T> drain(Queue<T> queue) {
        return Stream.generate(queue::poll).takeWhile(Objects::nonNull).toList();
    }

    private void wakeClients() {
        run.workload().wakeClients();
        outside.wakeClients();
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
