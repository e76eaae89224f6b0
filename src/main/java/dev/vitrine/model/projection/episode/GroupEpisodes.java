package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Assigns the events and changes of groups to their rebalance episodes.
final class GroupEpisodes implements Copyable {

    private final EpisodeLog log;

    private final ClusterState cluster;

    private final Map<String, GroupRebalances> groups = new TreeMap<>();

    /// The groups that may have an open episode.
    private final Map<String, GroupRebalances> active = new TreeMap<>();

    GroupEpisodes(EpisodeLog log, ClusterState cluster) {
        this.cluster = cluster;
        this.log = log;
    }

    /// Finds or creates a group's state, and marks it as active. Empty for a group beyond
    /// [SnapshotLimits#GROUPS_MAX].
    private Optional<GroupRebalances> group(String name) {
        if (groups.size() >= SnapshotLimits.GROUPS_MAX && !groups.containsKey(name)) {
            return Optional.empty();
        }
        GroupRebalances group =
                groups.computeIfAbsent(name, _ -> new GroupRebalances(log, cluster, name));
        active.put(name, group);
        return Optional.of(group);
    }

    /// @param changes the changes that the event has added
    void apply(Event event, List<ClusterChange> changes) {
        timePassed();
        switch (event) {
            case Event.GroupMemberJoined e ->
                    group(e.group())
                            .ifPresent(it ->
                                    it.joined(e.clientId(), !e.instanceId().isEmpty(), e.node()));
            case Event.GroupChanged e -> changed(e, groups.containsKey(e.group()));
            case Event.ConsumerRebalanced e -> group(e.group()).ifPresent(it -> rebalanced(it, e));
            case Event.ConsumerStopping e -> notifyAllGroups(it -> it.stopping(e.client()));
            case Event.ClientStopped e when !isReplaced(e) ->
                    notifyAllGroups(it -> it.stopped(e.client()));
            case Event.TargetAssignmentComputed e ->
                    group(e.group()).ifPresent(it -> it.planned(e));
            case Event.MemberReconciled e -> group(e.group()).ifPresent(it -> it.reconciled(e));
            case Event.GroupDeleted e -> deleted(e.group());
            default -> {}
        }
        changes.forEach(change -> take(change, event.node()));
    }

    /// Takes a request or an answer, after its event.
    void take(Exchange exchange) {
        if (!exchange.isOfClient()) {
            return;
        }
        if (exchange.api == RequestApi.METADATA) {
            groups.values().forEach(each -> each.take(exchange));
        } else if (exchange.api.fetches()) {
            active.values().forEach(each -> each.take(exchange));
        } else {
            Optional.ofNullable(groups.get(exchange.request.group()))
                    .ifPresent(it -> it.take(exchange));
        }
    }

    /// Applies an event of a watched cluster, in place of [#apply]. Only the assignments of two
    /// polls can be compared.
    ///
    /// @param continues whether the poll follows the previous poll without a gap
    void observed(Event event, List<ClusterChange> changes, boolean continues) {
        timePassed();
        if (event instanceof Event.GroupChanged e) {
            changed(e, continues && groups.containsKey(e.group()));
            changes.forEach(change -> addChange(e.group(), change));
        } else if (event instanceof Event.GroupDeleted e) {
            deleted(e.group());
        }
    }

    private void timePassed() {
        if (!active.isEmpty()) {
            active.values().forEach(GroupRebalances::timePassed);
            active.values().removeIf(each -> each.open() == null);
        }
    }

    private void changed(Event.GroupChanged event, boolean isNews) {
        group(event.group()).ifPresent(it -> it.changed(event, isNews));
    }

    private static void rebalanced(GroupRebalances group, Event.ConsumerRebalanced event) {
        if (event.step() == Event.RebalanceStep.ASSIGNED) {
            group.confirmed(event.client());
        } else if (event.step() == Event.RebalanceStep.REVOKED) {
            group.revoked(event.client(), Partitions.of(event.partitions()));
        }
    }

    /// Whether the client stopped because another client with the same `group.instance.id` took
    /// over its membership.
    private static boolean isReplaced(Event.ClientStopped event) {
        return event.why() instanceof Reason.ClientFailed(String exception, String _)
                && exception.equals("FencedInstanceIdException");
    }

    private void notifyAllGroups(Consumer<GroupRebalances> news) {
        groups.values().forEach(news);
        active.putAll(groups);
    }

    private void deleted(String name) {
        active.remove(name);
        Optional.ofNullable(groups.remove(name)).ifPresent(GroupRebalances::close);
    }

    private void take(ClusterChange change, int coordinator) {
        String name =
                switch (change.about()) {
                    case Subject.OfGroup(String group) -> group;
                    case Subject.OfMember(String group, String _) -> group;
                    default -> "";
                };
        GroupRebalances group =
                name.isEmpty() || !groups.containsKey(name) ? null : group(name).orElse(null);
        if (group == null) {
            return;
        }
        switch (change.effect()) {
            case ChangeEffect.MemberLeft(String client, Reason why) -> group.left(client, why);
            case ChangeEffect.MemberRejoined(String client) -> group.rejoined(client, coordinator);
            case ChangeEffect.GroupTopicChanged(String topic) ->
                    group.topicChanged(topic, coordinator);
            default -> {}
        }
        addChange(name, change);
    }

    private void addChange(String name, ClusterChange change) {
        Optional.ofNullable(groups.get(name))
                .map(GroupRebalances::open)
                .ifPresent(episode -> episode.addChange(change));
    }
}
