package dev.vitrine.picture.scene;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The clients that each step of a chapter may have on the stage: those that run during the step,
/// and closed clients that this or a later step names. The columns reserve space for them.
public record ExpectedClients(List<Set<String>> steps) {
    public static final ExpectedClients NONE = new ExpectedClients(List.of());

    /// @param earlier the actions before the chapter
    static ExpectedClients of(List<Action> earlier, Lesson.Chapter chapter) {
        Set<String> running = new HashSet<>();
        Set<String> closed = new HashSet<>();
        earlier.forEach(action -> follow(action, running, closed));
        List<Set<String>> steps = new ArrayList<>();
        for (int i = 0; i < chapter.steps().size(); i++) {
            Set<String> clients = new HashSet<>(running);
            List<Step> rest = chapter.steps().subList(i, chapter.steps().size());
            closed.stream().filter(client -> isReferenced(client, rest)).forEach(clients::add);
            for (Action action : rest.getFirst().actions()) {
                follow(action, running, closed);
                clients.addAll(running);
            }
            steps.add(clients);
        }
        return new ExpectedClients(steps);
    }

    private static void follow(Action action, Set<String> running, Set<String> closed) {
        if (action instanceof Action.StartClient start) {
            running.add(start.client());
        } else if (running.remove(action.endedClient())) {
            closed.add(action.endedClient());
        }
    }

    private static boolean isReferenced(String client, List<Step> steps) {
        return steps.stream()
                .flatMap(step -> step.guidance().references().stream())
                .anyMatch(each -> each.subjects().contains(new Subject.OfClient(client)));
    }

    /// The largest subset of `clients` that one step has.
    List<String> fullest(List<String> clients) {
        return steps.stream()
                .map(step -> clients.stream().filter(step::contains).toList())
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }
}
