package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.log.ReplicaRole;
import dev.vitrine.ui.log.Signs;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Palette;
import dev.vitrine.ui.theme.Tint;

import java.util.ArrayList;
import java.util.List;

/// Draws the brokers' cards at [ZoomLevel#MATRIX]: a glyph for each replica, in the order of topics
/// and partitions, and below them the names of the unhealthy ones, worst first.
///
/// Glyphs keep their places as long as all fit. Otherwise the unhealthy ones come first and a line
/// counts the rest.
final class CardGlyphs {
    private static final double GAP = 2;
    private static final double LETTER_MIN = 14;
    private static final double DOT = 2.2;
    private static final String LEADS = "L";

    private final DrawingBuilder drawing;
    private final Palette palette;
    private final StageContent content;
    private final StageGeometry geometry;
    private final Highlight highlight;
    private final List<ReplicaShape> replicaShapes;

    CardGlyphs(
            DrawingBuilder drawing,
            Palette palette,
            StageContent content,
            StageGeometry geometry,
            Highlight highlight,
            List<ReplicaShape> replicaShapes) {
        this.drawing = drawing;
        this.palette = palette;
        this.content = content;
        this.geometry = geometry;
        this.highlight = highlight;
        this.replicaShapes = replicaShapes;
    }

    /// @param bottom where the lines below the glyphs end
    void draw(NodeView node, Box card, double bottom, Ink ground) {
        List<PartitionView> all = content.rowsOn(node.id());
        int shown = geometry.shown(all.size());
        List<PartitionView> ordered =
                shown < all.size() ? PartitionHealth.first(content, node) : all;
        List<ReplicaShape> here = new ArrayList<>();
        for (int i = 0; i < shown; i++) {
            here.add(replicaShape(node, ordered.get(i), tile(card, i), ground));
        }
        paint(here);
        for (int i = 0; i < shown; i++) {
            details(node, ordered.get(i), tile(card, i), here.get(i));
        }
        replicaShapes.addAll(here);
        int lines = Math.ceilDiv(shown, geometry.glyphsInLine());
        double y =
                card.y()
                        + geometry.header().height()
                        + lines * geometry.pitch()
                        + GlyphCardLayout.LINES_GAP
                        + GlyphCardLayout.LINE / 2;
        if (shown < all.size()) {
            rest(node, card, y, ordered.subList(shown, all.size()), ground);
            y += GlyphCardLayout.LINE;
        }
        if (node.isUp()) {
            troubles(node, card, y, bottom, ground);
        }
    }

    private Box tile(Box card, int index) {
        double pitch = geometry.pitch();
        int line = index / geometry.glyphsInLine();
        return new Box(
                card.x() + GlyphCardLayout.PADDING + (index % geometry.glyphsInLine()) * pitch,
                card.y() + geometry.header().height() + line * pitch,
                pitch,
                pitch);
    }

    private ReplicaShape replicaShape(
            NodeView node, PartitionView partition, Box tile, Ink ground) {
        Box glyph = new Box(tile.x(), tile.y(), tile.width() - GAP, tile.height() - GAP);
        Ink hue = Ink.hue(content.topicHue(partition.id()));
        return ReplicaShape.of(content, palette, node, partition, glyph, hue, Tint.of(ground));
    }

    /// Neighbours that look the same are one shape.
    private void paint(List<ReplicaShape> here) {
        int inLine = geometry.glyphsInLine();
        for (int from = 0; from < here.size(); ) {
            ReplicaShape first = here.get(from);
            int to = from + 1;
            while (to < here.size() && to % inLine != 0 && here.get(to).looksLike(first)) {
                to++;
            }
            drawing.add(
                    new Shape.Cells(
                            first.box(),
                            geometry.pitch(),
                            to - from,
                            first.look(),
                            first.tint(),
                            first.on()));
            from = to;
        }
    }

    private void details(
            NodeView node, PartitionView partition, Box tile, ReplicaShape replicaShape) {
        TopicPartition id = partition.id();
        ReplicaRole role = ReplicaRole.of(node, partition);
        Subject.OfReplica subject = new Subject.OfReplica(id.topic(), id.partition(), node.id());
        Box glyph = replicaShape.box();
        Signs signs = new Signs();
        signs.add(replicaShape.says());
        if (role == ReplicaRole.LEADER && glyph.width() >= LETTER_MIN) {
            Tint letter = Tint.of(palette.letterOn(replicaShape.tint()));
            drawing.labelCentred(
                    glyph.centreX(),
                    glyph.centreY(),
                    LEADS,
                    TextStyle.SMALL_STRONG,
                    letter,
                    replicaShape.tint());
            signs.add(LEADS);
        }
        if (partition.preferredLeader() == node.id() && partition.leader() != node.id()) {
            Ink ink = node.isUp() ? Ink.ACCENT : Ink.DEAD_TEXT;
            double reach = Math.min(DOT, glyph.width() / 4);
            drawing.add(
                    new Shape.Dot(
                            glyph.right() - reach,
                            glyph.y() + reach,
                            reach,
                            Tint.of(ink),
                            replicaShape.on(),
                            reach + 1));
            signs.add(Signs.PREFERRED);
        }
        if (highlight.hasPart(subject)) {
            Box ring = new Box(tile.x() - 2, tile.y() - 2, tile.width() + 2, tile.height() + 2);
            drawing.add(new Shape.Plate(ring, 4, null, Tint.of(Ink.ACCENT), 2, Shape.Dash.SOLID));
        }
        drawing.add(
                new DrawnElement(
                        replicaShape.id(),
                        DrawnElement.Role.REPLICA,
                        id + " " + signs,
                        role.name(),
                        Tooltips.of(node, partition, role, signs),
                        glyph,
                        subject));
    }

    private void rest(NodeView node, Box card, double y, List<PartitionView> rest, Ink ground) {
        OverflowLine.draw(drawing, content, node, rest, card, GlyphCardLayout.PADDING, y, ground);
    }

    private void troubles(NodeView node, Box card, double top, double bottom, Ink ground) {
        List<PartitionView> own =
                PartitionHealth.first(content, node).stream()
                        .filter(each -> PartitionHealth.of(content, node, each).isOf(node, each))
                        .toList();
        int fitting = (int) Math.floor((bottom - top) / GlyphCardLayout.LINE + 0.5);
        int shown = own.size() <= fitting ? own.size() : Math.max(0, fitting - 1);
        double y = top;
        for (PartitionView partition : own.subList(0, shown)) {
            trouble(node, partition, card, y, ground);
            y += GlyphCardLayout.LINE;
        }
        if (shown < own.size() && fitting > 0) {
            String words = say("+ %s more unhealthy", NumberFormats.grouped(own.size() - shown));
            double room = card.width() - 2 * GlyphCardLayout.PADDING;
            drawing.label(
                    card.x() + GlyphCardLayout.PADDING,
                    y,
                    drawing.fit(words, room, TextStyle.SMALL),
                    TextStyle.SMALL,
                    Ink.MUTED,
                    Tint.of(ground));
        }
    }

    private void trouble(NodeView node, PartitionView partition, Box card, double y, Ink ground) {
        PartitionHealth health = PartitionHealth.of(content, node, partition);
        TopicPartition id = partition.id();
        Tint on = Tint.of(ground);
        double x = card.x() + GlyphCardLayout.PADDING;
        double right = card.right() - GlyphCardLayout.PADDING;
        String name = drawing.fit(id, (right - x) * 0.6, TextStyle.SMALL_STRONG);
        Ink hue = Ink.hueText(content.topicHue(id));
        double end = drawing.label(x, y, name, TextStyle.SMALL_STRONG, hue, on) + 6;
        String words = drawing.fit(health.text(node, partition), right - end, TextStyle.SMALL);
        drawing.label(end, y, words, TextStyle.SMALL, health.ink(), on);
        drawing.add(
                new DrawnElement(
                        "trouble-" + id + "@" + node.id(),
                        DrawnElement.Role.NOTE,
                        id.toString(),
                        health.name(),
                        say("%s on broker %s: %s", id, node.id(), health.text(node, partition)),
                        new Box(x, y - GlyphCardLayout.LINE / 2, right - x, GlyphCardLayout.LINE),
                        new Subject.OfReplica(id.topic(), id.partition(), node.id())));
    }
}
