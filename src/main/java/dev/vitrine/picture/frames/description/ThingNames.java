package dev.vitrine.picture.frames.description;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.StageScene;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Names the subjects in a description, and adds the text for the meaning that a sign shows only by
/// its position or shape.
record ThingNames(StageScene scene) {

    String of(Subject thing) {
        return switch (thing) {
            case Subject.OfNode(int node) ->
                    scene.controllers().stream().anyMatch(each -> each.id() == node)
                            ? say("Controller %s", node)
                            : say("Broker %d", node);
            case Subject.OfTopic(String topic) -> say("Topic %s", topic);
            case Subject.OfPartition(String topic, int number) -> topic + "-" + number;
            case Subject.OfReplica(String topic, int number, int node) ->
                    say("%s on broker %s", topic + "-" + number, node);
            case Subject.OfClient(String client) -> scene.nameOf(client);
            case Subject.OfGroup(String group) -> say("Group %s", scene.nameOf(group));
            default -> say("The stage");
        };
    }

    /// The headings of cards and rows.
    Set<String> headings() {
        return Stream.of(
                        scene.nodes().stream().map(each -> of(new Subject.OfNode(each.id()))),
                        scene.brokers().stream().map(each -> ":" + each.brokerPort()),
                        scene.snapshot().topics().stream().map(TopicView::name),
                        scene.partitions().stream().map(each -> each.id().toString()),
                        scene.snapshot().clients().stream().map(each -> scene.nameOf(each.name())),
                        scene.groups().stream()
                                .map(each -> say("group %s", scene.nameOf(each.name()))))
                .flatMap(each -> each)
                .collect(Collectors.toSet());
    }

    /// The clause with its text completed, so that it is understandable without the picture.
    Clause complete(Clause clause) {
        // Strip the group's name from its flag's text, because the sentence already begins with
        // that name.
        String name =
                clause.subject() instanceof Subject.OfGroup(String group)
                        ? scene.nameOf(group) + ": "
                        : "";
        String text = clause.text().substring(clause.text().startsWith(name) ? name.length() : 0);
        if (clause.sign() == Sign.ANSWER
                && clause.subject() instanceof Subject.OfReplica
                && clause.about().getLast() instanceof Subject.OfClient) {
            // The sign stands for the answers of several leaders, which come in any order. So it
            // belongs to the client.
            return complete(
                    new Clause(List.of(clause.about().getLast()), Sign.ANSWER, text, null, false));
        }
        return clause.withText(
                switch (clause.sign()) {
                    case ANSWER -> withOtherEnd(say("answer: %s", text), clause);
                    case BARRIER ->
                            clause.about().size() < 2
                                    ? text
                                    : say(
                                            "on the connection to %s: %s",
                                            of(clause.about().get(1)), text);

                    case CHANGELOG, REPARTITION_TOPIC -> say("writes to %s", text);

                    case ACL -> "ACL: " + text;
                    case TIMES -> say("timestamp %s", text);
                    case VALUE -> say("value %s", text);
                    // A line on which nothing is copied has no text.
                    case COPY_LINE -> text.isEmpty() ? "" : say("copies from the leader");
                    case NOBODY_READS -> text.isEmpty() ? say("nobody reads") : text;
                    case PIN -> withOtherEnd(say("note: %s", text), clause);
                    case null, default ->
                            clause.has(SignTrait.SAYS_OTHER_END)
                                    ? withOtherEnd(text, clause)
                                    : text;
                });
    }

    /// Appends the name of the other end, for a sign on a line or an arrow.
    private String withOtherEnd(String text, Clause clause) {
        return clause.about().size() < 2 ? text : text + " (" + of(clause.about().get(1)) + ")";
    }
}
