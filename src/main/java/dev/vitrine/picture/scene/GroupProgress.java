package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.ConsumerPlan.Commit;
import dev.vitrine.cluster.workload.ledger.GroupPosition.Read;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;

import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// How far a group has read and committed a partition.
///
/// @param next the offset that the group reads next; -1 when unknown
/// @param committed -1 for none
/// @param hasOwner whether a running member owns the partition
/// @param clients the group's consumers, also those that are gone
/// @param reads the latest reads that have arrived in the picture, oldest first
/// @param restart the index in `reads` of the first read since its consumer restarted; -1 for none
/// @param passed the group has read or skipped the records before this offset
/// @param knownFrom from this offset on, a record without an entry in `reads` was never read
/// @param colours the colours of the group's marks
public record GroupProgress(
        GroupView group,
        long next,
        long committed,
        boolean hasOwner,
        List<ClientView> clients,
        List<Read> reads,
        int restart,
        long passed,
        long knownFrom,
        ClientColours.Pair colours) {
    private static final String READ_COMMITTED = IsolationLevel.READ_COMMITTED.toString();

    /// Whether an open transaction stops the consumers with `read_committed`.
    public static boolean isHeldBack(@Nullable ReplicaView log) {
        return log != null && log.lastStableOffset() < log.highWatermark();
    }

    /// The offset of the group's flag: the committed offset. An external group without a commit has
    /// its flag at its fetch position.
    public long flagOffset(Snapshot now, TopicPartition id) {
        return committed >= 0 || clients.stream().anyMatch(ClientView::inApp)
                ? committed
                : now.usage().position(group.name(), id, now.atMs());
    }

    /// Whether it is known that none of its consumers has read a record.
    public boolean neverRead(long offset) {
        return offset >= knownFrom && reads.stream().noneMatch(read -> read.offset() == offset);
    }

    /// Whether its consumers read with `read_committed`.
    public boolean skipsAborted() {
        return has(clients, ConsumerConfig.ISOLATION_LEVEL_CONFIG, READ_COMMITTED);
    }

    /// Whether its consumers commit records before they process them.
    public boolean commitsFirst() {
        return has(clients, ChangeableSetting.COMMIT, Commit.BEFORE_PROCESSING.text());
    }

    /// The meaning of a sign that belongs to the group, its consumers and a replica.
    public SignMeaning meaning(Sign sign, Colour colour, Subject replica) {
        List<Subject> about = new ArrayList<>();
        about.add(new Subject.OfGroup(group.name()));
        clients.forEach(client -> about.add(new Subject.OfClient(client.name())));
        about.add(replica);
        return SignMeaning.of(sign, colour, List.copyOf(about));
    }

    public Colour colour() {
        return colours.fill();
    }

    public Colour textColour() {
        return colours.text();
    }

    static boolean has(List<ClientView> clients, String setting, String value) {
        return clients.stream().anyMatch(client -> value.equals(client.settings().get(setting)));
    }
}
