package dev.vitrine.ui.panel;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.player.Turn;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.model.LessonModel.Chapter;
import dev.vitrine.ui.model.LessonModel.Check;
import dev.vitrine.ui.model.LessonModel.Phase;
import dev.vitrine.ui.model.LessonModel.Prompt;
import dev.vitrine.ui.model.LessonModel.Question;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableBooleanValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import java.util.List;
import java.util.stream.IntStream;

/// The current lesson: its chapters, the narration, a question before the answer is shown, and the
/// facts.
public final class LessonPanel extends VBox {
    private static final double WIDTH = 290;

    /// Controls the lesson.
    public interface Actions {
        /// Replays the lesson up to a chapter, from 1.
        void goTo(int chapter);

        void continueLesson();

        /// Starts the next lesson after this one.
        void startNext();

        void answer(long answer);

        /// Returns to free play.
        void leave();
    }

    private final LessonModel model;
    private final Actions actions;
    private final Label heading = PanelParts.heading("");
    private final VBox chapters = new VBox(2);
    private final Label watchFor = new Label();
    private final Label narration = new Label();
    private final Label waitsFor = new Label();
    private final QuestionBox question;
    private final VBox checks = new VBox(7);
    private final Button goOn = new Button();
    private final VBox column = new VBox(14);
    private final ScrollPane scroll = new ScrollPane(column);
    private final HBox foot = new HBox(8);
    private final LessonList lessons;
    private final BooleanProperty isShown = new SimpleBooleanProperty(true);

    /// The narration and question that it last scrolled to.
    private List<Object> news = List.of();

    /// @param lessons the list, shown when no lesson runs
    public LessonPanel(LessonModel model, Actions actions, LessonList lessons) {
        this.model = model;
        this.actions = actions;
        this.lessons = lessons;
        this.question = new QuestionBox(actions::answer);
        setId("lesson");
        getStyleClass().addAll(Styles.PANEL, PanelStyles.SEPARATE);
        setMinWidth(WIDTH);
        setPrefWidth(WIDTH);
        setMaxWidth(WIDTH);
        narration.getStyleClass().add(Styles.NARRATION);
        narration.setWrapText(true);
        narration.setId("narration");
        narration.setMinHeight(Region.USE_PREF_SIZE);
        watchFor.getStyleClass().add(Styles.MUTED);
        watchFor.setWrapText(true);
        watchFor.setMinHeight(Region.USE_PREF_SIZE);
        waitsFor.getStyleClass().add(Styles.MUTED);
        waitsFor.setWrapText(true);
        goOn.getStyleClass().add(Styles.PRIMARY);
        goOn.setId("continue");
        goOn.setMaxWidth(Double.MAX_VALUE);
        goOn.setOnAction(event -> actions.continueLesson());
        HBox.setHgrow(goOn, Priority.ALWAYS);
        foot.setAlignment(Pos.CENTER_LEFT);
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.getStyleClass().add(PanelStyles.QUIET);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        VBox.setVgrow(lessons, Priority.ALWAYS);
        watch();
        arrange();
    }

    private void watch() {
        narration.textProperty().bind(model.narrationProperty());
        for (Observable each :
                List.of(
                        isShown,
                        model.languageProperty(),
                        model.phaseProperty(),
                        model.titleProperty(),
                        model.watchForProperty(),
                        model.narrationProperty(),
                        model.explanationProperty(),
                        model.variationProperty(),
                        model.nextProperty(),
                        model.waitsForProperty(),
                        model.promptProperty(),
                        model.turnProperty(),
                        model.missingProperty(),
                        model.questionProperty(),
                        model.chapters(),
                        model.checks())) {
            each.addListener(changed -> arrange());
        }
    }

    /// It follows the lesson only while this is true. Building its rows is slow.
    public void followWhile(ObservableBooleanValue isShown) {
        this.isShown.bind(isShown);
    }

    private void arrange() {
        if (!isShown.get()) {
            return;
        }
        if (model.phaseProperty().get() == Phase.IDLE) {
            heading.setAccessibleText(say("Lessons"));
            getChildren().setAll(heading, lessons);
        } else {
            column.getChildren().clear();
            arrangeLesson();
            getChildren().setAll(heading, scroll);
            if (!model.nextProperty().get().isEmpty()) {
                getChildren().add(next());
            }
            getChildren().add(foot);
            revealNews();
        }
    }

    /// Scrolls to a new narration or question if the panel is too low for all of it. Otherwise the
    /// user's scroll position stays.
    private void revealNews() {
        Question asked = model.questionProperty().get();
        boolean waits = asked != null && asked.waits();
        List<Object> now =
                List.of(model.narrationProperty().get(), model.explanationProperty().get(), waits);
        if (now.equals(news)) {
            return;
        }
        news = now;
        applyCss();
        layout();
        for (String part : List.of("#narration", "#question", "#explanation")) {
            Node node = column.lookup(part);
            if (node != null) {
                PanelParts.reveal(scroll, column, node);
            }
        }
    }

    private void arrangeLesson() {
        heading.setAccessibleText(say("Lesson"));
        Label title = new Label(model.titleProperty().get());
        title.getStyleClass().add(Styles.TITLE);
        title.setWrapText(true);
        column.getChildren().add(title);
        boolean runs = model.phaseProperty().get() == Phase.RUNNING;
        chapters.getChildren().setAll(chapterRows());
        column.getChildren().add(chapters);
        watchFor.setText(model.watchForProperty().get());
        if (!watchFor.getText().isEmpty()) {
            column.getChildren().add(watchFor);
        }
        String why = model.explanationProperty().get();
        narration.getStyleClass().setAll("label", why.isEmpty() ? Styles.NARRATION : Styles.MUTED);
        if (!model.narrationProperty().get().isEmpty()) {
            column.getChildren().add(narration);
        }
        Question asked = model.questionProperty().get();
        if (asked != null) {
            question.show(asked);
            column.getChildren().add(question);
        }
        Turn turn = model.turnProperty().get();
        String act = turn == null ? model.missingProperty().get() : turn.text();
        if (!act.isEmpty()) {
            Label todo = PanelParts.text(act, Styles.STRONG);
            todo.setId("students-turn");
            column.getChildren().add(todo);
        }
        if (!why.isEmpty()) {
            Label explanation = PanelParts.text(why, Styles.NARRATION);
            explanation.setId("explanation");
            column.getChildren().add(explanation);
        }
        if (!model.waitsForProperty().get().isEmpty()) {
            waitsFor.setText(say("Waiting for %s …", model.waitsForProperty().get()));
            column.getChildren().add(waitsFor);
        }
        if (!model.checks().isEmpty()) {
            checks.getChildren().setAll(model.checks().stream().map(this::check).toList());
            column.getChildren().addAll(PanelParts.heading(say("This step checks")), checks);
        }
        String variation = model.variationProperty().get();
        if (!variation.isEmpty()) {
            VBox tryThis =
                    new VBox(
                            PanelParts.heading(say("Try this")),
                            PanelParts.text(variation, PanelStyles.DETAIL_NAME));
            tryThis.setId("try-this");
            tryThis.getStyleClass().add(Styles.BOX);
            column.getChildren().add(tryThis);
        }
        if (runs && model.heldProperty().get() > 0) {
            int held = model.heldProperty().get();
            column.getChildren()
                    .add(PanelParts.text(say("%d {fact|facts} held so far.", held), Styles.MUTED));
        }
        Button leave = new Button(say(runs ? "Leave" : "Return to free play"));
        leave.setId("leave-lesson");
        leave.setOnAction(event -> actions.leave());
        Prompt prompt = model.promptProperty().get();
        goOn.setText(
                say(
                        switch (prompt) {
                            case SHOW -> "Show me";
                            case TURN -> "Do it for me";
                            case REPAIR -> "Do that";
                            case NONE, CONTINUE -> "Continue";
                        }));
        goOn.setDisable(prompt == Prompt.NONE);
        Button again =
                PanelParts.iconButton(
                        PanelIcon.REFRESH, say("Restart the lesson"), () -> actions.goTo(1));
        again.setId("restart-lesson");
        foot.getChildren().setAll(runs ? List.of(goOn, again, leave) : List.of(again, leave));
    }

    private Button next() {
        Button next = PanelParts.button(say("Next: %s", model.nextProperty().get()));
        next.setId("next-lesson");
        next.getStyleClass().add(Styles.PRIMARY);
        next.setMaxWidth(Double.MAX_VALUE);
        next.setTooltip(new Tooltip(next.getText()));
        next.setOnAction(event -> actions.startNext());
        return next;
    }

    private List<Button> chapterRows() {
        List<Chapter> all = List.copyOf(model.chapters());
        return IntStream.range(0, all.size()).mapToObj(i -> chapterRow(i + 1, all.get(i))).toList();
    }

    private Button chapterRow(int number, Chapter chapter) {
        Label mark = new Label();
        mark.getStyleClass().add(PanelStyles.STEP_MARK);
        Button row = PanelParts.row(mark, chapter.title(), () -> actions.goTo(number));
        row.setId("chapter-" + number);
        row.setWrapText(true);
        row.setAccessibleText(say("Chapter %d: %s", number, chapter.title()));
        row.setTooltip(new Tooltip(say("Replay the lesson up to this chapter")));
        switch (chapter.progress()) {
            case DONE -> {
                mark.setGraphic(PanelIcon.TICK.node());
                row.getStyleClass().add(PanelStyles.STEP_DONE);
            }
            case NOW -> {
                mark.setText(Integer.toString(number));
                row.getStyleClass().add(PanelStyles.STEP_NOW);
            }
            case TO_COME -> mark.setText(Integer.toString(number));
        }
        return row;
    }

    private Node check(Check check) {
        Region sign =
                switch (check.verdict()) {
                    case HOLDS, SO_FAR -> PanelIcon.TICK.node();
                    case FAILS -> PanelIcon.CROSS.node();
                    case OPEN -> new Region();
                };
        StackPane mark = new StackPane(sign);
        mark.getStyleClass()
                .addAll(
                        PanelStyles.FACT,
                        switch (check.verdict()) {
                            case HOLDS -> PanelStyles.FACT_HOLDS;
                            case FAILS -> PanelStyles.FACT_FAILS;
                            case OPEN, SO_FAR -> PanelStyles.FACT_OPEN;
                        });
        Label text = PanelParts.text(check.text(), PanelStyles.DETAIL_NAME);
        HBox.setHgrow(text, Priority.ALWAYS);
        HBox row = new HBox(8, mark, text);
        row.setAlignment(Pos.TOP_LEFT);
        String state =
                switch (check.verdict()) {
                    case OPEN -> say("not true yet");
                    case SO_FAR -> say("true for now; the end of the step decides");
                    case HOLDS -> say("holds");
                    case FAILS -> say("does not hold");
                };
        row.setAccessibleText(check.text() + " " + state);
        Tooltip.install(row, new Tooltip(check.found().isEmpty() ? state : check.found()));
        return row;
    }
}
