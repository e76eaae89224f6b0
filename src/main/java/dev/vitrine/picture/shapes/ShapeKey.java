package dev.vitrine.picture.shapes;

import dev.vitrine.engine.event.TopicPartition;

import org.jspecify.annotations.Nullable;

/// Identifies the object that a shape is a part of. Shapes with the same id in two drawings are
/// animated from the old position to the new position.
///
/// @param id such as `leader-orders-1`; empty for shapes that belong to no object
/// @param state where the object is attached, or how it looks as a whole. A change of state starts
///   an animation of the stage. Empty for an object that only moves along with others
public record ShapeKey(String id, String state) {

    public static final ShapeKey NONE = of("");

    /// A key without a state, for an object that only moves along with others.
    public static ShapeKey of(String id) {
        return new ShapeKey(id, "");
    }

    /// The card or the column of a node.
    public static ShapeKey ofNode(int node, Object state) {
        return new ShapeKey("node-" + node, state.toString());
    }

    public static ShapeKey ofReplica(TopicPartition id, int node) {
        return of("replica-" + id + "@" + node);
    }

    public static ShapeKey ofCell(TopicPartition id, int node, long offset) {
        return of("cell-" + id + "@" + node + " " + offset);
    }

    /// The badge of a partition's leader.
    public static ShapeKey ofLeader(TopicPartition id, int node) {
        return new ShapeKey("leader-" + id, Integer.toString(node));
    }

    /// The wire on which a client writes or reads a partition.
    public static ShapeKey ofWire(
            String client, boolean writes, @Nullable TopicPartition id, int node) {
        return new ShapeKey(
                (writes ? "writes-" : "reads-") + id + " " + client, Integer.toString(node));
    }

    public static ShapeKey ofClient(String name, Object state) {
        return new ShapeKey("client-" + name, state.toString());
    }

    public static ShapeKey ofGroup(String name) {
        return of("group-" + name);
    }

    /// The key of a named part of this object. The part keeps its identity when other parts appear
    /// or disappear.
    public ShapeKey part(String name) {
        return of(id + " " + name);
    }
}
