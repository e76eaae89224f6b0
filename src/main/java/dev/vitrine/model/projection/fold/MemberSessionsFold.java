package dev.vitrine.model.projection.fold;

import static dev.vitrine.model.projection.snapshot.ClientActivity.NEVER;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.fold.ClientsFold.Wire;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Usage;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Finds vanished group members: members that the coordinator still lists, although their client
/// has stopped or disconnected. Sessions are keyed by member id, because a restarted program has
/// the same client name as its former member.
final class MemberSessionsFold implements Copyable {
    /// A running client reconnects to its coordinator within this time after it closed the
    /// connection.
    private static final long RECONNECT_MS_MAX = 3_500;

    private static final class Session implements Copyable {
        String client = "";
        String group = "";
        @Nullable Wire wire;
        long heardAtMs = NEVER;
        int timeoutMs;

        /// The time from which the member counts as vanished.
        long goneAtMs = Long.MAX_VALUE;

        boolean hasEnded;
    }

    private final LinkedHashMap<String, Session> sessions = new LinkedHashMap<>();

    private Session of(String member, String group, String client) {
        if (sessions.size() >= SnapshotLimits.CONNECTIONS_MAX) {
            sessions.pollFirstEntry();
        }
        Session session = sessions.computeIfAbsent(member, _ -> new Session());
        session.client = client;
        session.group = group;
        return session;
    }

    void requested(Event.RequestReceived request, int timeoutMs) {
        Event.Sender sender = request.sender();
        boolean renews =
                switch (RequestApi.of(request.api())) {
                    case JOIN_GROUP,
                            SYNC_GROUP,
                            HEARTBEAT,
                            CONSUMER_GROUP_HEARTBEAT,
                            SHARE_GROUP_HEARTBEAT ->
                            true;
                    // A commit renews the session only in the classic protocol.
                    case OFFSET_COMMIT -> timeoutMs > 0;
                    default -> false;
                };
        if (renews && sender != null && !sender.memberId().isEmpty()) {
            Session session = of(sender.memberId(), request.group(), request.clientId());
            session.wire = new Wire(request.node(), request.connection());
            // A session does not run while its member waits for a rebalance.
            session.heardAtMs =
                    RequestApi.of(request.api()) == RequestApi.JOIN_GROUP ? NEVER : request.atMs();
            session.timeoutMs = timeoutMs;
            session.goneAtMs = session.hasEnded ? session.goneAtMs : Long.MAX_VALUE;
        }
    }

    void changed(Event.GroupChanged event) {
        Set<String> listed = new HashSet<>();
        for (Event.GroupMember member : event.members()) {
            listed.add(member.memberId());
            Session session = of(member.memberId(), event.group(), member.clientId());
            if (session.wire != null && session.wire.node() != event.node()) {
                moved(session);
            }
        }
        sessions.entrySet()
                .removeIf(each ->
                        each.getValue().group.equals(event.group())
                                && !listed.contains(each.getKey()));
    }

    /// Resets a session after a coordinator change. A new coordinator restarts all sessions, and
    /// members close their old connections.
    private static void moved(Session session) {
        session.wire = null;
        session.heardAtMs = NEVER;
        session.goneAtMs = session.hasEnded ? session.goneAtMs : Long.MAX_VALUE;
    }

    void nodeEnded(int node) {
        sessions.values().stream()
                .filter(each -> each.wire != null && each.wire.node() == node)
                .forEach(MemberSessionsFold::moved);
    }

    void closed(Wire wire, long atMs) {
        for (Session each : sessions.values()) {
            if (wire.equals(each.wire)) {
                each.goneAtMs = Math.min(each.goneAtMs, atMs + RECONNECT_MS_MAX);
            }
        }
    }

    /// Marks the members of a stopped client of the app as vanished.
    void ended(String client, long atMs) {
        for (Session each : sessions.values()) {
            if (each.client.equals(client)) {
                each.hasEnded = true;
                each.goneAtMs = Math.min(each.goneAtMs, atMs);
            }
        }
    }

    Map<String, Usage.Vanished> view(long nowMs) {
        Map<String, Usage.Vanished> gone = new TreeMap<>();
        sessions.forEach((member, each) -> {
            if (each.goneAtMs <= nowMs) {
                gone.put(member, new Usage.Vanished(each.goneAtMs, each.heardAtMs, each.timeoutMs));
            }
        });
        return Collections.unmodifiableMap(gone);
    }
}
