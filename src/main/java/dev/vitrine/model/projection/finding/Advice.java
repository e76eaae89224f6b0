package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.support.text.Message;

import java.util.List;

/// A recommendation to the user. Vitrine gives it only in a state in which it helps, and
/// `AdviceTest` demands a test that follows it.
public enum Advice {
    /// The repairs of a fault. This constant and the next four have a button, but no sentence.
    REPAIR,
    RESTART_CLIENT,
    RESUME_CLIENT,
    COMMIT_TRANSACTION,
    LEAD_AGAIN,
    FASTER_CONSUMER,
    MORE_CONSUMERS,
    MORE_KEYS,
    MORE_PARTITIONS,
    ACKS_ALL,
    IDEMPOTENCE,
    READ_COMMITTED,
    /// This constant and the next have a button, but no sentence.
    READ_FROM_START,
    RESTART_PRODUCER,
    RESET_OFFSETS,
    REASSIGN;

    /// The advice that removes a cause.
    static List<Advice> against(Cause cause) {
        return switch (cause.kind()) {
            case NODE_DOWN, NODE_PAUSED, DISK_FULL, MACHINE_FAULT, CUT_OFF, LINK_FAULT ->
                    cause.repairs().isEmpty() ? List.of() : List.of(REPAIR);
            case CLIENT_GONE -> List.of(RESTART_CLIENT);
            case CLIENT_PAUSED -> List.of(RESUME_CLIENT);
            case OPEN_TRANSACTION -> List.of(COMMIT_TRANSACTION);
            case CLIENT_SLOW,
                    CLIENT_STANDS,
                    HOT_KEY,
                    MEMBER_LATE,
                    NEW_PARTITION,
                    QUOTA,
                    SETTING,
                    PAST ->
                    List.of();
        };
    }

    /// The advice as a sentence; empty if there is only a button.
    Message text() {
        return switch (this) {
            case REPAIR,
                    RESTART_CLIENT,
                    RESUME_CLIENT,
                    COMMIT_TRANSACTION,
                    LEAD_AGAIN,
                    READ_FROM_START,
                    RESTART_PRODUCER ->
                    Message.EMPTY;
            case FASTER_CONSUMER -> Message.of("A faster consumer helps.");
            case MORE_CONSUMERS -> Message.of("Another consumer in the group helps.");
            case MORE_KEYS -> Message.of("More different keys help.");
            case MORE_PARTITIONS -> Message.of("More members need more partitions.");
            case ACKS_ALL -> Message.of("acks=all waits for the copies.");
            case IDEMPOTENCE ->
                    Message.of(
                            "For an idempotent producer, a broker stores each record only once.");
            case READ_COMMITTED ->
                    Message.of("A consumer with isolation.level=read_committed gets none of them.");
            case RESET_OFFSETS -> Message.of("Reset the group's offsets.");
            case REASSIGN -> Message.of("Reassign a partition to it.");
        };
    }
}
