package dev.vitrine.picture.frames.parts;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.projection.snapshot.Obstacles;
import dev.vitrine.model.projection.snapshot.Obstacles.LinkFault;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Timeouts;
import dev.vitrine.model.projection.snapshot.Timeouts.Kind;
import dev.vitrine.model.projection.snapshot.Timeouts.Timeout;
import dev.vitrine.model.projection.wait.MemberSession;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Decides which brokers and clients get a [Countdown]. An expired or very long countdown is shown
/// only while a text refers to it.
public record Countdowns(StageScene scene) {
    private static final long UNASKED_MS_MAX = 60_000;
    private static final int HEARTBEAT =
            Fault.apiNames().indexOf(RequestApi.BROKER_HEARTBEAT.name());

    /// Whether the seconds of a countdown may change without another event.
    public static boolean mayRun(Snapshot snapshot) {
        Obstacles obstacles = snapshot.diagnostics().obstacles();
        return !obstacles.linkFaults().isEmpty()
                || !snapshot.usage().vanished().isEmpty()
                || snapshot.nodes().stream().anyMatch(node -> node.state() == NodeState.PAUSED)
                || obstacles.timeouts().members().values().stream()
                        .anyMatch(each -> !each.hasRunOut());
    }

    private Obstacles obstacles() {
        return scene.snapshot().diagnostics().obstacles();
    }

    public Optional<Countdown> of(StageClient client) {
        Optional<Timeout> timeout =
                client.group() == null || client.member() == null
                        ? MemberSession.expired(scene.snapshot(), client.name())
                        : new MemberSession(scene.snapshot(), client.group(), client.member())
                                .anyTimeout();
        List<Subject> about = List.of(new Subject.OfClient(client.name()));
        return timeout.flatMap(
                each -> shown("client-" + client.name(), each, about, Term.HEARTBEAT));
    }

    /// The countdown of a broker's session, or else of its replica lag.
    public Optional<Countdown> of(NodeView node) {
        // An episode draws its own ring for the timeout.
        return node.broker() && !scene.snapshot().isWatched()
                ? session(node)
                        .or(() -> lag(node))
                        .filter(each -> each.isReferenced() || !scene.episode().isAbout(node.id()))
                : Optional.empty();
    }

    private Optional<Countdown> session(NodeView node) {
        Snapshot.Controller controller = scene.snapshot().controller();
        if (!controller.isKnown() && !node.fenced()) {
            return Optional.empty();
        }
        OptionalLong silent =
                switch (node.state()) {
                    case STOPPING, STOPPED, UNREACHABLE -> OptionalLong.empty();
                    case RUNNING -> heartbeatsStopped(node.id(), controller);
                    case PAUSED, KILLED, POWER_LOST, DISK_FAILED, FAILED ->
                            OptionalLong.of(node.sinceMs());
                };
        // A paused or dead controller does not end its own broker's session.
        if (silent.isEmpty() || controller.node() == node.id()) {
            return Optional.empty();
        }
        Timeouts limits = obstacles().timeouts();
        long sinceMs = Math.max(silent.getAsLong(), limits.controllerSinceMs());
        Timeout timeout =
                new Timeout(Kind.BROKER_SESSION, sinceMs, limits.brokerSessionMs(), node.fenced());
        List<Subject> about = List.of(new Subject.OfNode(node.id()));
        return shown("broker-" + node.id(), timeout, about, Term.HEARTBEAT);
    }

    private OptionalLong heartbeatsStopped(int node, Snapshot.Controller controller) {
        if (!controller.isKnown()) {
            return OptionalLong.empty();
        }
        LinkEnd from = LinkEnd.of(node);
        LinkEnd to = LinkEnd.of(controller.node());
        return obstacles().linkFaults().stream()
                .filter(each -> {
                    Links links = Links.CLEAR.with(each.fault());
                    return links.isHeld(HEARTBEAT, from, to, false, false) || links.isCut(from, to);
                })
                .mapToLong(LinkFault::sinceMs)
                .min();
    }

    /// The countdown until a follower that has stopped fetching leaves the ISR. A follower that has
    /// every record stays in sync, however long it is silent.
    private Optional<Countdown> lag(NodeView node) {
        List<Subject> about = new ArrayList<>(List.of(new Subject.OfNode(node.id())));
        long sinceMs = Long.MAX_VALUE;
        boolean hasRunOut = true;
        for (PartitionView partition : scene.rowsOn(node.id())) {
            Replication replication = new Replication(scene, partition);
            OptionalLong stopped = replication.stoppedSinceMs(node.id());
            ReplicaView log = partition.log(node.id());
            if (stopped.isPresent() && log != null && log.logEndOffset() < partition.logEnd()) {
                about.add(replication.replica(node.id()));
                sinceMs = Math.min(sinceMs, stopped.getAsLong());
                hasRunOut &= !partition.isr().contains(node.id());
            }
        }
        long limitMs = obstacles().timeouts().lagMaxMs();
        // The follower may be out of sync for another reason, such as a restart.
        if (about.size() == 1 || (hasRunOut && scene.snapshot().atMs() - sinceMs < limitMs / 2)) {
            return Optional.empty();
        }
        Timeout timeout = new Timeout(Kind.LAG, sinceMs, limitMs, hasRunOut);
        return shown("broker-" + node.id(), timeout, about, Term.ISR);
    }

    private Optional<Countdown> shown(String id, Timeout timeout, List<Subject> about, Term term) {
        boolean isReferenced =
                about.stream().anyMatch(each -> scene.refersTo(Sign.COUNTDOWN, each));
        boolean matters =
                scene.explains(term) && !timeout.hasRunOut() && timeout.limitMs() <= UNASKED_MS_MAX;
        return isReferenced || matters
                ? Optional.of(new Countdown(scene, "countdown-" + id, timeout, about, isReferenced))
                : Optional.empty();
    }
}
