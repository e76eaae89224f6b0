package dev.vitrine.cluster.live;

import dev.vitrine.cluster.live.NodeStatus.State;
import dev.vitrine.cluster.live.time.ClientSockets;
import dev.vitrine.cluster.live.time.ClockCorrection;
import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.cluster.live.time.NodeClock;
import dev.vitrine.cluster.live.time.TimeKeeper;
import dev.vitrine.cluster.live.time.TimeLimit;
import dev.vitrine.engine.broker.NodeConfig;
import dev.vitrine.engine.config.Secrets;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.env.Host;
import dev.vitrine.engine.env.MetadataLostException;
import dev.vitrine.engine.env.Node;
import dev.vitrine.engine.env.StorageException;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.Route;
import dev.vitrine.support.failure.Failures;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/// One run of a node, from its start to its end, on its own thread. A restart is a new run.
///
/// ```text
/// RUNNING ◀──▶ PAUSED
///    │  └──▶ STOPPING ──▶ DOWN   (stopped)
///    └─────────┴───────────▲     (killed, failed)
/// ```
///
/// The thread repeats one cycle: it waits, reads the clock, gives the node its inputs, asks it for
/// its next deadline and writes what it sent. While the cluster's time is paused it only receives.
/// It checks in with the [TimeKeeper] in each cycle, unless a fault has paused it. Other threads
/// use [#kill] and commands, which run between two inputs.
final class LiveNode {
    private static final Logger LOG = LoggerFactory.getLogger(LiveNode.class);

    /// How many inputs a cycle has. Then the clock is read again, and what was sent is written.
    private static final int INPUTS_MAX = 256;

    /// How long a command may wait for the input that the node is handling.
    private static final long ANSWER_MS_MAX = 10_000;

    private static final long WORKING = Long.MIN_VALUE;

    private final NodeConfig config;
    private final NodeFactory factory;
    private final Network network;
    private final Ports ports;
    private final FileStorage storage;
    private final NodeClock clock;
    private final DilatableClock pace;
    private final TimeKeeper.Worker worker;
    private final NioTransport transport;
    private final Consumer<Event> events;
    private final Thread thread;
    private final Queue<Command> commands = new ConcurrentLinkedQueue<>();
    final Conditions conditions = new Conditions();
    private final CompletableFuture<Event.Ending> ended = new CompletableFuture<>();

    private volatile State state = State.RUNNING;

    /// The node's next deadline, by its own clock.
    private long deadlineMs;

    /// When the current write to a slow disk ends. The node does nothing else before.
    private long busyUntilMs = Long.MIN_VALUE;

    /// Until when the thread waits if nothing arrives, by the cluster's clock; or [#WORKING].
    private volatile long idleUntilMs = WORKING;

    /// How the node must end; null until that is decided.
    private volatile Event.@Nullable Ending ending;

    LiveNode(
            NodeConfig config,
            NodeFactory factory,
            Network network,
            Ports ports,
            Ports.Listeners listeners,
            FileStorage storage,
            DilatableClock pace,
            TimeKeeper keeper,
            long skewMs,
            Consumer<Event> events) {
        this.config = config;
        this.factory = factory;
        this.network = network;
        this.ports = ports;
        this.storage = storage;
        this.clock = new NodeClock(pace, skewMs);
        this.pace = pace;
        this.events = event -> events.accept(inClusterTime(event));
        this.transport =
                new NioTransport(
                        config.nodeId(),
                        network,
                        listeners,
                        config.settings(),
                        clock,
                        pace,
                        this.events);
        this.thread = new Thread(this::run, "node-" + config.nodeId());
        thread.setDaemon(true);
        this.worker = keeper.new Worker(thread.getName());
    }

    private Event inClusterTime(Event event) {
        return clock.isRight() ? event : ClockCorrection.at(event, pace.nowMs());
    }

    int id() {
        return config.nodeId();
    }

    void start() {
        worker.checkIn();
        thread.start();
    }

    State state() {
        return state;
    }

    /// How far the cluster's time may be skipped; `Long.MIN_VALUE` while the node has work to do,
    /// or a frame is under way to it.
    ///
    /// @param wokenAtMs when it was last woken up
    long idleUntilMs(long wokenAtMs) {
        if (state == State.PAUSED) {
            return Long.MAX_VALUE;
        }
        // In this order: the node says that it works before it reads the bytes.
        return transport.hasBytesUnderWay() || worker.workedAtMs() < wokenAtMs
                ? WORKING
                : idleUntilMs;
    }

    /// See [NioTransport#lacksSomeOf]. A paused node reads nothing.
    boolean lacksSomeOf(ClientSockets.OpenRequests open) {
        return state != State.PAUSED && transport.lacksSomeOf(open);
    }

    /// Completes when the node is down, its sockets and files are closed and its ports are
    /// reserved.
    CompletableFuture<Event.Ending> ended() {
        return ended;
    }

    /// Asks the node to shut down cleanly.
    void stop() {
        command(node -> {
            if (state != State.STOPPING) {
                state = State.STOPPING;
                events.accept(new Event.NodeStopping(config.nodeId(), clock.nowMs()));
                node.onStop();
            }
        });
    }

    /// Ends the node after its current input.
    void kill(boolean powerLoss) {
        ending = powerLoss ? Event.Ending.POWER_LOST : Event.Ending.KILLED;
        wake();
    }

    /// Pauses the node. Its sockets stay open.
    void pause() {
        command(_ -> {
            if (state == State.RUNNING) {
                state = State.PAUSED;
                events.accept(new Event.NodePaused(config.nodeId(), clock.nowMs(), true));
            }
        });
    }

    void resume() {
        command(_ -> {
            if (state == State.PAUSED) {
                state = State.RUNNING;
                clock.tick();
                events.accept(new Event.NodePaused(config.nodeId(), clock.nowMs(), false));
            }
        });
    }

    /// See [NioTransport#resetClients].
    CompletableFuture<Boolean> resetClients(List<String> kept) {
        return ask(_ -> {
            transport.resetClients(kept);
            return true;
        });
    }

    /// Lets the node notice now which of its connections were reset. A paused node notices nothing.
    CompletableFuture<Boolean> readSockets() {
        return ask(_ -> {
            if (state == State.PAUSED) {
                return false;
            }
            try {
                transport.selectNow();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return true;
        });
    }

    /// Sets the node's clock ahead, or behind.
    CompletableFuture<Boolean> skew(long ms) {
        return ask(_ -> {
            clock.skew(ms);
            return true;
        });
    }

    // ---- held frames ---------------------------------------------------------------------------

    /// The number of the first frame that is held here on a route; 0 when there is none.
    CompletableFuture<Long> heldOn(Route route) {
        return ask(_ -> transport.gates().heldOn(route));
    }

    /// Delivers a frame after a while.
    ///
    /// @return whether the frame was here; fails with a [ClusterException] when other frames wait
    ///   before it
    CompletableFuture<Boolean> free(long frame, int afterMs) {
        return ask(_ -> {
            boolean wasHere = transport.gates().free(frame, afterMs);
            if (wasHere) {
                transport.linksChanged();
            }
            return wasHere;
        });
    }

    /// Drops a frame, and closes its connection.
    ///
    /// @return whether the frame was here; fails with a [ClusterException] when other frames wait
    ///   before it
    CompletableFuture<Boolean> swallow(long frame, String words) {
        return ask(_ -> transport.gates().swallow(frame, words));
    }

    // ---- steps while the time is paused --------------------------------------------------------

    /// What the node would do next.
    ///
    /// @param arrival the place of its next input among all of the cluster's, `Long.MAX_VALUE` for
    ///   none
    /// @param deadlineMs the node's next deadline, by the cluster's clock
    record NextStep(long arrival, long deadlineMs) {
        static final NextStep NONE = new NextStep(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    CompletableFuture<NextStep> nextStep() {
        return ask(_ -> {
            if (state == State.PAUSED) {
                return NextStep.NONE;
            }
            long nextMs =
                    isBusy() ? busyUntilMs : Math.min(deadlineMs, transport.gates().firstDueMs());
            return new NextStep(
                    isBusy() ? Long.MAX_VALUE : transport.inbox().nextArrival(),
                    nextMs == Node.NEVER ? Long.MAX_VALUE : clock.clusterMs(nextMs));
        });
    }

    /// Does what [#nextStep] has returned.
    ///
    /// @return completes when it is done
    CompletableFuture<Boolean> step() {
        return ask(node -> {
            clock.tick();
            transport.linksChanged();
            if (!isBusy()) {
                transport.inbox().deliverOne(node);
                afterInputs(node);
            }
            return true;
        });
    }

    /// Applies changed faults of links.
    ///
    /// @return completes when they are in effect
    CompletableFuture<Boolean> linksChanged() {
        return ask(_ -> {
            transport.linksChanged();
            return true;
        });
    }

    /// Asks the node something, between two of its inputs.
    ///
    /// @return fails with a [ClusterException] when the node ends before it answers
    <T> CompletableFuture<T> ask(Function<Node, T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        command(
                new Command() {
                    @Override
                    public void run(Node node) {
                        try {
                            answer.complete(question.apply(node));
                        } catch (RuntimeException e) {
                            answer.completeExceptionally(e);
                        }
                    }

                    @Override
                    public void reject() {
                        answer.completeExceptionally(
                                new ClusterException("node " + config.nodeId() + " is down"));
                    }
                });
        return answer;
    }

    /// Waits for the answer of a node.
    ///
    /// @throws ClusterException with one sentence when the node rejects it or does not answer
    static <T> T answer(CompletableFuture<T> asked) {
        try {
            return TimeLimit.get(asked, ANSWER_MS_MAX);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ClusterException rejected) {
                throw rejected;
            }
            reportUnlessDisk(e.getCause());
            throw new ClusterException("a node failed: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new ClusterException("a node did not answer within " + ANSWER_MS_MAX + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while waiting for a node", e);
        }
    }

    /// A full or missing disk is no bug.
    private static void reportUnlessDisk(@Nullable Throwable failure) {
        if (failure instanceof StorageException) {
            LOG.error("The disk of a node failed: {}", failure.getMessage());
        } else if (failure != null) {
            Failures.report(failure);
        }
    }

    /// Something that another thread wants the node to do.
    private interface Command {
        void run(Node node);

        /// The node has ended before the command ran.
        default void reject() {}
    }

    private void command(Command command) {
        commands.add(command);
        wake();
        if (ended.isDone()) {
            rejectCommands();
        }
    }

    private void rejectCommands() {
        for (Command left = commands.poll(); left != null; left = commands.poll()) {
            left.reject();
        }
    }

    void wake() {
        transport.wake();
        LockSupport.unpark(thread);
    }

    private void run() {
        String detail = "";
        Node node = null;
        try {
            events.accept(
                    new Event.NodeStarted(
                            config.nodeId(),
                            clock.nowMs(),
                            config.broker(),
                            config.controller(),
                            ports.brokerPort(),
                            ports.controllerPort(),
                            config.rack()));
            events.accept(
                    new Event.NodeConfigured(
                            config.nodeId(),
                            clock.nowMs(),
                            Secrets.shown(config.settings().overrides())));
            node = factory.create(config, environment(), events);
            // The recovery of the logs may have taken a while.
            clock.tick();
            afterInputs(node);
            while (ending == null) {
                dutyCycle(node);
            }
        } catch (Throwable e) {
            // Any failure ends only this node.
            if (e instanceof StorageException) {
                LOG.error("Node {} failed: {}", config.nodeId(), e.getMessage());
                ending = Event.Ending.DISK_FAILED;
            } else if (e instanceof MetadataLostException) {
                LOG.error("Node {} failed: {}", config.nodeId(), e.getMessage());
                ending = Event.Ending.FAILED;
            } else {
                Failures.report(e);
                ending = Event.Ending.FAILED;
            }
            detail = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        }
        end(node, detail);
    }

    private void dutyCycle(Node node) throws IOException {
        conditions.check(node);
        awaitWork();
        worker.checkIn();
        runCommands(node);
        while (state == State.PAUSED && ending == null) {
            conditions.check(node);
            worker.leave();
            LockSupport.park(this);
            worker.checkIn();
            runCommands(node);
            clock.tick();
        }
        if (isBusy() || ending != null) {
            return;
        }
        if (transport.gates().isPaused()) {
            if (transport.inbox().deliverFreed(node)) {
                afterInputs(node);
            }
            return;
        }
        for (int i = 0; i < INPUTS_MAX && ending == null && !pace.isPaused(); i++) {
            if (!transport.inbox().deliverNext(node) || isBusyAfterInput()) {
                break;
            }
        }
        afterInputs(node);
    }

    private void awaitWork() throws IOException {
        long dueMs = isBusy() ? busyUntilMs : deadlineMs;
        long nextMs = transport.nextWorkMs(dueMs, isBusy());
        worker.worked();
        idleUntilMs = nextMs == WORKING ? WORKING : clock.clusterMs(nextMs);
        transport.select(dueMs, isBusy(), worker.nanosToCheckIn());
        idleUntilMs = WORKING;
        transport.readSelected();
    }

    /// Lets the node do what is due, and writes what it has sent; later, if its disk is slow.
    private void afterInputs(Node node) {
        if (ending != null || isBusyAfterInput()) {
            return;
        }
        deadlineMs = node.onTime();
        if (!isBusyAfterInput()) {
            transport.flush();
        }
    }

    private boolean isBusy() {
        return clock.nowMs() < busyUntilMs;
    }

    /// Whether the node waits for its disk.
    private boolean isBusyAfterInput() {
        long owedMs = storage.takeOwedMs();
        if (owedMs > 0) {
            busyUntilMs = clock.nowMs() + owedMs;
        }
        return isBusy();
    }

    private void runCommands(Node node) {
        while (ending == null) {
            Command command = commands.poll();
            if (command == null) {
                return;
            }
            command.run(node);
        }
    }

    private Environment environment() {
        return new Environment(
                clock,
                transport,
                storage,
                new SplittableRandom(),
                new NodeHost(),
                transport.buffers);
    }

    private final class NodeHost implements Host {
        @Override
        public void stopped() {
            if (ending == null) {
                ending = Event.Ending.STOPPED;
            }
        }

        @Override
        public String chosenError(int apiKey, String clientId) {
            return network.links().fails().isEmpty()
                    ? ""
                    : network.chosenError(apiKey, clientId, id(), this::report);
        }

        @Override
        public boolean stopsCopying(String topic, int partition, int leader) {
            return network.links().holdsPartition(topic, partition, id(), leader);
        }

        @Override
        public boolean usesMachineTime(String clientId) {
            return !network.ownClients().has(clientId);
        }

        private void report(Fault end) {
            events.accept(new Event.FaultInjected(Event.OUTSIDE, pace.nowMs(), end.text()));
        }
    }

    private void end(@Nullable Node node, String detail) {
        Event.Ending how = ending == null ? Event.Ending.KILLED : ending;
        String told = detail;
        try {
            transport.shutdown(how != Event.Ending.STOPPED);
            if (node != null) {
                node.close();
            }
            if (how == Event.Ending.POWER_LOST) {
                storage.losePower();
            }
        } catch (RuntimeException e) {
            reportUnlessDisk(e);
            told = told.isEmpty() ? String.valueOf(e.getMessage()) : told;
        } finally {
            ports.hold();
            worker.leave();
            state = State.DOWN;
            clock.tick();
            events.accept(new Event.NodeEnded(config.nodeId(), clock.nowMs(), how, told));
            ended.complete(how);
            rejectCommands();
        }
    }
}
