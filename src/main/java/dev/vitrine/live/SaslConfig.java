package dev.vitrine.live;

import dev.vitrine.security.PlainUsers;

/// Gives each broker a port for clients that log in.
///
/// @param firstPort that of broker 1; with 0 the system chooses all
/// @param users those of SASL/PLAIN. An administrator creates those of SCRAM later

public record SaslConfig(int firstPort, PlainUsers users) {
    /// Without users of SASL/PLAIN.
    public static SaslConfig onAnyPort() {
        return new SaslConfig(0, PlainUsers.NONE);
    }
}
