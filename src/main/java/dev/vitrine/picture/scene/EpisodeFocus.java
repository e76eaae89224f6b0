package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/// Decides how the stage differs while it shows a phase of an episode: the subjects that take part
/// get details, and the others get no new details.
public final class EpisodeFocus {

    /// The colours of notes about a trouble.
    private static final Set<Colour> OF_TROUBLE =
            EnumSet.of(Colour.WARNING_TEXT, Colour.DANGER_TEXT, Colour.DEAD_TEXT);

    /// Clients that follow this long after the phase before are late. The stage has shown all its
    /// details again by then, and keeps them.
    private static final long LATE_MS = 1_500;

    private final @Nullable ShownPhase shown;
    private final @Nullable Episode played;
    private final Snapshot now;
    private final Set<TopicPartition> partitions;

    /// @param shown null between two episodes
    /// @param played the episode in the row of phases, after it has ended; null for none
    EpisodeFocus(@Nullable ShownPhase shown, @Nullable Episode played, Snapshot now) {
        this.played = played;
        this.now = now;
        this.shown = shown;
        partitions = shown == null ? Set.of() : shown.episode().partitions();
    }

    public boolean isShown() {
        return shown != null;
    }

    /// Whether the stage leaves out the details that are no part of the episode.
    boolean hidesDetails() {
        if (shown == null) {
            return false;
        }
        return shown.step() != Step.CLIENTS_FOLLOW
                || shown.index() == 0
                || shown.phase().first().atMs()
                                - shown.episode().phases().get(shown.index() - 1).last().atMs()
                        < LATE_MS;
    }

    /// Whether a trouble began with the episode, and so counts only as a wait.
    boolean explains(Finding trouble) {
        return shown != null
                && hidesDetails()
                && (trouble.sinceMs() == 0
                        || trouble.sinceMs() >= shown.episode().beganAtMs()
                        || trouble.causedAtMs() >= shown.episode().beganAtMs());
    }

    /// Whether a broker is the one that fails or returns.
    public boolean isAbout(int broker) {
        return shown != null && shown.episode().broker() == broker;
    }

    /// Whether a row takes no part in the episode.
    public boolean leavesOut(TopicPartition id) {
        return hidesDetails() && !partitions.contains(id);
    }

    /// Whether a note reports a trouble of a row that takes no part.
    public boolean hides(SignMeaning note) {
        return shown != null
                && OF_TROUBLE.contains(note.colour())
                && note.sign() != Sign.LEADER
                && note.about().stream()
                        .flatMap(ReferencedRows::partitionOf)
                        .findFirst()
                        .filter(this::leavesOut)
                        .isPresent();
    }

    /// Whether the controller is about to choose the leader of a partition, or has just done so.
    public boolean isChoosingLeader(TopicPartition id) {
        return shown != null
                && shown.episode().kind() == Episode.Kind.FAILOVER
                && partitions.contains(id)
                && (shown.step() == Step.NO_HEARTBEAT || shown.step() == Step.DECISION);
    }

    /// Whether the clients of a partition may not know its new leader yet.
    boolean awaitsClients(TopicPartition id) {
        return shown != null
                && shown.episode().kind() != Episode.Kind.REBALANCE
                && partitions.contains(id);
    }

    /// Whether clients are switching to the partition's leader, or begin to read it, in this phase.
    ///
    /// @param writes whether the wire is that of the producers
    public boolean isFollowed(TopicPartition id, boolean writes) {
        return shown != null
                && (shown.step() == Step.CLIENTS_FOLLOW
                        || (shown.step() == Step.READING && !writes))
                && partitions.contains(id);
    }

    /// Whether a member has just got a partition, and has not fetched it yet.
    public boolean awaitsReading(TopicPartition id, String client) {
        return shown != null
                && shown.step() == Step.ASSIGNMENT
                && shown.episode().has(Step.READING)
                && shown.phase().moves().stream()
                        .anyMatch(each ->
                                id.equals(each.partition())
                                        && new Subject.OfClient(client).equals(each.to()));
    }

    /// Whether a follower is catching up on the partition in this phase.
    boolean isCopied(TopicPartition id) {
        return shown != null && shown.step() == Step.COPYING && partitions.contains(id);
    }

    /// Whether clients are learning their partitions in this phase. They report that a moment
    /// later.
    public boolean isRebalance() {
        return shown != null && shown.episode().kind() == Episode.Kind.REBALANCE;
    }

    /// Whether a client turns to a new leader in this phase.
    public boolean isFollowing(String client) {
        return shown != null
                && shown.step() == Step.CLIENTS_FOLLOW
                && shown.phase().actors().contains(new Subject.OfClient(client));
    }

    /// Whether a client has turned to a new leader at this time or later. The row of phases can say
    /// so a moment before the stage has caught up.
    public boolean hasFollowed(String client, long sinceMs) {
        return Stream.concat(Stream.ofNullable(played), now.diagnostics().episodes().stream())
                .anyMatch(each -> each.wasFollowedBy(client, sinceMs));
    }

    /// Whether the phase says that all replicas of a partition are in sync again.
    public boolean isInSyncAgain(TopicPartition id) {
        return shown != null && shown.step() == Step.IN_SYNC && partitions.contains(id);
    }
}
