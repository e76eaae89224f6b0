package dev.vitrine.player;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.file.PanelText;
import dev.vitrine.lesson.file.PanelTexts;
import dev.vitrine.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Something that is not as the lesson's script has left it.
///
/// @param subject a node or a client, or the cluster for all links
/// @param repairs the actions that restore it
record Difference(Kind kind, Subject subject, boolean isController, List<Action> repairs) {
    enum Kind {
        GONE(PanelText.NOT_RUNNING, PanelText.SOME_NOT_RUNNING),
        PAUSED(PanelText.PAUSED, PanelText.SOME_PAUSED),
        STOPPED_MESSAGES(PanelText.MESSAGES_STOPPED, PanelText.MESSAGES_STOPPED),
        /// It runs, but the script has stopped it or has never started it.
        UNEXPECTED(PanelText.ONLY_WITHOUT, PanelText.ONLY_WITHOUT);

        private final PanelText ofOne;
        private final PanelText ofSome;

        Kind(PanelText ofOne, PanelText ofSome) {
            this.ofOne = ofOne;
            this.ofSome = ofSome;
        }
    }

    /// What is missing, with a sentence for each kind of difference.
    static String sentence(List<Difference> all, PanelTexts texts) {
        List<String> sentences = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            List<String> names =
                    all.stream()
                            .filter(each -> each.kind == kind)
                            .map(each -> each.name(texts))
                            .toList();
            if (!names.isEmpty()) {
                sentences.add(
                        texts.say(
                                names.size() == 1 ? kind.ofOne : kind.ofSome,
                                names.stream().collect(Collectors.joining(", "))));
            }
        }
        return String.join(" ", sentences);
    }

    private String name(PanelTexts texts) {
        return switch (subject) {
            case Subject.OfNode(int node) ->
                    texts.say(isController ? PanelText.CONTROLLER : PanelText.BROKER, node);
            case Subject.OfClient(String client) -> client;
            default -> "";
        };
    }
}
