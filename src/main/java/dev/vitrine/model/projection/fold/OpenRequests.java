package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/// Requests that were received and not answered yet. When there are too many, the oldest are
/// dropped.
public final class OpenRequests implements Copyable {
    private record Key(int node, long connection, int correlationId) {}

    private final Map<Key, Event.RequestReceived> open = new LinkedHashMap<>();

    public void received(Event.RequestReceived event) {
        open.put(new Key(event.node(), event.connection(), event.correlationId()), event);
        if (open.size() > SnapshotLimits.CONNECTIONS_MAX) {
            Iterator<Key> oldest = open.keySet().iterator();
            oldest.next();
            oldest.remove();
        }
    }

    public void disconnected(Event.ClientDisconnected event) {
        open.keySet()
                .removeIf(key -> key.node == event.node() && key.connection == event.connection());
    }

    /// Removes and returns the request that a response belongs to; null if the request is unknown.
    public Event.@Nullable RequestReceived answered(Event.ResponseSent event) {
        return open.remove(new Key(event.node(), event.connection(), event.correlationId()));
    }
}
