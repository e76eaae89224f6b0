package dev.vitrine.cluster.live;

import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.cluster.live.time.TimeKeeper;

import java.util.Collection;
import java.util.List;

/// Skips the time in which all nodes and clients only wait. Belongs to one thread.
///
/// It works in rounds of [#ROUND_MS]. A round wakes all threads, and no time is skipped until they
/// have had their turn. Then the time goes from one deadline of a node to the next. Nothing is
/// skipped while a frame is in a socket, however late the system delivers it. Kafka's clients do
/// not say when their next timer is due. The next round notices that.
final class TimeSkipper {
    /// In the cluster's time. Idle nodes wake up as often when no time is skipped.
    static final long ROUND_MS = TimeKeeper.CHECK_IN_MS;

    /// How long no thread must have worked, in real time. Bytes that nobody counts, such as a
    /// client's login, wake their receiver sooner, unless the computer is busy.
    static final long QUIET_NANOS = 150_000;

    private final Collection<ManagedNode> members;
    private final DilatableClock clock;
    private final TimeKeeper keeper;
    private long roundBeganMs;

    TimeSkipper(Collection<ManagedNode> members, DilatableClock clock, TimeKeeper keeper) {
        this.members = members;
        this.clock = clock;
        this.keeper = keeper;
    }

    /// See [Cluster#skipIdleTime].
    boolean skip(Runnable wakeClients) {
        long beganNanos = System.nanoTime();
        List<LiveNode> nodes = ManagedNode.running(members);
        long roundEndMs = roundBeganMs + ROUND_MS;
        long untilMs = roundEndMs;
        for (LiveNode node : nodes) {
            untilMs = Math.min(untilMs, node.idleUntilMs(roundBeganMs));
        }
        boolean skips = false;
        if (untilMs > clock.nowMs() && keeper.isQuietSince(beganNanos - QUIET_NANOS)) {
            untilMs = Math.min(untilMs, keeper.clients().idleUntilMs(roundBeganMs));
            // A thread that has worked meanwhile may have sent to a node that was already asked.
            skips =
                    !hasClientFrameUnderWay(nodes)
                            && keeper.isQuietSince(beganNanos - QUIET_NANOS)
                            && clock.skipTo(untilMs);
        }
        long nowMs = clock.nowMs();
        if (nowMs >= roundEndMs) {
            roundBeganMs = nowMs;
            keeper.checkInWaiting();
            nodes.forEach(LiveNode::wake);
            wakeClients.run();
        } else if (skips) {
            nodes.stream()
                    .filter(node -> node.idleUntilMs(roundBeganMs) <= nowMs)
                    .forEach(LiveNode::wake);
        }
        return skips;
    }

    private boolean hasClientFrameUnderWay(List<LiveNode> nodes) {
        return keeper.clients()
                .hasFrameUnderWay(open -> nodes.stream().anyMatch(node -> node.lacksSomeOf(open)));
    }
}
