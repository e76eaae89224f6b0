package dev.vitrine.model.projection.invariant;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.OffsetsTopic;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.GroupStep;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/// Invariants of the guarantees that clients get: partition ownership in groups, committed offsets
/// and acknowledged records.
final class ClientInvariants {
    private ClientInvariants() {}

    static List<InvariantCheck> all(Durability durability) {
        return List.of(
                new OneOwner(),
                new CommitsStay(durability),
                new NothingLost(durability),
                new Sums());
    }

    /// Checks that a partition has one owner in a group. The leader of a classic group may assign
    /// freely, so only Kafka's own assignors are checked. A classic group is checked only when
    /// stable, because rejoining members report partitions that may have another owner by now.
    private static final class OneOwner extends InvariantCheck {
        private static final TreeSet<String> ASSIGNORS =
                new TreeSet<>(
                        List.of("range", "roundrobin", "sticky", "cooperative-sticky", "uniform"));

        OneOwner() {
            super(
                    "one-owner",
                    Message.of("a partition has one owner in a group"),
                    Message.of(
                            "Two members of a group never own the same partition. Only"
                                    + " groups with Kafka's own assignors are checked."));
        }

        @Override
        void accept(Event event) {
            if (event instanceof Event.GroupChanged e
                    && isConsistent(GroupStep.of(e), e.assignor())) {
                changed(e);
            }
        }

        private static boolean isConsistent(GroupStep step, String assignor) {
            return step.protocol() == GroupProtocol.CONSUMER
                    || (step.state() == GroupState.STABLE && ASSIGNORS.contains(assignor));
        }

        private void changed(Event.GroupChanged e) {
            Map<String, String> owners = new TreeMap<>();
            List<Message> twice = new ArrayList<>();
            for (Event.GroupMember member : e.members()) {
                member.assignment()
                        .forEach((topic, numbers) ->
                                numbers.forEach(number -> {
                                    String id = topic + "-" + number;
                                    String other = owners.put(id, member.memberId());
                                    if (other != null && !other.equals(member.memberId())) {
                                        twice.add(
                                                Message.of(
                                                        "%s: %s and %s",
                                                        id, other, member.memberId()));
                                    }
                                }));
            }
            require(
                    twice.isEmpty(),
                    e.atMs(),
                    new Subject.OfGroup(e.group()),
                    () ->
                            Message.of(
                                    "group %s, generation %s: %s",
                                    e.group(), e.generation(), Message.join(", ", twice)));
        }
    }

    /// Checks that a commit survives when another coordinator loads the group. The new coordinator
    /// must not find an older commit. It may find a newer commit, which the old coordinator stored
    /// but did not report before it died. A commit to an earlier offset is valid: a member may seek
    /// back, and an administrator may reset a group.
    private static final class CommitsStay extends InvariantCheck {
        /// The maximum number of remembered commits per partition. A loaded commit that is older
        /// than these is taken for a newer, unreported commit.
        private static final int COMMITS_MAX = 8;

        private final Durability durability;

        /// The newest commits of each partition of a group, oldest first.
        private final Map<Key, Deque<Commit>> committed = new HashMap<>();

        private record Key(String group, TopicPartition id) {
            Key(String group, String topic, int partition) {
                this(group, new TopicPartition(topic, partition));
            }
        }

        /// Offset and time identify a commit. The clocks of coordinators may differ, so the times
        /// do not show which commit is newer.
        private record Commit(long offset, long takenMs) {}

        CommitsStay(Durability durability) {
            super(
                    "commits-stay",
                    Message.of("a group's commits are not lost"),
                    Message.of(
                            "Committed offsets survive when another broker takes over the"
                                    + " group."));
            this.durability = durability;
        }

        @Override
        void accept(Event event) {
            switch (event) {
                case Event.GroupDeleted e ->
                        committed.keySet().removeIf(key -> key.group.equals(e.group()));
                case Event.OffsetsForgotten e ->
                        e.partitions()
                                .forEach(p -> committed.remove(new Key(e.group(), e.topic(), p)));
                case Event.TopicDeleted e ->
                        committed.keySet().removeIf(key -> key.id.topic().equals(e.topic()));
                case Event.OffsetCommitted e -> committed(e);
                default -> exemptBrokenPartitions();
            }
        }

        private void exemptBrokenPartitions() {
            for (Durability.Broken broken : durability.broken()) {
                if (broken.id().topic().equals(OffsetsTopic.NAME)) {
                    exempt(
                            broken.atMs(),
                            broken.about(),
                            Message.of(
                                    "the groups that %s keeps are not checked, because %s",
                                    broken.id(), broken.why()));
                }
            }
        }

        private void committed(Event.OffsetCommitted e) {
            if (committed.size() > SnapshotLimits.GROUP_PARTITIONS_MAX) {
                committed.clear();
            }
            Deque<Commit> before =
                    committed.computeIfAbsent(
                            new Key(e.group(), e.topic(), e.partition()), _ -> new ArrayDeque<>());
            Commit now = new Commit(e.offset(), e.takenMs());
            Commit newest = before.peekLast();
            boolean known = before.remove(now);
            boolean older = e.found() && known && !now.equals(newest);
            before.addLast(now);
            if (before.size() > COMMITS_MAX) {
                before.removeFirst();
            }
            if (older && !durability.isPromised(OffsetsTopic.NAME, partitionOf(e.group()))) {
                return;
            }
            require(
                    !older,
                    e.atMs(),
                    new Subject.OfGroup(e.group()),
                    () ->
                            Message.of(
                                    "group %s, %s-%s: offset %s was committed last, and broker %s"
                                            + " finds the older offset %s",
                                    e.group(),
                                    e.topic(),
                                    e.partition(),
                                    newest == null ? -1 : newest.offset,
                                    e.node(),
                                    e.offset()));
        }

        @Override
        void leftOut() {
            committed.clear();
        }

        /// The partition of the offsets topic that stores a group's offsets.
        private int partitionOf(String group) {
            return OffsetsTopic.partitionOf(
                    group, Math.max(1, durability.partitionsOf(OffsetsTopic.NAME)));
        }
    }

    /// Checks that records acknowledged with `acks=all` are not lost. No event gives the `acks` of
    /// a record, so the check uses the producer's setting.
    private static final class NothingLost extends InvariantCheck {
        private final Durability durability;
        private final TreeSet<String> waitForAll = new TreeSet<>();
        private final TreeSet<String> waitedForLess = new TreeSet<>();

        NothingLost(Durability durability) {
            super(
                    "nothing-lost",
                    Message.of("nothing acknowledged is lost"),
                    Message.of(
                            "A record that was acknowledged with acks=all is lost only by an"
                                    + " unclean election, or when all in-sync replicas lose their"
                                    + " disks."));
            this.durability = durability;
        }

        @Override
        void accept(Event event) {
            for (Durability.Broken broken : durability.broken()) {
                exempt(
                        broken.atMs(),
                        broken.about(),
                        Message.of(
                                "%s is no longer checked, because %s", broken.id(), broken.why()));
            }
            switch (event) {
                case Event.ClientStarted e -> started(e);
                case Event.ProducerProgressed e -> {
                    if (isChecked(e.client())) {
                        require(
                                true,
                                e.atMs(),
                                new Subject.OfClient(e.client()),
                                () -> Message.EMPTY);
                    }
                }
                case Event.RecordsLost e -> {
                    if (isChecked(e.client()) && durability.isPromised(e.topic(), e.partition())) {
                        require(
                                false,
                                e.atMs(),
                                new Subject.OfPartition(e.topic(), e.partition()),
                                () -> text(e));
                    }
                }
                default -> {}
            }
        }

        private void started(Event.ClientStarted e) {
            if (e.kind() != Event.ClientKind.PRODUCER) {
                return;
            }
            String acks = e.settings().getOrDefault("acks", "");
            boolean all = acks.equals("all") || acks.equals("-1");
            boolean first = (all ? waitForAll : waitedForLess).add(e.client());
            if (first && waitForAll.contains(e.client()) && waitedForLess.contains(e.client())) {
                exempt(
                        e.atMs(),
                        new Subject.OfClient(e.client()),
                        Message.of(
                                "records of %s are not checked, because it did not always use"
                                        + " acks=all",
                                e.client()));
            }
        }

        private boolean isChecked(String client) {
            return waitForAll.contains(client) && !waitedForLess.contains(client);
        }

        private static Message text(Event.RecordsLost e) {
            return Message.of(
                    "%s-%s: offsets %s to %s of %s were acknowledged and are gone",
                    e.topic(), e.partition(), e.baseOffset(), e.lastOffset(), e.client());
        }
    }

    private static final class Sums extends InvariantCheck {
        Sums() {
            super(
                    "sums",
                    Message.of("every record is counted"),
                    Message.of("For each producer: sent = acknowledged + failed + pending."));
        }

        @Override
        void accept(Event event) {
            if (event instanceof Event.ProducerProgressed e) {
                require(
                        e.sent() == e.acknowledged() + e.failed() + e.pending(),
                        e.atMs(),
                        new Subject.OfClient(e.client()),
                        () ->
                                Message.of(
                                        "%s: sent %s, acknowledged %s, failed %s, pending %s",
                                        e.client(),
                                        e.sent(),
                                        e.acknowledged(),
                                        e.failed(),
                                        e.pending()));
            }
        }
    }
}
