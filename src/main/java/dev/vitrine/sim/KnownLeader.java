package dev.vitrine.sim;

/// The leader of a partition as a client knows it.
record KnownLeader(int node, int epoch) {}
