package dev.vitrine.sim.clients;

import dev.vitrine.env.Environment;
import dev.vitrine.sim.checks.ClientPromises;

import java.util.List;

/// What every simulated client needs, whatever it does.
///
/// @param brokers the ids of the brokers that it may ask for metadata
public record ClientContext(
        Environment env, ClientPromises promises, List<Integer> brokers, long requestTimeoutMs) {}
