package dev.vitrine.ui.stage.broker;

import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.log.ReplicaRole;
import dev.vitrine.ui.log.Signs;
import dev.vitrine.ui.stage.geometry.RowMeasures;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

/// Draws a replica's role: L for the leader, F for a follower, a dashed F for one that is out of
/// sync, a dash for one that is down. A preferred leader that does not lead has a dot at its
/// corner. A leader that is down keeps its L in an empty frame until the controller elects another
/// one.
record RoleChip(
        DrawingBuilder drawing,
        RowMeasures measures,
        NodeView node,
        PartitionView partition,
        ReplicaRole role,
        Tint on,
        Signs signs) {
    private static final double RADIUS = 5;
    private static final double DOT = 2.6;

    void draw(double cardX, double centreY) {
        Box box =
                new Box(
                        Math.round(cardX + measures.chipX()),
                        Math.round(centreY - measures.chipHeight() / 2),
                        measures.chipWidth(),
                        measures.chipHeight());
        boolean isRecordedLeader = partition.leader() == node.id();
        switch (role) {
            case LEADER -> {
                Tint fill = Tint.of(Ink.ACCENT);
                drawing.add(new Shape.Plate(box, RADIUS, fill, null, 0, Shape.Dash.SOLID));
                letter(box, "L", Tint.of(Ink.ON_ACCENT), fill);
            }
            case IN_SYNC -> {
                frame(box, Tint.of(Ink.CARD_BORDER), Shape.Dash.SOLID);
                letter(box, "F", Tint.of(Ink.MUTED), on);
            }
            case OUT_OF_SYNC -> {
                frame(box, Tint.of(Ink.WARNING), Shape.Dash.DASHED);
                letter(box, "F", Tint.of(Ink.WARNING_TEXT), on);
                signs.add(Signs.OUT_OF_SYNC);
            }
            case GONE -> {
                frame(box, Tint.mix(Ink.DANGER, 0.7, Ink.DEAD_CARD), Shape.Dash.SOLID);
                if (isRecordedLeader) {
                    letter(box, "L", Tint.of(Ink.DANGER_TEXT), on);
                } else {
                    drawing.add(new Shape.Icon(Shape.Glyph.DASH, box, Tint.of(Ink.DANGER_TEXT)));
                }
                signs.add(Signs.OFFLINE);
            }
        }
        boolean preferredOnly = partition.preferredLeader() == node.id() && !isRecordedLeader;
        if (preferredOnly) {
            Tint tint = role == ReplicaRole.GONE ? Tint.of(Ink.DEAD_TEXT) : Tint.of(Ink.ACCENT);
            drawing.add(new Shape.Dot(box.right() - 1, box.y() + 1, DOT, tint, on, DOT + 1.4));
            signs.add(Signs.PREFERRED);
        }
    }

    private void frame(Box box, Tint edge, Shape.Dash dash) {
        drawing.add(new Shape.Plate(box, RADIUS, null, edge, 1, dash));
    }

    private void letter(Box box, String letter, Tint ink, Tint ground) {
        drawing.labelCentred(
                box.centreX(), box.centreY(), letter, TextStyle.SMALL_STRONG, ink, ground);
        signs.add(letter);
    }
}
