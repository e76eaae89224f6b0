package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;

import java.util.Arrays;

/// How far a member of the consumer protocol has come towards its target assignment (KIP-848).
enum MemberState {
    STABLE,
    /// The member must revoke partitions before it gets new ones.
    UNREVOKED_PARTITIONS,
    /// The member waits for partitions that other members have not revoked yet.
    UNRELEASED_PARTITIONS,
    UNKNOWN;

    static MemberState of(Event.MemberReconciled event) {
        return Arrays.stream(values())
                .filter(state -> state.name().equals(event.state()))
                .findFirst()
                .orElse(UNKNOWN);
    }
}
