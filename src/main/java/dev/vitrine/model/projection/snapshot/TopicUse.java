package dev.vitrine.model.projection.snapshot;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The topics that a client has written to and read from. The entry stays when the client is no
/// longer in [Snapshot#clients].
///
/// @param id a unique id. It equals the client's name until the snapshot forgets the client. Then
///   another client may get the name
/// @param client the client's name
/// @param clientId the id in its requests; several clients may have the same id
/// @param inApp whether the app started it
/// @param group the group that it joined or committed offsets for; empty for none
/// @param writes sorted by name, at most [SnapshotLimits#CLIENT_TOPICS_MAX]
/// @param reads sorted by name, with the same limit
public record TopicUse(
        String id,
        String client,
        String clientId,
        boolean inApp,
        String group,
        List<String> writes,
        List<String> reads) {

    public boolean isForgotten() {
        return !id.equals(client);
    }

    /// The client; null if the snapshot has forgotten it.
    public Snapshot.@Nullable ClientView in(Snapshot snapshot) {
        return isForgotten() ? null : snapshot.client(client);
    }

    public TopicUse with(
            String otherId, String otherGroup, List<String> written, List<String> read) {
        return new TopicUse(otherId, client, clientId, inApp, otherGroup, written, read);
    }
}
