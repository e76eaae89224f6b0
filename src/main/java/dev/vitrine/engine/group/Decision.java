package dev.vitrine.engine.group;

import dev.vitrine.engine.group.record.GroupRecord;

import java.util.List;

/// The result of a request about a group of the consumer protocol.
///
/// @param records stored as one batch; it may be empty
/// @param answer sent when the records are committed
/// @param then changes soft state after that, mostly deadlines
/// @param awaitsWrites whether an answer without records waits for the partition's open writes.
///   Otherwise it is sent at once
record Decision<T>(List<GroupRecord> records, T answer, Runnable then, boolean awaitsWrites) {
    Decision {
        records = List.copyOf(records);
    }

    Decision(List<GroupRecord> records, T answer, Runnable then) {
        this(records, answer, then, false);
    }

    /// For an answer that goes to a member. The group may change while the answer waits.
    Decision<T> awaitingWrites() {
        return new Decision<>(records, answer, then, true);
    }

    static <T> Decision<T> of(T answer) {
        return new Decision<>(List.of(), answer, () -> {});
    }
}
