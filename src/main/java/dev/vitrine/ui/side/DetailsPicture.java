package dev.vitrine.ui.side;

import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.words.Link;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.ui.draw.DrawingView;

import javafx.geometry.Orientation;
import javafx.scene.layout.StackPane;

import java.util.Optional;
import java.util.function.Consumer;

/// A picture of the selection that is as high as its drawing.
final class DetailsPicture extends StackPane {
    private final Sources sources;
    private final DrawingView view;
    private double measuredWidth;
    private double measuredHeight;

    DetailsPicture(Sources sources, DrawingSource source, Consumer<Link> open) {
        this.sources = sources;
        view = sources.viewOf(source, Colour.STAGE);
        view.setId("details-" + source.id());
        view.setOnPick(sources::select);
        view.setLinks(element ->
                element.value() instanceof RecordLink(RecordPlace place)
                        ? Optional.of(() -> open.accept(new Link.ToRecord(place)))
                        : Optional.empty());
        view.setMinSize(0, 0);
        getChildren().add(view);
        setMinSize(0, USE_PREF_SIZE);
        setPrefWidth(0);
    }

    void update() {
        view.selectionProperty().set(sources.selection());
        view.setMarks(sources.model().marksProperty().get());
        view.show(sources.moment(), sources.model().momentMs());
        if (getWidth() > 0 && measure(getWidth()) != getHeight()) {
            requestLayout();
        }
    }

    /// Applies a gesture at the middle of the picture, as a key would.
    void move(DrawingSource source, DrawingSource.Gesture.Kind kind, double pixels) {
        source.moved(new DrawingSource.Gesture(kind, getWidth() / 2, 0, 0, pixels));
        view.redraw();
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefHeight(double width) {
        return width <= 0 || width == measuredWidth ? measuredHeight : measure(width);
    }

    private double measure(double width) {
        measuredWidth = width;
        measuredHeight = snapSizeY(view.heightAt(width));
        view.setVisible(measuredHeight > 0);
        return measuredHeight;
    }
}
