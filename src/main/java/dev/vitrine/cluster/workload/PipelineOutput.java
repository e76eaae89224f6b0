package dev.vitrine.cluster.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;

import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Writes a result for each record that a consumer processes, with a producer of its own. With a
/// `transactional.id`, the results of a poll and the offsets after it are committed together, or
/// none of them.
///
/// All methods except [#crash] and [#timeSkipped] are called on the consumer's thread. The
/// producer's thread reports, too.
final class PipelineOutput {
    private static final Duration CLOSE = Duration.ofSeconds(1);

    private final ProducerPlan plan;
    private final String group;
    private final String run;
    private final Ledger ledger;

    /// Not the consumer's, because closing the producer may let all its timeouts expire.
    private final ClusterTime time;

    private final Clock clock;
    private final Consumer<Event> events;
    private final Producer<String, byte[]> kafka;
    private volatile boolean isCrashed;
    private boolean isOpen;

    /// The number of the first result in the open transaction.
    private long first;

    /// Guarded by this object, like [#pause].
    private Ledger.Produced reported;

    private final ReportPause pause;

    PipelineOutput(
            ConsumerPlan consumer,
            Bootstrap bootstrap,
            String run,
            Ledger ledger,
            Clock clock,
            Consumer<Event> events) {
        this.plan = consumer.resultProducer();
        this.group = consumer.group();
        this.run = run;
        this.ledger = ledger;
        this.time = new ClusterTime(clock);
        this.clock = clock;
        this.events = events;
        this.pause = new ReportPause(clock, ReportPause.PROGRESS_MS);
        this.reported = ledger.produced(plan.name());
        events.accept(LessonProducer.started(plan, clock.nowMs()));
        this.kafka = ClockedClients.producer(ClientSettings.ofProducer(plan, bootstrap), time);
    }

    /// Fences an older pipeline with the same `transactional.id`, and aborts its transaction. Only
    /// then the committed offsets are known.
    void start() {
        if (plan.isTransactional()) {
            untilAnswered(kafka::initTransactions);
        }
    }

    private void untilAnswered(Runnable call) {
        ProducerTransactions.untilAnswered(call, () -> isCrashed);
    }

    /// Sends the result of a record: its content, with its key.
    @SuppressWarnings("FutureReturnValueIgnored") // The callback gets the failure.
    void write(ConsumerRecord<byte[], byte[]> record) {
        if (plan.isTransactional() && !isOpen) {
            kafka.beginTransaction();
            first = ledger.produced(plan.name()).sent() + 1;
            isOpen = true;
        }
        String key = record.key() == null ? null : new String(record.key(), UTF_8);
        RecordId id = ledger.sending(plan.name(), plan.topic(), key);
        ledger.madeFrom(
                id, new Ledger.Source(group, record.topic(), record.partition(), record.offset()));
        ProducerRecord<String, byte[]> result =
                new ProducerRecord<>(
                        plan.topic(), null, clock.dateMs(), key, id.value(content(record), 0));
        result.headers().add(RecordId.RUN_HEADER, run.getBytes(UTF_8));
        try {
            kafka.send(
                    result,
                    (stored, failure) -> {
                        if (failure == null) {
                            ledger.acknowledged(id, stored.partition(), stored.offset());
                        } else {
                            ledger.failed(id, LessonProducer.nameOf(failure));
                        }
                        // The consumer's thread may wait for a commit that is held.
                        if (ledger.produced(plan.name()).pending() == 0) {
                            report();
                        }
                    });
        } catch (IllegalStateException | KafkaException e) {
            ledger.failed(id, LessonProducer.nameOf(e));
        }
    }

    private String content(ConsumerRecord<byte[], byte[]> record) {
        if (record.value() == null) {
            return "";
        }
        String value = new String(record.value(), UTF_8);
        RecordId id = RecordId.ofRun(record, run);
        return id == null ? value : value.substring(id.toString().length()).strip();
    }

    /// Commits the results since the last call. In a transaction also the offsets.
    ///
    /// @return false if the transaction was aborted, so that the records must be processed again
    /// @throws KafkaException if the pipeline must end, because a newer one has fenced it
    boolean commit(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata member) {
        if (!plan.isTransactional()) {
            kafka.flush();
            return true;
        }
        if (!isOpen) {
            return true;
        }
        try {
            untilAnswered(() -> kafka.sendOffsetsToTransaction(offsets, member));
            untilAnswered(kafka::commitTransaction);
            isOpen = false;
            return true;
        } catch (KafkaException e) {
            untilAnswered(kafka::abortTransaction);
            isOpen = false;
            ledger.aborted(plan.name(), first, ledger.produced(plan.name()).sent());
            return false;
        }
    }

    /// See [ClusterTime#skipped].
    void timeSkipped() {
        time.skipped();
    }

    synchronized void reportIfDue() {
        if (pause.isOver()) {
            report();
        }
    }

    private synchronized void report() {
        Ledger.Produced now = ledger.produced(plan.name());
        if (!now.equals(reported)) {
            reported = now;
            pause.begin();
            events.accept(
                    new Event.ProducerProgressed(
                            Event.OUTSIDE,
                            clock.nowMs(),
                            plan.name(),
                            now.sent(),
                            now.acknowledged(),
                            now.failed(),
                            now.pending(),
                            List.of()));
        }
    }

    /// Ends the producer. It aborts an open transaction, unless it has crashed.
    void close(Reason why) {
        ClockedClients.close(kafka, time, isCrashed ? Duration.ZERO : CLOSE);
        report();
        events.accept(new Event.ClientStopped(Event.OUTSIDE, clock.nowMs(), plan.name(), why));
    }

    /// Ends the producer at once. Its transaction stays open.
    void crash() {
        isCrashed = true;
        ClockedClients.close(kafka, time, Duration.ZERO);
    }
}
