package dev.vitrine.ui.stage;

import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import org.jspecify.annotations.Nullable;

/// What has a place of its own in a column of clients.
sealed interface ColumnItem permits ClientCard, GroupFrame, ColumnItem.Outline {
    double height();

    /// The height without what comes and goes. It decides where the item is, so that nothing moves
    /// for a new record or a control.
    double basicHeight();

    /// @param places learns where its cards are
    void draw(DrawingBuilder drawing, Box box, Highlight highlight, ClientPlaces places);

    /// The place of a client that has not started.
    ///
    /// @param start the control that starts it, and all of the outline is its button; null for none
    record Outline(String words, @Nullable TurnControl start) implements ColumnItem {
        private static final double HEIGHT = 48;

        @Override
        public double height() {
            return HEIGHT;
        }

        @Override
        public double basicHeight() {
            return HEIGHT;
        }

        @Override
        public void draw(
                DrawingBuilder drawing, Box box, Highlight highlight, ClientPlaces places) {
            boolean isButton = start != null;
            Tint ground = isButton ? Tint.mix(Ink.ACCENT, 0.08, Ink.STAGE) : Tint.of(Ink.STAGE);
            Tint edge = Tint.of(isButton ? Ink.ACCENT : Ink.CARD_BORDER);
            Tint ink = Tint.of(isButton ? Ink.TEXT : Ink.MUTED);
            TextStyle style = isButton ? TextStyle.NAME : TextStyle.BODY;
            drawing.add(
                    new Shape.Plate(box, ClientCard.RADIUS, ground, edge, 1.5, Shape.Dash.DASHED));
            String shown = drawing.fit(words, box.width() - 12, style);
            drawing.labelCentred(box.centreX(), box.centreY(), shown, style, ink, ground);
            if (start != null) {
                start.place(drawing, box);
            }
        }
    }
}
