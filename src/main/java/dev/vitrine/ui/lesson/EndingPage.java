package dev.vitrine.ui.lesson;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.model.Catalogue.Entry;
import dev.vitrine.ui.model.Ending;
import dev.vitrine.ui.model.Ending.Missed;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.model.LessonModel.Phase;
import dev.vitrine.ui.panel.PanelParts;

import javafx.beans.Observable;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.HashSet;
import java.util.List;

/// The end of a lesson: what the student predicted, the new terms, the wrong answers once more,
/// what to try, and the next lesson.
final class EndingPage extends VBox {
    private final LessonModel model;
    private final GlossaryPanel glossary;
    private final LessonView.Actions actions;
    private final boolean isNarrow;

    private final ReviewControls review;

    /// Starts the next lesson.
    final Button next = PanelParts.button("");

    /// @param glossary opens at the new terms
    /// @param isNarrow whether it is in the [LessonSidebar], which scrolls it and has the buttons
    EndingPage(
            LessonModel model,
            GlossaryPanel glossary,
            LessonView.Actions actions,
            boolean isNarrow) {
        super(12);
        this.model = model;
        this.glossary = glossary;
        this.actions = actions;
        this.isNarrow = isNarrow;
        review = new ReviewControls(model, actions, this);
        next.setId("start-next");
        next.setWrapText(true);
        next.getStyleClass().add(LessonStyles.MAIN);
        next.setOnAction(event -> actions.startNext());
        setId("ending");
        setFocusTraversable(true);
        setAccessibleRole(AccessibleRole.TEXT);
        getStyleClass().add(LessonStyles.STRIP);
        for (Observable each :
                List.of(
                        model.languageProperty(),
                        model.phaseProperty(),
                        model.endingProperty(),
                        model.trial().offerProperty(),
                        model.nextProperty(),
                        model.narrationProperty(),
                        model.lectureProperty())) {
            each.addListener(changed -> arrange());
        }
        arrange();
    }

    private void arrange() {
        Ending ending = model.endingProperty().get();
        Phase phase = model.phaseProperty().get();
        VBox column = new VBox(10);
        if (phase == Phase.FAILED) {
            setAccessibleText(model.narrationProperty().get());
            column.getChildren()
                    .add(PanelParts.text(model.narrationProperty().get(), LessonStyles.SENTENCE));
        } else if (ending != null) {
            fill(column, ending);
            offerMeasuring(column);
        }
        next.setText(say("Next: %s", model.nextProperty().get()));
        next.setVisible(!model.nextProperty().get().isEmpty());
        getChildren().setAll(isNarrow ? List.of(column) : List.of(scrolled(column), buttons()));
        if (ending != null && ending.asked() > 0 && !model.lectureProperty().get()) {
            getChildren().add(1, AnswerSaving.afterLesson(model, actions));
        }
    }

    private void offerMeasuring(VBox column) {
        Lesson lesson = model.lessonProperty().get();
        if (lesson != null
                && !lesson.measures().isEmpty()
                && lesson.diagnosis() == null
                && !model.lectureProperty().get()) {
            Hyperlink measure = new Hyperlink(say("Vary a setting and measure…"));
            measure.setId("measure-at-end");
            measure.setWrapText(true);
            measure.getStyleClass().add(LessonStyles.HINT);
            measure.setOnAction(event -> actions.measure());
            column.getChildren().add(measure);
        }
    }

    private static ScrollPane scrolled(VBox column) {
        ScrollPane scroll = new ScrollPane(column);
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.getStyleClass().add("v-quiet");
        scroll.setMinHeight(60);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        return scroll;
    }

    private void fill(VBox column, Ending ending) {
        String end = say("That was “%s”.", model.titleProperty().get());
        String predicted =
                ending.asked() == 0
                        ? ""
                        : " " + say("You predicted %d of %d.", ending.right(), ending.asked());
        setAccessibleText(end + predicted);
        column.getChildren().add(PanelParts.text(end + predicted, LessonStyles.SENTENCE));
        if (!ending.terms().isEmpty()) {
            String words = say("New words: %s.", String.join(", ", ending.terms()));
            column.getChildren()
                    .add(glossary.text(words, LessonStyles.HINT, "new-words", new HashSet<>()));
        }
        if (!ending.missed().isEmpty()) {
            column.getChildren().add(PanelParts.text(say("Once more"), LessonStyles.QUESTION));
            for (Missed missed : ending.missed()) {
                VBox row =
                        new VBox(
                                2,
                                PanelParts.text(missed.question(), LessonStyles.ONCE_MORE),
                                PanelParts.text(answers(missed), LessonStyles.HINT));
                actions.find(missed.lesson()).map(this::repeat).ifPresent(row.getChildren()::add);
                column.getChildren().add(row);
            }
        }
        if (!ending.variations().isEmpty()) {
            column.getChildren().add(PanelParts.text(say("Try this"), LessonStyles.QUESTION));
            for (String variation : ending.variations()) {
                column.getChildren().add(PanelParts.text(variation, LessonStyles.HINT));
            }
            if (model.trial().hasControls() && !isNarrow) {
                Hyperlink again = new Hyperlink(say("Try it now"));
                again.setId("back-to-trial");
                again.getStyleClass().add(LessonStyles.HINT);
                again.setOnAction(event -> model.trial().openProperty().set(true));
                column.getChildren().add(again);
            }
        }
    }

    private Hyperlink repeat(Entry lesson) {
        Hyperlink link = new Hyperlink(say("Repeat “%s”", lesson.title()));
        link.getStyleClass().add(LessonStyles.HINT);
        link.setOnAction(event -> actions.start(lesson.file()));
        return link;
    }

    /// `You said: 5. The right answer: 9.`
    private String answers(Missed missed) {
        String right = sentence(say("The right answer: %s", missed.right()));
        return missed.given().isEmpty()
                ? right
                : sentence(say("You said: %s", missed.given())) + " " + right;
    }

    private static String sentence(String words) {
        return words.matches("(?s).*[.!?]") ? words : words + ".";
    }

    private HBox buttons() {
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        Diagnosis diagnosis = model.diagnosis().played();
        Button again = new Button(diagnosis == null ? say("Start again") : say("Next case"));
        again.setId("start-again");
        again.setMinWidth(USE_PREF_SIZE);
        again.setOnAction(event -> {
            model.forgetVotes();
            if (diagnosis == null) {
                actions.goTo(1, 1);
            } else {
                actions.chooseCase(diagnosis.nextNumber());
            }
        });
        HBox row = new HBox(12, review, gap, again);
        row.setMinHeight(USE_PREF_SIZE);
        row.setAlignment(Pos.CENTER_RIGHT);
        if (next.isVisible()) {
            row.getChildren().add(next);
        }
        return row;
    }
}
