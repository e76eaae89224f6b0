package dev.vitrine.picture.words;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// The names of subjects, and which subjects belong together.
public final class SubjectText {
    private SubjectText() {}

    /// Such as `broker 2`, `orders-0` or `kitchen`.
    public static String of(Subject subject, Snapshot now) {
        return switch (subject) {
            case Subject.OfNode(int id) -> {
                NodeView node = now.node(id);
                yield say(node == null || node.broker() ? "broker %s" : "controller %s", id);
            }
            case Subject.OfClient(String name) -> name.isEmpty() ? say("(no name)") : name;
            case Subject.OfGroup(String name) -> name;
            case Subject.OfMember(String group, String _) ->
                    clientsOf(subject, now).stream().findFirst().orElse(group);
            case Subject.OfTopic(String name) -> name;
            case Subject.OfPartition(String topic, int number) -> topic + "-" + number;
            case Subject.OfReplica(String topic, int number, int _) -> topic + "-" + number;
            case Subject.OfCluster _, Subject.OfMessage _, Subject.OfFrame _ -> say("the cluster");
        };
    }

    /// The ids of the clients that a subject stands for: itself, or the members of a group.
    public static List<String> clientsOf(Subject subject, Snapshot now) {
        return switch (subject) {
            case Subject.OfClient(String name) -> List.of(name);
            case Subject.OfGroup(String group) ->
                    membersOf(group, now).map(MemberView::clientId).toList();
            case Subject.OfMember(String group, String id) ->
                    membersOf(group, now)
                            .filter(each -> each.memberId().equals(id))
                            .map(MemberView::clientId)
                            .toList();
            default -> List.of();
        };
    }

    private static Stream<MemberView> membersOf(String group, Snapshot now) {
        return Stream.ofNullable(now.group(group)).flatMap(each -> each.members().stream());
    }

    /// The partition that a subject is, or is a replica of; null for other subjects.
    public static @Nullable TopicPartition partitionOf(@Nullable Subject subject) {
        return switch (subject) {
            case Subject.OfPartition(String topic, int number) -> new TopicPartition(topic, number);
            case Subject.OfReplica(String topic, int number, int _) ->
                    new TopicPartition(topic, number);
            case null, default -> null;
        };
    }

    /// Whether news about `other` is also news about `subject`.
    public static boolean includes(Subject subject, Subject other, Snapshot now) {
        TopicPartition id = partitionOf(other);
        return subject.equals(other)
                || switch (subject) {
                    case Subject.OfNode(int node) ->
                            other instanceof Subject.OfReplica replica && replica.node() == node;
                    case Subject.OfTopic(String topic) -> id != null && id.topic().equals(topic);
                    case Subject.OfPartition _, Subject.OfReplica _ ->
                            id != null && id.equals(partitionOf(subject));
                    case Subject.OfGroup(String group)
                            when other instanceof Subject.OfMember member ->
                            member.group().equals(group);
                    case Subject.OfGroup _, Subject.OfClient _, Subject.OfMember _ ->
                            !Collections.disjoint(clientsOf(subject, now), clientsOf(other, now));
                    case Subject.OfCluster _, Subject.OfMessage _, Subject.OfFrame _ -> true;
                };
    }
}
