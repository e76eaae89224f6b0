package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event.QuorumRole;
import dev.vitrine.support.text.Message;

import java.util.List;

/// The metadata quorum at one moment.
///
/// @param leader the most recently elected leader; -1 while no leader is known
/// @param members the voters by id, then the observers
/// @param ballots the cast votes, oldest first, at most [SnapshotLimits#BALLOTS_MAX]
/// @param records the committed records, oldest first, at most
///   [SnapshotLimits#METADATA_RECORDS_MAX]
public record QuorumStatus(
        int leader, List<Member> members, List<Ballot> ballots, List<Record> records) {
    public static final QuorumStatus EMPTY = new QuorumStatus(-1, List.of(), List.of(), List.of());

    public static final long UNKNOWN = -1;

    /// @param up whether its process runs
    /// @param role its last role
    /// @param why its reason for that role
    /// @param logEndOffset as the node reported it; [#UNKNOWN] before its first report
    /// @param highWatermark the high watermark as this node knows it
    /// @param appliedOffset the offset of the last record that it applied; [#UNKNOWN] before the
    ///   first
    /// @param leaderKnows its log end offset as the leader knows it; [#UNKNOWN] before its first
    ///   fetch from this leader
    public record Member(
            int node,
            boolean voter,
            boolean up,
            QuorumRole role,
            int epoch,
            Message why,
            long logEndOffset,
            long highWatermark,
            long appliedOffset,
            long leaderKnows) {}

    public record Ballot(
            long atMs, int epoch, int voter, int candidate, boolean preVote, boolean granted) {}

    /// A committed record, as reported by the first node that applied it.
    ///
    /// @param about the subject that the record changed
    @SuppressWarnings("AvoidCommonTypeNames") // Kafka's term. Others write QuorumStatus.Record.
    public record Record(
            long offset, int epoch, long atMs, String type, String text, Subject about) {}

    public List<Member> voters() {
        return members.stream().filter(Member::voter).toList();
    }
}
