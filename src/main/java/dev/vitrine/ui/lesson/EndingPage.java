package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Ending;
import dev.vitrine.presenter.Ending.Missed;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.panel.PanelParts;

import javafx.beans.Observable;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The end of a lesson. The end of a talk has no link to another lesson or to an exercise.
///
/// ```text
/// That was “…”. You predicted 3 of 5.
/// what you have learnt, new words          the questions that went wrong, what to try
/// ‹ Back   Show that again                         Hand in…   Start again   Next
/// ```
final class EndingPage extends VBox {
    private static final double GAP = 10;
    private static final double COLUMN_GAP = 40;
    private static final double LEFT_PERCENT = 57;
    private static final double TEXT_HEIGHT_MIN = 60;

    /// Space is ignored for this long after the page appears, because the press was meant for the
    /// previous step.
    private static final Duration TOO_SOON = Duration.ofMillis(500);

    private final LessonModel model;
    private final GlossaryPanel glossary;
    private final LessonView.Actions actions;
    private final boolean isInSidebar;
    private final ReviewControls review;
    private final VBox text = new VBox(GAP);
    private final Label keyHint = new Label();
    private boolean isStacked;
    private long shownAtNanos;

    /// Starts the next lesson.
    final Button next = PanelParts.button("");

    /// @param glossary opens at the new terms
    /// @param isInSidebar whether the page is in the [LessonSidebar], which then provides the
    ///   scrolling and the buttons
    EndingPage(
            LessonModel model,
            GlossaryPanel glossary,
            LessonView.Actions actions,
            boolean isInSidebar) {
        super(GAP);
        this.model = model;
        this.glossary = glossary;
        this.actions = actions;
        this.isInSidebar = isInSidebar;
        isStacked = isInSidebar;
        review = new ReviewControls(model, actions, this);
        review.showSlider(false);
        keyHint.getStyleClass().add(LessonStyles.KEY_HINT);
        next.setId("start-next");
        next.setWrapText(true);
        next.setGraphic(keyHint);
        next.setContentDisplay(ContentDisplay.RIGHT);
        next.setGraphicTextGap(GAP);
        next.getStyleClass().add(LessonStyles.MAIN);
        next.setOnAction(event -> actions.startNext());
        setId("ending");
        setFocusTraversable(true);
        setAccessibleRole(AccessibleRole.TEXT);
        getStyleClass().addAll(LessonStyles.STRIP, LessonStyles.ENDING);
        sceneProperty().subscribe(() -> shownAtNanos = System.nanoTime());
        for (Observable each :
                List.of(
                        model.languageProperty(),
                        model.phaseProperty(),
                        model.endingProperty(),
                        model.trial().offerProperty(),
                        model.nextProperty(),
                        model.narrationProperty(),
                        model.auto().stateProperty(),
                        model.lectureProperty())) {
            each.addListener(changed -> arrange());
        }
        arrange();
    }

    /// @param isNarrow whether there is room for only one column
    void stack(boolean isNarrow) {
        isStacked = isNarrow;
        arrange();
    }

    /// Handles Space: starts the next lesson, unless the page has only just appeared.
    void press() {
        if (next.isVisible() && System.nanoTime() - shownAtNanos > TOO_SOON.toNanos()) {
            next.fire();
        }
    }

    private void arrange() {
        Ending ending = model.endingProperty().get();
        ToggleButton handIn = new ToggleButton(say("Hand in…"));
        handIn.setId("hand-in-at-end");
        handIn.setMinWidth(USE_PREF_SIZE);
        PanelParts.show(
                handIn, ending != null && ending.asked() > 0 && !model.lectureProperty().get());
        text.getChildren().clear();
        if (model.phaseProperty().get() == Phase.FAILED) {
            setAccessibleText(model.narrationProperty().get());
            text.getChildren()
                    .add(PanelParts.text(model.narrationProperty().get(), LessonStyles.SENTENCE));
        } else if (ending != null) {
            fill(ending, handIn);
        }
        next.setText(say("Next: %s", model.nextProperty().get()));
        keyHint.setText(Command.GO_ON.keyText());
        next.setVisible(!model.nextProperty().get().isEmpty());
        getChildren()
                .setAll(isInSidebar ? List.of(text, handIn) : List.of(scrolled(), buttons(handIn)));
    }

    private void fill(Ending ending, ToggleButton handIn) {
        Lesson lesson = model.lessonProperty().get();
        List<String> learnt = lesson == null ? List.of() : lesson.learnt();
        String score =
                ending.asked() == 0 || model.lectureProperty().get()
                        ? ""
                        : " " + say("You predicted %d of %d.", ending.right(), ending.asked());
        String end = say("That was “%s”.", model.titleProperty().get()) + score;
        setAccessibleText((end + " " + String.join(" ", learnt)).strip());
        Node columns =
                columns(
                        knowledge(learnt, ending.terms()),
                        model.auto().isPlaying() ? new VBox() : toDo(ending));
        StackPane body = new StackPane(columns);
        handIn.selectedProperty()
                .subscribe((was, isOpen) -> {
                    body.getChildren()
                            .setAll(
                                    isOpen
                                            ? List.of(
                                                    columns,
                                                    AnswerSaving.afterLesson(model, actions))
                                            : List.of(columns));
                    // The hidden columns keep their height, so that the picture does not move.
                    // Stacked columns do not, because they would be far too high.
                    columns.setVisible(!isOpen);
                    columns.setManaged(!isOpen || !isStacked);
                });
        text.getChildren().addAll(PanelParts.text(end, LessonStyles.SENTENCE), body);
    }

    private VBox knowledge(List<String> learnt, List<String> terms) {
        VBox column = new VBox(GAP);
        if (!learnt.isEmpty()) {
            column.getChildren().add(new LearntList(learnt));
        }
        if (!terms.isEmpty()) {
            column.getChildren()
                    .add(
                            glossary.list(
                                    say("New words: %s.", String.join(", ", terms)),
                                    LessonStyles.HINT,
                                    "new-words"));
        }
        return column;
    }

    private VBox toDo(Ending ending) {
        VBox column = new VBox(GAP);
        int playedByAuto = model.auto().playedStepsProperty().get();
        if (playedByAuto > 0 && !model.lectureProperty().get()) {
            Label leftOut =
                    PanelParts.text(
                            say(
                                    "Auto has played %s {step|steps}. Only your own steps and"
                                            + " answers are stored.",
                                    playedByAuto),
                            LessonStyles.TRY_HEADING);
            leftOut.setId("played-by-auto");
            column.getChildren().add(leftOut);
        }
        if (!ending.missed().isEmpty()) {
            column.getChildren()
                    .add(
                            new MissedQuestions(
                                    ending.missed().stream().map(this::unlinkInTalk).toList(),
                                    model.lectureProperty().get(),
                                    actions));
        }
        // In the lesson view, omit the variation that already had a page of its own.
        List<String> variations =
                ending.variations().stream()
                        .filter(each ->
                                isInSidebar
                                        || !each.equals(model.trial().offerProperty().get().text()))
                        .toList();
        if (!variations.isEmpty()) {
            column.getChildren().add(PanelParts.text(say("Try this"), LessonStyles.TRY_HEADING));
            variations.forEach(
                    each -> column.getChildren().add(PanelParts.text(each, LessonStyles.HINT)));
        }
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
        if (lesson != null && !model.isTalk() && !lesson.wording().practice().isEmpty()) {
            actions.find(lesson.wording().practice())
                    .ifPresent(exercise -> column.getChildren().add(practice(exercise)));
        }
        return column;
    }

    private Missed unlinkInTalk(Missed missed) {
        return model.isTalk()
                ? new Missed(missed.question(), missed.given(), missed.right(), "")
                : missed;
    }

    private Hyperlink practice(Catalogue.Entry exercise) {
        Hyperlink link =
                new Hyperlink(say("Write it yourself: the exercise “%s”", exercise.title()));
        link.setId("practice-at-end");
        link.setWrapText(true);
        link.getStyleClass().add(LessonStyles.HINT);
        link.setOnAction(event -> actions.start(exercise.file()));
        return link;
    }

    private Node columns(VBox left, VBox right) {
        Node[] filled =
                Stream.of(left, right)
                        .filter(each -> !each.getChildren().isEmpty())
                        .toArray(Node[]::new);
        if (isStacked || filled.length < 2) {
            return new VBox(GAP, filled);
        }
        GridPane both = new GridPane();
        both.setHgap(COLUMN_GAP);
        for (double percent : List.of(LEFT_PERCENT, 100 - LEFT_PERCENT)) {
            ColumnConstraints column = new ColumnConstraints();
            column.setPercentWidth(percent);
            both.getColumnConstraints().add(column);
        }
        both.addRow(0, filled);
        return both;
    }

    /// Wraps the text in a scroll pane, which scrolls only if the window is too small.
    private ScrollPane scrolled() {
        ScrollPane scroll =
                new ScrollPane(text) {
                    @Override
                    public Orientation getContentBias() {
                        return Orientation.HORIZONTAL;
                    }

                    @Override
                    protected double computePrefHeight(double width) {
                        double inner =
                                width < 0
                                        ? width
                                        : width - snappedLeftInset() - snappedRightInset();
                        return Math.ceil(text.prefHeight(inner))
                                + snappedTopInset()
                                + snappedBottomInset();
                    }
                };
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.getStyleClass().add("v-quiet");
        scroll.setMinHeight(TEXT_HEIGHT_MIN);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        return scroll;
    }

    private Pane buttons(ToggleButton handIn) {
        Diagnosis diagnosis = model.diagnosis().played();
        Button again = new Button(diagnosis == null ? say("Start again") : say("Next case"));
        again.setId("start-again");
        again.setMinWidth(USE_PREF_SIZE);
        PanelParts.show(
                again, diagnosis != null || !model.isTalk() || !model.lectureProperty().get());
        again.setOnAction(event -> {
            model.forgetVotes();
            if (diagnosis == null) {
                actions.goTo(1, 1);
            } else {
                actions.chooseCase(diagnosis.nextNumber());
            }
        });
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        Pane row =
                isStacked
                        ? new FlowPane(GAP, GAP, review, handIn, again)
                        : new HBox(review, gap, handIn, again);
        row.getStyleClass().add(LessonStyles.REVIEW);
        row.setMinHeight(USE_PREF_SIZE);
        row.setVisible(!model.auto().isPlaying());
        if (next.isVisible()) {
            row.getChildren().add(next);
        }
        return row;
    }
}
