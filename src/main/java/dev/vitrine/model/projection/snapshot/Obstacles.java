package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;

import java.util.List;
import java.util.Map;

/// The conditions that explain why a client or node waits, and that the rest of a snapshot does not
/// show.
///
/// @param linkFaults the cuts, holds, delays, drops and injected errors in effect, oldest first
/// @param machineFaults the newest fault of each kind for the disk and the clock of each node,
///   until it is repaired
/// @param joining the clients whose JoinGroup request has no response yet, each with the node that
///   received it; at most [SnapshotLimits#CLIENTS_MAX]
/// @param minInSync `min.insync.replicas` of the topics that have no value of their own
/// @param injected the newest response with an injected error, for each client that has just got
///   one
public record Obstacles(
        List<LinkFault> linkFaults,
        List<MachineFault> machineFaults,
        Map<String, Integer> joining,
        String minInSync,
        Timeouts timeouts,
        Map<String, Event.ResponseSent> injected,
        Throttling throttling) {
    public static final Obstacles NONE =
            new Obstacles(
                    List.of(), List.of(), Map.of(), "1", Timeouts.NONE, Map.of(), Throttling.NONE);

    /// @param change the number of the [ClusterChange] that began it
    public record LinkFault(Fault.OfLinks fault, long change, long sinceMs) {}

    /// @param change the number of the [ClusterChange] that began it
    /// @param jumpMs by how much it has changed the clock of the running process
    public record MachineFault(Fault.OfMachine fault, long change, long sinceMs, long jumpMs) {
        /// Whether the process's time stands still after its clock was set back. That time never
        /// runs backwards, so it waits until the clock has caught up.
        public boolean stopsTime(long nowMs) {
            return nowMs < sinceMs - jumpMs;
        }
    }

    public boolean isJoining(String client, int coordinator) {
        return Integer.valueOf(coordinator).equals(joining.get(client));
    }

    /// Whether a fault cuts the link between two ends, in either direction.
    public boolean isCut(LinkEnd one, LinkEnd other) {
        return linkFaults.stream()
                .map(each -> Links.CLEAR.with(each.fault()))
                .anyMatch(links -> links.isCut(one, other) || links.isCut(other, one));
    }
}
