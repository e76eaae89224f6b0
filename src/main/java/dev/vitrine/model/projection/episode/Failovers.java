package dev.vitrine.model.projection.episode;

import static java.util.Objects.requireNonNull;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.episode.EpisodeDraft.PhaseDraft;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.Map;
import java.util.TreeMap;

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
                            phase.move(
                                    new Move(group, new Subject.OfNode(broker), null, false),
                                    group));
        }
        if (step != Step.BROKER_IS_SILENT && step != Step.BROKER_STOPS && !failover.isSilent) {
            failover.isSilent = true;
            failover.silentSinceMs = at.atMs();
        }
        open.forEach(this::awaitDecision);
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

    void controllerActivated(int node) {
        open.forEach((broker, failover) -> {
            boolean isItsSuccessor =
                    failover.wasController && !failover.episode.has(Step.NEW_CONTROLLER);
            if (node != broker && (!failover.isDecided || isItsSuccessor)) {
                failover.episode
                        .add(Step.NEW_CONTROLLER, log.now(), node)
                        .by(new Subject.OfNode(node));
                failover.silentSinceMs = log.nowMs();
                awaitDecision(broker, failover);
            }
        });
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
