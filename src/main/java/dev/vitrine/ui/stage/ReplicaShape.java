package dev.vitrine.ui.stage;

import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.log.ReplicaRole;
import dev.vitrine.ui.log.Signs;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Palette;
import dev.vitrine.ui.theme.Tint;

/// A replica as one shape, which moves when the zoom level changes.
///
/// @param id of its element
/// @param box of its log or its glyph
/// @param on the background
/// @param says the meaning of the look, see [Signs]
record ReplicaShape(String id, Box box, Shape.Look look, Tint tint, Tint on, String says) {
    private static final double DEAD_SHARE = 0.6;

    /// Solid: leader. Pale: follower. Hatched: out of sync. Crossed: its broker is down, or, in
    /// red, the partition has no leader.
    static ReplicaShape of(
            StageContent content,
            Palette palette,
            NodeView node,
            PartitionView partition,
            Box box,
            Ink hue,
            Tint on) {
        String id = elementId(node, partition);
        ReplicaRole role = ReplicaRole.of(node, partition);
        if (role == ReplicaRole.GONE) {
            Tint tint = Tint.mix(Ink.DEAD_TEXT, DEAD_SHARE, on);
            return new ReplicaShape(id, box, Shape.Look.LOST, tint, on, Signs.OFFLINE);
        }
        if (PartitionHealth.of(content, node, partition) == PartitionHealth.NO_LEADER) {
            return new ReplicaShape(
                    id, box, Shape.Look.LOST, Tint.of(Ink.DANGER), on, Signs.NO_LEADER);
        }
        return switch (role) {
            case LEADER ->
                    new ReplicaShape(id, box, Shape.Look.SOLID, Tint.of(hue), on, Signs.LEADS);
            case IN_SYNC ->
                    new ReplicaShape(
                            id,
                            box,
                            Shape.Look.SOLID,
                            Tint.mix(hue, palette.paleShare(), on),
                            on,
                            Signs.FOLLOWS);
            case OUT_OF_SYNC, GONE ->
                    new ReplicaShape(
                            id,
                            box,
                            Shape.Look.HATCHED,
                            Tint.of(Ink.DANGER),
                            on,
                            Signs.OUT_OF_SYNC);
        };
    }

    static String elementId(NodeView node, PartitionView partition) {
        return "replica-" + partition.id() + "@" + node.id();
    }

    /// Whether both look the same, apart from the place.
    boolean looksLike(ReplicaShape other) {
        return look == other.look && tint.equals(other.tint) && on.equals(other.on);
    }
}
