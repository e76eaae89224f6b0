package dev.vitrine.cluster.sim.world;

import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.env.Host;
import dev.vitrine.engine.env.Invariant;
import dev.vitrine.engine.env.Node;
import dev.vitrine.engine.env.StorageException;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// One computer of the simulated world: a disk, and at most one process of its program.
///
/// ```
///            start                crash, a failure, stopped
///   DOWN ─────────────► RUNNING ─────────────────────────► DOWN
///   DARK ─────────────►    │                                ▲
///    ▲      start          └────────────── losePower ──► DARK
/// ```
///
/// When a machine is DOWN, its kernel still answers: it resets and refuses connections. When it is
/// DARK, it is silent. A paused process answers nothing and closes nothing, and notices later that
/// time has passed.
public final class Machine {
    /// The most inputs that may wait while the process is busy.
    static final int INBOX_MAX = 100_000;

    /// How often a process may ask to run again while the time stays the same: it must not return a
    /// passed deadline endlessly.
    static final int WAKES_AT_ONCE_MAX = 1_000;

    /// The most virtual time that an input takes.
    private static final long INPUT_MICROS_MAX = 20;

    public enum State {
        RUNNING,
        DOWN,
        DARK
    }

    private final World world;
    private final int id;
    private final Program program;
    private final SimDisk disk;
    private final RandomGenerator pace;
    private State state = State.DOWN;
    private int incarnation;
    private @Nullable Node node;
    private @Nullable SimTransport transport;
    private @Nullable SimStorage storage;

    /// Inputs in the order in which they arrived; the process is busy when the queue is not empty.
    private final ArrayDeque<Consumer<Node>> inbox = new ArrayDeque<>();

    private boolean drainScheduled;
    private long busyUntilMicros;
    private long wakeAtMs = Node.NEVER;
    private long wakes;
    private boolean stopping;
    private boolean stopped;
    private boolean paused;

    /// The difference between its clock and the world's; positive when it is ahead.
    private long skewMs;

    /// The last time that its process read from the clock. It never reads a lower one.
    private long seenMs;

    Machine(World world, int id, Program program, SimDisk disk) {
        this.world = world;
        this.id = id;
        this.program = program;
        this.disk = disk;
        this.pace = world.stream("pace", id);
    }

    public int id() {
        return id;
    }

    /// The machine's name in faults.
    public LinkEnd end() {
        return program.end(id);
    }

    Program program() {
        return program;
    }

    public State state() {
        return state;
    }

    public boolean isRunning() {
        return state == State.RUNNING;
    }

    public boolean isStopping() {
        return stopping;
    }

    /// The number of processes that have run on this machine.
    public int incarnation() {
        return incarnation;
    }

    /// The number of started processes: [#incarnation] counts each at its start and at its end.
    public int starts() {
        return (incarnation + 1) / 2;
    }

    public SimDisk disk() {
        return disk;
    }

    public @Nullable Node node() {
        return node;
    }

    @Nullable SimTransport transport() {
        return transport;
    }

    public boolean isPaused() {
        return paused;
    }

    /// Pauses the process; its sockets stay open.
    public void pause() {
        paused = isRunning();
    }

    public void resume() {
        paused = false;
        scheduleDrain();
    }

    /// Sets how far the machine's clock is ahead, or behind when negative.
    public void skew(long newSkewMs) {
        skewMs = newSkewMs;
        input(n -> {});
    }

    public long skewMs() {
        return skewMs;
    }

    /// The time for the process. It stands still when it would have to go back.
    private long nowMs() {
        seenMs = Math.max(seenMs, world.nowMs() + skewMs);
        return seenMs;
    }

    /// As in `live`, the date has the same difference as the time.
    private final class MachineClock implements Clock {
        @Override
        public long nowMs() {
            return Machine.this.nowMs();
        }

        @Override
        public long dateMs() {
            return world.date().nowMs() + nowMs() - world.nowMs();
        }

        @Override
        public long ageMs(long dateMs) {
            return nowMs() - world.date().timeOf(dateMs);
        }
    }

    /// When the data that the process wrote in this input is on the disk. Nothing leaves the
    /// process before that.
    long writtenMicros() {
        return world.nowMicros() + disk.owedMs() * 1_000L;
    }

    /// Starts a process; does nothing when there is one.
    public void start() {
        if (state == State.RUNNING) {
            return;
        }
        incarnation++;
        state = State.RUNNING;
        stopping = false;
        stopped = false;
        paused = false;
        seenMs = world.nowMs() + skewMs;
        wakeAtMs = Node.NEVER;
        busyUntilMicros = world.nowMicros();
        SimTransport newTransport = new SimTransport(world.network(), this, incarnation);
        SimStorage newStorage = disk.mount(micros -> busyUntilMicros += micros);
        transport = newTransport;
        storage = newStorage;
        RandomGenerator random = world.stream("node", id * 10_000L + incarnation);
        Host host = new MachineHost();
        Environment env =
                new Environment(new MachineClock(), newTransport, newStorage, random, host);
        world.note(id, "starts");
        world.digest(id);
        program.started(nowMs()).forEach(world.observer()::onDriverEvent);
        guarded(() -> node = program.start(env, this::onEvent));
        input(n -> {});
    }

    /// Kills the process. The data that it wrote is still on the disk.
    public void crash() {
        if (state == State.RUNNING) {
            world.note(id, "crashes");
            endProcess(State.DOWN, Event.Ending.KILLED);
        }
    }

    /// The machine loses power. Any part of the unflushed data is lost.
    public void losePower() {
        if (state == State.RUNNING) {
            world.note(id, "loses power");
            endProcess(State.DARK, Event.Ending.POWER_LOST);
            disk.losePower();
        }
    }

    /// Asks the process to shut down; it ends when it reports that it has stopped.
    public void stop() {
        if (state == State.RUNNING && !stopping) {
            stopping = true;
            world.note(id, "is asked to stop");
            input(Node::onStop);
        }
    }

    /// Adds an input for the running process, behind the earlier ones.
    public void input(Consumer<Node> input) {
        if (state != State.RUNNING) {
            return;
        }
        Invariant.check(inbox.size() < INBOX_MAX, "the inbox is bounded", id, inbox.size());
        inbox.add(input);
        scheduleDrain();
    }

    private void scheduleDrain() {
        if (!drainScheduled && !inbox.isEmpty() && !paused) {
            drainScheduled = true;
            int forIncarnation = incarnation;
            world.at(busyUntilMicros, () -> drain(forIncarnation));
        }
    }

    private void drain(int forIncarnation) {
        if (forIncarnation != incarnation || state != State.RUNNING) {
            return;
        }
        drainScheduled = false;
        if (paused) {
            return;
        }
        if (busyUntilMicros > world.nowMicros()) {
            scheduleDrain();
            return;
        }
        Consumer<Node> next = inbox.poll();
        if (next != null) {
            process(next);
        }
        scheduleDrain();
    }

    private void process(Consumer<Node> input) {
        Node running = node;
        if (running == null) {
            return;
        }
        busyUntilMicros = world.nowMicros() + 1 + pace.nextLong(INPUT_MICROS_MAX);
        world.countEvent();
        boolean survived =
                guarded(() -> {
                    input.accept(running);
                    wakeBy(running.onTime());
                });
        busyUntilMicros += disk.takeOwedMs() * 1_000L;
        if (survived && stopped) {
            world.note(id, "has stopped");
            endProcess(State.DOWN, Event.Ending.STOPPED);
        }
        world.observer().afterInput(this);
    }

    private void wakeBy(long deadlineMs) {
        world.digest(deadlineMs);
        wakeAtMs = deadlineMs;
        if (deadlineMs == Node.NEVER) {
            return;
        }
        long atMicros = (deadlineMs - skewMs - World.BEGINNING_MS) * 1_000;
        if (deadlineMs <= nowMs()) {
            atMicros = world.nowMicros();
            Invariant.check(
                    ++wakes < WAKES_AT_ONCE_MAX,
                    "a node does not return a passed deadline endlessly",
                    id,
                    deadlineMs,
                    nowMs());
        } else {
            wakes = 0;
        }
        int forIncarnation = incarnation;
        world.at(
                Math.max(atMicros, world.nowMicros() + 1),
                () -> {
                    if (forIncarnation == incarnation && wakeAtMs == deadlineMs) {
                        wakeAtMs = Node.NEVER;
                        input(n -> {});
                    }
                });
    }

    /// @return whether the process is still running
    private boolean guarded(Runnable run) {
        try {
            run.run();
            return true;
        } catch (Violation e) {
            throw e;
        } catch (StorageException e) {
            world.note(id, "ends after a disk error: " + e.getMessage());
            world.observer().beforeDiskFailure(this);
            endProcess(State.DOWN, Event.Ending.DISK_FAILED);
            return false;
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            world.note(id, "fails: " + e);
            world.observer().onFailure(this, e);
            endProcess(State.DOWN, Event.Ending.FAILED);
            return false;
        }
    }

    private void onEvent(Event event) {
        world.digest(event.getClass().getName().hashCode());
        if (world.isTraced()) {
            world.note(id, event.toString());
        }
        world.observer().onEvent(this, event);
    }

    private void endProcess(State newState, Event.Ending ending) {
        Node ended = node;
        SimTransport endedTransport = transport;
        SimStorage endedStorage = storage;
        state = newState;
        node = null;
        transport = null;
        storage = null;
        inbox.clear();
        drainScheduled = false;
        paused = false;
        wakeAtMs = Node.NEVER;
        incarnation++;
        world.digest(-id);
        if (ended != null) {
            try {
                ended.close();
            } catch (RuntimeException e) {
                world.observer().onFailure(this, e);
            }
        }
        if (endedStorage != null) {
            endedStorage.unmount();
        }
        if (endedTransport != null) {
            endedTransport.end(newState);
        }
        if (!program.end(id).isClient()) {
            world.observer().onDriverEvent(new Event.NodeEnded(id, nowMs(), ending, ""));
        }
    }

    private final class MachineHost implements Host {
        @Override
        public void stopped() {
            stopped = true;
        }

        @Override
        public boolean stopsCopying(String topic, int partition, int leader) {
            return world.network().links().holdsPartition(topic, partition, id, leader);
        }

        @Override
        public String chosenError(int apiKey, String clientId) {
            Network network = world.network();
            Fault.Fail fail =
                    network.links().fails().isEmpty()
                            ? null
                            : network.links()
                                    .fail(apiKey, LinkEnd.ofClient(clientId), LinkEnd.of(id));
            if (fail == null) {
                return "";
            }
            network.change(links -> links.afterFailure(fail));
            if (!network.links().faults().contains(fail)) {
                world.observer()
                        .onDriverEvent(
                                new Event.FaultInjected(
                                        Event.OUTSIDE, world.nowMs(), fail.ended().text()));
            }
            return fail.error();
        }
    }
}
