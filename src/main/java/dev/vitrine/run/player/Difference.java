package dev.vitrine.run.player;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.List;

/// A difference between the cluster and the state in which the lesson's script has left it.
///
/// @param subject a node or a client, or the cluster for all links
/// @param repairs the actions that restore the script's state
record Difference(Kind kind, Subject subject, boolean isController, List<Action> repairs) {
    enum Kind {
        GONE(english("%s {2$is|are} not running, and this step needs {2$it|them}.")),
        PAUSED(english("%s {2$is|are} paused, and this step needs {2$it|them}.")),
        STOPPED_MESSAGES(english("Messages are stopped on their way, and this step needs them.")),
        /// The subject runs, but the script has stopped it or has never started it.
        UNEXPECTED(english("This step only works without %s."));

        /// A template whose arguments are the joined names and their count.
        private final String sentence;

        Kind(String sentence) {
            this.sentence = sentence;
        }
    }

    /// Describes the differences, with one sentence for each kind.
    static String sentence(List<Difference> all) {
        List<String> sentences = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            List<String> names =
                    all.stream()
                            .filter(each -> each.kind == kind)
                            .map(each -> each.name())
                            .toList();
            if (!names.isEmpty()) {
                sentences.add(say(kind.sentence, String.join(", ", names), names.size()));
            }
        }
        return String.join(" ", sentences);
    }

    private String name() {
        return switch (subject) {
            case Subject.OfNode(int node) ->
                    say(isController ? "Controller %d" : "Broker %d", node);
            case Subject.OfClient(String client) -> client;
            default -> "";
        };
    }
}
