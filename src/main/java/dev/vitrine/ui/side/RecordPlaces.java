package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.say;

import static java.util.Objects.requireNonNull;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.run.RecordPlace;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the logs that have, or had, a record at an offset.
final class RecordPlaces {
    /// The node of a record that no log is known to have.
    static final int NOWHERE = -2;

    private RecordPlaces() {}

    /// The leader's record comes first, and truncated records come last.
    static List<RecordPlace> at(TopicPartition id, long offset, Snapshot now) {
        PartitionView partition = now.partition(id);
        if (partition == null || offset < 0) {
            return List.of();
        }
        List<ReplicaView> logs =
                partition.logs().stream()
                        .sorted(Comparator.comparing(each -> each.node() != partition.leader()))
                        .toList();
        return Stream.concat(
                        logs.stream()
                                .filter(log -> offset < log.logEndOffset())
                                .map(log -> RecordLink.of(log, offset).place()),
                        logs.stream()
                                .flatMap(log ->
                                        log.ghosts().stream()
                                                .filter(each -> each.range().contains(offset))
                                                .map(each ->
                                                        new RecordPlace(
                                                                id,
                                                                log.node(),
                                                                offset,
                                                                each.epochAt(offset)))))
                .toList();
    }

    /// Gives a place without a node the log that consumers read. Empty while that log has no record
    /// at the offset.
    static Optional<RecordPlace> resolve(RecordPlace place, Snapshot now) {
        PartitionView partition = now.partition(place.id());
        return place.node() >= 0
                ? Optional.of(place)
                : at(place.id(), place.offset(), now).stream()
                        .filter(each ->
                                partition != null
                                        && (partition.isOffline()
                                                || each.node() == partition.leader())
                                        && place.offset()
                                                < requireNonNull(partition.log(each.node()))
                                                        .logEndOffset())
                        .findFirst();
    }

    /// The frame around a record on the stage. A truncated record gets none, because another record
    /// may have its offset.
    static RecordHighlight frameOf(RecordPlace place, Snapshot now) {
        PartitionView partition = now.partition(place.id());
        ReplicaView log = partition == null ? null : partition.log(place.node());
        long offset = place.offset();
        if (log == null || offset >= log.logEndOffset() || !place.isOfEpoch(log.epochAt(offset))) {
            return RecordHighlight.NONE;
        }
        return new RecordHighlight(
                say("Offset %s", NumberFormats.grouped(offset)),
                false,
                Map.of(place.id(), List.of(new Range(offset, offset + 1))));
    }
}
