package dev.vitrine.lesson.edit;

import static dev.vitrine.lesson.expression.Conditions.equal;
import static dev.vitrine.lesson.expression.Conditions.ofName;
import static dev.vitrine.lesson.expression.Conditions.ofPartition;
import static dev.vitrine.lesson.expression.Function.FENCED;
import static dev.vitrine.lesson.expression.Function.GENERATION;
import static dev.vitrine.lesson.expression.Function.ISR;
import static dev.vitrine.lesson.expression.Function.LAG;
import static dev.vitrine.lesson.expression.Function.LEADER;
import static dev.vitrine.lesson.expression.Function.LOST;
import static dev.vitrine.lesson.expression.Function.MEMBERS;
import static dev.vitrine.lesson.expression.Function.PARTITIONS;
import static dev.vitrine.lesson.expression.Function.READ_TWICE;
import static dev.vitrine.lesson.expression.Function.REPLICAS;
import static dev.vitrine.lesson.expression.Function.SIZE;
import static dev.vitrine.lesson.expression.Function.UP;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.expression.Conditions;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Facts about what a step has changed.
public final class ProposedFacts {
    /// A broker can lead hundreds of partitions.
    private static final int SAME_KIND_MAX = 2;

    /// @param isCertain whether it follows from the action alone, whatever the other brokers do
    public record Fact(String text, Expression condition, boolean isCertain) {
        public Expectation expectation() {
            return new Expectation(
                    "",
                    text,
                    Expectation.When.EVENTUALLY,
                    new ParsedExpression(condition),
                    Wait.WITHIN_MS);
        }
    }

    private ProposedFacts() {}

    /// Those about brokers, topics and members, the most important one first.
    public static List<Fact> of(Snapshot before, Snapshot after) {
        List<PartitionView> partitions = after.partitionsOfUsers();
        return Stream.of(
                        changed(
                                partitions,
                                each -> before.partition(each.id()),
                                ProposedFacts::leader),
                        changed(
                                after.nodes(),
                                each -> before.node(each.id()),
                                ProposedFacts::state),
                        after.nodes().stream()
                                .filter(each -> before.node(each.id()) == null)
                                .map(ProposedFacts::state),
                        after.nodes().stream()
                                .filter(each ->
                                        each.broker()
                                                && each.isUp()
                                                && each.fenced()
                                                && Stream.ofNullable(before.node(each.id()))
                                                        .anyMatch(was -> !was.fenced()))
                                .map(ProposedFacts::fenced),
                        after.topics().stream()
                                .filter(each ->
                                        !each.internal()
                                                && Stream.ofNullable(before.topic(each.name()))
                                                        .noneMatch(was ->
                                                                size(was).equals(size(each))))
                                .map(ProposedFacts::size),
                        changed(
                                partitions.stream()
                                        .filter(each ->
                                                each.adding().isEmpty()
                                                        && each.removing().isEmpty())
                                        .toList(),
                                each -> before.partition(each.id()),
                                ProposedFacts::replicas),
                        after.groups().stream()
                                .filter(each ->
                                        Conditions.canName(each.name())
                                                && each.members().size() == running(each, after)
                                                && running(each, before) != running(each, after))
                                .map(ProposedFacts::members),
                        changed(
                                partitions,
                                each -> before.partition(each.id()),
                                ProposedFacts::inSync))
                .flatMap(kind -> kind.limit(SAME_KIND_MAX))
                .toList();
    }

    /// What a step has done to records, and what it has spared them. The logs must have been
    /// searched for lost records.
    public static List<Fact> ofRecords(Snapshot before, Snapshot after) {
        return Stream.of(
                        StepOutcome.of(before, after).stream()
                                .flatMap(each ->
                                        Stream.concat(
                                                each.harmFact().stream(),
                                                each.causeFacts().stream())),
                        StepRecovery.of(before, after).flatMap(StepRecovery::fact).stream(),
                        noneLost(after).stream(),
                        after.groups().stream()
                                .filter(each ->
                                        Conditions.canName(each.name()) && each.isLagKnown())
                                .limit(SAME_KIND_MAX)
                                .flatMap(each -> unharmed(each, after)))
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    private static Stream<Fact> unharmed(GroupView group, Snapshot after) {
        String name = group.name();
        List<Fact> facts = new ArrayList<>();
        if (after.diagnostics().totals().of(RecordTotals.Kind.READ_TWICE, name) == 0) {
            facts.add(
                    new Fact(
                            say("%s has read no record twice.", name),
                            equal(ofName(READ_TWICE, name), 0),
                            false));
        }
        if (group.lags().stream().allMatch(each -> each.lag() == 0 || each.highWatermark() == 0)) {
            facts.add(new Fact(say("%s has no lag.", name), equal(ofName(LAG, name), 0), false));
        }
        return facts.stream();
    }

    /// With acks=0 a lost record has no offset, so a snapshot does not show it.
    private static List<Fact> noneLost(Snapshot after) {
        if (after.clients().stream().anyMatch(Snapshot.ClientView::asksForNoAnswer)) {
            return List.of();
        }
        return after.topics().stream()
                .filter(topic ->
                        !topic.internal()
                                && topic.partitions().stream().anyMatch(each -> each.logEnd() > 0)
                                && topic.partitions().stream()
                                        .allMatch(each ->
                                                each.lost().isEmpty() && after.isUp(each.leader())))
                .limit(SAME_KIND_MAX)
                .map(topic ->
                        new Fact(
                                say("No acknowledged record of %s is lost.", topic.name()),
                                equal(ofName(LOST, topic.name()), 0),
                                false))
                .toList();
    }

    private static <T> Stream<Fact> changed(
            List<T> things, Function<T, @Nullable T> earlier, Function<T, Fact> fact) {
        return things.stream()
                .filter(each ->
                        Stream.ofNullable(earlier.apply(each))
                                .anyMatch(was -> !fact.apply(was).equals(fact.apply(each))))
                .map(fact);
    }

    static Fact leader(PartitionView it) {
        return new Fact(
                it.isOffline()
                        ? say("%s has no leader.", it.id())
                        : say("Broker %s is the leader of %s.", it.leader(), it.id()),
                equal(ofPartition(LEADER, it.id()), it.leader()),
                false);
    }

    static Fact state(NodeView it) {
        Expression up = Conditions.call(UP, Conditions.computed(it.id()));
        if (it.isUp()) {
            return new Fact(
                    it.broker()
                            ? say("Broker %s runs.", it.id())
                            : say("Controller %s runs.", it.id()),
                    up,
                    false);
        }
        return new Fact(
                it.broker()
                        ? say("Broker %s is down.", it.id())
                        : say("Controller %s is down.", it.id()),
                new Expression.Not(up),
                true);
    }

    static Fact fenced(NodeView it) {
        return new Fact(
                say("The controller has fenced broker %s.", it.id()),
                Conditions.call(FENCED, Conditions.computed(it.id())),
                false);
    }

    private static Fact size(TopicView it) {
        return new Fact(
                say("Topic %s has %s {partition|partitions}.", it.name(), it.partitions().size()),
                equal(ofName(PARTITIONS, it.name()), it.partitions().size()),
                true);
    }

    private static Fact replicas(PartitionView it) {
        return new Fact(
                say(
                        "The replicas of %s are on these brokers: %s.",
                        it.id(),
                        it.replicas().stream()
                                .sorted()
                                .map(String::valueOf)
                                .collect(Collectors.joining(", "))),
                equal(ofPartition(REPLICAS, it.id()), it.replicas()),
                false);
    }

    private static long running(GroupView group, Snapshot state) {
        return state.clients().stream()
                .filter(each -> each.isHere() && each.group().equals(group.name()))
                .count();
    }

    /// For each group that has not rebalanced, although a static member has ended or started.
    public static Stream<Fact> withoutRebalance(Snapshot before, Snapshot after) {
        return after.clients().stream()
                .filter(each ->
                        each.settings().containsKey("group.instance.id")
                                && Stream.ofNullable(before.client(each.name()))
                                        .anyMatch(was -> was.isHere() != each.isHere()))
                .flatMap(each -> Stream.ofNullable(after.group(each.group())))
                .distinct()
                .filter(group ->
                        Conditions.canName(group.name())
                                && !group.state().isRebalancing()
                                && Stream.ofNullable(before.group(group.name()))
                                        .anyMatch(was -> was.generation() == group.generation()))
                .map(group ->
                        new Fact(
                                say("The group %s has not rebalanced.", group.name()),
                                equal(ofName(GENERATION, group.name()), group.generation()),
                                false));
    }

    static Fact members(GroupView it) {
        return new Fact(
                say("The group %s has %s {member|members}.", it.name(), it.members().size()),
                equal(ofName(MEMBERS, it.name()), it.members().size()),
                false);
    }

    private static Fact inSync(PartitionView it) {
        return new Fact(
                say("%s has %s in-sync {replica|replicas}.", it.id(), it.isr().size()),
                equal(
                        Conditions.call(
                                SIZE, new Expression.Argument.Computed(ofPartition(ISR, it.id()))),
                        it.isr().size()),
                false);
    }
}
