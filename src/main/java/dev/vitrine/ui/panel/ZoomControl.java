package dev.vitrine.ui.panel;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.ui.draw.DoubleClicks;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;

/// The stage's zoom level with buttons to change it.
@SuppressWarnings("NullAway.Init")
public final class ZoomControl extends HBox {
    @FXML private Button out;
    @FXML private Button level;
    @FXML private Button in;
    private final StageLayout stage;
    private final Runnable redraw;

    /// @param redraw called when the level was changed here
    public ZoomControl(StageLayout stage, Runnable redraw) {
        this.stage = stage;
        this.redraw = redraw;
        Fxml.load("zoom.fxml", this);
        out.setOnAction(event -> zoom(-1));
        level.setOnAction(event -> zoom(0));
        DoubleClicks.countBoth(in);
        DoubleClicks.countBoth(out);
        in.setOnAction(event -> zoom(1));
        show();
        stage.setOnZoom(this::show);
    }

    /// Zooms in, with -1 out, with 0 to fit the window.
    public void zoom(int step) {
        if (step == 0) {
            stage.choose(null);
        } else {
            stage.zoom(step);
        }
        redraw.run();
    }

    /// Shows the stage's current level.
    public void show() {
        ZoomLevel shown = stage.level();
        boolean automatic = stage.chosen() == null;
        level.setText(automatic ? say("%s · auto", shown.word()) : shown.word());
        level.setAccessibleText(
                say(
                        automatic ? "Zoom: %s, %s, fitted to the window" : "Zoom: %s, %s",
                        shown.word(),
                        shown.purpose()));
    }
}
