package dev.vitrine.run.player.replay;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.action.ActionLog.Done;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Builds the sentences that announce a step's actions, in the language of the window.
public final class ActionSentence {
    private static final int SENTENCES_MAX = 2;

    private ActionSentence() {}

    /// Describes independent actions, each with its own sentence. Returns an empty string for no
    /// actions.
    public static String of(List<Action> actions, Snapshot then) {
        return joined(each(actions, then));
    }

    /// Describes a range of a session's actions, with one sentence for each request of the user.
    ///
    /// @param to the index after the last action of the range
    static String of(RecordedSession session, int from, int to) {
        List<String> sentences = new ArrayList<>();
        int first = from;
        for (int next = from + 1; next <= to; next++) {
            if (next == to || !session.actions().get(next).follows()) {
                sentences.addAll(ofRequest(session, first, next));
                first = next;
            }
        }
        return joined(sentences);
    }

    private static List<String> ofRequest(RecordedSession session, int from, int to) {
        List<Done> done = session.actions().subList(from, to);
        List<Action> all =
                done.stream().map(each -> SessionReplay.byRoute(each, session.past())).toList();
        List<Action> main = all.stream().filter(each -> !isAuxiliary(each, all)).toList();
        if (main.isEmpty()) {
            List<Action> earlier =
                    Stream.concat(
                                    session.earlier().stream(),
                                    session.actions().stream().limit(from))
                            .map(Done::action)
                            .toList();
            return all.stream()
                    .flatMap(each ->
                            each instanceof Action.StartClient start
                                    ? Stream.of(RestartSentence.of(start, earlier))
                                    : Stream.empty())
                    .toList();
        }
        Snapshot before = session.past().apply(done.getFirst().atMs() - 1);
        return new JointSentence(main, before)
                .find()
                .map(List::of)
                .orElseGet(() -> each(main, before));
    }

    /// Whether the action stops, starts or pauses a client only as a means for the request's other
    /// actions, as in a restart.
    private static boolean isAuxiliary(Action action, List<Action> request) {
        if (!(action instanceof Action.OfClient it)) {
            return false;
        }
        boolean starts = request.stream().map(Action::startedClient).anyMatch(it.client()::equals);
        return switch (it.effect()) {
            case STARTS -> request.contains(new Action.StopClient(it.client()));
            case STOPS -> starts || request.stream().anyMatch(Action.DeleteTopic.class::isInstance);
            case PAUSES -> starts;
            case CRASHES, RESUMES, NONE -> false;
        };
    }

    private static List<String> each(List<Action> actions, Snapshot then) {
        return actions.stream().map(each -> each.sentence(then)).distinct().toList();
    }

    private static String joined(List<String> sentences) {
        return sentences.size() <= SENTENCES_MAX
                ? String.join(" ", sentences)
                : say(
                        "%s Then %s more changes follow.",
                        sentences.getFirst(), sentences.size() - 1);
    }
}
