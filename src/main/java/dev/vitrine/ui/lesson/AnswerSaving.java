package dev.vitrine.ui.lesson;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.PanelText;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.panel.PanelParts;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.List;

/// Lets a student save the answers for the teacher, and says which answers these are. Where several
/// students share a computer, it deletes those of the one before.
final class AnswerSaving extends VBox {
    private static final double GAP = 8;

    private final LessonModel model;
    private final LessonView.Actions actions;
    private final TextField name = new TextField();

    AnswerSaving(LessonModel model, LessonView.Actions actions) {
        super(GAP);
        this.model = model;
        this.actions = actions;
        setMinHeight(Region.USE_PREF_SIZE);
        name.setId("student-name");
        name.setPromptText(model.say(PanelText.YOUR_NAME));
        name.setAccessibleText(model.say(PanelText.YOUR_NAME));
        name.setOnAction(event -> save());
        offerToSave();
    }

    private void save() {
        actions.saveAnswers(name.getText().strip());
    }

    private void offerToSave() {
        List<AnswerSheet.Entry> all = actions.firstAnswers();
        Lesson lesson = model.lessonProperty().get();
        List<AnswerSheet.Entry> here =
                all.stream()
                        .filter(each -> lesson != null && each.lesson().equals(lesson.id()))
                        .toList();
        show(
                model.say(
                        PanelText.FIRST_ANSWERS, right(here), here.size(), right(all), all.size()),
                name,
                button("save-answers", PanelText.SAVE_ANSWERS, this::save),
                button("other-student", PanelText.OTHER_STUDENT, this::offerToDelete));
    }

    private static long right(List<AnswerSheet.Entry> answers) {
        return answers.stream().filter(AnswerSheet.Entry::isRight).count();
    }

    private void offerToDelete() {
        Button cancel = button("keep-answers", PanelText.DELETE_NOTHING, this::offerToSave);
        show(
                model.say(PanelText.DELETES_ANSWERS),
                button("delete-answers", PanelText.DELETE_ALL_ANSWERS, this::startAfresh),
                button("keep-run", PanelText.KEEP_THIS_RUN, this::keepRun),
                cancel);
        cancel.requestFocus();
    }

    private void startAfresh() {
        actions.forgetAnswers(false);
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
        Label says = PanelParts.text(sentence, LessonStyles.HINT);
        says.setId("saved-answers");
        FlowPane row = new FlowPane(GAP, GAP, controls);
        row.setAlignment(Pos.CENTER_LEFT);
        getChildren().setAll(says, row);
        if (hadFocus) {
            // Otherwise some other button would get it, and Space would press that.
            getParent().requestFocus();
        }
    }

    private Button button(String id, PanelText text, Runnable action) {
        Button button = new Button(model.say(text));
        button.setId(id);
        button.setOnAction(event -> action.run());
        return button;
    }
}
