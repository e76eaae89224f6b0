package dev.vitrine.model.projection.wait;

import dev.vitrine.engine.config.QuotaKey;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Throttling;
import dev.vitrine.model.projection.wait.Wait.State;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Which quotas and replication throttles slow down a client or a follower at one moment.
public record ThrottleWaits(Snapshot snapshot) {
    public List<Wait> of(String client, QuotaKey key) {
        List<Wait> reasons = new ArrayList<>();
        for (Throttling.Client each : snapshot.throttling().pauses(client, key)) {
            Event.ClientThrottled last = each.last();
            Message text =
                    Message.of(
                            "broker %s makes %s pause for %s: it is over its quota",
                            last.node(), client, Message.of("%s ms", last.throttleMs()));
            reasons.add(
                    new State(
                            text,
                            last.key() + " = " + last.limit(),
                            new Subject.OfClient(client),
                            change(each.cause()),
                            root(each)));
        }
        return reasons;
    }

    /// The cause of a pause. A pause can outlast its quota, so the text may name a former quota.
    private Cause root(Throttling.Client pause) {
        Event.ClientThrottled last = pause.last();
        boolean isSet =
                snapshot.throttling().quotas().stream()
                        .anyMatch(each ->
                                each.entity().equals(last.entity())
                                        && each.key().equals(last.key()));
        ClusterChange change = CauseChain.find(snapshot.diagnostics().changes(), pause.cause());
        return Cause.of(
                Cause.Kind.QUOTA,
                Message.of(
                        isSet
                                ? "%s is over its quota of %s bytes a second"
                                : "%s was over its former quota of %s bytes a second",
                        last.clientId(),
                        last.limit()),
                last.key() + " = " + last.limit(),
                change == null ? 0 : change.atMs(),
                new Subject.OfClient(last.clientId()));
    }

    /// The throttled followers of a partition. The texts leave out the partition's name, like those
    /// of [PartitionWaits].
    List<State> of(PartitionView partition) {
        List<State> reasons = new ArrayList<>();
        for (int follower : partition.replicas()) {
            for (Throttling.Follower each : snapshot.throttling().of(partition, follower)) {
                Event.ReplicationThrottled last = each.last();
                Message text =
                        Message.of(
                                "broker %s catches up slowly: broker %s throttles the replication",
                                follower, last.node());
                reasons.add(
                        PartitionWaits.reason(
                                text, last.setting() + " = " + last.limit(), change(each.cause())));
            }
        }
        reasons.sort(Comparator.comparing(each -> each.text().toString()));
        return reasons;
    }

    private List<Wait> change(long seq) {
        ClusterChange change = CauseChain.find(snapshot.diagnostics().changes(), seq);
        return change == null ? List.of() : List.of(new Wait.Change(change));
    }
}
