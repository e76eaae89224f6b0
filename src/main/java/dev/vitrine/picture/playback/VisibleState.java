package dev.vitrine.picture.playback;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The parts of a snapshot that the stage shows, as lists to compare.
public final class VisibleState {
    private VisibleState() {}

    /// All that the stage can show. Unchanged parts are the same objects, so comparing is cheap.
    public static List<Object> parts(Snapshot now) {
        return List.of(
                now.nodes(),
                now.controller(),
                now.topics(),
                now.clients(),
                now.clientMetadata(),
                now.groups(),
                now.transactions(),
                now.traffic(),
                now.diagnostics().obstacles(),
                now.rights(),
                now.diagnostics().topicCreation(),
                now.diagnostics().tables(),
                now.sampled());
    }

    /// The parts without the values that change with each heartbeat, fetch and commit: request
    /// counts, the lag history, and the logs of internal topics.
    public static List<Object> news(Snapshot now) {
        List<Object> news = new ArrayList<>();
        news.add(parts(now.with(List.of(), List.of(), List.of())));
        for (TopicView topic : now.topics()) {
            news.add(
                    topic.internal()
                            ? topic.partitions().stream()
                                    .map(each -> List.of(each.leader(), each.isr()))
                                    .toList()
                            : topic);
        }
        for (ClientView client : now.clients()) {
            news.add(
                    Arrays.asList(
                            client.name(),
                            client.settings(),
                            client.goneAtMs(),
                            client.produced(),
                            client.consumed(),
                            client.readReplicas(),
                            client.requests().keySet(),
                            client.errors(),
                            client.delivery(),
                            client.run(),
                            client.outside()));
            for (Snapshot.Link link : client.links()) {
                news.add(List.of(link.node(), link.connections(), link.produced(), link.fetched()));
            }
        }
        for (GroupView group : now.groups()) {
            news.add(
                    List.of(
                            group.name(),
                            group.coordinator(),
                            group.state(),
                            group.generation(),
                            group.members(),
                            group.lags(),
                            group.past(),
                            group.shares()));
        }
        return news;
    }
}
