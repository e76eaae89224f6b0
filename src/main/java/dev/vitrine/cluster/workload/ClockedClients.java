package dev.vitrine.cluster.workload;

import dev.vitrine.cluster.live.time.ClientSockets;

import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.GroupRebalanceConfig;
import org.apache.kafka.clients.GroupRebalanceConfig.ProtocolType;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.KafkaAdminClient;
import org.apache.kafka.clients.admin.internals.AdminMetadataManager;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.consumer.internals.AsyncKafkaConsumer;
import org.apache.kafka.clients.consumer.internals.ClassicKafkaConsumer;
import org.apache.kafka.clients.consumer.internals.ConsumerMetadata;
import org.apache.kafka.clients.consumer.internals.ConsumerUtils;
import org.apache.kafka.clients.consumer.internals.FetchBuffer;
import org.apache.kafka.clients.consumer.internals.OffsetFetcher;
import org.apache.kafka.clients.consumer.internals.ShareConsumerImpl;
import org.apache.kafka.clients.consumer.internals.ShareFetchBuffer;
import org.apache.kafka.clients.consumer.internals.SubscriptionState;
import org.apache.kafka.clients.consumer.internals.events.ApplicationEventHandler;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.internals.ProducerInterceptors;
import org.apache.kafka.clients.producer.internals.ProducerMetadata;
import org.apache.kafka.clients.producer.internals.Sender;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Creates Kafka's own clients with the cluster's clock.
///
/// Kafka's clients read the time from one object, but their public constructors always use the
/// system's clock. The constructors behind them, made for Kafka's own tests, accept any clock and
/// are called here by reflection. Apart from [BatchHold], the clients are unchanged.
final class ClockedClients {
    /// Maximum requests in flight per broker, as in Kafka's public constructors.
    private static final int CONSUMER_REQUESTS_MAX = 100;

    private static final int ADMIN_REQUESTS_MAX = 1;

    /// Default timeout of an admin request, as in Kafka's public constructor.
    private static final int ADMIN_REQUEST_MS_MAX = (int) TimeUnit.HOURS.toMillis(1);

    /// How long a producer may take to close when it waits for nothing.
    private static final Duration FORCED_CLOSE = Duration.ofMillis(150);

    /// Attempts to close a producer. The second one ends it, unless the machine is very busy.
    private static final int CLOSES_MAX = 30;

    private ClockedClients() {}

    static <K> Producer<K, byte[]> producer(ProducerConfig config, ClusterTime time) {
        Constructor<?> constructor =
                constructor(
                        KafkaProducer.class,
                        ProducerConfig.class,
                        Serializer.class,
                        Serializer.class,
                        ProducerMetadata.class,
                        KafkaClient.class,
                        ProducerInterceptors.class,
                        ApiVersions.class,
                        Time.class);
        @SuppressWarnings("unchecked")
        Producer<K, byte[]> made =
                (Producer<K, byte[]>)
                        call(() ->
                                constructor.newInstance(
                                        config,
                                        null,
                                        null,
                                        ObservedMetadata.of(config),
                                        null,
                                        null,
                                        new ApiVersions(),
                                        time));
        Sender sender = (Sender) field(KafkaProducer.class, "sender", made);
        time.allowSkips(socketsOf(field(Sender.class, "client", sender)), sender::wakeup);
        return made;
    }

    static Consumer<byte[], byte[]> consumer(ConsumerConfig config, ClusterTime time) {
        GroupProtocol protocol =
                GroupProtocol.of(config.getString(ConsumerConfig.GROUP_PROTOCOL_CONFIG));
        return switch (protocol) {
            case CLASSIC -> classic(config, time);
            case CONSUMER -> async(config, time);
        };
    }

    // ---- a member by the consumer protocol -----------------------------------------------------

    private static Consumer<byte[], byte[]> async(ConsumerConfig config, ClusterTime time) {
        Constructor<?> constructor = factoriesConstructor(AsyncKafkaConsumer.class, 10);
        Class<?>[] types = constructor.getParameterTypes();
        @SuppressWarnings("unchecked")
        Consumer<byte[], byte[]> made =
                (Consumer<byte[], byte[]>)
                        call(() ->
                                constructor.newInstance(
                                        config,
                                        new ByteArrayDeserializer(),
                                        new ByteArrayDeserializer(),
                                        time,
                                        factory(types[4]),
                                        factory(types[5]),
                                        factory(types[6]),
                                        factory(types[7]),
                                        new LinkedBlockingQueue<>(),
                                        Optional.empty()));
        wakeOnSkip(made, FetchBuffer.class, time);
        return made;
    }

    /// For a consumer with a background thread.
    private static void wakeOnSkip(Object made, Class<?> buffer, ClusterTime time) {
        ApplicationEventHandler background =
                (ApplicationEventHandler) field(made.getClass(), "applicationEventHandler", made);
        Object fetched = field(made.getClass(), "fetchBuffer", made);
        Method wakePoll = method(buffer, "wakeup");
        Object thread = field(ApplicationEventHandler.class, "networkThread", background);
        Object delegate = field(thread.getClass(), "networkClientDelegate", thread);
        time.allowSkips(
                socketsOf(field(delegate.getClass(), "client", delegate)),
                () -> {
                    background.wakeupNetworkThread();
                    call(() -> wakePoll.invoke(fetched));
                });
    }

    /// The client to which `KafkaShareConsumer` passes all its calls.
    static ShareConsumer<byte[], byte[]> shareConsumer(ConsumerConfig config, ClusterTime time) {
        Constructor<?> constructor = factoriesConstructor(ShareConsumerImpl.class, 9);
        Class<?>[] types = constructor.getParameterTypes();
        @SuppressWarnings("unchecked")
        ShareConsumer<byte[], byte[]> made =
                (ShareConsumer<byte[], byte[]>)
                        call(() ->
                                constructor.newInstance(
                                        config,
                                        new ByteArrayDeserializer(),
                                        new ByteArrayDeserializer(),
                                        time,
                                        factory(types[4]),
                                        factory(types[5]),
                                        factory(types[6]),
                                        new LinkedBlockingQueue<>(),
                                        new LinkedBlockingQueue<>()));
        wakeOnSkip(made, ShareFetchBuffer.class, time);
        return made;
    }

    /// Kafka's class rejects the settings that a share consumer cannot have. It is not public.
    static ConsumerConfig shareConfig(Map<String, Object> settings) {
        String name = ConsumerConfig.class.getPackageName() + ".ShareConsumerConfig";
        return (ConsumerConfig)
                call(() -> constructor(Class.forName(name), Map.class).newInstance(settings));
    }

    /// The constructor with the time and factories for the parts.
    private static Constructor<?> factoriesConstructor(Class<?> of, int parameters) {
        for (Constructor<?> each : of.getDeclaredConstructors()) {
            Class<?>[] types = each.getParameterTypes();
            if (types.length == parameters && types[3] == Time.class) {
                return open(each);
            }
        }
        throw changed(of);
    }

    /// Creates a part with the constructor that has the factory's parameters.
    private static Object factory(Class<?> type) {
        return Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) ->
                        method.getReturnType()
                                .getConstructor(method.getParameterTypes())
                                .newInstance(arguments));
    }

    // ---- a member by the classic protocol ------------------------------------------------------

    private static Consumer<byte[], byte[]> classic(ConsumerConfig config, ClusterTime time) {
        Constructor<?> constructor =
                constructor(
                        ClassicKafkaConsumer.class,
                        LogContext.class,
                        Time.class,
                        ConsumerConfig.class,
                        Deserializer.class,
                        Deserializer.class,
                        KafkaClient.class,
                        SubscriptionState.class,
                        ConsumerMetadata.class,
                        List.class);
        LogContext log =
                ConsumerUtils.createLogContext(
                        config, new GroupRebalanceConfig(config, ProtocolType.CONSUMER));
        SubscriptionState subscriptions = ConsumerUtils.createSubscriptionState(config, log);
        List<String> bootstrap = config.getList(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG);
        ConsumerMetadata metadata =
                new ConsumerMetadata(config, subscriptions, log, new ClusterResourceListeners());
        ClientUtils.maybeBootstrapMetadataSynchronously(config, bootstrap, metadata);
        List<ConsumerPartitionAssignor> assignors =
                ConsumerPartitionAssignor.getAssignorInstances(
                        config.getList(ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG),
                        config.originals());
        SharedVersions versions = new SharedVersions();
        KafkaClient network =
                ClientUtils.createNetworkClient(
                        config,
                        bootstrap,
                        new Metrics(time),
                        "consumer",
                        log,
                        versions,
                        time,
                        CONSUMER_REQUESTS_MAX,
                        metadata,
                        null,
                        null);
        @SuppressWarnings("unchecked")
        Consumer<byte[], byte[]> made =
                (Consumer<byte[], byte[]>)
                        call(() ->
                                constructor.newInstance(
                                        log,
                                        time,
                                        config,
                                        new ByteArrayDeserializer(),
                                        new ByteArrayDeserializer(),
                                        network,
                                        subscriptions,
                                        metadata,
                                        assignors));
        Object fetcher = field(ClassicKafkaConsumer.class, "offsetFetcher", made);
        versions.shareWith((ApiVersions) field(OffsetFetcher.class, "apiVersions", fetcher));
        time.allowSkips(socketsOf(network), network::wakeup);
        return made;
    }

    /// The API versions of the brokers. This constructor creates the consumer's own table, which
    /// its network client would not fill. Then the consumer could not validate its position after a
    /// leader change.
    private static final class SharedVersions extends ApiVersions {
        private ApiVersions consumers = new ApiVersions();

        synchronized void shareWith(ApiVersions table) {
            consumers = table;
        }

        @Override
        public synchronized void update(String node, NodeApiVersions versions) {
            super.update(node, versions);
            consumers.update(node, versions);
        }

        @Override
        public synchronized void remove(String node) {
            super.remove(node);
            consumers.remove(node);
        }
    }

    // ---- the end of a producer -----------------------------------------------------------------

    /// Closes a producer, also if no broker answers. Its pending records fail.
    ///
    /// A producer that needs an id or a coordinator waits for a connection until
    /// `request.timeout.ms` is over, and `KafkaProducer.close` waits for that whatever its own
    /// timeout is. So this lets the producer's timeouts expire, and wakes it up again.
    ///
    /// @param time the producer's; it does not follow the cluster afterwards
    /// @param grace how long pending records may take
    static void close(Producer<?, ?> made, ClusterTime time, Duration grace) {
        time.leave();
        Duration wait = grace.plus(FORCED_CLOSE);
        for (int i = 0; i < CLOSES_MAX; i++) {
            Duration timeout = i == 0 ? grace : Duration.ZERO;
            Thread closing = Thread.ofVirtual().start(() -> made.close(timeout));
            try {
                if (closing.join(wait)) {
                    return;
                }
            } catch (InterruptedException e) {
                // It ends in the background.
                time.expireTimeouts();
                Thread.ofVirtual().start(() -> made.close(Duration.ZERO));
                Thread.currentThread().interrupt();
                return;
            }
            time.expireTimeouts();
            wait = FORCED_CLOSE;
        }
    }

    /// Whether a producer has the partitions of a topic in its metadata. Never blocks.
    static boolean knows(Producer<?, ?> made, String topic) {
        Metadata metadata = (Metadata) field(KafkaProducer.class, "metadata", made);
        return metadata.fetch().partitionCountForTopic(topic) != null;
    }

    // ---- the end of a consumer -----------------------------------------------------------------

    /// Stops a consumer like a crash of its process: it commits nothing more and does not leave its
    /// group.
    static void kill(Consumer<byte[], byte[]> made) {
        if (made instanceof AsyncKafkaConsumer) {
            stopBackground(made);
            return;
        }
        // Closing commits the positions once more, so they are removed first.
        made.seekToBeginning(made.assignment());
        made.close(
                CloseOptions.timeout(Duration.ZERO)
                        .withGroupMembershipOperation(GroupMembershipOperation.REMAIN_IN_GROUP));
    }

    static void kill(ShareConsumer<byte[], byte[]> made) {
        stopBackground(made);
    }

    /// A normal close would leave the group, so only the background thread is stopped.
    private static void stopBackground(Object made) {
        for (String part : List.of("applicationEventHandler", "metrics")) {
            Utils.closeQuietly((AutoCloseable) field(made.getClass(), part, made), part);
        }
    }

    // ---- an administrator ----------------------------------------------------------------------

    static Admin admin(Map<String, Object> settings, ClusterTime time) {
        AdminClientConfig config = new AdminClientConfig(settings);
        LogContext log = new LogContext();
        AdminMetadataManager metadata =
                new AdminMetadataManager(
                        log,
                        config.getLong(AdminClientConfig.RETRY_BACKOFF_MS_CONFIG),
                        config.getLong(AdminClientConfig.METADATA_MAX_AGE_CONFIG),
                        false);
        List<String> bootstrap = config.getList(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG);
        metadata.update(
                Cluster.bootstrap(
                        ClientUtils.parseAndValidateAddresses(
                                bootstrap,
                                config.getString(AdminClientConfig.CLIENT_DNS_LOOKUP_CONFIG))),
                time.milliseconds());
        KafkaClient network =
                ClientUtils.createNetworkClient(
                        config,
                        bootstrap,
                        config.getString(AdminClientConfig.CLIENT_ID_CONFIG),
                        new Metrics(time),
                        "admin-client",
                        log,
                        new ApiVersions(),
                        time,
                        ADMIN_REQUESTS_MAX,
                        ADMIN_REQUEST_MS_MAX,
                        null,
                        metadata.updater(),
                        new DefaultHostResolver(),
                        null,
                        null);
        time.allowSkips(socketsOf(network), network::wakeup);
        Method create =
                method(
                        KafkaAdminClient.class,
                        "createInternal",
                        AdminClientConfig.class,
                        AdminMetadataManager.class,
                        KafkaClient.class,
                        Time.class);
        return (Admin) call(() -> create.invoke(null, config, metadata, network, time));
    }

    // ---- reflection ----------------------------------------------------------------------------

    private static ClientSockets socketsOf(Object network) {
        Object kafkas = field(network.getClass(), "selector", network);
        return new ClientSockets(
                (KafkaClient) network, (Selector) field(kafkas.getClass(), "nioSelector", kafkas));
    }

    private interface Call {
        Object make() throws ReflectiveOperationException;
    }

    private static Object call(Call call) {
        try {
            return call.make();
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException rejected
                    ? rejected
                    : new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create Kafka's clients", e);
        }
    }

    private static Constructor<?> constructor(Class<?> of, Class<?>... types) {
        try {
            return open(of.getDeclaredConstructor(types));
        } catch (NoSuchMethodException e) {
            throw changed(of);
        }
    }

    private static Method method(Class<?> of, String name, Class<?>... types) {
        try {
            return open(of.getDeclaredMethod(name, types));
        } catch (NoSuchMethodException e) {
            throw changed(of);
        }
    }

    static Object field(Class<?> of, String name, Object owner) {
        try {
            Field field = open(of.getDeclaredField(name));
            return call(() -> field.get(owner));
        } catch (NoSuchFieldException e) {
            throw changed(of);
        }
    }

    private static <T extends AccessibleObject> T open(T member) {
        member.setAccessible(true);
        return member;
    }

    private static IllegalStateException changed(Class<?> kafkas) {
        return new IllegalStateException(
                "this version of Kafka's clients creates a "
                        + kafkas.getSimpleName()
                        + " differently");
    }
}
