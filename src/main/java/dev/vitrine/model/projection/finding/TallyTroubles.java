package dev.vitrine.model.projection.finding;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Tally;
import dev.vitrine.model.projection.wait.NameLists;
import dev.vitrine.model.projection.wait.PartitionWaits;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the outside consumers whose [Tally] shows a trouble: they fetch one record again and
/// again, or they commit only some of their partitions. It skips the app's consumers, which report
/// more than a tally shows.
record TallyTroubles(Snapshot now) {
    /// The number of repeated fetches in a row that makes a loop. A program that seeks back on
    /// purpose does so less often.
    private static final int LOOP_TIMES_MIN = 5;

    /// A loop has ended when the consumer has not gone back for this long.
    private static final long LOOP_PAUSE_MS_MAX = 10_000;

    Stream<Trouble> find() {
        return now.usage().clients().values().stream()
                .filter(each -> !each.isInApp() && !each.hasLeft() && !each.readings().isEmpty())
                .flatMap(client ->
                        now.usage().accounts().of(client.name()).stream()
                                .flatMap(account ->
                                        Stream.concat(
                                                account.tallies().entrySet().stream()
                                                        .flatMap(each ->
                                                                loop(
                                                                        client,
                                                                        each.getKey(),
                                                                        each.getValue())
                                                                        .stream()),
                                                uncommitted(client, account).stream())));
    }

    private static Stream<Subject> about(ClientActivity client, List<PartitionView> partitions) {
        return Stream.of(
                        Stream.<Subject>of(new Subject.OfClient(client.name())),
                        Stream.of(client.group())
                                .filter(each -> !each.isEmpty())
                                .<Subject>map(Subject.OfGroup::new),
                        partitions.stream().map(PartitionWaits::subject))
                .flatMap(each -> each);
    }

    private Optional<Trouble> loop(ClientActivity client, TopicPartition id, Tally tally) {
        Tally.Repeats repeats = tally.repeats();
        PartitionView partition = now.partition(id);
        if (repeats == null
                || partition == null
                || repeats.inRow() < LOOP_TIMES_MIN
                || repeats.atMs() < client.sinceMs()
                || now.atMs() - repeats.atMs() > LOOP_PAUSE_MS_MAX
                || tally.committed() > repeats.offset()) {
            return Optional.empty();
        }
        return Optional.of(
                Trouble.of(
                                Kind.FETCH_LOOP,
                                Message.of(
                                        "%s fetches offset %s of %s again and again",
                                        client.name(), repeats.offset(), id),
                                about(client, List.of(partition)))
                        .since(repeats.sinceMs())
                        .explained(
                                Library.of(now, client.name()).spell("seek()"),
                                Message.of(
                                        "It has gone back to this record %s times.",
                                        repeats.inRow()))
                        .guessing(
                                Message.of(
                                        "Its work may fail at this record, or its program seeks"
                                                + " there on purpose. Its log would show an"
                                                + " exception."))
                        .pointingAt(
                                new Finding.RecordAt(id, partition.leader(), repeats.offset())));
    }

    /// The trouble of a consumer that commits, but leaves out some fetched partitions. Empty if it
    /// has never committed, because that may be intended.
    private Optional<Trouble> uncommitted(ClientActivity client, ClientAccount account) {
        if (account.tallies().values().stream()
                        .allMatch(each -> each.committed() == Tally.NO_COMMIT)
                || account.count(ClientAccount.Count.COMMITS) == 0) {
            return Optional.empty();
        }
        List<PartitionView> partitions = new ArrayList<>();
        long records = 0;
        long sinceMs = Long.MAX_VALUE;
        for (Map.Entry<TopicPartition, Tally> each : account.tallies().entrySet()) {
            Tally tally = each.getValue();
            Tally.Reads reads = tally.reads();
            PartitionView partition = now.partition(each.getKey());
            if (reads != null
                    && partition != null
                    && tally.lacksCommit()
                    && client.fetches(each.getKey(), now.atMs())
                    && client.committedAtMs() > reads.firstRecordAtMs()
                    && now.atMs() - reads.firstRecordAtMs() >= ConsumerFindings.OVERDUE_MS) {
                partitions.add(partition);
                records += tally.fetched() - tally.fetchedAgain();
                sinceMs = Math.min(sinceMs, reads.firstRecordAtMs() + ConsumerFindings.OVERDUE_MS);
            }
        }
        if (partitions.isEmpty()) {
            return Optional.empty();
        }
        Library library = Library.of(account);
        return Optional.of(
                Trouble.of(
                                Kind.UNCOMMITTED,
                                Message.of(
                                        "%s has fetched %s, and has not committed any offset of %s",
                                        client.name(),
                                        Trouble.amount(records),
                                        NameLists.ofPartitions(now, partitions)),
                                about(client, partitions))
                        .counting(records)
                        .since(sinceMs)
                        .explained(
                                library.spell("commit()"),
                                Message.of(
                                        "It commits other partitions, but a commit counts for only"
                                                + " one partition."))
                        .guessing(
                                Message.of(
                                        "Its program may still work on these records, or its"
                                                + " commits leave them out."))
                        .advising(Advice.COMMIT_EACH_PARTITION, library));
    }
}
