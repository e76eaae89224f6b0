package dev.vitrine.model.projection.invariant;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Invariants of the replicas' logs. They compare offsets and leader epochs, not bytes.
final class LogInvariants {
    private LogInvariants() {}

    /// The state of one replica, as its node reported it.
    private static final class Copy implements Copyable {
        static final int NO_RECORD = -1;

        long start;
        long end;
        long high;

        /// The high watermark before the newest event; -1 when none was reported.
        long highBefore = -1;

        boolean leads;
        int epoch;
        boolean highKnown;
        List<Event.EpochStart> epochs = new ArrayList<>();

        /// The leader epoch of the record at an offset; [#NO_RECORD] before the first record.
        int epochAt(long offset) {
            int epochThere = NO_RECORD;
            for (Event.EpochStart start : epochs) {
                if (start.startOffset() <= offset) {
                    epochThere = start.leaderEpoch();
                }
            }
            return epochThere;
        }

        boolean has(long offset) {
            return offset >= start && offset < end;
        }

        void appended(Event.RecordsAppended event) {
            end = event.lastOffset() + 1;
            if (epochs.isEmpty() || epochs.getLast().leaderEpoch() != event.leaderEpoch()) {
                epochs.add(new Event.EpochStart(event.leaderEpoch(), event.baseOffset()));
            }
        }

        void moved(long to) {
            highBefore = high;
            high = to;
        }

        void cut(long end) {
            this.end = end;
            high = Math.min(high, end);
            epochs.removeIf(start -> start.startOffset() >= end);
        }
    }

    /// The reported state of all replicas of one partition.
    private static final class Copies implements Copyable {
        final Map<Integer, Copy> byNode = new TreeMap<>();

        /// The in-sync set as each node knows it.
        final Map<Integer, List<Integer>> inSync = new TreeMap<>();
    }

    /// The state of all replicas, which the log invariants share.
    static final class Logs implements Copyable {
        private final TopicIdentities identities;
        private final Map<TopicPartition, Copies> places = new HashMap<>();

        Logs(TopicIdentities identities) {
            this.identities = identities;
        }

        private @Nullable Copies find(int node, String topic, int partition) {
            return places.get(new TopicPartition(identities.of(node, topic), partition));
        }

        private Copies of(int node, String topic, int partition) {
            return places.computeIfAbsent(
                    new TopicPartition(identities.of(node, topic), partition), _ -> new Copies());
        }

        private @Nullable Copy copy(int node, String topic, int partition) {
            Copies there = find(node, topic, partition);
            return there == null ? null : there.byNode.get(node);
        }

        void accept(Event event) {
            switch (event) {
                case Event.NodeStarted e ->
                        places.values()
                                .forEach(there -> {
                                    there.byNode.remove(e.node());
                                    there.inSync.remove(e.node());
                                });
                case Event.TopicDeleted e ->
                        places.keySet()
                                .removeIf(place ->
                                        place.topic()
                                                .equals(
                                                        TopicsFold.identity(
                                                                e.topic(), e.topicId())));
                case Event.ReplicaOpened e -> {
                    Copy copy = new Copy();
                    copy.start = e.logStartOffset();
                    copy.end = e.logEndOffset();
                    copy.high = e.highWatermark();
                    copy.epochs = new ArrayList<>(e.epochs());
                    of(e.node(), e.topic(), e.partition()).byNode.put(e.node(), copy);
                }
                case Event.ReplicaDeleted e -> {
                    Copies there = find(e.node(), e.topic(), e.partition());
                    if (there != null) {
                        there.byNode.remove(e.node());
                    }
                }
                case Event.ReplicaRoleTaken e -> {
                    Copy copy = copy(e.node(), e.topic(), e.partition());
                    if (copy != null) {
                        copy.leads = e.role() == Event.ReplicaRole.LEADER;
                        copy.epoch = e.leaderEpoch();
                        copy.highKnown = false;
                    }
                }
                case Event.RecordsAppended e -> {
                    Copy copy = copy(e.node(), e.topic(), e.partition());
                    if (copy != null) {
                        copy.appended(e);
                    }
                }
                case Event.LogTruncated e -> {
                    Copy copy = copy(e.node(), e.topic(), e.partition());
                    if (copy != null) {
                        copy.cut(e.toOffset());
                        copy.highKnown = false;
                    }
                }
                case Event.LogStartMoved e -> {
                    Copy copy = copy(e.node(), e.topic(), e.partition());
                    if (copy != null) {
                        copy.start = e.logStartOffset();
                    }
                }
                case Event.HighWatermarkMoved e -> {
                    Copy copy = copy(e.node(), e.topic(), e.partition());
                    if (copy != null) {
                        copy.moved(e.highWatermark());
                    }
                }
                case Event.PartitionChanged e ->
                        of(e.node(), e.topic(), e.partition()).inSync.put(e.node(), e.isr());
                default -> {}
            }
        }

        /// Called when events were missed, so that the next high watermark is not compared with an
        /// earlier one.
        void forgetHighWatermarks() {
            places.values()
                    .forEach(
                            there -> there.byNode.values().forEach(copy -> copy.highKnown = false));
        }
    }

    static List<InvariantCheck> all(Logs logs, Durability durability) {
        return List.of(new HighWatermark(logs), new Committed(logs, durability), new SameLog(logs));
    }

    private abstract static class OnHighWatermark extends InvariantCheck {
        private final Logs logs;

        OnHighWatermark(Logs logs, String id, Message name, Message says) {
            super(id, name, says);
            this.logs = logs;
        }

        @Override
        void accept(Event event) {
            if (event instanceof Event.HighWatermarkMoved e) {
                Copies there = logs.find(e.node(), e.topic(), e.partition());
                Copy copy = there == null ? null : there.byNode.get(e.node());
                if (there != null && copy != null) {
                    moved(e, there, copy);
                }
            }
        }

        abstract void moved(Event.HighWatermarkMoved e, Copies there, Copy copy);

        static String id(Event.HighWatermarkMoved e) {
            return e.topic() + "-" + e.partition();
        }

        static Subject about(Event.HighWatermarkMoved e) {
            return new Subject.OfReplica(e.topic(), e.partition(), e.node());
        }
    }

    private static final class HighWatermark extends OnHighWatermark {
        HighWatermark(Logs logs) {
            super(
                    logs,
                    "high-watermark",
                    Message.of("a leader's high watermark does not decrease"),
                    Message.of(
                            "The high watermark of a leader only grows during its epoch."
                                    + " It is never past the end of the log."));
        }

        @Override
        void moved(Event.HighWatermarkMoved e, Copies there, Copy copy) {
            boolean within = e.highWatermark() <= copy.end;
            long before = copy.highBefore;
            boolean grows = !copy.leads || !copy.highKnown || e.highWatermark() >= before;
            copy.highKnown = true;
            require(
                    within && grows,
                    e.atMs(),
                    about(e),
                    () -> {
                        List<Object> values =
                                new ArrayList<>(List.of(id(e), e.node(), e.highWatermark()));
                        if (!grows) {
                            values.add(before);
                        }
                        if (!within) {
                            values.add(copy.end);
                        }
                        return Message.of(
                                "%s at broker %s: high watermark %s"
                                        + (grows ? "" : ", before %s")
                                        + (within ? "" : ", log end %s"),
                                values.toArray());
                    });
        }
    }

    /// Checks that the in-sync replicas have all records below the leader's high watermark. It
    /// skips a replica that has left the ISR without the leader's knowledge, or that has lost data
    /// without the controller's knowledge.
    private static final class Committed extends OnHighWatermark {
        private final Durability durability;

        Committed(Logs logs, Durability durability) {
            super(
                    logs,
                    "committed-everywhere",
                    Message.of("in-sync replicas have all committed records"),
                    Message.of(
                            "When a leader moves its high watermark, every in-sync replica"
                                    + " already has the records below it."));
            this.durability = durability;
        }

        @Override
        void moved(Event.HighWatermarkMoved e, Copies there, Copy copy) {
            if (!copy.leads) {
                return;
            }
            for (int member : there.inSync.getOrDefault(e.node(), List.of())) {
                Copy other = there.byNode.get(member);
                if (member != e.node()
                        && other != null
                        && durability.holds(member, e.node(), e.topic(), e.partition())) {
                    require(
                            other.end >= e.highWatermark(),
                            e.atMs(),
                            about(e),
                            () ->
                                    Message.of(
                                            "%s: offset %s is committed, and broker %s, in sync,"
                                                    + " has only what is before %s",
                                            id(e), e.highWatermark() - 1, member, other.end));
                }
            }
        }
    }

    /// Checks that a follower and its leader have the same leader epoch at the last committed
    /// offset. It runs only when the follower's high watermark advances. While a follower still
    /// truncates its log in steps, its high watermark is merely capped at the log end offset.
    private static final class SameLog extends OnHighWatermark {
        SameLog(Logs logs) {
            super(
                    logs,
                    "same-log",
                    Message.of("committed logs agree"),
                    Message.of(
                            "Below the high watermark, the logs of a follower and its"
                                    + " leader have the same leader epoch at each offset."));
        }

        @Override
        void moved(Event.HighWatermarkMoved e, Copies there, Copy copy) {
            long offset = e.highWatermark() - 1;
            if (copy.leads || e.highWatermark() <= copy.highBefore || offset < copy.start) {
                return;
            }
            for (Copy leader : there.byNode.values()) {
                if (!leader.leads || leader.epoch != copy.epoch || !leader.has(offset)) {
                    continue;
                }
                int expected = leader.epochAt(offset);
                int here = copy.epochAt(offset);
                if (here == Copy.NO_RECORD || expected == Copy.NO_RECORD) {
                    // Compaction has removed all records up to here.
                    continue;
                }
                require(
                        here == expected,
                        e.atMs(),
                        about(e),
                        () ->
                                Message.of(
                                        "%s offset %s: epoch %s at broker %s, epoch %s at its"
                                                + " leader",
                                        id(e), offset, here, e.node(), expected));
            }
        }
    }
}
