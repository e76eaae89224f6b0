package dev.vitrine.env;

/// The other side of a connection.
public sealed interface Peer {
    /// A peer that connected to one of this node's listeners, from `address` (`127.0.0.1:43210`).
    ///
    /// @param isAtSecond whether it connected to the broker's [SecondListener]
    record Inbound(Listener listener, String address, boolean isAtSecond) implements Peer {
        public Inbound(Listener listener, String address) {
            this(listener, address, false);
        }
    }

    /// A listener of `nodeId` to which this node connected.
    record Outbound(int nodeId, Listener listener) implements Peer {}
}
