package dev.vitrine.ui.run;

import static dev.vitrine.text.Texts.english;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.fault.Fault;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Control;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.live.Cluster;
import dev.vitrine.live.ClusterConfig;
import dev.vitrine.live.ClusterException;
import dev.vitrine.live.EventHub;
import dev.vitrine.player.Audience;
import dev.vitrine.player.Player;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.run.LiveRun;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.workload.Administrator;
import dev.vitrine.workload.Auditor;
import dev.vitrine.workload.ConsumerPlan;
import dev.vitrine.workload.Ledger;
import dev.vitrine.workload.LessonProducer;
import dev.vitrine.workload.ProducerPlan;
import dev.vitrine.workload.Workload;
import dev.vitrine.workload.WorkloadException;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The window's controls of a [LiveRun], in free play or with the player of a lesson.
///
/// Commands, and reading logs or settings, block: never call them on the JavaFX thread. A failure
/// throws an exception whose message is a sentence for the user.
public final class Session implements AutoCloseable {
    /// The preferred port of broker 1, easy to remember and type.
    public static final int FIRST_PORT = 19_092;

    private static final Duration READY_MAX = Duration.ofSeconds(60);

    /// Kafka's default is 50. In a small cluster their events would hide all others.
    private static final String INTERNAL_PARTITIONS = "3";

    private final LiveRun run;
    private final @Nullable Player player;
    private final Cluster cluster;
    private final Workload workload;
    private final Auditor auditor;
    private String remark;
    private @Nullable SessionThread thread;
    private volatile boolean replaying;

    private Session(LiveRun run, @Nullable Player player) {
        this.run = run;
        this.player = player;
        this.cluster = run.cluster();
        cluster.keepFrames(true);
        this.workload = run.workload();
        this.auditor = run.startAuditor();
        this.remark =
                cluster.notices().stream().map(Session::sentence).collect(Collectors.joining(" "));
    }

    /// The cluster of free play.
    public static Topology freePlay(int brokers) {
        return Topology.ofBrokers(
                brokers,
                Map.of(
                        "offsets.topic.num.partitions",
                        INTERNAL_PARTITIONS,
                        "transaction.state.log.num.partitions",
                        INTERNAL_PARTITIONS));
    }

    /// Starts the cluster of a lesson.
    ///
    /// @param basePort of broker 1; the system chooses ports when it is taken or 0
    public static Session open(Lesson lesson, TimingPreset timings, int basePort, EventHub hub) {
        return onFreePorts(
                basePort,
                ports -> {
                    Player player = Player.open(lesson, timings, hub, ports);
                    return new Session(player.run(), player);
                });
    }

    /// Starts a cluster for free play.
    ///
    /// @param basePort as for a lesson
    /// @param data the folder of a stored cluster, which keeps its nodes; null for a new cluster
    public static Session open(
            Topology topology,
            TimingPreset timings,
            int basePort,
            @Nullable Path data,
            EventHub hub) {
        ClusterConfig fresh = LiveRun.config(topology, timings);
        ClusterConfig config =
                data == null ? fresh : ClusterConfig.ofStored(data).withSettings(fresh.settings());
        return onFreePorts(
                basePort,
                ports -> new Session(LiveRun.start(ports.apply(config), timings, hub), null));
    }

    /// @param start gets a function that sets the ports in a configuration
    private static Session onFreePorts(
            int basePort, Function<UnaryOperator<ClusterConfig>, Session> start) {
        try {
            return start.apply(config -> config.withBasePort(basePort));
        } catch (ClusterException e) {
            if (basePort == 0) {
                throw e;
            }
            Session started = start.apply(config -> config);
            started.remark =
                    say(
                            "%s The brokers listen on other ports: %s.",
                            sentence(String.valueOf(e.getMessage())),
                            started.cluster.bootstrap().replace(",", ", "));
            return started;
        }
    }

    private static String sentence(String message) {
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

    /// What the user should know about the start; empty for nothing.
    public String remark() {
        return remark;
    }

    /// Plays the lesson once, in the background.
    ///
    /// @param audience called on the player's thread
    /// @param failed called there when the player fails with an internal error
    public void play(Audience audience, Consumer<Throwable> failed) {
        Player plays = player().orElseThrow();
        inBackground(plays.lesson().title(), () -> plays.play(audience), failed);
    }

    /// Waits in the background until the cluster of free play is ready.
    ///
    /// @param notReady called there with the reason if that takes too long
    /// @param failed called there after an internal error
    public void checkStart(Consumer<String> notReady, Consumer<Throwable> failed) {
        inBackground(
                english("Free play"),
                () -> {
                    try {
                        awaitReady();
                    } catch (ClusterException e) {
                        if (!Thread.interrupted()) {
                            notReady.accept(String.valueOf(e.getMessage()));
                        }
                    }
                },
                failed);
    }

    private synchronized void inBackground(
            String title, SessionThread.Task task, Consumer<Throwable> failed) {
        SessionThread begun =
                new SessionThread(
                        title,
                        task,
                        fault -> {
                            replaying = false;
                            failed.accept(fault);
                        });
        thread = begun;
        begun.start();
    }

    /// Whether it still replays another run up to the fork, and accepts no commands.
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

    /// Runs a user's action and returns when it has taken effect. Running until an event returns at
    /// once.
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

    public void create(Forms.Topic topic) {
        perform(new Action.CreateTopic(topic.plan()));
    }

    public void start(Forms.Producer wanted) {
        perform(
                new Action.StartProducer(
                        wanted.plan(ProducerPlan.of(wanted.name(), wanted.topic()))));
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

    /// Passes the shown snapshot to the search for lost records.
    void observe(Snapshot snapshot) {
        auditor.observe(snapshot);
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
        // First, because the lesson may wait for the end of an audit.
        auditor.close();
        if (begun != null) {
            begun.close();
        }
        if (player == null) {
            run.close();
        } else {
            player.close();
        }
    }
}
