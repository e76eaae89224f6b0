package dev.vitrine.ui.run;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.PortInUseException;
import dev.vitrine.cluster.workload.Administrator;
import dev.vitrine.cluster.workload.Auditor;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Control;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.RightSide;
import dev.vitrine.run.saved.ClusterPlan;
import dev.vitrine.run.saved.KeptCluster;
import dev.vitrine.run.saved.StoredLeaders;
import dev.vitrine.ui.model.Forms;

import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The window's controls of a [LiveRun], in free play or with the player of a lesson.
///
/// Commands, and reading logs or settings, block: never call them on the JavaFX thread. A failure
/// throws an exception whose message is a sentence for the user.
public final class Session implements AutoCloseable {
    private static final Duration READY_MAX = Duration.ofSeconds(60);

    private final LiveRun run;
    private final @Nullable Player player;
    private final Cluster cluster;
    private final Workload workload;
    private final Auditor auditor;

    /// Null unless a lesson has a second cluster.
    private final @Nullable Auditor rightAuditor;

    private String remark;
    private boolean isRemarkUrgent;
    private @Nullable SessionThread thread;
    private volatile boolean replaying;

    /// The cluster's time at which [#fill] has ended.
    private volatile long filledAtMs = Long.MIN_VALUE;

    private volatile @Nullable ClusterPlan plan;
    private @Nullable KeptCluster kept;

    /// Null unless the cluster is continued.
    private volatile @Nullable StoredLeaders leaders;

    /// The reason why Vitrine does not keep this cluster of free play on disk; empty if it keeps
    /// the cluster, or is not meant to.
    private volatile String whyNotKept = "";

    /// The reason why the newest plan is not stored in the folder; empty if it is stored.
    private volatile String whyNotStored = "";

    private Session(LiveRun run, @Nullable Player player) {
        this.run = run;
        this.player = player;
        this.cluster = run.cluster();
        cluster.keepFrames(true);
        this.workload = run.workload();
        this.auditor = run.startAuditor();
        RightSide right = player == null ? null : player.right();
        this.rightAuditor = right == null ? null : right.run().startAuditor();
        this.remark =
                cluster.notices().stream().map(Session::sentence).collect(Collectors.joining(" "));
    }

    /// Starts the cluster of a lesson.
    ///
    /// @param ports the preferred ports; the system chooses others when they are taken
    public static Session open(
            Lesson lesson, TimingPreset timings, ClusterSetup ports, EventHub hub) {
        return open(lesson, timings, ports, hub, new EventHub(), UnaryOperator.identity());
    }

    /// @param rightHub gets the events of the second cluster, if the lesson has one
    /// @param change changes the configuration of the cluster
    public static Session open(
            Lesson lesson,
            TimingPreset timings,
            ClusterSetup ports,
            EventHub hub,
            EventHub rightHub,
            UnaryOperator<ClusterConfig> change) {
        return onFreePorts(
                ports,
                free -> {
                    Player player =
                            Player.open(
                                    lesson,
                                    timings,
                                    hub,
                                    rightHub,
                                    config -> free.putPortsInto(change.apply(config)));
                    return new Session(player.run(), player);
                });
    }

    /// Starts a cluster for free play.
    ///
    /// @param setup with ports as for a lesson
    /// @param data the folder of a stored cluster, which keeps its nodes; null for a new cluster
    public static Session open(
            ClusterSetup setup, TimingPreset timings, @Nullable Path data, EventHub hub) {
        return onFreePorts(
                setup.forWindow(),
                free -> new Session(LiveRun.start(free.config(timings, data), timings, hub), null));
    }

    /// Starts a cluster of free play in a folder that Vitrine keeps. The session closes that
    /// folder.
    ///
    /// @param ports as for a lesson
    public static Session open(
            ClusterConfig config,
            TimingPreset timings,
            ClusterSetup ports,
            KeptCluster kept,
            EventHub hub) {
        Optional<String> missingLogs = kept.missingLogs();
        Session started =
                onFreePorts(
                        ports,
                        free ->
                                new Session(
                                        LiveRun.start(
                                                free.putPortsInto(config).withDataDir(kept.data()),
                                                timings,
                                                hub),
                                        null));
        started.cluster.limitDisk();
        started.kept = kept;
        missingLogs.ifPresent(sentence -> {
            started.remark = (sentence + " " + started.remark).strip();
            started.isRemarkUrgent = true;
        });
        return started;
    }

    /// Empty if Vitrine does not keep this cluster.
    public Optional<KeptCluster> kept() {
        return Optional.ofNullable(kept).filter(_ -> whyNotKept.isEmpty());
    }

    /// @param why empty if Vitrine keeps this cluster
    public void setNotKept(String why) {
        whyNotKept = why;
    }

    /// The reason why the cluster's present state is not saved, although Vitrine tries to keep it;
    /// otherwise empty.
    public Optional<String> whyNotSaved() {
        return Stream.of(whyNotKept, whyNotStored)
                .filter(why -> !why.isEmpty())
                .findFirst()
                .map(Session::sentence);
    }

    /// Empty outside free play.
    public Optional<ClusterPlan> plan() {
        return Optional.ofNullable(plan);
    }

    /// From now on [#plan] follows the actions, beginning with those that are done. A kept cluster
    /// stores each change.
    public void follow(ClusterPlan first) {
        plan = first;
        run.executor()
                .actionLog()
                .setListener(done -> changePlan(now -> now.after(done.action(), !done.scripted())));
    }

    /// Changes the plan, and stores it if the cluster is kept. Also retries a store that failed
    /// before. Call it only after [#follow].
    public synchronized void changePlan(UnaryOperator<ClusterPlan> change) {
        ClusterPlan next = change.apply(plan().orElseThrow());
        boolean isNew = !next.equals(plan);
        plan = next;
        if (isNew || !whyNotStored.isEmpty()) {
            try {
                kept().ifPresent(folder -> folder.store(next));
                whyNotStored = "";
            } catch (ClusterException e) {
                whyNotStored = String.valueOf(e.getMessage());
            }
        }
    }

    /// If the cluster does not start, tries ports of the system's choice, and no second listener.
    private static Session onFreePorts(ClusterSetup asked, Function<ClusterSetup, Session> start) {
        ClusterSetup alone = asked.withSecond(Optional.empty());
        List<ClusterSetup> attempts =
                Stream.of(asked, asked.withPort(0), alone, alone.withPort(0))
                        .flatMap(it -> Stream.of(it, it.withAnySaslPort()))
                        .distinct()
                        .toList();
        ClusterException first = null;
        for (ClusterSetup attempt : attempts) {
            try {
                Session started = start.apply(attempt);
                if (first != null) {
                    started.explainPorts(first, asked, attempt);
                }
                return started;
            } catch (ClusterException e) {
                if (attempt.equals(attempts.getLast())) {
                    throw e;
                }
                first = first == null ? e : first;
            }
        }
        throw new AssertionError("the last attempt returns or throws");
    }

    private void explainPorts(ClusterException failure, ClusterSetup asked, ClusterSetup used) {
        remark =
                failure instanceof PortInUseException taken
                        ? say(
                                "Port %s is in use by another program, such as Kafka in Docker or a"
                                        + " second Vitrine.",
                                taken.port())
                        : sentence(String.valueOf(failure.getMessage()));
        isRemarkUrgent =
                asked.port().isPresent() || asked.second().isPresent() || asked.sasl().isPresent();
        if (isRemarkUrgent && failure instanceof PortInUseException) {
            remark = say("%s To use the port, end that program and start Vitrine again.", remark);
        }
        if (!used.second().equals(asked.second())) {
            remark = say("%s There is no listener for containers.", remark);
        }
        if (!used.sasl().equals(asked.sasl())) {
            remark =
                    say(
                            "%s Clients log in at %s.",
                            remark, cluster.loginBootstrap().replace(",", ", "));
        }
        if (used.firstPort() != asked.firstPort()) {
            remark =
                    say(
                            "%s The brokers listen on other ports: %s.",
                            remark, cluster.bootstrap().replace(",", ", "));
        }
    }

    /// The message with a capital first letter and a full stop.
    public static String sentence(String message) {
        String text = Character.toUpperCase(message.charAt(0)) + message.substring(1);
        return text.endsWith(".") ? text : text + ".";
    }

    public Cluster cluster() {
        return cluster;
    }

    public LiveRun run() {
        return run;
    }

    /// Empty for a cluster that started without a lesson.
    public Optional<Player> player() {
        return Optional.ofNullable(player);
    }

    /// A message for the user about the cluster's start; empty for none.
    public String remark() {
        return remark;
    }

    /// Whether the user chose ports that the cluster did not get, or logs are missing.
    public boolean isRemarkUrgent() {
        return isRemarkUrgent;
    }

    /// Plays the lesson once, in the background.
    ///
    /// @param audience called on the player's thread
    /// @param failed called on the player's thread when the player fails with an internal error
    public void play(Audience audience, Consumer<Throwable> failed) {
        Player plays = player().orElseThrow();
        inBackground(() -> plays.play(audience), failed);
    }

    /// Sets the leaders that [#fill] restores in a continued cluster.
    public void setLeaders(StoredLeaders stored) {
        leaders = stored;
    }

    /// Waits in the background until the cluster of free play is ready, and then runs its initial
    /// actions. Both callbacks run on the background thread.
    ///
    /// @param first actions that create topics and start clients; they do not count as the user's
    /// @param notReady called with the reason if the start fails or takes too long
    /// @param failed called after an internal error
    public void fill(List<Action> first, Consumer<String> notReady, Consumer<Throwable> failed) {
        filledAtMs = Long.MAX_VALUE;
        inBackground(
                () -> {
                    try {
                        awaitReady();
                        // Settings come first. They restart brokers, which moves leaders.
                        first.stream()
                                .takeWhile(Action.Configure.class::isInstance)
                                .forEach(this::performScripted);
                        StoredLeaders stored = leaders;
                        if (stored != null) {
                            stored.restoreIn(run);
                        }
                        run.executor().prepare(first);
                        first.stream()
                                .dropWhile(Action.Configure.class::isInstance)
                                .forEach(this::performScripted);
                    } catch (ClusterException | WorkloadException | InterruptException e) {
                        if (!Thread.interrupted()) {
                            notReady.accept(String.valueOf(e.getMessage()));
                        }
                    } finally {
                        filledAtMs = cluster.clock().nowMs();
                    }
                },
                failed);
    }

    /// The cluster's time at which [#fill] has ended. The largest value while it runs, and the
    /// smallest before it is called.
    public long filledAtMs() {
        return filledAtMs;
    }

    private void performScripted(Action action) {
        run.executor().execute(action, true).join();
    }

    private synchronized void inBackground(SessionThread.Task task, Consumer<Throwable> failed) {
        SessionThread begun =
                new SessionThread(
                        task,
                        fault -> {
                            replaying = false;
                            failed.accept(fault);
                        });
        thread = begun;
        begun.start();
    }

    /// Whether the session is still replaying another run up to the fork, and so accepts no
    /// commands.
    public boolean isReplaying() {
        return replaying;
    }

    /// A replay skips idle time.
    public void setReplaying(boolean now) {
        replaying = now;
        player().orElseThrow().setHurrying(now);
    }

    public void awaitReady() {
        cluster.awaitReady(READY_MAX);
    }

    /// Runs a user's action and returns when it has taken effect. An action that is not awaited,
    /// such as running until an event, returns at once.
    public void perform(Action action) {
        CompletableFuture<Void> effect = run.executor().execute(action, false);
        if (action.isAwaited()) {
            effect.join();
        }
    }

    /// Runs a control of the lesson that has ended.
    public void press(Control control) {
        try {
            player().orElseThrow().press(control);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public void apply(Fault fault) {
        perform(Action.of(fault));
    }

    /// Begins all faults before it waits for any.
    public void applyTogether(List<Fault> faults) {
        CompletableFuture.allOf(
                        faults.stream()
                                .map(fault -> run.executor().execute(Action.of(fault), false))
                                .toArray(CompletableFuture[]::new))
                .join();
    }

    public void create(Forms.Topic topic) {
        perform(new Action.CreateTopic(topic.plan()));
    }

    public void deleteTopic(String topic) {
        run.executor().executeAll(run.deletionOf(topic));
    }

    public void start(Forms.Producer wanted) {
        perform(new Action.StartProducer(wanted.plan()));
    }

    /// Restarts a producer with other settings.
    public void change(Forms.Producer wanted) {
        change(new Action.StartProducer(wanted.plan(workload.producer(wanted.name()).plan())));
    }

    public void start(Forms.Consumer wanted) {
        perform(
                new Action.StartConsumer(
                        wanted.plan(
                                ConsumerPlan.of(wanted.name(), wanted.group(), wanted.topic()))));
    }

    /// Restarts a consumer with other settings.
    public void change(Forms.Consumer wanted) {
        ConsumerPlan now = workload.consumerPlan(wanted.name());
        if (now == null) {
            throw new WorkloadException("consumer " + wanted.name() + " is not running");
        }
        change(new Action.StartConsumer(wanted.plan(now)));
    }

    /// Runs a user's action as [#perform]. A client that runs already starts again.
    public void change(Action action) {
        run.executor().change(action).join();
    }

    public void send(String producer, int records) {
        perform(new Action.Send(producer, records, LessonProducer.AS_PLANNED));
    }

    /// The settings of a client in this process; empty when it is not running.
    public Optional<Forms.Producer> producer(String name) {
        return Optional.ofNullable(workload.producerPlan(name)).map(Forms.Producer::of);
    }

    public Optional<Forms.Consumer> consumer(String name) {
        return Optional.ofNullable(workload.consumerPlan(name)).map(Forms.Consumer::of);
    }

    public List<Administrator.Setting> settings(Administrator.Owner owner) {
        return workload.administrator().settings(owner);
    }

    /// Passes the shown snapshot to the auditor, which searches for lost records.
    void observe(Snapshot snapshot) {
        auditor.observe(snapshot);
    }

    /// Passes a snapshot of a lesson's second cluster to that cluster's auditor.
    public void observeRight(Snapshot snapshot) {
        if (rightAuditor != null) {
            rightAuditor.observe(snapshot);
        }
    }

    /// Searches all logs again for lost and duplicate records.
    void audit() {
        auditor.auditAll();
    }

    public Ledger ledger() {
        return workload.ledger();
    }

    /// Stops the lesson, the clients and the nodes.
    @Override
    public void close() {
        SessionThread begun;
        synchronized (this) {
            begun = thread;
        }
        // Close the auditor first, because the lesson may wait for the end of an audit.
        auditor.close();
        if (rightAuditor != null) {
            rightAuditor.close();
        }
        if (begun != null) {
            begun.close();
        }
        if (player == null) {
            if (kept != null && !kept.isWanted()) {
                cluster.discard();
            }
            run.close();
            Optional.ofNullable(kept).ifPresent(KeptCluster::close);
        } else {
            player.close();
        }
    }
}
