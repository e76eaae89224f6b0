package dev.vitrine.cluster.live;

import dev.vitrine.cluster.live.files.HiddenFolder;
import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.cluster.live.time.TimeKeeper;
import dev.vitrine.cluster.live.time.TimeLimit;
import dev.vitrine.engine.broker.Broker;
import dev.vitrine.engine.broker.NodeConfig;
import dev.vitrine.engine.broker.SaslListener;
import dev.vitrine.engine.broker.api.ControllerEndpoint;
import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.config.Settings;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.env.StorageException;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.TimeCommand;
import dev.vitrine.model.fault.TimeCommand.Goal;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/// A running cluster: nodes with sockets on 127.0.0.1 that can be killed, stopped, restarted and
/// cut off.
///
/// Every method may be called from any thread. A command that is not possible, for example to kill
/// a node that is down, throws a [ClusterException] with one sentence for the user.
public final class Cluster implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    /// The most nodes that a cluster can have.
    public static final int NODES_MAX = 16;

    /// How long a killed node may need for the input that it is handling.
    private static final long KILL_MS_MAX = 10_000;

    /// How long [#close] waits for nodes whose data is kept to shut down cleanly. It is enough for
    /// a slow machine, but less than the ten seconds after which service managers kill a process.
    private static final long CLOSE_MS_MAX = 8_000;

    private final ClusterConfig config;
    private final Settings settings;
    private final EventHub hub;
    private final NodeFactory factory;
    private final DataFolder folder;
    private final HiddenFolder hidden;
    private final DilatableClock clock;
    private final TimeKeeper keeper;
    private final Network network = new Network();
    private final LogTap logTap = new LogTap();
    private final Readiness readiness = new Readiness();
    private final LaggingReplicas laggingReplicas = new LaggingReplicas();
    private final ConcurrentSkipListMap<Integer, ManagedNode> members =
            new ConcurrentSkipListMap<>();
    private final Injector injector;
    private final Stepper stepper;
    private final TimeSkipper skipper;
    private final Thread atExit = new Thread(this::close, "vitrine-close");
    private boolean closed;
    private volatile boolean isDiscarded;
    private volatile Runnable beforeClose = () -> {};

    /// The nodes of all clusters that have this cluster's time.
    private final List<ManagedNode> timed;

    /// Whether the time is that of another cluster.
    private final boolean isBeside;

    /// @param first the cluster whose time this one shares; null for a time of its own
    private Cluster(
            ClusterConfig config,
            EventHub hub,
            NodeFactory factory,
            LongSupplier dateMs,
            @Nullable Cluster first) {
        this.isBeside = first != null;
        this.timed = first == null ? new CopyOnWriteArrayList<>() : first.timed;
        this.clock = first == null ? new DilatableClock(dateMs, System::nanoTime) : first.clock;
        this.keeper = first == null ? new TimeKeeper(clock) : first.keeper;
        this.injector = new Injector(this, members, network, clock, this::emit);
        this.stepper = first == null ? new Stepper(timed, clock) : first.stepper;
        this.skipper = first == null ? new TimeSkipper(timed, clock, keeper) : first.skipper;
        this.settings = config.check();
        this.hub = hub;
        this.factory = factory;
        this.folder = DataFolder.open(config);
        Path ofNode = folder.nodeFolder(1);
        this.hidden =
                HiddenFolder.of(
                        ofNode.toString(),
                        ofNode.normalize().toString(),
                        ofNode.toAbsolutePath().normalize().toString());
        network.tap().hide(hidden);
        this.config = StoredNodes.fitted(config, folder.roles(), config.roles());
        clock.onChange(this::wakeAll);
        clock.onPace((paused, slowdown) ->
                emit(new Event.TimeChanged(Event.OUTSIDE, clock.nowMs(), paused, slowdown)));
        clock.onDate((atMs, date) -> emit(new Event.DateChanged(Event.OUTSIDE, atMs, date)));
    }

    /// Starts a cluster with its own event hub.
    public static Cluster start(ClusterConfig config) {
        return start(config, new EventHub());
    }

    /// Starts a cluster that publishes all events to `hub`, from the start of its nodes. Returns
    /// when the nodes run and their ports are open; [#awaitReady] waits until they serve clients.
    ///
    /// @throws ClusterException with one sentence when the cluster cannot start; then nothing of it
    ///   is left
    public static Cluster start(ClusterConfig config, EventHub hub) {
        return start(config, hub, Broker::new);
    }

    /// Starts a cluster of nodes that `factory` creates.
    public static Cluster start(ClusterConfig config, EventHub hub, NodeFactory factory) {
        return start(config, hub, factory, System::currentTimeMillis);
    }

    /// Starts a cluster with another clock for its outside clients than the machine's.
    ///
    /// @param dateMs that clock, in milliseconds since the epoch; it may jump
    public static Cluster start(
            ClusterConfig config, EventHub hub, NodeFactory factory, LongSupplier dateMs) {
        return started(new Cluster(config, hub, factory, dateMs, null));
    }

    /// Starts a second cluster with this cluster's time. They pause, slow down, step and skip
    /// together, and their events have the same times. Close the second one first.
    ///
    /// @throws ClusterException as [#start(ClusterConfig, EventHub)]
    public Cluster startBeside(ClusterConfig other, EventHub otherHub) {
        return started(new Cluster(other, otherHub, factory, System::currentTimeMillis, this));
    }

    private static Cluster started(Cluster cluster) {
        try {
            cluster.startAll();
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private synchronized void startAll() {

        if (config.pausesOnDisk()) {
            folder.dates().ifPresent(clock::continueAfter);
            folder.saveDates(clock.history());
        }
        Runtime.getRuntime().addShutdownHook(atExit);
        if (!isBeside) {
            keeper.start();
        }
        List<Role> roles = folder.roles();
        for (int nodeId = 1; nodeId <= roles.size(); nodeId++) {
            if (!folder.isRemoved(nodeId)) {
                members.put(nodeId, member(nodeId, roles.get(nodeId - 1)));
            }
        }
        timed.addAll(members.values());
        // All fixed ports first, so that the system does not choose one of them for another node.
        members.values().forEach(member -> member.ports.hold());
        Map<Integer, Ports.Listeners> listeners = new ConcurrentSkipListMap<>();
        try {
            members.forEach((nodeId, member) -> listeners.put(nodeId, member.ports.listen()));
            members.forEach((nodeId, member) -> prepare(member));
            members.forEach((nodeId, member) -> run(member, listeners.get(nodeId)));
        } catch (RuntimeException e) {
            listeners.values().forEach(Ports.Listeners::close);
            throw e;
        }
    }

    private ManagedNode member(int nodeId, Role role) {
        int port = config.portOf(nodeId);
        String rack = nodeId <= config.racks().size() ? config.racks().get(nodeId - 1) : "";
        Ports ports =
                new Ports(
                        role,
                        port,
                        config.extraPortsOf(nodeId),
                        config.secondPortOf(nodeId),
                        config.saslPortOf(nodeId),
                        PortReservation::socket);
        return new ManagedNode(
                nodeId,
                role,
                rack,
                ports,
                new StartSettings(config, ports),
                folder.nodeStorage(nodeId, logTap));
    }

    private void prepare(ManagedNode member) {
        network.register(member.id, member.ports);
        if (member.role.isBroker()) {
            readiness.expect(member.id);
        }
    }

    private void run(ManagedNode member, Ports.@Nullable Listeners listeners) {
        if (listeners == null) {
            throw new ClusterException("node " + member.id + " has no ports");
        }
        NodeConfig described =
                new NodeConfig(
                        member.id,
                        member.role.isBroker(),
                        member.role.isController(),
                        (int)
                                members.values().stream()
                                        .filter(each -> each.role.isBroker())
                                        .count(),
                        voters(),
                        folder.clusterId(),
                        member.ports.brokerPort(),
                        member.ports.controllerPort(),
                        member.rack,
                        settings.over(member.settings.values())
                                .over(
                                        Map.of(
                                                BrokerSettings.LOG_DIRS.name(),
                                                folder.nodeFolder(member.id).toString())),
                        config.isRepeatable(),
                        (short) 0,
                        config.second(),
                        config.sasl()
                                .map(it ->
                                        new SaslListener(
                                                network::saslPortOf, it.users(), it.scram())));
        LiveNode run =
                new LiveNode(
                        described,
                        factory,
                        network,
                        member.ports,
                        listeners,
                        member.storage,
                        clock,
                        keeper,
                        member.skewMs,
                        this::emit);
        member.run = run;
        run.start();
    }

    private List<ControllerEndpoint> voters() {
        return members.values().stream()
                .filter(member -> member.role.isController())
                .map(member -> new ControllerEndpoint(member.id, member.ports.controllerPort()))
                .toList();
    }

    private void emit(Event event) {
        if (event instanceof Event.LogCut cut) {
            LOG.warn("Node {}: {}", cut.node(), cut.text());
        }
        if (event instanceof Event.TopicCreationFailed failed) {
            LOG.warn("Node {}: {}", failed.node(), failed.text());
        }
        laggingReplicas.observe(event);
        readiness.observe(event);
        hub.publish(hidden.hiddenIn(event));
        stepper.observe(event);
    }

    // ---- what there is -------------------------------------------------------------------------

    /// The brokers' addresses for a client: `127.0.0.1:19092,127.0.0.1:19093`.
    public String bootstrap() {
        return members.values().stream()
                .filter(member -> member.role.isBroker())
                .map(member -> "127.0.0.1:" + member.ports.brokerPort())
                .collect(Collectors.joining(","));
    }

    /// The addresses of the second listener: `host.docker.internal:29092,…`; empty without one.
    public String secondBootstrap() {
        return members.values().stream()
                .filter(member -> member.role.isBroker())
                .flatMap(member -> config.second().map(it -> it.addressOf(member.id)).stream())
                .collect(Collectors.joining(","));
    }

    /// The addresses for clients that log in; empty without a SASL listener.
    public String loginBootstrap() {
        return loginPorts().stream()
                .map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(","));
    }

    /// The ports of these addresses.
    public List<Integer> loginPorts() {
        return members.keySet().stream()
                .map(network::saslPortOf)
                .filter(port -> port != 0)
                .toList();
    }

    /// 22 characters of base64, kept with the data.
    public String clusterId() {
        return folder.clusterId();
    }

    /// What a user who opened stored data should know, one sentence each, without a full stop.
    public List<String> notices() {
        return folder.notices();
    }

    /// The nodes' ids, in order.
    public List<Integer> nodeIds() {
        return List.copyOf(members.keySet());
    }

    /// The current state of each node, in the order of their ids.
    public List<NodeStatus> nodes() {
        return members.values().stream()
                .map(member ->
                        new NodeStatus(
                                member.id,
                                member.role,
                                member.state(),
                                member.ports.brokerPort(),
                                member.ports.controllerPort()))
                .toList();
    }

    /// The lasting faults that are in effect now.
    public List<Fault> faults() {
        return injector.faults();
    }

    /// Starts or stops keeping the newest requests and responses as bytes. At first they are not
    /// kept. Those of clients whose id begins with `vitrine.` are never kept.
    public void keepFrames(boolean kept) {
        network.tap().turn(kept);
    }

    /// The bytes of a request that a node received, and of its response, if they are still kept.
    ///
    /// @param connection and `correlationId` are those of the request's event
    public RequestResponse frames(int node, long connection, int correlationId) {
        return network.tap().find(node, connection, correlationId);
    }

    /// Hands over all frames that are kept, and from now on each new frame and everything that is
    /// written to the logs of partitions.
    ///
    /// @param reader is called on the nodes' threads, and must return quickly
    public void captureBytes(Consumer<CapturedBytes> reader) {
        network.tap().open(reader);
        logTap.open(reader);
    }

    /// Publishes all events of the cluster.
    public EventHub hub() {
        return hub;
    }

    /// The nodes' time.
    public DilatableClock clock() {
        return clock;
    }

    /// The same time for Kafka's clients in this process. It waits for each
    /// [org.apache.kafka.common.utils.internals.KafkaThread] that reads it.
    public Clock clientClock() {
        return keeper.clients();
    }

    /// Publishes an event of a client that uses [#clientClock]. From its start on, the brokers
    /// measure its quotas in the cluster's time.
    public void publishOfClient(Event event) {
        if (event instanceof Event.ClientStarted started) {
            network.ownClients().add(started.client());
        }
        hub.publish(event);
    }

    /// Whether the computer is so busy that the time is noticeably slower than it should be.
    public boolean isLagging() {
        return keeper.isLagging();
    }

    /// What a node's own log of a partition holds, committed or not: at most `recordsMax` records,
    /// and at most [LogReader#BYTES_MAX] of batches. The node reads it between two of its inputs.
    ///
    /// @param fromOffset the first offset; the start of the log when that is higher
    /// @param recordsMax 0 for only the offsets, at most [LogReader#RECORDS_MAX]
    /// @return fails with a [ClusterException] when the node is down or has no such replica
    public CompletableFuture<LoggedRecords> records(
            int node, String topic, int partition, long fromOffset, int recordsMax) {
        return new LogReader(running(node), node, topic, partition)
                .read(fromOffset, recordsMax, LoggedRecord.Extent.BEGINNING);
    }

    /// As [#records], with all bytes and headers.
    public CompletableFuture<LoggedRecords> wholeRecords(
            int node, String topic, int partition, long fromOffset, int recordsMax) {
        return new LogReader(running(node), node, topic, partition)
                .read(fromOffset, recordsMax, LoggedRecord.Extent.WHOLE);
    }

    /// The CRC-32C of a node's whole log of a partition. Two logs with the same batches have the
    /// same checksum.
    ///
    /// @return fails with a [ClusterException] when the node is down, has no such replica, or the
    ///   log is too long to read at once
    public CompletableFuture<Long> checksum(int node, String topic, int partition) {
        return new LogReader(running(node), node, topic, partition).checksum();
    }

    public LaggingReplicas laggingReplicas() {
        return laggingReplicas;
    }

    /// Waits until every running broker is registered and unfenced, and all of them know it.
    ///
    /// @throws ClusterException with one sentence that says what is missing when the time is up, or
    ///   when all brokers have failed
    public void awaitReady(Duration atMost) {
        try {
            readiness
                    .await(atMost)
                    .ifPresent(missing -> {
                        throw new ClusterException("the cluster did not become ready: " + missing);
                    });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while waiting for the cluster", e);
        }
    }

    /// Waits until every running broker that is not fenced has applied all metadata that is
    /// committed now, so that any of them can answer a client correctly. Kafka answers an
    /// administrator before that.
    ///
    /// @return false when the time is up: a broker is cut off or paused, and not fenced yet
    public boolean awaitPropagation(Duration atMost) {
        try {
            TimeLimit limit = new TimeLimit(atMost);
            return readiness.awaitApplied(limit)
                    && Backlogs.awaitEmpty(ManagedNode.running(members.values()), limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    // ---- what can be done to it ----------------------------------------------------------------

    /// Ends a node abruptly: its sockets are reset, and with `powerLoss` it loses what it had not
    /// flushed. Returns when the node is down.
    public synchronized void kill(int node, boolean powerLoss) {
        LiveNode run = running(node);
        run.kill(powerLoss);
        awaitEnd(node, run, KILL_MS_MAX);
    }

    /// Shuts a node down cleanly.
    ///
    /// @return completes when the node is down, for any reason
    public synchronized CompletableFuture<Void> stop(int node) {
        LiveNode run = running(node);
        if (run.state() == NodeStatus.State.PAUSED) {
            throw new ClusterException("node " + node + " is paused");
        }
        run.stop();
        return run.ended().thenAccept(_ -> {});
    }

    /// Starts a node that is down, with its disk and its ports. Returns when its ports are open.
    public synchronized void restart(int node) {
        checkOpen();
        ManagedNode member = member(node);
        if (member.state() != NodeStatus.State.DOWN) {
            throw new ClusterException("node " + node + " is not down");
        }
        Ports.Listeners listeners = member.ports.listen();
        prepare(member);
        run(member, listeners);
    }

    /// Changes a setting in a node's properties file. It takes effect when the node starts.
    ///
    /// @param value null for the value of the whole cluster
    /// @throws ClusterException with one sentence when the node could not start with it
    public synchronized void setAtStart(int node, String name, @Nullable String value) {
        checkOpen();
        member(node).settings.set(name, value);
    }

    /// Whether each broker's properties file has this value.
    public boolean startsWith(String name, String value) {
        return members.values().stream()
                .filter(each -> each.role.isBroker())
                .allMatch(each ->
                        value.equals(
                                each.settings
                                        .values()
                                        .getOrDefault(
                                                name, config.settings().getOrDefault(name, ""))));
    }

    /// Deletes all files of a node that is down. It will start without data.
    public synchronized void wipe(int node) {
        checkOpen();
        ManagedNode member = member(node);
        if (member.state() != NodeStatus.State.DOWN) {
            throw new ClusterException("node " + node + " is not down");
        }
        try {
            folder.wipe(member.storage, node);
        } catch (StorageException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Adds a broker that is not a controller, and starts it.
    ///
    /// @return its id, the lowest free one
    public synchronized int addBroker() {
        checkOpen();
        int nodeId = 1;
        while (members.containsKey(nodeId)) {
            nodeId++;
        }
        if (nodeId > NODES_MAX) {
            throw new ClusterException("a cluster can have at most " + NODES_MAX + " nodes");
        }
        List<Role> roles = new ArrayList<>(folder.roles());
        if (nodeId > roles.size()) {
            roles.add(Role.BROKER);
        }
        ManagedNode added = member(nodeId, Role.BROKER);
        Ports.Listeners listeners = added.ports.listen();
        try {
            folder.saveRoles(roles);
            folder.saveRemoved(nodeId, false);
        } catch (StorageException e) {
            listeners.close();
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
        members.put(nodeId, added);
        timed.add(added);
        prepare(added);
        run(added, listeners);
        return nodeId;
    }

    /// @throws ClusterException with one sentence if the node is a controller, or the last broker
    public void checkRemovable(int node) {
        if (member(node).role.isController()) {
            throw new ClusterException(
                    "node "
                            + node
                            + " is a controller, and the controllers of a cluster cannot change");
        }
        if (members.values().stream().noneMatch(each -> each.id != node && each.role.isBroker())) {
            throw new ClusterException("a cluster needs a broker");
        }
    }

    /// Forgets a broker that is down, and releases its ports. The next new broker gets its id.
    public synchronized void removeBroker(int node) {
        checkOpen();
        checkRemovable(node);
        ManagedNode member = member(node);
        if (!member.isDown()) {
            throw new ClusterException("node " + node + " is not down");
        }
        try {
            folder.saveRemoved(node, true);
        } catch (StorageException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
        members.remove(node);
        timed.remove(member);
        member.ports.free();
    }

    /// Applies a fault, or a repair.
    ///
    /// @return completes when it is in effect: a stopped node is down, a hold affects every node
    /// @throws ClusterException with one sentence when it cannot be applied
    public synchronized CompletableFuture<Void> apply(Fault fault) {
        checkOpen();
        return injector.apply(fault);
    }

    /// Resets the connections of all other clients than these, and drops their held requests. So
    /// nothing arrives any more from a program that was killed.
    public synchronized void resetClientsExcept(List<String> ids) {
        for (LiveNode run : ManagedNode.running(members.values())) {
            // A node that ends in the meantime has no sockets.
            LiveNode.answer(run.resetClients(ids).exceptionally(_ -> false));
        }
    }

    /// Gives a data folder the limit of a temporary one.
    public void limitDisk() {
        folder.quota().limit();
    }

    /// Lets a reader see the data folder while time is paused and no node writes.
    public synchronized void readFolder(Consumer<Path> reader) {
        checkOpen();
        boolean wasPaused = clock.isPaused();
        CompletableFuture<Boolean> read = new CompletableFuture<>();
        clock.pause();
        try {
            for (LiveNode run : ManagedNode.running(members.values())) {
                CompletableFuture<Boolean> waits = new CompletableFuture<>();
                // A node that ends in the meantime writes nothing more.
                LiveNode.answer(
                        CompletableFuture.anyOf(
                                waits,
                                run.ask(_ -> waits.complete(true) && read.join())
                                        .exceptionally(_ -> false)));
            }
            folder.saveDates(clock.history());
            reader.accept(folder.root());
        } finally {
            read.complete(true);
            if (!wasPaused) {
                clock.resume();
            }
        }
    }

    // ---- its time ------------------------------------------------------------------------------

    /// Pauses, resumes, slows down or steps the cluster's time.
    ///
    /// @return completes when the command is done. A run to a goal is done when the goal is
    ///   reached, or when another command changes the time before that
    /// @throws ClusterException with one sentence when the command is not possible
    public CompletableFuture<Void> apply(TimeCommand action) {
        switch (action) {
            case TimeCommand.StandStill() -> {
                stepper.forgetRun();
                clock.pause();
            }
            case TimeCommand.GoOn() -> {
                stepper.forgetRun();
                clock.resume();
            }
            case TimeCommand.SlowDown(int slowdown) -> clock.setSlowdown(slowdown);
            case TimeCommand.Step() -> step();
            case TimeCommand.RunTo(Goal goal) -> {
                return runUntil(goal).handle((_, _) -> null);
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    /// Moves the time forward a little if it runs at its normal speed, and all nodes and all
    /// threads that use [#clientClock] only wait. It does not know of outside clients. Only one
    /// thread may call it.
    ///
    /// @param wakeClients lets those threads read the clock again
    /// @return whether time was skipped
    public boolean skipIdleTime(Runnable wakeClients) {
        return skipper.skip(wakeClients);
    }

    /// Lets one thing happen while the time is paused: a node handles the input that has waited
    /// longest, or the time advances to the next deadline of any node. This repeats until a node
    /// reports an event.
    ///
    /// @return false when there was nothing that could happen
    /// @throws ClusterException when the time is not paused
    public boolean step() {
        return stepper.step();
    }

    /// Resumes the time until something of a kind happens. Then it pauses again, before anything
    /// else happens at the node that reported the event.
    ///
    /// @return completes with the event; with an exception when another command changed the time
    ///   before
    public CompletableFuture<Event> runUntil(Goal kind) {
        return stepper.runUntil(kind);
    }

    private ManagedNode member(int node) {
        return injector.member(node);
    }

    TimeKeeper keeper() {
        return keeper;
    }

    LiveNode running(int node) {
        return member(node).running();
    }

    private void checkOpen() {
        if (closed) {
            throw new ClusterException("the cluster is closed");
        }
    }

    private void wakeAll() {
        ManagedNode.running(members.values()).forEach(LiveNode::wake);
    }

    private static void awaitEnd(int node, LiveNode run, long msMax) {
        try {
            TimeLimit.get(run.ended(), msMax);
        } catch (TimeoutException | ExecutionException e) {
            throw new ClusterException("node " + node + " did not end within " + msMax + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while waiting for node " + node, e);
        }
    }

    /// The caller will delete the data folder, so [#close] need not wait for a clean shutdown.
    public void discard() {
        isDiscarded = true;
    }

    /// Whether the data is kept after the end.
    public boolean isStored() {
        return config.dataDir().isPresent() && !isDiscarded;
    }

    /// Sets what runs before [#close] ends the nodes, also when a signal ends the process.
    public void beforeClose(Runnable action) {
        beforeClose = action;
    }

    /// Ends all nodes and releases the folder and the ports. Nodes whose data is kept shut down
    /// cleanly, if there is enough time. A temporary folder is deleted.
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        beforeClose.run();
        stepper.forgetRun();
        clock.setSlowdown(1);
        clock.resume();
        if (isStored()) {
            stopAll();
        }
        ManagedNode.running(members.values()).forEach(run -> run.kill(false));
        for (ManagedNode member : members.values()) {
            LiveNode run = member.run;
            try {
                if (run != null) {
                    awaitEnd(member.id, run, KILL_MS_MAX);
                }
            } catch (ClusterException e) {
                LOG.warn("{}", e.getMessage());
            }
            member.ports.free();
        }
        if (!isBeside) {
            keeper.close();
        }
        network.closeKept();
        if (config.pausesOnDisk() && isStored()) {
            folder.saveDates(clock.history());
        }
        folder.close();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // The process is ending, and this is its shutdown hook.
        }
    }

    private void stopAll() {
        List<CompletableFuture<?>> ends = new ArrayList<>();
        for (LiveNode run : ManagedNode.running(members.values())) {
            run.resume();
            run.stop();
            ends.add(run.ended());
        }
        try {
            CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new))
                    .get(CLOSE_MS_MAX, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            LOG.debug("Some nodes did not stop in time", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
