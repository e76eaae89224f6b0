package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.presenter.Ending;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.panel.PanelParts;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The form in which a student saves the answers for the teacher. It says which answers the file
/// contains. On a shared computer, it can delete the previous student's answers.
public final class AnswerSaving extends VBox {
    private static final double GAP = 8;

    /// Null on the page of the course.
    private final @Nullable LessonModel model;

    private final LessonView.Actions actions;
    private final TextField name = new TextField();
    private final Label says = PanelParts.text("", LessonStyles.HINT);

    private AnswerSaving(@Nullable LessonModel model, LessonView.Actions actions) {
        super(GAP);
        this.model = model;
        this.actions = actions;
        setMinHeight(Region.USE_PREF_SIZE);
        says.setId("saved-answers");
        name.setId("student-name");
        name.setPromptText(say("Your name"));
        name.setAccessibleText(say("Your name"));
        name.setOnAction(event -> save());
        offerToSave();
        // The student types at once, and a space must not press the focused button.
        sceneProperty().subscribe(() -> name.requestFocus());
    }

    /// For the last page of a lesson.
    static AnswerSaving afterLesson(LessonModel model, LessonView.Actions actions) {
        return new AnswerSaving(model, actions);
    }

    /// For the page of the course.
    public static AnswerSaving ofCourse(LessonView.Actions actions) {
        return new AnswerSaving(null, actions);
    }

    private void save() {
        String typed = name.getText().strip();
        if (typed.isEmpty()) {
            offerToSave(say("Type your name first. Your teacher needs it."));
            name.requestFocus();
        } else {
            says.setText(contents());
            actions.saveAnswers(typed);
        }
    }

    private void offerToSave() {
        offerToSave(contents());
    }

    private void offerToSave(String sentence) {
        show(
                sentence,
                name,
                button("save-answers", english("Save my answers…"), this::save),
                button("other-student", english("Next student…"), this::offerToDelete));
    }

    /// Returns a sentence that describes the contents of the file.
    private String contents() {
        if (model == null) {
            AnswerSheet sheet = actions.sheet();
            return say(
                    "One file for your teacher has all your work. Right at the first try: %d of %d."
                            + " Solved challenges: %d. Passed tests of exercises: %d.",
                    sheet.right(),
                    sheet.answers().stream().filter(AnswerSheet.Entry::isJudged).count(),
                    sheet.challenges().size(),
                    sheet.exercises().stream().mapToInt(AnswerSheet.Tests::passed).sum());
        }
        List<AnswerSheet.Entry> all = actions.firstAnswers();
        Lesson lesson = model.lessonProperty().get();
        List<AnswerSheet.Entry> here =
                all.stream()
                        .filter(each -> lesson != null && each.lesson().equals(lesson.id()))
                        .toList();
        // The page shows only this attempt's score, so mention it if the file has other answers.
        Ending ending = model.endingProperty().get();
        boolean isThisAttempt =
                ending != null && ending.asked() == here.size() && ending.right() == right(here);
        return isThisAttempt || here.isEmpty()
                ? say(
                        "The file has your first answer to each question. Answers in it: %s",
                        all.size())
                : say(
                        "The file has your first answer to each question, so some for this lesson"
                                + " are from an earlier attempt. Answers in it: %s",
                        all.size());
    }

    private static long right(List<AnswerSheet.Entry> answers) {
        return answers.stream().filter(AnswerSheet.Entry::isRight).count();
    }

    private void offerToDelete() {
        Button cancel = button("keep-answers", english("Delete nothing"), this::offerToSave);
        List<Node> buttons = new ArrayList<>();
        buttons.add(
                button("delete-answers", english("Delete all and start again"), this::startAfresh));
        if (model != null) {
            buttons.add(
                    button(
                            "keep-run",
                            english("Keep only the answers of this run"),
                            this::keepRun));
        }
        buttons.add(cancel);
        show(
                say(
                        actions.isWorkSaved()
                                ? "Delete all answers, solutions and progress from this computer?"
                                        + " Saved files stay."
                                : "Delete all answers, solutions and progress from this computer?"
                                        + " Some of this work is not saved in a file."),
                buttons.toArray(Node[]::new));
        cancel.requestFocus();
    }

    private void startAfresh() {
        actions.forgetAnswers(false);
        name.clear();
        offerToSave();
        actions.goTo(1, 1);
    }

    private void keepRun() {
        actions.forgetAnswers(true);
        name.clear();
        offerToSave();
    }

    private void show(String sentence, Node... controls) {
        boolean hadFocus = isFocusWithin();
        says.setText(sentence);
        FlowPane row = new FlowPane(GAP, GAP, controls);
        row.setAlignment(Pos.CENTER_LEFT);
        getChildren().setAll(says, row);
        if (hadFocus) {
            // Otherwise another button would get the focus, and Space would press it.
            getParent().requestFocus();
        }
    }

    private Button button(String id, String text, Runnable action) {
        Button button = new Button(say(text));
        button.setId(id);
        button.setOnAction(event -> action.run());
        return button;
    }
}
