package dev.vitrine.model.projection.fold;

import dev.vitrine.model.projection.snapshot.Accounts.ClientChange;
import dev.vitrine.model.projection.snapshot.Copyable;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;

/// Keeps the [ClientChange]s of one client, with the newest last. Repeated changes become one
/// entry.
final class ClientChangesFold implements Copyable {
    /// The maximum number of entries; the oldest is dropped.
    static final int CHANGES_MAX = 1_024;

    /// Changes with the same key are one series.
    ///
    /// @param series `breaks` for a number that grows, and otherwise the values
    private record Key(ClientChange.Aspect aspect, String subject, Object series) {}

    private final LinkedHashMap<Key, ClientChange> changes = new LinkedHashMap<>();

    /// The number of events after which a growing number begins a new series: starts, assignments
    /// and steps backwards.
    private long breaks;

    private @Nullable List<ClientChange> view;

    /// Notes a value, unless it is the same as before.
    void changed(
            ClientChange.Aspect aspect,
            String subject,
            @Nullable Object before,
            Object after,
            long atMs) {
        if (after.equals(before)) {
            return;
        }
        ClientChange change = ClientChange.of(aspect, subject, before, after, atMs);
        breaks += change.isProgress() || aspect == ClientChange.Aspect.POSITION ? 0 : 1;
        Key key =
                new Key(
                        aspect,
                        subject,
                        change.isProgress() ? breaks : Arrays.asList(before, after));
        ClientChange earlier = changes.get(key);
        changes.putLast(key, earlier == null ? change : earlier.followedBy(change));
        if (changes.size() > CHANGES_MAX) {
            changes.pollFirstEntry();
        }
        view = null;
    }

    List<ClientChange> view() {
        if (view == null) {
            view = List.copyOf(changes.values());
        }
        return view;
    }
}
