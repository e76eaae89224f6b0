package dev.vitrine.run.player.replay;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.action.ActionLog.Done;
import dev.vitrine.run.player.StateComparison;
import dev.vitrine.support.failure.UserFacingException;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;

/// A part of a run in which the user has acted.
///
/// @param past returns the state of the run at a time
/// @param earlier the actions before this part
/// @param actions the actions of this part, in order
public record RecordedSession(
        List<Done> earlier,
        List<Done> actions,
        long fromMs,
        long untilMs,
        LongFunction<Snapshot> past) {
    /// The requests of outside clients whose effects no [TopicReplay] finds.
    private static final List<String> UNSEEN =
            List.of(
                    "DeleteRecords",
                    "DeleteGroups",
                    "OffsetCommit",
                    "OffsetDelete",
                    "AlterShareGroupOffsets",
                    "CreateAcls",
                    "DeleteAcls",
                    "AlterClientQuotas",
                    "AlterUserScramCredentials");

    /// @param fromMs the scripted actions up to this time count as earlier actions
    /// @throws UserFacingException if the action log was full by `untilMs`
    public static RecordedSession of(
            ActionLog log, long fromMs, long untilMs, LongFunction<Snapshot> past) {
        if (log.fullAtMs() <= untilMs) {
            throw new UserFacingException(say("These are too many actions for one lesson."));
        }
        List<Done> all = log.actionsUntil(untilMs);
        List<Done> earlier =
                all.stream().takeWhile(each -> each.scripted() && each.atMs() <= fromMs).toList();
        return new RecordedSession(
                earlier,
                withoutUndone(
                        all.stream()
                                .skip(earlier.size())
                                .filter(each -> !(each.action() instanceof Action.Time))
                                .toList()),
                fromMs,
                untilMs,
                past);
    }

    /// Leaves out each command that the user has undone, and its undo. Both stay if an action
    /// between them stays, because that action has met their effect.
    private static List<Done> withoutUndone(List<Done> all) {
        List<Done> kept = new ArrayList<>();
        long leftOut = 0;
        for (Done each : all) {
            while (each.number() < 0
                    && !kept.isEmpty()
                    && kept.getLast().number() == -each.number()) {
                kept.removeLast();
                leftOut = each.number();
            }
            if (leftOut == 0 || each.number() != leftOut) {
                kept.add(each);
            }
        }
        return List.copyOf(kept);
    }

    /// A sentence for each activity of the console or an outside program that a lesson does not
    /// repeat.
    List<String> leftOut() {
        Set<String> sentences = new LinkedHashSet<>();
        // A snapshot forgets a client some time after it has gone.
        for (long ms = untilMs; ms > fromMs; ms -= SnapshotLimits.GONE_CLIENT_KEPT_MS) {
            Snapshot then = past.apply(ms);
            StateComparison.topicsFromOutside(then)
                    .forEach(topic ->
                            sentences.add(
                                    say(
                                            "The records that the console or a program wrote to %s"
                                                    + " are left out.",
                                            topic)));
            then.clients().stream()
                    .filter(each -> !each.inApp())
                    .forEach(each -> addClient(sentences, each));
        }
        return List.copyOf(sentences);
    }

    private static void addClient(Set<String> sentences, ClientView client) {
        Set<String> requests = client.requests().keySet();
        if (requests.stream().anyMatch(each -> RequestApi.of(each).fetches())) {
            sentences.add(say("The outside consumer %s is left out.", client.name()));
            return;
        }
        UNSEEN.stream()
                .filter(requests::contains)
                .forEach(each ->
                        sentences.add(
                                say(
                                        "The request %s of the console or a program is left out.",
                                        each)));
        if (requests.contains("AlterConfigs") || requests.contains("IncrementalAlterConfigs")) {
            sentences.add(
                    say(
                            "The console or a program has changed settings. The lesson has only"
                                    + " those of topics, and the throttle of a move."));
        }
    }
}
