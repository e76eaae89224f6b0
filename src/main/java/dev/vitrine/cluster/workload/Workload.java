package dev.vitrine.cluster.workload;

import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.cluster.workload.ledger.LedgerEntry;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.event.Event;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The lesson's clients on one cluster, and their ledger. Thread-safe.
public final class Workload implements AutoCloseable {
    /// Producers and consumers that can run at the same time.
    public static final int CLIENTS_MAX = 100;

    /// The header that marks records of the lesson's producers.
    public static final String RUN_HEADER = RecordId.RUN_HEADER;

    /// The window hides this client, see [dev.vitrine.model.projection.Projector].
    private static final String AUDIT_CLIENT_ID = "vitrine.audit";

    private static final int BASE_36 = 36;

    private final Supplier<String> bootstrap;
    private final Clock clock;
    private final Consumer<Event> events;
    private final Ledger ledger;
    private volatile boolean isRepeatable;
    private final Database database;
    private final ConsumerHistory history;
    private final Administrator administrator;
    private final HandSender hand;
    private final Users users;

    /// Identifies this run's records. The data folder may contain those of an earlier run.
    private final String run;

    private final Object auditLock = new Object();

    /// Guarded by [#auditLock], like the next field.
    private @Nullable Audit audit;

    private boolean auditsEnded;
    private final Map<String, LessonProducer> producers = new TreeMap<>();
    private final Map<String, ReadingClient> consumers = new TreeMap<>();

    /// The [ProducerPlan] or [ConsumerPlan] of the clients that started last.
    private final SequencedMap<String, Record> startedPlans = new LinkedHashMap<>();

    /// The names of the clients that [#stop] or [#crash] is still ending.
    private final Set<String> stopping = new HashSet<>();

    private final Set<String> heldRates = new HashSet<>();
    private boolean closed;

    /// @param bootstrap returns the brokers' addresses when a client starts
    /// @param clock the cluster's clock
    /// @param events receives the clients' events on their threads
    public Workload(Supplier<String> bootstrap, Clock clock, Consumer<Event> events) {
        this.bootstrap = bootstrap;
        this.clock = clock;
        this.database = new Database(clock, events);
        this.history = new ConsumerHistory(database::processed);
        this.events =
                event -> {
                    // The rows of a consumer are reported as often as its progress, and before it.
                    if (event instanceof Event.ConsumerProgressed progress) {
                        database.report(progress.client());
                    }
                    events.accept(event);
                };
        this.ledger = new Ledger(clock::nowMs);
        this.administrator = new Administrator(bootstrap, clock);
        this.users = new Users(administrator);
        this.hand = new HandSender(bootstrap, clock);
        this.run = Long.toString(clock.nowMs(), BASE_36);
    }

    /// Adds an event to those of the clients.
    public void publish(Event event) {
        events.accept(event);
    }

    public Ledger ledger() {
        return ledger;
    }

    /// What the consumers received.
    public ConsumerHistory history() {
        return history;
    }

    /// Passes all ledger entries to a reader with the engine's time, in order and one at a time, on
    /// the clients' threads. Call it before any record is sent.
    public void journal(ObjLongConsumer<LedgerEntry> reader) {
        ledger.journal(entry -> reader.accept(entry, clock.nowMs()));
        ledger.begin(run);
    }

    /// The id of a record from this run's producers; null for others.
    ///
    /// @param runHeader the value of the record's header [#RUN_HEADER]
    /// @param value the record's value, or its first bytes
    public @Nullable RecordId idOf(byte @Nullable [] runHeader, byte @Nullable [] value) {
        return RecordId.ofRun(runHeader, value, run);
    }

    /// Starts a producer. With the name of a stopped client, it continues the numbers of its
    /// records. It waits for a client with its name that is still stopping.
    ///
    /// @throws WorkloadException with one sentence when it fails
    public synchronized LessonProducer startProducer(ProducerPlan plan) {
        boolean holdsRate = heldRates.remove(plan.name());
        awaitFree(plan.name());
        LessonProducer started =
                new LessonProducer(plan, bootstrapOf(plan.login()), run, ledger, clock, events);
        producers.put(plan.name(), started);
        remember(plan.name(), plan);
        started.start(holdsRate);
        relay(plan.name());
        return started;
    }

    /// The next producer with this name sends nothing by itself until it is paused or resumed.
    public synchronized void holdRate(String producer) {
        if (!clients().contains(producer)) {
            heldRates.add(producer);
        }
    }

    /// Closes a producer and starts it with another plan, because Kafka's producer reads its
    /// settings only once. It sends its batches first. Blocks until it runs again.
    ///
    /// @throws WorkloadException when the producer is not running, or Kafka rejects the settings
    public void restartProducer(ProducerPlan plan) {
        plan.checkSettings();
        LessonProducer before = producer(plan.name());
        boolean isPaused = before.isPaused();
        stop(plan.name());
        synchronized (this) {
            awaitFree(plan.name());
            LessonProducer next =
                    new LessonProducer(plan, bootstrapOf(plan.login()), run, ledger, clock, events);
            producers.put(plan.name(), next);
            remember(plan.name(), plan);
            next.startAfter(before, isPaused);
            relay(plan.name());
        }
    }

    /// Starts a consumer. It may have the name of a stopped client, and waits for a stopping one.
    ///
    /// @throws WorkloadException with one sentence when it fails
    public synchronized ReadingClient startConsumer(ConsumerPlan plan) {
        awaitFree(plan.name());
        ReadingClient started = newConsumer(plan);
        consumers.put(plan.name(), started);
        remember(plan.name(), plan);
        started.start();
        return started;
    }

    private ReadingClient newConsumer(ConsumerPlan plan) {
        Bootstrap brokers = bootstrapOf(plan.login());
        if (plan.isStreams()) {
            return new LessonStreams(
                    plan,
                    brokers,
                    clock,
                    new StreamsReports(plan, run, ledger, history, clock, events));
        }
        return plan.isShared()
                ? new LessonShareConsumer(plan, brokers, run, ledger, history, clock, events)
                : new LessonConsumer(
                        plan, brokers, run, ledger, history, clock, events, isRepeatable);
    }

    /// Whether consumers that start from now on use [PartitionTurns], if they can.
    public void setRepeatable(boolean now) {
        isRepeatable = now;
    }

    private Bootstrap bootstrapOf(Login login) {
        return login.user().isEmpty() ? Bootstrap.of(bootstrap.get()) : users.bootstrap(login);
    }

    /// Lets a share consumer acknowledge the record that it holds, or else its next one.
    ///
    /// @throws WorkloadException when it is not running, or does not wait for actions
    public synchronized void acknowledge(String consumer, Acknowledgement type) {
        if (!(consumers.get(consumer) instanceof LessonShareConsumer member)
                || member.isStopped()
                || member.plan().share() != ConsumerPlan.Share.MANUAL) {
            throw new WorkloadException(
                    consumer + " is not a running consumer with \"share\": \"manual\"");
        }
        member.acknowledge(type);
    }

    /// Waits until an earlier client with this name has reported its end. After the new client's
    /// start, that report would mark the new client as stopped.
    private void awaitFree(String name) {
        try {
            while (stopping.contains(name)) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WorkloadException("client " + name + " is still stopping");
        }
        if (closed) {
            throw new WorkloadException("the cluster is closed");
        }
        removeEnded(producers, LessonProducer::isStopped, LessonProducer::stop);
        removeEnded(consumers, ReadingClient::isStopped, ReadingClient::stop);
        if (producers.containsKey(name) || consumers.containsKey(name)) {
            throw new WorkloadException("there is already a client " + name);
        }
        if (producers.size() + consumers.size() >= CLIENTS_MAX) {
            throw new WorkloadException("there are already " + CLIENTS_MAX + " clients");
        }
    }

    /// Removes the clients that ended by themselves.
    ///
    /// @param stop waits for the client's thread, which reports the end last
    private static <T> void removeEnded(
            Map<String, T> clients, Predicate<T> isStopped, Consumer<T> stop) {
        List<T> ended = clients.values().stream().filter(isStopped).toList();
        ended.forEach(stop);
        clients.values().removeAll(ended);
    }

    /// Requests records from a producer, to be sent at once.
    ///
    /// @throws WorkloadException when the producer is not running or has too many records to send
    public void send(String producer, int records) {
        producer(producer).send(records, LessonProducer.AS_PLANNED);
    }

    /// Requests records for one partition, to be sent at once.
    ///
    /// @param partition [LessonProducer#AS_PLANNED] for the usual partition
    /// @throws WorkloadException when the producer is not running or has too many records to send
    public void send(String producer, int records, int partition) {
        producer(producer).send(records, partition);
    }

    /// Requests records with a key or content of their own, to be sent at once.
    ///
    /// @param partition [LessonProducer#AS_PLANNED] for the usual partition
    /// @param key empty for the producer's keys
    /// @param content empty for the producer's contents
    /// @param timestamp null for the time of sending
    /// @param topic empty for that of the producer's plan
    /// @throws WorkloadException as [#send], and when the content is too long
    public void send(
            String producer,
            int records,
            int partition,
            String key,
            String content,
            @Nullable UtcTime timestamp,
            String topic) {
        producer(producer).send(records, partition, key, content, timestamp, topic);
    }

    /// Requests a tombstone for a key, to be sent at once.
    ///
    /// @throws WorkloadException as [#send]
    public void delete(String producer, String key) {
        producer(producer).delete(key);
    }

    /// Begins, commits or aborts the transaction of a producer.
    ///
    /// @throws WorkloadException when the producer is not running or not transactional, or has
    ///   already begun or ended its transaction
    public void call(String producer, TransactionCall call) {
        producer(producer).call(call);
    }

    /// The last call for a producer's transaction; null if there was none, or no such producer is
    /// running.
    public synchronized @Nullable TransactionCall lastCall(String producer) {
        LessonProducer found = producers.get(producer);
        return found == null ? null : found.lastCall();
    }

    /// @throws WorkloadException when the producer is not running
    public synchronized LessonProducer producer(String name) {
        LessonProducer found = producers.get(name);
        if (found == null) {
            throw new WorkloadException("producer " + name + " is not running");
        }
        return found;
    }

    /// Pauses a client. A consumer stops fetching and stays in its group; a producer only sends
    /// requested records.
    ///
    /// @throws WorkloadException when the client is not running
    public void pause(String client) {
        setPaused(client, true);
    }

    /// @throws WorkloadException when the client is not running
    public void resume(String client) {
        setPaused(client, false);
    }

    private synchronized void setPaused(String client, boolean paused) {
        LessonProducer producer = producers.get(client);
        ReadingClient consumer = consumers.get(client);
        if (producer != null) {
            producer.setPaused(paused);
            relay(client);
        } else if (consumer != null) {
            consumer.setPaused(paused);
        } else {
            throw new WorkloadException("client " + client + " is not running");
        }
    }

    /// Whether a client is running and paused.
    public synchronized boolean isPaused(String client) {
        LessonProducer producer = producers.get(client);
        ReadingClient consumer = consumers.get(client);
        return (producer != null && producer.isPaused())
                || (consumer != null && consumer.isPaused());
    }

    /// The running producers that send by themselves, at a rate, and are not paused.
    public synchronized List<String> sendingProducers() {
        return producers.values().stream()
                .filter(each -> each.plan().recordsPerSecond() > 0 && !each.isPaused())
                .map(each -> each.plan().name())
                .toList();
    }

    /// When a producer last got an order, in the cluster's time; 0 if never. Its own thread follows
    /// the order, so the events come a moment later.
    public synchronized long lastOrderMs() {
        return producers.values().stream().mapToLong(LessonProducer::orderedAtMs).max().orElse(0);
    }

    /// Null when no such producer is running.
    public synchronized @Nullable ProducerPlan producerPlan(String name) {
        LessonProducer found = producers.get(name);
        return found == null || found.isStopped() ? null : found.plan();
    }

    /// Null when no such consumer is running.
    public synchronized @Nullable ConsumerPlan consumerPlan(String name) {
        ReadingClient found = consumers.get(name);
        return found == null || found.isStopped() ? null : found.plan();
    }

    /// Also of a consumer that has ended lately; else null.
    public synchronized @Nullable ConsumerPlan lastConsumerPlan(String name) {
        ConsumerPlan running = consumerPlan(name);
        return running == null && startedPlans.get(name) instanceof ConsumerPlan last
                ? last
                : running;
    }

    /// Also of a producer that has ended lately; else null.
    public synchronized @Nullable ProducerPlan lastProducerPlan(String name) {
        ProducerPlan running = producerPlan(name);
        return running == null && startedPlans.get(name) instanceof ProducerPlan last
                ? last
                : running;
    }

    private void remember(String name, Record plan) {
        startedPlans.putLast(name, plan);
        if (startedPlans.size() > CLIENTS_MAX) {
            startedPlans.pollFirstEntry();
        }
    }

    /// The names of the running clients.
    public synchronized List<String> clients() {
        List<String> names = new ArrayList<>();
        producers.forEach((name, client) -> {
            if (!client.isStopped()) {
                names.add(name);
            }
        });
        consumers.forEach((name, client) -> {
            if (!client.isStopped()) {
                names.add(name);
            }
        });
        return names;
    }

    /// Stops a client normally. Blocks until it has stopped.
    ///
    /// @throws WorkloadException when the client is not running
    public void stop(String name) {
        end(name, LessonProducer::stop, ReadingClient::stop);
    }

    /// Stops a client like a crash of its process. A consumer commits nothing more and does not
    /// leave its group. A producer leaves its transaction open. Blocks until the client has
    /// stopped.
    ///
    /// @throws WorkloadException when the client is not running
    public void crash(String name) {
        end(name, LessonProducer::crash, ReadingClient::crash);
    }

    /// Takes a client that has ended off the stage.
    public void remove(String name) {
        events.accept(new Event.ClientRemoved(Event.OUTSIDE, clock.nowMs(), name));
    }

    private void end(
            String name, Consumer<LessonProducer> ofProducer, Consumer<ReadingClient> ofConsumer) {
        LessonProducer producer;
        ReadingClient consumer;
        synchronized (this) {
            producer = producers.remove(name);
            consumer = consumers.remove(name);
            if (producer == null && consumer == null) {
                throw new WorkloadException("client " + name + " is not running");
            }
            stopping.add(name);
        }
        try {
            if (producer != null) {
                ofProducer.accept(producer);
            }
            if (consumer != null) {
                ofConsumer.accept(consumer);
            }
        } finally {
            synchronized (this) {
                stopping.remove(name);
                notifyAll();
            }
        }
    }

    /// Reads a partition from its leader and updates the ledger with lost, restored and duplicate
    /// records. Newly lost records cause an [Event.RecordsLost], and restored ones an
    /// [Event.RecordsRestored].
    ///
    /// @param leaderLogEnd returns the leader's current log end offset, or -1 without a leader;
    ///   called after the list of records is fixed
    /// @return whether the partition could be read; if not, the ledger is unchanged
    public AuditResult audit(String topic, int partition, LongSupplier leaderLogEnd) {
        Ledger.Audited audited;
        synchronized (auditLock) {
            if (auditsEnded) {
                return AuditResult.UNREADABLE;
            }
            Audit reader = audit;
            if (reader == null) {
                reader = new Audit(AUDIT_CLIENT_ID, bootstrap.get(), run, ledger);
                audit = reader;
            }
            var found = reader.of(topic, partition, leaderLogEnd);
            if (found.isEmpty()) {
                return AuditResult.UNREADABLE;
            }
            audited = found.get();
        }
        emit(audited.restored(), Event.RecordsRestored::new);
        emit(audited.lost(), Event.RecordsLost::new);
        return audited.undecided() > 0 ? AuditResult.UNDECIDED : AuditResult.DECIDED;
    }

    public enum AuditResult {
        /// The partition could not be read.
        UNREADABLE,
        /// Some acknowledged records may still be committed or lost.
        UNDECIDED,
        DECIDED
    }

    private interface SeriesEvent {
        Event of(
                int node,
                long atMs,
                String client,
                String topic,
                int partition,
                long baseOffset,
                long lastOffset);
    }

    /// One event for each series of a producer's records with consecutive offsets.
    private void emit(List<RecordFate> records, SeriesEvent event) {
        int from = 0;
        while (from < records.size()) {
            RecordFate first = records.get(from);
            int to = from + 1;
            while (to < records.size()
                    && records.get(to).offset() == records.get(to - 1).offset() + 1
                    && records.get(to).id().producer().equals(first.id().producer())) {
                to++;
            }
            events.accept(
                    event.of(
                            Event.OUTSIDE,
                            clock.nowMs(),
                            first.id().producer(),
                            first.topic(),
                            first.partition(),
                            first.offset(),
                            records.get(to - 1).offset()));
            from = to;
        }
    }

    /// Lets all clients read the clock again, after time was skipped.
    public synchronized void wakeClients() {
        producers.values().forEach(LessonProducer::timeSkipped);
        consumers.values().forEach(ReadingClient::timeSkipped);
        administrator.timeSkipped();
        hand.timeSkipped();
    }

    public Database database() {
        return database;
    }

    /// Lets a client write a row to some of its tables, in one transaction.
    ///
    /// @throws WorkloadException with one sentence when it writes nothing
    public synchronized void insert(List<String> tables, String key, String value) {
        ProducerPlan.checkContent(value);
        relay(database.insert(tables, key, value, clients()));
    }

    /// A producer sends the rows of its outbox while it runs and is not paused.
    private void relay(String client) {
        LessonProducer producer = producers.get(client);
        if (producer != null && !producer.isStopped() && !producer.isPaused()) {
            database.relay(producer);
        }
    }

    public Users users() {
        return users;
    }

    public HandSender hand() {
        return hand;
    }

    public Administrator administrator() {
        return administrator;
    }

    /// Stops all clients normally: they have a moment to send, to commit and to leave their groups.
    @Override
    public void close() {
        close(LessonProducer::stop, ReadingClient::stop);
    }

    /// Stops all clients without waiting for a broker. For a cluster that is deleted next.
    public void abort() {
        close(LessonProducer::crash, ReadingClient::crash);
    }

    private void close(Consumer<LessonProducer> ofProducer, Consumer<ReadingClient> ofConsumer) {
        List<Thread> ends = new ArrayList<>();
        synchronized (this) {
            closed = true;
            for (ReadingClient each : consumers.values()) {
                ends.add(Thread.ofVirtual().start(() -> ofConsumer.accept(each)));
            }
            for (LessonProducer each : producers.values()) {
                ends.add(Thread.ofVirtual().start(() -> ofProducer.accept(each)));
            }
            consumers.clear();
            producers.clear();
        }
        try {
            for (Thread end : ends) {
                end.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        administrator.close();
        hand.close();
        synchronized (auditLock) {
            auditsEnded = true;
            if (audit != null) {
                audit.close();
                audit = null;
            }
        }
    }
}
