package dev.vitrine.picture.shapes;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

/// Identifies the object that a shape is a part of. Shapes with the same id in two drawings are
/// animated from the old position to the new position.
///
/// @param id such as `leader-orders-1`; empty for shapes that belong to no object
/// @param state where the object is attached, or how it looks as a whole. A change of state starts
///   an animation of the stage. Empty for an object that only moves along with others
/// @param owner the broker, partition, client or group at which the shapes must stand. Null for a
///   wire, and for a part of the whole stage such as the legend
public record ShapeKey(String id, String state, @Nullable Subject owner) {

    public static final ShapeKey NONE = of("");

    private static final String HEAD = "-head";
    private static final String READS = "reads-";
    private static final String CELL = "cell-";

    /// A key without a state, for an object that only moves along with others.
    public static ShapeKey of(String id) {
        return new ShapeKey(id, "", null);
    }

    /// Like [#of(String)], for shapes that must stand at their owner.
    public static ShapeKey of(String id, Subject owner) {
        return new ShapeKey(id, "", owner);
    }

    /// The shapes of a kind that belong to a partition's row.
    public static ShapeKey ofRow(String kind, TopicPartition id) {
        return of(kind + "-" + id, new Subject.OfPartition(id.topic(), id.partition()));
    }

    /// The card or the column of a node.
    public static ShapeKey ofNode(int node, Object state) {
        return new ShapeKey("node-" + node, state.toString(), new Subject.OfNode(node));
    }

    public static ShapeKey ofReplica(TopicPartition id, int node) {
        return of("replica-" + id + "@" + node, replica(id, node));
    }

    public static ShapeKey ofCell(TopicPartition id, int node, long offset) {
        return of(CELL + id + "@" + node + " " + offset, replica(id, node));
    }

    /// The badge of a partition's leader.
    public static ShapeKey ofLeader(TopicPartition id, int node) {
        return new ShapeKey("leader-" + id, Integer.toString(node), replica(id, node));
    }

    /// The wire on which a client writes or reads a partition.
    public static ShapeKey ofWire(
            String client, boolean writes, @Nullable TopicPartition id, int node) {
        return new ShapeKey(
                (writes ? "writes-" : READS) + id + " " + client, Integer.toString(node), null);
    }

    public static ShapeKey ofClient(String name, Object state) {
        return new ShapeKey("client-" + name, state.toString(), new Subject.OfClient(name));
    }

    public static ShapeKey ofGroup(String name) {
        return of("group-" + name, new Subject.OfGroup(name));
    }

    /// The key of a named part of this object. The part keeps its identity when other parts appear
    /// or disappear.
    public ShapeKey part(String name) {
        return new ShapeKey(id + " " + name, "", owner);
    }

    /// The key of a wire's arrowhead. It keeps the state, which names the wire's broker.
    public ShapeKey head() {
        return new ShapeKey(id + HEAD, state, owner);
    }

    public boolean isOfHead() {
        return id.endsWith(HEAD);
    }

    /// Whether it is the key of a consumer's wire.
    public boolean isOfReader() {
        return id.startsWith(READS);
    }

    public boolean isOfCell() {
        return id.startsWith(CELL);
    }

    /// The key of this object in a drawing that has a second cluster. The prefix keeps its id
    /// unique.
    ShapeKey prefixed(String prefix) {
        return id.isEmpty() ? this : new ShapeKey(prefix + id, state, owner);
    }

    private static Subject replica(TopicPartition id, int node) {
        return new Subject.OfReplica(id.topic(), id.partition(), node);
    }

    /// The key of a further copy of this object, such as a member's second card. The first has the
    /// number 0.
    public ShapeKey numbered(int number) {
        return number == 0 ? this : new ShapeKey(id + " " + number, state, owner);
    }
}
