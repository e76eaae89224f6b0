package dev.vitrine.ui.glossary;

import static dev.vitrine.lesson.Term.ACKS;
import static dev.vitrine.lesson.Term.ADVERTISED_ADDRESS;
import static dev.vitrine.lesson.Term.AUTO_OFFSET_RESET;
import static dev.vitrine.lesson.Term.BATCH;
import static dev.vitrine.lesson.Term.BOOTSTRAP_SERVER;
import static dev.vitrine.lesson.Term.COMMITTED_OFFSET;
import static dev.vitrine.lesson.Term.CONSUMER_GROUP;
import static dev.vitrine.lesson.Term.CONTROLLER;
import static dev.vitrine.lesson.Term.DEAD_LETTER_TOPIC;
import static dev.vitrine.lesson.Term.FENCED_PRODUCER;
import static dev.vitrine.lesson.Term.FOLLOWER;
import static dev.vitrine.lesson.Term.GENERATION;
import static dev.vitrine.lesson.Term.HEARTBEAT;
import static dev.vitrine.lesson.Term.HIGH_WATERMARK;
import static dev.vitrine.lesson.Term.IDEMPOTENCE;
import static dev.vitrine.lesson.Term.INTERNAL_TOPIC;
import static dev.vitrine.lesson.Term.ISR;
import static dev.vitrine.lesson.Term.KEY;
import static dev.vitrine.lesson.Term.LAG;
import static dev.vitrine.lesson.Term.LAST_STABLE_OFFSET;
import static dev.vitrine.lesson.Term.LEADER;
import static dev.vitrine.lesson.Term.LEADER_EPOCH;
import static dev.vitrine.lesson.Term.MARKER;
import static dev.vitrine.lesson.Term.METADATA;
import static dev.vitrine.lesson.Term.MIN_INSYNC_REPLICAS;
import static dev.vitrine.lesson.Term.OFFSET;
import static dev.vitrine.lesson.Term.PARTITION;
import static dev.vitrine.lesson.Term.PORT;
import static dev.vitrine.lesson.Term.PREFERRED_LEADER;
import static dev.vitrine.lesson.Term.QUORUM;
import static dev.vitrine.lesson.Term.RACK;
import static dev.vitrine.lesson.Term.READ_COMMITTED;
import static dev.vitrine.lesson.Term.REASSIGNMENT;
import static dev.vitrine.lesson.Term.REBALANCE;
import static dev.vitrine.lesson.Term.REPLICA;
import static dev.vitrine.lesson.Term.SEGMENT;
import static dev.vitrine.lesson.Term.STATIC_MEMBER;
import static dev.vitrine.lesson.Term.TRANSACTION;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.StageOptions;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Defines the part of a recorded stage that illustrates a term. It uses references like a lesson's
/// text, so signs that need a reference appear here too.
///
/// @param run the name of the recording
/// @param elements the ids of the elements to show besides the referenced ones
/// @param references the first is the term itself, and gets a ring unless it is a frame
/// @param labels the terms whose labels the stage shows
/// @param isLarge whether the cells are wide, to fit the labels of single records
record TermPicture(
        String run,
        List<String> elements,
        List<Reference> references,
        Set<Term> labels,
        boolean isLarge) {
    private static final String SHOP_CARD = "client-shop";
    private static final String GROUP_FRAME = "group-kitchen";
    private static final String FIRST = "broker-1";
    private static final String SECOND = "broker-2";
    private static final String THIRD = "broker-3";

    private static final Subject SHOP = new Subject.OfClient("shop");
    private static final Subject KITCHEN = new Subject.OfClient("kitchen");
    private static final Subject GROUP = new Subject.OfGroup("kitchen");
    private static final Subject ORDERS = new Subject.OfTopic("orders");
    private static final Subject ORDERS_0 = new Subject.OfPartition("orders", 0);

    StageOptions options() {
        Reference term = references.getFirst();
        boolean isFrame = term.sign() == Sign.ISR || term.sign() == Sign.MAJORITY;
        return new StageOptions(true, labels, List.of(), references, isFrame ? null : term);
    }

    private static Subject broker(int node) {
        return new Subject.OfNode(node);
    }

    private static TermPicture of(String run, String... elements) {
        return new TermPicture(run, List.of(elements), List.of(), Set.of(), false);
    }

    private TermPicture at(Subject... things) {
        return at(null, null, List.of(things));
    }

    private TermPicture at(Sign sign, Subject... things) {
        return at(sign, null, List.of(things));
    }

    /// @param to exclusive
    private TermPicture atRecords(Sign sign, long from, long to) {
        return at(sign, new Range(from, to), List.of(ORDERS_0));
    }

    private TermPicture at(@Nullable Sign sign, @Nullable Range offsets, List<Subject> things) {
        List<Target> targets = things.stream().<Target>map(Target.OfThing::new).toList();
        Reference added = new Reference("", "", "", true, "", sign, targets, offsets);
        return new TermPicture(
                run,
                elements,
                Stream.concat(references.stream(), Stream.of(added)).toList(),
                labels,
                isLarge);
    }

    private TermPicture with(Term... shown) {
        return new TermPicture(run, elements, references, Set.of(shown), isLarge);
    }

    private TermPicture large() {
        return new TermPicture(run, elements, references, labels, true);
    }

    static TermPicture of(Term term) {
        return switch (term) {
            case BROKER -> of("log", FIRST).at(broker(1));
            case TOPIC -> of("keys", FIRST).at(ORDERS).with(PARTITION);
            case RECORD -> of("log", FIRST).atRecords(Sign.RECORDS, 2, 3);
            case OFFSET -> of("log", FIRST).at(Sign.OFFSETS, ORDERS_0).with(OFFSET);
            case TIMESTAMP -> of("offset-reset", FIRST).large().atRecords(Sign.TIMES, 3, 4);
            case LOG -> of("log", FIRST).at(ORDERS_0).with(OFFSET);
            case PRODUCER -> of("log").at(SHOP);
            case CONSUMER -> of("orders").at(KITCHEN);
            case PARTITION ->
                    of("keys", FIRST)
                            .at(new Subject.OfPartition("orders", 1))
                            .with(PARTITION, OFFSET);
            case KEY -> of("keys", SHOP_CARD).at(Sign.NOTE, SHOP).with(PARTITION, KEY);
            case HOT_KEY ->
                    of("hot-key", FIRST)
                            .large()
                            .at(new Subject.OfPartition("orders", 2))
                            .with(PARTITION, KEY);
            case SALTING ->
                    of("salting", FIRST).large().at(Sign.RECORDS, ORDERS).with(PARTITION, KEY);
            case BATCH -> of("batch", FIRST).at(Sign.BATCH, ORDERS_0).with(OFFSET, BATCH);
            case LINGERING -> of("lingering", SHOP_CARD).at(Sign.LINGERING, SHOP).with(BATCH);
            case QUOTA -> of("quota", SHOP_CARD).at(Sign.QUOTA, SHOP);
            case THROTTLING -> of("quota", SHOP_CARD).at(Sign.THROTTLED, SHOP);
            case COMPRESSION ->
                    of("lingering", FIRST)
                            .large()
                            .atRecords(Sign.BATCH_BYTES, 4, 8)
                            .with(OFFSET, BATCH);
            case CONSUMER_GROUP -> of("partitions").at(GROUP).with(PARTITION, CONSUMER_GROUP);
            case COMMITTED_OFFSET ->
                    of("lag", FIRST)
                            .at(Sign.COMMITTED, GROUP)
                            .with(OFFSET, CONSUMER_GROUP, COMMITTED_OFFSET);
            case LAG ->
                    of("lag", FIRST)
                            .at(Sign.LAG, GROUP)
                            .with(OFFSET, CONSUMER_GROUP, COMMITTED_OFFSET, LAG);
            case AUTO_OFFSET_RESET ->
                    of("latest", "group-accounting")
                            .at(Sign.START, new Subject.OfClient("accounting"))
                            .with(OFFSET, CONSUMER_GROUP, COMMITTED_OFFSET, AUTO_OFFSET_RESET);
            case OFFSET_RESET ->
                    of("offset-reset", FIRST)
                            .at(Sign.RESET, GROUP)
                            .with(OFFSET, CONSUMER_GROUP, COMMITTED_OFFSET);
            case DEAD_LETTER_TOPIC ->
                    of("dead-letters", FIRST)
                            .large()
                            .at(Sign.DEAD_LETTER, new Subject.OfTopic("dead-letters"))
                            .with(DEAD_LETTER_TOPIC);
            case AT_MOST_ONCE ->
                    of("at-most-once", FIRST)
                            .at(Sign.SKIPPED, ORDERS_0)
                            .with(OFFSET, CONSUMER_GROUP);
            case AT_LEAST_ONCE ->
                    of("at-least-once", FIRST)
                            .at(Sign.TWICE, ORDERS_0)
                            .with(OFFSET, CONSUMER_GROUP);
            case REBALANCE ->
                    of("rebalance", GROUP_FRAME)
                            .at(Sign.STATE, GROUP)
                            .with(PARTITION, CONSUMER_GROUP, REBALANCE);
            case GENERATION ->
                    of("partitions", GROUP_FRAME)
                            .at(Sign.GENERATION, GROUP)
                            .with(PARTITION, CONSUMER_GROUP, GENERATION);
            case GROUP_COORDINATOR ->
                    of("orders", FIRST)
                            .at(Sign.GROUP_COORDINATOR, GROUP)
                            .with(CONSUMER_GROUP, Term.GROUP_COORDINATOR);
            case HEARTBEAT ->
                    of("heartbeat", GROUP_FRAME)
                            .at(Sign.COUNTDOWN, KITCHEN)
                            .with(CONSUMER_GROUP, HEARTBEAT);
            case STATIC_MEMBER ->
                    of("static-member", GROUP_FRAME)
                            .at(Sign.NAME_TAG)
                            .with(PARTITION, CONSUMER_GROUP, STATIC_MEMBER);
            case SHARE_GROUP -> of("share-group").at(GROUP).with(PARTITION, CONSUMER_GROUP);
            case RECORD_LOCK ->
                    of("share-group", FIRST).large().at(Sign.LOCKED, GROUP).with(OFFSET);
            case DELIVERY_COUNT ->
                    of("share-group", FIRST)
                            .large()
                            .atRecords(Sign.DELIVERIES, 1, 2)
                            .with(OFFSET, Term.DELIVERY_COUNT);
            case AUTHENTICATION -> of("rights", SHOP_CARD).at(Sign.USER, SHOP);
            case ACL -> of("rights", FIRST).at(Sign.ACL, ORDERS).with(Term.ACL);
            case REPLICA -> of("racks", FIRST, SECOND).at(ORDERS_0, broker(2)).with(REPLICA);
            case REPLICATION_FACTOR -> of("racks", FIRST, THIRD).at(ORDERS_0).with(REPLICA);
            case LEADER ->
                    of("racks", FIRST, SECOND).at(Sign.LEADER, ORDERS_0).with(LEADER, FOLLOWER);
            case FOLLOWER ->
                    of("racks", FIRST, SECOND)
                            .at(Sign.FOLLOWER, ORDERS_0, broker(2))
                            .with(LEADER, FOLLOWER);
            case ISR ->
                    of("in-sync", FIRST, THIRD).at(Sign.ISR, ORDERS_0).with(LEADER, FOLLOWER, ISR);
            case HIGH_WATERMARK ->
                    of("replicas", FIRST, SECOND)
                            .at(Sign.HIGH_WATERMARK, ORDERS_0, broker(1))
                            .with(OFFSET, REPLICA, LEADER, HIGH_WATERMARK);
            case ACKS -> of("replicas", SHOP_CARD).at(Sign.ACKS, SHOP).with(REPLICA, ACKS);
            case MIN_INSYNC_REPLICAS ->
                    of("too-few-replicas", FIRST, SECOND)
                            .at(Sign.ISR, ORDERS_0)
                            .with(LEADER, ISR, MIN_INSYNC_REPLICAS);
            case IDEMPOTENCE ->
                    of("sent-twice", FIRST)
                            .large()
                            .atRecords(Sign.BATCH, 2, 3)
                            .with(BATCH, IDEMPOTENCE);
            case TRANSACTION ->
                    of("open-transaction", FIRST).at(Sign.TRANSACTION, ORDERS_0).with(TRANSACTION);
            case READ_COMMITTED ->
                    of("open-transaction", "client-kitchen")
                            .at(Sign.ISOLATION, KITCHEN)
                            .with(TRANSACTION, READ_COMMITTED);
            case LAST_STABLE_OFFSET ->
                    of("open-transaction", FIRST)
                            .at(Sign.LAST_STABLE_OFFSET, ORDERS_0)
                            .with(OFFSET, TRANSACTION, LAST_STABLE_OFFSET);
            case MARKER ->
                    of("markers", FIRST)
                            .large()
                            .at(Sign.MARKER, ORDERS_0)
                            .with(OFFSET, TRANSACTION, MARKER);
            case TRANSACTION_COORDINATOR ->
                    of("markers", FIRST).at(Sign.COORDINATOR, broker(1)).with(TRANSACTION, MARKER);
            case FENCED_PRODUCER ->
                    of("fenced-producer", "client-new")
                            .at(SHOP)
                            .at(Sign.NAME_TAG)
                            .with(TRANSACTION, FENCED_PRODUCER);
            case EXACTLY_ONCE ->
                    of("exactly-once", FIRST)
                            .at(Sign.TRANSACTION, new Subject.OfTopic("bills"))
                            .with(TRANSACTION, MARKER, CONSUMER_GROUP, COMMITTED_OFFSET);
            case REPARTITION_TOPIC -> of("streams").at(Sign.REPARTITION_TOPIC);
            case STATE_STORE -> of("streams").at(Sign.STATE_STORE).with(Term.STATE_STORE);
            case CHANGELOG -> of("streams").at(Sign.CHANGELOG).with(Term.CHANGELOG);
            case UNCLEAN_ELECTION ->
                    of("unclean-election", FIRST, SECOND)
                            .at(Sign.UNCLEAN_LEADER, broker(2))
                            .with(LEADER, REPLICA, ISR);
            case LEADER_EPOCH ->
                    of("new-leader", SECOND)
                            .at(Sign.EPOCH_RECORDS, ORDERS_0, broker(2))
                            .with(LEADER, LEADER_EPOCH);
            case BOOTSTRAP_SERVER ->
                    of("bootstrap", SHOP_CARD)
                            .at(Sign.ADDRESSES, SHOP)
                            .with(LEADER, BOOTSTRAP_SERVER);
            case ADVERTISED_ADDRESS ->
                    of("racks", FIRST)
                            .at(Sign.ADVERTISED_ADDRESS, broker(1))
                            .with(PORT, ADVERTISED_ADDRESS);
            case METADATA ->
                    of("bootstrap", SHOP_CARD)
                            .at(Sign.NOTE, SHOP)
                            .with(PARTITION, LEADER, METADATA);
            case PREFERRED_LEADER ->
                    of("racks").at(Sign.REPLICA_LIST, ORDERS_0).with(LEADER, PREFERRED_LEADER);
            case REASSIGNMENT ->
                    of("reassignment", FIRST, THIRD)
                            .at(Sign.REPLICA_LIST, ORDERS_0, broker(3))
                            .with(LEADER, REASSIGNMENT);
            case ROLLING_RESTART ->
                    of("clean-stop", FIRST, THIRD)
                            .at(Sign.STATE, broker(1))
                            .with(LEADER, ISR, MIN_INSYNC_REPLICAS);
            case CONTROLLED_SHUTDOWN ->
                    of("clean-stop", FIRST, SECOND).at(Sign.HANDOVER, broker(2)).with(LEADER);
            case CONTROLLER -> of("quorum", "majority").at(Sign.ACTIVE_CONTROLLER).with(CONTROLLER);
            case QUORUM -> of("quorum").at(Sign.MAJORITY).with(CONTROLLER, QUORUM);
            case RACK -> of("racks", FIRST, THIRD).at(Sign.RACK).with(RACK);
            case RETENTION -> of("retention", FIRST).at(Sign.DELETED, ORDERS_0).with(OFFSET);
            case SEGMENT ->
                    of("segments", FIRST)
                            .at(Sign.SEGMENT, ORDERS_0)
                            .at(Sign.ACTIVE_SEGMENT, ORDERS_0)
                            .with(OFFSET, SEGMENT);
            case COMPACTION -> of("compaction", FIRST).at(Sign.DELETED, ORDERS_0).with(OFFSET);
            case TOMBSTONE -> of("tombstone", FIRST).atRecords(Sign.RECORDS, 5, 6).with(OFFSET);
            case INTERNAL_TOPIC ->
                    of("orders", FIRST).at(Sign.INTERNAL_TOPIC, broker(1)).with(INTERNAL_TOPIC);
            case PORT -> of("log", FIRST).at(Sign.PORT, broker(1));
        };
    }
}
