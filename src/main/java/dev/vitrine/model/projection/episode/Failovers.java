package dev.vitrine.model.projection.episode;

import static java.util.Objects.requireNonNull;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.episode.EpisodeDraft.PhaseDraft;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;

/// Builds the episodes of brokers that die, stop, pause or are cut off, up to the controller's
/// decision.
final class Failovers implements Copyable {

    /// A heartbeat counts as missing after the broker's session timeout divided by this number.
    private static final int SESSION_PARTS = 3;

    private final EpisodeLog log;
    private final ClusterState cluster;

    /// The newest failover of each broker, until that broker works again.
    private final Map<Integer, Failover> open = new TreeMap<>();

    private static final class Failover implements Copyable {

        final EpisodeDraft episode;
        final boolean wasController;

        /// Whether the controller has to wait for the end of the broker's session.
        boolean isSilent;

        boolean isDecided;

        /// Whether the broker has begun to stop, and its next heartbeat says so.
        boolean isAboutToAsk;

        /// When the broker fell silent, or a new controller began its session again.
        long silentSinceMs;

        Failover(EpisodeDraft episode, boolean wasController) {
            this.episode = episode;
            this.wasController = wasController;
        }
    }

    Failovers(EpisodeLog log, ClusterState cluster) {
        this.log = log;
        this.cluster = cluster;
    }

    /// Begins a failover. A broker that has failed already continues its episode.
    ///
    /// @param step the way in which the broker fails
    /// @param controller the active controller before the failure
    void fail(int broker, Step step, Episode.Mark at, int controller) {
        Failover failover = open.get(broker);
        if (failover == null) {
            failover = begin(broker, controller == broker);
            PhaseDraft phase =
                    failover.episode.add(step, at, controller).by(new Subject.OfNode(broker));
            cluster.partitions()
                    .filter(each -> each.leader() == broker)
                    .forEach(each -> phase.move(each.id(), new Subject.OfNode(broker), null));
            cluster.groups().view().stream()
                    .filter(each -> each.coordinator() == broker && !each.members().isEmpty())
                    .map(each -> new Subject.OfGroup(each.name()))
                    .forEach(group ->
                            phase.move(new Move(group, new Subject.OfNode(broker), null), group));
            phase.with(leaderless(broker));
            failover.isAboutToAsk = step == Step.BROKER_STOPS;
            if (step == Step.BROKER_DIES) {
                addFailedRequests(failover.episode);
            }
        }
        if (step != Step.BROKER_IS_SILENT && step != Step.BROKER_STOPS && !failover.isSilent) {
            failover.isSilent = true;
            failover.silentSinceMs = at.atMs();
        }
        open.forEach(this::awaitDecision);
    }

    private PhaseDetail leaderless(int broker) {
        List<TopicPartition> ids =
                cluster.partitions()
                        .filter(each -> each.leader() != broker && !cluster.works(each.leader()))
                        .map(Snapshot.PartitionView::id)
                        .toList();
        return ids.isEmpty() ? PhaseDetail.NONE : new PhaseDetail.Leaderless(ids);
    }

    /// Adds the writes and fetches that the dead broker will never answer.
    private void addFailedRequests(EpisodeDraft episode) {
        for (Exchange each : cluster.exchanges().failed()) {
            if (each.isMetadataFetch()) {
                each.addTo(episode, Arrow.Kind.FAILED_METADATA_FETCH, Arrow.Content.NONE);
            } else if (each.isOfClient()
                    && (each.api == RequestApi.PRODUCE || each.api.fetches())) {
                each.addTo(
                        episode,
                        each.api.fetches() ? Arrow.Kind.FAILED_FETCH : Arrow.Kind.FAILED_WRITE,
                        Arrow.Content.NONE);
            }
        }
    }

    /// Adds a broker's heartbeat to the failovers in which it matters.
    void take(Exchange exchange) {
        if (exchange.api != RequestApi.BROKER_HEARTBEAT
                || exchange.answer() != null
                || exchange.request.node() != cluster.controller()) {
            return;
        }
        open.forEach((broker, failover) -> {
            if (broker == exchange.request.fromNode()) {
                if (failover.isAboutToAsk && failover.episode.isAt(Step.BROKER_STOPS)) {
                    exchange.addTo(failover.episode, Arrow.Kind.WANTS_TO_STOP, Arrow.Content.NONE);
                }
                failover.isAboutToAsk = false;
            } else if (!failover.isDecided && failover.episode.isAt(Step.NO_HEARTBEAT)) {
                exchange.addTo(failover.episode, Arrow.Kind.HEARTBEAT, Arrow.Content.NONE);
            }
        });
    }

    private Failover begin(int broker, boolean wasController) {
        Failover failover =
                new Failover(
                        log.begin(Episode.Kind.FAILOVER, new Subject.OfNode(broker)),
                        wasController);
        failover.isDecided = cluster.isFenced(broker);
        open.put(broker, failover);
        return failover;
    }

    private void awaitDecision(int broker, Failover failover) {
        if (failover.isDecided) {
            return;
        }
        if (cluster.lacksMajority()) {
            failover.episode.markStuckAt(Step.NEW_CONTROLLER);
        } else {
            failover.episode.await(
                    hasController(broker) ? Step.DECISION : Step.NEW_CONTROLLER,
                    cluster.brokerSessionMs());
        }
    }

    private boolean hasController(int broker) {
        int controller = cluster.controller();
        return controller != broker && cluster.works(controller) && !cluster.lacksMajority();
    }

    /// @param returns the episode of a broker's return, which continues the broker's failover; null
    ///   if it is not back
    /// @return the episodes that have got a phase for the new controller
    List<EpisodeDraft> controllerActivated(int node, IntFunction<@Nullable EpisodeDraft> returns) {
        List<EpisodeDraft> told = new ArrayList<>();
        open.forEach((broker, failover) -> {
            boolean isItsSuccessor =
                    failover.wasController && !failover.episode.has(Step.NEW_CONTROLLER);
            EpisodeDraft back = returns.apply(broker);
            if ((node != broker || back != null) && (!failover.isDecided || isItsSuccessor)) {
                told.add(back == null ? failover.episode : back);
                told.getLast()
                        .add(Step.NEW_CONTROLLER, log.now(), node)
                        .by(new Subject.OfNode(node));
                failover.silentSinceMs = log.nowMs();
                awaitDecision(broker, failover);
            }
        });
        return told;
    }

    /// Notes that a failed broker runs again, so that its failover waits for no heartbeat.
    void markBack(int broker) {
        Optional.ofNullable(open.get(broker)).ifPresent(it -> it.isSilent = false);
    }

    /// Adds the phase of missing heartbeats where it is due. No event reports a missing heartbeat,
    /// so this runs after every event.
    void timePassed() {
        if (!open.isEmpty()) {
            open.forEach(this::beginWait);
        }
    }

    private void beginWait(int broker, Failover failover) {
        if (failover.isDecided
                || !failover.isSilent
                || failover.episode.isAt(Step.NO_HEARTBEAT)
                || failover.episode.isFull()) {
            return;
        }
        long sessionMs = cluster.brokerSessionMs();
        if (log.nowMs() - failover.silentSinceMs >= sessionMs / SESSION_PARTS
                && hasController(broker)) {
            failover.episode
                    .add(Step.NO_HEARTBEAT, log.now(), cluster.controller())
                    .by(new Subject.OfNode(cluster.controller()))
                    .because(new Reason.BrokerSessionTimedOut(sessionMs));
        }
    }

    /// Marks a broker's failover as decided, and returns its episode. Begins a failover if no event
    /// has shown the failure.
    EpisodeDraft decide(int broker) {
        Failover failover =
                open.containsKey(broker) ? requireNonNull(open.get(broker)) : begin(broker, false);
        failover.isDecided = true;
        return failover.episode;
    }

    boolean isOpen(int broker) {
        return open.containsKey(broker);
    }

    /// Whether a broker has failed, and the controller has not decided yet.
    boolean isUndecided(int broker) {
        Failover failover = open.get(broker);
        return failover != null && !failover.isDecided;
    }

    /// Closes the failover of a broker that works again.
    void end(int broker) {
        Failover failover = open.remove(broker);
        if (failover != null && !failover.isDecided) {
            failover.episode.awaitNothing();
        }
    }
}
