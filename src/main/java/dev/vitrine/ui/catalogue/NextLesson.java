package dev.vitrine.ui.catalogue;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.Styles;

import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// The block at the top of the course page: the next lesson to do, the user's progress, and the
/// button that plays the lesson.
final class NextLesson extends HBox {
    private final Consumer<Path> goOn;
    private final Label heading = PanelParts.heading("");
    private final Label title = PanelParts.text("", "v-next-title");
    private final Label summary = PanelParts.text("", "v-next-summary");
    private final Label progress = PanelParts.label("", Styles.MUTED);
    private final VBox texts = new VBox(4, heading, title, summary, progress);
    private final Button play = new Button();

    NextLesson(Consumer<Path> goOn) {
        this.goOn = goOn;
        setId("course-next");
        title.setId("course-next-title");
        progress.setId("course-progress");
        play.setId("course-go-on");
        play.getStyleClass().add(Styles.PRIMARY);
        play.setMinWidth(USE_PREF_SIZE);
        setHgrow(texts, Priority.ALWAYS);
        getChildren().add(texts);
    }

    void show(Catalogue all) {
        progress.setText(say("%d of %d done", Catalogue.done(all.entries()), all.size()));
        Entry lesson = all.next().orElse(null);
        PanelParts.show(heading, lesson != null);
        PanelParts.show(summary, lesson != null && !lesson.summary().isEmpty());
        if (lesson == null) {
            title.setText(say("Choose a lesson"));
            getChildren().retainAll(List.of(texts));
            return;
        }
        boolean isNewUser = all.entries().stream().noneMatch(each -> each.progress().isBegun());
        heading.setAccessibleText(isNewUser ? say("Begin here") : say("Go on here"));
        title.setText(lesson.title());
        summary.setText(lesson.summary());
        play.setText(
                lesson.progress().isBegun() ? say("Continue the lesson") : say("Start the lesson"));
        play.setAccessibleText(play.getText() + ": " + lesson.title());
        play.setAccessibleHelp(lesson.summary());
        play.setOnAction(_ -> goOn.accept(lesson.file()));
        if (play.getParent() == null) {
            getChildren().add(play);
        }
    }
}
