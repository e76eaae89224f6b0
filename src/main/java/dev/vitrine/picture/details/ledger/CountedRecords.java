package dev.vitrine.picture.details.ledger;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordStatus;
import dev.vitrine.picture.shapes.DrawnElement;

/// The records of a producer that one count of the ledger stands for.
sealed interface CountedRecords extends DrawnElement.Value {
    String producer();

    boolean includes(RecordFate fate);

    /// Whether these records were acknowledged and then lost.
    boolean areLost();

    record WithStatus(String producer, RecordStatus status) implements CountedRecords {
        @Override
        public boolean includes(RecordFate fate) {
            return fate.id().producer().equals(producer) && fate.standing() == status;
        }

        @Override
        public boolean areLost() {
            return status == RecordStatus.LOST;
        }
    }

    /// Records that are in a log more than once.
    record Duplicated(String producer) implements CountedRecords {
        @Override
        public boolean includes(RecordFate fate) {
            return fate.id().producer().equals(producer) && fate.copies() > 1;
        }

        @Override
        public boolean areLost() {
            return false;
        }
    }
}
