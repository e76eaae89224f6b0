package dev.vitrine.ui.side;

import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.words.Link;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.ui.draw.DrawingView;

import javafx.application.Platform;
import javafx.scene.layout.StackPane;

import java.util.Optional;
import java.util.function.Consumer;

/// A picture of the selection that is as high as its drawing.
final class SmallPicture extends StackPane {
    private final Sources sources;
    private final DrawingView view;

    SmallPicture(Sources sources, DrawingSource source, Consumer<Link> open) {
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
        setPrefSize(0, 0);
        widthProperty().subscribe((_, _) -> Platform.runLater(this::fit));
    }

    void update() {
        view.selectionProperty().set(sources.selection());
        view.setMarks(sources.model().marksProperty().get());
        view.show(sources.moment(), sources.model().momentMs());
        fit();
    }

    /// Applies a gesture at the middle of the picture, as a key would.
    void move(DrawingSource source, DrawingSource.Gesture.Kind kind, double pixels) {
        source.moved(new DrawingSource.Gesture(kind, getWidth() / 2, 0, 0, pixels));
        view.redraw();
    }

    private void fit() {
        double height = getWidth() > 0 ? view.heightAt(getWidth()) : 0;
        view.setVisible(height > 0);
        setPrefHeight(height);
    }
}
