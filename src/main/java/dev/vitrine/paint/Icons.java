package dev.vitrine.paint;

import dev.vitrine.picture.shapes.Shape;

import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.shape.ArcType;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.text.TextAlignment;

/// Draws icons from lines and shapes, because the bundled fonts lack some of the glyphs.
final class Icons {
    private static final double PEN = 1.6;

    /// The only icon that is drawn as text, because the font Inter has its glyph.
    private static final String RESTART_SIGN = "↻";

    private static final double RESTART_SIZE = 15;

    private Icons() {}

    static void draw(GraphicsContext g, Shape.Icon icon, Color color) {
        double x = icon.box().centreX();
        double y = icon.box().centreY();
        g.setStroke(color);
        g.setFill(color);
        g.setLineWidth(PEN);
        g.setLineDashes();
        g.setLineCap(StrokeLineCap.ROUND);
        switch (icon.glyph()) {
            case CROSS -> {
                g.strokeLine(x - 3.5, y - 3.5, x + 3.5, y + 3.5);
                g.strokeLine(x - 3.5, y + 3.5, x + 3.5, y - 3.5);
            }
            case SQUARE -> g.fillRoundRect(x - 3.5, y - 3.5, 7, 7, 2, 2);
            case RESTART -> {
                g.setFont(Typeface.SEMIBOLD.at(RESTART_SIZE));
                g.setTextAlign(TextAlignment.CENTER);
                g.fillText(
                        RESTART_SIGN,
                        (double) Math.round(x),
                        (double) Math.round(y + RESTART_SIZE * 0.34));
                g.setTextAlign(TextAlignment.LEFT);
            }
            case DASH -> g.strokeLine(x - 2.5, y, x + 2.5, y);
            case LOCK -> {
                g.fillRoundRect(x - 4, y - 1, 8, 6, 2, 2);
                g.setLineWidth(1.3);
                g.strokeArc(x - 2.5, y - 5, 5, 8, 0, 180, ArcType.OPEN);
            }
            case LATE -> {
                g.strokeOval(x - 5, y - 5, 10, 10);
                g.setLineWidth(1.3);
                g.strokeLine(x, y - 2.5, x, y);
                g.strokeLine(x, y, x + 2, y + 1.5);
            }
            case BARS -> {
                g.fillRoundRect(x - 4, y - 4, 3, 8, 1, 1);
                g.fillRoundRect(x + 1, y - 4, 3, 8, 1, 1);
            }
            case TRIANGLE ->
                    g.fillPolygon(
                            new double[] {x - 3, x + 4, x - 3},
                            new double[] {y - 4.5, y, y + 4.5},
                            3);
            case WRITES, READS -> {
                boolean writes = icon.glyph() == Shape.Glyph.WRITES;
                double bar = writes ? x + 5 : x - 5;
                double tip = writes ? x + 2 : x + 5;
                g.strokeLine(bar, y - 4.5, bar, y + 4.5);
                g.strokeLine(tip - 7, y, tip, y);
                g.strokeLine(tip - 3, y - 3, tip, y);
                g.strokeLine(tip - 3, y + 3, tip, y);
            }
            case DOTS -> {
                for (int i = -1; i <= 1; i++) {
                    g.fillOval(x + i * 4.5 - 1.2, y - 1.2, 2.4, 2.4);
                }
            }
            case HEART -> {
                g.fillOval(x - 6.5, y - 5.5, 7, 7);
                g.fillOval(x - 0.5, y - 5.5, 7, 7);
                g.fillPolygon(
                        new double[] {x - 5.8, x, x + 5.8, x},
                        new double[] {y + 0.2, y - 2, y + 0.2, y + 6.5},
                        4);
            }
            case ALERT -> {
                g.setLineWidth(2);
                g.strokeLine(x, y - 4.5, x, y + 1);
                g.fillOval(x - 1.3, y + 3.2, 2.6, 2.6);
            }
        }
        g.setLineCap(StrokeLineCap.BUTT);
    }
}
