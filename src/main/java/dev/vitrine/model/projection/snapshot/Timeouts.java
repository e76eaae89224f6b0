package dev.vitrine.model.projection.snapshot;

import java.util.Map;

/// The timeouts after which the cluster goes on without a follower, a broker or a group member.
///
/// @param lagMaxMs `replica.lag.time.max.ms`
/// @param brokerSessionMs `broker.session.timeout.ms`
/// @param controllerSinceMs when the controller became active, which restarts all broker sessions
/// @param members the newest timeout of each consumer of the app that has had one, by client
public record Timeouts(
        long lagMaxMs, long brokerSessionMs, long controllerSinceMs, Map<String, Timeout> members) {
    /// Kafka's defaults.
    public static final Timeouts NONE = new Timeouts(30_000, 9_000, 0, Map.of());

    /// The failure that a timeout detects.
    public enum Kind {
        /// A follower does not catch up with its leader.
        LAG,
        /// A broker sends no heartbeat to the controller.
        BROKER_SESSION,
        /// A member sends no heartbeat to its group.
        MEMBER_SESSION,
        /// A member does not call `poll`.
        POLL
    }

    /// @param hasRunOut whether the cluster has acted on the timeout. That may happen later than
    ///   its limit
    public record Timeout(Kind kind, long sinceMs, long limitMs, boolean hasRunOut) {
        public long leftMs(long nowMs) {
            return hasRunOut ? 0 : Math.clamp(sinceMs + limitMs - nowMs, 0, limitMs);
        }
    }
}
