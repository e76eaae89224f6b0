package dev.vitrine.model.projection.wait;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.OutsideClient;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Link;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The topics that a client uses.
final class ClientTopics {
    private ClientTopics() {}

    /// All partitions of the topics that a client was started with. For a client from outside,
    /// those that its requests have named.
    ///
    /// @param api [RequestApi#PRODUCE] or [RequestApi#FETCH]
    static List<PartitionView> partitions(Snapshot snapshot, ClientView client, RequestApi api) {
        Set<TopicPartition> named = new HashSet<>();
        OutsideClient seen = client.outside();
        if (seen != null && api == RequestApi.PRODUCE) {
            // A fault may have closed the connections on which it wrote.
            named.addAll(seen.sendsTo().keySet());
        }
        for (Link link : client.links()) {
            named.addAll(api == RequestApi.PRODUCE ? link.produced() : link.fetched());
        }
        for (Snapshot.Message message : snapshot.messages()) {
            if (message.from().equals(client.name()) && RequestApi.of(message.api()) == api) {
                named.addAll(message.about());
            }
        }
        return snapshot.partitions().stream()
                .filter(each ->
                        client.inApp()
                                ? client.topics().contains(each.id().topic())
                                : named.contains(each.id()))
                .toList();
    }

    /// One reason to wait for each of the client's topics that does not exist.
    static List<Wait> missing(Snapshot snapshot, NodeWaits nodes, ClientView client) {
        List<Wait> reasons = new ArrayList<>();
        for (String topic : client.topics()) {
            if (snapshot.topic(topic) == null) {
                Subject about = new Subject.OfTopic(topic);
                List<Wait> causes = new ArrayList<>(nodes.last(Kind.TOPIC, about));
                causes.addAll(nodes.noController());
                Message text = Message.of("topic %s does not exist", topic);
                reasons.add(
                        Wait.State.of(text, about, causes)
                                .rootedIn(Cause.of(Cause.Kind.SETTING, text, "", 0, about)));
            }
        }
        return reasons;
    }
}
