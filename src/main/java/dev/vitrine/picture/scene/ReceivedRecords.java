package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.ReceivedRecord;

import java.util.List;

/// Access to the records that the consumers of a lesson received. A snapshot does not contain them.
/// Call it on the JavaFX thread; it does not block.
public interface ReceivedRecords {
    ReceivedRecords NONE = (consumer, received, recordsMax) -> List.of();

    /// The newest of the first `received` records of a consumer, in the order in which it received
    /// them.
    List<ReceivedRecord> newest(String consumer, long received, int recordsMax);
}
