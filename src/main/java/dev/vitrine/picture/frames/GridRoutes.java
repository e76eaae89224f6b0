package dev.vitrine.picture.frames;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.picture.frames.grid.GridWires;
import dev.vitrine.picture.frames.wires.Routes;
import dev.vitrine.picture.shapes.Route;

import org.jspecify.annotations.Nullable;

/// In the grid only requests with records travel, each along the row of a partition.
record GridRoutes(GridWires wires, boolean hasNamedCells) implements Routes {

    @Override
    public @Nullable Route ofRecords(String client, int node, boolean writes, TopicPartition id) {
        return writes ? wires.written(client, node, id) : wires.read(client, node, id);
    }

    @Override
    public @Nullable Route ofAnswers(String client, int node, TopicPartition id) {
        return wires.answered(client, node, id);
    }

    @Override
    public @Nullable Route ofCopies(int leader, int follower, TopicPartition id) {
        return wires.copied(leader, follower, id);
    }
}
