package dev.vitrine.picture.scene;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;

import org.jspecify.annotations.Nullable;

/// The health of a broker, a client or a group, with its colours. Amber means alive, but not doing
/// its work. Red means dead, lost or refused. Each unhealthy state also has a symbol, so that
/// colour is never the only difference.
///
/// The worst comes last.
public enum PartState {
    HEALTHY(Colour.CARD, Colour.CARD_BORDER, Colour.TEXT, null),
    STUCK(Colour.WARNING_CARD, Colour.WARNING, Colour.WARNING_TEXT, Shape.Glyph.ALERT),
    CUT_OFF(Colour.WARNING_CARD, Colour.WARNING, Colour.WARNING_TEXT, Shape.Glyph.LOCK),
    PAUSED(Colour.WARNING_CARD, Colour.WARNING, Colour.WARNING_TEXT, Shape.Glyph.BARS),
    REFUSED(Colour.DEAD_CARD, Colour.DANGER, Colour.DANGER_TEXT, Shape.Glyph.ALERT),
    DEAD(Colour.DEAD_CARD, Colour.DANGER, Colour.DANGER_TEXT, Shape.Glyph.CROSS);

    /// The width and the height of the symbol.
    public static final double SYMBOL = 16;

    private static final double EDGE = 2.5;

    private final Colour fill;
    private final Colour edge;
    private final Colour text;
    private final Shape.@Nullable Glyph glyph;

    PartState(Colour fill, Colour edge, Colour text, Shape.@Nullable Glyph glyph) {
        this.fill = fill;
        this.edge = edge;
        this.text = text;
        this.glyph = glyph;
    }

    /// A node's own state, which shows at once, before it causes a trouble.
    public static PartState of(Snapshot now, NodeView node) {
        if (!node.isUp()) {
            return DEAD;
        } else if (node.state() == Snapshot.NodeState.PAUSED) {
            return PAUSED;
        } else if (now.isCutOff(node.id()) || (node.fenced() && now.hasOwnCut(node.id()))) {
            return CUT_OFF;
        }
        return node.faults().diskFull() ? STUCK : HEALTHY;
    }

    public boolean isTrouble() {
        return this != HEALTHY;
    }

    public PartState orWorse(PartState other) {
        return other.compareTo(this) > 0 ? other : this;
    }

    public Colour fill() {
        return fill;
    }

    public Colour text() {
        return text;
    }

    /// The background of a card in this state. A dead part has a dashed border.
    public Shape.Plate plate(Box box, double radius, boolean isSelected) {
        return new Shape.Plate(
                box,
                radius,
                Paint.of(fill),
                Paint.of(isSelected ? Colour.ACCENT : edge),
                isTrouble() ? EDGE : isSelected ? 2 : 1,
                this == DEAD && !isSelected ? Shape.Dash.DASHED : Shape.Dash.SOLID);
    }

    /// Draws the symbol at the start of a line.
    ///
    /// @return the rest of the line
    public Box drawSymbol(DrawingBuilder drawing, Box line) {
        if (glyph == null) {
            return line;
        }
        drawing.add(
                new Shape.Icon(
                        glyph,
                        new Box(line.x(), line.centreY() - SYMBOL / 2, SYMBOL, SYMBOL),
                        Paint.of(text)));
        double taken = SYMBOL + Shape.ICON_SPACING;
        return new Box(
                line.x() + taken, line.y(), Math.max(0, line.width() - taken), line.height());
    }
}
