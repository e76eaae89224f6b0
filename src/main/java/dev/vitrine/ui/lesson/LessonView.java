package dev.vitrine.ui.lesson;

import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.CodeExample;
import dev.vitrine.lesson.Control;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.playback.PhaseList;
import dev.vitrine.picture.playback.Sentence;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.ui.console.StageLight;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.panel.OfferSource;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PhaseRow;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.binding.DoubleBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The layout of the window during a lesson: the stage, and one strip below it.
///
/// ```text
///                    the stage
/// sentence, question
/// ‹ Back   answers, or Show that again ───●                the button
/// ```
public final class LessonView extends BorderPane {
    /// Below this width the window has its narrow arrangement.
    public static final double WIDE_FROM = 960;

    /// The minimum height of the middle area, in pixels, for showing both the stage and a second
    /// picture.
    private static final double HEIGHT_FOR_BOTH = 420;

    private static final double STAGE_SHARE = 0.5;
    private static final double CHECKS_GAP = 14;

    private static final double STRIP_SHARE = 0.26;

    /// The strip's share of the height in a narrow window.
    private static final double NARROW_SHARE = 0.31;

    static final double ENDING_SHARE = 0.5;
    private static final double CODE_SHARE = 0.62;
    static final double CHALLENGE_SHARE = 0.335;
    private static final double DIAGNOSIS_SHARE = 0.38;

    /// The smallest font size of a drawing.
    private static final double SMALLEST_DRAWN =
            Stream.of(TextStyle.values()).mapToDouble(TextStyle::size).min().orElse(1);

    /// Rates how much detail the stage shows at a given size. A higher number means more detail.
    public interface Room {
        int detail(double width, double height);
    }

    /// Callbacks for the controls around the stage.
    public interface Actions {
        /// Runs the action of the main button.
        void press();

        /// Plays the lesson again up to a step.
        void goTo(int chapter, int step);

        /// Goes one step back.
        void goBack();

        /// Replays the shown step.
        void showAgain();

        /// Shows a moment of the current step.
        ///
        /// @param share the position in the step: 0 is its beginning, 1 its result
        void showMoment(double share);

        /// Runs a control of the finished lesson.
        void tryOut(Control control);

        /// The addresses of the lesson's brokers, with commas; empty without a live cluster.
        String brokers();

        /// Puts a whole program on the clipboard, with the address of the lesson's cluster.
        void copy(CodeExample example);

        /// Saves a whole program in a folder that the student chooses.
        void save(CodeExample example);

        void startNext();

        /// Saves the student's predictions of all lessons, for the teacher.
        ///
        /// @param name the name that the student typed; not empty
        void saveAnswers(String name);

        /// The first answer to each question, which [#saveAnswers] saves.
        List<AnswerSheet.Entry> firstAnswers();

        /// The whole answer sheet that [#saveAnswers] saves.
        AnswerSheet sheet();

        /// Whether the last saved file contains all of the student's work.
        boolean isWorkSaved();

        /// Deletes the answers and the progress, so that another student can begin.
        ///
        /// @param keepsRun whether to keep the answers given since the lesson last started
        void forgetAnswers(boolean keepsRun);

        /// The lesson with this id, if the course has it.
        Optional<Entry> find(String id);

        void start(Path lesson);

        /// Shows the causes of the episode or the news that is shown.
        void explainCause();

        /// Opens the messages of the episode that is shown.
        void showMessages();

        /// Starts the diagnosis again, in the case with this number.
        void chooseCase(int number);

        /// Shows the causes of the state of the subject that the step has selected.
        void showWhy();

        /// Opens the sheet that varies a setting of the lesson.
        void measure();

        /// Shows the same cluster with all panels.
        void explore();

        /// Changes a setting of a challenge.
        void change(ChangeableSetting setting, String value);

        /// Runs the test of a challenge.
        void runTest();

        /// Tests a challenge again, with the settings that the student has chosen since.
        void tryAgain();

        /// Opens the ledger, which shows what became of each record.
        void showRecords();

        /// Saves the run as a file.
        void saveRun();

        /// The source of the moves of a puzzle.
        OfferSource offers();

        /// Takes the last move back.
        void undo();

        /// Starts the second half of a puzzle.
        void prevent();

        /// The colour for a text that refers to this subject on the stage.
        Colour colourOf(Subject thing);
    }

    private final LessonModel model;
    private final Actions actions;
    private final BooleanProperty showsChecks = new SimpleBooleanProperty();
    private final DoubleProperty barsHeight = new SimpleDoubleProperty();

    /// The height of the window, of which the strips take a share.
    private final DoubleBinding whole = heightProperty().add(barsHeight);

    private final GlossaryPanel glossary;
    private final LessonStrip strip;
    private final TrialStrip trial;
    private final CodeStrip code;
    private final EndingPage ending;
    private final TitlePage title;
    private final ChallengeStrip challenge;
    private final PuzzleStrip puzzle;
    private final AutoStatus autoStatus;
    private final ScaledDrawing stage;
    private final PhaseRow phases;
    private final DrawingView picture = new DrawingView(new StageLayout());
    private final ScaledDrawing scaledPicture = new ScaledDrawing(picture);
    private final VBox pictures = new VBox();
    private final BorderPane inPlaceOfStage = new BorderPane();
    private final BooleanBinding narrow =
            widthProperty().greaterThan(0).and(widthProperty().lessThan(WIDE_FROM));
    private boolean hasPicture;
    private boolean isAlone;

    /// @param stage draws the cluster for the lesson
    /// @param phases the row of an episode's phases, shown above the sentence of a strip
    /// @param glossary opens beside the stage
    /// @param covered wraps a node in the overlay for the window's messages
    public LessonView(
            LessonModel model,
            Actions actions,
            DrawingView stage,
            PhaseRow phases,
            GlossaryPanel glossary,
            UnaryOperator<Node> covered) {
        this.model = model;
        this.glossary = glossary;
        this.phases = phases;
        this.actions = actions;
        this.strip = new LessonStrip(model, glossary, actions, false);
        this.trial = new TrialStrip(model, glossary, actions);
        this.code = new CodeStrip(model, actions);
        this.ending = new EndingPage(model, glossary, actions, false);
        this.challenge = new ChallengeStrip(model, glossary, actions);
        this.puzzle = new PuzzleStrip(model, glossary, actions);
        this.stage = new ScaledDrawing(stage);
        this.title = new TitlePage(model);
        setId("lesson-view");
        setMinSize(0, 0);
        addTitle();
        autoStatus = new AutoStatus(model);
        getChildren().add(autoStatus);
        model.auto().statusProperty().subscribe(this::requestLayout);
        model.auto().stateProperty().subscribe(this::requestLayout);
        picture.setId("lesson-picture");
        picture.setMinSize(0, 0);
        VBox.setVgrow(this.stage, Priority.ALWAYS);
        VBox.setVgrow(scaledPicture, Priority.ALWAYS);
        pictures.getChildren().setAll(this.stage);
        pictures.heightProperty().subscribe(height -> arrangePictures());
        ChecksBox checks = new ChecksBox(model);
        checks.visibleProperty()
                .bind(
                        Bindings.and(showsChecks, Bindings.not(model.lectureProperty()))
                                .and(model.diagnosis().hiddenProperty().not()));
        StackPane middle = new StackPane(pictures);

        stage.showRecordTipsOnClick();
        inPlaceOfStage.setMinSize(0, 0);
        inPlaceOfStage.setVisible(false);
        middle.getChildren().add(inPlaceOfStage);
        OutputRings.install(model, new StageLight(stage, middle));
        checks.managedProperty().bind(checks.visibleProperty());
        HBox.setMargin(checks, new Insets(CHECKS_GAP));
        HBox beside = new HBox(checks, glossary);
        beside.getStyleClass().add("v-stage");
        middle.getStyleClass().add("v-stage");
        middle.setMinSize(0, 0);
        glossary.openProperty()
                .addListener((of, before, now) -> {
                    if (!now) {
                        focusText();
                    }
                });
        setRight(beside);
        BorderPane center = new BorderPane(covered.apply(middle));
        SettingChoices choices = new SettingChoices(model, actions::change);
        narrow.subscribe(isNarrow -> arrangeWidth(isNarrow, center, choices));
        center.setMinSize(0, 0);
        setCenter(center);
        model.lectureProperty().subscribe(this::arrangeLecture);
        model.phaseProperty().subscribe(phase -> arrange());
        model.challenge().lessonProperty().subscribe(lesson -> arrange());
        model.puzzle().lessonProperty().subscribe(lesson -> arrange());
        model.trial().openProperty().subscribe(isOpen -> arrange());
        model.code().openProperty().subscribe(isOpen -> arrange());
        model.turnProperty().subscribe(turn -> arrangePictures());
        // Fixed height limits keep the stage in place while texts change, and leave it space at the
        // end of the lesson.
        strip.minHeightProperty()
                .bind(
                        Bindings.createDoubleBinding(
                                () -> Math.floor(whole.get() * stripShare(model, narrow.get())),
                                whole,
                                narrow,
                                model.lessonProperty(),
                                model.chapterProperty()));
        trial.minHeightProperty().bind(strip.minHeightProperty());
        code.maxHeightProperty().bind(whole.multiply(CODE_SHARE));
        ending.minHeightProperty().bind(strip.minHeightProperty());
        challenge.minHeightProperty().bind(whole.multiply(CHALLENGE_SHARE));
        puzzle.minHeightProperty()
                .bind(
                        Bindings.createDoubleBinding(
                                () ->
                                        Math.floor(
                                                whole.get()
                                                        * (narrow.get()
                                                                ? ENDING_SHARE
                                                                : CHALLENGE_SHARE)),
                                whole,
                                narrow));
        puzzle.maxHeightProperty().bind(whole.multiply(ENDING_SHARE));
        challenge.maxHeightProperty().bind(whole.multiply(ENDING_SHARE));
        ending.maxHeightProperty().bind(whole.multiply(ENDING_SHARE));
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        if (autoStatus.isVisible()) {
            autoStatus.place(getLayoutBounds(), getBottom().getLayoutY());
        }
    }

    private void addTitle() {
        layoutBoundsProperty().subscribe(all -> title.resize(all.getWidth(), all.getHeight()));
        title.visibleProperty()
                .subscribe(isShown -> {
                    if (isShown) {
                        getChildren().add(title);
                    } else {
                        getChildren().remove(title);
                    }
                });
    }

    static double stripShare(LessonModel model, boolean isNarrow) {
        Lesson lesson = model.lessonProperty().get();
        if (lesson != null && lesson.diagnosis() != null) {
            return DIAGNOSIS_SHARE;
        }
        return isNarrow ? NARROW_SHARE : STRIP_SHARE;
    }

    /// Whether the window is narrow, so that the parts are stacked vertically.
    public ObservableValue<Boolean> narrowProperty() {
        return narrow;
    }

    private void arrangeWidth(boolean isNarrow, BorderPane center, SettingChoices choices) {
        getStyleClass().remove(LessonStyles.NARROW);
        if (isNarrow) {
            getStyleClass().add(LessonStyles.NARROW);
        }
        List.of(strip, trial, code, challenge, puzzle).forEach(each -> each.stack(isNarrow));
        ending.stack(isNarrow);
        center.setRight(null);
        center.setTop(null);
        if (isNarrow) {
            ScrollPane scroll = new ScrollPane(choices);
            scroll.setFitToWidth(true);
            scroll.getStyleClass().add("v-quiet");
            scroll.visibleProperty().bind(choices.visibleProperty());
            scroll.managedProperty().bind(choices.visibleProperty());
            scroll.prefHeightProperty().bind(center.heightProperty().multiply(NARROW_SHARE));
            center.setTop(scroll);
        } else {
            center.setRight(choices);
        }
    }

    /// A lecture scales the drawings up so that the last row can read them.
    private void arrangeLecture(boolean isLecture) {
        getStyleClass().remove(LessonStyles.LECTURE);
        if (isLecture) {
            getStyleClass().add(LessonStyles.LECTURE);
        }
        stage.setScaleMin(scaleMin(isLecture));
        scaledPicture.setScaleMin(scaleMin(isLecture));
    }

    static double scaleMin(boolean isLecture) {
        return isLecture ? LessonStyles.SMALLEST_IN_LECTURE / SMALLEST_DRAWN : 1;
    }

    private void arrange() {
        Phase phase = model.phaseProperty().get();
        boolean isOver = phase == Phase.FINISHED || phase == Phase.FAILED;
        boolean isChallenge = model.challenge().challenge() != null && phase != Phase.FAILED;
        Node before = getBottom();
        Node atEnd = model.trial().isShown() ? trial : model.code().isShown() ? code : ending;
        Node next =
                model.puzzle().isShown() && phase != Phase.FAILED
                        ? puzzle
                        : isChallenge ? challenge : isOver ? atEnd : strip;
        boolean hadFocus = before != null && PanelParts.hasFocus(before);
        setBottom(next);
        arrangePictures();
        if (hadFocus && !next.equals(before)) {
            // Otherwise another button would get the focus, and Space would press it.
            focusText();
        }
    }

    public Actions actions() {
        return actions;
    }

    /// Whether the student wants to see the facts of each step.
    public BooleanProperty checksProperty() {
        return showsChecks;
    }

    /// The height of the window's bars above this view.
    public DoubleProperty barsHeightProperty() {
        return barsHeight;
    }

    /// The plain text below the stage: the sentence, and the question if there is one.
    public String sentence() {
        Sentence spoken = model.spokenProperty().get();
        ShownQuestion asked = model.questionProperty().get();
        String said = spoken.text().isEmpty() ? model.narrationProperty().get() : spoken.text();
        return (said + "\n" + (asked == null ? "" : asked.text())).strip();
    }

    public GlossaryPanel glossary() {
        return glossary;
    }

    /// Shows a second picture of the cluster.
    ///
    /// @param source null for no second picture
    /// @param isAlone whether the picture replaces the stage, except during the student's turn;
    ///   otherwise it is below the stage
    public void showPicture(@Nullable DrawingSource source, boolean isAlone) {
        hasPicture = source != null;
        this.isAlone = isAlone;
        if (source != null) {
            picture.setSource(source);
        }
        arrangePictures();
    }

    /// Shows a node in place of the pictures of the cluster; null shows the pictures again.
    public void replaceStage(@Nullable Node other) {
        inPlaceOfStage.setCenter(other);
        inPlaceOfStage.setVisible(other != null);
        pictures.setVisible(other == null);
    }

    /// Shows the stage, the second picture, or both. A low window has space for only one. The
    /// student's turn always shows the stage, because the controls are on it.
    private void arrangePictures() {
        boolean isLow = pictures.getHeight() > 0 && pictures.getHeight() < HEIGHT_FOR_BOTH;
        boolean isTurn = model.turnProperty().get() != null;
        boolean showsPicture = hasPicture && model.phaseProperty().get() != Phase.FINISHED;
        Node one = showsPicture && !isTurn ? scaledPicture : stage;
        List<Node> wanted =
                showsPicture && !isAlone && !isLow ? List.of(stage, scaledPicture) : List.of(one);
        if (!pictures.getChildren().equals(wanted)) {
            boolean hadFocus = PanelParts.hasFocus(pictures);
            pictures.getChildren().setAll(wanted);
            if (hadFocus) {
                // Otherwise a button would get the focus, and Space would press it.
                focusText();
            }
        }
        boolean isAtEnd = ending.equals(getBottom()) || code.equals(getBottom());
        stage.keepHeight(isAtEnd ? getHeight() - strip.getMinHeight() : 0);
        stage.setPrefHeight(pictures.getHeight() * (showsPicture ? STAGE_SHARE : 1));
        scaledPicture.setPrefHeight(pictures.getHeight() * (1 - STAGE_SHARE));
    }

    /// Sets the function that rates the stage's detail. In a lecture, the stage is scaled down if
    /// it then shows more.
    public void setRoom(Room needed) {
        stage.setRoom(needed);
    }

    /// @param areTwo whether the stage shows two clusters
    public void setSides(boolean areTwo) {
        stage.setSides(areTwo);
    }

    /// Shows a snapshot in the second picture.
    public void show(Snapshot snapshot, long nowMs) {
        if (hasPicture) {
            picture.show(snapshot, nowMs);
        }
    }

    /// Advances the animation of the second picture.
    ///
    /// @param frameMs the time of the pulse
    public void frame(long frameMs) {
        if (hasPicture) {
            picture.frame(frameMs);
        }
    }

    /// @param factor window pixels per pixel of this view
    public void applyTheme(Theme theme, double factor) {
        picture.setTheme(theme);
        glossary.applyTheme(theme, factor);
        scaledPicture.setResolution(factor);
        stage.setResolution(factor);
    }

    /// Shows the phases of an episode in the strip below the stage.
    ///
    /// @param now null for none
    public void showPhases(@Nullable PhaseList now) {
        phases.show(now);
        if (getBottom() instanceof Strip shown) {
            shown.showPhases(now == null ? null : phases, now != null && now.isPlaying());
        }
    }

    /// Selects an answer, presses a control, or chooses a code example by its number, from 1.
    ///
    /// @return false if nothing has this number
    public boolean select(int place) {
        if (model.code().isShown()) {
            return code.select(place);
        }
        return model.trial().isShown() ? trial.select(place) : strip.select(place);
    }

    /// Handles a digit key in a lecture: a vote for the n-th answer, or a digit of a numeric
    /// answer.
    public void vote(int digit) {
        if (model.trial().isShown() || model.code().isShown()) {
            select(digit);
        } else {
            strip.vote(digit);
        }
    }

    /// Takes back the last vote, or the last digit of a numeric answer.
    public void takeBackVote() {
        strip.takeBackVote();
    }

    /// Sets the help text on the keys, for screen readers.
    public void setHelp(String keys) {
        strip.setAccessibleHelp(keys);
    }

    /// Moves the focus to the text, so that screen readers read it.
    public void focusText() {
        getBottom().requestFocus();
    }

    /// Whether the main button can be pressed.
    public boolean canPress() {
        return !(getBottom() instanceof Strip shown) || shown.canPress();
    }

    /// Runs the action of the main button, if the button can be pressed.
    public void press() {
        if (getBottom() instanceof Strip shown) {
            shown.press();
        } else {
            ending.press();
        }
    }
}
