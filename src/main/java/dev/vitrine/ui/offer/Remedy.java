package dev.vitrine.ui.offer;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.outcome.Effect;
import dev.vitrine.model.projection.outcome.Purpose;
import dev.vitrine.model.projection.outcome.RecordEffect;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The offer that usually ends a finding, or the harm of an action.
///
/// @param text names the thing too
public record Remedy(Subject thing, String id, String text) {
    /// For what the sentences say, and for nothing else.
    public static Optional<Remedy> of(Headline said, Findings all, Offers offers) {
        Stream<Finding> told =
                Stream.concat(
                        Stream.ofNullable(said.finding()),
                        all.all().stream()
                                .filter(each ->
                                        each.kind() == Finding.Kind.NOT_LEADING
                                                && said.tellsGainOf(each.about())));
        return Stream.concat(
                        Stream.ofNullable(said.effect()).flatMap(each -> candidates(each, offers)),
                        told.flatMap(each -> candidates(each, offers)))
                .filter(each ->
                        offers.find(each.thing, each.id).filter(Offer::isPossible).isPresent())
                .findFirst();
    }

    private static Stream<Remedy> candidates(Effect effect, Offers offers) {
        List<Subject> about = effect.subjects();
        return switch (effect) {
            case Purpose purpose when purpose.kind() == Purpose.Kind.STILL_DOWN ->
                    each(about, "restart", english("Restart %s"), offers);
            case RecordEffect records
                    when records.kind() == RecordEffect.Kind.DELETED_UNREAD
                            || records.kind() == RecordEffect.Kind.LAG_GREW ->
                    Stream.concat(
                            each(about, "resume", english("Resume %s"), offers),
                            each(
                                    slowestFirst(about, offers),
                                    "faster",
                                    english("Make %s faster"),
                                    offers));
            case Purpose _, RecordEffect _ -> Stream.empty();
        };
    }

    private static Stream<Remedy> candidates(Finding finding, Offers offers) {
        List<Subject> about = finding.subjects();
        List<Subject> nodes =
                Stream.concat(
                                about.stream().filter(Subject.OfNode.class::isInstance),
                                about.stream()
                                        .flatMap(each -> brokersOf(each, offers.now()))
                                        .map(Subject.OfNode::new))
                        .distinct()
                        .toList();
        return switch (finding.kind()) {
            case ALL_DOWN, NO_MAJORITY, LEADER_DOWN, NO_LEADER, FOLLOWER_DOWN, TOO_FEW_IN_SYNC ->
                    each(nodes, "restart", english("Restart %s"), offers);
            case LINK_FAULT ->
                    Stream.concat(
                            each(nodes, "reconnect", english("Reconnect %s"), offers),
                            stoppedCopies(offers.now()));
            case CUT_OFF, WRITES_TO_FORMER_LEADER ->
                    each(nodes, "reconnect", english("Reconnect %s"), offers);
            case NOT_LEADING -> each(about, "lead-again", english("Let %s lead"), offers);
            case NEW_PARTITIONS_EMPTY -> each(about, "restart", english("Restart %s"), offers);
            case PAUSED -> each(about, "resume", english("Resume %s"), offers);
            case LAG_GROWS ->
                    each(slowestFirst(about, offers), "faster", english("Make %s faster"), offers);
            case BEGAN_AT_END, ALL_COMMITTED ->
                    each(about, "from-start", english("Let %s read from the start"), offers);
            default -> Stream.empty();
        };
    }

    private static Stream<Remedy> stoppedCopies(Snapshot now) {
        return now.nodes().stream()
                .flatMap(node ->
                        now.partitionsOfUsers().stream()
                                .filter(each -> each.replicas().contains(node.id()))
                                .filter(each ->
                                        !new PartitionOffers(now, each)
                                                .heldCopies(node.id())
                                                .isEmpty())
                                .limit(1)
                                .map(each ->
                                        new Remedy(
                                                new Subject.OfReplica(
                                                        each.id().topic(),
                                                        each.id().partition(),
                                                        node.id()),
                                                "resume-copying",
                                                say("Let broker %s copy again", node.id()))));
    }

    /// Empty if a consumer is paused, because its speed does not matter then.
    private static List<Subject> slowestFirst(List<Subject> things, Offers offers) {
        return things.stream().map(offers::nameOf).anyMatch(offers::isPaused)
                ? List.of()
                : things.stream()
                        .sorted(
                                Comparator.comparingLong(each ->
                                        offers.startOf(offers.nameOf(each)).orElse(null)
                                                        instanceof Action.StartConsumer(var plan)
                                                ? -plan.processingMs()
                                                : 0))
                        .toList();
    }

    private static Stream<Integer> brokersOf(Subject thing, Snapshot now) {
        return switch (thing) {
            case Subject.OfCluster _ -> now.nodes().stream().map(NodeView::id);
            case Subject.OfPartition(String topic, int number) ->
                    Stream.ofNullable(now.partition(topic, number))
                            .flatMap(
                                    it -> Stream.concat(it.elr().stream(), it.replicas().stream()));
            default -> Stream.empty();
        };
    }

    private static Stream<Remedy> each(
            List<Subject> things, String id, String template, Offers offers) {
        return things.stream()
                .map(thing -> new Remedy(thing, id, say(template, offers.nameOf(thing))));
    }
}
