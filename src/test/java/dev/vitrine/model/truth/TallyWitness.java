package dev.vitrine.model.truth;

import dev.vitrine.cluster.live.Payload;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Tally;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Compares each [Tally] with the records in the logs, with the records that consumers have got,
/// and with the commits.
///
/// The witness sees a log only at its looks. So a tally may be higher than the log if the log has
/// lost records, and a consumer may fetch more than its program gets.
final class TallyWitness {
    private record Appended(int node, String id, long offset) {}

    private record Acknowledged(String id, long offset, int epoch) {}

    /// The producer of each record that a replica has shown, by partition, and by offset and epoch.
    private final Map<String, Map<List<Long>, RecordId>> seen = new HashMap<>();

    /// By partition. They have no value that names their producer.
    private final Map<String, Long> tombstones = new HashMap<>();

    /// The partitions of which a record may have come and gone between two looks.
    private final Set<String> shortened = new HashSet<>();

    /// The leader epoch of each record that a broker has appended.
    private final Map<Appended, Integer> epochs = new HashMap<>();

    /// By client, the records that brokers have acknowledged, whether or not the answer arrived.
    private final Map<String, Set<Acknowledged>> acknowledged = new HashMap<>();

    /// Old recordings have no checksums, and so show no duplicates.
    private boolean hasChecksums;

    void take(List<Event> events, Witness truth) {
        for (Event event : events) {
            switch (event) {
                case Event.RecordsAppended e -> appended(e);
                case Event.ResponseSent e -> answered(e);
                case Event.LogTruncated e -> shortened.add(e.topic() + "-" + e.partition());
                case Event.LogStartMoved e -> shortened.add(e.topic() + "-" + e.partition());
                case Event.LogCompacted e -> shortened.add(e.topic() + "-" + e.partition());
                case Event.NodeEnded _, Event.TopicDeleted _ ->
                        shortened.addAll(truth.history.partitions.keySet());
                case Event.FaultInjected e when e.words().startsWith("corrupt") ->
                        shortened.addAll(truth.history.partitions.keySet());
                default -> {}
            }
        }
        for (String id : truth.history.partitions.keySet()) {
            truth.leaderLog(id)
                    .ifPresent(log ->
                            tombstones.put(
                                    id,
                                    log.records().stream()
                                            .filter(each -> each.value() == null)
                                            .count()));
            truth.logsOf(id)
                    .flatMap(log -> log.records().stream())
                    .forEach(each ->
                            Optional.ofNullable(each.value())
                                    .map(Payload::bytes)
                                    .flatMap(RecordId::of)
                                    .ifPresent(its ->
                                            seen.computeIfAbsent(id, _ -> new HashMap<>())
                                                    .put(
                                                            List.of(
                                                                    each.offset(),
                                                                    (long) each.leaderEpoch()),
                                                            its)));
        }
    }

    private void appended(Event.RecordsAppended e) {
        hasChecksums |= e.checksum() > 0;
        for (long offset = e.baseOffset(); offset <= e.lastOffset(); offset++) {
            epochs.put(
                    new Appended(e.node(), e.topic() + "-" + e.partition(), offset),
                    e.leaderEpoch());
        }
    }

    private void answered(Event.ResponseSent e) {
        for (OffsetUse use : e.offsets()) {
            String id = use.topic() + "-" + use.partition();
            if (use.kind() == OffsetUse.Kind.ACKNOWLEDGED) {
                for (long offset = use.from(); offset < use.to(); offset++) {
                    acknowledged
                            .computeIfAbsent(e.clientId(), _ -> new HashSet<>())
                            .add(
                                    new Acknowledged(
                                            id,
                                            offset,
                                            epochs.getOrDefault(
                                                    new Appended(e.node(), id, offset), -1)));
                }
            }
        }
    }

    /// The records that a broker has acknowledged to a client, and that their leader's log lacks.
    long lostAfterAnswer(String client, Witness truth) {
        return acknowledged.getOrDefault(client, Set.of()).stream()
                .filter(each ->
                        truth.leaderLog(each.id).stream()
                                .flatMap(log -> log.records().stream())
                                .noneMatch(it ->
                                        it.offset() == each.offset
                                                && it.leaderEpoch() == each.epoch))
                .count();
    }

    private List<RecordId> inLog(String producer, String id) {
        return seen.getOrDefault(id, Map.of()).values().stream()
                .filter(each -> each.producer().equals(producer))
                .toList();
    }

    /// The records of a producer that any log has had at a look.
    long stored(String producer) {
        return seen.keySet().stream().mapToLong(id -> inLog(producer, id).size()).sum();
    }

    /// The most duplicates that a producer can have stored.
    long duplicates(String producer) {
        return seen.keySet().stream()
                .mapToLong(id ->
                        shortened.contains(id)
                                ? Integer.MAX_VALUE
                                : inLog(producer, id).size()
                                        - Set.copyOf(inLog(producer, id)).size())
                .sum();
    }

    /// @return the differences by their keys
    Map<String, String> differences(Snapshot shown, Witness truth) {
        Map<String, String> found = new TreeMap<>();
        for (String client : truth.history.started) {
            // A program that starts again after its card has gone gets a new account.
            if (truth.history.count(client + " started", 0) > 1
                    || !truth.running().contains(client)) {
                continue;
            }
            List<ClientAccount> accounts =
                    shown.usage().accounts().all().values().stream()
                            .filter(each -> NumberedName.clientIdOf(each.name()).equals(client))
                            .toList();
            Map<String, List<Tally>> tallies = new TreeMap<>();
            accounts.forEach(account ->
                    account.tallies()
                            .forEach((id, tally) ->
                                    tallies.computeIfAbsent(id.toString(), _ -> new ArrayList<>())
                                            .add(tally)));
            for (String id : seen.keySet()) {
                compare(client, id, tallies.getOrDefault(id, List.of()), truth)
                        .ifPresent(what -> found.put(client + " " + id, what));
            }
            long fetched =
                    accounts.stream()
                            .mapToLong(each -> each.count(ClientAccount.Count.FETCHED))
                            .sum();
            if (fetched + truth.history.unconfirmed(client) < truth.consumed(client).records()) {
                found.put(
                        client,
                        "%s has fetched %s, but processed %s"
                                .formatted(client, fetched, truth.consumed(client)));
            }
        }
        return found;
    }

    private Optional<String> compare(String client, String id, List<Tally> tallies, Witness truth) {
        List<RecordId> records = inLog(client, id);
        long stored = tallies.stream().mapToLong(Tally::stored).sum();
        long again = tallies.stream().mapToLong(Tally::storedAgain).sum();
        boolean isWhole =
                !shortened.contains(id)
                        && truth.leaderLog(id).isPresent()
                        && truth.history.count("\\d+ took " + id + ".*", 0) == 0;
        boolean areStoredRight =
                isWhole
                        ? stored >= records.size()
                                && stored <= records.size() + tombstones.getOrDefault(id, 0L)
                                && (!hasChecksums
                                        || again == records.size() - Set.copyOf(records).size())
                        : stored >= records.size();
        String group = truth.plan(client).group();
        boolean areCommitsRight =
                group.isEmpty()
                        || truth.plan(client).shared()
                        || tallies.stream()
                                .allMatch(each ->
                                        each.reads() == null
                                                || each.committed() == truth.committed(group, id));
        return areStoredRight && areCommitsRight
                ? Optional.empty()
                : Optional.of(
                        "the tally of %s in %s is %s, but the log has %s of its records, %s different ones"
                                .formatted(
                                        client,
                                        id,
                                        tallies,
                                        records.size(),
                                        Set.copyOf(records).size()));
    }
}
