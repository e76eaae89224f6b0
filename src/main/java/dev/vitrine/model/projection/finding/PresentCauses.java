package dev.vitrine.model.projection.finding;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.HarmCauses;
import dev.vitrine.model.projection.fold.OffsetsTopic;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.PartitionPast;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Causes;
import dev.vitrine.model.projection.wait.NodeWaits;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.model.projection.wait.Waits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds the cause of a harm in the present state, at the moment when the harm happens.
///
/// @param state supplies the present snapshot; called only when a harm has happened
public record PresentCauses(Supplier<Snapshot> state) implements HarmCauses {
    @Override
    public @Nullable Cause ofUnread(String name, TopicPartition id) {
        Snapshot now = state.get();
        GroupView group = now.group(name);
        PartitionView partition = now.partition(id);
        if (group == null || partition == null || !now.usage().assigners(name).isEmpty()) {
            return null;
        }
        return Causes.in(now, new Waits(now).consumers().ofPartitions(group).apply(partition))
                .or(() ->
                        group.members().stream()
                                .filter(each -> each.assignment().contains(id))
                                .flatMap(each ->
                                        new LagTroubles(now, List.of()).of(group, each).stream())
                                .map(Trouble::cause)
                                .filter(Objects::nonNull)
                                .findFirst())
                .orElse(null);
    }

    @Override
    public @Nullable Cause ofRemoval(String name, String client) {
        Snapshot now = state.get();
        GroupView group = now.group(name);
        if (group == null) {
            return null;
        }
        Waits waits = new Waits(now);
        List<Wait> reasons = new ArrayList<>(waits.nodes().jumped(group.coordinator()));
        reasons.addAll(waits.groups().ofLink(client, name));
        reasons.addAll(waits.nodes().slowed(group.coordinator()));
        PartitionView offsets = waits.partitions().coordinating(OffsetsTopic.NAME, name);
        PartitionPast.Election election = offsets == null ? null : offsets.past().election();
        if (election != null && now.atMs() - election.atMs() < RecordTotals.RECENT_MS) {
            // The member may still have sent its heartbeats to the former coordinator.
            reasons.addAll(waits.nodes().stalled(election.before()));
            reasons.addAll(waits.nodes().noControllerFor(election.before()));
            reasons.addAll(waits.nodes().slowed(election.before()));
        }
        return Causes.in(now, reasons).orElse(null);
    }

    @Override
    public @Nullable Cause ofGivingUp(String producer) {
        Snapshot now = state.get();
        Waits waits = new Waits(now);
        return Stream.concat(
                        new WriteTroubles(now, waits, 0).find(),
                        new RefusalTroubles(now, waits).find())
                .filter(each -> each.subjects().getFirst().equals(new Subject.OfClient(producer)))
                .map(Trouble::cause)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    @Override
    public @Nullable Cause ofRetry(String name, TopicPartition id, int broker) {
        Snapshot now = state.get();
        ClientView producer = now.client(name);
        if (producer == null) {
            return null;
        }
        Waits waits = new Waits(now);
        List<Wait> reasons = new ArrayList<>(waits.nodes().stalled(broker));
        reasons.addAll(waits.nodes().blocked(NumberedName.endOf(name), broker, RequestApi.PRODUCE));
        reasons.addAll(waits.producers().ofRecords(producer, now.partition(id)));
        reasons.addAll(waits.nodes().slowed(broker));
        reasons.addAll(waits.producers().slow(producer));
        reasons.addAll(waits.nodes().noControllerFor(broker));
        return Causes.in(now, reasons).orElse(null);
    }

    @Override
    public @Nullable Cause ofFormerLeader(TopicPartition id) {
        Snapshot now = state.get();
        PartitionView partition = now.partition(id);
        if (partition == null) {
            return null;
        }
        NodeWaits nodes = new Waits(now).nodes();
        return Causes.in(
                        now,
                        partition.past().selfLeaders().stream()
                                .filter(node -> node != partition.leader() && nodes.works(node))
                                .flatMap(node ->
                                        Stream.concat(
                                                nodes.noControllerFor(node).stream(),
                                                nodes.slowed(node).stream()))
                                .toList())
                .orElse(null);
    }
}
