package dev.vitrine.run.player;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.player.ActionEffects.Effect;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Tracks which actions of the student's turn have taken effect. An action stays done, even if the
/// student undoes it later.
///
/// Actions on the same subject must happen in order. Otherwise `restart 2` after `kill 2` would
/// count as done from the start, because broker 2 runs.
final class StudentTurn {
    private final List<Action> actions;
    private final ActionEffects effects;
    private final Cluster cluster;
    private final Ledger ledger;
    private final ActionLog actionLog;

    /// The number of records that each producer had sent before the turn.
    private final Map<String, Long> sentBefore = new HashMap<>();

    private final int nodesBefore;
    private final int actionsBefore;

    /// The indexes of the actions that are done.
    private final Set<Integer> done = new HashSet<>();

    /// @param actions resolved actions, which name brokers by id
    StudentTurn(
            List<Action> actions,
            ActionEffects effects,
            Cluster cluster,
            Ledger ledger,
            ActionLog actionLog) {
        this.actions = actions;
        this.effects = effects;
        this.cluster = cluster;
        this.ledger = ledger;
        this.actionLog = actionLog;
        for (Action action : actions) {
            sending(action)
                    .ifPresent(send ->
                            sentBefore.put(
                                    send.producer(), ledger.produced(send.producer()).sent()));
        }
        this.nodesBefore = cluster.nodeIds().size();
        this.actionsBefore = actionLog.actionsUntil(Long.MAX_VALUE).size();
    }

    /// Marks the actions that have taken effect as done, and returns the others in order.
    List<Action> open(Snapshot now) {
        List<Action> open = new ArrayList<>();
        Set<Subject> waiting = new HashSet<>();
        for (int place = 0; place < actions.size(); place++) {
            Optional<Subject> subject = subject(actions.get(place));
            boolean isFirst = subject.isEmpty() || !waiting.contains(subject.get());
            if (!done.contains(place) && isFirst && isDone(place, now)) {
                done.add(place);
            }
            if (!done.contains(place)) {
                open.add(actions.get(place));
                subject.ifPresent(waiting::add);
            }
        }
        return open;
    }

    /// Whether the student has done all actions whose effect can be observed. If no action has such
    /// an effect, all actions must be done.
    boolean isOver(List<Action> open, Snapshot now) {
        boolean isShown = actions.stream().anyMatch(action -> isVisible(action, now));
        return isShown ? open.stream().noneMatch(action -> isVisible(action, now)) : open.isEmpty();
    }

    private boolean isVisible(Action action, Snapshot now) {
        return sending(action).isPresent()
                || action instanceof Action.AddBroker
                || effects.of(action, now) != Effect.INVISIBLE;
    }

    private boolean isDone(int place, Snapshot now) {
        Action action = actions.get(place);
        List<Action> upTo = actions.subList(0, place + 1);
        if (sending(action).isPresent()) {
            String producer = sending(action).get().producer();
            long records =
                    upTo.stream()
                            .flatMap(each -> sending(each).stream())
                            .filter(send -> send.producer().equals(producer))
                            .mapToLong(Action.Send::records)
                            .sum();
            // A producer with a rate also sends by itself.
            return ledger.produced(producer).sent()
                            >= sentBefore.getOrDefault(producer, 0L) + records
                    && requested(producer) >= records;
        }
        if (action instanceof Action.AddBroker) {
            long brokers = upTo.stream().filter(Action.AddBroker.class::isInstance).count();
            return cluster.nodeIds().size() >= nodesBefore + brokers;
        }
        return switch (effects.of(action, now)) {
            case THERE -> true;
            case MISSING -> false;
            case INVISIBLE -> since().anyMatch(action::equals);
        };
    }

    private long requested(String producer) {
        return since().flatMap(each -> sending(each).stream())
                .filter(send -> send.producer().equals(producer))
                .mapToLong(Action.Send::records)
                .sum();
    }

    /// Whether the student has done an action before one that it must follow ([TurnOrder]). Call
    /// [#open] first.
    boolean isOutOfOrder() {
        List<Action> log = since().toList();
        for (int later = 1; later < actions.size(); later++) {
            int laterAt = indexInLog(log, later);
            for (int earlier = 0; laterAt >= 0 && earlier < later; earlier++) {
                if (TurnOrder.mustFollow(actions, earlier, later)
                        && (!done.contains(earlier) || indexInLog(log, earlier) > laterAt)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Returns the index in `log` at which the student began the turn's action number `place`, or
    /// -1. A turn may have an action twice, and the student may send its records in several parts.
    private int indexInLog(List<Action> log, int place) {
        Action wanted = actions.get(place);
        long before =
                actions.subList(0, place).stream()
                        .mapToLong(each -> contribution(each, wanted))
                        .sum();
        for (int at = 0; at < log.size(); at++) {
            before -= contribution(log.get(at), wanted);
            if (before < 0) {
                return at;
            }
        }
        return -1;
    }

    /// How much an action contributes to the wanted action. For two sends of the same producer,
    /// this is the number of records. Otherwise it is 1 for an equal action, else 0.
    private static long contribution(Action action, Action wanted) {
        if (action instanceof Action.Send send && wanted instanceof Action.Send other) {
            return send.producer().equals(other.producer()) ? send.records() : 0;
        }
        return action.equals(wanted) ? 1 : 0;
    }

    /// The actions that have taken effect.
    List<Action> done() {
        return done.stream().sorted().map(actions::get).toList();
    }

    /// All logged actions since the turn began.
    Stream<Action> since() {
        return actionLog.actionsUntil(Long.MAX_VALUE).stream()
                .skip(actionsBefore)
                .map(ActionLog.Done::action);
    }

    /// The action as a send; empty if it is none. Deleting a key counts as sending one record, the
    /// tombstone.
    private static Optional<Action.Send> sending(Action action) {
        if (action instanceof Action.DeleteKey(String producer, String key)) {
            return Optional.of(new Action.Send(producer, 1, LessonProducer.AS_PLANNED, key, ""));
        }
        return action instanceof Action.Send send ? Optional.of(send) : Optional.empty();
    }

    /// The subject that an action changes; empty if the action cannot contradict another one.
    static Optional<Subject> subject(Action action) {
        return switch (action) {
            case Action.Break(var template) ->
                    template.fault() instanceof Fault.OfNode fault
                            ? Optional.of(new Subject.OfNode(fault.node()))
                            : Optional.empty();
            case Action.Unawaited(var request) -> subject(request);
            case Action.Configure _,
                    Action.SendRecord _,
                    Action.Send _,
                    Action.DeleteKey _,
                    Action.SetUser _,
                    Action.SetAcl _,
                    Action.OfProgram _,
                    Action.Settle _,
                    Action.OfTable _,
                    Action.AddBroker _,
                    Action.Command _,
                    Action.Time _ ->
                    Optional.empty();
            case Action.OfClient _, Action.Administrative _ ->
                    Optional.of(action.subjects().getFirst());
        };
    }
}
