package dev.vitrine.model.projection.account;

import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The client libraries, with their names for settings and calls.
///
/// Each constant lists pairs of the form `usual>own`. The second name is empty if the library lacks
/// the setting or call. Names that do not differ are not listed.
public enum Library {
    /// A library that Vitrine does not know.
    OTHER(""),
    JAVA("commit()>commitSync() partitioner>partitioner.class"),
    LIBRDKAFKA(
            """
            fetch.max.wait.ms>fetch.wait.max.ms delivery.timeout.ms>message.timeout.ms
            metadata.max.age.ms>topic.metadata.refresh.interval.ms send()>produce()
            """),
    KAFKA_PYTHON("group.protocol>"),
    /// The versions of kafka-python that do not send their software name.
    OLD_KAFKA_PYTHON(
            """
            group.protocol> group.instance.id> client.rack> isolation.level> enable.idempotence>
            delivery.timeout.ms> transactional.id> transaction.timeout.ms>
            """),
    AIOKAFKA(
            """
            group.protocol> delivery.timeout.ms> batch.size>max_batch_size poll()>getmany()
            close()>stop()
            """),
    KAFKAJS(
            """
            session.timeout.ms>sessionTimeout max.poll.interval.ms>rebalanceTimeout
            group.id>groupId group.instance.id> group.protocol> isolation.level>readUncommitted
            enable.auto.commit>autoCommit auto.offset.reset>fromBeginning
            auto.offset.reset=earliest>fromBeginning=true
            auto.offset.reset=latest>fromBeginning=false fetch.min.bytes>minBytes
            fetch.max.wait.ms>maxWaitTimeInMs max.partition.fetch.bytes>maxBytesPerPartition
            request.timeout.ms>timeout transactional.id>transactionalId
            transaction.timeout.ms>transactionTimeout enable.idempotence>idempotent
            partition.assignment.strategy>partitionAssigners client.rack>rackId
            compression.type>compression partitioner>createPartitioner
            metadata.max.age.ms>metadataMaxAge linger.ms>send() batch.size>send()
            delivery.timeout.ms>retry flush()> assign()> poll()>eachMessage close()>disconnect()
            commit()>commitOffsets()
            """),
    PLATFORMATIC(
            """
            session.timeout.ms>sessionTimeout max.poll.interval.ms>rebalanceTimeout
            group.id>groupId group.instance.id>groupInstanceId group.protocol>groupProtocol
            isolation.level>isolationLevel enable.auto.commit>autocommit
            auto.offset.reset>fallbackMode auto.offset.reset=earliest>mode=earliest
            auto.offset.reset=latest>mode=latest fetch.min.bytes>minBytes
            fetch.max.wait.ms>maxWaitTime max.partition.fetch.bytes>maxBytesPerPartition
            request.timeout.ms>timeout transactional.id>transactionalId
            transaction.timeout.ms>timeout enable.idempotence>idempotent
            partition.assignment.strategy>protocols client.rack> compression.type>compression
            metadata.max.age.ms>metadataMaxAge linger.ms>send() batch.size>send()
            delivery.timeout.ms>retries flush()> assign()> seek()> subscribe()>consume()
            poll()>consume()
            """);

    static final String POLL_INTERVAL = "max.poll.interval.ms";

    @SuppressWarnings("ImmutableEnumChecker") // Only the constructor changes it.
    private final Map<String, String> spellings = new TreeMap<>();

    Library(String pairs) {
        Stream.of(pairs.split("\\s+", -1))
                .map(each -> each.split(">", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> spellings.put(pair[0], pair[1]));
    }

    /// Detects a client's library. kafkajs, aiokafka and older versions of kafka-python send no
    /// software name, so their default client ids and kafkajs's assignor identify them.
    public static Library of(ClientAccount account) {
        String name = account.software().isEmpty() ? account.name() : account.software();
        if (name.startsWith("apache-kafka-java")) {
            return JAVA;
        }
        if (name.contains("rdkafka") || name.startsWith("confluent-kafka")) {
            return LIBRDKAFKA;
        }
        if (name.startsWith("kafka-python")) {
            return account.software().isEmpty() ? OLD_KAFKA_PYTHON : KAFKA_PYTHON;
        }
        if (name.startsWith("aiokafka")) {
            return AIOKAFKA;
        }
        if (name.startsWith("kafkajs")
                || account.values("partition.assignment.strategy").contains("RoundRobinAssigner")) {
            return KAFKAJS;
        }
        return name.contains("platformatic") ? PLATFORMATIC : OTHER;
    }

    /// Detects the library of a named client. A client without a software name gets the library of
    /// any other such client with the same client id.
    public static Library of(Snapshot now, String client) {
        ClientAccount own = now.usage().accounts().all().get(client);
        if (own != null && !own.software().isEmpty()) {
            return of(own);
        }
        String id = NumberedName.clientIdOf(client);
        return now.usage().accounts().all().values().stream()
                .filter(each ->
                        each.software().isEmpty()
                                && NumberedName.clientIdOf(each.name()).equals(id))
                .map(Library::of)
                .filter(each -> each != OTHER)
                .findFirst()
                .orElse(OTHER);
    }

    /// Translates a name into this library's spelling.
    ///
    /// @param name the usual name of a client's setting or call, or a setting with its value
    /// @return empty if the library has no such setting or call
    public String spell(String name) {
        boolean isPython = this == KAFKA_PYTHON || this == OLD_KAFKA_PYTHON || this == AIOKAFKA;
        return spellings.getOrDefault(name, isPython ? name.replace('.', '_') : name);
    }

    /// The names that this library has for some settings and calls.
    public List<String> spell(List<String> names) {
        return names.stream().map(this::spell).filter(each -> !each.isEmpty()).distinct().toList();
    }

    /// The setting for how long a rebalance waits for a member.
    public String rebalanceTimeout() {
        return this == AIOKAFKA ? "rebalance_timeout_ms" : spell(POLL_INTERVAL);
    }
}
