package dev.vitrine.model.fault;

import dev.vitrine.support.text.Message;

/// The phrases that name a fault as the cause of a harm, and the label of the button that ends the
/// fault.
///
/// @param text the clause after "because", while the fault lasts
/// @param past that clause after the fault has ended
/// @param repair the button's label; empty if nothing ends the fault
public record FaultCause(Message text, Message past, Message repair) {

    /// The cause for a link fault, with the general button label.
    static FaultCause ofLinks(Message text, Message past) {
        return new FaultCause(text, past, Message.of("End this fault"));
    }

    /// The cause for a node that is cut off from all others.
    public static FaultCause ofCutOff(Message name) {
        return new FaultCause(
                Message.of("%s {2$is|are} cut off", name, 1),
                Message.of("%s {2$was|were} cut off", name, 1),
                Message.of("Reconnect %s", name));
    }

    /// Returns this cause for several nodes in the same state. The templates must take a name and a
    /// count, which is 1 for a single node.
    public FaultCause ofAll(Message names, int count) {
        return new FaultCause(
                Message.of(text.template(), names, count),
                Message.of(past.template(), names, count),
                Message.of(repair.template(), names));
    }
}
