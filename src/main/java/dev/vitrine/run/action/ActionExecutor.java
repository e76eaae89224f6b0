package dev.vitrine.run.action;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.cluster.live.time.TimeLimit;
import dev.vitrine.cluster.workload.Administrator;
import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.FaultTemplate;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.file.ActionReader;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultSyntaxException;
import dev.vitrine.model.fault.IdleFaults;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Runs actions on a cluster and its clients. They come from the steps of a lesson, the buttons of
/// the window and the lines that `serve` reads. There is no other way to run an action, so the
/// [ActionLog] is complete.
///
/// Any thread may call.
public final class ActionExecutor {
    /// The source that error messages name.
    private static final String LINE = "line";

    /// The setting of a client with the addresses that it tries first.
    private static final String BOOTSTRAP = "bootstrap.servers";

    private static final String BROKER = "broker ";

    /// How long every broker may need to learn an administrative change, also on a slow machine. A
    /// broker that is cut off counts until it is fenced.
    private static final Duration PROPAGATION_MAX = Duration.ofSeconds(5);

    /// How long a broker may need to stop and to start again for a new setting.
    private static final long STOP_MS_MAX = 20_000;

    private static final Duration READY_MAX = Duration.ofSeconds(20);

    /// The maximum number of unawaited requests without an answer.
    static final int UNAWAITED_MAX = 20;

    private final Cluster cluster;
    private final Workload workload;
    private final TimingPreset timings;
    private final CommandRunner commands;
    private final ActionLog actionLog = new ActionLog();
    private final Semaphore unawaited = new Semaphore(UNAWAITED_MAX);

    /// Throws an exception for a user's action that is not allowed now.
    private volatile Consumer<Action> limits = _ -> {};

    private volatile Consumer<Action.OfProgram> program =
            _ -> {
                throw new ClusterException(
                        "there is no program: vitrine test runs an exercise with yours");
            };

    /// Null unless each action also reaches a second cluster.
    private volatile @Nullable BothSides sides;

    /// @param timings the default settings of consumers
    public ActionExecutor(Cluster cluster, Workload workload, TimingPreset timings) {
        this.cluster = cluster;
        this.workload = workload;
        this.timings = timings;
        this.commands = new CommandRunner(cluster, CommandRunner.RUN_MAX);
    }

    /// Limits what users can do from now on. Steps of a lesson can do everything.
    ///
    /// @param limits throws a [ClusterException] with one sentence for an action that is not
    ///   allowed
    public void setLimits(Consumer<Action> limits) {
        this.limits = limits;
    }

    /// Sets the handler for actions on the student's program. Until then these actions are
    /// rejected.
    public void setProgram(Consumer<Action.OfProgram> program) {
        this.program = program;
    }

    /// From now on each action also reaches a second cluster. The log has each action once, as it
    /// was given.
    ///
    /// @param onLeft adapts an action for this cluster, as `onRight` does for the other cluster
    public void runAlsoOn(
            ActionExecutor right, UnaryOperator<Action> onLeft, UnaryOperator<Action> onRight) {
        sides =
                new BothSides(
                        action -> begin(onLeft.apply(action)),
                        action -> right.begin(onRight.apply(action)),
                        right::holdRate);
    }

    /// The runner for actions that are Kafka's command-line tools.
    public CommandRunner commands() {
        return commands;
    }

    /// All actions so far.
    public ActionLog actionLog() {
        return actionLog;
    }

    /// Parses a line: a [dev.vitrine.model.fault.Fault], a [dev.vitrine.model.fault.TimeCommand],
    /// or an action in JSON as in a lesson's step. The JSON can name topics and clients that exist
    /// now.
    ///
    /// @throws FaultSyntaxException with one sentence if the line is none of them
    /// @throws LessonFileException if the JSON is not an action
    public Action read(String line) {
        if (!line.startsWith("{")) {
            return Action.parse(line);
        }
        Json json = Json.parse(LINE, line);
        if (cluster.clock().isPaused()) {
            throw new ClusterException("can't run an action in JSON while time is paused");
        }
        SymbolTable symbols = SymbolTable.of(cluster.nodeIds().getLast(), 0);
        symbols.partitions().putAll(administrator().partitions());
        symbols.tables().addAll(workload.database().names());
        for (String client : workload.clients()) {
            ProducerPlan plan = workload.producerPlan(client);
            if (plan == null) {
                symbols.consumers().add(client);
            } else {
                symbols.producers().add(client);
                symbols.keys().addAll(plan.keys());
            }
        }
        return ActionReader.read(LINE, json, symbols);
    }

    /// Runs an action and adds it to the log.
    ///
    /// @param scripted true for a step of a lesson, false for a user
    /// @return completes when the action has taken effect, for example when a stopped broker is
    ///   down
    /// @throws ClusterException with one sentence if the action is not possible
    /// @throws dev.vitrine.cluster.workload.WorkloadException in the same way
    public CompletableFuture<Void> execute(Action action, boolean scripted) {
        if (!scripted) {
            limits.accept(action);
        }
        return runAndLog(action, scripted);
    }

    /// Runs a user's action. A client that runs already is stopped first, and starts again with the
    /// other settings.
    ///
    /// @return as [#execute]
    /// @throws ClusterException as [#execute]; if the action is not allowed, the client still runs
    @SuppressWarnings("FutureReturnValueIgnored") // StopClient is complete at once, or throws.
    public CompletableFuture<Void> change(Action action) {
        limits.accept(action);
        String client = action.startedClient();
        return UserRequest.call(_ -> {
            if (workload.clients().contains(client)) {
                runAndLog(new Action.StopClient(client), false);
            }
            return runAndLog(action, false);
        });
    }

    /// Runs a user's actions in order, and waits for each. After a failure, the clients that they
    /// have stopped start again.
    ///
    /// @throws ClusterException as [#execute]. If one action is not allowed, none runs
    public void executeAll(List<Action> actions) {
        checkLimits(actions);
        UserRequest.run(() -> runInOrder(actions));
    }

    /// Why a user may not run these actions now; empty if the limits allow them.
    public String refusal(List<Action> actions) {
        try {
            checkLimits(actions);
            return "";
        } catch (ClusterException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /// Checks each action against the limits, except the stop of a client that the same list starts
    /// again.
    private void checkLimits(List<Action> actions) {
        Set<String> started =
                actions.stream().map(Action::startedClient).collect(Collectors.toSet());
        actions.stream()
                .filter(each ->
                        !(each instanceof Action.StopClient(String name) && started.contains(name)))
                .forEach(limits);
    }

    private void runInOrder(List<Action> actions) {
        Map<String, Action> stopped = new LinkedHashMap<>();
        try {
            for (int i = 0; i < actions.size(); i++) {
                Action action = actions.get(i);
                // Not earlier, because a producer that still runs is not held back.
                prepare(actions.subList(i, Math.min(i + 2, actions.size())));
                if (action instanceof Action.StopClient(String name)
                        && workload.clients().contains(name)) {
                    startOf(name).ifPresent(start -> stopped.put(name, start));
                }
                runAndLog(action, false).join();
            }
        } catch (RuntimeException e) {
            workload.clients().forEach(stopped::remove);
            stopped.values().forEach(start -> runAndLog(start, false).join());
            throw e;
        }
    }

    /// The action that started a client, also if the client has ended recently.
    public Optional<Action> startOf(String client) {
        return Optional.ofNullable(workload.lastProducerPlan(client))
                .<Action>map(Action.StartProducer::new)
                .or(() ->
                        Optional.ofNullable(workload.lastConsumerPlan(client))
                                .map(Action.StartConsumer::new));
    }

    /// Holds back each producer that is paused right after its start, so that it sends no record in
    /// between, however slow the computer is. Call it before the actions run.
    public void prepare(List<Action> actions) {
        for (int i = 0; i + 1 < actions.size(); i++) {
            if (actions.get(i) instanceof Action.StartProducer(var plan)
                    && actions.get(i + 1).equals(new Action.PauseClient(plan.name()))) {
                holdRate(plan.name());
            }
        }
    }

    private void holdRate(String producer) {
        workload.holdRate(producer);
        BothSides both = sides;
        if (both != null) {
            both.holdRightRate().accept(producer);
        }
    }

    private CompletableFuture<Void> runAndLog(Action action, boolean scripted) {
        // A change of the time has no outcome, and a saved lesson leaves it out.
        return scripted || action instanceof Action.Time
                ? beginAndLog(action, scripted, false)
                : UserRequest.call(
                        request -> actionLog.whileUnderWay(() -> runInRequest(request, action)));
    }

    private CompletableFuture<Void> runInRequest(UserRequest request, Action action) {
        if (!request.hasBegun()) {
            workload.publish(new Event.ActionBegan(Event.OUTSIDE, cluster.clock().nowMs()));
        }
        Optional<ActionReport> report = ActionReport.of(action);
        report.filter(it -> it.action().isRequest()).ifPresent(this::publish);
        CompletableFuture<Void> effect = beginAndLog(action, false, request.hasBegun());
        request.add(
                action, all -> workload.publish(RequestReport.of(all, cluster.clock().nowMs())));
        report.filter(it -> !it.action().isRequest()).ifPresent(this::publish);
        return effect;
    }

    private void publish(ActionReport report) {
        workload.publish(
                new Event.UserActed(
                        Event.OUTSIDE, cluster.clock().nowMs(), report.action(), report.name()));
    }

    private CompletableFuture<Void> beginAndLog(Action action, boolean scripted, boolean follows) {
        long atMs = cluster.clock().nowMs();
        BothSides both = sides;
        CompletableFuture<Void> effect = both == null ? begin(action) : both.begin(action);
        actionLog.add(new ActionLog.Done(atMs, action, scripted, follows, UserRequest.number()));
        return effect;
    }

    /// Rejects a fault that would have no effect. An unknown node passes for any role, because the
    /// cluster reports that it is missing.
    private Fault rejectIfIneffective(Fault fault) {
        var nodes = cluster.nodes();
        new IdleFaults(
                        id ->
                                nodes.stream()
                                        .noneMatch(it -> it.node() == id && !it.role().isBroker()),
                        id ->
                                nodes.stream()
                                        .noneMatch(
                                                it -> it.node() == id && !it.role().isController()))
                .why(fault)
                .ifPresent(why -> {
                    throw new ClusterException(say(why));
                });
        return fault;
    }

    private CompletableFuture<Void> begin(Action action) {
        switch (action) {
            case Action.Break(FaultTemplate template) -> {
                return cluster.apply(rejectIfIneffective(template.fault()));
            }
            case Action.Time(var command) -> {
                return cluster.apply(command);
            }
            case Action.Unawaited(Action.Administrative request) -> {
                return startUnawaited(request);
            }
            case Action.Command command -> {
                return commands.begin(command);
            }
            case Action.Settle _ -> throw new ClusterException("settle works only in a lesson");
            case Action.AddBroker() -> cluster.addBroker();
            case Action.Administrative request -> sendAndWait(request);
            case Action.StartProducer(var plan) ->
                    workload.startProducer(plan.with(BOOTSTRAP, bootstrapAddress(plan.settings())));
            case Action.StartConsumer(var plan) ->
                    workload.startConsumer(
                            plan.withDefaults(timings.settings(TimingPreset.Where.CONSUMER))
                                    .with(BOOTSTRAP, bootstrapAddress(plan.settings())));
            case Action.StopClient(String client) -> workload.stop(client);
            case Action.CrashClient(String client) -> workload.crash(client);
            case Action.PauseClient(String client) -> workload.pause(client);
            case Action.ResumeClient(String client) -> workload.resume(client);
            case Action.Send(
                            String producer,
                            int records,
                            int partition,
                            var key,
                            var value,
                            var time,
                            var topic,
                            int _) ->
                    workload.send(producer, records, partition, key, value, time, topic);
            case Action.Acknowledge(String consumer, var type) ->
                    workload.acknowledge(consumer, type);
            case Action.DeleteKey(String producer, String key) -> workload.delete(producer, key);
            case Action.Transact(String producer, var call) -> workload.call(producer, call);
            case Action.CreateTable(var table) -> workload.database().create(table);
            case Action.Insert(var tables, String key, String value) ->
                    workload.insert(tables, key, value);
            case Action.OfProgram ofProgram -> program.accept(ofProgram);
        }
        return CompletableFuture.completedFuture(null);
    }

    /// The bootstrap address of a client. `broker 2` becomes that broker's address, and an address
    /// must belong to this cluster. Empty if the setting is absent: the client then knows all
    /// brokers.
    private String bootstrapAddress(Map<String, String> settings) {
        String named = settings.getOrDefault(BOOTSTRAP, "");
        if (!named.startsWith(BROKER)) {
            if (!named.isEmpty() && !List.of(cluster.bootstrap().split(",")).contains(named)) {
                throw new ClusterException(
                        named + " is not the address of a broker of this cluster");
            }
            return named;
        }
        int broker = Integer.parseInt(named.substring(BROKER.length()));
        return cluster.nodes().stream()
                .filter(node -> node.node() == broker && node.role().isBroker())
                .map(ActionExecutor::address)
                .findFirst()
                .orElseThrow(() -> new ClusterException("there is no broker " + broker));
    }

    private CompletableFuture<Void> startUnawaited(Action.Administrative request) {
        if (!unawaited.tryAcquire()) {
            throw new ClusterException(
                    "the cluster has not answered " + UNAWAITED_MAX + " earlier requests yet");
        }
        return RetryingRequest.begin(request.text(), () -> send(request))
                .whenComplete((_, _) -> unawaited.release());
    }

    private void sendAndWait(Action.Administrative request) {
        if (cluster.clock().isPaused()) {
            // The caller would wait for an answer and could not resume time.
            throw new ClusterException("can't run \"" + request.text() + "\" while time is paused");
        }
        send(request);
        cluster.awaitPropagation(PROPAGATION_MAX);
    }

    /// The administrator, set to avoid the brokers that are paused now.
    private Administrator administrator() {
        workload.administrator()
                .avoid(
                        cluster.nodes().stream()
                                .filter(node ->
                                        node.role().isBroker()
                                                && node.state() == NodeStatus.State.PAUSED)
                                .map(ActionExecutor::address)
                                .collect(Collectors.toSet()));
        return workload.administrator();
    }

    private static String address(NodeStatus broker) {
        return "127.0.0.1:" + broker.brokerPort();
    }

    private void send(Action.Administrative request) {
        Administrator administrator = administrator();
        switch (request) {
            case Action.CreateTopic(TopicPlan topic) -> create(topic);
            case Action.CreatePartitions(String topic, int partitions, var replicas) ->
                    administrator.createPartitions(topic, partitions, replicas);
            case Action.SetUser(String user, boolean exists) when exists ->
                    workload.users().create(user, cluster.loginBootstrap());
            case Action.SetUser(String user, boolean _) -> workload.users().delete(user);
            case Action.SetAcl(var acl, boolean exists) -> administrator.setAcl(acl, exists);
            case Action.DeleteTopic(String topic) -> administrator.deleteTopic(topic);
            case Action.DeleteGroup(String group) -> administrator.deleteGroup(group);
            case Action.RemoveBroker(int broker) ->
                    new BrokerRemoval(cluster, administrator, broker).run();
            case Action.Reassign move -> new ThrottledMove(administrator, move).run();
            case Action.Elect(var id, boolean unclean) ->
                    administrator.elect(id.topic(), id.partition(), unclean);
            case Action.SetOffsets(var offsets) -> administrator.setOffsets(offsets);
            case Action.SendRecord(var record) -> workload.hand().send(record);
            case Action.Configure set when set.owner() instanceof Owner.Producer(String name) -> {
                ProducerPlan plan = set.in(workload.producer(name).plan());
                workload.restartProducer(plan.with(BOOTSTRAP, bootstrapAddress(plan.settings())));
            }
            case Action.Configure configure when configure.restartsBrokers() ->
                    brokersOf(configure.owner()).forEach(broker -> restart(broker, configure));
            case Action.Configure(Owner owner, String setting, var value) ->
                    administrator.set(owner, setting, value);
        }
    }

    private List<Integer> brokersOf(Owner owner) {
        return switch (owner) {
            case Owner.Broker(int id) -> List.of(id);
            case Owner.AllBrokers() ->
                    cluster.nodes().stream()
                            .filter(node -> node.role().isBroker())
                            .map(NodeStatus::node)
                            .toList();
            case Owner.Topic _, Owner.Group _, Owner.Clients _, Owner.Producer _ -> List.of();
        };
    }

    /// Changes a setting in a broker's properties file, and restarts the broker if it runs.
    private void restart(int broker, Action.Configure with) {
        boolean isDown =
                cluster.nodes().stream()
                        .anyMatch(node ->
                                node.node() == broker && node.state() == NodeStatus.State.DOWN);
        cluster.setAtStart(broker, with.setting(), with.value());
        if (isDown) {
            return;
        }
        var laggedBefore = cluster.laggingReplicas().of(broker);
        try {
            TimeLimit.get(cluster.stop(broker), STOP_MS_MAX);
            cluster.restart(broker);
            cluster.awaitReady(READY_MAX);
            // Otherwise a partition could have no leader while the next broker restarts.
            cluster.laggingReplicas().awaitInSync(broker, laggedBefore, READY_MAX);
        } catch (ExecutionException | TimeoutException e) {
            throw new ClusterException("broker " + broker + " did not stop", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while broker " + broker + " restarted", e);
        }
    }

    private void create(TopicPlan topic) {
        Administrator administrator = workload.administrator();
        if (topic.replicas().isEmpty()) {
            administrator.createTopic(
                    topic.name(), topic.partitions(), topic.replicationFactor(), topic.settings());
        } else {
            administrator.createTopic(topic.name(), topic.replicas(), topic.settings());
        }
    }
}
