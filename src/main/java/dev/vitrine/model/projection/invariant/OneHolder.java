package dev.vitrine.model.projection.invariant;

import dev.vitrine.engine.event.DeliveryState;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.ShareChange;
import dev.vitrine.engine.event.ShareRange;
import dev.vitrine.model.projection.fold.ShareSpans;
import dev.vitrine.model.projection.snapshot.ShareSpan;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Checks that only one member of a share group holds a record at a time, although many members
/// read its partition. Only the partition leader knows its locks, so each leader is checked
/// separately.
final class OneHolder extends InvariantCheck {
    private record Key(int leader, String group, String topic, int partition) {}

    private final Map<Key, ShareSpans> known = new HashMap<>();

    OneHolder() {
        super(
                "one-holder",
                Message.of("a record has one holder in a share group"),
                Message.of("A leader never delivers a record that is locked or done."));
    }

    @Override
    void accept(Event event) {
        if (event instanceof Event.SharePartitionLoaded e) {
            known.remove(new Key(e.node(), e.group(), e.topic(), e.partition()));
        } else if (event instanceof Event.ShareRecordsChanged e) {
            changed(e);
        }
    }

    private void changed(Event.ShareRecordsChanged e) {
        if (known.size() > SnapshotLimits.GROUP_PARTITIONS_MAX) {
            known.clear();
        }
        ShareSpans spans =
                known.computeIfAbsent(
                        new Key(e.node(), e.group(), e.topic(), e.partition()),
                        _ -> new ShareSpans());
        for (ShareRange range : e.ranges()) {
            ShareSpan span = ShareSpan.of(e, range, e.memberId());
            List<ShareSpan> before = spans.put(span);
            if (e.change() == ShareChange.ACQUIRED) {
                require(
                        before.stream().allMatch(each -> each.state() == DeliveryState.AVAILABLE),
                        e.atMs(),
                        new Subject.OfGroup(e.group()),
                        () ->
                                Message.of(
                                        "%s-%s, offset %s: %s got records that were locked or done",
                                        e.topic(), e.partition(), span.offsets(), e.memberId()));
            }
        }
        spans.startAt(e.startOffset());
    }

    @Override
    void leftOut() {
        known.clear();
    }
}
