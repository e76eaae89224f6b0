package dev.vitrine.cluster.workload;

import dev.vitrine.cluster.workload.ConsumerPlan.Commit;
import dev.vitrine.cluster.workload.FailedRecords.ProcessingException;
import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;

import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.StaleMemberEpochException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// A consumer of the lesson: Kafka's own client on its own thread, with the cluster's time. It
/// reports each record that it reads to the [Ledger], in order.
public final class LessonConsumer extends ReadingClient {
    /// How long it waits for a topic's metadata before it checks whether it must stop.
    private static final Duration LOOK = Duration.ofSeconds(1);

    /// How long it waits before it tries again, in the cluster's time.
    private static final long AGAIN_MS = 100;

    private static final Duration CLOSE = Duration.ofSeconds(1);

    private static final Duration AT_ONCE = Duration.ofMillis(1);

    /// How long a poll waits for records, in the cluster's time. It must not be woken up without
    /// need, however slow that time is: a wakeup while Kafka's consumer prepares to rejoin its
    /// group makes it forget to revoke its partitions.
    private static final Duration POLL = Duration.ofMillis(100);

    private static final long JOIN_MS_MAX = 5_000;

    /// The `auto.offset.reset` of a consumer that stops instead of choosing a new position.
    private static final String NO_RESET = "none";

    private final ConsumerPlan plan;
    private final String run;
    private final Ledger ledger;
    private final ProgressEvents progressEvents;
    private final ConsumerHistory history;
    private final Clock clock;
    private final Consumer<Event> events;
    private final ClusterTime time;
    private final org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> kafka;
    private final Thread thread;
    private final ClientMetadataReporter metadata;
    private final FailedRecords failed;

    /// Null for a consumer that writes nothing.
    private final @Nullable PipelineOutput output;

    /// Null if it takes the records as they come.
    private final @Nullable PartitionTurns turns;

    /// Null without a worker thread.
    private final @Nullable WorkerQueue worker;

    private final Progress progress;
    private volatile boolean ended;

    /// Guards the waits of [#waitUntil]; notified when the consumer must stop, or time is skipped.
    private final Object work = new Object();

    private volatile boolean stopping;

    /// Whether it stops without a commit and without leaving its group.
    private volatile boolean crashing;

    /// Whether fetching is paused.
    private volatile boolean pausing;

    private Map<String, List<Integer>> reportedPaused = Map.of();

    /// The number of processed records.
    private int done;

    LessonConsumer(
            ConsumerPlan plan,
            Bootstrap bootstrap,
            String run,
            Ledger ledger,
            ConsumerHistory history,
            Clock clock,
            Consumer<Event> events,
            boolean isRepeatable) {
        this.plan = plan;
        this.run = run;
        this.ledger = ledger;
        this.progressEvents = new ProgressEvents(plan, ledger);
        this.history = history;
        this.clock = clock;
        this.events = events;
        this.metadata = new ClientMetadataReporter(plan.name(), clock, events);
        this.time = new ClusterTime(clock);
        this.progress = new Progress();
        this.worker =
                plan.loop() == ConsumerPlan.Loop.WORKER_THREAD
                        ? new WorkerQueue(plan.processingMs())
                        : null;
        ConsumerConfig config = ClientSettings.ofConsumer(plan, bootstrap);
        // The client connects at once. Without this event first, it would count as a client outside
        // Vitrine.
        events.accept(started(plan, clock.nowMs()));
        try {
            this.kafka = ClockedClients.consumer(config, time);
        } catch (KafkaException e) {
            Reason why = new Reason.ClientFailed(e.getClass().getSimpleName(), "");
            events.accept(new Event.ClientStopped(Event.OUTSIDE, clock.nowMs(), plan.name(), why));
            throw ClientSettings.rejected("consumer", plan.name(), e);
        }
        this.turns =
                isRepeatable && PartitionTurns.suits(plan)
                        ? new PartitionTurns(kafka, plan, clock)
                        : null;
        this.failed = new FailedRecords(plan, history, bootstrap, clock, events);
        this.output =
                plan.output().topic().isEmpty()
                        ? null
                        : new PipelineOutput(plan, bootstrap, run, ledger, clock, events);
        this.thread = ClusterTime.newThread("consumer-" + plan.name(), this::run);
    }

    @Override
    void start() {
        thread.start();
    }

    static Event started(ConsumerPlan plan, long nowMs) {
        return new Event.ClientStarted(
                Event.OUTSIDE,
                nowMs,
                plan.name(),
                Event.ClientKind.CONSUMER,
                plan.topics(),
                plan.group(),
                plan.summary());
    }

    @Override
    public ConsumerPlan plan() {
        return plan;
    }

    private void run() {
        Reason why = Reason.NONE;
        try {
            if (output != null) {
                output.start();
            }
            subscribe();
            while (!stopping) {
                pauseOrResume();
                pollOnce();
                report();
            }
        } catch (KafkaException | IllegalStateException | ProcessingException e) {
            why = reasonOf(e);
        }
        failed.close();
        if (output != null) {
            if (crashing) {
                // This thread can be faster than the one that ends it. A close would abort.
                output.crash();
            }
            output.close(why);
        }
        Report last = new Report(ledger.consumed(plan.name()), Map.of());
        close();
        emit(last);
        // Whoever hears of the end may start a consumer with the same name.
        ended = true;
        events.accept(
                new Event.ClientStopped(Event.OUTSIDE, clock.nowMs(), plan.name(), why, crashing));
    }

    /// The exception's name, as in the client's own log. After a truncation, with the offsets where
    /// the logs diverge.
    private static Reason reasonOf(RuntimeException e) {
        String detail =
                switch (e) {
                    case LogTruncationException truncated ->
                            truncated.divergentOffsets().entrySet().stream()
                                    .map(each ->
                                            each.getKey()
                                                    + " diverges at "
                                                    + each.getValue().offset())
                                    .sorted()
                                    .collect(Collectors.joining(", "));
                    case ProcessingException failed -> String.valueOf(failed.getMessage());
                    default -> "";
                };
        return new Reason.ClientFailed(e.getClass().getSimpleName(), detail);
    }

    private record Report(Ledger.Consumed totals, Map<String, List<Integer>> assignment) {}

    /// Reports the consumer's progress when it has changed, but not too often.
    private final class Progress {
        private Report reported = new Report(new Ledger.Consumed(0, 0, 0, 0, 0, 0), Map.of());
        private final ReportPause pause = new ReportPause(clock, ReportPause.PROGRESS_MS);

        void reportIfDue() {
            if (pause.isOver()) {
                report();
            }
        }

        void report() {
            Report now = new Report(ledger.consumed(plan.name()), assignment());
            if (!now.equals(reported)) {
                emit(now);
                reported = now;
                pause.begin();
            }
        }
    }

    private void report() {
        reportMetadata();
        progress.reportIfDue();
        if (output != null) {
            output.reportIfDue();
        }
    }

    private void subscribe() {
        if (!plan.group().isEmpty()) {
            kafka.subscribe(plan.topics(), new Rebalances());
            return;
        }
        List<TopicPartition> all = new ArrayList<>();
        for (String topic : plan.topics()) {
            for (PartitionInfo partition : partitionsOf(topic)) {
                all.add(new TopicPartition(topic, partition.partition()));
            }
        }
        kafka.assign(all);
        if (NO_RESET.equals(plan.settings().get(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG))) {
            // Without a group there is no committed offset to start from.
            kafka.seekToBeginning(all);
        }
    }

    private Collection<PartitionInfo> partitionsOf(String topic) {
        do {
            try {
                List<PartitionInfo> found = kafka.partitionsFor(topic, LOOK);
                if (found != null && !found.isEmpty()) {
                    return found;
                }
            } catch (RetriableException | WakeupException e) {
                // The topic may be created later.
            }
        } while (waitUntil(clock.nowMs() + AGAIN_MS));
        return List.of();
    }

    private void pollOnce() {
        try {
            ConsumerRecords<byte[], byte[]> polled =
                    turns == null || !kafka.paused().isEmpty()
                            ? kafka.poll(POLL)
                            : turns.poll(POLL);
            if (worker != null) {
                handOver(polled, worker);
                return;
            }
            boolean mayWork =
                    plan.commit() != Commit.BEFORE_PROCESSING || polled.isEmpty() || commit();
            Map<TopicPartition, Long> left = new HashMap<>();
            for (ConsumerRecord<byte[], byte[]> read : polled) {
                if (!mayWork || !process(read)) {
                    left.putIfAbsent(
                            new TopicPartition(read.topic(), read.partition()), read.offset());
                }
            }
            // Records that were not committed before processing, or not processed because of a
            // stop, are read again if the partition is still assigned.
            left.keySet().retainAll(kafka.assignment());
            left.forEach(kafka::seek);
            if (!polled.isEmpty()) {
                // The commit may be held, and the next poll does not end while time is paused.
                progress.report();
            }
            if (output != null && !polled.isEmpty() && !crashing) {
                commitResults(output, polled);
            }
            if (!mayWork) {
                waitUntil(clock.nowMs() + AGAIN_MS);
            } else if (plan.commit() == Commit.AFTER_PROCESSING && !polled.isEmpty()) {
                commit();
            }
        } catch (WakeupException e) {
            // It must pause, resume or stop.
        } catch (RetriableException e) {
            // The next poll tries again.
        } catch (UnknownMemberIdException | StaleMemberEpochException e) {
            // The group removed this member; the next poll joins again.
        }
    }

    /// Gives new records to the worker thread, and counts those that it has finished.
    private void handOver(ConsumerRecords<byte[], byte[]> polled, WorkerQueue queue) {
        long nowMs = clock.nowMs();
        polled.forEach(each -> queue.add(each, nowMs));
        while (done != plan.stuckAfter()) {
            ConsumerRecord<byte[], byte[]> finished = queue.takeFinished(nowMs);
            if (finished == null) {
                return;
            }
            countRead(finished, run, ledger, history);
            done++;
        }
    }

    /// If the transaction is aborted, the records are read and processed again.
    private void commitResults(PipelineOutput results, ConsumerRecords<byte[], byte[]> polled) {
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        for (TopicPartition partition : polled.partitions()) {
            next.put(partition, new OffsetAndMetadata(kafka.position(partition)));
        }
        if (!results.commit(next, kafka.groupMetadata())) {
            polled.partitions()
                    .forEach(each -> kafka.seek(each, polled.records(each).getFirst().offset()));
        }
    }

    /// @return false when the consumer must stop meanwhile
    private boolean fail(ConsumerRecord<byte[], byte[]> record) {
        try {
            failed.handle(record);
            return true;
        } catch (KafkaException e) {
            if (stopping) {
                return false;
            }
            throw e;
        }
    }

    /// Processes a record for the planned time.
    ///
    /// @return false when the consumer must stop meanwhile
    private boolean process(ConsumerRecord<byte[], byte[]> record) {
        boolean stuck = done == plan.stuckAfter();
        boolean takesTime = stuck || plan.processingMs() > 0;
        long fromMs = turns == null ? clock.nowMs() : turns.beganAtMs();
        if (takesTime && !waitUntil(stuck ? Long.MAX_VALUE : fromMs + plan.processingMs())) {
            return false;
        }
        if (failed.has(record)) {
            return fail(record);
        }
        if (output != null) {
            output.write(record);
        }
        countRead(record, run, ledger, history);
        done++;
        return true;
    }

    /// Waits until a time of the cluster, which may be paused. It keeps reporting, because the
    /// records of one poll may take minutes.
    ///
    /// @return false when the consumer must stop meanwhile
    private boolean waitUntil(long endMs) {
        try {
            while (true) {
                report();
                synchronized (work) {
                    // The cluster's time is never faster than real time, but it may jump forward.
                    long leftMs = endMs - clock.nowMs();
                    if (stopping) {
                        return false;
                    }
                    if (leftMs <= 0) {
                        return true;
                    }
                    work.wait(Math.min(leftMs, ClientMetadataReporter.LOOK_MS));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            stopping = true;
            return false;
        }
    }

    /// See [ClusterTime#skipped].
    @Override
    void timeSkipped() {
        time.skipped();
        failed.timeSkipped();
        if (output != null) {
            output.timeSkipped();
        }
        synchronized (work) {
            work.notifyAll();
        }
    }

    /// Commits the current positions.
    ///
    /// @return false when it failed; the next commit includes these positions
    private boolean commit() {
        if (plan.group().isEmpty()) {
            return true;
        }
        while (!crashing) {
            try {
                Map<TopicPartition, OffsetAndMetadata> own =
                        turns == null ? Map.of() : turns.processed();
                if (stopping) {
                    giveBack();
                    kafka.commitSync(CLOSE);
                } else if (!own.isEmpty()) {
                    kafka.commitSync(own);
                } else {
                    kafka.commitSync();
                }
                return true;
            } catch (CommitFailedException
                    | RebalanceInProgressException
                    | UnknownMemberIdException
                    | StaleMemberEpochException
                    | RetriableException e) {
                if (e instanceof CommitFailedException
                        && plan.loop() == ConsumerPlan.Loop.NO_CATCH) {
                    throw e;
                }
                // There is no response, or the group removed this member. The next poll joins
                // again.
                return false;
            } catch (WakeupException e) {
                if (!stopping) {
                    return false;
                }
                // It must stop, and has one second for this commit.
            }
        }
        return false;
    }

    private void giveBack() {
        if (turns != null) {
            turns.giveBack();
        }
    }

    private Map<String, List<Integer>> assignment() {
        return byTopic(kafka.assignment());
    }

    static Map<String, List<Integer>> byTopic(Collection<TopicPartition> ids) {
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        for (TopicPartition id : ids) {
            byTopic.computeIfAbsent(id.topic(), _ -> new ArrayList<>()).add(id.partition());
        }
        byTopic.values().forEach(partitions -> partitions.sort(null));
        return byTopic;
    }

    // ---- what it goes by -----------------------------------------------------------------------

    /// Reports assigned and revoked partitions, which the consumer knows before the coordinator's
    /// next event. Called during a poll.
    private final class Rebalances implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            emit(Event.RebalanceStep.REVOKED, partitions);
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            emit(Event.RebalanceStep.LOST, partitions);
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            emit(Event.RebalanceStep.ASSIGNED, partitions);
            // Otherwise the poll that has brought them would also fetch them.
            if (pausing) {
                kafka.pause(partitions);
            }
        }

        private void emit(Event.RebalanceStep step, Collection<TopicPartition> partitions) {
            giveBack();
            // Kafka forgets the paused state of revoked partitions.
            reportedPaused = Map.of();
            if (!partitions.isEmpty() && !crashing) {
                ConsumerGroupMetadata group = kafka.groupMetadata();
                events.accept(
                        new Event.ConsumerRebalanced(
                                Event.OUTSIDE,
                                clock.nowMs(),
                                plan.name(),
                                plan.group(),
                                group.memberId(),
                                group.generationId(),
                                step,
                                byTopic(partitions)));
            }
        }
    }

    /// Reports the consumer's assignment and the leaders that it knows.
    private void reportMetadata() {
        if (!metadata.isDue()) {
            return;
        }
        metadata.markChecked();
        Map<String, List<Integer>> assigned = assignment();
        Map<String, List<Integer>> leaders = new TreeMap<>();
        for (String topic : assigned.keySet()) {
            try {
                // The metadata contains all assigned topics, so this does not wait.
                leaders.put(
                        topic, ClientMetadataReporter.leaders(kafka.partitionsFor(topic, AT_ONCE)));
            } catch (RetriableException e) {
                // The topic has just been deleted.
            } catch (WakeupException e) {
                // It must pause, resume or stop; the caller checks that next.
            }
        }
        if (plan.group().isEmpty()) {
            metadata.emit(leaders, assigned, "", -1);
        } else {
            ConsumerGroupMetadata group = kafka.groupMetadata();
            metadata.emit(leaders, assigned, group.memberId(), group.generationId());
        }
    }

    // ---- pausing -------------------------------------------------------------------------------

    /// Pauses or resumes fetching. The consumer stays in its group. It reports the change at once,
    /// even while time is paused.
    @Override
    void setPaused(boolean paused) {
        pausing = paused;
        kafka.wakeup();
    }

    @Override
    boolean isPaused() {
        return pausing && !stopping;
    }

    private void pauseOrResume() {
        if (pausing || (worker != null && worker.isFull())) {
            giveBack();
            kafka.pause(kafka.assignment());
        } else {
            kafka.resume(kafka.paused());
        }
        Map<String, List<Integer>> paused = byTopic(kafka.paused());
        if (!paused.equals(reportedPaused)) {
            reportedPaused = paused;
            events.accept(
                    new Event.ConsumerPaused(
                            Event.OUTSIDE, clock.nowMs(), plan.name(), plan.group(), paused));
        }
    }

    private void close() {
        time.leave();
        try {
            if (crashing) {
                ClockedClients.kill(kafka);
            } else {
                kafka.close(CloseOptions.timeout(CLOSE));
            }
        } catch (KafkaException e) {
            // The last commit or the leave request failed, but the consumer has stopped.
        }
    }

    private void emit(Report reported) {
        events.accept(progressEvents.next(clock.nowMs(), reported.assignment()));
    }

    /// Stops the consumer. It has one second to commit and to leave its group. Blocks until it has
    /// stopped.
    @Override
    void stop() {
        if (!crashing && !isStopped()) {
            events.accept(new Event.ConsumerStopping(Event.OUTSIDE, clock.nowMs(), plan.name()));
        }
        synchronized (work) {
            stopping = true;
            work.notifyAll();
        }
        time.leave();
        kafka.wakeup();
        // It may wait until a record is stored there.
        failed.close();
        if (output != null && crashing) {
            output.crash();
        }
        try {
            thread.join(JOIN_MS_MAX);
            if (output != null && thread.isAlive()) {
                output.crash();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Stops the consumer like a crash of its process. Blocks until it has stopped.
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
