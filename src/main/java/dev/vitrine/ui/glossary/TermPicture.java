package dev.vitrine.ui.glossary;

import static dev.vitrine.lesson.Term.ACKS;
import static dev.vitrine.lesson.Term.COMMITTED_OFFSET;
import static dev.vitrine.lesson.Term.CONSUMER_GROUP;
import static dev.vitrine.lesson.Term.CONTROLLER;
import static dev.vitrine.lesson.Term.FOLLOWER;
import static dev.vitrine.lesson.Term.GENERATION;
import static dev.vitrine.lesson.Term.HIGH_WATERMARK;
import static dev.vitrine.lesson.Term.INTERNAL_TOPIC;
import static dev.vitrine.lesson.Term.ISR;
import static dev.vitrine.lesson.Term.LAG;
import static dev.vitrine.lesson.Term.LEADER;
import static dev.vitrine.lesson.Term.LEADER_EPOCH;
import static dev.vitrine.lesson.Term.OFFSET;
import static dev.vitrine.lesson.Term.PARTITION;
import static dev.vitrine.lesson.Term.PORT;
import static dev.vitrine.lesson.Term.RACK;
import static dev.vitrine.lesson.Term.REBALANCE;
import static dev.vitrine.lesson.Term.REPLICA;

import dev.vitrine.lesson.Term;
import dev.vitrine.ui.stage.StageOptions;
import dev.vitrine.ui.stage.ZoomLevel;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// The part of a recorded stage that shows what a term means.
///
/// @param run the name of the recording
/// @param elements the ids of the elements that it shows, and what lies between them
/// @param labels the terms whose labels the stage shows; null for the stage with all panels
/// @param level null for the closest one
record TermPicture(
        String run, List<String> elements, @Nullable Set<Term> labels, @Nullable ZoomLevel level) {
    private static final String SHOP = "client-shop";
    private static final String GROUP = "group-kitchen";
    private static final String ROW = "replica-orders-0@1";
    private static final String FIRST = "broker-1";
    private static final String SECOND = "broker-2";
    private static final String THIRD = "broker-3";
    private static final String FOURTH = "broker-4";

    StageOptions options() {
        return labels == null
                ? new StageOptions(false, EnumSet.allOf(Term.class), List.of())
                : new StageOptions(true, labels, List.of());
    }

    private static TermPicture of(String run, String... elements) {
        return new TermPicture(run, List.of(elements), EnumSet.noneOf(Term.class), null);
    }

    private TermPicture with(Term... shown) {
        return new TermPicture(run, elements, Set.of(shown), level);
    }

    /// With all labels of a lesson, and the messages that are held.
    private TermPicture withAll() {
        return new TermPicture(run, elements, EnumSet.allOf(Term.class), level);
    }

    private TermPicture ofAllPanels() {
        return new TermPicture(run, elements, null, level);
    }

    private TermPicture at(ZoomLevel other) {
        return new TermPicture(run, elements, labels, other);
    }

    static TermPicture of(Term term) {
        return switch (term) {
            case BROKER -> of("log", FIRST);
            case TOPIC -> of("keys", FIRST).with(PARTITION);
            case RECORD -> of("log", ROW);
            case OFFSET, LOG -> of("log", ROW).with(OFFSET);
            case PRODUCER -> of("log", SHOP);
            case CONSUMER -> of("orders", "client-kitchen");
            case PARTITION -> of("keys", FIRST).with(PARTITION, OFFSET);
            case KEY -> of("keys", FIRST).with(PARTITION);
            case BATCH -> of("batch", SHOP, FIRST).withAll();
            case CONSUMER_GROUP -> of("partitions", GROUP).with(PARTITION, CONSUMER_GROUP);
            case COMMITTED_OFFSET ->
                    of("orders", ROW).with(OFFSET, CONSUMER_GROUP, COMMITTED_OFFSET);
            case LAG -> of("orders", GROUP).with(CONSUMER_GROUP, LAG);
            case AUTO_OFFSET_RESET -> of("latest", ROW).with(OFFSET, CONSUMER_GROUP);
            case DEAD_LETTER_TOPIC -> of("dead-letters", FIRST);
            case AT_MOST_ONCE -> of("at-most-once", ROW).with(OFFSET, CONSUMER_GROUP);
            case AT_LEAST_ONCE -> of("at-least-once", ROW).with(OFFSET, CONSUMER_GROUP);
            case REBALANCE -> of("rebalance", GROUP).with(PARTITION, CONSUMER_GROUP, REBALANCE);
            case GENERATION -> of("partitions", GROUP).with(PARTITION, CONSUMER_GROUP, GENERATION);
            case HEARTBEAT -> of("heartbeat", GROUP).withAll();
            case STATIC_MEMBER ->
                    of("static-member", GROUP).with(PARTITION, CONSUMER_GROUP, GENERATION);
            case REPLICA -> of("racks", FIRST, SECOND).with(OFFSET);
            case REPLICATION_FACTOR -> of("racks", FIRST, THIRD).with(OFFSET);
            case LEADER -> of("racks", SHOP, FIRST).with(OFFSET, LEADER, FOLLOWER);
            case FOLLOWER -> of("racks", FIRST, SECOND).with(OFFSET, LEADER, FOLLOWER);
            case ISR -> of("in-sync", FIRST, THIRD).with(OFFSET, LEADER, FOLLOWER, ISR);
            case HIGH_WATERMARK ->
                    of("replicas", FIRST, SECOND).with(OFFSET, REPLICA, HIGH_WATERMARK);
            case ACKS -> of("replicas", SHOP, FIRST).with(OFFSET, REPLICA, ACKS);
            case MIN_INSYNC_REPLICAS ->
                    of("too-few-replicas", SHOP, FIRST, SECOND).with(OFFSET, LEADER, ACKS);
            case IDEMPOTENCE -> of("sent-twice", SHOP, FIRST).withAll();
            case TRANSACTION, READ_COMMITTED, LAST_STABLE_OFFSET ->
                    of("open-transaction", ROW).withAll();
            case MARKER -> of("fenced-producer", ROW).withAll();
            case TRANSACTION_COORDINATOR, FENCED_PRODUCER ->
                    of("fenced-producer", SHOP, FIRST).withAll();
            case EXACTLY_ONCE -> of("exactly-once", FIRST).withAll();
            case UNCLEAN_ELECTION ->
                    of("unclean-election", FIRST, SECOND).with(OFFSET, LEADER, REPLICA);
            case LEADER_EPOCH ->
                    of("new-leader", FIRST, SECOND).with(LEADER, LEADER_EPOCH).at(ZoomLevel.LANES);
            case BOOTSTRAP_SERVER -> of("first-request", SHOP, FIRST, THIRD).ofAllPanels();
            case ADVERTISED_ADDRESS -> of("racks", FIRST, THIRD).with(PORT);
            case METADATA -> of("metadata", SHOP, FIRST, SECOND).ofAllPanels();
            case PREFERRED_LEADER -> of("balanced", FIRST, THIRD).with(PARTITION, LEADER, FOLLOWER);
            case REASSIGNMENT ->
                    of("reassignment", FIRST, THIRD).with(OFFSET, LEADER, FOLLOWER, ISR);
            case CONTROLLER ->
                    of("new-leader", FIRST, THIRD).with(OFFSET, LEADER, FOLLOWER, CONTROLLER);
            case QUORUM -> of("quorum", SECOND, FOURTH).with(CONTROLLER);
            case RACK -> of("racks", FIRST, THIRD).with(OFFSET, RACK);
            case RETENTION, SEGMENT -> of("retention", ROW).with(OFFSET);
            case COMPACTION -> of("compaction", ROW).with(OFFSET);
            case TOMBSTONE -> of("tombstone", ROW).with(OFFSET);
            case INTERNAL_TOPIC -> of("orders", FIRST).with(INTERNAL_TOPIC);
            case PORT -> of("log", FIRST).with(PORT);
        };
    }
}
