package dev.vitrine.cluster.workload;

import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.RebalanceStep;
import dev.vitrine.engine.event.Reason;

import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.common.TopicPartition;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Emits the events of a Kafka Streams program. They are those of a consumer with a producer of its
/// own, and its counts. Thread-safe.
final class StreamsReports {
    private final ConsumerPlan plan;
    private final String run;
    private final Ledger ledger;
    private final ProgressEvents progressEvents;
    private final ConsumerHistory history;
    private final Clock clock;
    private final java.util.function.Consumer<Event> events;
    private Set<TopicPartition> assigned = Set.of();
    private long sent;
    private long acknowledged;
    private long failed;

    StreamsReports(
            ConsumerPlan plan,
            String run,
            Ledger ledger,
            ConsumerHistory history,
            Clock clock,
            java.util.function.Consumer<Event> events) {
        this.plan = plan;
        this.run = run;
        this.ledger = ledger;
        this.progressEvents = new ProgressEvents(plan, ledger);
        this.history = history;
        this.clock = clock;
        this.events = events;
    }

    void started() {
        events.accept(LessonConsumer.started(plan, clock.nowMs()));
        events.accept(
                new Event.ClientStarted(
                        Event.OUTSIDE,
                        clock.nowMs(),
                        plan.producerName(),
                        Event.ClientKind.PRODUCER,
                        CountingTopology.topicsOf(plan),
                        "",
                        Map.of("acks", "all")));
    }

    /// Called on the consumer's thread. The ledger gets only the records of the plan's topic.
    synchronized void polled(Consumer<byte[], byte[]> kafka, ConsumerRecords<byte[], byte[]> read) {
        Set<TopicPartition> now = new HashSet<>(kafka.assignment());
        if (now.equals(assigned) && read.isEmpty()) {
            return;
        }
        rebalanced(kafka.groupMetadata(), RebalanceStep.REVOKED, assigned, now);
        rebalanced(kafka.groupMetadata(), RebalanceStep.ASSIGNED, now, assigned);
        assigned = now;
        String name = plan.name();
        for (ConsumerRecord<byte[], byte[]> each : read.records(plan.topics().getFirst())) {
            RecordId id = RecordId.ofRun(each, run);
            long duplicates = ledger.consumed(name).duplicates();
            ledger.read(name, plan.group(), id, each.topic(), each.partition(), each.offset());
            Ledger.Consumed totals = ledger.consumed(name);
            history.add(name, each, id, totals, totals.duplicates() > duplicates);
        }
        events.accept(progressEvents.next(clock.nowMs(), LessonConsumer.byTopic(now)));
    }

    private void rebalanced(
            ConsumerGroupMetadata group,
            RebalanceStep step,
            Set<TopicPartition> all,
            Set<TopicPartition> except) {
        Set<TopicPartition> changed = new HashSet<>(all);
        changed.removeAll(except);
        if (!changed.isEmpty()) {
            events.accept(
                    new Event.ConsumerRebalanced(
                            Event.OUTSIDE,
                            clock.nowMs(),
                            plan.name(),
                            plan.group(),
                            group.memberId(),
                            group.generationId(),
                            step,
                            LessonConsumer.byTopic(changed)));
        }
    }

    /// Counts a record that the producer sends.
    ///
    /// @return the callback to send it with
    Callback sending(Callback own) {
        produced(1, 0, 0);
        return (stored, error) -> {
            produced(0, error == null ? 1 : 0, error == null ? 0 : 1);
            own.onCompletion(stored, error);
        };
    }

    private synchronized void produced(int moreSent, int moreAcknowledged, int moreFailed) {
        sent += moreSent;
        acknowledged += moreAcknowledged;
        failed += moreFailed;
        events.accept(
                new Event.ProducerProgressed(
                        Event.OUTSIDE,
                        clock.nowMs(),
                        plan.producerName(),
                        sent,
                        acknowledged,
                        failed,
                        sent - acknowledged - failed));
    }

    void counted(List<Event.Count> counts) {
        events.accept(new Event.CountsChanged(Event.OUTSIDE, clock.nowMs(), plan.name(), counts));
    }

    synchronized void paused(boolean isPaused) {
        events.accept(
                new Event.ConsumerPaused(
                        Event.OUTSIDE,
                        clock.nowMs(),
                        plan.name(),
                        plan.group(),
                        isPaused ? LessonConsumer.byTopic(assigned) : Map.of()));
    }

    void stopping() {
        events.accept(new Event.ConsumerStopping(Event.OUTSIDE, clock.nowMs(), plan.name()));
    }

    void stopped(Reason why, boolean crashed) {
        for (String client : List.of(plan.producerName(), plan.name())) {
            events.accept(
                    new Event.ClientStopped(Event.OUTSIDE, clock.nowMs(), client, why, crashed));
        }
    }
}
