package dev.vitrine.model.projection.snapshot;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultCause;
import dev.vitrine.model.fault.FaultSyntaxException;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.function.IntFunction;

/// What people read about a fault: `the disk of broker 2 is full`. [Fault] has the sentences.
///
/// @param names what a node is called: `broker 2`
public record FaultText(IntFunction<Message> names) {
    /// With the names that nodes have in a snapshot.
    public static FaultText in(Snapshot snapshot) {
        return new FaultText(node -> {
            Snapshot.NodeView view = snapshot.node(node);
            return Message.of(view == null || view.broker() ? "broker %s" : "controller %s", node);
        });
    }

    /// The fault that an event names; null when this release does not know it, as in the recording
    /// of a newer one.
    static @Nullable public Fault read(String words) {
        try {
            return Fault.parse(words);
        } catch (FaultSyntaxException e) {
            return null;
        }
    }

    /// The node that it affects; the cluster when it affects links or frames.
    public static Subject about(Fault fault) {
        return switch (fault) {
            case Fault.OfNode ofNode -> new Subject.OfNode(ofNode.node());
            case Fault.OfLinks _, Fault.OfFrame _ -> new Subject.OfCluster();
        };
    }

    /// Whether other events report the same: a node reports its own end and pause, and that a frame
    /// is dropped.
    public boolean hasOwnEvent(Fault fault) {
        return fault.description(names).hasOwnEvent();
    }

    /// A repair has the severity `GOOD`.
    public Severity severity(Fault fault) {
        return fault.description(names).isRepair() ? Severity.GOOD : Severity.WARNING;
    }

    /// A sentence without its capital letter and full stop.
    public Message of(Fault fault) {
        return fault.description(names).sentence();
    }

    /// How a sentence names a fault that does harm. A repair has only its sentence.
    public FaultCause asCause(Fault fault) {
        FaultCause cause = fault.asCause(names);
        return cause == null ? new FaultCause(of(fault), of(fault), Message.EMPTY) : cause;
    }

    /// Whether the user dropped a frame, not a lasting [Fault.Drop].
    ///
    /// @param words those of the fault that dropped it, from its event
    public static boolean isByHand(String words) {
        return !(read(words) instanceof Fault.Drop);
    }
}
