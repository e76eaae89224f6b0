package dev.vitrine.group.membership;

import dev.vitrine.group.assignor.Assignor;
/// The settings of one type of group that decide about its assignments.

import org.jspecify.annotations.Nullable;

public interface MembershipConfig {
    /// The minimum time between two target assignments.
    int assignmentIntervalMs(String groupId);

    /// @param preferred by the members; null for no preference
    Assignor assignor(@Nullable String preferred);
}
