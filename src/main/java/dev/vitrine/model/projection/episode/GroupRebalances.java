package dev.vitrine.model.projection.episode;

import static java.util.Objects.requireNonNull;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.episode.EpisodeDraft.PhaseDraft;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.GroupStep;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Builds the rebalance episodes of one group. An episode begins with a member that joins, leaves
/// or ends, and is over when the members read their new partitions.
///
/// The coordinator and the consumers of the app both report that a partition is revoked or
/// assigned. The first report begins the phase, and the other one continues it. The order of the
/// phases is that of the events, and so differs between the protocols.
final class GroupRebalances implements Copyable {

    /// The episode of a stable group ends after this time without an event, even if its members
    /// fetch nothing.
    private static final long SETTLED_MS = 3_000;

    private final EpisodeLog log;
    private final ClusterState cluster;
    private final Subject group;
    private final MemberMessages messages;
    private Standstills standstills = new Standstills();

    /// The coordinator's last report; null before the first.
    private Event.@Nullable GroupChanged state;

    /// The partitions of each member, by its client.
    private Map<String, Set<TopicPartition>> owned = new TreeMap<>();

    /// The last owner of each partition before the open episode.
    private final Map<TopicPartition, String> formerOwners = new TreeMap<>();

    /// The partitions that the open episode has assigned, by client.
    private final Map<String, Set<TopicPartition>> gained = new TreeMap<>();

    /// The consumers of the app that have not confirmed their new partitions yet.
    private final Set<String> unconfirmed = new TreeSet<>();

    /// The clients that have ended, and are still members.
    private final Set<String> ended = new TreeSet<>();

    /// The clients that have joined as static members.
    private final Set<String> statics = new TreeSet<>();

    /// In the consumer protocol, the partitions that each client was told to give up.
    private final Map<String, Set<TopicPartition>> asked = new TreeMap<>();

    private @Nullable EpisodeDraft open;

    GroupRebalances(EpisodeLog log, ClusterState cluster, String name) {
        this.cluster = cluster;
        this.messages = new MemberMessages(cluster.exchanges(), name);
        this.log = log;
        this.group = new Subject.OfGroup(name);
    }

    @Nullable EpisodeDraft open() {
        return open;
    }

    private int coordinator() {
        return state == null ? -1 : state.node();
    }

    private boolean isRebalancing() {
        return state != null && GroupStep.of(state).state().isRebalancing();
    }

    private boolean isClassic() {
        return state == null || GroupStep.of(state).protocol() == GroupProtocol.CLASSIC;
    }

    private EpisodeDraft episode() {
        if (open == null) {
            open = log.begin(Episode.Kind.REBALANCE, group);
        }
        return open;
    }

    /// The phase in which partitions change their owner. If the episode has no room for it, the
    /// rebalance continues in a new episode.
    private PhaseDraft changeOfOwners(Step step) {
        if (open != null && open.isFull() && !open.isAt(step)) {
            open.awaitNothing();
            open = null;
        }
        return episode().enter(step, coordinator());
    }

    void close() {
        if (open != null) {
            open.awaitNothing();
        }
        open = null;
        standstills = new Standstills();
        gained.clear();
        unconfirmed.clear();
        formerOwners.clear();
        owned.forEach((client, ids) -> ids.forEach(id -> formerOwners.put(id, client)));
    }

    /// Adds a phase for a cause of a rebalance. A cause that comes after the assignment begins a
    /// new episode.
    private PhaseDraft cause(Step step, int coordinator) {
        boolean isOver =
                open != null
                        && !isRebalancing()
                        && (open.has(Step.ASSIGNMENT) || (owned.isEmpty() && !open.isAt(step)));
        if (isOver || (open != null && open.isFull())) {
            close();
        }
        EpisodeDraft episode = episode();
        episode.await(Step.ASSIGNMENT, 0);
        return episode.enter(step, coordinator);
    }

    void joined(String client, boolean isStatic, int coordinator) {
        ended.remove(client);
        if (isStatic) {
            statics.add(client);
        } else {
            statics.remove(client);
        }
        cause(Step.MEMBER_JOINS, coordinator).by(new Subject.OfClient(client));
        messages.addRequest(episode(), client, Arrow.Kind.JOIN, Arrow.Content.of(group));
    }

    /// Adds the change of a topic as a cause, unless a member has noticed it before. In a classic
    /// group it is a cause only if the member that computes the assignment joins because of it.
    void topicChanged(String topic, int coordinator) {
        if (open != null && open.has(Step.TOPIC_CHANGES) && !open.has(Step.ASSIGNMENT)) {
            return;
        }
        if (!isClassic()) {
            noticed(topic, "", coordinator);
        } else if (state != null
                && assignor() instanceof Subject.OfClient(String leader)
                && messages.isJoining(leader)) {
            noticed(topic, leader, coordinator);
            messages.addRequest(episode(), leader, Arrow.Kind.JOIN, Arrow.Content.of(group));
        }
    }

    /// @param client the member that has found the change in its metadata; empty for the
    ///   coordinator
    private void noticed(String topic, String client, int coordinator) {
        Subject changed = new Subject.OfTopic(topic);
        PhaseDraft phase = cause(Step.TOPIC_CHANGES, coordinator).by(changed);
        if (!client.isEmpty()) {
            phase.by(new Subject.OfClient(client));
            messages.addMetadata(
                    episode(),
                    client,
                    Arrow.Content.of(changed, cluster.topics().partitions(topic)));
        }
    }

    /// A topic of the group that has more partitions than the members own.
    private Optional<String> grownTopic() {
        Map<String, Long> counts =
                owned.values().stream()
                        .flatMap(Set::stream)
                        .collect(
                                Collectors.groupingBy(
                                        TopicPartition::topic,
                                        TreeMap::new,
                                        Collectors.counting()));
        return counts.keySet().stream()
                .filter(topic ->
                        cluster.topics().partitions(topic) > counts.getOrDefault(topic, 0L))
                .findFirst();
    }

    /// Adds a rejoin as a cause, unless it is part of the open rebalance. In a cooperative
    /// rebalance, a member joins again after it has revoked partitions.
    void rejoined(String client, int coordinator) {
        if (open == null || (open.has(Step.ASSIGNMENT) && !hasUnowned())) {
            cause(Step.MEMBER_REJOINS, coordinator).by(new Subject.OfClient(client));
            messages.addRequest(episode(), client, Arrow.Kind.JOIN, Arrow.Content.of(group));
        }
    }

    /// Handles a consumer that begins to stop. A static member does not leave its group then, so it
    /// counts as missed.
    void stopping(String client) {
        if (owned.containsKey(client) && ended.add(client)) {
            memberGoes(
                    statics.contains(client) ? Step.MEMBER_IS_MISSED : Step.MEMBER_LEAVES, client);
        }
    }

    void stopped(String client) {
        if (owned.containsKey(client) && ended.add(client)) {
            memberGoes(Step.MEMBER_IS_MISSED, client);
        }
    }

    void left(String client, Reason why) {
        boolean isAnnounced = ended.contains(client);
        if (why instanceof Reason.MemberSessionTimedOut
                || why instanceof Reason.RebalanceTimedOut) {
            memberGoes(Step.MEMBER_IS_REMOVED, client).because(why);
        } else if (isAnnounced && open != null && open.has(Step.MEMBER_LEAVES)) {
            open.reach(Step.MEMBER_LEAVES, coordinator());
        } else if (why instanceof Reason.MemberRequested && !statics.contains(client)) {
            memberGoes(Step.MEMBER_LEAVES, client);
        }
        if (open != null && why instanceof Reason.MemberRequested) {
            messages.addRequest(open, client, Arrow.Kind.LEAVE, Arrow.Content.of(group));
        }
    }

    private PhaseDraft memberGoes(Step step, String client) {
        Subject member = new Subject.OfClient(client);
        PhaseDraft phase = cause(step, coordinator()).by(member);
        for (TopicPartition id : owned.getOrDefault(client, Set.of())) {
            move(phase, id, member, null);
            var _ = standstills.begin(id, log.nowMs());
        }
        return step == Step.MEMBER_IS_MISSED && statics.contains(client)
                ? phase.with(new PhaseDetail.StaticMember())
                : phase;
    }

    private void move(
            PhaseDraft phase, TopicPartition id, @Nullable Subject from, @Nullable Subject to) {
        phase.move(new Move(Subject.of(id), from, to), group);
    }

    /// @param isNews false for a state that the group had before Vitrine saw it
    void changed(Event.GroupChanged now, boolean isNews) {
        Event.GroupChanged last = state;
        Map<String, Set<TopicPartition>> before = owned;
        Map<String, Set<TopicPartition>> after = new TreeMap<>();
        now.members()
                .forEach(member ->
                        after.computeIfAbsent(member.clientId(), _ -> new TreeSet<>())
                                .addAll(Partitions.of(member.assignment())));
        if (isNews && open != null && open.isAt(Step.READING) && !before.equals(after)) {
            close();
        }
        state = now;
        owned = after;
        ended.retainAll(after.keySet());
        if (!isNews) {
            close();
            return;
        }
        boolean isShared = GroupStep.of(now).protocol() == GroupProtocol.SHARE;
        if (last != null && !isShared) {
            takeRevocations(last, now);
        }
        after.forEach((client, ids) ->
                assigned(
                        client,
                        ids.stream()
                                .filter(id -> !before.getOrDefault(client, Set.of()).contains(id))
                                .toList(),
                        !isShared && cluster.clients().isOfApp(client)));
        if (open != null
                && GroupStep.of(now).state() == GroupState.COMPLETING_REBALANCE
                && (last == null || last.generation() != now.generation())) {
            open.enter(Step.PLANNING, coordinator()).by(assignor());
        }
        statics.retainAll(after.keySet());
        unconfirmed.retainAll(after.keySet());
        asked.keySet().retainAll(after.keySet());
        messages.keepOnly(after.keySet());
        if (open != null && !isRebalancing() && ended.isEmpty() && !hasUnowned()) {
            settle(open, now);
        }
    }

    /// Only a member that stays gives up partitions. A restarted client is another member.
    private void takeRevocations(Event.GroupChanged last, Event.GroupChanged now) {
        Set<TopicPartition> stillOwned =
                owned.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        Set<String> staying =
                now.members().stream().map(Event.GroupMember::memberId).collect(Collectors.toSet());
        for (Event.GroupMember member : last.members()) {
            Set<TopicPartition> had = Partitions.of(member.assignment());
            List<TopicPartition> given =
                    had.stream().filter(id -> !stillOwned.contains(id)).toList();
            if (staying.contains(member.memberId()) && !given.isEmpty()) {
                revoke(member.clientId(), given, given.size() < had.size());
                if (open != null && isClassic() && !isRebalancing()) {
                    messages.announce(open, member.clientId(), Arrow.Kind.GIVE_UP, given);
                }
            }
        }
    }

    /// Handles the assignment that the coordinator has computed, outside the classic protocol.
    void planned(Event.TargetAssignmentComputed plan) {
        if (open != null && !plan.targets().isEmpty()) {
            open.enter(Step.PLANNING, plan.node()).by(new Subject.OfNode(plan.node()));
        }
    }

    /// Handles the heartbeat in which a member is told to give up partitions, or confirms that.
    void reconciled(Event.MemberReconciled event) {
        Event.GroupMember member =
                state == null
                        ? null
                        : state.members().stream()
                                .filter(each -> each.memberId().equals(event.memberId()))
                                .findFirst()
                                .orElse(null);
        if (member == null) {
            return;
        }
        String client = member.clientId();
        Set<TopicPartition> pending = Partitions.of(event.pendingRevocation());
        if (pending.isEmpty()) {
            Set<TopicPartition> given = asked.remove(client);
            if (given != null && open != null) {
                messages.addRequest(open, client, Arrow.Kind.GIVEN_UP, Arrow.Content.of(given));
            }
        } else if (!pending.equals(asked.put(client, pending))) {
            revoke(client, pending, !event.assigned().isEmpty());
            if (open != null) {
                messages.announce(open, client, Arrow.Kind.GIVE_UP, pending);
            }
        }
    }

    private void settle(EpisodeDraft episode, Event.GroupChanged now) {
        episode.awaitNothing();
        if (!now.members().isEmpty() && !episode.has(Step.ASSIGNMENT)) {
            // A member without a partition has joined or left, or a static member is back.
            episode.reach(Step.ASSIGNMENT, coordinator()).by(assignor());
        }
    }

    /// Whether a revoked partition still waits for its next owner.
    private boolean hasUnowned() {
        Set<TopicPartition> all =
                owned.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        return !owned.isEmpty()
                && open != null
                && open.has(Step.REVOCATION)
                && !open.isAt(Step.ASSIGNMENT)
                && !all.containsAll(formerOwners.keySet());
    }

    /// The actor that computes the assignment: the group's leader in the classic protocol,
    /// otherwise the coordinator.
    private Subject assignor() {
        Event.GroupChanged now = requireNonNull(state);
        return now.members().stream()
                .filter(each -> each.memberId().equals(now.leader()))
                .<Subject>map(each -> new Subject.OfClient(each.clientId()))
                .findFirst()
                .orElse(new Subject.OfNode(now.node()));
    }

    /// Handles the report of one of the app's consumers that it has given up partitions.
    void revoked(String client, Set<TopicPartition> ids) {
        if (open == null
                && isClassic()
                && owned.containsKey(client)
                && !ended.contains(client)
                && !ids.isEmpty()) {
            grownTopic().ifPresent(topic -> noticed(topic, client, coordinator()));
        }
        revoke(client, ids, !ids.containsAll(owned.getOrDefault(client, Set.of())));
    }

    /// @param keepsOthers whether the member has further partitions
    private void revoke(String client, Collection<TopicPartition> ids, boolean keepsOthers) {
        if (ids.isEmpty() || ended.contains(client) || !owned.containsKey(client)) {
            return;
        }
        if (open != null && open.isAt(Step.READING)) {
            close();
        }
        List<TopicPartition> news =
                ids.stream().filter(id -> standstills.begin(id, log.nowMs())).toList();
        if (news.isEmpty()) {
            return;
        }
        Subject member = new Subject.OfClient(client);
        PhaseDraft phase = changeOfOwners(Step.REVOCATION).by(member);
        news.forEach(id -> move(phase, id, member, null));
        if (keepsOthers) {
            phase.markPartial();
        }
        episode().await(Step.ASSIGNMENT, 0);
    }

    private void assigned(String client, List<TopicPartition> ids, boolean confirms) {
        if (ids.isEmpty()) {
            return;
        }
        PhaseDraft phase = changeOfOwners(Step.ASSIGNMENT).by(assignor());
        messages.announce(
                episode(), client, Arrow.Kind.OWN_PARTITIONS, requireNonNull(owned.get(client)));
        for (TopicPartition id : ids) {
            String former = formerOwners.get(id);
            move(
                    phase,
                    id,
                    former == null ? null : new Subject.OfClient(former),
                    new Subject.OfClient(client));
        }
        gained.computeIfAbsent(client, _ -> new TreeSet<>()).addAll(ids);
        if (confirms) {
            unconfirmed.add(client);
        }
    }

    /// Handles the report of one of the app's consumers that it has got its partitions.
    void confirmed(String client) {
        if (unconfirmed.remove(client) && open != null) {
            open.reach(Step.ASSIGNMENT, coordinator());
        }
    }

    /// Takes a request of a client or its answer, after its event.
    void take(Exchange exchange) {
        String client = exchange.request.clientId();
        Event.ResponseSent answer = exchange.answer();
        if (exchange.api == RequestApi.METADATA) {
            if (answer != null && owned.containsKey(client)) {
                messages.keepMetadata(exchange);
            }
        } else if (answer != null) {
            messages.answered(exchange, answer);
            if (open != null) {
                answered(open, exchange, answer);
            }
        } else if (open != null) {
            requested(open, exchange);
        }
    }

    private void requested(EpisodeDraft episode, Exchange exchange) {
        String client = exchange.request.clientId();
        if (exchange.api == RequestApi.JOIN_GROUP
                && owned.containsKey(client)
                && (episode.isAt(Step.MEMBERS_LEARN) || episode.isAt(Step.REVOCATION))) {
            exchange.addTo(episode, Arrow.Kind.JOIN, Arrow.Content.of(group));
        } else if (exchange.api == RequestApi.SYNC_GROUP && isPlanner(episode, exchange)) {
            exchange.addTo(episode, Arrow.Kind.WHOLE_ASSIGNMENT, Arrow.Content.NONE);
        } else if (exchange.api == RequestApi.OFFSET_FETCH
                && gained.containsKey(client)
                && !isRebalancing()) {
            episode.reach(Step.READING, coordinator());
            exchange.addTo(episode, Arrow.Kind.WHICH_OFFSETS, Arrow.Content.NONE);
            exchange.addTo(episode, Arrow.Kind.OFFSETS, Arrow.Content.NONE);
        } else if (exchange.api.fetches()) {
            fetched(episode, exchange);
        }
    }

    private boolean isPlanner(EpisodeDraft episode, Exchange exchange) {
        return episode.isAt(Step.PLANNING) && exchange.asker().equals(assignor());
    }

    private void answered(EpisodeDraft episode, Exchange exchange, Event.ResponseSent answer) {
        if (exchange.api == RequestApi.HEARTBEAT
                && answer.error().equals("REBALANCE_IN_PROGRESS")
                && !ended.contains(answer.clientId())) {
            if (!episode.isAt(Step.REVOCATION) && !episode.isAt(Step.READING)) {
                episode.enter(Step.MEMBERS_LEARN, coordinator()).by(exchange.asker());
            }
            exchange.addTo(episode, Arrow.Kind.JOIN_AGAIN, Arrow.Content.NONE);
        } else if (exchange.api == RequestApi.JOIN_GROUP
                && !answer.hasError()
                && isPlanner(episode, exchange)) {
            exchange.addTo(episode, Arrow.Kind.YOU_ASSIGN, Arrow.Content.NONE);
        }
    }

    /// Adds a member's first fetch of its new partitions to the reading phase.
    private void fetched(EpisodeDraft episode, Exchange exchange) {
        String client = exchange.request.clientId();
        if (isRebalancing() || unconfirmed.contains(client) || !gained.containsKey(client)) {
            return;
        }
        PhaseDraft phase = episode.reach(Step.READING, coordinator()).by(exchange.asker());
        Set<TopicPartition> withOffset = cluster.committed(requireNonNull(state).group());
        Set<TopicPartition> ids = requireNonNull(gained.remove(client));
        for (TopicPartition id : ids) {
            move(phase, id, withOffset.contains(id) ? group : null, exchange.asker());
            standstills.end(id, log.nowMs());
        }
        phase.with(standstills.detail());
        exchange.addTo(
                episode,
                Arrow.Kind.FETCH,
                Arrow.Content.of(ids.stream().filter(exchange::names).toList()));
        if (gained.isEmpty()) {
            close();
        }
    }

    void timePassed() {
        if (open != null
                && log.nowMs() - open.lastMs() > SETTLED_MS
                && !isRebalancing()
                && ended.isEmpty()) {
            close();
        }
    }
}
