package dev.vitrine.model.fault;

import dev.vitrine.support.text.Message;

/// How a sentence names a fault that does harm, and the label of the button that ends it.
///
/// @param text follows "because", while the fault lasts
/// @param past the same after it has ended
/// @param repair empty if nothing ends it
public record FaultCause(Message text, Message past, Message repair) {

    /// A fault of links that one button ends.
    static FaultCause ofLinks(Message text, Message past) {
        return new FaultCause(text, past, Message.of("End this fault"));
    }

    /// The cuts between a node and all others.
    public static FaultCause ofCutOff(Message name) {
        return new FaultCause(
                Message.of("%s {2$is|are} cut off", name, 1),
                Message.of("%s {2$was|were} cut off", name, 1),
                Message.of("Reconnect %s", name));
    }

    /// The same state of several nodes. The texts of one node have its name and the number 1.
    public FaultCause ofAll(Message names, int count) {
        return new FaultCause(
                Message.of(text.template(), names, count),
                Message.of(past.template(), names, count),
                Message.of(repair.template(), names));
    }
}
