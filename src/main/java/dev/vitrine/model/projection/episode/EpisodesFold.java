package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.cause.CausesFold;
import dev.vitrine.model.projection.fold.ClientMetadataFold;
import dev.vitrine.model.projection.fold.ClientsFold;
import dev.vitrine.model.projection.fold.GroupsFold;
import dev.vitrine.model.projection.fold.NodesFold;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Observation;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Groups the changes of a run into [Episode]s. A change belongs to the episode of the broker or
/// the group that its reason names, as in the chains of *Why?*. Other events give an episode the
/// phases that change no metadata, such as a client that turns to the new leader. Each phase gets
/// the recorded requests and answers that have brought it about.
public final class EpisodesFold implements Copyable {

    private final EpisodeLog log = new EpisodeLog();
    private final Exchanges exchanges = new Exchanges();
    private final CausesFold causes;
    private final BrokerEpisodes brokers;
    private final GroupEpisodes rebalances;

    /// The number of the first change that is not read yet.
    private long nextChange;

    public EpisodesFold(
            NodesFold nodes,
            TopicsFold topics,
            GroupsFold groups,
            ClientsFold clients,
            ClientMetadataFold metadata,
            CausesFold causes) {
        this.causes = causes;
        ClusterState cluster =
                new ClusterState(nodes, topics, groups, clients, metadata, causes, exchanges);
        brokers = new BrokerEpisodes(log, cluster);
        rebalances = new GroupEpisodes(log, cluster);
    }

    /// Call after the other folds have applied the event.
    ///
    /// @param events the number of events up to this one
    /// @param observation null unless the cluster is watched
    public void apply(Event event, long events, long nowMs, @Nullable Observation observation) {
        log.moveTo(events, nowMs);
        List<ClusterChange> changes = causes.since(nextChange);
        if (!changes.isEmpty()) {
            nextChange = changes.getLast().seq() + 1;
        }
        if (observation == null) {
            Exchange exchange = exchanges.apply(event, log.now());
            brokers.apply(event, changes);
            rebalances.apply(event, changes);
            if (exchange != null) {
                brokers.take(exchange);
                rebalances.take(exchange);
            }
        } else {
            brokers.observed(event, changes);
            rebalances.observed(event, changes, observation.poll().continues());
        }
    }

    /// Notes that requests are missing around the newest event.
    public void markGap() {
        exchanges.forget();
        log.markGap();
    }

    /// Oldest first.
    public List<Episode> view() {
        return log.view();
    }
}
