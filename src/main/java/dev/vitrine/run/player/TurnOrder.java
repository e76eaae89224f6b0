package dev.vitrine.run.player;

import dev.vitrine.lesson.Action;

import java.util.List;

/// Decides which actions of a turn must wait for earlier ones. Consecutive actions of one kind can
/// be done in any order: two kills, or two consumers that start. Otherwise the order changes the
/// result: records that are sent before a kill say nothing about the cluster after it.
final class TurnOrder {
    private TurnOrder() {}

    /// Whether the action at index `later` must wait for the action at index `earlier`.
    static boolean mustFollow(List<Action> actions, int earlier, int later) {
        return actions.subList(earlier + 1, later + 1).stream()
                .anyMatch(each -> !kind(each).equals(kind(actions.get(earlier))));
    }

    /// The first actions, which wait for no other.
    static List<Action> due(List<Action> actions) {
        int end = Math.min(1, actions.size());
        while (end < actions.size() && !mustFollow(actions, 0, end)) {
            end++;
        }
        return actions.subList(0, end);
    }

    private static Object kind(Action action) {
        return switch (action) {
            case Action.Break(var template) -> template.fault().getClass();
            // The order in which two producers send decides the order of their records in the log.
            case Action.Send send -> List.of(Action.Send.class, send.producer());
            case Action.Transact call -> call;
            // Members of a share group get records in the order in which they ask.
            case Action.Acknowledge done -> done;
            case Action.StartConsumer(var plan) when plan.isShared() -> plan;
            case Action.Administrative _,
                    Action.Unawaited _,
                    Action.OfClient _,
                    Action.OfTable _,
                    Action.OfProgram _,
                    Action.Settle _,
                    Action.AddBroker _,
                    Action.Command _,
                    Action.Time _ ->
                    action.getClass();
        };
    }
}
