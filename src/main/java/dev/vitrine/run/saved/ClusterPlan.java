package dev.vitrine.run.saved;

import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.config.Secrets;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.LessonCluster;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The configuration and actions that a cluster of free play needs to start again, besides its data
/// folder.
///
/// @param brokers the initial number of brokers; the data folder has the current brokers
/// @param settings the settings of all brokers, without passwords
/// @param actions the actions that start and pause Vitrine's clients, and configure single brokers
/// @param isChanged whether the user has acted on the cluster
public record ClusterPlan(
        int brokers,
        int controllers,
        List<String> racks,
        Map<String, String> settings,
        TimingPreset timings,
        List<Action> actions,
        boolean isChanged,
        Ordinals ordinals,
        Event.LastRun lastRun) {
    public static ClusterPlan of(Topology topology, TimingPreset timings) {
        Map<String, String> settings = new TreeMap<>(topology.settings());
        settings.keySet().removeIf(Secrets::isSecret);
        return new ClusterPlan(
                topology.brokers(),
                topology.controllers(),
                topology.racks(),
                settings,
                timings,
                List.of(),
                false,
                Ordinals.NONE,
                Event.LastRun.UNKNOWN);
    }

    /// The cluster's configuration, without ports and without a folder.
    public ClusterConfig config() {
        return LessonCluster.config(
                        new Topology(
                                brokers,
                                controllers,
                                racks,
                                settings,
                                List.of(),
                                List.of(),
                                List.of(),
                                new Lesson.Clients(List.of(), List.of())),
                        timings)
                .pausingOnDisk();
    }

    /// The actions in the order for a start. A paused client is paused right after its start, so
    /// that it does not work while the other clients start.
    public List<Action> startingActions() {
        List<Action> ordered = new ArrayList<>();
        for (Action each : actions) {
            int place =
                    each instanceof Action.PauseClient(String client)
                            ? ordered.stream().map(Action::startedClient).toList().indexOf(client)
                            : -1;
            ordered.add(place < 0 ? ordered.size() : place + 1, each);
        }
        return ordered;
    }

    /// Returns the plan updated with an action. Faults end with the process, so a crashed client
    /// stays in the plan and starts again.
    ///
    /// @param isOfUser false for an action of a starting point or a replay
    public ClusterPlan after(Action action, boolean isOfUser) {
        List<Action> next = new ArrayList<>(actions);
        Map<String, String> all = new TreeMap<>(settings);
        switch (action) {
            case Action.OfClient it -> follow(it, isOfUser, next);
            case Action.RemoveBroker(int id) ->
                    next.removeIf(each ->
                            each instanceof Action.Configure old
                                    && old.owner().equals(new Owner.Broker(id)));
            case Action.Configure set when set.owner() instanceof Owner.Producer(String name) ->
                    next.replaceAll(each ->
                            each instanceof Action.StartProducer(var plan)
                                            && plan.name().equals(name)
                                    ? new Action.StartProducer(set.in(plan))
                                    : each);
            case Action.Configure set when set.restartsBrokers() -> configure(set, next, all);
            // The effects of these actions are in the data folder, or end with the process.
            case Action.Administrative _,
                    Action.Unawaited _,
                    Action.OfTable _,
                    Action.OfProgram _,
                    Action.Settle _,
                    Action.AddBroker _,
                    Action.Command _,
                    Action.Break _,
                    Action.Time _ -> {}
        }
        return new ClusterPlan(
                brokers,
                controllers,
                racks,
                all,
                timings,
                List.copyOf(next),
                isChanged || (isOfUser && !(action instanceof Action.Time)),
                ordinals,
                lastRun);
    }

    private static void follow(Action.OfClient action, boolean isOfUser, List<Action> actions) {
        Action pause = new Action.PauseClient(action.client());
        switch (action.effect()) {
            case STARTS -> {
                if (isOfUser || !actions.contains(action)) {
                    forget(actions, action.client());
                    actions.add(action);
                }
            }
            case STOPS -> forget(actions, action.client());
            case PAUSES -> {
                if (!actions.contains(pause)) {
                    actions.add(pause);
                }
            }
            case RESUMES -> actions.remove(pause);
            case CRASHES, NONE -> {}
        }
    }

    private static void forget(List<Action> actions, String client) {
        actions.removeIf(each ->
                each.startedClient().equals(client) || each.equals(new Action.PauseClient(client)));
    }

    private static void configure(
            Action.Configure set, List<Action> actions, Map<String, String> settings) {
        // The ports may differ at the next start.
        if (set.setting().equals(BrokerSettings.ADVERTISED_LISTENERS.name())) {
            return;
        }
        boolean isOfAll = set.owner() instanceof Owner.AllBrokers;
        actions.removeIf(each ->
                each instanceof Action.Configure old
                        && old.setting().equals(set.setting())
                        && (isOfAll || old.owner().equals(set.owner())));
        if (isOfAll) {
            settings.compute(set.setting(), (_, _) -> set.value());
        } else if (set.value() != null) {
            actions.addFirst(set);
        }
    }

    public ClusterPlan changed() {
        return new ClusterPlan(
                brokers, controllers, racks, settings, timings, actions, true, ordinals, lastRun);
    }

    /// Returns the plan with a snapshot's ordinals, which decide positions and colours, and with
    /// its leaders and faults.
    public ClusterPlan orderedAs(Snapshot now) {
        return new ClusterPlan(
                brokers,
                controllers,
                racks,
                settings,
                timings,
                actions,
                isChanged,
                ordinals.with(now),
                lastRunOf(now));
    }

    private static Event.LastRun lastRunOf(Snapshot now) {
        Map<String, Integer> leaders = new TreeMap<>();
        now.partitionsOfUsers().forEach(each -> leaders.put(each.id().toString(), each.leader()));
        return new Event.LastRun(
                now.nodes().stream()
                        .filter(each -> each.broker() && each.state() != Snapshot.NodeState.RUNNING)
                        .map(Snapshot.NodeView::id)
                        .toList(),
                !now.diagnostics().obstacles().linkFaults().isEmpty()
                        || now.nodes().stream()
                                .anyMatch(each -> !each.faults().lasting().isEmpty()),
                leaders);
    }
}
