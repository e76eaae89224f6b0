package dev.vitrine.ui.model;

/// The other ports and listeners that the top bar offers beside the brokers' address.
///
/// @param kafkaPort whether the user can change to `localhost:9092`
/// @param defaultPort whether the user can change back to Vitrine's own port
/// @param forContainers the addresses of the second listener; empty for none
/// @param forLogins the addresses of the SASL listener; empty for none
public record PortOffer(
        boolean kafkaPort, boolean defaultPort, String forContainers, String forLogins) {

    /// While no cluster runs.
    public static final PortOffer NONE = new PortOffer(false, false, "", "");
}
