package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Timeouts;
import dev.vitrine.model.projection.snapshot.Timeouts.Kind;
import dev.vitrine.model.projection.snapshot.Timeouts.Timeout;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/// Computes the [Timeouts]. No event reports a call of `poll`, so the poll timeout is known only
/// for a consumer that needs more than its limit for a single record.
final class TimeoutsFold implements Copyable {
    private static final long UNKNOWN = -1;
    private static final long CONSUMER_SESSION_MS = 45_000;

    private final SettingsFold settings;

    /// The newest [SnapshotLimits#CLIENTS_MAX] consumers of the app that have a group.
    private final LinkedHashMap<String, Member> members = new LinkedHashMap<>();

    private long controllerSinceMs;

    private static final class Member implements Copyable {
        long sessionMs;
        long pollMs;
        boolean isTooSlow;
        boolean isStatic;

        /// The member id; empty while the consumer is not a member.
        String id = "";

        @Nullable Timeout timeout;

        boolean isRunningOut() {
            return timeout != null && !timeout.hasRunOut();
        }

        void cancel() {
            if (isRunningOut()) {
                timeout = null;
            }
        }
    }

    TimeoutsFold(SettingsFold settings) {
        this.settings = settings;
    }

    void apply(Event event) {
        switch (event) {
            case Event.ControllerActivated e -> controllerSinceMs = e.atMs();
            case Event.ClientStarted e -> started(e);
            case Event.ConsumerRebalanced e -> rebalanced(e);
            case Event.ResponseSent e -> answered(e);
            case Event.ConsumerStopping e -> stopping(e);
            case Event.ClientStopped e -> stopped(e);
            case Event.GroupMemberLeft e -> left(e);
            default -> {}
        }
    }

    private void started(Event.ClientStarted e) {
        members.remove(e.client());
        if (e.group().isEmpty()) {
            return;
        }
        Map<String, String> its = e.settings();
        Member member = new Member();
        member.sessionMs =
                "consumer".equals(its.get("protocol"))
                        ? ofBrokers("group.consumer.session.timeout.ms", CONSUMER_SESSION_MS)
                        : ms(its.getOrDefault("session.timeout.ms", ""), UNKNOWN);
        member.pollMs = ms(its.getOrDefault("max.poll.interval.ms", ""), UNKNOWN);
        long processingMs = new ShownConsumer(its).processingMs();
        member.isTooSlow = member.pollMs > 0 && processingMs > member.pollMs;
        member.isStatic = its.containsKey("group.instance.id");
        members.put(e.client(), member);
        if (members.size() > SnapshotLimits.CLIENTS_MAX) {
            members.pollFirstEntry();
        }
    }

    /// An assignment cancels the running timeout, because a consumer learns of a rebalance only in
    /// `poll`.
    private void rebalanced(Event.ConsumerRebalanced e) {
        Member member = members.get(e.client());
        if (member != null && e.step() == Event.RebalanceStep.ASSIGNED) {
            member.id = e.memberId();
            member.cancel();
        }
    }

    private void answered(Event.ResponseSent e) {
        Member member = e.recordBytes() == 0 ? null : members.get(e.clientId());
        if (member != null
                && member.isTooSlow
                && !member.id.isEmpty()
                && !member.isRunningOut()
                && RequestApi.of(e.api()) == RequestApi.FETCH) {
            member.timeout = new Timeout(Kind.POLL, e.atMs(), member.pollMs, false);
        }
    }

    private void stopping(Event.ConsumerStopping e) {
        Member member = members.get(e.client());
        if (member != null) {
            member.isTooSlow = false;
            member.cancel();
        }
    }

    /// Starts the session timeout of a crashed or static member. A dynamic member that stops
    /// cleanly leaves its group at once.
    private void stopped(Event.ClientStopped e) {
        Member member = members.get(e.client());
        if (member == null) {
            return;
        }
        member.cancel();
        if (!member.id.isEmpty() && member.sessionMs > 0 && (e.crashed() || member.isStatic)) {
            member.timeout = new Timeout(Kind.MEMBER_SESSION, e.atMs(), member.sessionMs, false);
        }
    }

    private void left(Event.GroupMemberLeft e) {
        for (Member member : members.values()) {
            if (!member.id.equals(e.memberId())) {
                continue;
            }
            member.id = "";
            Timeout before = member.timeout;
            if (e.why() instanceof Reason.MemberSessionTimedOut(String _, long limitMs)) {
                member.timeout =
                        new Timeout(Kind.MEMBER_SESSION, e.atMs() - limitMs, limitMs, true);
            } else if (before != null && before.kind() == Kind.POLL) {
                member.timeout = new Timeout(Kind.POLL, before.sinceMs(), before.limitMs(), true);
            } else {
                member.cancel();
            }
        }
    }

    Timeouts view() {
        Map<String, Timeout> ofMembers = new TreeMap<>();
        members.forEach((client, member) -> {
            if (member.timeout != null) {
                ofMembers.put(client, member.timeout);
            }
        });
        return new Timeouts(
                ofBrokers("replica.lag.time.max.ms", Timeouts.NONE.lagMaxMs()),
                ofBrokers("broker.session.timeout.ms", Timeouts.NONE.brokerSessionMs()),
                controllerSinceMs,
                Collections.unmodifiableMap(ofMembers));
    }

    private long ofBrokers(String setting, long kafkasDefault) {
        return ms(settings.ofBrokers(setting, ""), kafkasDefault);
    }

    private static long ms(String value, long otherwise) {
        try {
            return value.isEmpty() ? otherwise : Math.max(1, Long.parseLong(value));
        } catch (NumberFormatException e) {
            return otherwise;
        }
    }
}
