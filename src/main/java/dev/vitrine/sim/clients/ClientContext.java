package dev.vitrine.sim.clients;

import dev.vitrine.env.Environment;
import dev.vitrine.sim.checks.ClientPromises;

import java.util.List;

/// What every simulated client needs, whatever it does.
///
/// @param brokers the brokers for its first request
public record ClientContext(
        Environment env, ClientPromises promises, List<Integer> brokers, long requestTimeoutMs) {}
