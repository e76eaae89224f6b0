package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.ClientMetadata;
import dev.vitrine.model.projection.snapshot.ClientRole;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.OutsideClient;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Computes one [OutsideClient] from its requests and their responses.
final class OutsideClientFold implements Copyable {
    /// The default ids of Java's consumer, the console consumer and the consumers of Kafka Streams.
    private static final Pattern CONSUMER_ID = Pattern.compile("consumer-.*|.*-consumer");

    private final String clientId;
    private final Set<String> writes = new TreeSet<>();
    private final Set<String> reads = new TreeSet<>();
    private final Map<TopicPartition, Integer> sendsTo = new HashMap<>();
    private final Map<TopicPartition, Integer> fetchesFrom = new HashMap<>();
    private boolean seemsToConsume;
    private String group = "";

    private String acks = "";
    private boolean isIdempotent;
    private String transactionalId = "";

    OutsideClientFold(String clientId) {
        this.clientId = clientId;
        this.seemsToConsume = CONSUMER_ID.matcher(clientId).matches();
    }

    /// @param about the partitions that the request names and that exist
    void requested(Event.RequestReceived event, ClientRole role, List<TopicPartition> about) {
        actsAs(role, event.group());
        for (TopicPartition id : about) {
            if (role == ClientRole.PRODUCER) {
                add(writes, id.topic());
            } else if (role == ClientRole.CONSUMER) {
                add(reads, id.topic());
            }
        }
        RequestApi api = RequestApi.of(event.api());
        if (api == RequestApi.PRODUCE || api.fetches()) {
            Map<TopicPartition, Integer> brokers = api.fetches() ? fetchesFrom : sendsTo;
            for (TopicPartition id : about) {
                if (brokers.size() < ClientMetadata.PARTITIONS_MAX || brokers.containsKey(id)) {
                    brokers.put(id, event.node());
                }
            }
        }
        Event.Sender sender = event.sender();
        if (sender != null && role == ClientRole.PRODUCER) {
            transactionalId = sender.transactionalId();
            if (!sender.acks().isEmpty()) {
                acks = sender.acks();
                isIdempotent = sender.producerId() != Event.Sender.NO_PRODUCER_ID;
            }
        }
    }

    /// Marks the client as a probable consumer if the role suggests that, and stores its group.
    ///
    /// @param itsGroup empty to keep the known group
    void actsAs(ClientRole role, String itsGroup) {
        if (role == ClientRole.CONSUMER || role == ClientRole.PROBABLY_CONSUMER) {
            seemsToConsume = true;
            group = itsGroup.isEmpty() ? group : itsGroup;
        }
    }

    void assigned(Event.GroupMember member) {
        member.assignment()
                .forEach((topic, partitions) -> {
                    if (!partitions.isEmpty()) {
                        add(reads, topic);
                    }
                });
    }

    private static void add(Set<String> topics, String topic) {
        if (topics.size() < SnapshotLimits.CLIENT_TOPICS_MAX) {
            topics.add(topic);
        }
    }

    /// Whether the client id or a request suggests a consumer. The client may still turn out to be
    /// a producer or an admin client.
    boolean seemsToConsume() {
        return seemsToConsume;
    }

    /// The group that its requests named last; empty for none.
    String group() {
        return group;
    }

    /// The counts and the present subscription come from the client's account.
    OutsideClient view(String name, AccountsFold accounts) {
        return new OutsideClient(
                clientId,
                List.copyOf(writes),
                reads.stream().filter(topic -> !accounts.hasUnsubscribed(name, topic)).toList(),
                accounts.count(name, ClientAccount.Count.WRITTEN),
                accounts.count(name, ClientAccount.Count.FETCHED),
                acks,
                isIdempotent,
                transactionalId,
                Collections.unmodifiableMap(new HashMap<>(sendsTo)),
                Collections.unmodifiableMap(new HashMap<>(fetchesFrom)));
    }
}
