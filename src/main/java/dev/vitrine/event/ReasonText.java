package dev.vitrine.event;

import dev.vitrine.event.Reason.Damage;
import dev.vitrine.event.Reason.MemberTask;

import java.util.List;
import java.util.stream.Collectors;

/// Puts reasons into words. No code reads these texts: any of them can be reworded.
public final class ReasonText {
    private ReasonText() {}

    /// A plain sentence without a full stop, with the setting and its value where one decided.
    /// Empty when there is no reason.
    public static String of(Reason reason) {
        String setting = setting(reason);
        return setting.isEmpty() ? withoutSetting(reason) : withoutSetting(reason) + " " + setting;
    }

    /// The sentence up to its setting, which is always at its end.
    public static String withoutSetting(Reason reason) {
        return switch (reason) {
            case Reason.None _ -> "";
            case Reason.Other(String text) -> text;
            case Reason.Starting _ -> "it starts";
            case Reason.Stopping _ -> "it stops";

            case Reason.BrokerSessionTimedOut _ -> "no heartbeat for";
            case Reason.FencingRequested _ -> "it asked for it";
            case Reason.BrokerFenced(int broker) -> "broker " + broker + " was fenced";
            case Reason.BrokerUnfenced(int broker) -> "broker " + broker + " is alive";
            case Reason.BrokerRemoved(int broker) -> "broker " + broker + " was unregistered";
            case Reason.BrokerStopping(int broker) -> "broker " + broker + " is about to stop";
            case Reason.BrokerRestarted(int broker, boolean clean) ->
                    "broker "
                            + broker
                            + " started again"
                            + (clean ? "" : " after it had stopped uncleanly");
            case Reason.LeaderProposedIsr(List<Integer> behind, List<Integer> caughtUp) ->
                    proposed(behind, caughtUp);
            case Reason.UncleanElectionAllowed _ -> "an unclean election is allowed:";
            case Reason.ElectionRequested(boolean unclean) ->
                    unclean
                            ? "an unclean election was asked for"
                            : "a preferred election was asked for";
            case Reason.LeadersBalanced _ -> "leaders are balanced:";
            case Reason.MinIsrChanged _ -> "min.insync.replicas was changed";
            case Reason.ReassignmentStarted(List<Integer> brokers) ->
                    "it moves to brokers " + ids(brokers);
            case Reason.ReassignmentCancelled _ -> "its move was stopped";
            case Reason.PartitionsAdded(int partitions, int before) ->
                    "partitions were added: " + partitions + ", before " + before;
            case Reason.LeaderElectedUncleanly(Reason cause, boolean allowedBySetting) ->
                    of(cause) + ", and no replica in sync is alive" + (allowedBySetting ? ":" : "");
            case Reason.EligibleLeaderElected(Reason cause) -> of(cause) + ", and it was eligible";
            case Reason.TopicRejected(String _, String message) -> message;

            case Reason.FollowerCaughtUp(int broker, long offset) ->
                    "broker " + broker + " has caught up to offset " + offset;
            case Reason.FollowersFellBehind(List<Integer> brokers, long _) ->
                    (brokers.size() == 1 ? "broker " : "brokers ")
                            + ids(brokers)
                            + (brokers.size() == 1 ? " has" : " have")
                            + " not caught up for";

            case Reason.LeaderResigned(int leader) -> "node " + leader + " gave up the lead";
            case Reason.FetchTimedOut(int leader, long _) ->
                    "no answer from node " + leader + " for";
            case Reason.ElectionTimedOut _ -> "no leader found for";
            case Reason.ElectionNotWon _ -> "the last election was not won";
            case Reason.PreVoteWon(List<Integer> granted) ->
                    "a majority would vote for it: " + granted;
            case Reason.ElectionWon(List<Integer> granted, List<Integer> voters) ->
                    "a majority voted for it: " + granted + " of " + voters;
            case Reason.ElectionLost _ -> "no majority for it";
            case Reason.MajorityUnreachable(int majority, int voters, long _) ->
                    "fewer than " + majority + " of " + voters + " voters fetched for 1.5 times";
            case Reason.LeaderFound(int leader, int epoch) ->
                    "node " + leader + " leads epoch " + epoch;
            case Reason.NewerEpochFound(int epoch) -> "it heard of epoch " + epoch;

            case Reason.SegmentBeforeLogStart(long start) ->
                    "it ends before the log start offset " + start;
            case Reason.LogTooLarge _ -> "the log is larger than";
            case Reason.RecordsTooOld _ -> "its newest record is older than";
            case Reason.LogDamaged(Damage damage, long found, long expected) ->
                    damaged(damage, found, expected);

            case Reason.LeaderHasOtherRecords _ -> "its leader has other records from there on";
            case Reason.TooFewInSync _ -> "fewer replicas are in sync than";
            case Reason.BatchTooLarge _ -> "a batch is larger than";

            case Reason.MemberSessionTimedOut _ -> "no heartbeat for";
            case Reason.RebalanceTimedOut(MemberTask task, long _) ->
                    switch (task) {
                        case REVOKE_PARTITIONS -> "it did not give up its partitions for";
                        case JOIN_AGAIN -> "it did not join again for";
                        case FETCH_ASSIGNMENT -> "it did not fetch its assignment for";
                    };
            case Reason.GroupFull _ -> "the group is full:";
            case Reason.MemberRequested(String message) ->
                    message.endsWith(".") ? message.substring(0, message.length() - 1) : message;
            case Reason.TopicGone _ -> "the topic was deleted";
            case Reason.TopicAdded(int partitions) ->
                    "the topic is new, with "
                            + partitions
                            + (partitions == 1 ? " partition" : " partitions");
            case Reason.TopicRecreated _ -> "the topic was deleted and created again";
            case Reason.RacksChanged _ -> "its replicas are in other racks";
            case Reason.DeletionRequested _ -> "deleted by request";
            case Reason.OffsetsExpired _ -> "not used for as long as offsets are kept";
            case Reason.GroupEmpty _ -> "it has no members and no offsets";
            case Reason.GroupNotStored _ -> "it could not be stored";

            case Reason.TransactionTimedOut _ -> "it was open for longer than";
            case Reason.ProducerReplaced _ ->
                    "a new producer with the same transactional.id started";

            case Reason.ApiNotServed(int apiKey) -> "API key " + apiKey + " is not served here";
            case Reason.VersionNotServed(String api, int version) ->
                    "version " + version + " of " + api + " is not served";
            case Reason.FrameMalformed(String detail) -> detail;
            case Reason.FrameLengthInvalid(int bytes, int bytesMax) ->
                    "a frame of "
                            + bytes
                            + " bytes"
                            + (bytes < 0 ? "" : ", when " + bytesMax + " are allowed");
            case Reason.AnswersUnread(int frames) -> frames + " frames to it wait unread";
            case Reason.MemoryExhausted(long bytes) ->
                    "it uses the most memory, " + bytes + " bytes";
            case Reason.ClientFailed(String exception, String detail) ->
                    exception + (detail.isEmpty() ? "" : ": " + detail);
        };
    }

    /// The setting that decided and its value in force, `retention.ms = 5000`; empty when none did.
    public static String setting(Reason reason) {
        return switch (reason) {
            case Reason.BrokerSessionTimedOut(long ms) -> "broker.session.timeout.ms = " + ms;
            case Reason.UncleanElectionAllowed _ -> "unclean.leader.election.enable = true";
            case Reason.LeaderElectedUncleanly(Reason _, boolean allowedBySetting) ->
                    allowedBySetting ? "unclean.leader.election.enable = true" : "";
            case Reason.LeadersBalanced _ -> "auto.leader.rebalance.enable = true";
            case Reason.FollowersFellBehind(List<Integer> _, long ms) ->
                    "replica.lag.time.max.ms = " + ms;
            case Reason.FetchTimedOut(int _, long ms) ->
                    "controller.quorum.fetch.timeout.ms = " + ms;
            case Reason.ElectionTimedOut(long ms) ->
                    "controller.quorum.election.timeout.ms = " + ms;
            case Reason.MajorityUnreachable(int _, int _, long ms) ->
                    "controller.quorum.fetch.timeout.ms = " + ms;
            case Reason.LogTooLarge(long bytes) -> "retention.bytes = " + bytes;
            case Reason.RecordsTooOld(long ms) -> "retention.ms = " + ms;
            case Reason.TooFewInSync(String minIsr) -> "min.insync.replicas = " + minIsr;
            case Reason.BatchTooLarge(String bytesMax) -> "max.message.bytes = " + bytesMax;
            case Reason.MemberSessionTimedOut(String setting, long ms) -> setting + " = " + ms;
            case Reason.RebalanceTimedOut(MemberTask _, long ms) -> "max.poll.interval.ms = " + ms;
            case Reason.GroupFull(int max) -> "group.max.size = " + max;
            case Reason.TransactionTimedOut(long ms) -> "transaction.timeout.ms = " + ms;
            case Reason.None _,
                    Reason.Other _,
                    Reason.Starting _,
                    Reason.Stopping _,
                    Reason.FencingRequested _,
                    Reason.BrokerFenced _,
                    Reason.BrokerUnfenced _,
                    Reason.BrokerRemoved _,
                    Reason.BrokerStopping _,
                    Reason.BrokerRestarted _,
                    Reason.LeaderProposedIsr _,
                    Reason.ElectionRequested _,
                    Reason.MinIsrChanged _,
                    Reason.ReassignmentStarted _,
                    Reason.ReassignmentCancelled _,
                    Reason.PartitionsAdded _,
                    Reason.EligibleLeaderElected _,
                    Reason.TopicRejected _,
                    Reason.FollowerCaughtUp _,
                    Reason.LeaderResigned _,
                    Reason.ElectionNotWon _,
                    Reason.PreVoteWon _,
                    Reason.ElectionWon _,
                    Reason.ElectionLost _,
                    Reason.LeaderFound _,
                    Reason.NewerEpochFound _,
                    Reason.SegmentBeforeLogStart _,
                    Reason.LogDamaged _,
                    Reason.MemberRequested _,
                    Reason.TopicGone _,
                    Reason.TopicAdded _,
                    Reason.TopicRecreated _,
                    Reason.RacksChanged _,
                    Reason.DeletionRequested _,
                    Reason.OffsetsExpired _,
                    Reason.GroupEmpty _,
                    Reason.GroupNotStored _,
                    Reason.ProducerReplaced _,
                    Reason.ApiNotServed _,
                    Reason.VersionNotServed _,
                    Reason.FrameMalformed _,
                    Reason.FrameLengthInvalid _,
                    Reason.AnswersUnread _,
                    Reason.LeaderHasOtherRecords _,
                    Reason.MemoryExhausted _,
                    Reason.ClientFailed _ ->
                    "";
        };
    }

    private static String proposed(List<Integer> behind, List<Integer> caughtUp) {
        String leave =
                behind.stream()
                        .map(id -> "broker " + id + " lags behind the leader")
                        .collect(Collectors.joining(", "));
        String join =
                caughtUp.stream()
                        .map(id -> "broker " + id + " has caught up")
                        .collect(Collectors.joining(", "));
        if (leave.isEmpty() && join.isEmpty()) {
            return "its leader reordered it";
        }
        return leave + (leave.isEmpty() || join.isEmpty() ? "" : ", ") + join;
    }

    private static String damaged(Damage damage, long found, long expected) {
        return switch (damage) {
            case SEGMENT_GAP -> "it does not follow the end of the segment before";
            case MAGIC -> "a batch has magic " + found;
            case CHECKSUM -> "the checksum of a batch is wrong";
            case OFFSET ->
                    "a batch begins at offset " + found + " where " + expected + " comes next";
            case LAST_OFFSET -> "a batch ends at an offset that its segment cannot hold";
            case EPOCH_ORDER -> "a batch of leader epoch " + found + " follows one of " + expected;
            case EPOCH_UNKNOWN ->
                    "a batch has leader epoch "
                            + found
                            + ", which the checkpoint does not know there";
            case TOO_SHORT -> "the last " + found + " bytes are too few for a batch";
            case LENGTH -> "a batch claims " + found + " bytes where " + expected + " are left";
        };
    }

    private static String ids(List<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
