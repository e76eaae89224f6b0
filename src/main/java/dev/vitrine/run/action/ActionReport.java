package dev.vitrine.run.action;

import dev.vitrine.engine.event.UserAction;
import dev.vitrine.lesson.Action;

import java.util.Optional;

/// The content of the [Event.UserActed] event for an action.
record ActionReport(UserAction action, String name) {
    /// Empty if a node or a client reports the action, or if it shows its result elsewhere.
    static Optional<ActionReport> of(Action action) {
        return switch (action) {
            case Action.PauseClient it -> of(UserAction.PAUSED_CLIENT, it.client());
            case Action.ResumeClient it -> of(UserAction.RESUMED_CLIENT, it.client());
            case Action.SendRecord it -> of(UserAction.SENT_RECORD, it.record().topic());
            case Action.SetOffsets it ->
                    it.offsets().mayFail()
                            ? Optional.empty()
                            : of(UserAction.SET_OFFSETS, it.offsets().group());
            case Action.SetUser _, Action.SetAcl _ -> of(UserAction.CHANGED_RIGHTS, "");
            case Action.Send it -> of(UserAction.ASKED_TO_SEND, it.producer());
            case Action.DeleteKey it -> of(UserAction.ASKED_TO_SEND, it.producer());
            case Action.Acknowledge it -> of(UserAction.ASKED_TO_ACKNOWLEDGE, it.consumer());
            case Action.Transact it ->
                    of(
                            switch (it.call()) {
                                case BEGIN -> UserAction.ASKED_TO_BEGIN;
                                case COMMIT -> UserAction.ASKED_TO_COMMIT;
                                case ABORT -> UserAction.ASKED_TO_ABORT;
                            },
                            it.producer());
            case Action.Reassign it -> of(UserAction.ASKED_TO_MOVE, it.partition().toString());
            case Action.Elect it -> of(UserAction.ASKED_TO_ELECT, it.partition().toString());
            case Action.Break _,
                    Action.AddBroker _,
                    Action.RemoveBroker _,
                    Action.CreateTopic _,
                    Action.CreatePartitions _,
                    Action.DeleteTopic _,
                    Action.DeleteGroup _,
                    Action.Configure _,
                    Action.OfClient _,
                    Action.Time _,
                    Action.Command _,
                    Action.Unawaited _,
                    Action.OfTable _,
                    Action.Settle _,
                    Action.OfProgram _ ->
                    Optional.empty();
        };
    }

    private static Optional<ActionReport> of(UserAction action, String name) {
        return Optional.of(new ActionReport(action, name));
    }
}
