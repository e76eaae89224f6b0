package dev.vitrine.ui.lecture;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.paint.Theme;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.command.KeyTable;
import dev.vitrine.ui.draw.MenuClicks;
import dev.vitrine.ui.theme.Fxml;

import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.Observable;
import javafx.beans.value.ObservableBooleanValue;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

import java.net.URL;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The content of the speaker's window:
///
/// ```text
/// what the class sees    what comes next
///                        time
/// notes                  keys
/// ```
///
/// All sizes are relative to the window's size, so that the view is readable on any screen.
@SuppressWarnings("NullAway.Init")
final class SpeakerView extends GridPane {
    private static final String SHEET = "speaker.css";
    private static final double WIDTH = 1_280;
    private static final double HEIGHT = 800;

    /// The font size in pixels, for a window of the default size.
    private static final double FONT_SIZE = 16;

    private static final Duration TICK = Duration.millis(500);

    @FXML private Label next;
    @FXML private Label question;
    @FXML private Label sinceStart;
    @FXML private Label timeOfDay;
    @FXML private Label state;
    @FXML private Label notes;
    @FXML private VBox keys;
    private final LessonModel model;
    private final LectureTime time;
    private final ObservableBooleanValue frozen;
    private final ObservableBooleanValue dark;
    private final SmallPicture picture;
    private final Timeline ticks = new Timeline(new KeyFrame(TICK, event -> tick()));

    /// @param lesson the node that the class sees
    SpeakerView(
            LessonModel model,
            Node lesson,
            LectureTime time,
            ObservableBooleanValue frozen,
            ObservableBooleanValue dark) {
        this.model = model;
        this.time = time;
        this.frozen = frozen;
        this.dark = dark;
        this.picture = new SmallPicture(lesson);
        Fxml.load("speaker.fxml", this, Map.of("picture", picture));
        KeyTable.ofSpeaker().rows().forEach(this::addKey);
        for (Observable each :
                List.of(
                        model.lessonProperty(),
                        model.chapterProperty(),
                        model.stepProperty(),
                        model.notesProperty(),
                        model.titles().pageProperty(),
                        frozen,
                        dark)) {
            each.addListener(changed -> show());
        }
        show();
        tick();
        ticks.setCycleCount(Animation.INDEFINITE);
        widthProperty().subscribe(width -> scale());
        heightProperty().subscribe(height -> scale());
    }

    /// Creates the scene. The clocks and the thumbnail update only while its window is open.
    Scene scene() {
        Scene scene = new Scene(this, WIDTH, HEIGHT);
        MenuClicks.install(scene);
        Theme.DARK.paint(scene);
        URL sheet = SpeakerView.class.getResource(SHEET);
        if (sheet == null) {
            throw new IllegalStateException("missing in the jar: " + SHEET);
        }
        scene.getStylesheets().add(sheet.toExternalForm());
        scene.windowProperty()
                .flatMap(window -> window.showingProperty())
                .orElse(false)
                .subscribe(isOpen -> {
                    if (isOpen) {
                        ticks.play();
                    } else {
                        ticks.stop();
                    }
                });
        return scene;
    }

    private void addKey(KeyTable.Row row) {
        Label key = new Label(String.join(", ", row.keys()));
        key.setMinWidth(USE_PREF_SIZE);
        Label does = new Label(row.does());
        does.setMinHeight(USE_PREF_SIZE);
        does.getStyleClass().add("v-speaker-muted");
        HBox line = new HBox(key, does);
        line.getStyleClass().add("v-speaker-key");
        keys.getChildren().add(line);
    }

    private void scale() {
        double times = Math.min(getWidth() / WIDTH, getHeight() / HEIGHT);
        setStyle(
                String.format(
                        Locale.ROOT, "-fx-font-size: %.2fpx;", Math.max(1, FONT_SIZE * times)));
    }

    private void show() {
        NextStep after = NextStep.in(model);
        next.setText(
                after.narration().isEmpty() ? say("The end of the lesson.") : after.narration());
        question.setText(after.question().isEmpty() ? "" : say("Question: %s", after.question()));
        String written = model.notesProperty().get();
        notes.setText(written.isEmpty() ? say("This step has no notes.") : written);
        state.setText(
                dark.get()
                        ? say("The screen is dark.")
                        : frozen.get() ? say("The cluster stands still. P lets it go on.") : "");
    }

    private void tick() {
        sinceStart.setText(time.sinceStart());
        timeOfDay.setText(time.timeOfDay());
        picture.update();
    }
}
