package dev.vitrine.run.action;

import dev.vitrine.cluster.workload.Administrator;
import dev.vitrine.engine.event.ActionKind;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.ClientEffect;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.List;

/// Builds the [Event.ActionEnded] event, which names the purpose of a [UserRequest].
final class RequestReport {
    private RequestReport() {}

    /// Reports the main action of a request. Restarts of clients and brokers may surround that
    /// action, and an election may follow a move.
    static Event.ActionEnded of(List<Action> request, long atMs) {
        Action main =
                request.reversed().stream()
                        .filter(each ->
                                !(each instanceof Action.Elect)
                                        && !(each instanceof Action.OfClient it
                                                && it.effect() != ClientEffect.NONE))
                        .findFirst()
                        .orElse(request.getFirst());
        boolean restarts =
                !main.endedClient().isEmpty()
                        && request.stream()
                                .map(Action::startedClient)
                                .anyMatch(main.endedClient()::equals);
        ActionKind kind = restarts ? ActionKind.RESTART : kindOf(main);
        Subject about = main.subjects().getFirst();
        String name =
                main instanceof Action.Configure set && set.restartsBrokers()
                        ? set.setting()
                        : switch (about) {
                            case Subject.OfClient(String client) -> client;
                            case Subject.OfGroup(String group) -> group;
                            case Subject.OfTopic(String topic) -> topic;
                            default -> "";
                        };
        return new Event.ActionEnded(
                Event.OUTSIDE,
                atMs,
                kind,
                about instanceof Subject.OfNode(int node) ? node : Event.OUTSIDE,
                name);
    }

    private static ActionKind kindOf(Action action) {
        return switch (action) {
            case Action.Send _, Action.DeleteKey _ -> ActionKind.SEND;
            case Action.OfClient it ->
                    switch (it.effect()) {
                        case STARTS -> ActionKind.START;
                        case STOPS -> ActionKind.STOP;
                        case CRASHES -> ActionKind.KILL;
                        case PAUSES -> ActionKind.PAUSE;
                        case RESUMES -> ActionKind.RESUME;
                        case NONE -> ActionKind.OTHER;
                    };
            case Action.Break it -> kindOf(it.template().fault());
            case Action.SetOffsets it ->
                    it.offsets().mayFail() ? ActionKind.OTHER : ActionKind.RESET;
            case Action.Reassign _ -> ActionKind.MOVE;
            case Action.Configure it when it.owner() instanceof Administrator.Owner.Producer ->
                    ActionKind.RESTART;
            case Action.Configure it ->
                    it.restartsBrokers() ? ActionKind.CONFIGURE_AT_START : ActionKind.CONFIGURE;
            case Action.Administrative _,
                    Action.AddBroker _,
                    Action.Command _,
                    Action.Unawaited _,
                    Action.OfTable _,
                    Action.OfProgram _,
                    Action.Settle _,
                    Action.Time _ ->
                    ActionKind.OTHER;
        };
    }

    private static ActionKind kindOf(Fault fault) {
        return switch (fault) {
            case Fault.Kill _ -> ActionKind.KILL;
            case Fault.Stop _ -> ActionKind.STOP;
            case Fault.Restart _ -> ActionKind.START;
            case Fault.Pause _ -> ActionKind.PAUSE;
            case Fault.Resume _ -> ActionKind.RESUME;
            case Fault.OfFrame _ -> ActionKind.OTHER;
            case Fault.OfLinks _, Fault.OfMachine _ ->
                    fault.description(_ -> Message.EMPTY).isRepair()
                            ? ActionKind.REPAIR
                            : ActionKind.FAULT;
        };
    }
}
