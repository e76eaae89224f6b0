package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.presenter.AutoModel.State;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.draw.AutoInputs;
import dev.vitrine.ui.theme.LiveText;

import javafx.css.PseudoClass;
import javafx.geometry.Bounds;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;

/// A button that shows when *Auto* continues, or that it is paused. A click pauses or resumes.
/// While *Auto* plays, the button replaces the hidden main button; during a pause, it sits above
/// the strip.
final class AutoStatus extends Button {
    private static final PseudoClass PAUSED = PseudoClass.getPseudoClass("paused");
    private static final double MARGIN = 14;

    private final LessonModel model;
    private final Label notStored = new Label();

    AutoStatus(LessonModel model) {
        this.model = model;
        setId("auto-status");
        getStyleClass().add("v-auto-status");
        setManaged(false);
        setViewOrder(-2);
        setFocusTraversable(false);
        setContentDisplay(ContentDisplay.BOTTOM);
        LiveText.setText(notStored, english("Auto's steps are not stored"));
        textProperty().bind(model.auto().statusProperty());
        setOnAction(_ -> model.auto().toggle());
        AutoInputs.exempt(this);
        model.auto().stateProperty().subscribe(this::arrange);
        model.lectureProperty().subscribe(this::arrange);
        arrange();
    }

    private void arrange() {
        State state = model.auto().stateProperty().get();
        setVisible(state != State.OFF);
        pseudoClassStateChanged(PAUSED, state == State.PAUSED);
        setGraphic(state == State.PLAYING && !model.lectureProperty().get() ? notStored : null);
    }

    /// @param view the bounds of the lesson view
    /// @param stripTop the upper edge of its strip
    void place(Bounds view, double stripTop) {
        autosize();
        double bottom = model.auto().isPlaying() ? view.getMaxY() : stripTop;
        relocate(
                snapPositionX(view.getMaxX() - MARGIN - getWidth()),
                snapPositionY(bottom - MARGIN - getHeight()));
    }
}
