package dev.vitrine.picture.frames.wires;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.projection.snapshot.RequestApi;
import dev.vitrine.projection.snapshot.Snapshot.Message;

import org.jspecify.annotations.Nullable;

/// The ways of records and requests. Each is null if one of its ends is not on the stage.
public interface Routes {
    /// Nothing travels.
    Routes NONE =
            new Routes() {
                @Override
                public @Nullable Route ofRecords(
                        String client, int node, boolean writes, TopicPartition id) {
                    return null;
                }

                @Override
                public @Nullable Route ofCopies(int leader, int follower, TopicPartition id) {
                    return null;
                }

                @Override
                public boolean hasNamedCells() {
                    return false;
                }
            };

    /// From a producer to a broker, or from a broker to a consumer.
    @Nullable Route ofRecords(String client, int node, boolean writes, TopicPartition id);

    /// From a broker to a producer; also null where an answer travels beside its request's way.
    default @Nullable Route ofAnswers(String client, int node, TopicPartition id) {
        return null;
    }

    /// From a leader to a follower; also null where each cell moves straight to its place.
    @Nullable Route ofCopies(int leader, int follower, TopicPartition id);

    /// It leads to the broker if the request [#isFromLeft], and otherwise away from it.
    default @Nullable Route ofRequest(Message message) {
        boolean writes = isFromLeft(message);
        // An answer to a Fetch for several partitions does not say which of them had records.
        boolean isKnown =
                writes
                        ? !message.about().isEmpty()
                        : RequestApi.of(message.api()).fetches() && message.about().size() == 1;
        return isKnown
                ? ofRecords(message.from(), message.to(), writes, message.about().getFirst())
                : null;
    }

    default boolean isFromLeft(Message message) {
        return RequestApi.of(message.api()) == RequestApi.PRODUCE;
    }

    boolean hasNamedCells();
}
