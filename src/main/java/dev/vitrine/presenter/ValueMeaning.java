package dev.vitrine.presenter;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.tools.OutputValue;
import dev.vitrine.cluster.tools.OutputValue.Field;
import dev.vitrine.lesson.OutputSpot;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Collectors;

/// Explains a value in a tool's output, and maps it to subjects and signs on the stage. An
/// explanation describes the moment at which the tool printed the value.
public final class ValueMeaning {
    private ValueMeaning() {}

    public static String sentence(OutputValue at) {
        String value = at.value();
        String topic = at.get(Field.TOPIC);
        String partition =
                at.partition() == OutputValue.NONE ? topic : topic + "-" + at.partition();
        String group = at.get(Field.GROUP);
        return switch (at.field()) {
            case TOPIC ->
                    value.isEmpty()
                            ? say("This member has no partition.")
                            : say("The topic %s. Its records are in its partitions.", topic);
            case TOPIC_ID ->
                    say("The id of %s. A new topic with this name gets another id.", topic);
            case PARTITION_COUNT -> say("The number of partitions of %s: %s.", topic, value);
            case REPLICATION_FACTOR ->
                    say("The number of brokers that hold each partition of %s: %s.", topic, value);
            case CONFIGS -> say("The settings of %s that are not Kafka's defaults.", topic);
            case PARTITION ->
                    value.isEmpty()
                            ? say("This member has no partition.")
                            : say(
                                    "The partition %s: one log, with a copy on each of its"
                                            + " replicas.",
                                    partition);
            case LEADER ->
                    at.numbers(Field.LEADER).isEmpty()
                            ? say("%s has no leader. Nobody can write or read it.", partition)
                            : say(
                                    "Broker %s leads %s. Producers write to this broker.",
                                    value, partition);
            case REPLICAS ->
                    say(
                            "The brokers that hold a copy of %s. The first one is its preferred"
                                    + " leader.",
                            partition);
            case ISR -> inSync(at, partition);
            case ELR ->
                    say(
                            "The replicas of %s that are not in sync, but have all committed"
                                    + " records and may lead.",
                            partition);
            case LAST_KNOWN_ELR ->
                    say(
                            "The replicas of %s that could lead until they stopped uncleanly.",
                            partition);
            case ADDING_REPLICAS -> say("The brokers to which %s is moving.", partition);
            case REMOVING_REPLICAS -> say("The brokers from which %s is moving away.", partition);
            case GROUP -> say("The consumer group %s. Its members share the partitions.", group);
            case CURRENT_OFFSET ->
                    value.isEmpty()
                            ? say("%s has committed no offset for %s.", group, partition)
                            : say(
                                    "The committed offset: after a restart, %s goes on at offset %s"
                                            + " of %s.",
                                    group, value, partition);
            case LOG_END_OFFSET, END_OFFSET ->
                    say(
                            "The high watermark of %s. Consumers can read the records before this"
                                    + " offset.",
                            partition);
            case LAG ->
                    value.isEmpty()
                            ? say("%s has committed no offset for %s.", group, partition)
                            : say(
                                    "How far the committed offset of %s is behind the end of %s:"
                                            + " %s.",
                                    group, partition, value);
            case NEW_OFFSET ->
                    say("With --execute, %s goes on at offset %s of %s.", group, value, partition);
            case CONSUMER_ID, CLIENT_ID, HOST -> member(at, group, partition);
            case COORDINATOR ->
                    say(
                            "Broker %s coordinates %s, and stores its offsets.",
                            at.get(Field.BROKER), group);
            case ASSIGNMENT_STRATEGY ->
                    say("The assignor that shares the partitions among the members of %s.", group);
            case STATE ->
                    say(
                            "The state of %s. Stable: its members read. Empty: it has no members.",
                            group);
            case MEMBERS -> say("The number of members of %s: %s.", group, value);
            case PARTITIONS -> say("The number of partitions that this member reads: %s.", value);
            case BROKER -> say("The following settings are those of broker %s.", value);
            case SETTING ->
                    say(
                            "The value of the setting %s. The synonyms say where it comes from.",
                            value);
            case START_OFFSET ->
                    say("The offset of the oldest record that %s still has.", partition);
            case TIME_OFFSET ->
                    say("The offset in %s that belongs to the time in --time.", partition);
            case RECORD_OFFSET -> say("This record is at offset %s of its partition.", value);
        };
    }

    private static String inSync(OutputValue at, String partition) {
        List<Integer> isr = at.numbers(Field.ISR);
        List<Integer> behind =
                at.numbers(Field.REPLICAS).stream().filter(node -> !isr.contains(node)).toList();
        return behind.isEmpty()
                ? say("The in-sync replicas of %s. All its replicas are in sync.", partition)
                : say(
                        "The in-sync replicas of %s. {3$Broker|Brokers} %s {3$is|are} not in sync.",
                        partition,
                        behind.stream().map(String::valueOf).collect(Collectors.joining(", ")),
                        behind.size());
    }

    private static String member(OutputValue at, String group, String partition) {
        if (at.value().isEmpty()) {
            return say("No member of %s reads %s now.", group, partition);
        }
        return switch (at.field()) {
            case HOST -> say("The computer on which this member of %s runs.", group);
            case CLIENT_ID ->
                    say("The name that this member of %s gave itself with client.id.", group);
            default -> say("The id by which the coordinator knows this member of %s.", group);
        };
    }

    /// Returns the subjects on the stage that the value stands for.
    public static List<Subject> subjectsOf(OutputValue at) {
        String topic = at.get(Field.TOPIC);
        Subject group = new Subject.OfGroup(at.get(Field.GROUP));
        Subject partition =
                at.partition() == OutputValue.NONE
                        ? new Subject.OfTopic(topic)
                        : new Subject.OfPartition(topic, at.partition());
        return switch (at.field()) {
            case TOPIC, TOPIC_ID, PARTITION_COUNT, REPLICATION_FACTOR, CONFIGS ->
                    List.of(new Subject.OfTopic(topic));
            case PARTITION, LOG_END_OFFSET, END_OFFSET, START_OFFSET, TIME_OFFSET, RECORD_OFFSET ->
                    List.of(partition);
            case LEADER, REPLICAS, ISR, ELR, LAST_KNOWN_ELR, ADDING_REPLICAS, REMOVING_REPLICAS ->
                    at.numbers(at.field()).stream()
                            .<Subject>map(
                                    node -> new Subject.OfReplica(topic, at.partition(), node))
                            .toList();
            case GROUP, ASSIGNMENT_STRATEGY, STATE, MEMBERS -> List.of(group);
            case CURRENT_OFFSET, LAG, NEW_OFFSET -> List.of(group, partition);
            case CONSUMER_ID, CLIENT_ID, HOST, PARTITIONS ->
                    List.of(new Subject.OfMember(at.get(Field.GROUP), at.get(Field.CONSUMER_ID)));
            case COORDINATOR, BROKER -> brokers(at);
            case SETTING ->
                    at.get(Field.BROKER).isEmpty()
                            ? List.of(topic.isEmpty() ? group : partition)
                            : brokers(at);
        };
    }

    private static List<Subject> brokers(OutputValue at) {
        return at.numbers(Field.BROKER).stream().<Subject>map(Subject.OfNode::new).toList();
    }

    /// Whether the reference names the sign that shows this value on the stage.
    public static boolean isNamed(OutputValue at, Reference reference) {
        Sign sign =
                switch (at.field()) {
                    case LEADER -> Sign.LEADER;
                    case REPLICAS -> Sign.REPLICA_LIST;
                    case ISR -> Sign.ISR;
                    case CONSUMER_ID -> at.value().isEmpty() ? Sign.NOBODY_READS : null;
                    case MEMBERS ->
                            at.numbers(Field.MEMBERS).contains(0) ? Sign.NOBODY_READS : null;
                    default -> sign(at);
                };
        return sign != null
                && sign == reference.sign()
                && reference.subjects().stream()
                        .allMatch(thing ->
                                thing instanceof Subject.OfNode || OutputSpot.isAbout(at, thing));
    }

    /// Returns the sign that shows the value at its subjects; null if the value stands for the
    /// subjects themselves.
    public static @Nullable Sign sign(OutputValue at) {
        return switch (at.field()) {
            case CURRENT_OFFSET, NEW_OFFSET -> Sign.COMMITTED;
            case LAG -> Sign.LAG;
            case LOG_END_OFFSET, END_OFFSET -> Sign.HIGH_WATERMARK;
            default -> null;
        };
    }
}
