package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.picture.playback.Sentence;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.ChallengeModel.State;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.PuzzleModel;
import dev.vitrine.presenter.ReferenceModel;
import dev.vitrine.presenter.SettingText;
import dev.vitrine.run.player.replay.PuzzleAttempt;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.glossary.KeptFocus;
import dev.vitrine.ui.glossary.LinkedText;
import dev.vitrine.ui.glossary.SentencePhrases;
import dev.vitrine.ui.model.PuzzleTexts;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PhaseRow;

import javafx.beans.Observable;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The strip below the stage in both halves of a puzzle.
///
/// ```text
/// status   the moves so far
/// the goal, as a heading
/// a phase, a trouble, or the verdict            Undo, or Show that again
/// its second line, or a hint
/// the buttons for moves, or the settings        the button
/// ```
final class PuzzleStrip extends Strip {
    private static final PseudoClass GOOD = PseudoClass.getPseudoClass("good");
    private static final PseudoClass BAD = PseudoClass.getPseudoClass("bad");
    private static final double GAP = 6;

    /// The maximum number of moves that the strip lists. It lists the newest.
    private static final int MOVES_SHOWN = 4;

    /// The minimum interval, in the cluster's time, between two updates from the state of the
    /// cluster.
    private static final long FOLLOW_MS = 500;

    private final PuzzleModel puzzle;
    private final ChallengeModel test;
    private final GlossaryPanel glossary;
    private final LessonView.Actions actions;
    private final Label status = new Label();
    private final HBox top = new HBox(GAP * 2, status);
    private final VBox lines = new VBox(GAP);
    private final MoveButtons moves;
    private final FlowPane settings = new FlowPane(GAP * 3, GAP);
    private final VBox below = new VBox();
    private final Button second = PanelParts.button("");
    private List<Object> shown = List.of();
    private List<PuzzleAttempt.Made> made = List.of();
    private long followedAtMs;

    PuzzleStrip(LessonModel model, GlossaryPanel glossary, LessonView.Actions actions) {
        super("puzzle", model);
        this.puzzle = model.puzzle();
        this.test = model.challenge();
        this.glossary = glossary;
        this.actions = actions;
        moves = new MoveButtons(actions.offers());
        status.setId("puzzle-status");
        status.setMinWidth(USE_PREF_SIZE);
        top.setAlignment(Pos.CENTER_LEFT);
        top.setMinWidth(0);
        second.setId("second-button");
        second.setMinWidth(USE_PREF_SIZE);
        second.setOnAction(_ -> actSecond());
        ScrollPane scroll = new ScrollPane(new VBox(GAP, top, lines));
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.getStyleClass().add("v-quiet");
        scroll.setPrefHeight(0);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        below.setMinHeight(USE_PREF_SIZE);
        VBox buttons = new VBox(GAP * 2, second, main);
        buttons.setAlignment(Pos.BOTTOM_RIGHT);
        main.managedProperty().bind(main.visibleProperty());
        fill(new VBox(GAP, scroll, below), buttons);
        hideDuringAuto(buttons);
        hideDuringAuto(moves);
        model.auto().announcementProperty().subscribe(this::arrange);
        puzzle.lessonProperty().subscribe(this::begin);
        model.languageProperty().subscribe(this::begin);
        for (Observable each : puzzle.changes()) {
            each.addListener(_ -> arrange());
        }
        model.glossaryProperty().subscribe(this::arrange);
        model.nextProperty().subscribe(this::arrange);
        model.spokenProperty().subscribe(this::arrange);
        puzzle.clusterProperty()
                .subscribe(now -> {
                    if (Math.abs(now.atMs() - followedAtMs) >= FOLLOW_MS) {
                        followedAtMs = now.atMs();
                        arrange();
                    }
                });
    }

    private void begin() {
        Lesson lesson = puzzle.lessonProperty().get();
        Challenge challenge = lesson == null ? null : lesson.challenge();
        settings.getChildren().clear();
        if (lesson != null && challenge != null) {
            for (ChangeableSetting each : challenge.mayChange()) {
                String name = lesson.names().of(each.name()) + ": " + SettingText.name(each);
                settings.getChildren().add(new SettingChoice(each, name, test, actions::change));
            }
        } else if (lesson != null) {
            moves.setPuzzle(lesson);
        }
        shown = List.of();
        arrange();
    }

    private void arrange() {
        Lesson lesson = puzzle.lessonProperty().get();
        if (lesson == null || lesson.isChallenge() != puzzle.isPreventing()) {
            return;
        }
        PuzzleTexts texts = withAnnouncement(PuzzleTexts.of(lesson, puzzle, test));
        Sentence said = model.spokenProperty().get();
        texts = said.isEmpty() ? texts : texts.saying(said.text(), said.more());
        boolean isPassed = puzzle.isPreventing() && test.stateProperty().get() == State.PASSED;
        status.setText(texts.status());
        status.pseudoClassStateChanged(
                GOOD,
                puzzle.isWon() || (isPassed && !test.isLessSafe() && puzzle.failedRecords() == 0));
        status.pseudoClassStateChanged(BAD, puzzle.isPreventing() && test.isToBeRepeated());
        showMoves(puzzle.stateProperty().get().moves());
        showLines(texts);
        List<Object> wanted = List.of(puzzle.isSolving(), puzzle.isPreventing(), isPassed, lesson);
        if (!wanted.equals(below.getUserData())) {
            below.setUserData(wanted);
            below.getChildren()
                    .setAll(
                            isPassed && !lesson.learnt().isEmpty()
                                    ? List.of(new LearntList(lesson.learnt()))
                                    : puzzle.isPreventing()
                                            ? List.of(settings)
                                            : puzzle.isSolving()
                                                    ? List.of(moves)
                                                    : List.<Node>of());
        }
        if (puzzle.isSolving()) {
            moves.update();
        }
        arrangeButtons();
        setAccessibleText(
                String.join(" ", texts.status(), texts.goal(), texts.sentence(), texts.more())
                        + (main.isVisible()
                                ? " " + main.getText() + ": " + keyHint.getText() + "."
                                : ""));
    }

    /// Shows the move or setting that *Auto* announces as the large sentence, and the other texts
    /// below it.
    private PuzzleTexts withAnnouncement(PuzzleTexts texts) {
        boolean isChoosing =
                puzzle.isPreventing()
                        ? test.stateProperty().get() == State.CHANGING
                        : puzzle.isSolving();
        String sentence = announcementOr(texts.sentence());
        return !isChoosing || sentence.equals(texts.sentence())
                ? texts
                : texts.saying(sentence, (texts.sentence() + "\n" + texts.more()).strip());
    }

    private void showMoves(List<PuzzleAttempt.Made> now) {
        if (now.equals(made)) {
            return;
        }
        made = now;
        top.getChildren().setAll(status);
        for (int i = Math.max(0, now.size() - MOVES_SHOWN); i < now.size(); i++) {
            Label move = PanelParts.label((i + 1) + "  " + now.get(i).step().narration(), "v-chip");
            move.setId("puzzle-move-" + (i + 1));
            move.setMinWidth(0);
            move.setTooltip(new Tooltip(move.getText()));
            top.getChildren().add(move);
        }
    }

    private void showLines(PuzzleTexts texts) {
        Trouble trouble = texts.trouble();
        Map<Reference, Colour> phrases =
                trouble == null
                        ? Map.of()
                        : SentencePhrases.of(
                                texts.sentence(),
                                trouble.cause(),
                                puzzle.clusterProperty().get(),
                                actions::colourOf);
        List<Object> now =
                List.of(
                        texts.goal(),
                        texts.sentence(),
                        texts.more(),
                        phrases,
                        model.glossaryProperty().get());
        if (now.equals(shown)) {
            return;
        }
        shown = now;
        Set<GlossaryTerm> linked = new HashSet<>();
        ReferenceModel colours = new ReferenceModel();
        colours.coloursProperty().set(phrases);
        Node goal = glossary.text(texts.goal(), LessonStyles.TRY_HEADING, "puzzle-goal", linked);
        PanelParts.show(goal, !texts.goal().isEmpty());
        KeptFocus.onTerm(
                lines,
                List.of(
                        goal,
                        trouble == null
                                ? glossary.text(
                                        texts.sentence(),
                                        LessonStyles.SENTENCE,
                                        "puzzle-sentence",
                                        linked)
                                : LinkedText.marked(
                                        texts.sentence(),
                                        LessonStyles.SENTENCE,
                                        "puzzle-sentence",
                                        List.copyOf(phrases.keySet()),
                                        colours),
                        glossary.text(texts.more(), LessonStyles.FACT, "puzzle-text", linked)));
    }

    private void arrangeButtons() {
        State state = test.stateProperty().get();
        String next = model.nextProperty().get();
        main.setText(
                !puzzle.isPreventing()
                        ? say("Now prevent it")
                        : switch (state) {
                            case STARTING, CHANGING, TESTING -> say("Run the test");
                            case FAILED, BROKEN -> say("Run the test again");
                            case PASSED -> say("Next lesson");
                        });
        keyHint.setText(Command.GO_ON.keyText());
        main.setVisible(
                puzzle.isPreventing() ? state != State.PASSED || !next.isEmpty() : puzzle.isWon());
        main.setDisable(
                puzzle.isPreventing()
                        ? state == State.STARTING || state == State.TESTING
                        : puzzle.searchingProperty().get());
        second.setText(puzzle.hasVerdict() ? say("Show that again") : say("Undo"));
        second.setVisible(puzzle.hasVerdict() || (puzzle.isSolving() && !made.isEmpty()));
    }

    @Override
    void act() {
        // A control that disappears would pass the focus to some other button.
        requestFocus();
        if (!puzzle.isPreventing()) {
            actions.prevent();
            return;
        }
        switch (test.stateProperty().get()) {
            case STARTING, TESTING -> {}
            case CHANGING -> actions.runTest();
            case FAILED, BROKEN -> actions.tryAgain();
            case PASSED -> actions.startNext();
        }
    }

    /// The row of phases takes the place of the status and the moves.
    @Override
    void showPhases(@Nullable PhaseRow phases, boolean isPlaying) {
        super.showPhases(phases, isPlaying);
        PanelParts.show(top, !isPlaying);
    }

    private void actSecond() {
        requestFocus();
        if (puzzle.hasVerdict()) {
            actions.showAgain();
        } else {
            actions.undo();
        }
    }
}
