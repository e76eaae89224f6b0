package dev.vitrine.picture.frames.grid;

import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.FetchPosition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.geometry.LogScroll;
import dev.vitrine.picture.scene.GroupProgress;
import dev.vitrine.picture.scene.ProgressFinder;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawnElement;

import java.util.stream.LongStream;
import java.util.stream.Stream;

/// A group's progress in a partition, as offsets on a bar.
///
/// @param logStart the records before it are deleted
/// @param read the group has read the records before it; -1 if that is not known
/// @param committed -1 for none
/// @param heldFrom from here on an open transaction holds records back from this group; otherwise
///   `end`
/// @param end the high watermark
/// @param missed the deleted records that the group never got
/// @param span how many offsets the bar covers. Of a longer log it shows the last offsets
public record GroupBar(
        String group,
        Subject.OfReplica replica,
        long logStart,
        long read,
        long committed,
        long heldFrom,
        long end,
        Range missed,
        long span)
        implements DrawnElement.Value {
    /// @param isExact whether to ask the ledger, which knows what was read after the commit
    static GroupBar of(
            GridModel model, GroupView group, PartitionView partition, Lag lag, boolean isExact) {
        Snapshot now = model.scene().snapshot();
        TopicPartition id = partition.id();
        ReplicaView log = partition.log(partition.leader());
        long end = partition.highWatermark();
        long logStart =
                Math.min(end, log == null ? LogScroll.start(partition) : log.logStartOffset());
        long read = lag.committed();
        long heldFrom = end;
        if (group.isShared()) {
            read = lag.lag() < 0 ? read : end - lag.lag();
        } else if (isExact || GroupProgress.isHeldBack(log)) {
            GroupProgress progress =
                    new ProgressFinder(model.scene(), model.contents()).of(group, id);
            read = progress.next() >= 0 ? progress.next() : progress.flagOffset(now, id);
            if (log != null
                    && (progress.skipsAborted()
                            || activities(now, group).anyMatch(ClientActivity::isReadCommitted))) {
                heldFrom = Math.min(end, Math.max(read, log.lastStableOffset()));
            }
        }
        Range missed = new Range(read < 0 ? logStart : Math.min(read, logStart), logStart);
        if (missed.size() == 0 && logStart > 0) {
            missed =
                    activities(now, group)
                            .flatMap(each -> Stream.ofNullable(each.readings().get(id)))
                            .flatMap(each -> Stream.ofNullable(each.jump()))
                            .filter(jump -> jump.from() < Math.min(jump.to(), logStart))
                            .map(jump -> new Range(jump.from(), Math.min(jump.to(), logStart)))
                            .findFirst()
                            .orElse(missed);
        }
        if (missed.size() > 0) {
            missed =
                    new Range(
                            Math.clamp(
                                    readUpTo(model, group, id, missed.to()),
                                    missed.from(),
                                    missed.to()),
                            missed.to());
        }
        return new GroupBar(
                group.name(),
                new Subject.OfReplica(id.topic(), id.partition(), partition.leader()),
                logStart,
                Math.min(read, end),
                lag.committed(),
                heldFrom,
                end,
                missed,
                0);
    }

    private static Stream<ClientActivity> activities(Snapshot now, GroupView group) {
        return now.usage().clients().values().stream()
                .filter(each -> each.group().equals(group.name()) && !each.hasLeft());
    }

    /// One past the last offset below `before` that the group is known to have received. The
    /// committed offset can be lower, after a crash or a reset.
    private static long readUpTo(GridModel model, GroupView group, TopicPartition id, long before) {
        GroupPosition position = model.contents().position(group.name(), id);
        LongStream inApp =
                position == null
                        ? LongStream.empty()
                        : LongStream.concat(
                                LongStream.of(position.knownFrom()),
                                position.reads().stream()
                                        .mapToLong(each -> each.offset() + 1)
                                        .filter(next -> next <= before));
        LongStream outside =
                model.scene().snapshot().usage().clients().values().stream()
                        .filter(each -> !each.isInApp() && each.group().equals(group.name()))
                        .flatMap(each -> Stream.ofNullable(each.readings().get(id)))
                        .filter(each ->
                                each.jump() == null && each.records() > 0 && each.start() < before)
                        .mapToLong(FetchPosition::position);
        return LongStream.concat(inApp, outside).max().orElse(0);
    }

    GroupBar withSpan(long offsets) {
        return new GroupBar(
                group, replica, logStart, read, committed, heldFrom, end, missed, offsets);
    }

    /// The number of records that the group could read now.
    public long unread() {
        return read < 0 ? 0 : Math.max(0, heldFrom - Math.max(read, logStart));
    }

    /// The first offset on the bar.
    long first() {
        return Math.max(0, end - span);
    }

    /// The x of an offset on the bar, or the nearest end for an offset outside it.
    public double x(Box bar, long offset) {
        return bar.x() + bar.width() * Math.clamp((double) (offset - first()) / span, 0, 1);
    }

    /// The offset of the log that is nearest to `x`. The scale continues beyond the ends of the
    /// bar.
    public long offsetAt(Box bar, double x) {
        return Math.clamp(first() + Math.round((x - bar.x()) / bar.width() * span), logStart, end);
    }
}
