package dev.vitrine.model.fault;

import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

/// The command text of a [Fault], its messages for the user, and its repair.
///
/// @param text the fault as lessons and `serve` write it: `slow-disk 2 50`
/// @param sentence describes the effect to the user, without capital letter and full stop
/// @param cause the phrases that name the fault as the cause of a harm; null for a repair and for
///   an action on one frame
/// @param isRepair whether this is a repair and not a fault
/// @param end the repair that ends the fault; null if there is none, or if this is a repair
/// @param undone describes the state after an undo: `broker 2 runs again`; empty if the fault
///   cannot be undone
/// @param hasOwnEvent whether nodes report the fault with a dedicated event, which the activity log
///   shows instead of the sentence
public record FaultDescription(
        String text,
        Message sentence,
        @Nullable FaultCause cause,
        boolean isRepair,
        @Nullable Fault end,
        Message undone,
        boolean hasOwnEvent) {
    static final Message LINKS_UNDONE = Message.of("the network faults are as before");

    /// Describes a fault that lasts until a repair ends it.
    static FaultDescription lasts(
            FaultVerb verb,
            Object operands,
            Message sentence,
            FaultCause cause,
            Fault end,
            Message undone) {
        return new FaultDescription(
                verb.text(operands), sentence, cause, false, end, undone, false);
    }

    /// Describes a fault that happens once and cannot be undone.
    ///
    /// @param cause the clause after "because"
    static FaultDescription happens(
            FaultVerb verb, Object operands, Message sentence, Message cause) {
        return new FaultDescription(
                verb.text(operands),
                sentence,
                new FaultCause(cause, cause, Message.EMPTY),
                false,
                null,
                Message.EMPTY,
                false);
    }

    /// Describes a user's action on one frame. It has no cause phrases, because its result is
    /// visible at once.
    static FaultDescription ofFrame(FaultVerb verb, Object operands, Message sentence) {
        return new FaultDescription(
                verb.text(operands), sentence, null, false, null, Message.EMPTY, false);
    }

    /// Describes a repair.
    ///
    /// @param undone empty if the repair cannot be undone
    static FaultDescription repairs(
            FaultVerb verb, Object operands, Message sentence, Message undone) {
        return new FaultDescription(verb.text(operands), sentence, null, true, null, undone, false);
    }

    FaultDescription withOwnEvent() {
        return new FaultDescription(text, sentence, cause, isRepair, end, undone, true);
    }
}
