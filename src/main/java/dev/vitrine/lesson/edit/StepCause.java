package dev.vitrine.lesson.edit;

import static dev.vitrine.lesson.edit.StepHarm.nameOf;
import static dev.vitrine.lesson.expression.Conditions.atLeast;
import static dev.vitrine.lesson.expression.Conditions.call;
import static dev.vitrine.lesson.expression.Conditions.ofName;
import static dev.vitrine.lesson.expression.Conditions.ofPartition;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.edit.ProposedFacts.Fact;
import dev.vitrine.lesson.expression.Conditions;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.Function;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Usage.Loss;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The sign and the facts for the cause of a trouble.
///
/// @param address of the sign, or else of the thing; empty for none
/// @param facts empty if no function of lessons can tell the cause
record StepCause(String address, List<Fact> facts) {
    private static final StepCause NONE = at("");

    private static StepCause at(String address) {
        return new StepCause(address, List.of());
    }

    private StepCause with(Stream<Fact> all) {
        return new StepCause(address, all.toList());
    }

    static StepCause of(StepHarm harm) {
        Cause cause = harm.trouble().cause();
        if (cause == null) {
            return NONE;
        }
        Snapshot now = harm.after();
        Optional<String> client = nameOf(Subject.OfClient.class, cause.subjects());
        Optional<String> node = nameOf(Subject.OfNode.class, cause.subjects());
        Stream<NodeView> nodes =
                now.nodes().stream().filter(each -> cause.nodes().contains(each.id()));
        return switch (cause.kind()) {
            case NODE_DOWN, DISK_FULL ->
                    at(StepHarm.address(Sign.STATE, node)).with(nodes.map(ProposedFacts::state));
            case NODE_PAUSED -> at(StepHarm.address(Sign.STATE, node)).with(fenced(nodes));
            case CUT_OFF -> at(node.orElse("")).with(fenced(nodes));
            case CLIENT_GONE -> at(ofGone(client, now)).with(members(harm));
            case CLIENT_PAUSED -> at(StepHarm.address(Sign.STATE, client));
            case MACHINE_FAULT -> at(node.orElse(""));
            case HOT_KEY -> at(nameOf(Subject.OfPartition.class, cause.subjects()).orElse(""));
            case CLIENT_SLOW, CLIENT_STANDS, MEMBER_LATE -> at(client.orElse(""));
            case QUOTA ->
                    at(StepHarm.address(Sign.QUOTA, harm.client()))
                            .with(harm.client().stream().map(StepCause::throttled));
            case OPEN_TRANSACTION ->
                    at(Sign.LAST_STABLE_OFFSET.word())
                            .with(harm.partition().stream().map(each -> open(each.id())));
            case SETTING ->
                    harm.trouble().kind() == Finding.Kind.LAG_GROWS
                            ? at(StepHarm.address(Sign.COMMIT_RULE, client)).with(uncommitted(harm))
                            : NONE;
            case PAST ->
                    switch (harm.trouble().kind()) {
                        case RECORDS_LOST -> ofLoss(harm);
                        case READ_ABORTED ->
                                at(StepHarm.address(Sign.ISOLATION, harm.client()))
                                        .with(spared(now));
                        default -> harm.total().map(each -> ofReads(harm, each)).orElse(NONE);
                    };
            case LINK_FAULT, NEW_PARTITION -> NONE;
        };
    }

    /// The stage keeps the card of a crashed client.
    private static String ofGone(Optional<String> client, Snapshot now) {
        return StepHarm.address(Sign.STATE, client.filter(name -> hasCrashed(name, now)));
    }

    private static boolean hasCrashed(String name, Snapshot now) {
        return Stream.ofNullable(now.client(name))
                .anyMatch(each -> !each.isHere() && each.run().hasCrashed());
    }

    private static StepCause ofLoss(StepHarm harm) {
        Snapshot now = harm.after();
        Loss loss =
                now.usage().losses().stream()
                        .filter(each ->
                                each.atMs() == harm.trouble().sinceMs()
                                        && harm.client().equals(Optional.of(each.client())))
                        .findFirst()
                        .orElse(null);
        PartitionView partition = loss == null ? null : now.partition(loss.id());
        if (loss == null || partition == null || partition.leader() != loss.node()) {
            return NONE;
        }
        Fact leads = ProposedFacts.leader(partition);
        boolean isOnlyChoice = partition.replicas().stream().filter(now::isUp).count() == 1;
        String address =
                switch (loss.way()) {
                    case UNCLEAN_ELECTION -> Sign.UNCLEAN_LEADER.word();
                    case NOT_COPIED ->
                            StepHarm.address(Sign.TOOK_OVER, Optional.of(loss.id().toString()));
                    case POWER, POWER_OF_ALL, WIPE, DAMAGE -> Integer.toString(loss.node());
                };
        return at(address).with(Stream.of(new Fact(leads.text(), leads.condition(), isOnlyChoice)));
    }

    private static StepCause ofReads(StepHarm harm, RecordTotals.Total total) {
        Snapshot now = harm.after();
        Optional<String> by =
                Optional.of(total.by())
                        .filter(name ->
                                Conditions.canName(name)
                                        && (hasCrashed(name, now)
                                                || Stream.ofNullable(now.client(name))
                                                        .anyMatch(ClientView::isHere)));
        Optional<String> topic = nameOf(Subject.OfTopic.class, harm.trouble().subjects());
        return switch (total.way()) {
            case NEVER_COMMITS, NOT_COMMITTED, COMMITTED_FIRST ->
                    at(StepHarm.address(Sign.COMMIT_RULE, by)).with(members(harm));
            case CRASHED -> at(ofGone(by, now)).with(members(harm));
            case RESET -> at(StepHarm.address(Sign.CONTINUED, harm.group()));
            case TOO_OLD ->
                    at(StepHarm.address(Sign.AGE_LIMIT, topic))
                            .with(topic.stream().map(StepCause::removed));
            case TOO_MANY -> at(topic.orElse("")).with(topic.stream().map(StepCause::removed));
            case UNKNOWN, REFUSED, UNANSWERED, DELETED_ON_REQUEST, STORED_TWICE -> NONE;
        };
    }

    private static Stream<GroupView> group(StepHarm harm) {
        return harm.group().stream().flatMap(name -> Stream.ofNullable(harm.after().group(name)));
    }

    private static Stream<Fact> members(StepHarm harm) {
        return group(harm).map(ProposedFacts::members);
    }

    private static Stream<Fact> fenced(Stream<NodeView> nodes) {
        return nodes.filter(each -> each.broker() && each.fenced()).map(ProposedFacts::fenced);
    }

    private static Fact throttled(String client) {
        return new Fact(
                say("A broker has made %s pause for its quota.", client),
                atLeast(ofName(Function.THROTTLES, client), 1),
                false);
    }

    private static Fact removed(String topic) {
        return new Fact(
                say("Kafka has deleted records of %s.", topic),
                atLeast(ofName(Function.REMOVED, topic), 1),
                false);
    }

    private static Fact open(TopicPartition id) {
        return new Fact(
                say("A transaction is open in %s.", id),
                new Expression.Comparison(
                        ofPartition(Function.LAST_STABLE_OFFSET, id),
                        Expression.Operator.LESS,
                        ofPartition(Function.LOG_END, id)),
                false);
    }

    /// For the partition with the most lag.
    private static Stream<Fact> uncommitted(StepHarm harm) {
        return group(harm)
                .flatMap(group ->
                        group.lags().stream()
                                .max(Comparator.comparingLong(Lag::lag))
                                .map(lag -> uncommitted(group.name(), lag.id()))
                                .stream());
    }

    private static Fact uncommitted(String group, TopicPartition id) {
        return new Fact(
                say("%s has not committed all records of %s that were read.", group, id),
                new Expression.Comparison(
                        call(
                                Function.COMMITTED,
                                new Expression.Argument.OfName(group),
                                new Expression.Argument.OfPartition(id)),
                        Expression.Operator.AT_MOST,
                        ofPartition(Function.HIGHEST_READ, id)),
                false);
    }

    /// The groups that read with read_committed.
    private static Stream<Fact> spared(Snapshot now) {
        return now.usage().clients().values().stream()
                .filter(each -> each.isInApp() && each.isReadCommitted() && !each.hasLeft())
                .map(ClientActivity::group)
                .filter(name -> Conditions.canName(name) && now.group(name) != null)
                .distinct()
                .sorted()
                .map(name -> new RecordCount(RecordCount.Kind.READ_ABORTED, name))
                .filter(count -> count.in(now) == 0)
                .map(count ->
                        new Fact(
                                say("%s has read no aborted record.", count.name()),
                                Conditions.equal(count.expression(), 0),
                                true));
    }
}
