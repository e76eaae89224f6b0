package dev.vitrine.run;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.files.RunningClusters;
import dev.vitrine.cluster.recording.Recorder;
import dev.vitrine.cluster.workload.Auditor;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.LessonCluster;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.run.action.ActionExecutor;
import dev.vitrine.run.action.ClusterLogs;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// A running cluster with its clients, and the executor of all actions on them. Lessons, free play
/// and `serve` each have one. Any thread may call.
public final class LiveRun implements Run, AutoCloseable {
    private final Cluster cluster;
    private final Workload workload;
    private final ActionExecutor executor;
    private final TimingPreset timings;
    private final RunningClusters.@Nullable Entry announced;
    private final RunData present = new LiveData(this);

    /// The second of two runs side by side; null for a single run.
    private volatile @Nullable LiveRun right;

    /// @param isAnnounced whether Kafka's tools find the cluster without an address
    private LiveRun(Cluster cluster, TimingPreset timings, boolean isAnnounced) {
        this.cluster = cluster;
        this.workload =
                new Workload(cluster::bootstrap, cluster.clientClock(), cluster::publishOfClient);
        this.executor = new ActionExecutor(cluster, workload, timings);
        this.timings = timings;
        this.announced = isAnnounced ? RunningClusters.ofUser().add(cluster.bootstrap()) : null;
    }

    /// The cluster configuration for a topology. The topology's settings override those of the
    /// timing preset.
    public static ClusterConfig config(Topology topology, TimingPreset timings) {
        return LessonCluster.config(topology, timings);
    }

    /// Starts a cluster. Returns when its nodes run, which is before they are ready.
    ///
    /// @param timings the default settings of consumers
    /// @param hub gets all events; a subscription that is opened before this call misses none
    /// @throws ClusterException with one sentence if the cluster cannot start
    public static LiveRun start(ClusterConfig config, TimingPreset timings, EventHub hub) {
        return new LiveRun(Cluster.start(config, hub), timings, true);
    }

    /// Wraps a cluster that has already started. Closing the run closes that cluster.
    public static LiveRun on(Cluster cluster, TimingPreset timings) {
        return new LiveRun(cluster, timings, false);
    }

    /// Starts a second run with this run's clock. Each later action of [#executor] reaches both,
    /// and both end together. Call it once, before the first action.
    ///
    /// @param onLeft adapts an action for this run, as `onRight` does for the second run
    /// @throws ClusterException as [#start]
    public LiveRun startRight(
            ClusterConfig config,
            EventHub hub,
            UnaryOperator<Action> onLeft,
            UnaryOperator<Action> onRight) {
        LiveRun second = new LiveRun(cluster.startBeside(config, hub), timings, false);
        right = second;
        executor.runAlsoOn(second.executor, onLeft, onRight);
        return second;
    }

    @Override
    public RunData latest() {
        return present;
    }

    public Cluster cluster() {
        return cluster;
    }

    public Workload workload() {
        return workload;
    }

    public ActionExecutor executor() {
        return executor;
    }

    public TimingPreset timings() {
        return timings;
    }

    /// The actions that delete a topic. They first stop this run's clients that use it, which would
    /// create it again.
    public List<Action> deletionOf(String topic) {
        List<Action> all = new ArrayList<>();
        for (String client : workload.clients()) {
            ProducerPlan producer = workload.producerPlan(client);
            ConsumerPlan consumer = workload.consumerPlan(client);
            if ((producer != null && producer.topic().equals(topic))
                    || (consumer != null
                            && (consumer.topics().contains(topic)
                                    || consumer.output().topic().equals(topic)))) {
                all.add(new Action.StopClient(client));
            }
        }
        all.add(new Action.DeleteTopic(topic));
        return all;
    }

    /// Starts a search for lost and duplicate records. The caller must close the auditor before the
    /// run.
    public Auditor startAuditor() {
        return new Auditor(workload, new ClusterLogs(cluster, workload));
    }

    /// Records the data that is not in the events: frames, record batches and the ledger. The
    /// recording ends before the cluster closes, so that the shutdown is not recorded as a failure
    /// of the brokers.
    ///
    /// @return the auditor, which finds lost records for the ledger
    public Auditor recordTo(Recorder recorder) {
        cluster.beforeClose(recorder::close);
        cluster.keepFrames(true);
        cluster.captureBytes(recorder::add);
        workload.journal(recorder::add);
        Auditor auditor = startAuditor();
        recorder.show(auditor::observe);
        return auditor;
    }

    /// Stops the clients and the cluster. The clients wait for the brokers only if the data is
    /// kept.
    @Override
    public void close() {
        LiveRun second = right;
        if (second != null) {
            second.close();
        }
        if (announced != null) {
            announced.close();
        }
        executor.commands().close();
        if (cluster.isStored()) {
            // The last records and commits need brokers that answer.
            cluster.clock().setSlowdown(1);
            cluster.clock().resume();
            workload.close();
        } else {
            workload.abort();
        }
        cluster.close();
    }
}
