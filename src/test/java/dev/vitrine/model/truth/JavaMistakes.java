package dev.vitrine.model.truth;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Small programs with Kafka's Java clients, each with one mistake or its correction.
final class JavaMistakes implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);

    private final String address;

    /// Its topic, its group and its clients have this name, or begin with it.
    private final String name;

    private final boolean isWrong;
    private final Admin admin;
    private final TopicPartition first;
    private final List<Runnable> closings = new ArrayList<>();
    private final List<KafkaConsumer<String, String>> polling = new ArrayList<>();

    private Runnable work = () -> {};

    JavaMistakes(String address, Admin admin, String name, boolean isWrong) {
        this.address = address;
        this.admin = admin;
        this.name = name;
        this.isWrong = isWrong;
        first = new TopicPartition(name, 0);
    }

    void run(String program) throws Exception {
        admin.createTopics(
                        List.of(
                                new NewTopic(name, 1, (short) 1)
                                        .configs(Map.of("max.message.bytes", "20000"))))
                .all()
                .get();
        switch (program) {
            case "open" -> openTransaction();
            case "marker" -> marker();
            case "fenced" -> fenced();
            case "nopoll" -> noPoll();
            case "poison" -> stuckAt(5);

            case "seek" -> seekToEnd();
            case "huge" -> tooLargeForTheClient();
            case "chosen" -> choosePartition();
            case "partial" -> commitOnePartition();
            case "loop" -> seekBack();

            case "rare" -> commitRarely();
            case "rejoin" -> rejoin(4);
            case "circle" -> rejoin(7);
            case "late" -> holdUpRebalance();
            case "topics" -> twoSubscriptions();
            case "reset" -> resetOffsets();
            case "keyless" -> withoutKey();
            case "range", "deleted" -> outOfRange();
            case "grow" -> addPartitions();
            case "stale" -> staleMetadata();
            case "large" -> send(producer("shop"), 1, isWrong ? 30_000 : 100);
            case "rights" -> rights();
            case "quota" -> quota();
            default -> throw new IllegalArgumentException(program);
        }
    }

    private KafkaProducer<String, String> inTransaction(String client, String id) {
        var shop = producer(client, "transactional.id", id, "transaction.timeout.ms", "600000");
        shop.initTransactions();
        shop.beginTransaction();
        send(shop, 3, 5);
        return shop;
    }

    private void openTransaction() {
        var shop = inTransaction("shop", name);
        if (!isWrong) {
            shop.commitTransaction();
        }
        polling.add(consumer("isolation.level", "read_committed"));
    }

    private void marker() {
        inTransaction("shop", name).commitTransaction();
        var cook = consumer("enable.auto.commit", "false");
        while (cook.assignment().isEmpty() || cook.position(first) < 4) {
            cook.poll(POLL);
        }
        cook.commitSync(Map.of(first, new OffsetAndMetadata(isWrong ? 3 : cook.position(first))));
        polling.add(cook);
    }

    private void fenced() {
        var older = inTransaction("older", name);
        inTransaction("newer", isWrong ? name : name + "-own").commitTransaction();
        send(older, 1, 5);
    }

    private void noPoll() {
        send(producer("shop"), 1, 5);
        var cook = consumer();
        read(cook);
        cook.commitSync();
        send(producer("later"), 1, 5);
        if (!isWrong) {
            polling.add(cook);
        }
    }

    /// Its work fails at one of ten records, again and again.
    private void stuckAt(int offset) {
        send(producer("shop"), 10, 5);
        var cook = consumer("enable.auto.commit", "false");
        while (cook.assignment().isEmpty() || cook.position(first) < 10) {
            cook.poll(POLL);
        }
        cook.commitSync(Map.of(first, new OffsetAndMetadata(isWrong ? offset : 10)));
        polling.add(cook);
    }

    private void seekToEnd() {
        send(producer("shop"), 10, 5);
        var cook = consumer();
        cook.unsubscribe();
        cook.assign(List.of(first));
        if (isWrong) {
            cook.seekToEnd(List.of(first));
        }
        polling.add(cook);
    }

    private void tooLargeForTheClient() {
        try (var shop = producer("producer-1", "max.request.size", "1000")) {
            send(shop, 1, isWrong ? 2_000 : 5);
        }
    }

    private void choosePartition() throws Exception {
        grow();
        var shop = producer("shop");
        for (int i = 0; i < 60; i++) {
            shop.send(new ProducerRecord<>(name, isWrong ? 0 : i % 3, "key" + i, "tea")).get();
        }
    }

    private void commitOnePartition() throws Exception {
        grow();
        sendToAll();
        var shop = producer("each");
        for (int i = 0; i < 3; i++) {
            shop.send(new ProducerRecord<>(name, i, null, "tea")).get();
        }
        var cook = consumer("enable.auto.commit", "false");
        for (int got = 0; got < 11; ) {
            got += cook.poll(POLL).count();
        }
        if (isWrong) {
            cook.commitSync(Map.of(first, new OffsetAndMetadata(cook.position(first))));
        } else {
            cook.commitSync();
        }
        polling.add(cook);
    }

    /// Its work fails at one record. The corrected program tries twice, and goes on.
    private void seekBack() {
        send(producer("shop"), 10, 5);
        var cook = consumer("enable.auto.commit", "false");
        read(cook);
        cook.seek(first, 5);
        read(cook);
        work =
                () -> {
                    if (isWrong) {
                        cook.seek(first, 5);
                        read(cook);
                    } else {
                        cook.poll(POLL);
                        cook.commitSync();
                    }
                };
    }

    private void commitRarely() {
        send(producer("shop"), 3, 5);
        polling.add(consumer("auto.commit.interval.ms", isWrong ? "600000" : "500"));
    }

    private void rejoin(int records) {
        send(producer("shop"), records, 5);
        var cook =
                consumer(
                        "max.poll.records",
                        "1",
                        "max.poll.interval.ms",
                        isWrong ? "1000" : "300000",
                        "heartbeat.interval.ms",
                        "200");
        for (int i = 0; i < records; i++) {
            read(cook);
            // This is the program's slow work.
            new CompletableFuture<>().completeOnTimeout(i, 3, TimeUnit.SECONDS).join();
        }
        polling.add(cook);
    }

    /// The first member stops polling, and then a second one joins.
    private void holdUpRebalance() {
        send(producer("shop"), 1, 5);
        var cook = consumer();
        read(cook);
        polling.addAll(isWrong ? List.of() : List.of(cook));
        polling.add(consumer("client.id", name + "-second"));
    }

    /// Like the assignor of kafkajs, it gives out only the topics of one member.
    public static final class OneSubscriptionAssignor extends RangeAssignor {
        @Override
        public GroupAssignment assign(Cluster cluster, GroupSubscription group) {
            Map<String, Subscription> all = new TreeMap<>(group.groupSubscription());
            List<String> topics = all.values().iterator().next().topics();
            all.replaceAll((_, _) -> new Subscription(topics));
            return super.assign(cluster, new GroupSubscription(all));
        }
    }

    private void twoSubscriptions() throws Exception {
        admin.createTopics(List.of(new NewTopic(name + "-more", 1, (short) 1))).all().get();
        String assignor = (isWrong ? OneSubscriptionAssignor.class : RangeAssignor.class).getName();
        send(producer("shop"), 1, 5);
        var cook = consumer("partition.assignment.strategy", assignor);
        read(cook);
        var second =
                consumer("partition.assignment.strategy", assignor, "client.id", name + "-second");
        second.subscribe(List.of(name + "-more"));
        polling.addAll(List.of(cook, second));
    }

    private void resetOffsets() throws Exception {
        send(producer("shop"), 10, 5);
        try (Admin tool = Admin.create(settings("tool"))) {
            // Like Kafka's tool, it looks at the groups first.
            tool.listGroups().all().get();
            tool.alterConsumerGroupOffsets(
                            name, Map.of(first, new OffsetAndMetadata(isWrong ? 10 : 0)))
                    .all()
                    .get();
        }
    }

    private void withoutKey() throws Exception {
        String topic = name + "-table";
        admin.createTopics(
                        List.of(
                                new NewTopic(topic, 1, (short) 1)
                                        .configs(Map.of("cleanup.policy", "compact"))))
                .all()
                .get();
        var shop = producer("shop");
        shop.send(new ProducerRecord<>(topic, isWrong ? null : "key", "tea"));
        shop.flush();
    }

    private void outOfRange() throws Exception {
        send(producer("shop"), 10, 5);
        admin.alterConsumerGroupOffsets(name, Map.of(first, new OffsetAndMetadata(2))).all().get();
        admin.deleteRecords(Map.of(first, RecordsToDelete.beforeOffset(isWrong ? 6 : 2)))
                .all()
                .get();
        polling.add(consumer("group.protocol", "consumer"));
    }

    private void grow() throws Exception {
        admin.createPartitions(Map.of(name, NewPartitions.increaseTo(3))).all().get();
    }

    /// A new producer that knows all three partitions.
    private void sendToAll() {
        var shop = producer("later", "metadata.max.age.ms", "200");
        while (shop.partitionsFor(name).size() < 3) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        send(shop, 8, 5);
    }

    private void addPartitions() throws Exception {
        if (isWrong) {
            send(producer("shop"), 8, 5);
        }
        grow();
        sendToAll();
    }

    private void staleMetadata() throws Exception {
        var shop = producer("shop");
        send(shop, 8, 5);
        grow();
        if (isWrong) {
            send(shop, 8, 5);
        } else {
            sendToAll();
        }
    }

    private void rights() throws Exception {
        admin.createAcls(
                        List.of(
                                new AclBinding(
                                        new ResourcePattern(
                                                ResourceType.TOPIC, name, PatternType.LITERAL),
                                        new AccessControlEntry(
                                                "User:*",
                                                "*",
                                                isWrong ? AclOperation.READ : AclOperation.WRITE,
                                                AclPermissionType.ALLOW))))
                .all()
                .get();
        var shop = producer("shop");
        work = () -> send(shop, 1, 5);
    }

    private void quota() throws Exception {
        admin.alterClientQuotas(
                        List.of(
                                new ClientQuotaAlteration(
                                        new ClientQuotaEntity(
                                                Map.of(
                                                        ClientQuotaEntity.CLIENT_ID,
                                                        name + "-shop")),
                                        List.of(
                                                new ClientQuotaAlteration.Op(
                                                        "producer_byte_rate", 2_000.0)))))
                .all()
                .get();
        var shop = producer("shop");
        work = () -> send(shop, 1, isWrong ? 5_000 : 5);
    }

    private Map<String, Object> settings(String client, String... pairs) {
        Map<String, Object> all =
                new HashMap<>(
                        Map.of("bootstrap.servers", address, "client.id", name + "-" + client));
        for (int i = 0; i < pairs.length; i += 2) {
            all.put(pairs[i], pairs[i + 1]);
        }
        return all;
    }

    private KafkaProducer<String, String> producer(String client, String... pairs) {
        var made =
                new KafkaProducer<>(
                        settings(client, pairs), new StringSerializer(), new StringSerializer());
        closings.add(() -> made.close(Duration.ZERO));
        return made;
    }

    private KafkaConsumer<String, String> consumer(String... pairs) {
        Map<String, Object> all = settings("cook", pairs);
        all.putAll(Map.of("group.id", name, "auto.offset.reset", "earliest"));
        var made = new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
        closings.add(made::close);
        made.subscribe(List.of(name));
        return made;
    }

    /// Like many beginners, it does not look at the results.
    private void send(KafkaProducer<String, String> producer, int records, int bytes) {
        for (int i = 0; i < records; i++) {
            producer.send(new ProducerRecord<>(name, "key" + i, "x".repeat(bytes)));
        }
        producer.flush();
    }

    private static void read(KafkaConsumer<String, String> consumer) {
        int got = 0;
        while (got == 0) {
            got = consumer.poll(POLL).count();
        }
    }

    /// One round of the program's main loop.
    void goOn() {
        polling.forEach(each -> each.poll(POLL));
        work.run();
    }

    @Override
    public void close() {
        closings.forEach(Runnable::run);
    }
}
