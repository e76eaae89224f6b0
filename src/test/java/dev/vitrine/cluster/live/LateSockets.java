package dev.vitrine.cluster.live;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/// Imitates an operating system that delivers bytes late. Frames of chosen senders stay in the
/// sockets of one node until [#close], and that node's selector does not report them.
final class LateSockets implements AutoCloseable {
    private final LiveNode node;

    /// The node's thread fills it, before the constructor returns.
    private final Map<Connection, SelectionKey> keys = new HashMap<>();

    /// @param isLate chooses the connections
    LateSockets(LiveNode node, Predicate<Connection> isLate) throws ReflectiveOperationException {
        this.node = node;
        Selector selector = (Selector) field(field(node, "transport"), "selector");
        LiveNode.answer(
                node.ask(_ -> {
                    for (SelectionKey key : selector.keys()) {
                        if (key.isValid()
                                && key.attachment() instanceof Connection each
                                && isLate.test(each)) {
                            keys.put(each, key.interestOps(0));
                            // Without its key, the node cannot change the interest again.
                            each.key = null;
                        }
                    }
                    return true;
                }));
    }

    /// Whether bytes wait in one of the sockets.
    boolean holdsBytes() throws IOException {
        for (Connection each : keys.keySet()) {
            if (each.channel.isOpen() && each.channel.socket().getInputStream().available() > 0) {
                return true;
            }
        }
        return false;
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    @Override
    public void close() {
        LiveNode.answer(
                node.ask(_ -> {
                    keys.forEach((connection, key) -> connection.key = key);
                    return true;
                }));
        LiveNode.answer(node.linksChanged());
    }
}
