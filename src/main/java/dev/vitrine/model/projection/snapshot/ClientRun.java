package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event.Count;

import java.util.List;

/// The state of a client since its newest start.
///
/// @param ordinal the client's number in the order of first starts; [#UNKNOWN] for none. Producers
///   have one sequence. Groups and consumers without a group share another. The members of a group
///   have the group's number
/// @param startedAtMs [#UNKNOWN] for a client outside the app
/// @param wasToldToStop whether a consumer was told to stop cleanly
/// @param producerEpoch the epoch of a transactional producer; [#UNKNOWN] for none
/// @param recordsBefore how many records it had sent or read when it started
/// @param counts the counts that a Kafka Streams program last reported; they are gone when it has
///   stopped
public record ClientRun(
        int ordinal,
        long startedAtMs,
        boolean wasToldToStop,
        boolean hasCrashed,
        int producerEpoch,
        long recordsBefore,
        List<Count> counts) {
    public static final int UNKNOWN = -1;
}
