package dev.vitrine.run.player.replay;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.run.action.ActionLog.Done;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds the first actions of a session that only create its topics and clients. They become the
/// topology of a new lesson.
final class FirstSetUp {
    private static final String USUAL_RESET = new ShownConsumer(Map.of()).reset();

    private FirstSetUp() {}

    /// Counts the set-up actions. If the session began with a starting point, its scripted actions
    /// are the whole set-up. In an empty cluster the user's first actions are the set-up, but one
    /// action must be left for a step.
    static int size(List<Done> all) {
        int scripted = (int) all.stream().takeWhile(each -> each.scripted() && adds(each)).count();
        if (scripted > 0) {
            return scripted;
        }
        Set<String> groups = new HashSet<>();
        int size = 0;
        while (size < all.size() - 1
                && adds(all.get(size))
                && isIndependentOfTime(all.get(size), groups)) {
            size++;
        }
        while (size > 0 && all.get(size).follows()) {
            size--;
        }
        return size;
    }

    private static boolean adds(Done done) {
        return done.action() instanceof Action.CreateTopic
                || done.action() instanceof Action.StartClient;
    }

    /// Whether the action's time does not matter. It matters for a further member of a group, and
    /// for a consumer that does not begin at the start of the logs.
    ///
    /// @param groups the groups seen so far; this method adds to them
    private static boolean isIndependentOfTime(Done done, Set<String> groups) {
        return !(done.action() instanceof Action.StartConsumer(var plan))
                || (new ShownConsumer(plan.settings()).reset().equals(USUAL_RESET)
                        && (plan.group().isEmpty() || groups.add(plan.group())));
    }
}
