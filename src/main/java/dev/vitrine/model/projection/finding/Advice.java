package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.account.Library;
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
    NEW_GROUP,
    RESET_OFFSETS,
    COMMIT_EACH_PARTITION,
    POLL_IN_LOOP,
    SAME_PARTITIONER,
    REASSIGN,
    CORRECT_NAME;

    /// The advice that removes a cause.
    static List<Advice> against(Cause cause) {
        return switch (cause.kind()) {
            case NODE_DOWN, NODE_PAUSED, DISK_FULL, MACHINE_FAULT, CUT_OFF, LINK_FAULT ->
                    cause.repairs().isEmpty() ? List.of() : List.of(REPAIR);
            case CLIENT_GONE -> List.of(RESTART_CLIENT);
            case CLIENT_PAUSED -> List.of(RESUME_CLIENT);
            case OPEN_TRANSACTION -> List.of(COMMIT_TRANSACTION);
            case CLIENT_SLOW, HOT_KEY, MEMBER_LATE, NEW_PARTITION, QUOTA, SETTING, PAST ->
                    List.of();
        };
    }

    /// The advice as a sentence, with the names of the client's library; empty if there is only a
    /// button.
    Message text(Library library) {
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
                    library.spell("enable.idempotence").isEmpty()
                            ? Message.EMPTY
                            : Message.of(
                                    "With %s=true, a broker stores each record only once.",
                                    library.spell("enable.idempotence"));
            case READ_COMMITTED ->
                    Message.of("A consumer with isolation.level=read_committed gets none of them.");
            case NEW_GROUP ->
                    Message.of(
                            "To get all records, take a new %s with %s.",
                            library.spell("group.id"), library.spell("auto.offset.reset=earliest"));
            case RESET_OFFSETS -> Message.of("Reset the group's offsets.");
            case COMMIT_EACH_PARTITION -> Message.of("Commit an offset for each partition.");
            case POLL_IN_LOOP -> Message.of("Call %s in a loop.", library.spell("poll()"));
            case SAME_PARTITIONER ->
                    Message.of("With partitioner=murmur2_random, librdkafka does as Java does.");
            case REASSIGN -> Message.of("Reassign a partition to it.");
            case CORRECT_NAME -> Message.of("Check the name. Each letter counts, also its case.");
        };
    }
}
