package dev.vitrine.picture.scene;

import dev.vitrine.cluster.tools.Tool;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds out from the lesson file whether it matters in a chapter which broker has a log.
final class BrokerNeeds {

    /// The tools whose output names brokers.
    private static final Set<Tool> TOOLS =
            EnumSet.of(
                    Tool.TOPICS,
                    Tool.REASSIGN_PARTITIONS,
                    Tool.LEADER_ELECTION,
                    Tool.METADATA_QUORUM);

    private BrokerNeeds() {}

    /// Whether the chapter needs brokers on the stage.
    ///
    /// @param actions including those of earlier chapters, because a fault lasts
    static boolean needsBrokers(
            List<Step> steps, List<Reference> references, List<Action> actions) {
        return references.stream().anyMatch(BrokerNeeds::namesBroker)
                || actions.stream().anyMatch(BrokerNeeds::actsOnBroker)
                || steps.stream().anyMatch(BrokerNeeds::pointsAtBroker);
    }

    private static boolean namesBroker(Reference reference) {
        return reference.has(SignTrait.NEEDS_BROKERS)
                || reference.things().stream().anyMatch(BrokerNeeds::isBroker);
    }

    /// A target that is unknown until the lesson plays is always a broker.
    private static boolean isBroker(Target target) {
        return !(target instanceof Target.OfThing(Subject thing)) || isBroker(thing);
    }

    private static boolean isBroker(Subject thing) {
        return thing instanceof Subject.OfNode || thing instanceof Subject.OfReplica;
    }

    private static boolean actsOnBroker(Action action) {
        return switch (action) {
            case Action.Unawaited unawaited -> actsOnBroker(unawaited.request());
            case Action.Break _,
                    Action.AddBroker _,
                    Action.RemoveBroker _,
                    Action.Reassign _,
                    Action.Elect _ ->
                    true;
            case Action.Command run -> TOOLS.contains(run.command().tool());
            case Action.Administrative _,
                    Action.OfClient _,
                    Action.OfTable _,
                    Action.OfProgram _,
                    Action.Settle _,
                    Action.Time _ ->
                    false;
        };
    }

    private static boolean pointsAtBroker(Step step) {
        boolean asks =
                switch (step.question()) {
                    case Question.OfBroker _ -> true;
                    case Question.OfChoice question ->
                            question.choices().stream()
                                    .flatMap(choice -> Stream.ofNullable(choice.place()))
                                    .anyMatch(place -> isBroker(place.target()));
                    case null, default -> false;
                };
        return asks
                || Stream.concat(
                                Stream.ofNullable(step.directive().selected()),
                                step.directive().highlighted().stream())
                        .anyMatch(BrokerNeeds::isBroker);
    }
}
