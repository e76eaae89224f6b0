package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ConsumerPlan.Commit;
import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.ClientTraffic;
import dev.vitrine.picture.scene.ErrorLook;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Membership;
import dev.vitrine.picture.scene.PartState;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;

import org.jspecify.annotations.Nullable;

/// The state of a client, shown in a pill beside its name.
public enum ClientState {
    /// A member with partitions, whether or not records wait there.
    WORKING(english("active"), Colour.GOOD_TEXT, false),
    /// The consumer needs processing time for each record, and records are left.
    BUSY(english("busy"), Colour.GOOD_TEXT, false),
    /// A member without partitions.
    IDLE(english("idle"), Colour.WARNING_TEXT, false),
    /// The client was told to pause, or has given up its partitions for a rebalance.
    PAUSED(english("paused"), Colour.WARNING_TEXT, true),
    /// A broker refuses the records of a producer.
    REFUSED(english("refused"), Colour.DANGER_TEXT, true),
    /// A producer's records got an error, but they may be stored.
    UNCONFIRMED(english("not confirmed"), Colour.WARNING_TEXT, true),
    /// A producer waits in `send()`, because no broker tells it about its topic.
    BLOCKED(english("blocked"), Colour.WARNING_TEXT, true),
    /// A static member that has stopped. Its group keeps its membership.
    AWAY(english("away"), Colour.WARNING_TEXT, true),
    LEFT(english("left"), Colour.MUTED, false),
    /// The client has stopped, and no group is shown that it could have left.
    CLOSED(english("closed"), Colour.MUTED, false),
    /// A client from outside has lost its connections by a fault, and may still run.
    NOT_CONNECTED(english("not connected"), Colour.MUTED, false),
    /// A client from outside has closed its connections, for an unknown reason.
    GONE(english("gone"), Colour.MUTED, false),

    CRASHED(english("crashed"), Colour.DANGER_TEXT, true),
    /// The consumer still runs, but is no longer a member of its group.
    THROWN_OUT(english("thrown out"), Colour.DANGER_TEXT, true),
    /// A newer producer has its `transactional.id`.
    FENCED(english("fenced"), Colour.DANGER_TEXT, true),
    /// The client ended with an exception.
    FAILED(english("failed"), Colour.DANGER_TEXT, true);

    private static final String COMMIT = "commit";

    private final String word;
    private final Colour colour;
    private final boolean isFilled;

    ClientState(String word, Colour colour, boolean isFilled) {
        this.word = word;
        this.colour = colour;
        this.isFilled = isFilled;
    }

    /// @return null for a running client whose state needs no pill
    public static @Nullable ClientState of(
            StageClient client, StageScene scene, RecordContents contents) {
        ClientView view = client.view();
        if (view == null) {
            return null;
        }
        if (!view.isHere() && !view.inApp() && scene.snapshot().usage().mayRun(view.name())) {
            return NOT_CONNECTED;
        }
        Membership membership = new Membership(client);
        if (!view.isHere() || view.run().wasToldToStop()) {
            return ended(view, membership, scene);
        }
        if (membership.isThrownOut()) {
            return THROWN_OUT;
        }
        if (scene.snapshot().isPaused(view)) {
            return PAUSED;
        }
        // In a lesson, the producer's card says its state in a sentence, unless a text refers to
        // the pill.
        if (client.kind() == StageClient.Kind.PRODUCER
                && (scene.has(Feature.PRODUCER_STATES)
                        || scene.refersTo(Sign.STATE, new Subject.OfClient(view.name())))) {
            return ofProducer(view, scene.traffic());
        }
        GroupView group = client.group();
        // The cards of free play are small, and its rebalances are over before they are read.
        if (group == null
                || client.member() == null
                || group.isShared()
                || !group.hasConsumers()
                || !scene.has(Feature.CLIENT_NOTES)) {
            return null;
        }
        if (membership.owned().isEmpty()) {
            if (!group.state().isRebalancing()) {
                return membership.assigned().isEmpty() ? IDLE : null;
            }
            boolean stops = group.protocol() == GroupProtocol.CLASSIC && !membership.isNew();
            return stops ? PAUSED : null;
        }
        if (new ShownConsumer(view.settings()).takesTime()
                && client.lags().stream().anyMatch(lag -> hasWork(view, lag, scene, contents))) {
            return BUSY;
        }
        // The pill `active` serves only to distinguish the member from other members.
        return group.members().size() > 1 ? WORKING : null;
    }

    private static @Nullable ClientState ofProducer(ClientView view, ClientTraffic traffic) {
        if (traffic.isBlocked(view)) {
            return BLOCKED;
        }
        if (traffic.has(view, ErrorLook.REFUSED)) {
            return REFUSED;
        }
        if (traffic.has(view, ErrorLook.UNCONFIRMED)) {
            return UNCONFIRMED;
        }
        return view.delivery().isPaused() ? PAUSED : null;
    }

    private static ClientState ended(ClientView view, Membership membership, StageScene scene) {
        if (!view.exception().isEmpty()) {
            boolean isFenced = view.exception().equals("ProducerFencedException");
            return isFenced && scene.has(Feature.PRODUCER_EPOCHS) ? FENCED : FAILED;
        }
        if (view.run().hasCrashed()) {
            return CRASHED;
        }
        if (!view.inApp()) {
            return GONE;
        }
        if (view.produces() || !view.run().wasToldToStop()) {
            return CLOSED;
        }
        if (view.group().isEmpty() || !scene.has(Feature.GROUP_FRAMES)) {
            return CLOSED;
        }
        boolean keepsPlace =
                membership.client().member() != null && !membership.instanceId().isEmpty();
        return keepsPlace ? AWAY : LEFT;
    }

    private static boolean hasWork(
            ClientView consumer, Lag lag, StageScene scene, RecordContents contents) {
        TopicPartition id = lag.id();
        PartitionView partition = scene.snapshot().partition(id.topic(), id.partition());
        ReplicaView log = partition == null ? null : partition.log(partition.leader());
        if (log == null) {
            return false;
        }
        GroupPosition position = contents.position(consumer.group(), id);
        // A commit shows that records are done, unless the consumer commits first.
        boolean commitsFirst =
                Commit.BEFORE_PROCESSING.text().equals(consumer.settings().get(COMMIT));
        long done = commitsFirst && position != null ? 0 : lag.committed();
        long next = Math.max(done, position == null ? 0 : position.next());
        return log.afterMarkers(Math.max(next, log.logStartOffset())) < lag.highWatermark();
    }

    /// The overall look of a client: the worse of its own state and the troubles that name it.
    public static PartState look(
            @Nullable ClientState state, StageClient client, StageScene scene) {
        PartState own =
                switch (state) {
                    case CRASHED, FAILED, FENCED -> PartState.DEAD;
                    case REFUSED, THROWN_OUT -> PartState.REFUSED;
                    case PAUSED -> PartState.PAUSED;
                    case UNCONFIRMED, BLOCKED, AWAY -> PartState.STUCK;
                    case WORKING, BUSY, IDLE, LEFT, CLOSED, NOT_CONNECTED, GONE ->
                            PartState.HEALTHY;
                    case null -> PartState.HEALTHY;
                };
        return own.orWorse(scene.troubles().of(new Subject.OfClient(client.name())));
    }

    public Note note(String client) {
        SignMeaning meaning = SignMeaning.of(Sign.STATE, colour, new Subject.OfClient(client));
        return Note.of(
                "state-client-" + client,
                isFilled ? Note.Look.FILLED_PILL : Note.Look.PILL,
                meaning,
                say(word));
    }
}
