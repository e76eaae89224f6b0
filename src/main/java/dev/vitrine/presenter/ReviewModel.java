package dev.vitrine.presenter;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleDoubleProperty;

/// The view model of *Back*, *Show that again* and its slider.
public final class ReviewModel {
    private final BooleanProperty earlier = new SimpleBooleanProperty(this, "earlier");
    private final BooleanProperty replayable = new SimpleBooleanProperty(this, "replayable");
    private final DoubleProperty share = new SimpleDoubleProperty(this, "share", 1);

    /// Whether the lesson is already further than the step that is shown.
    public BooleanProperty earlierProperty() {
        return earlier;
    }

    /// Whether the shown step has done something that can be shown again.
    public BooleanProperty replayableProperty() {
        return replayable;
    }

    /// The shown moment of the step: 0 is its beginning, 1 its result.
    public DoubleProperty shareProperty() {
        return share;
    }
}
