package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.run.player.replay.PuzzleAttempt;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.model.PuzzleModel;
import dev.vitrine.ui.panel.PanelParts;

import javafx.beans.Observable;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The bar below the stage in a puzzle: the goal, a hint or the result, and the moves. It keeps its
/// height, so that the stage does not move.
public final class PuzzleBar extends VBox {
    /// Before this time, what lasts may be chance.
    private static final long SECONDS_MIN = 3;

    /// The newest moves that it names.
    private static final int MOVES_SHOWN = 4;

    private final PuzzleModel model;
    private final Label goal = label("puzzle-goal");
    private final Label text = label("puzzle-text");
    private final Label status = label("puzzle-status");
    private final HBox moves = new HBox();
    private final Button hint = button("puzzle-hint", this::showHint);
    private final Button again;
    private final Button skip;
    private final Button prevent;

    public PuzzleBar(LessonModel lesson, Runnable onAgain, Runnable onSkip, Runnable onPrevent) {
        model = lesson.puzzle();
        again = button("puzzle-again", onAgain);
        skip = button("puzzle-skip", onSkip);
        prevent = button("puzzle-prevent", onPrevent);
        prevent.getStyleClass().add("v-primary");
        setId("puzzle");
        goal.setWrapText(true);
        text.setWrapText(true);
        moves.setMinWidth(0);
        HBox.setHgrow(moves, Priority.ALWAYS);
        getChildren().addAll(goal, text, new HBox(moves, hint, again, skip, prevent));
        for (Observable each :
                List.of(
                        lesson.languageProperty(),
                        model.lessonProperty(),
                        model.stateProperty(),
                        model.hintProperty())) {
            each.addListener(_ -> arrange());
        }
        arrange();
    }

    private static Label label(String id) {
        Label label = new Label();
        label.setId(id);
        label.setMinSize(0, USE_PREF_SIZE);
        return label;
    }

    private static Button button(String id, Runnable action) {
        Button button = PanelParts.button("");
        button.setId(id);
        button.setMinWidth(USE_PREF_SIZE);
        button.setOnAction(_ -> action.run());
        return button;
    }

    private Optional<Puzzle> puzzle() {
        return Optional.ofNullable(model.lessonProperty().get()).map(Lesson::puzzle);
    }

    private int nextHint(Puzzle puzzle) {
        return model.hintProperty().get() % Math.max(1, puzzle.hints().size()) + 1;
    }

    private void showHint() {
        puzzle().ifPresent(puzzle -> model.hintProperty().set(nextHint(puzzle)));
    }

    private void arrange() {
        Lesson lesson = model.lessonProperty().get();
        PanelParts.show(this, lesson != null);
        if (lesson == null) {
            return;
        }
        Puzzle puzzle = puzzle().orElseThrow();
        PuzzleAttempt.State state = model.stateProperty().get();
        boolean isWon = model.isWon();
        pseudoClassStateChanged(PseudoClass.getPseudoClass("won"), isWon);
        goal.setText(
                isWon
                        ? "✓ "
                                + say(
                                        "Done, in %s {move|moves}: %s",
                                        state.moves().size(), lesson.summary())
                        : say("Your goal: %s", lesson.summary()));
        text.setText(
                isWon
                        ? puzzle.success(state.ending())
                        : state.trouble().isEmpty() ? help(lesson, puzzle) : state.trouble());
        status.setText(status(puzzle, state));
        showMoves(state.moves());
        hint.setText(say("Hint %d of %d", nextHint(puzzle), puzzle.hints().size()));
        again.setText(say("Start again"));
        skip.setText(isWon ? say("Next lesson") : say("Skip"));
        prevent.setText(say("Now prevent it"));
        PanelParts.show(hint, !isWon && !puzzle.hints().isEmpty());
        PanelParts.show(prevent, isWon);
    }

    private String help(Lesson lesson, Puzzle puzzle) {
        int shown = Math.min(model.hintProperty().get(), puzzle.hints().size());
        return shown == 0
                ? lesson.watchFor()
                : say("Hint %d of %d", shown, puzzle.hints().size())
                        + ": "
                        + puzzle.hints().get(shown - 1);
    }

    private static String status(Puzzle puzzle, PuzzleAttempt.State state) {
        int left = puzzle.movesMax() - state.moves().size();
        long seconds = TimeUnit.MILLISECONDS.toSeconds(puzzle.goal().forMs());
        return switch (state.phase()) {
            case STARTING -> say("The cluster is still starting.");
            case STOPPED -> "";
            case WON ->
                    puzzle.solutions().size() > 1
                            ? say("This puzzle has another solution, too.")
                            : "";
            case SOLVING -> {
                if (!state.history().isEmpty()
                        && state.seconds() >= SECONDS_MIN
                        && state.seconds() < seconds) {
                    yield say("Does it last? %s of %s s", state.seconds(), seconds);
                }
                yield left > 0
                        ? say("%s {move|moves} left", left)
                        : say("No move left. Watch, undo or start again.");
            }
        };
    }

    private void showMoves(List<PuzzleAttempt.Made> made) {
        moves.getChildren().clear();
        for (int i = Math.max(0, made.size() - MOVES_SHOWN); i < made.size(); i++) {
            Label move = label("puzzle-move-" + (i + 1));
            move.setText((i + 1) + "  " + made.get(i).step().narration());
            move.setTooltip(new Tooltip(move.getText()));
            move.getStyleClass().add("v-chip");
            moves.getChildren().add(move);
        }
        moves.getChildren().add(status);
    }
}
