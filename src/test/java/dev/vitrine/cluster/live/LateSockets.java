package dev.vitrine.cluster.live;

import java.lang.reflect.Field;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.HashMap;
import java.util.Map;

/// Imitates an operating system that delivers bytes late. Frames of other nodes stay in the sockets
/// of one node until [#close], and that node's selector does not report them.
final class LateSockets implements AutoCloseable {
    private final LiveNode node;

    /// Belongs to the node's thread.
    private final Map<Connection, SelectionKey> keys = new HashMap<>();

    LateSockets(LiveNode node) throws ReflectiveOperationException {
        this.node = node;
        Selector selector = (Selector) field(field(node, "transport"), "selector");
        LiveNode.answer(
                node.ask(_ -> {
                    for (SelectionKey key : selector.keys()) {
                        if (key.isValid()
                                && key.attachment() instanceof Connection each
                                && !each.isClients()) {
                            keys.put(each, key.interestOps(0));
                            // Without its key, the node cannot change the interest again.
                            each.key = null;
                        }
                    }
                    return true;
                }));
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
