package dev.vitrine.engine.env;

/// What a node can ask the driver that runs it.
public interface Host {
    /// The clean shutdown that [Node#onStop] began is complete. The driver closes the node after
    /// the current input.
    void stopped();

    /// Asks whether a fault makes this request of a client fail. The driver counts the request, so
    /// a node asks only once for each.
    ///
    /// @return Kafka's name of the error; empty if the node must handle the request
    default String chosenError(int apiKey, String clientId) {
        return "";
    }

    /// Whether a fault keeps this node from copying one partition from its leader.
    default boolean stopsCopying(String topic, int partition, int leader) {
        return false;
    }

    /// Whether a client waits by [Clock#machineMs]. The application's own clients use the cluster's
    /// time.
    default boolean usesMachineTime(String clientId) {
        return false;
    }
}
