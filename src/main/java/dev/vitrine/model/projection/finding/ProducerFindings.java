package dev.vitrine.model.projection.finding;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.account.AccountLine;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Usage;
import dev.vitrine.model.projection.wait.NameLists;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.stream.Stream;

/// Finds producers of the app that gave up records, and keys that are in two partitions.
record ProducerFindings(Snapshot now) {
    Stream<Finding> find() {
        return Stream.concat(
                now.clients().stream().flatMap(ProducerFindings::failed),
                now.usage().splitKeys().stream().map(this::of));
    }

    private static Subject about(TopicPartition id) {
        return new Subject.OfPartition(id.topic(), id.partition());
    }

    private static Stream<Finding> failed(ClientView client) {
        Snapshot.Produced totals = client.produced();
        if (totals == null || totals.failed() == 0) {
            return Stream.empty();
        }
        Message text =
                Message.of("%s gave up on %s {record|records}.", client.name(), totals.failed());
        Message rule = Message.of("A record without an acknowledgement may still be stored.");
        return Stream.of(
                Finding.of(Kind.RECORDS_FAILED, 0, text, new Subject.OfClient(client.name()))
                        .alsoAbout(client.writes().stream().map(Subject.OfTopic::new))
                        .decidedBy("", rule));
    }

    private Finding of(Usage.SplitKey split) {
        Usage.KeyPlace first = split.first();
        Usage.KeyPlace second = split.second();
        boolean hasGrown = first.partitions() != second.partitions();
        List<String> names = split.names().stream().map(each -> "“" + each + "”").toList();
        Message keys =
                split.names().contains("")
                        ? Message.of("%s {key|keys}", names.size())
                        : Message.of("the {2$key|keys} %s", NameLists.of(names), names.size());
        Message text =
                Message.of("%s has records with %s in two partitions.", second.id().topic(), keys);
        Finding found =
                Finding.of(
                        hasGrown ? Kind.KEY_MOVED : Kind.KEY_SPLIT,
                        split.atMs(),
                        text,
                        about(second.id()),
                        about(first.id()),
                        new Subject.OfClient(first.client()),
                        new Subject.OfClient(second.client()));
        if (hasGrown) {
            return found.decidedBy(
                    "--partitions",
                    Message.of(
                            "The topic grew from %s to %s partitions, and a key's partition depends"
                                    + " on that number.",
                            first.partitions(), second.partitions()));
        }
        Library library = Library.of(now, second.client());
        boolean differ =
                (library == Library.LIBRDKAFKA)
                        != (Library.of(now, first.client()) == Library.LIBRDKAFKA);
        return found.decidedBy(
                library.spell("partitioner"),
                AccountLine.sentences(
                        Message.of(
                                "%s chose %s, and %s chose %s for the same key.",
                                first.client(), first.id(), second.client(), second.id()),
                        differ
                                ? Message.of(
                                        "librdkafka hashes keys as Java does only with"
                                                + " partitioner=murmur2_random.")
                                : Message.of("Kafka keeps the order only within a partition.")));
    }
}
