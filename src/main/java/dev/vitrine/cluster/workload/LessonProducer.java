package dev.vitrine.cluster.workload;

import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.LingeringBatch;
import dev.vitrine.engine.event.Event.PendingRecords;
import dev.vitrine.engine.event.InjectedErrors;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.support.failure.Failures;

import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/// A producer of the lesson: Kafka's own client on its own thread, with the cluster's time. It
/// numbers its records, sends them on request or at a rate, and reports the result of each to the
/// [Ledger].
public final class LessonProducer {
    /// Records that can be requested at once.
    public static final int SEND_MAX = 100_000;

    /// The plan, the record's key or Kafka's partitioner chooses the partition.
    public static final int AS_PLANNED = -1;

    /// Pending records. At this limit the producer waits. Records that its rate would have sent
    /// meanwhile are skipped.
    public static final int PENDING_MAX = 10_000;

    /// Bytes of pending records: half of the buffer of Kafka's producer. Waiting for space in that
    /// buffer would use real time.
    private static final int PENDING_BYTES_MAX = 16 * 1024 * 1024;

    /// How often the rate is checked.
    private static final long LOOK_MS = 20;

    /// How long a stopping producer waits for pending records. The others fail.
    private static final long STOP_MS_MAX = 1_000;

    /// How long a call of Kafka's producer may take when it is stopped.
    private static final long JOIN_MS_MAX = 5_000;

    private static final int KEYS_SHOWN = 3;
    private static final double MS_PER_SECOND = 1_000;

    private final ProducerPlan plan;
    private final Ledger ledger;
    private final Clock clock;
    private final Consumer<Event> events;
    private final byte[] run;
    private final int pendingMax;
    private final ClusterTime time;
    private final Producer<String, byte[]> kafka;
    private final Thread thread;
    private final Object lock = new Object();
    private final ClientMetadataReporter belief;
    private final ProducerTransactions transactions;
    private final ProducerBatches batches;
    private final BatchHold hold;
    private final NewestRecords newest = new NewestRecords();
    private volatile boolean crashing;

    /// Whether its metadata contains the topic. Asking for it earlier would block.
    private volatile boolean knowsTopic;

    private volatile long orderedAtMs;

    /// Requested records that are not sent yet; guarded by [#lock], like all fields below.
    private long owed;

    /// The requests in order. Each has at least one record, so there are at most [#SEND_MAX].
    private final Deque<Order> orders = new ArrayDeque<>();

    /// Whether the rate is paused.
    private boolean paused;

    /// Whether the rate waits for the first call of [#setPaused].
    private boolean isRateHeld;

    /// When the rate started, and how many records it has sent since then.
    private long ratedFromMs;

    private long ratedSent;
    private boolean stopping;
    private boolean stopped;

    /// The last call for a transaction; null before the first.
    private @Nullable TransactionCall lastCall;

    /// How many records have used the keys and contents of the plan. Only used on the producer's
    /// own thread.
    private long planned;

    /// Whether the last report said that it is paused. Only used on that thread, too.
    private boolean isReportedPaused;

    LessonProducer(
            ProducerPlan plan,
            Bootstrap bootstrap,
            String run,
            Ledger ledger,
            Clock clock,
            Consumer<Event> events) {
        this.plan = plan;
        this.ledger = ledger;
        this.clock = clock;
        this.events = events;
        this.belief = new ClientMetadataReporter(plan.name(), clock, events);
        this.run = run.getBytes(StandardCharsets.UTF_8);
        this.ratedFromMs = clock.nowMs();
        // A slow producer begins with a record, and not with seconds in which nothing happens.
        this.ratedSent = plan.recordsPerSecond() < 1 ? -1 : 0;
        this.pendingMax =
                Math.min(PENDING_MAX, PENDING_BYTES_MAX / Math.max(1, plan.recordBytes()));
        this.time = new ClusterTime(clock);
        ProducerConfig config = ClientSettings.ofProducer(plan, bootstrap);
        // The client connects at once. Without this event first, it would count as a client outside
        // Vitrine.
        events.accept(started(plan, clock.nowMs()));
        try {
            this.kafka = ClockedClients.producer(config, time);
        } catch (KafkaException e) {
            Reason why = new Reason.ClientFailed(e.getClass().getSimpleName(), "");
            events.accept(new Event.ClientStopped(Event.OUTSIDE, clock.nowMs(), plan.name(), why));
            throw ClientSettings.rejected("producer", plan.name(), e);
        }
        this.batches = new ProducerBatches(kafka, plan.topic());
        this.hold = new BatchHold(kafka);
        this.transactions = new ProducerTransactions(plan, kafka, ledger, this::wake);
        this.thread = ClusterTime.newThread("producer-" + plan.name(), this::run);
    }

    /// @param holdsRate whether it sends nothing by itself until it is paused or resumed
    void start(boolean holdsRate) {
        synchronized (lock) {
            isRateHeld = holdsRate;
        }
        thread.start();
    }

    /// Starts in the place of a stopped producer: with its next key and content, and its totals.
    void startAfter(LessonProducer stoppedOne, boolean isPaused) {
        planned = stoppedOne.planned;
        setPaused(isPaused);
        emit(ledger.produced(plan.name()), List.of());
        start(false);
    }

    static Event started(ProducerPlan plan, long nowMs) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("acks", plan.acks());
        if (plan.recordsPerSecond() > 0) {
            settings.put(
                    "rate",
                    String.format(Locale.ROOT, "%s rec/s", inShort(plan.recordsPerSecond())));
        }
        if (!plan.keys().isEmpty()) {
            settings.put("keys", inShort(plan.keys()));
        }
        if (plan.recordBytes() > 0) {
            settings.put("bytes", Integer.toString(plan.recordBytes()));
        }
        settings.put("idempotence", plan.idempotent() ? "on" : "off");
        if (plan.isTransactional()) {
            settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, plan.transactionalId());
        }
        BatchSettings.NAMES.stream()
                .filter(plan.settings()::containsKey)
                .forEach(name -> settings.put(name, plan.settings().get(name)));
        String first = plan.settings().get(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG);
        if (first != null) {
            settings.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, first);
        }
        return new Event.ClientStarted(
                Event.OUTSIDE,
                nowMs,
                plan.name(),
                Event.ClientKind.PRODUCER,
                plan.topic(),
                "",
                settings);
    }

    private static String inShort(List<String> keys) {
        return keys.size() <= KEYS_SHOWN
                ? String.join(", ", keys)
                : String.join(", ", keys.subList(0, KEYS_SHOWN)) + " … (" + keys.size() + ")";
    }

    private static String inShort(double rate) {
        return rate == Math.rint(rate) ? Long.toString((long) rate) : Double.toString(rate);
    }

    public ProducerPlan plan() {
        return plan;
    }

    /// @param key empty for those of the plan
    /// @param content empty for those of the plan
    /// @param call null for records
    /// @param timestamp null for the time of sending
    /// @param topic empty for that of the producer's plan
    /// @param whenStored runs when Kafka has stored a record of it
    private record Order(
            long records,
            int partition,
            String key,
            String content,
            boolean isTombstone,
            @Nullable TransactionCall call,
            @Nullable UtcTime timestamp,
            String topic,
            Runnable whenStored) {
        static final Order NONE = asPlanned(0, "", /* isTombstone= */ false, /* call= */ null);

        static Order ofTombstone(String key) {
            return asPlanned(1, key, /* isTombstone= */ true, /* call= */ null);
        }

        static Order ofCall(TransactionCall call) {
            return asPlanned(1, "", /* isTombstone= */ false, call);
        }

        private static Order asPlanned(
                long records, String key, boolean isTombstone, @Nullable TransactionCall call) {
            return new Order(
                    records,
                    AS_PLANNED,
                    key,
                    /* content= */ "",
                    isTombstone,
                    call,
                    /* timestamp= */ null,
                    /* topic= */ "",
                    () -> {});
        }

        Order rest() {
            return new Order(
                    records - 1,
                    partition,
                    key,
                    content,
                    isTombstone,
                    call,
                    timestamp,
                    topic,
                    whenStored);
        }
    }

    /// Requests records to be sent at once. The ledger has their results.
    ///
    /// @param partition [#AS_PLANNED] for the usual partition
    /// @throws WorkloadException when the producer was stopped, or has more than [#SEND_MAX]
    ///   records to send
    public void send(int records, int partition) {
        send(records, partition, "", "", null, "");
    }

    /// Requests records with a key or content of their own.
    ///
    /// @param key empty for the keys of the plan
    /// @param content empty for the contents of the plan
    /// @param timestamp null for the time of sending
    /// @param topic empty for that of the producer's plan
    /// @throws WorkloadException as [#send], and when the content is too long
    void send(
            int records,
            int partition,
            String key,
            String content,
            @Nullable UtcTime timestamp,
            String topic) {
        ProducerPlan.checkContent(content);
        order(new Order(records, partition, key, content, false, null, timestamp, topic, () -> {}));
    }

    /// Requests one record, and tells when Kafka has stored it. A stopped producer ignores it.
    void send(String key, String content, Runnable whenStored) {
        synchronized (lock) {
            if (!stopping) {
                order(new Order(1, AS_PLANNED, key, content, false, null, null, "", whenStored));
            }
        }
    }

    /// Requests a tombstone to be sent at once: a record without a value that deletes its key.
    ///
    /// @throws WorkloadException as [#send]
    public void delete(String key) {
        order(Order.ofTombstone(key));
    }

    /// Begins, commits or aborts a transaction after the records that were requested before.
    /// Records that are requested while no transaction is open get one of their own.
    ///
    /// @throws WorkloadException when the producer was stopped, has no `transactional.id`, or has
    ///   already begun or ended its transaction
    void call(TransactionCall call) {
        synchronized (lock) {
            if (!plan.isTransactional()) {
                throw new WorkloadException("producer " + plan.name() + " has no transactional.id");
            }
            boolean isOpen = lastCall == TransactionCall.BEGIN;
            if (isOpen == (call == TransactionCall.BEGIN)) {
                throw new WorkloadException(
                        "producer "
                                + plan.name()
                                + (isOpen
                                        ? " has already begun a transaction"
                                        : " has no open transaction"));
            }
            order(Order.ofCall(call));
            lastCall = call;
        }
    }

    /// Null before the first.
    @Nullable TransactionCall lastCall() {
        synchronized (lock) {
            return lastCall;
        }
    }

    /// See [ClusterTime#skipped].
    void timeSkipped() {
        time.skipped();
        wake();
    }

    private void wake() {
        synchronized (lock) {
            lock.notifyAll();
        }
    }

    private void order(Order order) {
        long records = order.records();
        synchronized (lock) {
            if (stopping) {
                throw new WorkloadException("producer " + plan.name() + " was stopped");
            }
            if (records < 1 || owed + records > SEND_MAX) {
                throw new WorkloadException(
                        "a producer can send 1 to " + SEND_MAX + " records at a time");
            }
            owed += records;
            orders.add(order);
            orderedAtMs = clock.nowMs();
            lock.notifyAll();
        }
    }

    /// When it was last asked to send or to make a call, in the cluster's time; 0 if never.
    long orderedAtMs() {
        return orderedAtMs;
    }

    /// Pauses or resumes the rate. Requested records are still sent.
    void setPaused(boolean now) {
        synchronized (lock) {
            paused = now;
            isRateHeld = false;
            ratedFromMs = clock.nowMs();
            ratedSent = 0;
            lock.notifyAll();
        }
    }

    boolean isPaused() {
        synchronized (lock) {
            return paused && !stopping;
        }
    }

    private void run() {
        Ledger.Produced reported = ledger.produced(plan.name());
        ReportPause pause = new ReportPause(clock, ReportPause.PROGRESS_MS);
        List<LingeringBatch> lingering = List.of();
        Reason why = Reason.NONE;
        transactions.start();
        try {
            while (true) {
                long due = awaitDue(reported, !lingering.isEmpty(), pause);
                if (due < 0) {
                    break;
                }
                try {
                    send(due);
                } finally {
                    hold.release();
                }
                reportMetadata();
                Ledger.Produced now = ledger.produced(plan.name());
                boolean hasProgressed = !now.equals(reported) || isPaused() != isReportedPaused;
                if ((hasProgressed || !lingering.isEmpty()) && pause.isOver()) {
                    List<LingeringBatch> next = batches.lingering(clock.nowMs());
                    if (hasProgressed || !next.equals(lingering)) {
                        emit(now, next);
                    }
                    if (hasProgressed) {
                        pause.begin();
                    }
                    reported = now;
                    lingering = next;
                }
            }
        } catch (InterruptedException | KafkaException | IllegalStateException e) {
            if (!crashing) {
                why = new Reason.ClientFailed(e.getClass().getSimpleName(), "");
            }
        }
        transactions.close();
        close(crashing ? Duration.ZERO : Duration.ofMillis(STOP_MS_MAX));
        emit(ledger.produced(plan.name()), List.of());
        synchronized (lock) {
            stopping = true;
            stopped = true;
            lock.notifyAll();
        }
        events.accept(
                new Event.ClientStopped(Event.OUTSIDE, clock.nowMs(), plan.name(), why, crashing));
    }

    /// Waits for something to send or to report.
    ///
    /// @param lingers whether a batch waits. Nothing tells when it leaves, so the wait is short
    /// @return how many records to send now; -1 when it must stop
    private long awaitDue(Ledger.Produced reported, boolean lingers, ReportPause pause)
            throws InterruptedException {
        synchronized (lock) {
            while (true) {
                if (stopping) {
                    return -1;
                }
                Ledger.Produced now = ledger.produced(plan.name());
                long room = transactions.isBusy() ? 0 : Math.max(0, pendingMax - now.pending());
                long rated = ratedDue(room);
                long asked = Math.min(owed, room - rated);
                if (rated + asked > 0) {
                    owed -= asked;
                    return rated + asked;
                }
                if (knowsTopic && belief.isDue()) {
                    return 0;
                }
                long waitMs =
                        isRated() || owed > 0 || lingers
                                ? LOOK_MS
                                : knowsTopic ? ClientMetadataReporter.LOOK_MS : 0;
                if (!now.equals(reported) || paused != isReportedPaused) {
                    waitMs = pause.leftMs();
                    if (waitMs == 0) {
                        return 0;
                    }
                }
                lock.wait(waitMs);
                if (lingers) {
                    return 0;
                }
            }
        }
    }

    private boolean isRated() {
        return plan.recordsPerSecond() > 0 && !paused && !isRateHeld;
    }

    private long ratedDue(long room) {
        if (!isRated()) {
            return 0;
        }
        long nowMs = clock.nowMs();
        double elapsedSeconds = (nowMs - ratedFromMs) / MS_PER_SECOND;
        long due = (long) (elapsedSeconds * plan.recordsPerSecond()) - ratedSent;
        if (due > room) {
            ratedFromMs = nowMs;
            ratedSent = 0;
            return room;
        }
        ratedSent += Math.max(0, due);
        return Math.max(0, due);
    }

    /// Sends records, up to the next call that the coordinator has to answer.
    private void send(long due) {
        for (long left = due; left > 0; left--) {
            TransactionCall call = transactions.hasOwn() ? null : nextCall();
            if (call != null) {
                transactions.execute(call);
            } else if (isCallNext()) {
                // It comes after the records that were requested before it.
                transactions.commitOwn();
                postpone(left);
                return;
            } else {
                transactions.beginOwn();
                sendOne();
            }
            if (transactions.isBusy()) {
                postpone(left - 1);
                return;
            }
        }
        transactions.commitOwn();
    }

    private boolean isCallNext() {
        synchronized (lock) {
            Order next = orders.peek();
            return next != null && next.call() != null;
        }
    }

    /// Null if the next order is for records.
    private @Nullable TransactionCall nextCall() {
        return isCallNext() ? nextOrder().call() : null;
    }

    private void postpone(long records) {
        synchronized (lock) {
            owed += records;
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback gets the failure.
    private void sendOne() {
        Order order = nextOrder();
        String topic = order.topic().isEmpty() ? plan.topic() : order.topic();
        int to =
                order.partition() == AS_PLANNED && topic.equals(plan.topic())
                        ? plan.partition()
                        : order.partition();
        Integer partition = to < 0 ? null : Integer.valueOf(to);
        String key = order.key().isEmpty() ? inTurn(plan.keys()) : order.key();
        String content = order.content().isEmpty() ? inTurn(plan.values()) : order.content();
        if (order.key().isEmpty() || (order.content().isEmpty() && !order.isTombstone())) {
            planned++;
        }
        RecordId id = ledger.sending(plan.name(), topic, key);
        newest.add(id, key, content);
        byte[] value =
                order.isTombstone()
                        ? null
                        : id.value(
                                content == null ? "" : content, plan.recordBytes(), plan.filling());
        UtcTime timestamp = order.timestamp();
        long dateMs = timestamp == null ? clock.dateMs() : timestamp.epochMs();
        ProducerRecord<String, byte[]> sent =
                new ProducerRecord<>(topic, partition, dateMs, key, value);
        sent.headers().add(RecordId.RUN_HEADER, run);
        if (value == null) {
            sent.headers().add(RecordId.ID_HEADER, id.value("", 0));
        }
        long sentAtMs = clock.nowMs();
        if (!ClockedClients.knows(kafka, topic)) {
            // The next call blocks, and nothing can be reported until it returns.
            List<PendingRecords> piles = new ArrayList<>(batches.pending());
            piles.add(new PendingRecords(topic, PendingRecords.UNKNOWN, 1, sentAtMs));
            emit(ledger.produced(plan.name()), List.of(), piles);
        }
        boolean hasNext = order.records() > 1;
        hold.before(sent, hasNext);
        try {
            kafka.send(
                    sent,
                    (metadata, failure) -> {
                        if (failure == null) {
                            order.whenStored().run();
                        }
                        completed(id, sentAtMs, metadata, failure);
                    });
        } catch (IllegalStateException | KafkaException e) {
            ledger.failed(id, nameOf(e));
        }
        if (!hasNext) {
            hold.release();
        }
    }

    private Order nextOrder() {
        synchronized (lock) {
            Order order = orders.poll();
            if (order == null) {
                return Order.NONE;
            }
            if (order.records() > 1) {
                orders.push(order.rest());
            }
            return order;
        }
    }

    /// Reports the leaders that the producer knows for its topic.
    private void reportMetadata() {
        if (!knowsTopic || !belief.isDue()) {
            return;
        }
        belief.markChecked();
        // A producer that reaches no broker forgets its topics. Asking would block the next send.
        if (!ClockedClients.knows(kafka, plan.topic())) {
            return;
        }
        try {
            belief.emit(
                    Map.of(
                            plan.topic(),
                            ClientMetadataReporter.leaders(kafka.partitionsFor(plan.topic()))),
                    Map.of(),
                    "",
                    -1);
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            // The topic was deleted; this call has waited for it like a send.
            knowsTopic = false;
        }
    }

    /// Null if the plan has none.
    private @Nullable String inTurn(List<String> texts) {
        return texts.isEmpty() ? null : texts.get((int) (planned % texts.size()));
    }

    private void completed(
            RecordId id, long sentAtMs, RecordMetadata metadata, @Nullable Exception failure) {
        if (failure == null) {
            knowsTopic = true;
            batches.acknowledgedAfter(clock.nowMs() - sentAtMs);
            ledger.acknowledged(
                    id, metadata.partition(), metadata.hasOffset() ? metadata.offset() : -1);
        } else {
            ledger.failed(id, nameOf(failure));
        }
        synchronized (lock) {
            lock.notifyAll();
        }
    }

    /// Kafka's name of an error, such as `REQUEST_TIMED_OUT`; otherwise the exception's message. A
    /// codec that cannot be loaded is also reported.
    static String nameOf(Exception failure) {
        Errors error = Errors.forException(failure);
        if (error != Errors.UNKNOWN_SERVER_ERROR || failure instanceof UnknownServerException) {
            return InjectedErrors.name(
                            error.name(), InjectedErrors.MESSAGE.equals(failure.getMessage()))
                    .toString();
        }
        String text = failure.getMessage();
        return Failures.reportIfLibrary(failure)
                .orElse(text == null ? failure.getClass().getSimpleName() : text);
    }

    private void emit(Ledger.Produced totals, List<LingeringBatch> lingering) {
        emit(totals, lingering, batches.pending());
    }

    private void emit(
            Ledger.Produced totals, List<LingeringBatch> lingering, List<PendingRecords> piles) {
        isReportedPaused = isPaused();
        events.accept(
                new Event.ProducerProgressed(
                        Event.OUTSIDE,
                        clock.nowMs(),
                        plan.name(),
                        totals.sent(),
                        totals.acknowledged(),
                        totals.failed(),
                        totals.pending(),
                        newest.take(),
                        lingering,
                        batches.waitMs(),
                        List.copyOf(piles),
                        isReportedPaused));
    }

    /// Stops the producer. Pending records have one second; then they fail. Blocks until it has
    /// stopped.
    void stop() {
        synchronized (lock) {
            stopping = true;
            lock.notifyAll();
        }
        time.leave();
        try {
            thread.join(STOP_MS_MAX + LOOK_MS);
            if (thread.isAlive()) {
                // It may be blocked in a send that waits for metadata; closing ends that.
                close(Duration.ZERO);
                thread.join(JOIN_MS_MAX);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            close(Duration.ZERO);
        }
    }

    /// Stops the producer like a crash of its process: it sends nothing more, and its transaction
    /// stays open. Blocks until it has stopped.
    void crash() {
        crashing = true;
        transactions.close();
        close(Duration.ZERO);
        stop();
    }

    private void close(Duration grace) {
        ClockedClients.close(kafka, time, grace);
    }

    boolean isStopped() {
        synchronized (lock) {
            return stopped;
        }
    }
}
