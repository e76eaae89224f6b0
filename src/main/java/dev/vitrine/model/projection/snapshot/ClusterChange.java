package dev.vitrine.model.projection.snapshot;

import dev.vitrine.support.text.Message;

import java.util.List;

/// A change in the cluster, with its cause.
///
/// @param seq the sequence number among all changes; the newest [SnapshotLimits#CHANGES_MAX] are
///   kept
/// @param message describes the change, in a plain sentence without a full stop
/// @param because the text of the reason, without the setting; empty when no reason was given
/// @param setting the responsible setting and its effective value, as `name = value`; empty for
///   none
/// @param cause the sequence number of the change that led to this change, [#ROOT] or [#UNKNOWN]
/// @param otherCauses the sequence numbers of other changes that were also necessary
public record ClusterChange(
        long seq,
        long atMs,
        Kind kind,
        Message message,
        Message because,
        String setting,
        Subject about,
        long cause,
        List<Long> otherCauses,
        ChangeEffect effect) {
    /// The change has no cause in the cluster: it comes from a person, a fault or the start of a
    /// process.
    public static final long ROOT = -1;

    /// No event gives its cause.
    public static final long UNKNOWN = -2;

    public enum Kind {
        /// A process starts.
        START,
        /// A process pauses, resumes, stops or fails.
        NODE,
        FAULT,
        /// A voter starts an election, wins it or resigns.
        QUORUM,
        CONTROLLER,
        FENCING,
        /// A partition has another leader or none; its in-sync set may have changed too.
        LEADER,
        IN_SYNC,
        /// A leader asks for another in-sync set.
        PROPOSAL,
        PARTITION,
        TRUNCATION,
        LOSS,
        TOPIC,
        CONFIG,
        MEMBER,
        GROUP,
        CLIENT,
        TRANSACTION,
        /// A user's action that is of no other kind.
        ACTION,
        ERROR
    }

    public ClusterChange causedBy(long seqOfCause) {
        return new ClusterChange(
                seq, atMs, kind, message, because, setting, about, seqOfCause, otherCauses, effect);
    }

    public ClusterChange alsoCausedBy(List<Long> others) {
        return new ClusterChange(
                seq, atMs, kind, message, because, setting, about, cause, others, effect);
    }

    public ClusterChange withEffect(ChangeEffect what) {
        return new ClusterChange(
                seq, atMs, kind, message, because, setting, about, cause, otherCauses, what);
    }

    /// The message in English.
    public String text() {
        return message.toString();
    }

    /// The reason in English, without the setting.
    public String why() {
        return because.toString();
    }

    /// Whether this change is about the subject, or about a part of it.
    public boolean concerns(Subject subject) {
        return about.equals(subject)
                || switch (subject) {
                    case Subject.OfTopic(String topic) ->
                            switch (about) {
                                case Subject.OfPartition(String t, int _) -> t.equals(topic);
                                case Subject.OfReplica(String t, int _, int _) -> t.equals(topic);
                                default -> false;
                            };
                    case Subject.OfPartition(String topic, int partition) ->
                            about instanceof Subject.OfReplica(String t, int p, int _)
                                    && t.equals(topic)
                                    && p == partition;
                    case Subject.OfReplica(String topic, int partition, int _) ->
                            about.equals(new Subject.OfPartition(topic, partition));
                    case Subject.OfGroup(String group) ->
                            about instanceof Subject.OfMember(String g, String _)
                                    && g.equals(group);
                    case Subject.OfMember(String group, String _) ->
                            about.equals(new Subject.OfGroup(group));
                    case Subject.OfCluster() -> true;
                    case Subject.OfNode _,
                            Subject.OfClient _,
                            Subject.OfMessage _,
                            Subject.OfFrame _ ->
                            false;
                };
    }
}
