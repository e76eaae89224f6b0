package dev.vitrine.model.projection.news;

import static dev.vitrine.model.projection.news.PhaseWords.joined;
import static dev.vitrine.model.projection.news.PhaseWords.names;

import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.PhaseDetail.OfRecord;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

/// The sentences of a record's way. They say only what brokers saw.
record RecordPhases(Episode episode, Phase phase, Snapshot now) {
    PhaseText text() {
        OfRecord record = (OfRecord) phase.detail();
        Message it =
                record.key().isEmpty()
                        ? Message.of("the record")
                        : Message.of("“%s”", record.key());
        Message who = names(phase.actors());
        int count = phase.actors().size();
        int leader = phase.authority();
        return switch (phase.step()) {
            case RECORD_GETS_PARTITION -> partition(record, who);
            case RECORD_IS_REFUSED ->
                    new PhaseText(
                            Message.of("Broker %s answers %s with an error.", leader, who),
                            Message.of(
                                    comesAfter(Step.RECORD_IS_APPENDED)
                                            ? "The record is in its log all the same."
                                            : "The record is not stored."));
            case RECORD_IS_APPENDED ->
                    new PhaseText(
                            Message.of(
                                    "Broker %s, the leader, appends %s at offset %s.",
                                    leader, it, record.offset()),
                            afterAppend(record));
            case RECORD_IS_COPIED ->
                    new PhaseText(
                            Message.of(
                                    "{3$Broker|Brokers} %s {3$fetches|fetch} %s from the leader.",
                                    who, it, count),
                            Message.of(
                                    "Consumers get a record only when all in-sync replicas have it."
                                            + " A follower's next fetch tells the leader so."));
            case RECORD_IS_ACKNOWLEDGED ->
                    new PhaseText(
                            Message.of(
                                    "Broker %s tells %s that the record is stored.", leader, who),
                            switch (record.acks()) {
                                case "all" ->
                                        Message.of(
                                                "With acks=all, the leader answers when all in-sync"
                                                        + " replicas have the record.");
                                case "1" ->
                                        Message.of(
                                                "With acks=1, the leader does not wait for any"
                                                        + " copy.");
                                default -> Message.EMPTY;
                            });
            case RECORD_IS_SENT_AGAIN ->
                    new PhaseText(
                            Message.of("The producer sends %s a second time.", it),
                            Message.of(
                                    "Broker %s knows its sequence number, and does not store it"
                                            + " again.",
                                    leader));
            case RECORD_IS_STORED_AGAIN ->
                    new PhaseText(
                            Message.of("The producer sends %s a second time.", it),
                            Message.of(
                                    "Broker %s does not recognise it, and appends it again.",
                                    leader));
            case TRANSACTION_COMMITS ->
                    new PhaseText(
                            Message.of("A marker commits the transaction of %s.", it),
                            Message.of(
                                    "A consumer with read_committed gets no record of an open"
                                            + " transaction."));
            case TRANSACTION_ABORTS ->
                    new PhaseText(
                            Message.of("A marker aborts the transaction of %s.", it),
                            Message.of(
                                    "The record stays in the log. A consumer with read_committed"
                                            + " skips it."));
            case RECORD_IS_FETCHED ->
                    new PhaseText(
                            Message.of("%s {3$fetches|fetch} %s.", who, it, count),
                            Message.of("The record stays in the log, so each group can read it."));
            case RECORD_IS_FETCHED_AGAIN ->
                    new PhaseText(
                            Message.of("%s {3$fetches|fetch} %s again.", who, it, count),
                            Message.of("The same group or consumer has got it before."));
            case RECORD_IS_COMMITTED ->
                    new PhaseText(
                            Message.of(
                                    "The group %s commits an offset after %s.",
                                    names(
                                            phase.actors().stream()
                                                    .filter(Subject.OfGroup.class::isInstance)
                                                    .toList()),
                                    it),
                            Message.of(
                                    "After a restart or a rebalance, the group goes on from"
                                            + " there."));
            case RECORD_IS_TRUNCATED ->
                    new PhaseText(
                            Message.of(
                                    "{3$Broker|Brokers} %s {3$deletes|delete} %s.", who, it, count),
                            Message.of("The leader does not have the record at this offset."));
            case RECORD_IS_LOST ->
                    new PhaseText(
                            Message.of(
                                    "The new leader does not have %s, so the record is lost.", it),
                            Message.of("The producer was told that it is stored."));
            default -> throw new IllegalArgumentException("no step of a record: " + phase.step());
        };
    }

    private boolean comesAfter(Step step) {
        return episode.phases().stream()
                .takeWhile(each -> !each.equals(phase))
                .anyMatch(each -> each.step() == step);
    }

    private Message afterAppend(OfRecord record) {
        PartitionView partition = now.partition(record.id());
        return joined(
                comesAfter(Step.RECORD_IS_REFUSED)
                        ? Message.of("This is the producer's next try.")
                        : Message.EMPTY,
                record.acks().equals("0")
                        ? Message.of("With acks=0, the producer gets no answer.")
                        : Message.EMPTY,
                partition != null && partition.replicas().size() > 1
                        ? Message.of("Consumers must wait until all in-sync replicas have it.")
                        : Message.of("The offset is its place in the partition."));
    }

    private static PhaseText partition(OfRecord record, Message producer) {
        Message sends = Message.of("%s sends the record to %s.", producer, record.id());
        if (record.partitions() == 1) {
            return new PhaseText(sends, Message.of("The topic has only this partition."));
        }
        return switch (record.keyFit()) {
            case FITS ->
                    new PhaseText(
                            Message.of(
                                    "The hash of the key “%s” gives %s.",
                                    record.key(), record.id()),
                            Message.of(
                                    "The producer chooses the partition, here one of %s. The same"
                                            + " key always gives the same one.",
                                    record.partitions()));
            case DIFFERS ->
                    new PhaseText(
                            sends,
                            Message.of(
                                    "The Java producer's hash of the key “%s” gives another"
                                            + " partition. This producer chooses in another way.",
                                    record.key()));
            case NO_KEY ->
                    new PhaseText(
                            sends,
                            Message.of(
                                    "The record has no key, so the producer may choose any"
                                            + " partition."));
            case UNKNOWN ->
                    new PhaseText(
                            sends, Message.of("The recording does not have the record's key."));
        };
    }
}
