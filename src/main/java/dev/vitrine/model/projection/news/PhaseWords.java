package dev.vitrine.model.projection.news;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.NameLists;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.stream.Stream;

/// The names and numbers in the sentences of phases.
final class PhaseWords {
    private PhaseWords() {}

    /// A node has only its number.
    static String name(Subject thing) {
        return switch (thing) {
            case Subject.OfNode(int node) -> Integer.toString(node);
            case Subject.OfClient(String client) -> client;
            case Subject.OfGroup(String group) -> group;
            case Subject.OfTopic(String topic) -> topic;
            case Subject.OfPartition(String topic, int number) ->
                    new TopicPartition(topic, number).toString();
            default -> "";
        };
    }

    static Message names(List<Subject> things) {
        return NameLists.of(things.stream().map(PhaseWords::name).distinct().sorted().toList());
    }

    /// Such as `brokers 1 and 2`.
    static Message brokers(List<Subject> nodes) {
        return Message.of("{2$broker|brokers} %s", names(nodes), nodes.size());
    }

    static Message partitions(List<Move> moves) {
        return NameLists.of(
                moves.stream()
                        .flatMap(each -> Stream.ofNullable(each.partition()))
                        .distinct()
                        .sorted()
                        .toList());
    }

    static List<Subject> senders(List<Arrow> arrows) {
        return arrows.stream().map(Arrow::from).distinct().toList();
    }

    static List<Subject> receivers(List<Arrow> arrows) {
        return arrows.stream().map(Arrow::to).distinct().toList();
    }

    /// The time limit that a reason names.
    static long limitMs(Reason why) {
        return switch (why) {
            case Reason.BrokerSessionTimedOut(long ms) -> ms;
            case Reason.MemberSessionTimedOut(String _, long ms) -> ms;
            case Reason.RebalanceTimedOut(Reason.MemberTask _, long ms) -> ms;
            default -> 0;
        };
    }

    /// The sentences that are not empty, as one text.
    static Message joined(Message... sentences) {
        List<Message> said = Stream.of(sentences).filter(each -> !each.isEmpty()).toList();
        return said.size() == 1 ? said.getFirst() : Message.join(" ", said);
    }
}
