package dev.vitrine.sim.checks;

import dev.vitrine.broker.Broker;

/// A node that runs a broker inside it. [Invariants] checks that broker.
public interface BrokerWrapper {
    Broker broker();
}
