package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.theme.PanelIcon;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.Observable;
import javafx.beans.value.ObservableBooleanValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.List;

/// The left side of the layout with all panels: the parts of the lesson view in a narrow column.
public final class LessonSidebar extends VBox {
    private static final double WIDTH = 290;

    private final LessonModel model;
    private final ObservableBooleanValue isShown;
    private final Label heading = PanelParts.heading("");
    private final Label title = PanelParts.text("", Styles.TITLE);
    private final Label chapter = PanelParts.text("", Styles.STRONG);
    private final Label watchFor = PanelParts.text("", Styles.MUTED);
    private final LessonStrip strip;
    private final Region endOfText = new Region();
    private final EndingPage ending;
    private final ChecksBox checks;
    private final VBox column = new VBox(10);
    private final ScrollPane scroll = new ScrollPane(column);
    private final Button restart;
    private final Button leave = new Button();
    private final HBox foot = new HBox(8);

    /// @param onLeave returns to free play
    /// @param isShown whether the layout with all panels is shown
    public LessonSidebar(
            LessonModel model,
            LessonView.Actions actions,
            Runnable onLeave,
            GlossaryPanel glossary,
            ObservableBooleanValue isShown) {
        this.model = model;
        this.isShown = isShown;
        strip = new LessonStrip(model, glossary, actions, true);
        ending = new EndingPage(model, glossary, actions, true);
        checks = new ChecksBox(model);
        setId("lesson");
        chapter.getStyleClass().add(LessonStyles.STEP_POSITION);
        getStyleClass().addAll(Styles.PANEL, PanelStyles.SEPARATE, LessonStyles.SIDEBAR);
        setMinWidth(WIDTH);
        setPrefWidth(WIDTH);
        setMaxWidth(WIDTH);
        restart =
                PanelParts.iconButton(
                        PanelIcon.REFRESH, english("Restart the lesson"), () -> actions.goTo(1, 1));
        restart.setId("restart-lesson");
        leave.setId("leave-lesson");
        leave.setMinWidth(USE_PREF_SIZE);
        leave.setOnAction(event -> onLeave.run());
        // The buttons stay in sight when the text scrolls.
        foot.getChildren().addAll(strip.main, restart, leave);
        foot.setAlignment(Pos.CENTER_LEFT);
        HBox.setHgrow(strip.main, Priority.ALWAYS);
        column.getChildren()
                .addAll(
                        title,
                        new StepBars(model, actions),
                        chapter,
                        watchFor,
                        strip,
                        endOfText,
                        ending,
                        checks);
        for (Node part : List.of(chapter, watchFor, ending, checks, strip.main, ending.next)) {
            part.managedProperty().bind(part.visibleProperty());
        }
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.getStyleClass().add(PanelStyles.QUIET);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        for (Observable each :
                List.of(
                        isShown,
                        model.languageProperty(),
                        model.phaseProperty(),
                        model.titleProperty(),
                        model.lessonProperty(),
                        model.welcomeProperty(),
                        model.chapterProperty(),
                        model.checks())) {
            each.addListener(changed -> arrange());
        }
        strip.accessibleTextProperty().subscribe(text -> revealText());
        arrange();
    }

    private void arrange() {
        restart.getTooltip().setText(restart.getAccessibleText());
        Phase phase = model.phaseProperty().get();
        Lesson lesson = model.lessonProperty().get();
        heading.setAccessibleText(say("Lesson"));
        title.setText(model.titleProperty().get());
        int number = model.chapterProperty().get();
        chapter.setVisible(model.welcomeProperty().get() == null && number > 0);
        chapter.setText(
                number > 0
                        ? say("Chapter %d: %s", number, model.chapters().get(number - 1).title())
                        : "");
        watchFor.setText(lesson == null ? "" : lesson.watchFor());
        watchFor.setVisible(!watchFor.getText().isEmpty());
        ending.setVisible(phase == Phase.FINISHED);
        checks.setVisible(!model.checks().isEmpty());
        leave.setText(phase == Phase.RUNNING ? say("Leave") : say("Return to free play"));
        // Add the parts only while they are shown, because styling and laying them out is slow.
        List<Node> parts =
                phase != Phase.IDLE && isShown.get()
                        ? List.of(heading, scroll, ending.next, foot)
                        : List.of();
        if (!getChildren().equals(parts)) {
            getChildren().setAll(parts);
            revealText();
        }
    }

    /// Scrolls to the beginning of a new text, or to the answers of a question that waits.
    private void revealText() {
        if (scroll.getScene() != null) {
            applyCss();
            layout();
            ShownQuestion asked = model.questionProperty().get();
            PanelParts.reveal(scroll, column, asked != null && asked.waits() ? endOfText : strip);
        }
    }

    /// Gives the n-th answer, from 1. If the answer is a number, moves the focus to its field.
    public void answer(int place) {
        strip.select(place);
    }
}
