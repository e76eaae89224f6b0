package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Usage;
import dev.vitrine.model.projection.snapshot.Usage.KeyPlace;
import dev.vitrine.model.projection.snapshot.Usage.SplitKey;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Tracks the sampled record keys that events carry. Finds keys that were written to two
/// partitions, and computes how a topic's newest records are spread over its partitions.
final class KeysFold implements Copyable {
    /// The maximum number of tracked keys; the oldest key is dropped.
    private static final int KEYS_MAX = 1_024;

    /// The maximum number of a topic's newest records that its [Usage.Spread] counts.
    private static final int SPREAD_RECORDS_MAX = 60;

    /// The maximum number of records counted per batch, so that one large batch does not dominate
    /// the spread.
    private static final int BATCH_RECORDS_MAX = 8;

    /// @param key the hash of the key; null if the record has no key, or its key was not sampled
    private record Written(TopicPartition id, @Nullable Long key) {}

    private record Key(String topic, long hash) {}

    /// The first and the last of the writes by which one client put a key into one partition.
    private record Writes(KeyPlace first, KeyPlace last) {}

    private final LinkedHashMap<Key, Writes> places = new LinkedHashMap<>();
    private final Map<String, SplitKey> byTopic = new TreeMap<>();

    /// By topic, the keys that were written to two partitions: their texts by their hashes.
    private final Map<String, Map<Long, String>> split = new TreeMap<>();

    private final Map<String, Deque<Written>> newest = new TreeMap<>();
    private final Map<String, Usage.Spread> spreads = new TreeMap<>();

    /// The texts of record keys, by the lower 32 bits of their hashes.
    private final LinkedHashMap<Integer, String> names = new LinkedHashMap<>();

    void named(String key) {
        named(StandardCharsets.UTF_8.encode(key).hashCode(), key);
    }

    private void named(int hash, String key) {
        names.putLast(hash, key);
        if (names.size() > KEYS_MAX) {
            names.pollFirstEntry();
        }
    }

    void written(OffsetUse batch, KeyPlace place) {
        Deque<Written> its = newest.computeIfAbsent(batch.topic(), _ -> new ArrayDeque<>());
        for (int i = 0; i < Math.min(batch.records(), BATCH_RECORDS_MAX); i++) {
            its.add(new Written(place.id(), i < batch.keys().size() ? batch.keys().get(i) : null));
            if (its.size() > SPREAD_RECORDS_MAX) {
                its.removeFirst();
            }
        }
        spreads.remove(batch.topic());
        for (int i = 0; i < batch.keys().size(); i++) {
            long hash = batch.keys().get(i);
            if (!batch.keyName(i).isEmpty()) {
                named((int) hash, batch.keyName(i));
            }
            written(hash, place);
        }
    }

    private void written(long hash, KeyPlace now) {
        Key key = new Key(now.id().topic(), hash);
        Writes before = places.get(key);
        KeyPlace first = now;
        if (before != null) {
            boolean isSameClient = before.last.client().equals(now.client());
            if (!before.last.id().equals(now.id())) {
                // A producer uses the old number of partitions until it refreshes its metadata.
                split(hash, isSameClient ? before.first : before.last, now);
            } else if (isSameClient) {
                first = before.first;
            }
        }
        places.put(key, new Writes(first, now));
        if (places.size() > KEYS_MAX) {
            places.pollFirstEntry();
        }
    }

    private void split(long hash, KeyPlace before, KeyPlace now) {
        String topic = now.id().topic();
        SplitKey known = byTopic.get(topic);
        Map<Long, String> keys = split.computeIfAbsent(topic, _ -> new LinkedHashMap<>());
        if (keys.size() < KEYS_MAX
                && keys.putIfAbsent(hash, names.getOrDefault((int) hash, "")) == null) {
            byTopic.put(
                    topic,
                    new SplitKey(
                            known == null ? before : known.first(),
                            known == null ? now : known.second(),
                            List.copyOf(keys.values()),
                            now.atMs()));
        }
    }

    void topicDeleted(String topic) {
        places.keySet().removeIf(key -> key.topic().equals(topic));
        byTopic.remove(topic);
        split.remove(topic);
        newest.remove(topic);
        spreads.remove(topic);
    }

    void forgetBefore(long ms) {
        byTopic.values().removeIf(each -> each.atMs() < ms);
        split.keySet().retainAll(byTopic.keySet());
    }

    List<SplitKey> view() {
        return List.copyOf(byTopic.values());
    }

    Map<String, Usage.Spread> spreads() {
        newest.forEach((topic, records) -> spreads.computeIfAbsent(topic, _ -> spread(records)));
        return Collections.unmodifiableMap(new TreeMap<>(spreads));
    }

    private Usage.Spread spread(Deque<Written> records) {
        Map<TopicPartition, Integer> byPartition = new TreeMap<>();
        Map<Written, Integer> byKey = new HashMap<>();
        Usage.HotKey hot = null;
        for (Written each : records) {
            byPartition.merge(each.id, 1, Integer::sum);
            if (each.key != null && 2 * byKey.merge(each, 1, Integer::sum) > records.size()) {
                hot = new Usage.HotKey(each.id, names.getOrDefault(each.key.intValue(), ""));
            }
        }
        return new Usage.Spread(records.size(), Collections.unmodifiableMap(byPartition), hot);
    }
}
