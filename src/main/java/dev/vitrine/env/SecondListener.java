package dev.vitrine.env;

/// A second listener of every broker, for clients in containers. It listens on the loopback
/// addresses too, but tells its clients another host name. Vitrine never resolves that name.
///
/// @param host such as `host.docker.internal`
/// @param firstPort the port of broker 1
/// @param step the distance from one broker's port to the next
public record SecondListener(String host, int firstPort, int step) {
    /// Its name in the settings `listeners` and `advertised.listeners`.
    public static final String NAME = "CONTAINER";

    /// With consecutive ports.
    public SecondListener(String host, int firstPort) {
        this(host, firstPort, 1);
    }

    public int portOf(int broker) {
        return firstPort + (broker - 1) * step;
    }

    /// `host.docker.internal:29092`.
    public String addressOf(int broker) {
        return host + ":" + portOf(broker);
    }
}
