package dev.vitrine.picture.sides;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Compares the counts of two clusters at one moment. The most important rows come first.
public record Differences(List<Row> different, List<Row> same) {
    /// The compared counts, the most important first.
    public enum Kind {
        LOST(false),
        FAILED(false),
        READ_TWICE(false),
        ACKNOWLEDGED(true),
        READ(true),
        LOG_END(true),
        SENT(true),
        IN_SYNC(false),
        RUNNING(false);

        /// Whether the count keeps growing while a producer sends continuously.
        private final boolean grows;

        Kind(boolean grows) {
            this.grows = grows;
        }
    }

    /// @param name of a topic or client; empty for the cluster
    public record Row(Kind kind, String name, long left, long right) {}

    private record Key(Kind kind, String name) {}

    private static final Comparator<Key> ORDER =
            Comparator.comparing(Key::kind).thenComparing(Key::name);

    /// Omits counts that are 0 on both sides.
    ///
    /// @param slack the tolerated difference of a growing count, which one side may report later; 0
    ///   unless a producer sends continuously
    public static Differences of(Snapshot left, Snapshot right, long slack) {
        Map<Key, Long> onLeft = counts(left);
        Map<Key, Long> onRight = counts(right);
        SortedSet<Key> keys = new TreeSet<>(ORDER);
        keys.addAll(onLeft.keySet());
        keys.addAll(onRight.keySet());
        List<Row> different = new ArrayList<>();
        List<Row> same = new ArrayList<>();
        for (Key key : keys) {
            Row row =
                    new Row(
                            key.kind,
                            key.name,
                            onLeft.getOrDefault(key, 0L),
                            onRight.getOrDefault(key, 0L));
            if (Math.abs(row.left - row.right) > (key.kind.grows ? slack : 0)) {
                different.add(row);
            } else if (row.left != 0 || row.right != 0) {
                same.add(row);
            }
        }
        return new Differences(List.copyOf(different), List.copyOf(same));
    }

    private static Map<Key, Long> counts(Snapshot now) {
        Map<Key, Long> counts = new TreeMap<>(ORDER);
        counts.put(
                new Key(Kind.RUNNING, ""),
                now.nodes().stream().filter(NodeView::broker).filter(NodeView::isUp).count());
        for (PartitionView partition : now.partitionsOfUsers()) {
            String topic = partition.id().topic();
            counts.merge(new Key(Kind.LOG_END, topic), partition.logEnd(), Long::sum);
            counts.merge(new Key(Kind.IN_SYNC, topic), (long) partition.isr().size(), Long::sum);
        }
        for (ClientView client : now.clients()) {
            // An outside client is connected to only one of the clusters.
            if (client.inApp()) {
                add(client, counts);
            }
        }
        return counts;
    }

    private static void add(ClientView client, Map<Key, Long> counts) {
        String name = client.name();
        Snapshot.Produced produced = client.produced();
        if (produced != null) {
            counts.put(new Key(Kind.SENT, name), produced.sent());
            counts.put(new Key(Kind.ACKNOWLEDGED, name), produced.acknowledged());
            counts.put(new Key(Kind.FAILED, name), produced.failed());
            counts.put(new Key(Kind.LOST, name), produced.lost());
        }
        Snapshot.Consumed consumed = client.consumed();
        if (consumed != null) {
            counts.put(new Key(Kind.READ, name), consumed.consumed());
            counts.put(new Key(Kind.READ_TWICE, name), consumed.duplicates());
        }
    }
}
