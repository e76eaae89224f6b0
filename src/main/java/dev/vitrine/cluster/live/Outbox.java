package dev.vitrine.cluster.live;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/// The connections with frames that are not written yet. Belongs to the node's thread.
final class Outbox {
    /// How many bytes are written to one connection in a cycle, so that the others get their turn.
    private static final int FLUSH_BYTES_MAX = 4 * 1024 * 1024;

    private final Gates gates;
    private final ByteBuffer chunk;
    private final ArrayDeque<Connection> dirty = new ArrayDeque<>();

    /// @param chunk the buffer in which bytes for a socket are collected
    Outbox(Gates gates, ByteBuffer chunk) {
        this.gates = gates;
        this.chunk = chunk;
    }

    /// A connection may have something to write.
    void add(Connection connection) {
        if (!connection.isDirty) {
            connection.isDirty = true;
            dirty.addLast(connection);
        }
    }

    boolean isEmpty() {
        return dirty.isEmpty();
    }

    int size() {
        return dirty.size();
    }

    Connection remove() {
        Connection connection = dirty.removeFirst();
        connection.isDirty = false;
        return connection;
    }

    /// Writes the frames of a connection, as much as the [Gates] allow and the socket accepts.
    ///
    /// @return whether a fault holds back the rest
    boolean write(Connection connection) throws IOException {
        boolean isCut = connection.writingIsCut(gates.links());
        int written = 0;
        while (gates.look(connection) && !isCut && !connection.out.isEmpty()) {
            if (written >= FLUSH_BYTES_MAX) {
                add(connection);
                return false;
            }
            ByteBuffer next = connection.out.directRest();
            if (next == null) {
                connection.out.fill(chunk.clear(), index -> gates.letOut(connection, index));
                next = chunk.flip();
            }
            if (!next.hasRemaining()) {
                return true;
            }
            int count = connection.channel.write(next);
            connection.outgoing.wrote(count);
            connection.outGate.passed(connection.out.advance(count));
            written += count;
            if (next.hasRemaining()) {
                connection.isFull = true;
                return false;
            }
        }
        return isCut;
    }
}
