package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignPlace;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;

/// Estimates the height that a chapter's steps will add to the cards of clients and to the frames
/// of groups: for the notes that their texts refer to, and the buttons of their turns. The heights
/// are estimates, because the text of a note depends on the cluster.
///
/// @param withTables the clients that get a database
public record CardNeeds(List<OfStep> steps, Set<String> withTables) {
    public static final CardNeeds NONE = new CardNeeds(List.of(), Set.of());

    private static final int BUTTON = 39;
    private static final int LINE = 17;
    private static final int PILL = 22;

    /// The heights of notes, including their boxes.
    private static final int ONE_LINE = 28;

    private static final int TWO_LINES = 45;
    private static final int FOUR_LINES = 79;
    private static final int TABLE = 165;

    /// @param pressed the subjects that the student acts on
    record OfStep(List<Reference> references, List<Subject> pressed) {}

    /// @param earlier the actions before the chapter
    /// @param ofResults the references of a challenge's results
    static CardNeeds of(List<Action> earlier, List<Step> chapter, List<Reference> ofResults) {
        Set<Subject> known = new HashSet<>();
        earlier.forEach(action -> known.addAll(StepNeeds.things(action)));
        List<OfStep> steps = new ArrayList<>(List.of(new OfStep(ofResults, List.of())));
        Set<String> withTables = new HashSet<>();
        for (Step step : chapter) {
            List<Subject> things =
                    step.actions().stream()
                            .flatMap(action -> StepNeeds.things(action).stream())
                            .toList();
            // A new client has no card yet. Its outline is the button.
            steps.add(
                    new OfStep(
                            step.guidance().references(),
                            step.guidance().turn().isEmpty()
                                    ? List.of()
                                    : things.stream().filter(known::contains).toList()));
            known.addAll(things);
            for (Action action : step.actions()) {
                if (action instanceof Action.CreateTable(var table)) {
                    withTables.add(table.client());
                }
            }
        }
        return new CardNeeds(steps, withTables);
    }

    /// The most pixels that one step adds to the card of a producer.
    public int ofProducer(String name) {
        return maxAddedHeight(
                List.of(new Subject.OfClient(name)), sign -> pixels(sign, SignPlace.PRODUCER));
    }

    /// The most pixels that one step adds to the card of a consumer.
    public int ofConsumer(ConsumerPlan plan) {
        // A static member always has its tag, so a reference adds only a line.
        boolean hasTag = plan.settings().containsKey(Membership.INSTANCE_ID);
        return maxAddedHeight(
                List.of(new Subject.OfClient(plan.name()), new Subject.OfGroup(plan.group())),
                sign -> hasTag && sign == Sign.NAME_TAG ? LINE : pixels(sign, SignPlace.CONSUMER));
    }

    /// The most pixels that one step adds to the foot of a group's frame.
    public int ofGroup(String name) {
        return maxAddedHeight(
                List.of(new Subject.OfGroup(name)), sign -> pixels(sign, SignPlace.GROUP));
    }

    private static int pixels(Sign sign, SignPlace card) {
        return switch (sign.declaration().heights().get(card)) {
            case null -> 0;
            case ONE_LINE -> ONE_LINE;
            case TWO_LINES -> TWO_LINES;
            case FOUR_LINES -> FOUR_LINES;
            case SIX_LINES -> FOUR_LINES + 2 * LINE;
            case TWO_NOTES -> FOUR_LINES + TWO_LINES;
            case TWO_PLAIN_LINES -> 2 * LINE;
            case TABLE -> TABLE;
            case PILL -> PILL;
            case TWO_PILLS -> 2 * PILL;
        };
    }

    /// The most pixels that one step adds for notes and a button.
    ///
    /// @param names the subjects by which a reference can mean the card, its own subject first
    private int maxAddedHeight(List<Subject> names, ToIntFunction<Sign> height) {
        int most = 0;
        for (OfStep step : steps) {
            int notes =
                    step.references.stream()
                            .filter(each -> mayMean(each, names))
                            .map(Reference::sign)
                            .filter(Objects::nonNull)
                            .distinct()
                            .mapToInt(height)
                            .sum();
            boolean hasButton =
                    names.getFirst() instanceof Subject.OfClient
                            && step.pressed.contains(names.getFirst());
            most = Math.max(most, notes + (hasButton ? BUTTON : 0));
        }
        return most;
    }

    /// Whether a reference may mean one of the subjects. A reference that names no client or group
    /// means all, unless it refers to an ACL.
    private static boolean mayMean(Reference reference, List<Subject> names) {
        List<Subject> named =
                reference.subjects().stream()
                        .filter(each ->
                                each instanceof Subject.OfClient || each instanceof Subject.OfGroup)
                        .toList();
        return named.isEmpty()
                ? reference.sign() != Sign.ACL
                : named.stream().anyMatch(names::contains);
    }
}
