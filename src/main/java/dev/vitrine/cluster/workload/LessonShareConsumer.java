package dev.vitrine.cluster.workload;

import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;

import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// A member of a share group (KIP-932): Kafka's own client on its own thread, with the cluster's
/// time. It acknowledges each record by itself. The [Ledger] counts those that it accepts as read.
final class LessonShareConsumer extends ReadingClient {
    /// Acknowledgements that wait for a record.
    private static final int ORDERS_MAX = 100;

    /// Each poll asks for records once. One that began just as the answer to the last one arrived
    /// would lock a second record, so a poll waits until it has one.
    private static final Duration POLL = Duration.ofDays(1);

    private static final long LOOK_MS = 100;
    private static final Duration CLOSE = Duration.ofSeconds(1);
    private static final long JOIN_MS_MAX = 5_000;

    private final ConsumerPlan plan;
    private final String run;
    private final Ledger ledger;
    private final ProgressEvents progressEvents;
    private final ConsumerHistory history;
    private final Clock clock;
    private final Consumer<Event> events;
    private final ClusterTime time;
    private final ShareConsumer<byte[], byte[]> kafka;
    private final Thread thread;

    /// Guards itself. Notified for each order, pause, stop and skip of the time.
    private final Deque<Acknowledgement> orders = new ArrayDeque<>();

    private volatile boolean stopping;
    private volatile boolean crashing;
    private volatile boolean paused;
    private volatile boolean ended;
    private int accepted;

    LessonShareConsumer(
            ConsumerPlan plan,
            Bootstrap bootstrap,
            String run,
            Ledger ledger,
            ConsumerHistory history,
            Clock clock,
            Consumer<Event> events) {
        this.plan = plan;
        this.run = run;
        this.ledger = ledger;
        this.progressEvents = new ProgressEvents(plan, ledger);
        this.history = history;
        this.clock = clock;
        this.events = events;
        this.time = new ClusterTime(clock);
        ConsumerConfig config = ClientSettings.ofConsumer(plan, bootstrap);
        // The client connects at once, and must be known as one of the app by then.
        events.accept(LessonConsumer.started(plan, clock.nowMs()));
        try {
            this.kafka = ClockedClients.shareConsumer(config, time);
        } catch (KafkaException e) {
            emitStopped(new Reason.ClientFailed(e.getClass().getSimpleName(), ""));
            throw ClientSettings.rejected("consumer", plan.name(), e);
        }
        this.thread = ClusterTime.newThread("consumer-" + plan.name(), this::run);
    }

    @Override
    public ConsumerPlan plan() {
        return plan;
    }

    @Override
    void start() {
        thread.start();
    }

    private void run() {
        Reason why = Reason.NONE;
        try {
            kafka.subscribe(plan.topics());
            while (await(() -> paused ? Long.MAX_VALUE : 0)) {
                pollOnce();
            }
        } catch (WakeupException e) {
            // It must stop.
        } catch (KafkaException | IllegalStateException | InterruptedException e) {
            why = new Reason.ClientFailed(e.getClass().getSimpleName(), "");
        }
        close();
        ended = true;
        emitStopped(why);
    }

    private void pollOnce() throws InterruptedException {
        try {
            for (ConsumerRecord<byte[], byte[]> record : kafka.poll(POLL)) {
                Acknowledgement result = process(record);
                if (result == null) {
                    return;
                }
                if (result == Acknowledgement.ACCEPT) {
                    count(record);
                }
                kafka.acknowledge(record, AcknowledgeType.valueOf(result.name()));
                // If the lock has expired meanwhile, this fails and another member gets the record.
                kafka.commitSync();
            }
        } catch (RetriableException e) {
            // The next poll tries again.
        }
    }

    /// @return null when the consumer must stop meanwhile
    private @Nullable Acknowledgement process(ConsumerRecord<byte[], byte[]> record)
            throws InterruptedException {
        if (plan.share() == ConsumerPlan.Share.MANUAL) {
            synchronized (orders) {
                return await(() -> orders.isEmpty() ? Long.MAX_VALUE : 0) ? orders.poll() : null;
            }
        }
        long endMs =
                accepted == plan.stuckAfter()
                        ? Long.MAX_VALUE
                        : clock.nowMs() + plan.processingMs();
        if (!await(() -> paused ? Long.MAX_VALUE : endMs)) {
            return null;
        }
        if (plan.failures().isFailure(record.value())) {
            return plan.failures().skipped() ? Acknowledgement.REJECT : Acknowledgement.RELEASE;
        }
        return Acknowledgement.ACCEPT;
    }

    /// The cluster's time is skipped only while this thread reads the clock.
    ///
    /// @param endMs when the wait ends, in the cluster's time
    /// @return false when the consumer must stop
    private boolean await(LongSupplier endMs) throws InterruptedException {
        synchronized (orders) {
            for (long ms = endMs.getAsLong() - clock.nowMs();
                    ms > 0 && !stopping;
                    ms = endMs.getAsLong() - clock.nowMs()) {
                orders.wait(Math.min(ms, LOOK_MS));
            }
            return !stopping;
        }
    }

    private void count(ConsumerRecord<byte[], byte[]> record) {
        accepted++;
        countRead(record, run, ledger, history);
        events.accept(progressEvents.next(clock.nowMs(), Map.of()));
    }

    /// Acknowledges the record that it holds, or else the next one that it gets.
    ///
    /// @throws WorkloadException if too many acknowledgements wait
    void acknowledge(Acknowledgement type) {
        synchronized (orders) {
            if (orders.size() >= ORDERS_MAX) {
                throw new WorkloadException(plan.name() + " has no record to " + type.word());
            }
            orders.add(type);
            orders.notifyAll();
        }
    }

    private void wake() {
        synchronized (orders) {
            orders.notifyAll();
        }
    }

    @Override
    void timeSkipped() {
        time.skipped();
        wake();
    }

    /// Kafka's share consumer cannot pause, so it stops working. A fetch that is under way still
    /// locks its records. The client does not know its partitions.
    @Override
    void setPaused(boolean now) {
        paused = now;
        Map<String, List<Integer>> topics = new TreeMap<>();
        if (now) {
            plan.topics().forEach(topic -> topics.put(topic, List.of()));
        }
        events.accept(
                new Event.ConsumerPaused(
                        Event.OUTSIDE, clock.nowMs(), plan.name(), plan.group(), topics));
        wake();
    }

    @Override
    boolean isPaused() {
        return paused && !stopping;
    }

    private void close() {
        time.leave();
        try {
            if (crashing) {
                ClockedClients.kill(kafka);
            } else {
                kafka.close(CLOSE);
            }
        } catch (KafkaException e) {
            // It could not leave its group, but it has stopped.
        }
    }

    private void emitStopped(Reason why) {
        events.accept(
                new Event.ClientStopped(Event.OUTSIDE, clock.nowMs(), plan.name(), why, crashing));
    }

    @Override
    void stop() {
        if (!crashing && !isStopped()) {
            events.accept(new Event.ConsumerStopping(Event.OUTSIDE, clock.nowMs(), plan.name()));
        }
        stopping = true;
        time.leave();
        kafka.wakeup();
        wake();
        try {
            thread.join(JOIN_MS_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    void crash() {
        crashing = true;
        stop();
    }

    @Override
    boolean isStopped() {
        return ended || !thread.isAlive();
    }
}
