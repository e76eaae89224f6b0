package dev.vitrine.model.fault;

import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

/// What a [Fault] is called, what people read about it, and what ends it.
///
/// @param text the fault as lessons and `serve` write it: `slow-disk 2 50`
/// @param sentence what happens, for people, without capital letter and full stop
/// @param cause how a sentence names it when it does harm; null for a repair and for one frame
/// @param isRepair whether it makes something better
/// @param end ends the fault; null when nothing does, or when it is a repair
/// @param undone what is true again after the user has undone it: `broker 2 runs again`; empty when
///   it cannot be undone
/// @param hasOwnEvent whether nodes report it by an event of its own, which the log of activity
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

    /// A fault that lasts until another one ends it.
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

    /// A fault that happens once and cannot be undone.
    ///
    /// @param cause follows "because"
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

    /// What the user does to one frame. Its result is seen at once.
    static FaultDescription ofFrame(FaultVerb verb, Object operands, Message sentence) {
        return new FaultDescription(
                verb.text(operands), sentence, null, false, null, Message.EMPTY, false);
    }

    /// A repair.
    ///
    /// @param undone empty when it cannot be undone
    static FaultDescription repairs(
            FaultVerb verb, Object operands, Message sentence, Message undone) {
        return new FaultDescription(verb.text(operands), sentence, null, true, null, undone, false);
    }

    FaultDescription withOwnEvent() {
        return new FaultDescription(text, sentence, cause, isRepair, end, undone, true);
    }
}
