package dev.vitrine.picture.frames.cards;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.PartitionHealth;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;

/// Draws the line of a card that counts the partitions that do not fit.
final class OverflowLine {
    private static final double HEIGHT = 14;

    private OverflowLine() {}

    static void draw(
            DrawingBuilder drawing,
            StageScene scene,
            NodeView node,
            List<PartitionView> rest,
            Box card,
            double padding,
            double y,
            Colour ground) {
        long healthy =
                rest.stream()
                        .filter(each ->
                                PartitionHealth.of(scene, node, each) == PartitionHealth.NONE)
                        .count();
        long troubled = rest.size() - healthy;
        String words = PartitionHealth.overflowText(troubled, healthy);
        double room = card.width() - 2 * padding;
        String written = words;
        if (drawing.width(words, TextStyle.SMALL) > room) {
            written = words.substring(0, words.lastIndexOf(' '));
        }
        Colour calm = ground == Colour.DEAD_CARD ? Colour.DEAD_TEXT : Colour.MUTED;
        drawing.label(
                card.x() + padding,
                y,
                drawing.fit(written, room, TextStyle.SMALL),
                TextStyle.SMALL,
                troubled == 0 || !node.isUp() ? calm : Colour.WARNING_TEXT,
                Paint.of(ground));
        drawing.add(
                new DrawnElement(
                        "rest-" + node.id(),
                        DrawnElement.Role.NOTE,
                        words,
                        troubled == 0 ? "HEALTHY" : "TROUBLE",
                        say("%s on broker %s, not drawn here", words, node.id()),
                        new Box(card.x() + padding, y - HEIGHT / 2, room, HEIGHT),
                        new Subject.OfNode(node.id()),
                        null));
    }
}
