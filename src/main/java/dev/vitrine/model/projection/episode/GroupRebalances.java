package dev.vitrine.model.projection.episode;

import static java.util.Objects.requireNonNull;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.episode.EpisodeDraft.PhaseDraft;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.GroupStep;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Builds the rebalance episodes of one group. An episode begins with a member that joins, leaves
/// or ends, and is over when the members read their new partitions.
///
/// The coordinator and the consumers of the app both report that a partition is revoked or
/// assigned. The first report begins the phase, and the other one continues it.
final class GroupRebalances implements Copyable {

    /// The episode of a stable group ends after this time without an event, even if its members
    /// fetch nothing.
    private static final long SETTLED_MS = 3_000;

    private final EpisodeLog log;
    private final Subject group;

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

    private @Nullable EpisodeDraft open;

    GroupRebalances(EpisodeLog log, String name) {
        this.log = log;
        this.group = new Subject.OfGroup(name);
    }

    @Nullable EpisodeDraft open() {
        return open;
    }

    /// Joins the episode of another group whose rebalance has the same cause.
    void share(EpisodeDraft episode) {
        if (!episode.equals(open)) {
            close();
            open = episode;
            episode.addSubject(group);
        }
    }

    private int coordinator() {
        return state == null ? -1 : state.node();
    }

    private boolean isRebalancing() {
        return state != null && GroupStep.of(state).state().isRebalancing();
    }

    private EpisodeDraft episode() {
        if (open == null) {
            open = log.begin(Episode.Kind.REBALANCE, group);
        }
        return open;
    }

    void close() {
        if (open != null) {
            open.awaitNothing();
        }
        open = null;
        gained.clear();
        unconfirmed.clear();
        formerOwners.clear();
        owned.forEach((client, ids) -> ids.forEach(id -> formerOwners.put(id, client)));
    }

    /// Adds a phase for a cause of a rebalance. A cause that comes after the assignment begins a
    /// new episode.
    PhaseDraft cause(Step step, int coordinator) {
        boolean isOver =
                open != null
                        && !isRebalancing()
                        && (open.has(Step.ASSIGNMENT) || (owned.isEmpty() && !open.isAt(step)));
        if (isOver || (open != null && open.isFull())) {
            close();
        }
        EpisodeDraft episode = episode();
        episode.await(Step.ASSIGNMENT, 0);
        return episode.isAt(step)
                ? episode.reach(step, coordinator)
                : episode.add(step, log.now(), coordinator);
    }

    void joined(String client, boolean isStatic, int coordinator) {
        ended.remove(client);
        if (isStatic) {
            statics.add(client);
        } else {
            statics.remove(client);
        }
        cause(Step.MEMBER_JOINS, coordinator).by(new Subject.OfClient(client));
    }

    /// Adds a rejoin as a cause, unless it is part of the open rebalance. In a cooperative
    /// rebalance, a member joins again after it has revoked partitions.
    void rejoined(String client, int coordinator) {
        if (open == null || (open.has(Step.ASSIGNMENT) && !hasUnowned())) {
            cause(Step.MEMBER_REJOINS, coordinator).by(new Subject.OfClient(client));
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
    }

    private PhaseDraft memberGoes(Step step, String client) {
        Subject member = new Subject.OfClient(client);
        PhaseDraft phase = cause(step, coordinator()).by(member);
        owned.getOrDefault(client, Set.of()).forEach(id -> move(phase, id, member, null));
        return phase;
    }

    private void move(
            PhaseDraft phase, TopicPartition id, @Nullable Subject from, @Nullable Subject to) {
        phase.move(new Move(EpisodeDraft.subjectOf(id), from, to, false), group);
    }

    /// @param isOfApp whether a client belongs to the app, and so reports its own partitions
    /// @param isNews false for a state that the group had before Vitrine saw it
    void changed(Event.GroupChanged now, Predicate<String> isOfApp, boolean isNews) {
        Map<String, Set<TopicPartition>> before = owned;
        Map<String, Set<TopicPartition>> after = new TreeMap<>();
        now.members()
                .forEach(member ->
                        after.computeIfAbsent(member.clientId(), _ -> new TreeSet<>())
                                .addAll(Partitions.of(member.assignment())));
        state = now;
        owned = after;
        ended.retainAll(after.keySet());
        if (!isNews) {
            close();
            return;
        }
        if (open != null && open.isAt(Step.READING) && !before.equals(after)) {
            owned = before;
            close();
            owned = after;
        }
        Set<TopicPartition> stillOwned =
                after.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        boolean isShared = GroupStep.of(now).protocol() == GroupProtocol.SHARE;
        before.forEach((client, ids) -> {
            if (after.containsKey(client) && !isShared) {
                revoked(client, ids.stream().filter(id -> !stillOwned.contains(id)).toList());
            }
        });
        after.forEach((client, ids) ->
                assigned(
                        client,
                        ids.stream()
                                .filter(id -> !before.getOrDefault(client, Set.of()).contains(id))
                                .toList(),
                        !isShared && isOfApp.test(client)));
        statics.retainAll(after.keySet());
        unconfirmed.retainAll(after.keySet());
        if (open != null && !isRebalancing() && ended.isEmpty() && !hasUnowned()) {
            settle(open, now);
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
                && open.isAt(Step.REVOCATION)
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

    void revoked(String client, Collection<TopicPartition> ids) {
        if (ids.isEmpty() || ended.contains(client) || !owned.containsKey(client)) {
            return;
        }
        if (open != null && open.isAt(Step.READING)) {
            close();
        }
        Subject member = new Subject.OfClient(client);
        PhaseDraft phase = episode().reach(Step.REVOCATION, coordinator()).by(member);
        ids.forEach(id -> move(phase, id, member, null));
        episode().await(Step.ASSIGNMENT, 0);
    }

    private void assigned(String client, List<TopicPartition> ids, boolean confirms) {
        if (ids.isEmpty()) {
            return;
        }
        PhaseDraft phase = episode().reach(Step.ASSIGNMENT, coordinator()).by(assignor());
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

    /// Adds a member's first fetch after its assignment to the reading phase.
    ///
    /// @param committed supplies the partitions for which the group has an offset
    void fetched(String client, Supplier<Set<TopicPartition>> committed) {
        if (open == null
                || isRebalancing()
                || !unconfirmed.isEmpty()
                || !gained.containsKey(client)) {
            return;
        }
        Subject member = new Subject.OfClient(client);
        PhaseDraft phase = open.reach(Step.READING, coordinator()).by(member);
        Set<TopicPartition> withOffset = committed.get();
        requireNonNull(gained.remove(client))
                .forEach(id -> move(phase, id, withOffset.contains(id) ? group : null, member));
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
