package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;

import java.util.Arrays;

/// How far a member of the consumer protocol has come towards its target assignment (KIP-848).
enum MemberState {
    STABLE,
    /// It must give up partitions before it gets others.
    UNREVOKED_PARTITIONS,
    /// It waits for partitions that other members have not given up yet.
    UNRELEASED_PARTITIONS,
    UNKNOWN;

    static MemberState of(Event.MemberReconciled event) {
        return Arrays.stream(values())
                .filter(state -> state.name().equals(event.state()))
                .findFirst()
                .orElse(UNKNOWN);
    }
}
