package dev.vitrine.ui.stage;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.Snapshot.Message;
import dev.vitrine.ui.draw.Route;

import org.jspecify.annotations.Nullable;

/// The ways of records and requests. Each is null if one of its ends is not on the stage.
interface Routes {

    /// From a producer to a broker, or from a broker to a consumer.
    @Nullable Route ofRecords(String client, int node, boolean writes, TopicPartition id);

    /// From a leader to a follower; also null where each cell moves straight to its place.
    @Nullable Route ofCopies(int leader, int follower, TopicPartition id);

    /// It leads to the broker if the request [#isFromLeft], and otherwise away from it.
    @Nullable Route ofRequest(Message message);

    boolean isFromLeft(Message message);

    boolean hasNamedCells();
}
