package dev.vitrine.model.projection.outcome;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.LastAction;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What has come of the user's last action. It may grow until the next one.
///
/// @param effects harm to records first, then what has become better for them, then the purpose
public record ActionOutcome(LastAction action, List<Effect> effects) {
    /// Empty if the snapshot has no last action.
    public static Optional<ActionOutcome> of(Snapshot now) {
        return Optional.ofNullable(now.diagnostics().lastAction())
                .map(action ->
                        new ActionOutcome(
                                action,
                                Stream.<Effect>concat(
                                                new RecordEffects(action.before(), now, false)
                                                        .find().stream()
                                                                .filter(each ->
                                                                        belongsTo(
                                                                                action, each, now)),
                                                new Purposes(action, now).find().stream())
                                        .toList()));
    }

    /// What an action has changed for its subject in another run.
    public static Optional<Purpose> purposeIn(LastAction action, Snapshot before, Snapshot after) {
        return new Purposes(
                        new LastAction(
                                action.ended(), LastAction.Baseline.of(before), action.lastRun()),
                        after)
                .find();
    }

    /// Older trouble must not hide the answer to an action: records that were pending before it, or
    /// the lag of a group that it has not touched.
    private static boolean belongsTo(LastAction action, RecordEffect effect, Snapshot now) {
        if (effect.kind().isPending()) {
            return now.atMs() - action.ended().atMs() >= RecordEffects.STUCK_MS;
        }
        return !effect.kind().isOfLag()
                || Stream.concat(now.clients().stream(), action.before().clients().stream())
                        .anyMatch(each ->
                                each.name().equals(action.name())
                                        && (each.produces() || each.group().equals(effect.name())));
    }

    /// The sentence for one of the effects.
    public Message text(Effect effect, Snapshot now) {
        return switch (effect) {
            case Purpose purpose -> purpose.text();
            case RecordEffect records -> records.text(opening(now), records.amount());
        };
    }

    /// A second sentence that belongs to it; may be empty.
    public Message more(Effect effect, Snapshot now) {
        return switch (effect) {
            case Purpose purpose -> purpose.more();
            case RecordEffect records ->
                    records.kind() == RecordEffect.Kind.READ_ABORTED ? spared(now) : Message.EMPTY;
        };
    }

    /// The readers of the same topic that got no aborted record.
    private Message spared(Snapshot now) {
        RecordTotals totals = now.diagnostics().totals();
        RecordTotals grown = totals.since(action.before().totals());
        List<String> names =
                now.usage().clients().values().stream()
                        .filter(each ->
                                each.isInApp()
                                        && each.isReadCommitted()
                                        && !each.hasLeft()
                                        && each.readings().keySet().stream()
                                                .anyMatch(id ->
                                                        totals.all().keySet().stream()
                                                                .anyMatch(key ->
                                                                        key.kind()
                                                                                        == RecordTotals
                                                                                                .Kind
                                                                                                .ABORTED
                                                                                && key.topic()
                                                                                        .equals(
                                                                                                id
                                                                                                        .topic()))))
                        .map(each -> each.group().isEmpty() ? each.name() : each.group())
                        .distinct()
                        .filter(name -> grown.of(RecordTotals.Kind.READ_ABORTED, name) == 0)
                        .toList();
        return names.isEmpty()
                ? Message.of("A consumer with isolation.level=read_committed gets none of them.")
                : Message.of(
                        "%s did not, because {2$it reads|they read} with read_committed.",
                        String.join(", ", names), names.size());
    }

    private Message opening(Snapshot now) {
        int node = action.ended().target();
        Message who =
                node == Event.OUTSIDE
                        ? Message.plain(action.name())
                        : FaultText.in(now).names().apply(node);
        return switch (action.kind()) {
            case KILL -> Message.of("After %s was killed", who);
            case STOP -> Message.of("After %s was stopped", who);
            case START -> Message.of("After %s was started", who);
            case PAUSE -> Message.of("After %s was paused", who);
            case RESUME -> Message.of("After %s was resumed", who);
            case FAULT -> Message.of("After the fault began");
            case REPAIR -> Message.of("After the repair");
            case RESET -> Message.of("After the reset");
            case RESTART, MOVE, CONFIGURE, CONFIGURE_AT_START -> Message.of("After your change");
            case SEND, CONTINUE, OTHER -> Message.of("After your last action");
        };
    }
}
