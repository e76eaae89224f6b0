package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event;

import org.jspecify.annotations.Nullable;

/// The protocol, state and generation of a group, without its members.
///
/// @param generation the generation, or the group epoch in the consumer protocol
public record GroupStep(GroupProtocol protocol, GroupState state, int generation) {
    public static GroupStep of(Event.GroupChanged event) {
        return new GroupStep(GroupProtocol.of(event), GroupState.of(event), event.generation());
    }

    /// Whether the state or the generation changed.
    ///
    /// @param before the group's last step; null when there was none
    public boolean isChanged(@Nullable GroupStep before) {
        return before == null || before.state != state || before.generation != generation;
    }

    /// @param before the group's last step; null when there was none
    public boolean startsRebalance(@Nullable GroupStep before) {
        return protocol == GroupProtocol.CLASSIC
                ? state == GroupState.PREPARING_REBALANCE && isChanged(before)
                : before == null || before.generation != generation;
    }
}
