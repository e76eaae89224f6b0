package dev.vitrine.model.projection.finding;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.account.Remark;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/// A statement about the cluster that holds at one moment.
///
/// @param subjects the subjects of the statement, the main one first
/// @param evidence the sentence on what was observed; its values are the names and numbers
/// @param sinceMs when the statement began to hold; 0 if that is not known
/// @param trouble the trouble that the finding reports; null for other findings
public record Finding(
        Kind kind,
        List<Subject> subjects,
        Message evidence,
        Hints hints,
        long sinceMs,
        List<Wait> causes,
        @Nullable Trouble trouble) {
    /// The position of a record in the log of a node. A snapshot does not have the record's
    /// content.
    public record RecordAt(TopicPartition id, int node, long offset) {}

    public enum Level {
        /// A healthy cluster with healthy programs has no finding of this level.
        PROBLEM,
        /// A behaviour that often surprises, but may be intended.
        REMARK,
        /// A remark that only *Why?* and the command line show.
        DETAIL
    }

    /// The kinds of findings, ordered with the most serious first.
    public enum Kind {
        NOT_WATCHED(Level.PROBLEM, ""),
        NO_ANSWER(Level.PROBLEM, ""),
        RECORDS_LOST(Level.PROBLEM, "acks-side-by-side"),
        WRITES_TO_FORMER_LEADER(Level.PROBLEM, "stale-metadata"),
        DELETED_UNREAD(Level.PROBLEM, "retention"),
        SKIPPED(Level.REMARK, "read-again"),
        GAVE_UP(Level.PROBLEM, ""),
        DENIED(Level.PROBLEM, "two-teams"),
        TOO_LARGE(Level.PROBLEM, "records-are-bytes"),
        FENCED(Level.PROBLEM, "fenced-producer"),
        REFUSED(Level.PROBLEM, ""),
        STUCK(Level.PROBLEM, ""),
        THROTTLED(Level.PROBLEM, "noisy-neighbour"),
        ALL_DOWN(Level.PROBLEM, "kill-the-leader"),
        NO_MAJORITY(Level.PROBLEM, "quorum"),
        LEADER_DOWN(Level.PROBLEM, "kill-the-leader"),
        NO_LEADER(Level.PROBLEM, "unclean-election"),
        TOO_FEW_IN_SYNC(Level.PROBLEM, "too-few-replicas"),
        FOLLOWER_DOWN(Level.PROBLEM, "high-watermark"),
        /// An outside producer cannot write. Vitrine cannot see whether it has records that wait.
        CANNOT_WRITE(Level.PROBLEM, ""),
        NO_COORDINATOR(Level.PROBLEM, ""),
        CANNOT_JOIN(Level.PROBLEM, ""),
        MEMBER_VANISHED(Level.PROBLEM, "members-that-stay"),
        UNREAD(Level.PROBLEM, "lag-grows"),
        /// Kafka lets a group wait for an outside program that keeps its rules.
        GROUP_WAITS(Level.REMARK, "members-that-stay"),
        REJOINS(Level.PROBLEM, "members-that-stay"),
        REBALANCE_LOOP(Level.PROBLEM, "rebalance"),
        STORED_TWICE(Level.PROBLEM, "numbered-batches"),
        COMMIT_BEYOND_END(Level.PROBLEM, "read-again"),
        UNREAD_SUBSCRIPTION(Level.PROBLEM, "four-cooks"),
        READ_ABORTED(Level.REMARK, "open-transaction"),
        READ_TWICE(Level.REMARK, "commit-before-or-after"),
        HELD_BACK(Level.REMARK, "open-transaction"),
        LAG_GROWS(Level.PROBLEM, "lag-grows"),
        SEEN_UNHEALTHY(Level.PROBLEM, ""),
        /// A line of a client's account that says where it stands still. See [Remark].
        NO_PROGRESS(Level.REMARK, ""),
        FEWER_IN_SYNC(Level.REMARK, "kill-the-leader"),
        /// A fault of the network that harms nothing so far.
        LINK_FAULT(Level.REMARK, ""),
        /// A fault of a disk or a clock that harms nothing so far.
        MACHINE_FAULT(Level.REMARK, ""),
        REBALANCING(Level.REMARK, "four-cooks"),
        SEEN_MOVING(Level.REMARK, "moving-partitions"),
        SIMILAR_TOPIC(Level.REMARK, "mistyped-topic"),
        MISSING_TOPIC(Level.REMARK, "mistyped-topic"),
        /// A line of a client's account. See [Remark].
        OF_ACCOUNT(Level.REMARK, ""),
        NO_PARTITION(Level.REMARK, "four-cooks"),
        KEY_MOVED(Level.REMARK, "more-partitions"),
        KEY_SPLIT(Level.REMARK, "same-key"),
        NEW_PARTITIONS_EMPTY(Level.REMARK, "stale-metadata"),
        HOT_PARTITION(Level.REMARK, "hot-key"),
        /// A setting does not act as it reads.
        SETTING_LIMITED(Level.REMARK, ""),
        OPEN_SEGMENT(Level.REMARK, "compaction"),
        NO_REPLICAS(Level.REMARK, "moving-partitions"),
        PAUSED(Level.REMARK, "lag-grows"),
        NOT_VISIBLE(Level.REMARK, ""),
        CONNECTED_TO_PAUSED(Level.DETAIL, ""),
        /// The remaining harm of a trouble that has ended.
        EARLIER_HARM(Level.DETAIL, ""),
        RECORDS_FAILED(Level.DETAIL, ""),
        NOT_LEADING(Level.DETAIL, "rolling-restart"),
        LAG_OF_MARKERS(Level.DETAIL, "open-transaction"),
        WAITS(Level.DETAIL, ""),
        STATE(Level.DETAIL, "");

        private final Level level;
        private final String lesson;

        Kind(Level level, String lesson) {
            this.level = level;
            this.lesson = lesson;
        }

        public Level level() {
            return level;
        }

        /// The id of the lesson that teaches this kind; empty for none.
        public String lesson() {
            return lesson;
        }
    }

    static Finding of(Kind kind, long sinceMs, Message evidence, Subject... subjects) {
        return new Finding(kind, List.of(subjects), evidence, Hints.NONE, sinceMs, List.of(), null);
    }

    Finding with(Hints other) {
        return new Finding(kind, subjects, evidence, other, sinceMs, causes, trouble);
    }

    Finding decidedBy(String name, Message how) {
        return with(hints.explained(name, how));
    }

    Finding advising(Advice advice) {
        return with(hints.advising(advice));
    }

    Finding advisingIf(boolean isDue, Advice advice) {
        return isDue ? advising(advice) : this;
    }

    Finding because(List<? extends Wait> why) {
        return new Finding(kind, subjects, evidence, hints, sinceMs, List.copyOf(why), trouble);
    }

    /// The second line below the stage; may be empty.
    public Message secondLine() {
        return hints.step();
    }

    public String setting() {
        return hints.setting();
    }

    public @Nullable RecordAt record() {
        return hints.record();
    }

    /// The id of the lesson that teaches this finding; empty for none. A harm with many possible
    /// causes has no lesson, and uses that of its next lesser harm.
    public String lesson() {
        if (!hints.lesson().isEmpty()) {
            return hints.lesson();
        }
        return trouble == null || kind == Kind.EARLIER_HARM
                ? kind.lesson
                : trouble.all()
                        .map(Trouble::lesson)
                        .filter(each -> !each.isEmpty())
                        .findFirst()
                        .orElse("");
    }

    Finding alsoAbout(Stream<? extends Subject> others) {
        return new Finding(
                kind,
                Stream.concat(subjects.stream(), others).distinct().toList(),
                evidence,
                hints,
                sinceMs,
                causes,
                trouble);
    }

    public Subject about() {
        return subjects.getFirst();
    }

    public boolean isProblem() {
        return kind.level == Level.PROBLEM;
    }

    /// Whether the finding says that something is blocked. Other findings describe what works.
    public boolean isWait() {
        return isProblem() || kind == Kind.WAITS || (kind == Kind.STATE && !causes.isEmpty());
    }

    /// Whether the sentence below the stage shows the finding for as long as it holds. That
    /// includes an outside program that makes no progress, although a broker sees no cause.
    public boolean isStanding() {
        return isProblem()
                || kind == Kind.NO_PROGRESS
                || (trouble != null && kind != Kind.EARLIER_HARM);
    }

    /// When the cause began. Without a known cause, when the finding began.
    public long causedAtMs() {
        Cause cause = trouble == null ? null : trouble.cause();
        return cause == null ? sinceMs : cause.sinceMs();
    }

    /// Whether the finding is about the subject. A partition, its replicas and its topic share
    /// their findings.
    boolean concerns(Subject asked) {
        return switch (asked) {
            case Subject.OfCluster _ -> true;
            case Subject.OfReplica(String topic, int number, int _) ->
                    concerns(new Subject.OfPartition(topic, number));
            case Subject.OfPartition(String topic, int _) ->
                    subjects.contains(asked) || subjects.contains(new Subject.OfTopic(topic));
            case Subject.OfTopic(String topic) ->
                    subjects.contains(asked)
                            || subjects.stream()
                                    .anyMatch(each ->
                                            each instanceof Subject.OfPartition its
                                                    && its.topic().equals(topic));
            default -> subjects.contains(asked);
        };
    }
}
