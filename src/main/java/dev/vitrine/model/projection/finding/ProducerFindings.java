package dev.vitrine.model.projection.finding;

import static dev.vitrine.model.projection.snapshot.ClientActivity.NEVER;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.ClientRole;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Usage;
import dev.vitrine.model.projection.wait.Waits;
import dev.vitrine.support.text.Message;

import java.util.stream.Stream;

/// Finds why a producer's records do not arrive, or arrive in an unexpected partition.
record ProducerFindings(Snapshot now, Waits waits) {
    /// For how long a producer that has left is reported.
    private static final long RECENT_MS = 30_000;

    /// A client counts as gone only after this time, because it may close its first connection
    /// before it opens the next.
    private static final long RECONNECT_MS = 1_000;

    Stream<Finding> find() {
        Usage usage = now.usage();
        return Stream.of(
                        usage.clients().values().stream()
                                .filter(this::hasOnlyAsked)
                                .map(this::leftWithoutSending),
                        now.clients().stream().flatMap(ProducerFindings::failed),
                        usage.splitKeys().stream().map(this::of))
                .flatMap(each -> each);
    }

    private static Subject about(TopicPartition id) {
        return new Subject.OfPartition(id.topic(), id.partition());
    }

    private boolean hasOnlyAsked(ClientActivity client) {
        long goneMs = now.atMs() - client.leftAtMs();
        // Kafka's console producer sends only the lines that it gets.
        return !client.isInApp()
                && !NumberedName.clientIdOf(client.name()).equals("console-producer")
                && client.hasLeft()
                && goneMs >= RECONNECT_MS
                && goneMs < RECENT_MS
                && (client.role() == ClientRole.PRODUCER || client.role() == ClientRole.UNKNOWN)
                && client.producedAtMs() == NEVER
                && (!client.topics().isEmpty() || isProducer(client))
                && now.usage().completeFromMs() < client.sinceMs()
                && !now.rights().denials().containsKey(client.name());
    }

    /// Whether the client's role or name shows a producer. A tool that only inspects a topic sends
    /// the same requests as many producers. The default client ids of Java and of kafka-python tell
    /// them apart.
    private static boolean isProducer(ClientActivity client) {
        return client.role() == ClientRole.PRODUCER || client.name().contains("producer-");
    }

    /// The finding for a client that left without sending a record. If it named no topic, the
    /// finding is only a remark: kafka-python asks about all topics at its start, so nothing shows
    /// whether it had a record.
    private Finding leftWithoutSending(ClientActivity client) {
        Subject about = new Subject.OfClient(client.name());
        if (waits.producers().lacksProducerId(client.name())) {
            return Finding.of(
                            Kind.LEFT_WITHOUT_SENDING,
                            client.leftAtMs(),
                            Message.of(
                                    "%s asked for a producer id, got none, and left without sending"
                                            + " a record.",
                                    client.name()),
                            about)
                    .decidedBy(
                            "",
                            Message.of(
                                    "An idempotent producer needs one first. A broker gets these"
                                            + " ids from the active controller."));
        }
        Finding found =
                client.topics().isEmpty()
                        ? Finding.of(
                                Kind.NEVER_SENT,
                                client.leftAtMs(),
                                Message.of("%s left without sending a record.", client.name()),
                                about)
                        : Finding.of(
                                isProducer(client)
                                        ? Kind.LEFT_WITHOUT_SENDING
                                        : Kind.ASKED_AND_LEFT,
                                client.leftAtMs(),
                                Message.of(
                                        "%s asked about the topic %s, and left without sending a"
                                                + " record.",
                                        client.name(), client.topics().getFirst()),
                                about,
                                new Subject.OfTopic(client.topics().getFirst()));
        Library library = Library.of(now, client.name());
        String flush = library.spell("flush()");
        return found.guessing(
                flush,
                flush.isEmpty()
                        ? Message.of(
                                "It did not wait for %s, had nothing to send, or its records failed"
                                    + " inside the client. The result of each send shows such an"
                                    + " error.",
                                library.spell("send()"))
                        : Message.of(
                                "It ended without %s, had nothing to send, or its records failed"
                                    + " inside the client. The result of each send shows such an"
                                    + " error.",
                                flush));
    }

    private static Stream<Finding> failed(ClientView client) {
        Snapshot.Produced totals = client.produced();
        if (totals == null || totals.failed() == 0) {
            return Stream.empty();
        }
        return Stream.of(
                Finding.of(
                                Kind.RECORDS_FAILED,
                                0,
                                Message.of(
                                        "%s gave up on %s {record|records}.",
                                        client.name(), totals.failed()),
                                new Subject.OfClient(client.name()))
                        .alsoAbout(client.writes().stream().map(Subject.OfTopic::new))
                        .guessing(
                                "",
                                Message.of(
                                        client.settings().containsKey("transactional.id")
                                                ? "An abort drops the records that are not sent"
                                                      + " yet. So do a refusal, delivery.timeout.ms"
                                                      + " and closing the producer."
                                                : "A producer does that after a refusal, or when it"
                                                        + " is closed. Or no answer came within"
                                                        + " delivery.timeout.ms: then they may be"
                                                        + " stored.")));
    }

    private Finding of(Usage.SplitKey key) {
        Usage.KeyPlace first = key.first();
        Usage.KeyPlace second = key.second();
        boolean isOneClient = first.client().equals(second.client());
        boolean hasGrown = first.partitions() != second.partitions();
        Message text =
                isOneClient
                        ? Message.of(
                                "%s wrote the same key to %s and to %s.",
                                first.client(), first.id(), second.id())
                        : Message.of(
                                "%s wrote a key to %s, and %s wrote the same key to %s.",
                                first.client(), first.id(), second.client(), second.id());
        Finding found =
                Finding.of(
                        hasGrown ? Kind.KEY_MOVED : Kind.KEY_SPLIT,
                        second.atMs(),
                        text,
                        about(second.id()),
                        about(first.id()),
                        new Subject.OfClient(first.client()),
                        new Subject.OfClient(second.client()));
        if (hasGrown) {
            return found.decidedBy(
                    "--partitions",
                    Message.of(
                            isOneClient
                                    ? "The topic grew from %s to %s partitions, and a key's"
                                            + " partition depends on that number."
                                    : "The topic grew from %s to %s partitions, which moves keys."
                                            + " The two programs may also choose partitions"
                                            + " differently.",
                            first.partitions(),
                            second.partitions()));
        }
        Library library = Library.of(now, second.client());
        Finding guessed =
                found.guessing(
                        library.spell("partitioner"),
                        Message.of(
                                isOneClient
                                        ? "A key moves when partitions are added, or when the"
                                                + " program or its partitioner chooses otherwise."
                                        : "A program chose the partition, or their libraries hash"
                                                + " keys differently."));
        return (library == Library.LIBRDKAFKA)
                        == (Library.of(now, first.client()) == Library.LIBRDKAFKA)
                ? guessed
                : guessed.advising(Advice.SAME_PARTITIONER, library);
    }
}
