package dev.vitrine.ui.exercise;

import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.draw.SafeControls;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.util.Subscription;

import org.jspecify.annotations.Nullable;

/// The picture of one test, with a line about what the test does. When the test has ended, a slider
/// moves through its recording.
@SuppressWarnings("NullAway.Init")
final class TestStage extends BorderPane {
    @FXML private Label caption;
    @FXML private Slider time;
    @FXML private StackPane place;

    private @Nullable WatchedTest test;
    private Subscription following = Subscription.EMPTY;
    private Appearance.@Nullable Style style;

    /// Whether the code is moving the slider to follow the picture. The slider's listener then
    /// ignores the change.
    private boolean isFollowing;

    TestStage() {
        Fxml.load("test-stage.fxml", this);
        SafeControls.guard(time)
                .valueProperty()
                .subscribe((was, now) -> {
                    if (test != null && !isFollowing) {
                        test.goTo(Math.round(now.doubleValue()));
                    }
                });
    }

    /// @param next null for none
    void show(@Nullable WatchedTest next) {
        if (next != test) {
            following.unsubscribe();
            test = next;
            place.getChildren().clear();
            if (next != null) {
                next.stage().setId("exercise-stage");
                next.stage().setMinSize(0, 0);
                next.stage().setPrefSize(0, 0);
                place.getChildren().add(next.stage());
                following = next.shownMsProperty().subscribe(this::follow);
                applyStyle();
            }
        }
        follow();
    }

    private void follow() {
        WatchedTest shown = test;
        caption.setText(shown == null ? "" : shown.caption());
        time.setVisible(shown != null && !shown.isLive());
        if (shown != null && !shown.isLive() && !time.isValueChanging()) {
            isFollowing = true;
            time.setMin((double) shown.recording().firstMs());
            time.setMax((double) shown.recording().lastMs());
            time.setValue(shown.shownMsProperty().doubleValue());
            isFollowing = false;
        }
    }

    void applyTheme(Appearance.Style now) {
        style = now;
        applyStyle();
    }

    private void applyStyle() {
        if (test != null && style != null) {
            test.stage().setTheme(style.theme());
            test.stage().setResolution(style.factor());
        }
    }
}
