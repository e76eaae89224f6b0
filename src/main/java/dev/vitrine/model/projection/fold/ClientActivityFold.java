package dev.vitrine.model.projection.fold;

import static dev.vitrine.model.projection.snapshot.ClientActivity.NEVER;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.ClientActivity.Membership;
import dev.vitrine.model.projection.snapshot.ClientRole;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.FetchPosition;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Computes one [ClientActivity] from the requests of a client and their answers.
final class ClientActivityFold implements Copyable {
    private final String name;
    private final boolean isInApp;
    private final long sinceMs;
    private final Map<TopicPartition, FetchPosition> readings = new TreeMap<>();
    private final Map<TopicPartition, Long> listedEnds = new TreeMap<>();
    private final Map<TopicPartition, Long> outOfRange = new TreeMap<>();

    /// The nodes at which a fetch of this client waits for its response.
    private final Set<Integer> fetchingAt = new TreeSet<>();

    private ClientRole role = ClientRole.UNKNOWN;
    private String group = "";
    private List<String> topics = List.of();
    private String acks = "";
    private long leftAtMs = NEVER;
    private long metadataAtMs = NEVER;
    private long producedAtMs = NEVER;
    private long fetchedAtMs = NEVER;
    private long committedAtMs = NEVER;
    private long firstRecordAtMs = NEVER;
    private boolean isReadCommitted;

    /// The connection of its newest request as a member; null before the first.
    private ClientsFold.@Nullable Wire coordinator;

    /// The coordinator connection at the time when the client last left its group; null while it is
    /// a member.
    private ClientsFold.@Nullable Wire leftGroupOn;

    private int sessionTimeoutMs;

    private int rejoins;
    private long rejoinedAtMs = NEVER;
    private @Nullable ClientActivity view;

    ClientActivityFold(String name, boolean isInApp, long sinceMs) {
        this.isInApp = isInApp;
        this.name = name;
        this.sinceMs = sinceMs;
    }

    void requested(Event.RequestReceived request) {
        view = null;
        ClientRole ofRequest = ClientRole.of(request);
        role = role.then(ofRequest);
        if (role != ClientRole.PRODUCER && role != ClientRole.ADMIN && !request.group().isEmpty()) {
            group = request.group();
        }
        Event.Sender sender = request.sender();
        switch (RequestApi.of(request.api())) {
            case METADATA -> {
                metadataAtMs = request.atMs();
                topics = request.topics().isEmpty() ? topics : request.topics();
            }
            case PRODUCE -> {
                producedAtMs = request.atMs();
                acks = sender == null ? "" : sender.acks();
            }
            case FETCH, SHARE_FETCH -> {
                fetchedAtMs = request.atMs();
                fetchingAt.add(request.node());
            }
            case OFFSET_COMMIT -> committedAtMs = request.atMs();
            case JOIN_GROUP,
                    SYNC_GROUP,
                    HEARTBEAT,
                    CONSUMER_GROUP_HEARTBEAT,
                    SHARE_GROUP_HEARTBEAT -> {
                coordinator = new ClientsFold.Wire(request.node(), request.connection());

                if (sender != null && sender.sessionTimeoutMs() > 0) {
                    sessionTimeoutMs = sender.sessionTimeoutMs();
                }
            }
            default -> {}
        }
    }

    void answered(Event.ResponseSent answer) {
        view = null;
        RequestApi api = RequestApi.of(answer.api());
        if (api.fetches()) {
            fetchedAtMs = answer.atMs();
            fetchingAt.remove(answer.node());
        }
    }

    void listedEnd(TopicPartition id, long offset) {
        if (listedEnds.size() < OffsetUse.PARTITIONS_MAX) {
            listedEnds.put(id, offset);
        }
    }

    void wasOutOfRange(TopicPartition id, long offset) {
        if (outOfRange.size() < OffsetUse.PARTITIONS_MAX) {
            outOfRange.put(id, offset);
        }
    }

    void fetched(TopicPartition id, OffsetUse got, long atMs, TopicsFold logs, GroupsFold groups) {
        isReadCommitted = got.kind() == OffsetUse.Kind.FETCHED_COMMITTED;
        firstRecordAtMs = firstRecordAtMs == NEVER && got.records() > 0 ? atMs : firstRecordAtMs;
        FetchPosition before = readings.get(id);
        if (before == null) {
            if (readings.size() == OffsetUse.PARTITIONS_MAX) {
                return;
            }
            before = first(id, got.from(), atMs, logs.partition(id), groups.committed(group, id));
        }
        Long missing = outOfRange.remove(id);
        long position = isInApp ? got.to() : got.from();
        readings.put(
                id,
                new FetchPosition(
                        id,
                        before.origin(),
                        before.start(),
                        position,
                        got.to(),
                        before.records() + got.records(),
                        before.logStart(),
                        before.sinceMs(),
                        got.to() == before.sent() ? before.movedAtMs() : atMs,
                        atMs,
                        missing == null || missing == got.from()
                                ? before.jump()
                                : new FetchPosition.Jump(missing, got.from(), atMs)));
    }

    private FetchPosition first(
            TopicPartition id,
            long offset,
            long atMs,
            @Nullable PartitionView partition,
            long committed) {
        ReplicaView log = partition == null ? null : partition.log(partition.leader());
        FetchPosition.Origin origin =
                Long.valueOf(offset).equals(listedEnds.remove(id))
                        ? FetchPosition.Origin.END
                        : offset == committed
                                ? FetchPosition.Origin.COMMIT
                                : FetchPosition.Origin.OTHER;
        return new FetchPosition(
                id,
                origin,
                offset,
                offset,
                offset,
                0,
                log == null ? offset : log.logStartOffset(),
                atMs,
                atMs,
                atMs,
                null);
    }

    /// An outside program may leave and join on purpose, so only a failure counts for it.
    void leftGroup(Reason why) {
        leftGroupOn = isInApp || Membership.isFailure(why) ? coordinator : null;
    }

    void joinedGroup(long atMs) {
        if (leftGroupOn != null && leftGroupOn.equals(coordinator)) {
            rejoins++;
            rejoinedAtMs = atMs;
            view = null;
        }
        leftGroupOn = null;
    }

    void disconnected(int node) {
        fetchingAt.remove(node);
        view = null;
    }

    void left(long atMs) {
        leftAtMs = atMs;
        view = null;
    }

    void topicDeleted(String topic) {
        Stream.of(readings, listedEnds, outOfRange)
                .forEach(each -> each.keySet().removeIf(id -> id.topic().equals(topic)));
        view = null;
    }

    boolean isSteadyProgram() {
        return !isInApp
                && coordinator != null
                && rejoins == 0
                && (leftGroupOn == null || leftAtMs != NEVER);
    }

    long leftAtMs() {
        return leftAtMs;
    }

    String group() {
        return group;
    }

    int sessionTimeoutMs() {
        return sessionTimeoutMs;
    }

    String acks() {
        return acks;
    }

    ClientActivity view() {
        ClientActivity made = view;
        if (made == null) {
            made =
                    new ClientActivity(
                            name,
                            isInApp,
                            role,
                            group,
                            topics,
                            sinceMs,
                            leftAtMs,
                            metadataAtMs,
                            producedAtMs,
                            fetchedAtMs,
                            !fetchingAt.isEmpty(),
                            firstRecordAtMs,
                            committedAtMs,
                            isReadCommitted,
                            Collections.unmodifiableMap(new TreeMap<>(readings)),
                            coordinator == null
                                    ? null
                                    : new ClientActivity.Membership(rejoins, rejoinedAtMs));
            view = made;
        }
        return made;
    }
}
