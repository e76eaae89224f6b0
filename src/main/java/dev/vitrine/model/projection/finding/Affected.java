package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Causes;
import dev.vitrine.model.projection.wait.NameLists;
import dev.vitrine.model.projection.wait.PartitionWaits;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The partitions that suffer one harm from one cause.
///
/// @param cause null if it is not known
/// @param reasons the wait reasons of the first partition
record Affected(List<PartitionView> partitions, @Nullable Cause cause, List<Wait> reasons) {
    /// Groups partitions by their cause. Partitions without a wait reason are left out.
    static Stream<Affected> of(
            Snapshot now,
            Stream<PartitionView> all,
            Function<PartitionView, ? extends List<? extends Wait>> reasons) {
        Map<Optional<Cause>, Affected> byCause = new LinkedHashMap<>();
        all.forEach(partition -> {
            List<Wait> its = List.copyOf(reasons.apply(partition));
            if (!its.isEmpty()) {
                byCause.computeIfAbsent(
                                Causes.in(now, its),
                                cause -> new Affected(new ArrayList<>(), cause.orElse(null), its))
                        .partitions
                        .add(partition);
            }
        });
        return byCause.values().stream();
    }

    PartitionView first() {
        return partitions.getFirst();
    }

    Message names(Snapshot now) {
        return NameLists.ofPartitions(now, partitions);
    }

    Stream<Subject> subjects() {
        return partitions.stream().map(PartitionWaits::subject);
    }

    /// @param who the subjects that come before the partitions in the trouble
    Trouble trouble(Kind kind, Message harm, Subject... who) {
        return Trouble.of(kind, harm, Stream.concat(Stream.of(who), subjects()))
                .because(
                        cause,
                        PartitionWaits.named(partitions.stream().limit(1).toList(), reasons));
    }

    /// The sentence that links the cause to the harm, from the first reason that is only a
    /// consequence. Empty if the partition lacks a leader or replicas: [ClusterTroubles] reports
    /// that.
    static Message step(List<Wait> reasons, @Nullable Cause cause) {
        return reasons.stream()
                .flatMap(each ->
                        each instanceof Wait.State state ? Stream.of(state) : Stream.empty())
                .filter(each -> cause != null && each.root() == null)
                .findFirst()
                .map(each -> Message.of("As a result, %s.", each.text()))
                .orElse(Message.EMPTY);
    }
}
