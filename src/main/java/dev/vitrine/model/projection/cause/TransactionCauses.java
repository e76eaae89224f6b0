package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.engine.event.UserAction;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Logs the transactions of the app's producers, and each transaction that times out. It skips the
/// other transactions of outside programs, which can end many per second.
final class TransactionCauses implements Copyable {
    private final ChangeLog changes;

    /// The app's producers by transactional id.
    private final Map<String, String> producers = new TreeMap<>();

    private final Set<String> open = new TreeSet<>();

    /// The producers with a rate. They begin and commit transactions by themselves, so these
    /// changes do not count as user actions.
    private final Set<String> automatic = new TreeSet<>();

    /// The user's last request to each producer with a rate, until the producer has carried it out.
    private final Map<String, UserAction> asked = new TreeMap<>();

    TransactionCauses(ChangeLog changes) {
        this.changes = changes;
    }

    void started(Event.ClientStarted e) {
        String id = e.settings().get("transactional.id");
        if (id != null && producers.size() < SnapshotLimits.TRANSACTIONAL_IDS_MAX) {
            producers.put(id, e.client());
            if (e.settings().containsKey("rate")) {
                automatic.add(e.client());
            } else {
                automatic.remove(e.client());
            }
        }
    }

    void acted(Event.UserActed e) {
        if (automatic.contains(e.name())) {
            asked.put(e.name(), e.action());
        }
    }

    void changed(Event.TransactionChanged e) {
        String id = e.transactionalId();
        boolean isNew =
                e.state() == TransactionState.ONGOING
                        ? open.size() < SnapshotLimits.TRANSACTIONAL_IDS_MAX && open.add(id)
                        : open.remove(id);
        String client = producers.get(id);
        boolean hasTimedOut = e.why() instanceof Reason.TransactionTimedOut;
        if (!isNew || e.state() == TransactionState.EMPTY || (client == null && !hasTimedOut)) {
            return;
        }
        Message text =
                Message.of(
                        switch (e.state()) {
                            case ONGOING -> "A transaction of %s began";
                            case PREPARE_COMMIT, COMPLETE_COMMIT ->
                                    "The transaction of %s was committed";
                            default ->
                                    hasTimedOut
                                            ? "The transaction of %s took longer than"
                                                    + " transaction.timeout.ms, and was aborted"
                                            : "The transaction of %s was aborted";
                        },
                        id);
        changes.root(
                e.atMs(),
                ClusterChange.Kind.TRANSACTION,
                client == null ? new Subject.OfCluster() : new Subject.OfClient(client),
                text);
        if (client == null || !automatic.contains(client) || isAnswer(client, e.state())) {
            changes.done(Message.of("%s.", text));
        }
    }

    private boolean isAnswer(String client, TransactionState state) {
        return switch (state) {
            case ONGOING -> asked.remove(client, UserAction.ASKED_TO_BEGIN);
            case PREPARE_COMMIT, COMPLETE_COMMIT ->
                    asked.remove(client, UserAction.ASKED_TO_COMMIT);
            default -> true;
        };
    }
}
