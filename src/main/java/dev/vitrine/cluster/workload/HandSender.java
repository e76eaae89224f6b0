package dev.vitrine.cluster.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.event.TopicPartition;

import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/// Sends the records that a person writes, with `acks=all`. Each has a producer of its own, so no
/// client stays connected. Any thread may call.
public final class HandSender implements AutoCloseable {
    /// The window hides this client, see [dev.vitrine.model.projection.Projector].
    private static final String CLIENT_ID = "vitrine.hand";

    /// How long the cluster may take to answer, in its own time.
    private static final int ANSWER_MS_MAX = 10_000;

    /// Few, so that the sender learns the broker's error and not a timeout.
    private static final int RETRIES_MAX = 8;

    /// The records that can wait for an answer at the same time.
    private static final int WAITING_MAX = 8;

    private final Supplier<String> bootstrap;
    private final Clock clock;

    /// Guarded by this, like the next fields.
    private final List<Client> waiting = new ArrayList<>();

    /// How many records without a key were stored. So a replay chooses the same partitions.
    private int turns;

    private @Nullable Stored last;
    private boolean closed;

    /// Where a record was stored.
    public record Stored(TopicPartition partition, long offset) {}

    private record Client(Producer<String, byte[]> kafka, ClusterTime time) {
        void close() {
            ClockedClients.close(kafka, time, Duration.ZERO);
        }
    }

    HandSender(Supplier<String> bootstrap, Clock clock) {
        this.bootstrap = bootstrap;
        this.clock = clock;
    }

    /// Blocks until the record is stored.
    ///
    /// @throws WorkloadException with one sentence when it fails
    public void send(HandRecord record) {
        Client client = open(record.topic());
        try {
            boolean takesTurn =
                    record.partition() == LessonProducer.AS_PLANNED && record.key() == null;
            int partitions = client.kafka.partitionsFor(record.topic()).size();
            if (record.partition() >= partitions) {
                throw new WorkloadException(
                        "topic " + record.topic() + " has no partition " + record.partition());
            }
            int partition = takesTurn ? turns() % partitions : record.partition();
            stored(client.kafka.send(toKafka(record, partition)).get(), takesTurn);
        } catch (ExecutionException e) {
            throw failed(record, e.getCause() == null ? e : e.getCause());
        } catch (KafkaException | IllegalStateException e) {
            throw failed(record, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WorkloadException("interrupted while a record was sent", e);
        } finally {
            if (forget(client)) {
                client.close();
            }
        }
    }

    private static WorkloadException failed(HandRecord record, Throwable cause) {
        String why =
                cause instanceof TimeoutException
                        ? "no answer after " + ANSWER_MS_MAX + " ms; it may be stored"
                        : cause.getMessage();
        return new WorkloadException(
                "the record for " + record.topic() + " was not acknowledged: " + why, cause);
    }

    private static ProducerRecord<String, byte[]> toKafka(HandRecord record, int partition) {
        ProducerRecord<String, byte[]> made =
                new ProducerRecord<>(
                        record.topic(),
                        partition == LessonProducer.AS_PLANNED ? null : Integer.valueOf(partition),
                        record.key(),
                        bytes(record.value()));
        record.headers().forEach(each -> made.headers().add(each.name(), bytes(each.value())));
        return made;
    }

    private static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : text.getBytes(UTF_8);
    }

    private synchronized Client open(String topic) {
        if (closed) {
            throw new WorkloadException("the cluster is closed");
        }
        if (waiting.size() == WAITING_MAX) {
            throw new WorkloadException(
                    "the cluster has not answered " + WAITING_MAX + " earlier records yet");
        }
        String answerMs = Integer.toString(ANSWER_MS_MAX);
        ProducerPlan plan =
                ProducerPlan.of(CLIENT_ID, topic)
                        .with(ProducerConfig.LINGER_MS_CONFIG, "0")
                        .with(ProducerConfig.RETRIES_CONFIG, Integer.toString(RETRIES_MAX))
                        .with(ProducerConfig.MAX_BLOCK_MS_CONFIG, answerMs)
                        .with(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, answerMs)
                        .with(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, answerMs);
        ClusterTime time = new ClusterTime(clock);
        ProducerConfig config = ClientSettings.ofProducer(plan, Bootstrap.of(bootstrap.get()));
        Client client = new Client(ClockedClients.producer(config, time), time);
        waiting.add(client);
        return client;
    }

    private synchronized boolean forget(Client client) {
        return waiting.remove(client);
    }

    private synchronized int turns() {
        return turns;
    }

    private synchronized void stored(RecordMetadata at, boolean tookTurn) {
        turns += tookTurn ? 1 : 0;
        last = new Stored(new TopicPartition(at.topic(), at.partition()), at.offset());
    }

    /// Where the last record was stored; null before the first.
    public synchronized @Nullable Stored last() {
        return last;
    }

    /// See [ClusterTime#skipped].
    synchronized void timeSkipped() {
        waiting.forEach(client -> client.time.skipped());
    }

    /// Records that still wait fail.
    @Override
    public void close() {
        List<Client> open;
        synchronized (this) {
            closed = true;
            open = List.copyOf(waiting);
            waiting.clear();
        }
        open.forEach(Client::close);
    }
}
