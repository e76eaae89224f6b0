package dev.vitrine.engine.group;

import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.group.membership.Membership;
import dev.vitrine.engine.group.request.GroupRequestException;

import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;
import java.util.function.Supplier;

/// Runs the decisions about groups of the consumer protocol and share groups, one at a time for
/// each group ([PerKeyQueue]).
///
/// A decision depends only on committed state. Its records are appended as one batch. When the
/// batch is committed, the records are replayed, the answer is sent, and the next decision runs.
/// After a decision without records, the next one runs at once, even if the answer waits.
final class Decisions {
    private final GroupConfig config;
    private final Clock clock;
    private final AnswerDeadlines deadlines;
    private final Migration migration;
    private final GroupEvents events;

    Decisions(
            GroupConfig config,
            Clock clock,
            AnswerDeadlines deadlines,
            Migration migration,
            GroupEvents events) {
        this.config = config;
        this.clock = clock;
        this.deadlines = deadlines;
        this.migration = migration;
        this.events = events;
    }

    /// @param onRejected gets the error, and a message if there is one
    /// @return false if too many decisions wait, so that this one never runs
    <T> boolean submit(
            Shard shard,
            String groupId,
            Supplier<Decision<T>> decision,
            Consumer<T> reply,
            RejectionHandler onRejected) {
        Runnable onTimeout = () -> onRejected.accept(Errors.COORDINATOR_NOT_AVAILABLE, null);
        AnswerDeadlines.PendingAnswer pendingAnswer = deadlines.register(groupId, onTimeout);
        Consumer<T> replyInTime =
                answer -> {
                    if (pendingAnswer.complete()) {
                        reply.accept(answer);
                    }
                };
        RejectionHandler rejectInTime =
                (error, message) -> {
                    if (pendingAnswer.complete()) {
                        onRejected.accept(error, message);
                    }
                };
        boolean accepted =
                shard.queue.submit(
                        groupId, () -> run(shard, groupId, decision, replyInTime, rejectInTime));
        if (!accepted) {
            rejectInTime.accept(Errors.COORDINATOR_NOT_AVAILABLE, null);
        }
        return accepted;
    }

    interface RejectionHandler {
        void accept(Errors error, @Nullable String message);
    }

    private <T> void run(
            Shard shard,
            String groupId,
            Supplier<Decision<T>> decision,
            Consumer<T> reply,
            RejectionHandler onRejected) {
        if (shard.state() == Shard.State.CLOSED) {
            onRejected.accept(Errors.NOT_COORDINATOR, null);
            shard.queue.finish(groupId);
            return;
        }
        Decision<T> decided;
        try {
            decided = decision.get();
        } catch (GroupRequestException e) {
            migration.undo(shard, groupId);
            onRejected.accept(e.error(), e.text());
            shard.queue.finish(groupId);
            return;
        }
        if (decided.records().isEmpty()) {
            decided.then().run();
            if (decided.awaitsWrites()) {
                replyAfterWrites(shard, groupId, () -> reply.accept(decided.answer()), onRejected);
            } else {
                reply.accept(decided.answer());
            }
            shard.queue.finish(groupId);
            return;
        }
        shard.append(
                groupId,
                decided.records(),
                error -> {
                    if (error == Errors.NONE) {
                        decided.records().forEach(r -> shard.replay(r, clock.dateMs()));
                        decided.then().run();
                        emit(shard.membership(groupId));
                        reply.accept(decided.answer());
                    } else {
                        migration.undo(shard, groupId);
                        onRejected.accept(error, null);
                    }
                    shard.queue.finish(groupId);
                });
    }

    private void replyAfterWrites(
            Shard shard, String groupId, Runnable reply, RejectionHandler onRejected) {
        deadlines.afterWrites(
                shard,
                groupId,
                error -> {
                    if (error == Errors.NONE) {
                        reply.run();
                    } else {
                        onRejected.accept(error, null);
                    }
                });
    }

    private void emit(@Nullable Membership group) {
        if (group != null) {
            events.changed(group, config.assignorName(group));
        }
    }
}
