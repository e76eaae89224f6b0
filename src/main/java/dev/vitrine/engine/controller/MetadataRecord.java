package dev.vitrine.engine.controller;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;

import dev.vitrine.engine.config.Secrets;
import dev.vitrine.engine.event.QuotaEntity;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.engine.event.StoredName;
import dev.vitrine.engine.security.Acl;
import dev.vitrine.engine.security.Scram;
import dev.vitrine.engine.security.ScramKeys;

import org.jspecify.annotations.Nullable;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A record of the metadata log, one change of the cluster's metadata. It is stored as JSON with
/// Kafka's names, so that students can read it. The records are those of Kafka
/// (`RegisterBrokerRecord`, `PartitionChangeRecord`, …) with two differences: a change of a
/// partition has the whole new state and its reason, and the record of a new topic includes its
/// configuration.
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = MetadataRecord.BrokerRegistered.class, name = "BrokerRegistered"),
    @JsonSubTypes.Type(value = MetadataRecord.BrokerFenced.class, name = "BrokerFenced"),
    @JsonSubTypes.Type(value = MetadataRecord.BrokerUnfenced.class, name = "BrokerUnfenced"),
    @JsonSubTypes.Type(
            value = MetadataRecord.BrokerInControlledShutdown.class,
            name = "BrokerInControlledShutdown"),
    @JsonSubTypes.Type(
            value = MetadataRecord.BrokerUnregistered.class,
            name = "BrokerUnregistered"),
    @JsonSubTypes.Type(value = MetadataRecord.TopicCreated.class, name = "TopicCreated"),
    @JsonSubTypes.Type(value = MetadataRecord.TopicDeleted.class, name = "TopicDeleted"),
    @JsonSubTypes.Type(value = MetadataRecord.AclCreated.class, name = "AclCreated"),
    @JsonSubTypes.Type(value = MetadataRecord.AclDeleted.class, name = "AclDeleted"),
    @JsonSubTypes.Type(
            value = MetadataRecord.ScramCredentialSet.class,
            name = "ScramCredentialSet"),
    @JsonSubTypes.Type(
            value = MetadataRecord.ScramCredentialDeleted.class,
            name = "ScramCredentialDeleted"),
    @JsonSubTypes.Type(value = MetadataRecord.PartitionCreated.class, name = "PartitionCreated"),
    @JsonSubTypes.Type(value = MetadataRecord.PartitionChanged.class, name = "PartitionChanged"),
    @JsonSubTypes.Type(value = MetadataRecord.ClientQuotaSet.class, name = "ClientQuotaSet"),
    @JsonSubTypes.Type(value = MetadataRecord.ConfigSet.class, name = "ConfigSet"),
    @JsonSubTypes.Type(value = MetadataRecord.FeatureLevel.class, name = "FeatureLevel"),
    @JsonSubTypes.Type(
            value = MetadataRecord.ProducerIdsAllocated.class,
            name = "ProducerIdsAllocated")
})
public sealed interface MetadataRecord {

    /// What this record changes, in a plain sentence without a full stop.
    String text();

    /// The reason of the controller's decision; [Reason#NONE] when it followed a request.
    default Reason why() {
        return Reason.NONE;
    }

    /// A broker registered and got an epoch: the offset of the record that first registered this
    /// incarnation.
    ///
    /// @param incarnationId identifies the broker's process, base64 of 16 bytes; new at each start
    /// @param rack empty when unknown
    /// @param logDirs the ids of its log directories
    record BrokerRegistered(
            int brokerId,
            long brokerEpoch,
            String incarnationId,
            String host,
            int port,
            String rack,
            boolean fenced,
            boolean inControlledShutdown,
            @OmitEmpty List<String> logDirs)
            implements MetadataRecord {
        public BrokerRegistered {
            logDirs = emptyIfNull(logDirs);
        }

        /// For uses without log directories.
        public BrokerRegistered(
                int brokerId,
                long brokerEpoch,
                String incarnationId,
                String host,
                int port,
                String rack,
                boolean fenced,
                boolean inControlledShutdown) {
            this(
                    brokerId,
                    brokerEpoch,
                    incarnationId,
                    host,
                    port,
                    rack,
                    fenced,
                    inControlledShutdown,
                    List.of());
        }

        @Override
        public String text() {
            String state =
                    inControlledShutdown ? ", shutting down" : fenced ? ", still fenced" : "";
            return "broker "
                    + brokerId
                    + " registered at "
                    + host
                    + ":"
                    + port
                    + (rack.isEmpty() ? "" : " in rack " + rack)
                    + " with broker epoch "
                    + brokerEpoch
                    + state;
        }
    }

    /// The broker counts as dead and may not lead partitions.
    record BrokerFenced(int brokerId, long brokerEpoch, Reason why) implements MetadataRecord {
        @Override
        public String text() {
            return "broker " + brokerId + " is fenced: " + ReasonText.of(why);
        }
    }

    record BrokerUnfenced(int brokerId, long brokerEpoch) implements MetadataRecord {
        @Override
        public String text() {
            return "broker " + brokerId + " is alive and may lead";
        }
    }

    /// The broker asked to stop. Until it registers again, it becomes no leader and joins no
    /// in-sync set.
    record BrokerInControlledShutdown(int brokerId, long brokerEpoch) implements MetadataRecord {
        @Override
        public String text() {
            return "broker " + brokerId + " wants to stop and hands over what it leads";
        }
    }

    record BrokerUnregistered(int brokerId, long brokerEpoch) implements MetadataRecord {
        @Override
        public String text() {
            return "broker " + brokerId + " is no longer part of the cluster";
        }
    }

    /// @param topicId base64 of 16 bytes, never used twice
    /// @param configs the configuration from the request, by name
    record TopicCreated(String name, String topicId, SortedMap<String, String> configs)
            implements MetadataRecord {
        public TopicCreated {
            configs = Collections.unmodifiableSortedMap(new TreeMap<>(configs));
        }

        @Override
        public String text() {
            String set =
                    configs.entrySet().stream()
                            .map(Map.Entry::toString)
                            .collect(Collectors.joining(", "));
            return "topic " + name + " is created" + (set.isEmpty() ? "" : " with " + set);
        }
    }

    /// The topic is deleted with its partitions and its configuration.
    record TopicDeleted(String name, String topicId) implements MetadataRecord {
        @Override
        public String text() {
            return "topic " + name + " is deleted";
        }
    }

    /// The initial state of a partition. The leader and the in-sync set are replicas that were
    /// active at that time.
    ///
    /// @param replicas the preferred leader first
    /// @param why [Reason#NONE] when the partition was created together with its topic
    record PartitionCreated(
            String topic,
            String topicId,
            int partition,
            List<Integer> replicas,
            @OmitEmpty List<Integer> addingReplicas,
            @OmitEmpty List<Integer> removingReplicas,
            List<Integer> isr,
            @OmitEmpty List<Integer> elr,
            @OmitEmpty List<Integer> lastKnownElr,
            int leader,
            int leaderEpoch,
            int partitionEpoch,
            @OmitEmpty Reason why)
            implements MetadataRecord {
        public PartitionCreated {
            replicas = List.copyOf(replicas);
            addingReplicas = emptyIfNull(addingReplicas);
            removingReplicas = emptyIfNull(removingReplicas);
            isr = List.copyOf(isr);
            elr = emptyIfNull(elr);
            lastKnownElr = emptyIfNull(lastKnownElr);
        }

        /// For a partition of a new topic, which has no reassignment and no eligible replicas.
        public PartitionCreated(
                String topic,
                String topicId,
                int partition,
                List<Integer> replicas,
                List<Integer> isr,
                int leader,
                int leaderEpoch,
                int partitionEpoch) {
            this(
                    topic,
                    topicId,
                    partition,
                    replicas,
                    List.of(),
                    List.of(),
                    isr,
                    List.of(),
                    List.of(),
                    leader,
                    leaderEpoch,
                    partitionEpoch,
                    Reason.NONE);
        }

        @Override
        public String text() {
            return "partition "
                    + topic
                    + "-"
                    + partition
                    + " is created on brokers "
                    + ids(replicas)
                    + ", "
                    + leading(leader, leaderEpoch, isr);
        }
    }

    /// The new state of a partition. The partition epoch is one more than before. The leader epoch
    /// is one more if the leader changed, to or from none too, or if a replica was removed.
    ///
    /// @param leader -1 when no replica may lead
    record PartitionChanged(
            String topic,
            String topicId,
            int partition,
            List<Integer> replicas,
            @OmitEmpty List<Integer> addingReplicas,
            @OmitEmpty List<Integer> removingReplicas,
            List<Integer> isr,
            @OmitEmpty List<Integer> elr,
            @OmitEmpty List<Integer> lastKnownElr,
            int leader,
            int leaderEpoch,
            int partitionEpoch,
            Reason why)
            implements MetadataRecord {
        public PartitionChanged {
            replicas = List.copyOf(replicas);
            addingReplicas = emptyIfNull(addingReplicas);
            removingReplicas = emptyIfNull(removingReplicas);
            isr = List.copyOf(isr);
            elr = emptyIfNull(elr);
            lastKnownElr = emptyIfNull(lastKnownElr);
        }

        @Override
        public String text() {
            return topic
                    + "-"
                    + partition
                    + (leader == LeaderElection.NO_LEADER ? " " : " is ")
                    + leading(leader, leaderEpoch, isr)
                    + (elr.isEmpty() ? "" : ", eligible " + ids(elr))
                    + (addingReplicas.isEmpty() ? "" : ", adding " + ids(addingReplicas))
                    + (removingReplicas.isEmpty() ? "" : ", removing " + ids(removingReplicas))
                    + ": "
                    + ReasonText.of(why);
        }
    }

    /// A configuration was set, or returned to its default when the value is null.
    ///
    /// @param resource the name of a topic, a group or a client metrics subscription, or the id of
    ///   a broker; empty for the default for all brokers
    record ConfigSet(ResourceType resourceType, String resource, String key, @Nullable String value)
            implements MetadataRecord {
        @Override
        public String text() {
            return value == null
                    ? key + " of " + resourceText() + " goes back to its default"
                    : key + " of " + resourceText() + " is set to " + Secrets.shown(key, value);
        }

        /// The resource, in words: `topic orders`.
        String resourceText() {
            return switch (resourceType) {
                case TOPIC -> "topic " + resource;
                case BROKER -> resource.isEmpty() ? "all brokers" : "broker " + resource;
                case BROKER_LOGGER -> "the loggers of broker " + resource;
                case CLIENT_METRICS -> "the metrics subscription " + resource;
                case GROUP -> "group " + resource;
            };
        }
    }

    /// A quota of clients was set, or removed when the value is null.
    record ClientQuotaSet(QuotaEntity entity, String key, @Nullable Double value)
            implements MetadataRecord {
        @Override
        public String text() {
            return "the quota "
                    + key
                    + " of "
                    + entity.text()
                    + (value == null ? " is removed" : " is set to " + valueText());
        }

        /// Without an exponent, and without decimals that are 0.
        @Nullable String valueText() {
            return value == null
                    ? null
                    : BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
        }
    }

    /// The finalized level of a feature; 0 when it is disabled.
    record FeatureLevel(String feature, int level) implements MetadataRecord {
        @Override
        public String text() {
            return level == 0
                    ? "feature " + feature + " is off"
                    : "feature " + feature + " is at level " + level;
        }
    }

    /// A broker got a block of producer ids. The next block starts at `nextProducerId`.
    record ProducerIdsAllocated(int brokerId, long brokerEpoch, long nextProducerId)
            implements MetadataRecord {
        @Override
        public String text() {
            return "broker "
                    + brokerId
                    + " may hand out producer ids up to "
                    + (nextProducerId - 1);
        }
    }

    record AclCreated(Acl acl) implements MetadataRecord {
        @Override
        public String text() {
            return "an ACL is created: " + acl.text();
        }
    }

    record AclDeleted(Acl acl) implements MetadataRecord {
        @Override
        public String text() {
            return "an ACL is deleted: " + acl.text();
        }
    }

    record ScramCredentialSet(String user, Scram mechanism, ScramKeys keys)
            implements MetadataRecord {
        @Override
        public String text() {
            return "user " + user + " has a new password for " + mechanism.text();
        }
    }

    record ScramCredentialDeleted(String user, Scram mechanism) implements MetadataRecord {
        @Override
        public String text() {
            return "user " + user + " can no longer log in with " + mechanism.text();
        }
    }

    private static String leading(int leader, int leaderEpoch, List<Integer> isr) {
        String leaderText =
                leader == LeaderElection.NO_LEADER ? "has no leader" : "led by broker " + leader;
        return leaderText + ", epoch " + leaderEpoch + ", in sync " + ids(isr);
    }

    private static String ids(List<Integer> brokers) {
        return brokers.isEmpty()
                ? "nobody"
                : brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /// A field that is empty in most records. The JSON then omits it. Older records do not have it.
    @JacksonAnnotationsInside
    @JsonProperty
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @Target({ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER})
    @Retention(RetentionPolicy.RUNTIME)
    @interface OmitEmpty {}

    private static <T> List<T> emptyIfNull(@Nullable List<T> list) {
        return list == null ? List.of() : List.copyOf(list);
    }

    /// The type of the record, as in the JSON field `type`.
    default String type() {
        return StoredName.of(getClass());
    }

    default byte[] encode() {
        try {
            return MetadataJson.MAPPER.writeValueAsBytes(this);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a record that is not JSON: " + this, e);
        }
    }

    /// Decodes the bytes of [#encode].
    ///
    /// @throws BadMetadataRecord when this version cannot decode the bytes
    static MetadataRecord decode(ByteBuffer json) {
        String text = StandardCharsets.UTF_8.decode(json.duplicate()).toString();
        try {
            return MetadataJson.MAPPER.readValue(text, MetadataRecord.class);
        } catch (InvalidTypeIdException e) {
            throw new BadMetadataRecord(
                    e.getTypeId() == null
                            ? "a metadata record without a type: " + text
                            : "unknown type of metadata record " + e.getTypeId() + ": " + text,
                    e);
        } catch (JsonProcessingException e) {
            throw new BadMetadataRecord(
                    "malformed metadata record (" + e.getOriginalMessage() + "): " + text, e);
        }
    }
}
