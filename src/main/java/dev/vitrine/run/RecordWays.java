package dev.vitrine.run;

import static java.util.Objects.requireNonNull;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.Payload;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.episode.RecordWay;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.PhaseDetail.KeyFit;
import dev.vitrine.model.projection.snapshot.PhaseDetail.OfRecord;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import org.apache.kafka.common.utils.Utils;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds the way of a record in a recording. Its methods are slow. Any thread may call them.
public record RecordWays(Recording recording) {
    /// The events before a record's append in which its request and a refused try are looked for.
    private static final long EVENTS_BEFORE = 20_000;

    /// What happens to a record after this many events is left out.
    private static final long EVENTS_AFTER = 300_000;

    private static final int KEY_CHARS_MAX = 16;

    /// Empty if the record is older than the recording, or was never written.
    ///
    /// @param place without an epoch, it means the record that the leader has at the offset last
    public Optional<Episode> of(RecordPlace place) {
        long size = recording.size();
        TopicView topic = recording.at(size).topic(place.id().topic());
        PartitionView partition = recording.at(size).partition(place.id());
        if (topic == null || partition == null) {
            return Optional.empty();
        }
        int epoch =
                place.leaderEpoch() >= 0 ? place.leaderEpoch() : epochAt(partition, place.offset());
        long stored = firstMoment(size, now -> isStored(now, topic.topicId(), place, epoch));
        if (epoch < 0 || stored > size) {
            return Optional.empty();
        }
        RecordWay way =
                new RecordWay(
                        describe(recording.at(stored), topic.topicId(), place, epoch),
                        epoch,
                        recording::at);
        long[] events = {Math.max(0, stored - EVENTS_BEFORE)};
        recording.events(
                events[0],
                Math.min(size, stored + EVENTS_AFTER),
                event -> way.apply(event, ++events[0]));
        return way.episode();
    }

    private static int epochAt(PartitionView partition, long offset) {
        return partition.logs().stream()
                .filter(each -> offset < each.logEndOffset())
                .max(Comparator.comparing(each -> each.node() == partition.leader()))
                .map(each -> each.epochAt(offset))
                .orElse(-1);
    }

    /// Whether a log has the record, or has had it. That stays true once it is so.
    private static boolean isStored(Snapshot now, String topicId, RecordPlace place, int epoch) {
        TopicView topic = now.topic(place.id().topic());
        PartitionView partition = now.partition(place.id());
        long offset = place.offset();
        return topic != null
                && partition != null
                && topic.topicId().equals(topicId)
                && partition.logs().stream()
                        .anyMatch(log ->
                                (offset < log.logEndOffset()
                                                && (offset < log.logStartOffset()
                                                        || log.epochAt(offset) == epoch))
                                        || log.ghosts().stream()
                                                .anyMatch(each ->
                                                        each.range().contains(offset)
                                                                && each.epochAt(offset) == epoch));
    }

    /// The first moment that meets a condition; beyond `size` if none does.
    private long firstMoment(long size, Predicate<Snapshot> condition) {
        long low = 0;
        long high = size + 1;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (condition.test(recording.at(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private OfRecord describe(Snapshot then, String topicId, RecordPlace place, int epoch) {
        TopicPartition id = place.id();
        int partitions = requireNonNull(then.topic(id.topic())).partitions().size();
        LoggedRecord logged =
                recording
                        .wholeRecords(
                                topicId,
                                id.partition(),
                                place.offset(),
                                place.offset() + 1,
                                _ -> epoch)
                        .get(place.offset());
        Payload key = logged == null ? null : logged.key();
        if (key == null) {
            return new OfRecord(
                    id,
                    place.offset(),
                    "",
                    logged == null ? KeyFit.UNKNOWN : KeyFit.NO_KEY,
                    partitions,
                    "");
        }
        boolean fits = Utils.toPositive(Utils.murmur2(key.bytes())) % partitions == id.partition();
        return new OfRecord(
                id,
                place.offset(),
                key.text(KEY_CHARS_MAX),
                fits ? KeyFit.FITS : KeyFit.DIFFERS,
                partitions,
                "");
    }
}
