package dev.vitrine.model.projection.account;

import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// How a client's library spells settings and calls. Only those that differ from Java's are listed.
public enum Library {
    /// Also for each library that Vitrine does not know.
    JAVA(""),
    LIBRDKAFKA(
            "fetch.max.wait.ms=fetch.wait.max.ms delivery.timeout.ms=message.timeout.ms"
                    + " send()=produce()"),
    /// It has an underscore for each dot.
    KAFKA_PYTHON(""),
    KAFKAJS(
            "session.timeout.ms=sessionTimeout max.poll.interval.ms=rebalanceTimeout"
                + " group.id=groupId isolation.level=readUncommitted enable.auto.commit=autoCommit"
                + " auto.offset.reset=fromBeginning fetch.min.bytes=minBytes"
                + " fetch.max.wait.ms=maxWaitTimeInMs"
                + " max.partition.fetch.bytes=maxBytesPerPartition request.timeout.ms=timeout"
                + " transactional.id=transactionalId transaction.timeout.ms=transactionTimeout"
                + " enable.idempotence=idempotent partition.assignment.strategy=partitionAssigners"
                + " client.rack=rackId compression.type=compression flush()=send() linger.ms=send()"
                + " batch.size=send() delivery.timeout.ms=retry poll()=eachMessage"
                + " close()=disconnect() commit()=commitOffsets()"),
    PLATFORMATIC(
            "session.timeout.ms=sessionTimeout max.poll.interval.ms=rebalanceTimeout"
                + " group.id=groupId isolation.level=isolationLevel enable.auto.commit=autocommit"
                + " auto.offset.reset=fallbackMode fetch.min.bytes=minBytes"
                + " fetch.max.wait.ms=maxWaitTime max.partition.fetch.bytes=maxBytes"
                + " request.timeout.ms=timeout transactional.id=transactionalId"
                + " enable.idempotence=idempotent partition.assignment.strategy=protocols"
                + " compression.type=compression flush()=send() linger.ms=send() batch.size=send()"
                + " delivery.timeout.ms=retries subscribe()=consume() poll()=consume()");

    @SuppressWarnings("ImmutableEnumChecker") // Only the constructor changes it.
    private final Map<String, String> spellings = new TreeMap<>();

    Library(String pairs) {
        Stream.of(pairs.split(" ", -1))
                .map(each -> each.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> spellings.put(pair[0], pair[1]));
    }

    /// kafkajs and older versions of kafka-python do not name themselves. Their default client ids
    /// and kafkajs's assignor show them.
    public static Library of(ClientAccount account) {
        String name = account.software().isEmpty() ? account.clientId() : account.software();
        if (name.contains("rdkafka") || name.startsWith("confluent-kafka")) {
            return LIBRDKAFKA;
        }
        if (name.startsWith("kafka-python") || name.startsWith("aiokafka")) {
            return KAFKA_PYTHON;
        }
        if (name.startsWith("kafkajs")
                || account.values("partition.assignment.strategy").contains("RoundRobinAssigner")) {
            return KAFKAJS;
        }
        return name.contains("platformatic") ? PLATFORMATIC : JAVA;
    }

    public static Library of(Snapshot now, String client) {
        return now.usage().accounts().of(client).map(Library::of).orElse(JAVA);
    }

    /// @param name of a client's setting or call in Java
    public String spell(String name) {
        return this == KAFKA_PYTHON ? name.replace('.', '_') : spellings.getOrDefault(name, name);
    }

    /// Whether a consumer leaves by itself when its program does not poll in time.
    boolean leavesWhenSlow() {
        return this != KAFKAJS && this != PLATFORMATIC;
    }
}
