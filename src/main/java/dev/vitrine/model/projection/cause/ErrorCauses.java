package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.InjectedErrors;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.cause.ErrorTable.Row;
import dev.vitrine.model.projection.cause.ErrorTable.Target;
import dev.vitrine.model.projection.fold.ClientsFold;
import dev.vitrine.model.projection.fold.OffsetsTopic;
import dev.vitrine.model.projection.fold.OpenRequests;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.UnknownOutcome;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Logs the errors that clients receive as changes, and finds their causes.
final class ErrorCauses implements Copyable {
    /// The same error again is a new change only after this time.
    private static final long SAME_ERROR_MS = 5_000;

    /// The maximum size of each of the two maps below, for all clients together. A full map is
    /// cleared.
    private static final int ERRORS_MAX = 1_000;

    private static final String MIN_ISR = SettingsFold.MIN_INSYNC_REPLICAS;
    private static final String MIN_ISR_DEFAULT = "1";
    private static final String BATCH_MAX = "max.message.bytes";
    private static final String BATCH_MAX_OF_BROKERS = "message.max.bytes";
    private static final String BATCH_MAX_DEFAULT = "1048588";

    private record ErrorKey(String client, String api, String error, boolean injected, int node) {}

    private record RequestKey(String client, String api) {}

    private final ChangeLog changes;
    private final SettingsFold settings;
    private final MetadataCauses metadata;

    /// The time at which each error was last added as a change.
    private final Map<ErrorKey, Long> added = new HashMap<>();

    /// The partitions that a client's last request of an API named.
    private final Map<RequestKey, Map<String, List<Integer>>> askedLast = new HashMap<>();

    private final OpenRequests open = new OpenRequests();

    ErrorCauses(ChangeLog changes, SettingsFold settings, MetadataCauses metadata) {
        this.changes = changes;
        this.settings = settings;
        this.metadata = metadata;
    }

    void received(Event.RequestReceived e) {
        open.received(e);
    }

    void disconnected(Event.ClientDisconnected e) {
        open.disconnected(e);
    }

    void answered(Event.ResponseSent e) {
        Event.RequestReceived request = open.answered(e);
        if (request == null || e.toNode() != Event.OUTSIDE || ClientsFold.isHidden(e.clientId())) {
            return;
        }
        Map<String, List<Integer>> about = about(request);
        if (!e.hasError() || isRepeated(e)) {
            return;
        }
        Explained explained = e.injected() ? byFault(e) : explain(e, request, partitions(about));
        Message error =
                RequestApi.of(e.api()) == RequestApi.PRODUCE
                                && !e.injected()
                                && UnknownOutcome.isUnknownAfter(e.error())
                        ? Message.of("%s (%s)", e.error(), UnknownOutcome.message(e.error()))
                        : InjectedErrors.name(e.error(), e.injected());
        changes.add(
                e.atMs(),
                Kind.ERROR,
                new Subject.OfClient(e.clientId()),
                explained.of.isEmpty()
                        ? Message.of(
                                "broker %s answers %s's %s: %s",
                                e.node(), e.clientId(), e.api(), error)
                        : Message.of(
                                "broker %s answers %s's %s of %s: %s",
                                e.node(), e.clientId(), e.api(), explained.of, error),
                explained.why,
                explained.causes);
        changes.effect(new ChangeEffect.ErrorAnswered(e.clientId(), e.error(), e.injected()));
    }

    private boolean isRepeated(Event.ResponseSent e) {
        ErrorKey error = new ErrorKey(e.clientId(), e.api(), e.error(), e.injected(), e.node());
        if (e.atMs() - added.getOrDefault(error, Long.MIN_VALUE / 2) < SAME_ERROR_MS) {
            return true;
        }
        if (added.size() >= ERRORS_MAX) {
            added.clear();
        }
        added.put(error, e.atMs());
        return false;
    }

    /// The partitions that a request names. If its broker no longer knows the topic id, they are
    /// those of the client's last request.
    private Map<String, List<Integer>> about(Event.RequestReceived request) {
        RequestKey key = new RequestKey(request.clientId(), request.api());
        if (request.partitions().isEmpty()) {
            return askedLast.getOrDefault(key, Map.of());
        }
        if (askedLast.size() >= ERRORS_MAX) {
            askedLast.clear();
        }
        askedLast.put(key, request.partitions());
        return request.partitions();
    }

    private static List<TopicPartition> partitions(Map<String, List<Integer>> named) {
        List<TopicPartition> all = new ArrayList<>();
        named.forEach((topic, numbers) ->
                numbers.forEach(number -> all.add(new TopicPartition(topic, number))));
        return all;
    }

    /// @param of the name of the error's subject, such as a partition; may be empty
    /// @param causes the changes that led to the error, the newest first
    private record Explained(String of, Reason why, List<Long> causes) {}

    /// Explains an injected error by its fault alone. The state of the cluster is irrelevant.
    private Explained byFault(Event.ResponseSent e) {
        List<ChangeKey> keys =
                Route.ofRequest(e.api(), NumberedName.endOf(e.clientId()), e.node()).stream()
                        .<ChangeKey>map(route -> new ChangeKey.ErrorChosen(route, e.error()))
                        .toList();
        return new Explained("", Reason.NONE, List.of(changes.newest(ClusterChange.UNKNOWN, keys)));
    }

    private Explained explain(
            Event.ResponseSent e, Event.RequestReceived request, List<TopicPartition> about) {
        String of = request.partitions().isEmpty() ? "" : request.subject();
        Reason why = Reason.NONE;
        for (Row row : ErrorTable.rowsOf(e.error())) {
            Explained best = null;
            for (Target target : targets(row, e, request, about)) {
                List<Long> causes = causes(row, target);
                why = why instanceof Reason.None ? why(row, target) : why;
                if (!causes.isEmpty()
                        && (best == null || causes.getFirst() > best.causes.getFirst())) {
                    TopicPartition id = target.partition();
                    best = new Explained(id == null ? "" : id.toString(), why(row, target), causes);
                }
            }
            if (best != null) {
                return best;
            }
        }
        return new Explained(of, why, List.of());
    }

    /// All changes that together led to an error, the newest first.
    private List<Long> causes(Row row, Target target) {
        TreeSet<Long> causes = new TreeSet<>(Comparator.reverseOrder());
        switch (row) {
            case ErrorTable.ByChange by ->
                    causes.add(changes.newest(ClusterChange.UNKNOWN, by.keys(target)));
            case ErrorTable.ByMissingReplicas _ -> {
                TopicPartition id = target.partition();
                if (id != null) {
                    outOfSync(id)
                            .forEach(broker ->
                                    causes.add(
                                            changes.newest(
                                                    new ChangeKey.ReplicaOutOfSync(id, broker))));
                }
                causes.add(metadata.setBy(target.topic(), MIN_ISR, MIN_ISR));
            }
            case ErrorTable.ByBatchLimit _ ->
                    causes.add(metadata.setBy(target.topic(), BATCH_MAX, BATCH_MAX_OF_BROKERS));
        }
        causes.remove(ClusterChange.UNKNOWN);
        return List.copyOf(causes);
    }

    private List<Integer> outOfSync(TopicPartition id) {
        Event.PartitionChanged now = metadata.partition(id);
        return now == null
                ? List.of()
                : now.replicas().stream().filter(broker -> !now.isr().contains(broker)).toList();
    }

    /// The reason that names the violated limit; an empty reason if the row has no limit.
    private Reason why(Row row, Target target) {
        String topic = target.topic();
        return switch (row) {
            case ErrorTable.ByChange _ -> Reason.NONE;
            case ErrorTable.ByMissingReplicas _ ->
                    new Reason.TooFewInSync(settings.ofTopic(topic, MIN_ISR, MIN_ISR_DEFAULT));
            case ErrorTable.ByBatchLimit _ ->
                    new Reason.BatchTooLarge(
                            settings.ofTopic(
                                    topic,
                                    BATCH_MAX,
                                    settings.ofTopic(
                                            topic, BATCH_MAX_OF_BROKERS, BATCH_MAX_DEFAULT)));
        };
    }

    /// The possible subjects of an error: the partitions that fit the row, or all if none fits. For
    /// a request without partitions, its topics, or else its group.
    private List<Target> targets(
            Row row,
            Event.ResponseSent e,
            Event.RequestReceived request,
            List<TopicPartition> about) {
        String client = e.clientId();
        if (about.isEmpty()) {
            if (request.topics().isEmpty()) {
                TopicPartition coordinator = coordinatorOf(request.group());
                return List.of(new Target(null, "", request.group(), coordinator, client));
            }
            return request.topics().stream()
                    .map(topic -> new Target(null, topic, "", null, client))
                    .toList();
        }
        List<TopicPartition> fitting =
                about.stream().filter(id -> fits(row.fits(), id, e.node())).toList();
        return (fitting.isEmpty() ? about : fitting)
                .stream().map(id -> new Target(id, id.topic(), "", null, client)).toList();
    }

    private boolean fits(ErrorTable.Fits fits, TopicPartition id, int node) {
        Event.PartitionChanged now = metadata.partition(id);
        return now != null
                && switch (fits) {
                    case LED_ELSEWHERE -> now.leader() != node;
                    case UNDER_MIN_ISR ->
                            now.isr().size()
                                    < settings.minInSync(id.topic(), now.replicas().size());
                    case ANY -> true;
                };
    }

    /// The partition whose leader coordinates a group; null for no group.
    private @Nullable TopicPartition coordinatorOf(String group) {
        int count = metadata.partitionsOf(OffsetsTopic.NAME);
        return count == 0 || group.isEmpty()
                ? null
                : new TopicPartition(OffsetsTopic.NAME, OffsetsTopic.partitionOf(group, count));
    }
}
