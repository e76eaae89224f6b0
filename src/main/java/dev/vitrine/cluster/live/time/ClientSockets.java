package dev.vitrine.cluster.live.time;

import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.common.network.KafkaChannel;

import java.io.IOException;
import java.net.Socket;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.function.Predicate;

/// The connections of one of Kafka's clients in this process.
///
/// Such a client does not count its bytes, but it counts the requests whose answers it has not
/// read. If a node has fewer of them, a request or an answer is in the socket.
///
/// Another thread reads these numbers without a lock. They are exact only while the client and the
/// nodes wait.
public record ClientSockets(KafkaClient client, Selector selector) {
    /// The ports of a connection.
    public record Ends(int clientPort, int nodePort) {}

    /// @param count how many requests the client has written and has no answer for
    public record OpenRequests(Ends ends, int count) {}

    /// @param nodeLacksSome whether the node reads that connection, and has fewer requests
    boolean hasFrameUnderWay(Predicate<OpenRequests> nodeLacksSome) {
        try {
            return selector.keys().stream().anyMatch(key -> isUnderWay(key, nodeLacksSome));
        } catch (ClosedSelectorException e) {
            return false;
        }
    }

    private boolean isUnderWay(SelectionKey key, Predicate<OpenRequests> nodeLacksSome) {
        if (!(key.attachment() instanceof KafkaChannel channel)) {
            return false;
        }
        int count = client.inFlightRequestCount(channel.id()) - (channel.hasSend() ? 1 : 0);
        if (count <= 0) {
            return false;
        }
        Socket socket = ((SocketChannel) key.channel()).socket();
        Ends ends = new Ends(socket.getLocalPort(), socket.getPort());
        try {
            // A consumer that is busy with a record leaves an answer unread. That one has arrived.
            int arrived = socket.getInputStream().available() > 0 ? 1 : 0;
            return nodeLacksSome.test(new OpenRequests(ends, count - arrived));
        } catch (IOException e) {
            // The connection has closed, so nothing will arrive.
            return false;
        }
    }
}
