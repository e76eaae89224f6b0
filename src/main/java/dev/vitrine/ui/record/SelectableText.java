package dev.vitrine.ui.record;

import javafx.geometry.Orientation;
import javafx.scene.control.TextArea;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import javafx.scene.text.TextBoundsType;

/// A text that can be selected and copied. It is as high as its lines, and scrolls if they are
/// many.
public final class SelectableText extends Region {
    /// The padding and the border of the text area, as in `panels.css`.
    private static final double BESIDE = 20;

    private static final double ABOVE_AND_BELOW = 16;
    private static final double SCROLL_BAR = 12;
    private static final double HEIGHT_MAX = 290;

    private final TextArea area = new TextArea();

    /// A text node with the same content as the area, for measuring its size.
    private final Text ruler = new Text();

    public SelectableText() {
        area.setEditable(false);
        area.setWrapText(true);
        area.accessibleTextProperty().bind(accessibleTextProperty());
        area.fontProperty().subscribe(this::requestLayout);
        ruler.setBoundsType(TextBoundsType.LOGICAL_VERTICAL_CENTER);
        ruler.fontProperty().bind(area.fontProperty());
        getChildren().add(area);
        setMinHeight(USE_PREF_SIZE);
    }

    /// Sets the text. An unchanged text keeps its selection.
    void show(String text) {
        if (!text.equals(ruler.getText())) {
            ruler.setText(text);
            area.setText(text);
            requestLayout();
        }
    }

    TextArea area() {
        return area;
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }

    @Override
    protected double computePrefWidth(double height) {
        return 0;
    }

    @Override
    protected double computePrefHeight(double width) {
        double room = (width < 0 ? getWidth() : width) - BESIDE;
        ruler.setWrappingWidth(area.isWrapText() && room > 0 ? room : 0);
        boolean isWide = ruler.getLayoutBounds().getWidth() > room + 1;
        double lines = Math.ceil(ruler.getLayoutBounds().getHeight());
        return Math.min(HEIGHT_MAX, lines + ABOVE_AND_BELOW + (isWide ? SCROLL_BAR : 0));
    }

    @Override
    protected void layoutChildren() {
        area.resizeRelocate(0, 0, getWidth(), getHeight());
    }
}
