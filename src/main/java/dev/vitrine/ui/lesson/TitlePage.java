package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.TitlePages;
import dev.vitrine.presenter.TitlePages.Page;
import dev.vitrine.ui.panel.PanelParts;

import javafx.beans.Observable;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

import java.util.List;

/// Covers the lesson view with a title, because a lecture has no header. [TitlePages] decides which
/// page is shown.
final class TitlePage extends VBox {
    private final LessonModel model;
    private final Label title = PanelParts.text("", LessonStyles.LESSON_TITLE);
    private final Label below = PanelParts.text("", LessonStyles.SENTENCE);

    TitlePage(LessonModel model) {
        this.model = model;
        setId("title-page");
        getStyleClass().add(LessonStyles.TITLE_PAGE);
        title.setId("title-page-name");
        below.setId("title-page-subtitle");
        getChildren().addAll(title, below);
        setManaged(false);
        setViewOrder(-1);
        setOnMouseClicked(_ -> model.titles().goOn());
        for (Observable each :
                List.of(
                        model.titles().pageProperty(),
                        model.titleProperty(),
                        model.lessonProperty(),
                        model.chapterProperty())) {
            each.addListener(_ -> arrange());
        }
        arrange();
    }

    private void arrange() {
        TitlePages titles = model.titles();
        Page page = titles.pageProperty().get();
        String lesson = model.titleProperty().get();
        String chapter = titles.titleOf(titles.chapter());
        String subtitle = subtitle();
        title.setText(
                switch (page) {
                    case NONE, LESSON -> lesson;
                    case CHAPTER -> chapter;
                    case END -> say("Thank you");
                });
        below.setText(page == Page.LESSON ? subtitle : lesson);
        setVisible(titles.isShown());
    }

    /// A talk has its text at once. Another lesson has it when its cluster runs.
    private String subtitle() {
        Lesson played = model.lessonProperty().get();
        Lesson lesson = played == null ? model.talkProperty().get() : played;
        if (lesson == null) {
            return "";
        }
        return lesson.subtitle().isEmpty() ? lesson.summary() : lesson.subtitle();
    }
}
