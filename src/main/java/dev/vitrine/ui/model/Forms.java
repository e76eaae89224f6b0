package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.BatchSettings;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The values of the forms that add a topic, a producer or a consumer, with defaults and
/// validation. Each `rejection` method returns an error message, or empty for valid values.
public final class Forms {
    private Forms() {}

    /// Kafka's limit.
    public static final int NAME_CHARS_MAX = 249;

    /// Kafka has no such limit, but the stage has little space.
    public static final int PARTITIONS_MAX = 200;

    public static final int RECORDS_PER_SECOND_MAX = 10_000;

    private static final List<String> TOPIC_NAMES = List.of("orders", "payments", "clicks");
    private static final List<String> PRODUCER_NAMES = List.of("checkout", "web-clicks", "mobile");
    private static final List<String> GROUP_NAMES = List.of("billing", "shipping", "analytics");

    /// The values of a new producer's records. The cell of a record without a key shows its value.
    private static final List<String> VALUES =
            List.of("pizza", "soup", "salad", "rice", "cake", "tea", "fish");

    private static final int REPLICAS_WANTED = 3;
    private static final int IN_SYNC_WANTED = 2;
    private static final int PARTITIONS_WANTED = 3;

    public static final List<String> ACKS = List.of("all", "1", "0");

    /// The setting that makes a producer transactional.
    public static final String TRANSACTIONAL_ID = "transactional.id";

    /// A topic to create.
    ///
    /// @param settings values for [FormSetting#OF_TOPIC]
    public record Topic(
            String name,
            int partitions,
            int replicas,
            int minInSync,
            Map<String, String> settings) {
        public Topic(String name, int partitions, int replicas, int minInSync) {
            this(name, partitions, replicas, minInSync, Map.of());
        }

        public TopicPlan plan() {
            Map<String, String> all = new TreeMap<>(settings);
            all.put("min.insync.replicas", Integer.toString(minInSync));
            return new TopicPlan(name, partitions, replicas, List.of(), all);
        }

        public static Topic suggested(Snapshot snapshot) {
            long brokers = running(snapshot);
            int replicas = (int) Math.clamp(brokers, 1, REPLICAS_WANTED);
            return new Topic(
                    Naming.free(TOPIC_NAMES, "topic", name -> snapshot.topic(name) != null),
                    PARTITIONS_WANTED,
                    replicas,
                    Math.min(IN_SYNC_WANTED, replicas));
        }

        public Optional<String> rejection(Snapshot snapshot) {
            Optional<String> ofName = Naming.rejection("topic", name);
            if (ofName.isPresent()) {
                return ofName;
            }
            if (snapshot.topic(name) != null) {
                return Optional.of(say("There is already a topic %s.", name));
            }
            if (partitions < 1 || partitions > PARTITIONS_MAX) {
                return Optional.of(say("A topic can have 1 to %s partitions.", PARTITIONS_MAX));
            }
            long brokers = running(snapshot);
            if (replicas < 1 || replicas > brokers) {
                return Optional.of(
                        say("Each replica needs its own broker. Running brokers: %s.", brokers));
            }
            if (minInSync < 1 || minInSync > replicas) {
                return Optional.of(
                        say("The minimum of in-sync replicas can be 1 to %s.", replicas));
            }
            return FormSetting.rejection(FormSetting.OF_TOPIC, settings);
        }
    }

    /// The values for a new or a running producer.
    ///
    /// @param keys the keys that the records get in turn, separated by commas; empty for none
    /// @param recordBytes minimum size of a value; 0 for the smallest possible
    /// @param transactionalId empty for a producer without transactions
    /// @param settings values for [FormSetting#OF_PRODUCER]
    public record Producer(
            String name,
            String topic,
            String acks,
            double recordsPerSecond,
            String keys,
            int recordBytes,
            String transactionalId,
            Map<String, String> settings) {
        /// A producer with small batches and without transactions.
        public Producer(
                String name,
                String topic,
                String acks,
                double recordsPerSecond,
                String keys,
                int recordBytes) {
            this(
                    name,
                    topic,
                    acks,
                    recordsPerSecond,
                    keys,
                    recordBytes,
                    "",
                    Map.of(FormSetting.BATCH_SIZE, BatchSettings.SIZE_PRESET));
        }

        public static Producer suggested(Snapshot snapshot) {
            return new Producer(
                    Naming.free(PRODUCER_NAMES, "producer", name -> isHere(snapshot, name)),
                    newestTopic(snapshot),
                    ACKS.getFirst(),
                    5,
                    "",
                    0);
        }

        public static Producer of(ProducerPlan plan) {
            Map<String, String> settings =
                    FormSetting.among(FormSetting.OF_PRODUCER, plan.settings());
            if (!plan.idempotent() && plan.acks().equals("all")) {
                settings.put(FormSetting.IDEMPOTENCE, "false");
            }
            return new Producer(
                    plan.name(),
                    plan.topic(),
                    plan.acks(),
                    plan.recordsPerSecond(),
                    String.join(", ", plan.keys()),
                    plan.recordBytes(),
                    plan.transactionalId(),
                    settings);
        }

        /// The error for a new producer, if any.
        public Optional<String> rejection(Snapshot snapshot) {
            Optional<String> ofClient = rejectionOfClient(snapshot, "producer", name, topic);
            return ofClient.isPresent() ? ofClient : rejection();
        }

        /// The error for a running producer, if any.
        public Optional<String> rejection() {
            if (recordsPerSecond < 0 || recordsPerSecond > RECORDS_PER_SECOND_MAX) {
                return Optional.of(
                        say(
                                "A producer can send 0 to %s records per second.",
                                RECORDS_PER_SECOND_MAX));
            }
            if (recordBytes < 0 || recordBytes > ProducerPlan.RECORD_BYTES_MAX) {
                return Optional.of(
                        say("A record can have 0 to %s bytes.", ProducerPlan.RECORD_BYTES_MAX));
            }
            if (!ACKS.contains(acks)) {
                return Optional.of(say("Acks must be all, 1 or 0."));
            }
            if (!transactionalId.isEmpty() && !isIdempotent()) {
                return Optional.of(
                        acks.equals("all")
                                ? say("A producer with transactions must be idempotent.")
                                : say("A producer with transactions needs acks=all."));
            }
            return FormSetting.rejection(FormSetting.OF_PRODUCER, settings);
        }

        private boolean isIdempotent() {
            return acks.equals("all") && !"false".equals(settings.get(FormSetting.IDEMPOTENCE));
        }

        /// The plan of a new producer.
        public ProducerPlan plan() {
            return plan(
                    new ProducerPlan(
                            name, topic, -1, "all", true, List.of(), VALUES, 0, 0, Map.of()));
        }

        /// A copy of `base` with the values of this form.
        public ProducerPlan plan(ProducerPlan base) {
            ProducerPlan plan =
                    new ProducerPlan(
                            base.name(),
                            base.topic(),
                            base.partition(),
                            acks,
                            isIdempotent(),
                            keyList(),
                            base.values(),
                            recordBytes,
                            base.filling(),
                            recordsPerSecond,
                            base.login(),
                            base.settings());
            for (FormSetting each : FormSetting.OF_PRODUCER) {
                plan = plan.with(each.name(), settings.getOrDefault(each.name(), ""));
            }
            // The plan has a field of its own for idempotence.
            return plan.with(FormSetting.IDEMPOTENCE, "").with(TRANSACTIONAL_ID, transactionalId);
        }

        public List<String> keyList() {
            return Stream.of(keys.split(","))
                    .map(String::strip)
                    .filter(key -> !key.isEmpty())
                    .limit(ProducerPlan.KEYS_MAX)
                    .toList();
        }
    }

    /// The choice that leaves a setting to Kafka or to the lesson.
    public static final String DEFAULT = "default";

    public static final List<String> PROTOCOLS =
            List.of("classic", "consumer", ShownConsumer.SHARE);

    /// The assignors' short names.
    public static final List<String> ASSIGNORS = Assignors.ALL;

    public static final List<String> ISOLATIONS = List.of("read_uncommitted", "read_committed");

    private static final String PROTOCOL = "group.protocol";

    /// The name of the setting whose values are [#ISOLATIONS].
    public static final String ISOLATION = "isolation.level";

    /// The values for a new or a running consumer.
    ///
    /// @param assignor one of [#ASSIGNORS]
    /// @param commit when it commits, as text of [ConsumerPlan.Commit]
    /// @param processingMs processing time per record
    /// @param settings values for [FormSetting#OF_CONSUMER]
    public record Consumer(
            String name,
            String group,
            String topic,
            String protocol,
            String assignor,
            String isolation,
            String commit,
            int processingMs,
            Map<String, String> settings) {
        public Consumer(String name, String group, String topic) {
            this(name, group, topic, PROTOCOLS.getFirst());
        }

        private Consumer(String name, String group, String topic, String protocol) {
            this(
                    name,
                    group,
                    topic,
                    protocol,
                    DEFAULT,
                    ISOLATIONS.getFirst(),
                    ConsumerPlan.Commit.AUTO.text(),
                    0,
                    Map.of());
        }

        /// Suggests another member for the newest group that reads the newest topic, or else the
        /// first member of a new group.
        public static Consumer suggested(Snapshot snapshot) {
            String topic = newestTopic(snapshot);
            Snapshot.GroupView known =
                    snapshot.groups().stream()
                            .filter(each ->
                                    each.lags().stream()
                                            .anyMatch(lag -> lag.id().topic().equals(topic)))
                            .max(Comparator.comparingInt(Snapshot.GroupView::ordinal))
                            .orElse(null);
            String group =
                    known != null
                            ? known.name()
                            : Naming.free(
                                    GROUP_NAMES, "group", name -> snapshot.group(name) != null);
            List<String> members =
                    known == null
                            ? List.of()
                            : known.members().stream().map(Snapshot.MemberView::clientId).toList();
            return new Consumer(
                    Naming.next(
                            members,
                            group,
                            taken -> isHere(snapshot, taken) || members.contains(taken)),
                    group,
                    topic,
                    known != null && known.protocol() != GroupProtocol.CLASSIC
                            ? known.isShared() ? ShownConsumer.SHARE : "consumer"
                            : PROTOCOLS.getFirst());
        }

        public static Consumer of(ConsumerPlan plan) {
            Map<String, String> settings = plan.settings();
            return new Consumer(
                    plan.name(),
                    plan.group(),
                    String.join(", ", plan.topics()),
                    plan.protocol(),
                    Assignors.of(plan),
                    settings.getOrDefault(ISOLATION, ISOLATIONS.getFirst()),
                    plan.commit().text(),
                    (int) plan.processingMs(),
                    FormSetting.among(FormSetting.OF_CONSUMER, settings));
        }

        public static List<String> commits() {
            return Stream.of(ConsumerPlan.Commit.values()).map(ConsumerPlan.Commit::text).toList();
        }

        /// The error for a new consumer, if any.
        public Optional<String> rejection(Snapshot snapshot) {
            Optional<String> ofClient = rejectionOfClient(snapshot, "consumer", name, topic);
            if (ofClient.isPresent()) {
                return ofClient;
            }
            Snapshot.GroupView known = snapshot.group(group);
            if (known != null && known.isShared() != isShared()) {
                return Optional.of(
                        say("A share group and a consumer group cannot have the same name."));
            }
            Optional<String> ofGroup = Naming.rejection("group", group);
            return ofGroup.isPresent() ? ofGroup : rejection();
        }

        /// The error for a running consumer, if any.
        public Optional<String> rejection() {
            if (isShared()
                    && (group.isEmpty()
                            || !assignor.equals(DEFAULT)
                            || !isolation.equals(ISOLATIONS.getFirst())
                            || commitOf(commit) != ConsumerPlan.Commit.AUTO)) {
                return Optional.of(
                        say(
                                "A share consumer needs a group. It cannot choose an assignor, an"
                                        + " isolation level or when to commit."));
            }
            Optional<String> ofAssignor = Assignors.rejection(assignor, isClassic());
            if (ofAssignor.isPresent()) {
                return ofAssignor;
            }
            if (processingMs < 0 || processingMs > ConsumerPlan.PROCESSING_MS_MAX) {
                return Optional.of(
                        say(
                                "The time per record can be 0 to %s ms.",
                                ConsumerPlan.PROCESSING_MS_MAX));
            }
            return FormSetting.rejection(FormSetting.OF_CONSUMER, settings);
        }

        /// A copy of `base` with the values of this form.
        public ConsumerPlan plan(ConsumerPlan base) {
            ConsumerPlan plan =
                    base.with(ConsumerPlan.Share.NO)
                            .with(commitOf(commit), processingMs)
                            .with(PROTOCOL, isShared() ? "" : protocol)
                            .with(ISOLATION, isShared() ? "" : isolation);
            if (isShared()) {
                plan = plan.with(ConsumerPlan.Share.AUTOMATIC);
            }
            for (FormSetting each : FormSetting.OF_CONSUMER) {
                plan = plan.with(each.name(), settings.getOrDefault(each.name(), ""));
            }
            return Assignors.put(plan, assignor, isClassic());
        }

        private boolean isShared() {
            return protocol.equals(ShownConsumer.SHARE);
        }

        private boolean isClassic() {
            return protocol.equals(PROTOCOLS.getFirst());
        }

        private static ConsumerPlan.Commit commitOf(String text) {
            return Stream.of(ConsumerPlan.Commit.values())
                    .filter(each -> each.text().equals(text))
                    .findFirst()
                    .orElse(ConsumerPlan.Commit.AUTO);
        }
    }

    private static Optional<String> rejectionOfClient(
            Snapshot snapshot, String kind, String name, String topic) {
        Optional<String> ofName = Naming.rejectionOfClient(name);
        if (ofName.isPresent()) {
            return ofName;
        }
        if (isHere(snapshot, name)) {
            return Optional.of(say("There is already a client %s.", name));
        }
        if (snapshot.topic(topic) != null) {
            return Optional.empty();
        }
        return Optional.of(
                topics(snapshot).isEmpty()
                        ? say("Add a topic first, then a %s for it.", say(kind))
                        : topic.isEmpty()
                                ? say("Choose a topic.")
                                : say("There is no topic %s.", topic));
    }

    private static boolean isHere(Snapshot snapshot, String client) {
        Snapshot.ClientView view = snapshot.client(client);
        return view != null && view.isHere();
    }

    private static long running(Snapshot snapshot) {
        return snapshot.nodes().stream().filter(node -> node.broker() && node.isUp()).count();
    }

    /// The name of the newest topic that is not internal; empty for none. A new client is usually
    /// meant for that topic.
    private static String newestTopic(Snapshot snapshot) {
        return snapshot.topics().stream()
                .filter(topic -> !topic.internal())
                .max(Comparator.comparingInt(TopicView::ordinal))
                .map(TopicView::name)
                .orElse("");
    }

    /// The topics that a client can use.
    public static List<String> topics(Snapshot snapshot) {
        return snapshot.topics().stream()
                .filter(topic -> !topic.internal())
                .map(TopicView::name)
                .toList();
    }
}
