package dev.vitrine.ui.lesson;

import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.panel.PanelParts;

import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// Covers the lesson view with the title of the lesson, because a lecture has no header.
final class TitlePage extends VBox {
    TitlePage(LessonModel model) {
        setId("title-page");
        getStyleClass().add(LessonStyles.TITLE_PAGE);
        Label title = PanelParts.text("", LessonStyles.LESSON_TITLE);
        title.setId("title-page-name");
        title.textProperty().bind(model.titleProperty());
        Label subtitle = PanelParts.text("", LessonStyles.SENTENCE);
        model.lessonProperty()
                .subscribe(lesson -> subtitle.setText(lesson == null ? "" : lesson.subtitle()));
        getChildren().addAll(title, subtitle);
        setManaged(false);
        setViewOrder(-1);
        setVisible(false);
        setOnMouseClicked(event -> setVisible(false));
    }
}
