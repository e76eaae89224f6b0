package dev.vitrine.export.slide;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.challenge.Activity;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.RightSide;
import dev.vitrine.run.player.SnapshotFeed;
import dev.vitrine.run.player.StepEnd;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Provides the snapshots for still pictures of a lesson. They do not depend on the computer's
/// speed: the cluster has come to rest, and closed clients stay however long ago they closed. If
/// the texts of a step become false before the cluster rests, [StepEnd] gives the state at the
/// step's end.
public final class StillSnapshots {
    /// How long the cluster must be unchanged to count as at rest, in the cluster's time. With
    /// classroom timings, followers learn the high watermark and consumers commit every half
    /// second.
    public static final long QUIET_MS = 1_000;

    /// The longest wait after a step, for all its pictures together. In the cluster's time at its
    /// normal speed.
    private static final long WAIT_MS_MAX = 6_000;

    private static final long POLL_MS = 50;

    /// After this time the stage has removed the signs that it shows only for a moment.
    private static final Duration SIGNS_OVER = Duration.ofMinutes(1);

    private final Player player;
    private final SnapshotFeed feed;
    private final Cluster cluster;
    private final DilatableClock clock;
    private final Workload workload;
    private final Activity activity;

    /// The snapshots of a second cluster; null for none.
    private final @Nullable StillSnapshots right;

    /// The clients of the lesson, in the order in which they first came. Guarded by this object,
    /// like the fields below.
    private final Map<String, ClientView> clients = new LinkedHashMap<>();

    private List<Object> progress = List.of();
    private long changedAtMs;

    StillSnapshots(Player player) {
        this(player, player.run(), player.feed(), player.right());
    }

    private StillSnapshots(
            Player player, LiveRun run, SnapshotFeed feed, @Nullable RightSide side) {
        this.player = player;
        this.right =
                side == null ? null : new StillSnapshots(player, side.run(), side.feed(), null);
        this.cluster = run.cluster();
        this.clock = cluster.clock();
        this.workload = run.workload();
        this.activity = new Activity(cluster, workload, run.timings());
        this.feed = feed;
        feed.add(this::take);
    }

    /// The time at which to draw a snapshot: late enough that its short-lived signs are gone.
    public static long laterMs(Snapshot snapshot) {
        return snapshot.atMs() + SIGNS_OVER.toMillis();
    }

    private synchronized void take(Snapshot now) {
        for (ClientView client : now.clients()) {
            if (client.inApp()) {
                clients.put(client.name(), client);
            }
        }
        List<Object> next = progress(now);
        if (!next.equals(progress)) {
            progress = next;
            changedAtMs = now.atMs();
        }
    }

    /// Whether the state after a step differs from run to run: the step says so, or a producer
    /// sends by itself.
    private boolean varies(Guidance step) {
        return step.varies() || !workload.sendingProducers().isEmpty();
    }

    /// The state for a picture, as soon as the cluster is at rest. For the player's thread. A state
    /// that varies shows work in progress.
    PlayedLesson.State next(Guidance step) {
        boolean varies = varies(step);
        StepEnd end = player.stepEnd();
        long endMs = end.atMs() + WAIT_MS_MAX / clock.slowdown();
        try {
            while (!end.moment().isPast() && !isReady(end, varies) && clock.nowMs() < endMs) {
                player.awaitMore(POLL_MS);
            }
        } catch (InterruptedException e) {
            // The next wait of the player ends the lesson.
            Thread.currentThread().interrupt();
        }
        StepEnd.Moment moment = end.moment();
        return new PlayedLesson.State(
                withAllClients(moment.left()),
                right == null ? Snapshot.EMPTY : right.withAllClients(moment.right()),
                varies,
                moment.isPast());
    }

    /// Whether the picture can be taken. A state that varies does not wait for the totals of a
    /// producer that sends by itself, because they are always a little behind.
    private boolean isReady(StepEnd end, boolean varies) {
        return varies
                ? end.isReported() || clock.isPaused() || !workload.sendingProducers().isEmpty()
                : isAtRest();
    }

    private boolean isAtRest() {
        return isAtRest(feed.now()) && (right == null || right.isAtRest());
    }

    private boolean isAtRest(Snapshot now) {
        if (clock.isPaused()) {
            return true;
        }
        return isQuiet(workload.lastOrderMs())
                && !activity.isBusy(now)
                && cluster.nodes().stream().noneMatch(node -> isStarting(node, now))
                && now.clients().stream().noneMatch(client -> isStarting(client, now));
    }

    /// Whether a node runs, but has not reported its start yet.
    private static boolean isStarting(NodeStatus node, Snapshot now) {
        NodeView shown = now.node(node.node());
        return node.state() == NodeStatus.State.RUNNING && (shown == null || !shown.isUp());
    }

    /// Whether a consumer has not fetched or reached its group yet, or its first automatic commit
    /// is still to come.
    private boolean isStarting(ClientView client, Snapshot now) {
        ConsumerPlan plan = workload.consumerPlan(client.name());
        if (plan == null || !client.isHere()) {
            return false;
        }
        GroupView group = now.group(plan.group());
        if (group == null) {
            return client.requests().keySet().stream()
                    .noneMatch(api -> RequestApi.of(api) == RequestApi.FETCH);
        }
        return plan.commit() == ConsumerPlan.Commit.AUTO
                && !group.lags().isEmpty()
                && !group.isLagKnown();
    }

    /// An order to a producer counts as a change, because no snapshot may have its records yet.
    private synchronized boolean isQuiet(long orderedAtMs) {
        return clock.nowMs() - Math.max(changedAtMs, orderedAtMs) >= QUIET_MS;
    }

    private synchronized Snapshot withAllClients(Snapshot now) {
        return withClients(now, clients.values());
    }

    /// A copy of the snapshot that also has these earlier clients, even if they closed long ago.
    public static Snapshot withClients(Snapshot now, Collection<ClientView> earlier) {
        Map<String, ClientView> all = new LinkedHashMap<>();
        earlier.forEach(client -> all.put(client.name(), client));
        now.clients().forEach(client -> all.put(client.name(), client));
        return now.with(now.topics(), List.copyOf(all.values()), now.groups());
    }

    /// The values that describe the progress of nodes, logs, clients and groups. Two snapshots with
    /// equal lists count as unchanged.
    public static List<Object> progress(Snapshot now) {
        List<Object> parts = new ArrayList<>();
        parts.add(now.controller());
        parts.add(now.rights());
        for (NodeView node : now.nodes()) {
            parts.add(node.state());
            parts.add(node.fenced());
        }
        for (TopicView topic : now.topics()) {
            // Skip internal topics: consumers commit regularly, even when they have read nothing
            // new.
            if (!topic.internal()) {
                topic.partitions().forEach(partition -> add(partition, parts));
            }
        }
        for (ClientView client : now.clients()) {
            if (client.inApp()) {
                parts.add(client.isHere());
                parts.add(Optional.ofNullable(client.produced()));
                parts.add(Optional.ofNullable(client.consumed()));
            }
        }
        for (GroupView group : now.groups()) {
            parts.addAll(List.of(group.state(), group.members(), group.lags(), group.shares()));
        }
        return parts;
    }

    private static void add(PartitionView partition, List<Object> parts) {
        parts.add(partition.leader());
        parts.add(partition.isr());
        for (ReplicaView log : partition.logs()) {
            parts.addAll(
                    List.of(
                            log.logStartOffset(),
                            log.highWatermark(),
                            log.logEndOffset(),
                            log.compactedTo()));
        }
    }
}
