package dev.vitrine.model.projection.wait;

import dev.vitrine.model.projection.snapshot.ShareSpan;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Wait.State;
import dev.vitrine.support.text.Message;

import org.apache.kafka.common.internals.Topic;

import java.util.ArrayList;
import java.util.List;

/// Why a share group makes no progress in a partition whose leader works.
record ShareWaits(Snapshot snapshot, PartitionWaits partitions, GroupView group) {
    /// The maximum number of locks that are named for one partition, the oldest first.
    private static final int LOCKS_MAX = 4;

    private static final String LOCK_DURATION = "group.share.record.lock.duration.ms";

    List<State> of(PartitionView partition) {
        List<State> reasons = new ArrayList<>();
        TopicView topic = snapshot.topic(partition.id().topic());
        if (topic != null) {
            String key = group.name() + ":" + topic.topicId() + ":" + partition.id().partition();
            List<Wait> causes = partitions.ofCoordinator(Topic.SHARE_GROUP_STATE_TOPIC_NAME, key);
            if (!causes.isEmpty()) {
                reasons.add(
                        PartitionWaits.reason(
                                Message.of("the share coordinator cannot store acknowledgements"),
                                "",
                                causes));
            }
        }
        List<Wait> locks =
                group.shares().of(partition.id()).locked().stream()
                        .limit(LOCKS_MAX)
                        .map(this::lock)
                        .toList();
        if (!locks.isEmpty()) {
            reasons.add(
                    PartitionWaits.reason(
                            Message.of(
                                    "locked records go to no other member until they are released"
                                            + " or their lock expires"),
                            LOCK_DURATION,
                            locks));
        }
        return reasons;
    }

    private Wait lock(ShareSpan span) {
        return State.of(
                Message.of(
                        "%s holds offset %s, in delivery %s",
                        span.client(), span.offsets(), span.deliveries()),
                new Subject.OfMember(group.name(), span.memberId()),
                List.of());
    }
}
