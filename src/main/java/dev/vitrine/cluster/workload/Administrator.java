package dev.vitrine.cluster.workload;

import dev.vitrine.cluster.workload.NewOffsets.Position;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.event.AclRule;
import dev.vitrine.engine.event.QuotaEntity;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The lesson's administrator: Kafka's own admin client, created when it is first needed. Its
/// methods block until the cluster answers, which it does not while time is paused. Any thread may
/// call.
public final class Administrator implements AutoCloseable {
    /// How the users of lessons log in.
    static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_256;

    /// The fewest that Kafka accepts.
    private static final int SCRAM_ITERATIONS = 4_096;

    /// The window hides this client, see [dev.vitrine.model.projection.Projector].
    private static final String CLIENT_ID = "vitrine.admin";

    /// How long the cluster may take to answer, in its own time.
    private static final long ANSWER_MS_MAX = 30_000;

    /// How often the cluster's clock is read while waiting.
    private static final long LOOK_MS = 100;

    private final Supplier<String> bootstrap;
    private final ClusterTime time;
    private @Nullable Admin admin;
    private boolean closed;

    /// The addresses that the client does not start with.
    private Set<String> avoided = Set.of();

    Administrator(Supplier<String> bootstrap, Clock clock) {
        this.bootstrap = bootstrap;
        this.time = new ClusterTime(clock);
    }

    /// What a setting belongs to.
    public sealed interface Owner {
        record Topic(String name) implements Owner {}

        record Broker(int id) implements Owner {}

        /// The default for all brokers.
        record AllBrokers() implements Owner {}

        record Group(String name) implements Owner {}

        /// The clients of a user, or those with a client id. Their settings are quotas.
        record Clients(QuotaEntity entity) implements Owner {}

        /// A producer of the app. The cluster does not know its settings.
        record Producer(String name) implements Owner {}

        default String text() {
            return switch (this) {
                case Topic(String name) -> "topic " + name;
                case Broker(int id) -> "broker " + id;
                case AllBrokers() -> "all brokers";
                case Group(String name) -> "group " + name;
                case Clients(QuotaEntity entity) -> entity.text();
                case Producer(String name) -> "producer " + name;
            };
        }
    }

    /// A setting as the cluster reports it.
    ///
    /// @param value empty for none, or for a secret
    /// @param source Kafka's name: `DYNAMIC_TOPIC_CONFIG`, `DEFAULT_CONFIG` …
    /// @param documentation a sentence
    public record Setting(
            String name, String value, String source, boolean readOnly, String documentation) {
        /// Whether it was set for this owner.
        public boolean isOwn() {
            return source.equals(ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG.name())
                    || source.equals(ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG.name())
                    || source.equals(ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG.name());
        }
    }

    /// @throws WorkloadException with one sentence when it fails
    public void createTopic(
            String name, int partitions, int replicationFactor, Map<String, String> settings) {
        NewTopic topic =
                new NewTopic(name, partitions, (short) replicationFactor).configs(settings);
        create(topic);
    }

    /// Creates a topic with a given assignment.
    ///
    /// @param replicas the brokers of each partition, preferred leader first
    /// @throws WorkloadException with one sentence when it fails
    public void createTopic(
            String name, List<List<Integer>> replicas, Map<String, String> settings) {
        Map<Integer, List<Integer>> byPartition = new TreeMap<>();
        replicas.forEach(each -> byPartition.put(byPartition.size(), each));
        create(new NewTopic(name, byPartition).configs(settings));
    }

    /// If the controller's response is lost, the broker that forwarded the request sends it again.
    /// The second attempt finds the topic that the first one created.
    private void create(NewTopic topic) {
        String trouble = "cannot create topic " + topic.name();
        ListTopicsOptions all = new ListTopicsOptions().listInternal(true);
        boolean wasThere = answer(trouble, admin().listTopics(all).names()).contains(topic.name());
        try {
            answer(trouble, admin().createTopics(List.of(topic)).all());
        } catch (WorkloadException e) {
            if (wasThere || !(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }

    /// Adds partitions to a topic.
    ///
    /// @param partitions the new total
    /// @param replicas the brokers of each new partition, preferred leader first; empty lets the
    ///   controller choose
    /// @throws WorkloadException with one sentence when it fails
    public void createPartitions(String topic, int partitions, List<List<Integer>> replicas) {
        NewPartitions more =
                replicas.isEmpty()
                        ? NewPartitions.increaseTo(partitions)
                        : NewPartitions.increaseTo(partitions, replicas);
        answer(
                "cannot add partitions to " + topic,
                admin().createPartitions(Map.of(topic, more)).all());
    }

    /// @throws WorkloadException with one sentence when it fails
    public void deleteTopic(String name) {
        answer("cannot delete topic " + name, admin().deleteTopics(List.of(name)).all());
    }

    boolean hasUser(String user) {
        return answer("cannot list the users", admin().describeUserScramCredentials().users())
                .contains(user);
    }

    void createUser(String user, String password) {
        var credential =
                new UserScramCredentialUpsertion(
                        user, new ScramCredentialInfo(MECHANISM, SCRAM_ITERATIONS), password);
        answer(
                "cannot create user " + user,
                admin().alterUserScramCredentials(List.of(credential)).all());
    }

    void deleteUser(String user) {
        var credential = new UserScramCredentialDeletion(user, MECHANISM);
        answer(
                "cannot delete user " + user,
                admin().alterUserScramCredentials(List.of(credential)).all());
    }

    /// Adds or removes an ACL.
    ///
    /// @throws WorkloadException with one sentence when it is rejected
    public void setAcl(AclRule acl, boolean exists) {
        ResourcePattern resource =
                new ResourcePattern(
                        ResourceType.fromString(acl.resourceType()),
                        acl.resourceName(),
                        acl.isPrefix() ? PatternType.PREFIXED : PatternType.LITERAL);
        AccessControlEntry entry =
                new AccessControlEntry(
                        acl.principal(),
                        acl.host(),
                        AclOperation.fromString(acl.operation()),
                        acl.allows() ? AclPermissionType.ALLOW : AclPermissionType.DENY);
        AclBinding binding = new AclBinding(resource, entry);
        if (exists) {
            answer("cannot add the ACL", admin().createAcls(List.of(binding)).all());
        } else {
            answer("cannot remove the ACL", admin().deleteAcls(List.of(binding.toFilter())).all());
        }
    }

    /// Moves a partition to other brokers. Returns when the move has started.
    ///
    /// @param replicas the new brokers, preferred leader first
    /// @throws WorkloadException with one sentence when it is rejected
    public void reassign(String topic, int partition, List<Integer> replicas) {
        answer(
                "cannot move " + topic + "-" + partition,
                admin().alterPartitionReassignments(
                                Map.of(
                                        new TopicPartition(topic, partition),
                                        Optional.of(new NewPartitionReassignment(replicas))))
                        .all());
    }

    /// The brokers that hold a partition, the preferred leader first.
    public record Replicas(String topic, int partition, List<Integer> brokers, boolean hasLeader) {}

    /// Those of all partitions, also of Kafka's own topics.
    ///
    /// @throws WorkloadException with one sentence when it fails
    public List<Replicas> replicas() {
        String trouble = "cannot read the topics";
        Set<String> names =
                answer(
                        trouble,
                        admin().listTopics(new ListTopicsOptions().listInternal(true)).names());
        return new TreeMap<>(answer(trouble, admin().describeTopics(names).allTopicNames()))
                .values().stream()
                        .flatMap(topic ->
                                topic.partitions().stream()
                                        .map(each ->
                                                new Replicas(
                                                        topic.name(),
                                                        each.partition(),
                                                        each.replicas().stream()
                                                                .map(Node::id)
                                                                .toList(),
                                                        each.leader() != null
                                                                && each.leader().id() >= 0)))
                        .toList();
    }

    /// Waits until no move keeps a replica on a broker.
    ///
    /// @throws WorkloadException with one sentence when that takes too long
    public void awaitMovesFrom(int broker) {
        String trouble = "cannot move the replicas of broker " + broker;
        long endMs = time.milliseconds() + ANSWER_MS_MAX;
        while (answer(trouble, admin().listPartitionReassignments().reassignments())
                .values()
                .stream()
                .anyMatch(move -> move.replicas().contains(broker))) {
            if (time.milliseconds() >= endMs) {
                throw new WorkloadException(
                        "the replicas of broker " + broker + " are still moving; try again later");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
        }
    }

    /// @throws WorkloadException with one sentence when it fails
    public void unregister(int broker) {
        answer("cannot unregister broker " + broker, admin().unregisterBroker(broker).all());
    }

    /// Deletes a consumer group or a share group.
    ///
    /// @throws WorkloadException with one sentence when it has members
    public void deleteGroup(String group) {
        answer("cannot delete group " + group, admin().deleteConsumerGroups(List.of(group)).all());
    }

    /// Elects a leader for a partition.
    ///
    /// @param unclean whether an out-of-sync replica may win; otherwise the preferred one does
    /// @throws WorkloadException with one sentence when there is no election
    public void elect(String topic, int partition, boolean unclean) {
        answer(
                "cannot elect a leader of " + topic + "-" + partition,
                admin().electLeaders(
                                unclean ? ElectionType.UNCLEAN : ElectionType.PREFERRED,
                                Set.of(new TopicPartition(topic, partition)))
                        .all());
    }

    /// Changes where a group continues to read.
    ///
    /// @throws WorkloadException with one sentence when the group has members, unless the change
    ///   may fail
    public void setOffsets(NewOffsets wanted) {
        String trouble = "cannot set the offsets of group " + wanted.group();
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        offsets(trouble, wanted)
                .forEach((id, offset) -> offsets.put(id, new OffsetAndMetadata(offset)));
        try {
            answer(trouble, admin().alterConsumerGroupOffsets(wanted.group(), offsets).all());
        } catch (WorkloadException e) {
            if (e.getCause() instanceof UnknownMemberIdException) {
                if (wanted.mayFail()) {
                    return;
                }
                throw new WorkloadException(
                        trouble
                                + " while it has members: stop its consumers first. One that"
                                + " crashed counts until its session timeout is over",
                        e);
            }
            throw e;
        }
    }

    /// Removes all members from a group, without waiting for their session timeouts.
    ///
    /// @throws WorkloadException with one sentence when it fails
    public void removeMembers(String group) {
        answer(
                "cannot remove the members of group " + group,
                admin().removeMembersFromConsumerGroup(
                                group, new RemoveMembersFromConsumerGroupOptions())
                        .all());
    }

    /// Fences the producer with a transactional id, which aborts its open transaction.
    ///
    /// @throws WorkloadException with one sentence when it fails
    public void fence(String transactionalId) {
        answer(
                "cannot fence " + transactionalId,
                admin().fenceProducers(List.of(transactionalId)).all());
    }

    /// The offset for each partition.
    private Map<TopicPartition, Long> offsets(String trouble, NewOffsets wanted) {
        List<TopicPartition> partitions =
                wanted.isOfAllPartitions()
                        ? partitions(trouble, wanted.topic())
                        : List.of(new TopicPartition(wanted.topic(), wanted.partition()));
        return switch (wanted.position()) {
            case Position.At(long offset) ->
                    partitions.stream().collect(Collectors.toMap(id -> id, _ -> offset));
            case Position.Beginning() -> listOffsets(trouble, partitions, OffsetSpec.earliest());
            case Position.End() -> listOffsets(trouble, partitions, OffsetSpec.latest());
            case Position.Time(UtcTime time) -> {
                // The ends come first, so that a record that arrives in between is not skipped.
                Map<TopicPartition, Long> offsets =
                        listOffsets(trouble, partitions, OffsetSpec.latest());
                listOffsets(trouble, partitions, OffsetSpec.forTimestamp(time.epochMs()))
                        .forEach((id, offset) -> {
                            if (offset >= 0) {
                                offsets.put(id, offset);
                            }
                        });
                yield offsets;
            }
        };
    }

    private Map<TopicPartition, Long> listOffsets(
            String trouble, List<TopicPartition> partitions, OffsetSpec spec) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        partitions.forEach(id -> asked.put(id, spec));
        answer(trouble, admin().listOffsets(asked).all())
                .forEach((id, found) -> offsets.put(id, found.offset()));
        return offsets;
    }

    private List<TopicPartition> partitions(String trouble, String topic) {
        return answer(trouble, admin().describeTopics(List.of(topic)).allTopicNames())
                .values()
                .stream()
                .flatMap(found -> found.partitions().stream())
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .toList();
    }

    /// The number of partitions of each topic.
    ///
    /// @throws WorkloadException with one sentence when it fails
    public Map<String, Integer> partitions() {
        Map<String, Integer> partitions = new TreeMap<>();
        String trouble = "cannot read the topics";
        answer(
                        trouble,
                        admin().describeTopics(answer(trouble, admin().listTopics().names()))
                                .allTopicNames())
                .forEach((name, topic) -> partitions.put(name, topic.partitions().size()));
        return partitions;
    }

    /// All settings of an owner, by name.
    ///
    /// @throws WorkloadException with one sentence when it fails
    public List<Setting> settings(Owner owner) {
        ConfigResource resource = resource(owner);
        Config config =
                answer(
                                "cannot read the settings of " + owner.text(),
                                admin().describeConfigs(
                                                List.of(resource),
                                                new DescribeConfigsOptions()
                                                        .includeDocumentation(true))
                                        .all())
                        .get(resource);
        return config == null
                ? List.of()
                : config.entries().stream()
                        .map(Administrator::setting)
                        .sorted((a, b) -> a.name().compareTo(b.name()))
                        .toList();
    }

    private static Setting setting(ConfigEntry entry) {
        return new Setting(
                entry.name(),
                entry.value() == null ? "" : entry.value(),
                entry.source().name(),
                entry.isReadOnly(),
                entry.documentation() == null ? "" : entry.documentation());
    }

    /// Changes a setting, or resets it to its default.
    ///
    /// @param value null for the default
    /// @throws WorkloadException with Kafka's error message when it is rejected
    public void set(Owner owner, String name, @Nullable String value) {
        String trouble = "cannot change " + name + " of " + owner.text();
        if (owner instanceof Owner.Clients(QuotaEntity entity)) {
            answer(trouble, admin().alterClientQuotas(List.of(quota(entity, name, value))).all());
            return;
        }
        AlterConfigOp change =
                new AlterConfigOp(
                        new ConfigEntry(name, value == null ? "" : value),
                        value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
        answer(
                trouble,
                admin().incrementalAlterConfigs(Map.of(resource(owner), List.of(change))).all());
    }

    private static ClientQuotaAlteration quota(
            QuotaEntity entity, String key, @Nullable String value) {
        Map<String, @Nullable String> names = new TreeMap<>();
        entity.parts()
                .forEach((type, name) ->
                        names.put(type, name.equals(QuotaEntity.DEFAULT) ? null : name));
        return new ClientQuotaAlteration(
                new ClientQuotaEntity(names),
                List.of(
                        new ClientQuotaAlteration.Op(
                                key, value == null ? null : Double.valueOf(value))));
    }

    private static ConfigResource resource(Owner owner) {
        return switch (owner) {
            case Owner.Topic(String name) -> new ConfigResource(ConfigResource.Type.TOPIC, name);
            case Owner.Broker(int id) ->
                    new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
            case Owner.AllBrokers() -> new ConfigResource(ConfigResource.Type.BROKER, "");
            case Owner.Group(String name) -> new ConfigResource(ConfigResource.Type.GROUP, name);
            case Owner.Producer _, Owner.Clients _ ->
                    throw new WorkloadException("the cluster has no settings of " + owner.text());
        };
    }

    /// See [ClusterTime#skipped].
    void timeSkipped() {
        time.skipped();
    }

    /// Keeps the next request away from brokers that accept connections but never answer. Kafka's
    /// client may pick one from its old metadata and wait out its whole timeout, so a new client
    /// asks the others.
    ///
    /// @param addresses empty for none
    public synchronized void avoid(Set<String> addresses) {
        Admin old = admin;
        if (old != null && !(addresses.isEmpty() && avoided.isEmpty())) {
            admin = null;
            // Its requests may still get their answers.
            Thread.ofVirtual().start(() -> old.close(Duration.ofMillis(ANSWER_MS_MAX)));
        }
        avoided = addresses;
    }

    private String firstAddresses() {
        String all = bootstrap.get();
        String others =
                Stream.of(all.split(",", -1))
                        .filter(each -> !avoided.contains(each))
                        .collect(Collectors.joining(","));
        return others.isEmpty() ? all : others;
    }

    synchronized Admin admin() {
        if (closed) {
            throw new WorkloadException("the cluster is closed");
        }
        Admin open = admin;
        if (open == null) {
            open = ClockedClients.admin(ClientSettings.ofAdmin(CLIENT_ID, firstAddresses()), time);
            admin = open;
        }
        return open;
    }

    <T> T answer(String trouble, KafkaFuture<T> asked) {
        long endMs = time.milliseconds() + ANSWER_MS_MAX;
        try {
            while (true) {
                try {
                    return asked.get(LOOK_MS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    if (time.milliseconds() >= endMs) {
                        throw new WorkloadException(
                                trouble + ": no answer after " + ANSWER_MS_MAX + " ms", e);
                    }
                }
            }
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new WorkloadException(trouble + ": " + cause.getMessage(), cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WorkloadException(trouble + ": interrupted", e);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        time.leave();
        if (admin != null) {
            admin.close(Duration.ZERO);
            admin = null;
        }
    }
}
