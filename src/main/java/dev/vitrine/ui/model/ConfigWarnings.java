package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.NumberFormats;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Finds settings that conflict with each other or with the cluster.
///
/// @param brokerSettings the brokers' settings at the start, by Kafka's names; a topic's own
///   settings override them
public record ConfigWarnings(Snapshot snapshot, Map<String, String> brokerSettings) {
    private static final String MIN_IN_SYNC = PartitionInspector.MIN_IN_SYNC;
    private static final String UNCLEAN = "unclean.leader.election.enable";
    private static final String CLEANUP = "cleanup.policy";

    /// @param text a short label for a chip
    /// @param consequence what can happen, in a sentence
    public record Warning(String text, String consequence) {}

    /// The warnings about the settings of a subject; empty for null.
    public List<Warning> of(@Nullable Subject subject) {
        return switch (subject) {
            case Subject.OfTopic(String topic) -> ofTopic(snapshot.topic(topic));
            case Subject.OfPartition(String topic, int _) -> ofTopic(snapshot.topic(topic));
            case Subject.OfReplica(String topic, int _, int _) -> ofTopic(snapshot.topic(topic));
            case Subject.OfClient(String client) -> ofClient(snapshot.client(client));
            case Subject.OfGroup(String group) -> ofGroup(snapshot.group(group));
            case Subject.OfMember(String group, String _) -> ofGroup(snapshot.group(group));
            case null -> List.of();
            case Subject.OfNode _, Subject.OfMessage _, Subject.OfFrame _, Subject.OfCluster _ ->
                    List.of();
        };
    }

    private List<Warning> ofTopic(@Nullable TopicView topic) {
        List<Warning> findings = new ArrayList<>();
        if (topic == null || topic.partitions().isEmpty()) {
            return findings;
        }
        int replicas =
                topic.partitions().stream()
                        .mapToInt(view -> view.replicas().size())
                        .min()
                        .orElse(0);
        int minimum = minInSync(topic);
        if (minimum > replicas) {
            findings.add(
                    new Warning(
                            say("%s %s > %s replicas", MIN_IN_SYNC, minimum, replicas),
                            say(
                                    "Kafka lowers the minimum to %s, and acknowledges the records."
                                            + " Older versions refused them.",
                                    replicas)));
        } else if (minimum == replicas && replicas > 1) {
            findings.add(
                    new Warning(
                            say("all replicas must be in sync"),
                            say(
                                    "When one broker is down, every produce request with acks=all"
                                            + " fails.")));
        } else if (minimum == 1 && replicas > 1) {
            findings.add(
                    new Warning(
                            say("acks=all may mean one copy"),
                            say(
                                    "When the other replicas have left the ISR, only the leader"
                                        + " stores new records. They are lost if its disk fails,"
                                        + " even if they were acknowledged.")));
        }
        if (replicas == 1) {
            findings.add(
                    new Warning(
                            say("one replica"),
                            say(
                                    "While its broker is down, nobody can write to the partition or"
                                            + " read it.")));
        }
        if (value(topic, UNCLEAN, "false").equals("true")) {
            findings.add(
                    new Warning(
                            say("unclean election"),
                            say(
                                    "When no in-sync replica is left, an outdated replica may"
                                        + " become the leader. The records that it lacks are lost,"
                                        + " even if they were acknowledged.")));
        }
        if (topic.partitions().stream().anyMatch(this::isBelowMinimum)) {
            findings.add(
                    new Warning(
                            say("too few in sync now"),
                            say(
                                    "Produce requests with acks=all fail until %s replicas are in"
                                            + " sync again.",
                                    Math.min(minimum, replicas))));
        }
        return findings;
    }

    private boolean isBelowMinimum(PartitionView view) {
        TopicView topic = snapshot.topic(view.id().topic());
        return topic != null
                && view.isr().size() < Math.min(minInSync(topic), view.replicas().size());
    }

    private List<Warning> ofClient(@Nullable ClientView client) {
        List<Warning> findings = new ArrayList<>();
        if (client == null || !client.isHere()) {
            return findings;
        }
        String acks = client.settings().getOrDefault("acks", "");
        TopicView topic =
                client.topics().isEmpty() ? null : snapshot.topic(client.topics().getFirst());
        if (acks.equals("0")) {
            findings.add(
                    new Warning(
                            "acks=0",
                            say(
                                    "The producer gets no answer, so it doesn't notice when a"
                                            + " record is lost on the way.")));
        } else if (acks.equals("1")) {
            boolean asks = topic != null && minInSync(topic) > 1;
            findings.add(
                    new Warning(
                            "acks=1",
                            say(
                                            "An acknowledged record is lost if the leader fails"
                                                + " before its followers have copied the record.")
                                    + (asks
                                            ? " "
                                                    + say(
                                                            "The topic's %s applies only to"
                                                                    + " acks=all.",
                                                            MIN_IN_SYNC)
                                            : "")));
        } else if (client.settings().getOrDefault("idempotence", "on").equals("off")) {
            findings.add(
                    new Warning(
                            say("not idempotent"),
                            say(
                                    "If an answer is lost, the producer sends the record again, and"
                                            + " the log has it twice.")));
        }
        if (topic != null
                && client.produces()
                && client.inApp()
                && value(topic, CLEANUP, "delete").contains("compact")
                && !client.settings().containsKey("keys")) {
            findings.add(
                    new Warning(
                            say("no key on a compacted topic"),
                            say("The broker rejects records without a key with INVALID_RECORD.")));
        }
        if (client.settings().getOrDefault("commit", "").equals("never")) {
            findings.add(
                    new Warning(
                            say("commits nothing"),
                            say(
                                    "A consumer that takes over a partition reads it from the start"
                                            + " again.")));
        }
        return findings;
    }

    private List<Warning> ofGroup(@Nullable GroupView group) {
        List<Warning> findings = new ArrayList<>();
        if (group == null) {
            return findings;
        }
        long idle =
                group.members().stream().filter(member -> member.assignment().isEmpty()).count();
        if (idle > 0 && !group.isShared() && group.state() == GroupState.STABLE) {
            findings.add(
                    new Warning(
                            say("%s {idle member|idle members}", NumberFormats.grouped(idle)),
                            say(
                                    "The group has more members than partitions. Only one member"
                                            + " can read a partition.")));
        }
        return findings;
    }

    private int minInSync(TopicView topic) {
        try {
            return Integer.parseInt(value(topic, MIN_IN_SYNC, "1"));
        } catch (NumberFormatException e) {
            return 1;
        }
    }

    private String value(TopicView topic, String name, String kafkas) {
        return topic.configs().getOrDefault(name, brokerSettings.getOrDefault(name, kafkas));
    }
}
