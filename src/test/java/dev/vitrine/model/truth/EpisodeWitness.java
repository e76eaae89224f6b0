package dev.vitrine.model.truth;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares the episodes of a snapshot with the raw events of the run. It uses no fold.
final class EpisodeWitness {

    /// A partition has got another leader or owner.
    ///
    /// @param events the number of events up to the first one that reports it
    /// @param group empty for a leader
    /// @param to a node or a client; null for nobody
    private record Change(long events, TopicPartition id, String group, Subject to) {}

    private final List<Event> events = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final Map<String, Event.GroupChanged> groups = new HashMap<>();
    private final Map<String, Event.PartitionChanged> partitions = new HashMap<>();
    private final Set<String> joined = new HashSet<>();
    private final ArrowWitness arrows = new ArrowWitness(events);
    private final Set<Episode> checked = new HashSet<>();

    /// Call it after the history has taken the events.
    void take(List<Event> fresh, RawHistory history) {
        for (Event event : fresh) {
            events.add(event);
            if (event instanceof Event.PartitionChanged now && !now.topic().startsWith("__")) {
                takeLeader(now);
            } else if (event instanceof Event.GroupChanged now && history.isOfCoordinator(now)) {
                takeOwners(now);
            } else if (event instanceof Event.GroupMemberJoined member) {
                joined.add(member.group());
            } else if (event instanceof Event.TopicDeleted deleted) {
                partitions.values().removeIf(each -> each.topic().equals(deleted.topic()));
                changes.removeIf(each -> each.id.topic().equals(deleted.topic()));
            }
        }
    }

    private void takeLeader(Event.PartitionChanged now) {
        TopicPartition id = new TopicPartition(now.topic(), now.partition());
        Event.PartitionChanged before = partitions.get(id.toString());
        if (before == null || before.partitionEpoch() < now.partitionEpoch()) {
            partitions.put(id.toString(), now);
            if (before != null && before.leader() != now.leader()) {
                changes.add(
                        new Change(
                                events.size(),
                                id,
                                "",
                                now.leader() < 0 ? null : new Subject.OfNode(now.leader())));
            }
        }
    }

    private void takeOwners(Event.GroupChanged now) {
        Event.GroupChanged before = groups.put(now.group(), now);
        // A group from a data folder has members that have not joined in this run.
        for (Event.GroupMember member :
                joined.contains(now.group()) ? now.members() : List.<Event.GroupMember>of()) {
            Set<String> had =
                    Stream.ofNullable(before)
                            .flatMap(it -> it.members().stream())
                            .filter(each -> each.clientId().equals(member.clientId()))
                            .flatMap(each -> RawHistory.ids(each.assignment()).stream())
                            .collect(Collectors.toSet());
            member.assignment()
                    .forEach((topic, numbers) ->
                            numbers.stream()
                                    .map(number -> new TopicPartition(topic, number))
                                    .filter(id -> !had.contains(id.toString()))
                                    .forEach(id ->
                                            changes.add(
                                                    new Change(
                                                            events.size(),
                                                            id,
                                                            now.group(),
                                                            new Subject.OfClient(
                                                                    member.clientId())))));
        }
    }

    /// Checks the phases that are new or have changed.
    List<String> objections(Snapshot now) {
        List<String> all = new ArrayList<>();
        for (Episode episode : now.diagnostics().episodes()) {
            if (checked.add(episode)) {
                all.addAll(arrows.objections(episode));
                long before = 0;
                for (Phase phase : episode.phases()) {
                    if (phase.first().events() < before
                            || phase.last().events() < phase.first().events()
                            || !isTrue(episode, phase)) {
                        all.add("the phase %s of %s".formatted(phase, episode.subjects()));
                    }
                    before = phase.last().events();
                }
            }
        }
        return all;
    }

    private boolean isTrue(Episode episode, Phase phase) {
        long at = phase.first().events();
        Event first = events.get((int) at - 1);
        int broker = episode.broker();
        return switch (phase.step()) {
            case BROKER_DIES ->
                    first instanceof Event.NodeEnded e
                            && e.node() == broker
                            && e.ending() != Event.Ending.STOPPED
                            && ledAll(phase, broker);
            case BROKER_STOPS ->
                    (first instanceof Event.NodeStopping || first instanceof Event.NodeEnded)
                            && first.node() == broker
                            && ledAll(phase, broker);
            case BROKER_PAUSES ->
                    first instanceof Event.NodePaused e
                            && e.paused()
                            && e.node() == broker
                            && ledAll(phase, broker);
            case BROKER_IS_CUT_OFF -> first instanceof Event.FaultInjected;
            case BROKER_IS_SILENT -> false;
            case NEW_CONTROLLER ->
                    first instanceof Event.ControllerActivated
                            && phase.actors().equals(List.of(new Subject.OfNode(first.node())));
            case NO_HEARTBEAT ->
                    phase.authority() != broker && phase.authority() == controllerAt(at);
            case DECISION ->
                    (phase.authority() < 0 || phase.authority() == controllerAt(at))
                            && phase.movesOfPartitions().stream()
                                    .allMatch(move -> hasMoved(startOfRecord(at), move, ""));
            case CLIENTS_FOLLOW ->
                    phase.actors().stream()
                            .allMatch(client ->
                                    from(
                                            at,
                                            event ->
                                                    turnsTo(event, name(client), phase)
                                                            || (event
                                                                            instanceof
                                                                            Event.ResponseSent e
                                                                    && isOf(
                                                                            e.clientId(),
                                                                            name(client))
                                                                    && (e.api().equals("Metadata")
                                                                            || e.hasError()))));
            case BROKER_RETURNS ->
                    !(first instanceof Event.NodeEnded)
                            && (first instanceof Event.FaultInjected
                                    || first instanceof Event.MetadataApplied
                                    || first.node() == broker);
            case TRUNCATION -> first instanceof Event.LogTruncated && first.node() == broker;
            case COPYING ->
                    first instanceof Event.ReplicationThrottled
                            || (first instanceof Event.RecordsAppended
                                    && phase.actors().contains(new Subject.OfNode(first.node())));
            case IN_SYNC ->
                    phase.moves().stream()
                            .allMatch(move ->
                                    from(
                                            at,
                                            event ->
                                                    event instanceof Event.PartitionChanged e
                                                            && new TopicPartition(
                                                                            e.topic(),
                                                                            e.partition())
                                                                    .equals(move.partition())
                                                            && e.isr()
                                                                    .contains(
                                                                            ((Subject.OfNode)
                                                                                            move
                                                                                                    .to())
                                                                                    .node())));
            case MEMBER_JOINS ->
                    first instanceof Event.GroupMemberJoined
                            && first.node() == phase.authority()
                            && eachActor(
                                    phase,
                                    (event, client) ->
                                            event instanceof Event.GroupMemberJoined e
                                                    && isOf(e.clientId(), client));
            case MEMBER_REJOINS ->
                    first instanceof Event.GroupMemberRejoined && first.node() == phase.authority();
            case TOPIC_CHANGES ->
                    first instanceof Event.GroupTopicChanged e
                            ? phase.actors().contains(new Subject.OfTopic(e.topic()))
                            : first instanceof Event.ConsumerRebalanced given
                                    && phase.actors()
                                            .contains(new Subject.OfClient(given.client()));
            case MEMBERS_LEARN ->
                    eachActor(
                            phase,
                            (event, client) ->
                                    event instanceof Event.ResponseSent e
                                            && isOf(e.clientId(), client)
                                            && e.error().equals("REBALANCE_IN_PROGRESS"));
            case PLANNING ->
                    phase.actors().getFirst() instanceof Subject.OfClient(String leader)
                            ? first instanceof Event.GroupChanged e
                                    && e.state().equals("CompletingRebalance")
                                    && e.members().stream()
                                            .anyMatch(each ->
                                                    each.memberId().equals(e.leader())
                                                            && isOf(each.clientId(), leader))
                            : first instanceof Event.TargetAssignmentComputed;
            case MOVE_BEGINS ->
                    phase.moves().stream()
                            .allMatch(move ->
                                    from(
                                            startOfRecord(at),
                                            event ->
                                                    event instanceof Event.PartitionChanged e
                                                            && new TopicPartition(
                                                                            e.topic(),
                                                                            e.partition())
                                                                    .equals(move.partition())
                                                            && e.addingReplicas()
                                                                    .contains(
                                                                            ((Subject.OfNode)
                                                                                            move
                                                                                                    .to())
                                                                                    .node())));
            case REPLICA_IS_DELETED ->
                    first instanceof Event.ReplicaDeleted
                            && phase.actors().contains(new Subject.OfNode(first.node()));
            case MEMBER_LEAVES ->
                    first instanceof Event.ConsumerStopping
                            || (first instanceof Event.GroupMemberLeft e
                                    && e.why() instanceof Reason.MemberRequested);
            case MEMBER_IS_MISSED ->
                    eachActor(
                            phase,
                            (event, client) ->
                                    (event instanceof Event.ClientStopped e
                                                    && e.client().equals(client))
                                            || (event instanceof Event.ConsumerStopping s
                                                    && s.client().equals(client)));
            case MEMBER_IS_REMOVED ->
                    first instanceof Event.GroupMemberLeft e
                            && !(e.why() instanceof Reason.MemberRequested);
            case REVOCATION ->
                    phase.moves().stream()
                            .allMatch(move -> from(at, event -> givesUp(event, move)));
            case ASSIGNMENT ->
                    first instanceof Event.GroupChanged e
                            && (phase.moves().isEmpty()
                                    || e.protocolType().equals("classic")
                                            == phase.actors().getFirst()
                                                    instanceof Subject.OfClient)
                            && phase.moves().stream()
                                    .allMatch(move ->
                                            episode.subjects().stream()
                                                    .anyMatch(group ->
                                                            hasMoved(at, move, name(group))));
            case READING ->
                    eachActor(
                                    phase,
                                    (event, client) ->
                                            event instanceof Event.RequestReceived e
                                                    && e.api().endsWith("Fetch")
                                                    && isOf(e.clientId(), client))
                            && hasStoodStill(episode, phase);
            // No snapshot has the way of a record.
            default -> false;
        };
    }

    /// The partitions that stood still are those that a member has lost, and another one now
    /// fetches.
    private boolean hasStoodStill(Episode episode, Phase reading) {
        if (!(reading.detail() instanceof PhaseDetail.Standstill(int count, long ms))) {
            return true;
        }
        Set<TopicPartition> lost =
                episode.phases().stream()
                        .flatMap(each -> each.moves().stream())
                        .filter(each -> each.to() == null)
                        .map(Move::partition)
                        .collect(Collectors.toSet());
        return count
                        <= reading.moves().stream()
                                .filter(each -> lost.contains(each.partition()))
                                .count()
                && ms <= reading.last().atMs() - episode.beganAtMs();
    }

    /// A snapshot numbers clients that have the same id.
    static boolean isOf(String clientId, String name) {
        return name.equals(clientId) || name.startsWith(clientId + " #");
    }

    private static String name(Subject thing) {
        return thing instanceof Subject.OfClient(String client)
                ? client
                : ((Subject.OfGroup) thing).group();
    }

    private boolean from(long at, Predicate<Event> isSo) {
        return events.subList((int) at - 1, events.size()).stream().anyMatch(isSo);
    }

    private boolean eachActor(Phase phase, BiPredicate<Event, String> acts) {
        return phase.actors().stream()
                .allMatch(client ->
                        from(phase.first().events(), event -> acts.test(event, name(client))));
    }

    /// A node reports the parts of a metadata record before the record itself, and other nodes
    /// report in between. So a decision may begin with the record, after its first part.
    ///
    /// @return the event after the node's previous record; `at` if that event is no record
    private long startOfRecord(long at) {
        if (!(events.get((int) at - 1) instanceof Event.MetadataApplied applied)) {
            return at;
        }
        int start = (int) at - 1;
        while (start > 0
                && !(events.get(start - 1) instanceof Event.MetadataApplied before
                        && before.node() == applied.node())) {
            start--;
        }
        return start + 1L;
    }

    private int controllerAt(long at) {
        return events.subList(0, (int) at).stream()
                .filter(Event.ControllerActivated.class::isInstance)
                .map(Event.ControllerActivated.class::cast)
                .max(Comparator.comparingInt(Event.ControllerActivated::term))
                .map(Event::node)
                .orElse(-1);
    }

    private boolean ledAll(Phase phase, int broker) {
        return phase.movesOfPartitions().stream()
                .allMatch(move ->
                        events.subList(0, (int) phase.first().events()).stream()
                                .anyMatch(event ->
                                        event instanceof Event.PartitionChanged e
                                                && new TopicPartition(e.topic(), e.partition())
                                                        .equals(move.partition())
                                                && e.leader() == broker));
    }

    private boolean hasMoved(long at, Move move, String group) {
        return !partitions.containsKey(move.partition().toString())
                || changes.stream()
                        .anyMatch(each ->
                                each.events >= at
                                        && each.id.equals(move.partition())
                                        && each.group.equals(group)
                                        && (Objects.equals(each.to, move.to())
                                                || (each.to instanceof Subject.OfClient(String id)
                                                        && isOf(id, name(move.to())))));
    }

    private static boolean turnsTo(Event event, String client, Phase phase) {
        return phase.moves().stream()
                .anyMatch(move ->
                        move.to() instanceof Subject.OfNode(int leader)
                                && switch (event) {
                                    case Event.RequestReceived e
                                            when move.subject()
                                                    instanceof Subject.OfGroup(String group) ->
                                            isOf(e.clientId(), client)
                                                    && ((e.node() == leader
                                                                    && e.group().equals(group))
                                                            || e.api().equals("FindCoordinator"));
                                    case Event.ClientBelieved _ when move.partition() == null ->
                                            false;
                                    case Event.RequestReceived e ->
                                            isOf(e.clientId(), client)
                                                    && e.node() == leader
                                                    && RawHistory.ids(e.partitions())
                                                            .contains(move.partition().toString());
                                    case Event.ClientBelieved e ->
                                            e.client().equals(client)
                                                    && e.leaders()
                                                            .getOrDefault(
                                                                    move.partition().topic(),
                                                                    List.of())
                                                            .contains(leader);
                                    default -> false;
                                });
    }

    private static boolean givesUp(Event event, Move move) {
        String id = move.partition().toString();
        return switch (event) {
            case Event.ConsumerRebalanced e ->
                    e.step() == Event.RebalanceStep.REVOKED
                            && e.client().equals(name(move.from()))
                            && RawHistory.ids(e.partitions()).contains(id);
            case Event.MemberReconciled e -> RawHistory.ids(e.pendingRevocation()).contains(id);
            case Event.GroupChanged e ->
                    e.members().stream()
                            .anyMatch(each ->
                                    isOf(each.clientId(), name(move.from()))
                                            && !RawHistory.ids(each.assignment()).contains(id));
            default -> false;
        };
    }

    /// The changes of leaders and owners that do not belong to exactly one episode.
    List<String> unexplained(Snapshot now) {
        List<Episode> episodes = now.diagnostics().episodes();
        long kept =
                episodes.size() < Episode.EPISODES_MAX
                        ? 0
                        : episodes.getFirst().phases().getFirst().first().events();
        return changes.stream()
                .filter(each ->
                        each.events >= kept
                                && events.get((int) each.events - 1).atMs()
                                        < now.atMs() - Judge.LOOK_MS)
                .filter(each ->
                        episodes.stream().filter(episode -> has(episode, each, now)).count() != 1)
                .map(Change::toString)
                .toList();
    }

    /// An episode lists the [ClusterChange] of a new leader, and the one of each step of a group.
    private boolean has(Episode episode, Change change, Snapshot now) {
        Event event = events.get((int) change.events - 1);
        if (event instanceof Event.PartitionChanged raw) {
            return episode.partitions().contains(change.id)
                    && episode.changes().stream()
                            .map(seq -> CauseChain.find(now.diagnostics().changes(), seq))
                            .anyMatch(each ->
                                    each != null
                                            && each.effect()
                                                    instanceof ChangeEffect.PartitionMoved moved
                                            && moved.now().topic().equals(raw.topic())
                                            && moved.now().partition() == raw.partition()
                                            && moved.now().partitionEpoch() == raw.partitionEpoch()
                                            && each.atMs() - raw.atMs() < Judge.LOOK_MS
                                            && raw.atMs() - each.atMs() < Judge.LOOK_MS);
        }
        Subject group = new Subject.OfGroup(change.group);
        Episode latest =
                now.diagnostics().episodes().reversed().stream()
                        .filter(each ->
                                each.subjects().contains(group)
                                        && each.phases().getFirst().first().events()
                                                <= change.events)
                        .findFirst()
                        .orElse(null);
        return episode.equals(latest)
                && episode.phases().stream()
                        .filter(each ->
                                each.step() == Episode.Step.ASSIGNMENT
                                        && each.first().events() <= change.events)
                        .flatMap(each -> each.moves().stream())
                        .anyMatch(move -> change.id.equals(move.partition()));
    }
}
