package dev.vitrine.sim;

import dev.vitrine.broker.Broker;

/// A node that runs a broker inside it. [Invariants] checks that broker.
interface BrokerWrapper {
    Broker broker();
}
