package dev.vitrine.picture.scene;

import dev.vitrine.fault.Fault;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The signs that explain a step although no text refers to them: the cause of a sign that a text
/// refers to, and the result of an action. The grid draws them where they are true and have room.
final class ImpliedSigns {
    private ImpliedSigns() {}

    static Set<Sign> of(StageOptions options) {
        // They would give the answer away.
        if (options.answers().isOpen()) {
            return Set.of();
        }
        Set<Sign> named = EnumSet.noneOf(Sign.class);
        options.references().stream()
                .flatMap(each -> Stream.ofNullable(each.sign()))
                .forEach(named::add);
        Set<Sign> implied = EnumSet.noneOf(Sign.class);
        named.forEach(sign -> implied.addAll(causes(sign)));
        // Only an explanation speaks of results.
        if (options.references().stream().anyMatch(Reference::isResult)) {
            options.actions().forEach(action -> implied.addAll(results(action, named)));
        }
        // Who has read what would take the line of these signs.
        if (!Collections.disjoint(named, List.of(Sign.FAILURE, Sign.DEAD_LETTER, Sign.LAG))) {
            implied.removeAll(List.of(Sign.READ, Sign.CONTINUED));
        }
        return implied;
    }

    private static List<Sign> causes(Sign sign) {
        return switch (sign) {
            case FAILURE -> List.of(Sign.COMMITTED);
            case COMMIT_RULE -> List.of(Sign.READ, Sign.COMMITTED);
            case START, SKIPPED, RECORDS -> List.of(Sign.READ);
            case ISOLATION, ABORTED, LAST_STABLE_OFFSET -> List.of(Sign.READ, Sign.ISOLATION);
            case MOVED -> List.of(Sign.REMAINDER);
            default -> List.of();
        };
    }

    private static List<Sign> results(Action action, Set<Sign> named) {
        return switch (action) {
            case Action.CrashClient _ when named.contains(Sign.COMMITTED) ->
                    List.of(Sign.COUNTDOWN, Sign.CONTINUED);
            case Action.CrashClient _ -> List.of(Sign.COUNTDOWN);
            case Action.StartConsumer _, Action.ResumeClient _
                    when named.contains(Sign.COMMITTED) ->
                    List.of(Sign.CONTINUED);
            case Action.Send _ when named.contains(Sign.ISR) -> List.of(Sign.ACKS);
            case Action.Break(var template) when isRepair(template.sample()) ->
                    List.of(Sign.CAUGHT_UP, Sign.SENT_AGAIN);
            default -> List.of();
        };
    }

    private static boolean isRepair(Fault fault) {
        return switch (fault) {
            case Fault.Restart _, Fault.Resume _, Fault.Heal _, Fault.Release _ -> true;
            default -> false;
        };
    }
}
