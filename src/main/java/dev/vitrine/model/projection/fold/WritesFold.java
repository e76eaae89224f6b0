package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.ClientsFold.Wire;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the client whose batch a leader has appended, and whether the log had that batch already.
///
/// A leader appends a batch when its request arrives. So the batch belongs to the newest open
/// request for its partition.
final class WritesFold implements Copyable {
    /// The maximum number of batches per partition that are kept to detect retries.
    private static final int BATCHES_MAX = 128;

    /// The minimum delay of a retry. Equal batches that arrive closer together count as separate
    /// batches.
    private static final long RETRY_MS_MIN = 20;

    /// @param isAgain whether the log has the same batch at an earlier offset
    /// @param earlierNode the broker that stored that batch
    /// @param earlierCause the fault that stood between that broker and the client after it stored
    ///   that batch; null for none
    record Write(
            String client,
            TopicPartition id,
            long records,
            boolean isAgain,
            int earlierNode,
            @Nullable Cause earlierCause) {}

    /// A Produce request without an answer.
    private static final class Request implements Copyable {
        final Event.RequestReceived event;

        /// The partitions whose batches the leader has handled.
        final Set<TopicPartition> handled = new HashSet<>();

        boolean hasFailed;

        Request(Event.RequestReceived event) {
            this.event = event;
        }

        Wire wire() {
            return new Wire(event.node(), event.connection());
        }
    }

    /// @param cause why its producer may have got no answer; null if no fault is known
    private record Batch(Request request, Event.RecordsAppended appended, @Nullable Cause cause)
            implements Copyable {}

    private final TopicsFold topics;
    private final LinkedHashMap<Wire, Request> open = new LinkedHashMap<>();

    /// The recent batches of non-idempotent producers, by partition and checksum.
    private final Map<TopicPartition, LinkedHashMap<Long, Batch>> batches = new HashMap<>();

    WritesFold(TopicsFold topics) {
        this.topics = topics;
    }

    void requested(Event.RequestReceived e) {
        if (RequestApi.of(e.api()) == RequestApi.PRODUCE) {
            Request request = new Request(e);
            open.putLast(request.wire(), request);
            if (open.size() > SnapshotLimits.CONNECTIONS_MAX) {
                open.pollFirstEntry();
            }
        }
    }

    /// @return null if no request is known for these records
    @Nullable Write appended(Event.RecordsAppended e) {
        if (e.checksum() == Event.RecordsAppended.NO_BATCH) {
            return null;
        }
        TopicPartition id = new TopicPartition(e.topic(), e.partition());
        Request request = take(e.node(), id);
        if (request == null) {
            return null;
        }
        Batch earlier = remember(id, new Batch(request, e, null));
        return new Write(
                request.event.clientId(),
                id,
                e.lastOffset() - e.baseOffset() + 1,
                earlier != null && isRetry(earlier, request, e, id),
                earlier == null ? e.node() : earlier.appended.node(),
                earlier == null ? null : earlier.cause);
    }

    /// Marks a duplicate batch of an idempotent producer as handled. The leader has not stored it
    /// again.
    void suppressed(Event.DuplicateBatchReceived e) {
        var _ = take(e.node(), new TopicPartition(e.topic(), e.partition()));
    }

    private @Nullable Request take(int node, TopicPartition id) {
        for (Request each : open.sequencedValues().reversed()) {
            if (each.event.node() == node
                    && each.event
                            .partitions()
                            .getOrDefault(id.topic(), List.of())
                            .contains(id.partition())
                    && each.handled.add(id)) {
                return each;
            }
        }
        return null;
    }

    /// Stores the batch by its checksum, unless its producer is idempotent.
    ///
    /// @return an earlier batch with the same checksum, or null
    private @Nullable Batch remember(TopicPartition id, Batch batch) {
        Event.Sender sender = batch.request.event.sender();
        if (batch.appended.checksum() == 0
                || sender == null
                || sender.producerId() != Event.Sender.NO_PRODUCER_ID) {
            return null;
        }
        LinkedHashMap<Long, Batch> known = batches.computeIfAbsent(id, _ -> new LinkedHashMap<>());
        Batch earlier = known.putLast(batch.appended.checksum(), batch);
        if (known.size() > BATCHES_MAX) {
            known.pollFirstEntry();
        }
        return earlier;
    }

    /// Whether an appended batch is a retry of an earlier batch that is still in the log. A
    /// producer resends a batch only after an error, or on a new connection.
    private boolean isRetry(
            Batch earlier, Request request, Event.RecordsAppended now, TopicPartition id) {
        Event.RecordsAppended then = earlier.appended;
        return (earlier.request.hasFailed || !earlier.request.wire().equals(request.wire()))
                && now.atMs() - then.atMs() >= RETRY_MS_MIN
                && NumberedName.clientIdOf(earlier.request.event.clientId())
                        .equals(NumberedName.clientIdOf(request.event.clientId()))
                && then.lastOffset() < now.baseOffset()
                && topics.epochAt(id, now.node(), then.baseOffset()) == then.leaderEpoch();
    }

    /// @return the partitions whose batches were counted when they were appended
    Set<TopicPartition> answered(Event.ResponseSent e) {
        Request request = open.remove(new Wire(e.node(), e.connection()));
        if (request == null) {
            return Set.of();
        }
        request.hasFailed = e.hasError();
        return request.handled;
    }

    /// Stores with each recent batch why its producer may have got no answer. Must be called before
    /// a fault ends, because the retry may come later.
    void keepCauses(HarmCauses causes) {
        batches.forEach((id, known) -> {
            Map<List<Object>, Optional<Cause>> found = new HashMap<>();
            known.replaceAll((_, batch) -> {
                String client = batch.request.event.clientId();
                int node = batch.appended.node();
                return batch.cause != null
                        ? batch
                        : found.computeIfAbsent(
                                        List.of(client, node),
                                        _ -> Optional.ofNullable(causes.ofRetry(client, id, node)))
                                .map(cause -> new Batch(batch.request, batch.appended, cause))
                                .orElse(batch);
            });
        });
    }

    void closed(Wire wire) {
        open.remove(wire);
    }

    void topicDeleted(String topic) {
        batches.keySet().removeIf(id -> id.topic().equals(topic));
    }
}
