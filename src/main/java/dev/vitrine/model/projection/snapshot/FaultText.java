package dev.vitrine.model.projection.snapshot;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultCause;
import dev.vitrine.model.fault.FaultSyntaxException;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.function.IntFunction;

/// Describes a fault for the user: `the disk of broker 2 is full`. [Fault] defines the sentences.
///
/// @param names gives the display name of a node, such as `broker 2`
public record FaultText(IntFunction<Message> names) {
    /// Creates an instance that calls each node a broker or a controller, according to the
    /// snapshot.
    public static FaultText in(Snapshot snapshot) {
        return new FaultText(node -> {
            Snapshot.NodeView view = snapshot.node(node);
            return Message.of(view == null || view.broker() ? "broker %s" : "controller %s", node);
        });
    }

    /// Parses the fault text of an event. Returns null if this release does not know the fault, as
    /// in a recording from a newer release.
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

    /// Whether another event reports the fault too. A node reports its own end, its pause, and a
    /// dropped frame.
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

    /// The phrases that name a harmful fault as a cause. For a repair, its plain sentence is used.
    public FaultCause asCause(Fault fault) {
        FaultCause cause = fault.asCause(names);
        return cause == null ? new FaultCause(of(fault), of(fault), Message.EMPTY) : cause;
    }

    /// Whether the user dropped a frame, as opposed to a lasting [Fault.Drop].
    ///
    /// @param words the text of the fault that dropped the frame, from the event
    public static boolean isByHand(String words) {
        return !(read(words) instanceof Fault.Drop);
    }
}
