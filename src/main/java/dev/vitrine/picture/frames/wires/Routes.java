package dev.vitrine.picture.frames.wires;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Shape;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The routes along which records and requests are animated. A route is null if one of its ends is
/// not on the stage.
public interface Routes {
    /// Has no routes, so nothing is animated.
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
                public boolean hasNamedCells(TopicPartition id) {
                    return false;
                }
            };

    /// From a producer to a broker, or from a broker to a consumer.
    @Nullable Route ofRecords(String client, int node, boolean writes, TopicPartition id);

    /// From a broker to a producer; also null if the answer travels beside its request's route.
    default @Nullable Route ofAnswers(String client, int node, TopicPartition id) {
        return null;
    }

    /// From a leader to a follower; also null if each cell moves straight to its position.
    @Nullable Route ofCopies(int leader, int follower, TopicPartition id);

    boolean hasNamedCells(TopicPartition id);

    /// For the commits and joins of a group.
    default @Nullable Route toCoordinator(String group, int broker) {
        return null;
    }

    /// Whether copies travel within the brokers' cards, and not beside them.
    default boolean hasCopyLanes() {
        return false;
    }

    /// The shapes to draw below a replicated record for as long as it travels.
    default List<Shape> wireOfCopies(int leader, int follower, TopicPartition id) {
        return List.of();
    }
}
