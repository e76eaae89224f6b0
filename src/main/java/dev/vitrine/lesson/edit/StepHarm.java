package dev.vitrine.lesson.edit;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.lesson.edit.ProposedFacts.Fact;
import dev.vitrine.lesson.edit.RecordCount.Kind;
import dev.vitrine.lesson.expression.Conditions;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.Function;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Usage;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The count, the fact and the sign for the harm of a trouble.
record StepHarm(Trouble trouble, Snapshot before, Snapshot after) {
    /// The first of its subjects of a kind, if a lesson can name it.
    static Optional<String> nameOf(Class<? extends Subject> kind, List<Subject> subjects) {
        return subjects.stream()
                .filter(kind::isInstance)
                .map(Target::nameOf)
                .findFirst()
                .filter(Conditions::canName);
    }

    /// What a text has in the parentheses of a reference; empty without a thing.
    static String address(Sign sign, Optional<String> thing) {
        return thing.map(name -> sign.word() + ": " + name).orElse("");
    }

    Optional<String> client() {
        return nameOf(Subject.OfClient.class, trouble.subjects());
    }

    Optional<String> group() {
        return nameOf(Subject.OfGroup.class, trouble.subjects());
    }

    Optional<PartitionView> partition() {
        return trouble.subjects().stream()
                .flatMap(each ->
                        each instanceof Subject.OfPartition(String topic, int number)
                                ? Stream.ofNullable(after.partition(topic, number))
                                : Stream.empty())
                .findFirst();
    }

    /// That of a group's records, which knows how they came to harm.
    Optional<RecordTotals.Total> total() {
        RecordTotals.Kind kind =
                switch (trouble.kind()) {
                    case DELETED_UNREAD -> RecordTotals.Kind.DELETED_UNREAD;
                    case SKIPPED -> RecordTotals.Kind.SKIPPED;
                    case READ_TWICE -> RecordTotals.Kind.READ_TWICE;
                    default -> null;
                };
        return after.diagnostics().totals().all().entrySet().stream()
                .filter(each ->
                        each.getKey().kind() == kind
                                && group().equals(Optional.of(each.getKey().name()))
                                && each.getValue().parts().stream()
                                        .anyMatch(part -> part.atMs() == trouble.sinceMs()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    Optional<RecordCount> count() {
        return switch (trouble.kind()) {
            case RECORDS_LOST -> count(Kind.LOST, partition().map(each -> each.id().topic()));
            case GAVE_UP -> count(Kind.FAILED, client());
            case REFUSED, STUCK, THROTTLED ->
                    count(Kind.PENDING, client().filter(_ -> trouble.records() > 0));
            case DELETED_UNREAD -> count(Kind.DELETED_UNREAD, group());
            case SKIPPED -> count(Kind.SKIPPED, group());
            case READ_ABORTED -> count(Kind.READ_ABORTED, group());
            case READ_TWICE -> count(Kind.READ_TWICE, group());
            case UNREAD, HELD_BACK, LAG_GROWS -> count(Kind.LAG, group());
            default -> Optional.empty();
        };
    }

    private static Optional<RecordCount> count(Kind kind, Optional<String> name) {
        return name.map(each -> new RecordCount(kind, each));
    }

    /// Empty for a harm of the cluster: [ProposedFacts] has its leaders and replicas.
    Optional<Fact> fact() {
        return count().flatMap(count ->
                count.growth(before, after).map(grown -> refusal(count, grown).orElse(grown)));
    }

    private Optional<Fact> refusal(RecordCount pending, Fact grown) {
        return after.usage().refusals().stream()
                .filter(each ->
                        trouble.kind() == Finding.Kind.REFUSED
                                && each.client().equals(pending.name())
                                && !each.error().isEmpty())
                .max(Comparator.comparingLong(Usage.Refused::atMs))
                .map(each ->
                        Conditions.call(
                                Function.ERRORS,
                                new Expression.Argument.OfName(each.client()),
                                new Expression.Argument.OfName(each.error())))
                .map(errors ->
                        new Fact(
                                say("A leader refuses the records of %s.", pending.name()),
                                new Expression.And(
                                        List.of(grown.condition(), Conditions.atLeast(errors, 1))),
                                false));
    }

    /// Of its sign; empty for none.
    String address() {
        return switch (trouble.kind()) {
            case RECORDS_LOST -> Sign.LOST.word();
            case DELETED_UNREAD -> Sign.MISSED.word();
            case READ_TWICE -> Sign.TWICE.word();
            case READ_ABORTED -> Sign.ABORTED.word();
            case REFUSED, STUCK -> trouble.records() > 0 ? Sign.KEPT.word() : "";
            case LAG_GROWS, UNREAD -> address(Sign.LAG, group().filter(_ -> fact().isPresent()));
            case HELD_BACK -> address(Sign.ISOLATION, client());
            case NO_LEADER -> Sign.NO_LEADER.word();
            case SKIPPED -> group().orElse("");
            case GAVE_UP -> client().orElse("");
            default -> "";
        };
    }
}
