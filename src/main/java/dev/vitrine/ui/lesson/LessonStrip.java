package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.picture.playback.Sentence;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.presenter.LessonModel.Welcome;
import dev.vitrine.run.player.Turn;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.console.StepOutput;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.glossary.KeptFocus;
import dev.vitrine.ui.glossary.LinkedText;
import dev.vitrine.ui.model.NumberInput;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PhaseRow;
import dev.vitrine.ui.theme.LiveText;

import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// The strip below the stage: the step's text, the question with all answers, and the main button.
/// Its bottom line begins with the [ReviewControls].
final class LessonStrip extends Strip {
    private static final double LINE_GAP = 12;

    /// The gap above the bottom line.
    private static final double BOTTOM_GAP = 8;

    /// With the output of a command, the strip grows to this fraction of the window's height before
    /// its font shrinks.
    private static final double OUTPUT_SHARE = 0.42;

    /// Matches the input that the number field accepts: text that begins like a number. It excludes
    /// spaces, because Space presses the main button.
    private static final String TYPABLE = "([-+−.,\\d]\\S{0,15})?";

    private static final NumberInput ANSWERS = NumberInput.ofCount(Long.MIN_VALUE, Long.MAX_VALUE);

    private final GlossaryPanel glossary;
    private final Runnable press;
    private final boolean isNarrow;
    private final VBox text = new VBox(LINE_GAP);

    /// Holds the answers or a hint. It shares the bottom line with *Back*, so that the stage keeps
    /// its height.
    private final VBox answerArea = new VBox();

    private final TextField number = new TextField();

    /// The question at which the student has pressed Space without an answer; null for none.
    private @Nullable ShownQuestion unanswered;

    private @Nullable PhaseRow phases;
    private boolean playsPhases;
    private final BooleanProperty stacked = new SimpleBooleanProperty(this, "stacked");

    /// The model values that the strip shows. The strip is rebuilt only when they change.
    private @Nullable List<@Nullable Object> shown;

    /// @param glossary opens at the terms of the texts
    /// @param isNarrow whether the strip is in the [LessonSidebar]. There the answers are in one
    ///   column, and choosing an answer submits it at once.
    LessonStrip(
            LessonModel model,
            GlossaryPanel glossary,
            LessonView.Actions actions,
            boolean isNarrow) {
        super("lesson-strip", model);
        this.glossary = glossary;
        this.press = actions::press;
        this.isNarrow = isNarrow;
        number.setId("number");
        LiveText.setPromptText(number, english("a number"));
        number.setTextFormatter(
                new TextFormatter<String>(
                        change -> change.getControlNewText().matches(TYPABLE) ? change : null));
        number.textProperty()
                .addListener((of, before, now) -> {
                    if (asksForNumber()) {
                        model.selectedProperty().set(typed());
                    }
                });
        // Keep the field in sync, because the strip of the other layout has its own number field.
        model.selectedProperty()
                .subscribe(now -> {
                    if (asksForNumber() && !Objects.equals(now, typed())) {
                        number.setText(Objects.toString(now, ""));
                    }
                });
        number.setOnAction(event -> press.run());
        fill(column(actions), main);
        for (Observable each :
                List.of(
                        model.languageProperty(),
                        model.glossaryProperty(),
                        model.phaseProperty(),
                        model.narrationProperty(),
                        model.explanationProperty(),
                        model.waitsForProperty(),
                        model.promptProperty(),
                        model.questionProperty(),
                        model.selectedProperty(),
                        number.textProperty(),
                        model.turnProperty(),
                        model.missingProperty(),
                        model.spokenProperty(),
                        model.references().outputsProperty(),
                        model.references().allProperty(),
                        model.lectureProperty(),
                        model.auto().stateProperty(),
                        model.auto().announcementProperty(),
                        model.welcomeProperty())) {
            each.addListener(changed -> arrange());
        }
        arrange();
    }

    private VBox column(LessonView.Actions actions) {
        if (isNarrow) {
            return new VBox(LINE_GAP, text, answerArea);
        }
        getStyleClass().add(LessonStyles.STEP_STRIP);
        ReviewControls review = new ReviewControls(model, actions, this);
        HBox bottom = new HBox(LINE_GAP * 2, review, answerArea);
        bottom.setAlignment(Pos.BOTTOM_LEFT);
        bottom.setFillHeight(false);
        review.managedProperty().subscribe(isShown -> PanelParts.show(bottom, isShown));
        answerArea.getStyleClass().add(LessonStyles.BESIDE_REVIEW);
        HBox.setHgrow(answerArea, Priority.ALWAYS);
        VBox.setVgrow(text, Priority.ALWAYS);
        VBox column = new VBox(BOTTOM_GAP, text, bottom);
        text.getStyleClass().add(LessonStyles.STEP_TEXT);
        stacked.subscribe((before, isStacked) -> {
            review.showSlider(!isStacked);
            bottom.getChildren().setAll(isStacked ? List.of(review) : List.of(review, answerArea));
            column.getChildren()
                    .setAll(isStacked ? List.of(text, answerArea, bottom) : List.of(text, bottom));
            shown = null;
            arrange();
        });
        for (Observable each :
                List.of(
                        model.references().outputsProperty(),
                        stacked,
                        main.widthProperty(),
                        main.heightProperty(),
                        answerArea.getChildren())) {
            each.subscribe(() -> makeRoomForOutput(column, bottom));
        }
        widthProperty().subscribe((before, now) -> arrange());
        widthProperty().subscribe(this::fit);
        minHeightProperty().subscribe(this::fit);
        main.widthProperty().subscribe(this::fit);
        return column;
    }

    private @Nullable Long typed() {
        return ANSWERS.parse(number.getText()).map(BigDecimal::longValueExact).orElse(null);
    }

    /// Whether the number field has text that is neither a whole number nor just a plus or minus.
    private boolean hasInvalidNumber() {
        return asksForNumber() && !number.getText().matches("[-+−]?") && typed() == null;
    }

    private void choose(long answer) {
        model.choose(answer);
        if (isNarrow) {
            press.run();
        }
    }

    /// Whether *Auto* plays and replaces the controls. In the sidebar the controls stay, because
    /// *Auto* shows no status there.
    private boolean isAuto() {
        return !isNarrow && model.auto().isPlaying();
    }

    /// Returns the turn to show. While *Auto* plays, its announcement replaces the request to the
    /// student.
    private @Nullable Turn shownTurn() {
        Turn turn = model.turnProperty().get();
        return turn != null && isAuto()
                ? new Turn(model.auto().announcementProperty().get(), turn.actions())
                : turn;
    }

    private void arrange() {
        ShownQuestion asked = model.questionProperty().get();
        Turn turn = shownTurn();
        arrangeButton(asked);
        List<@Nullable Object> now =
                new ArrayList<>(
                        List.of(
                                model.glossaryProperty().get(),
                                model.phaseProperty().get(),
                                model.narrationProperty().get(),
                                model.explanationProperty().get(),
                                model.missingProperty().get(),
                                model.waitsForProperty().get()));
        now.add(model.welcomeProperty().get());
        now.add(List.of(spokenNow().text(), spokenNow().more()));
        now.add(asked);
        now.add(isAuto());
        now.add(isNudged(asked));
        now.add(hasInvalidNumber());
        now.add(explainsMarks());
        now.add(model.references().outputsProperty().get());
        now.add(outputWidth());
        now.add(hasOutput() ? model.shownReferences() : null);
        now.add(turn == null ? null : turn.text());
        now.add(asked == null || asked.choices().isEmpty() ? null : model.selectedProperty().get());
        if (now.equals(shown)) {
            return;
        }
        boolean isNewQuestion = asked != null && asked.waits() && !isShown(asked);
        shown = now;
        boolean hadFocus = getScene() != null && isPart(getScene().getFocusOwner());
        Welcome welcome = model.welcomeProperty().get();
        boolean isOnTerm =
                KeptFocus.onTerm(text, welcome == null ? parts(asked, turn) : parts(welcome, turn));
        answerArea.getChildren().setAll(welcome == null ? lastPart(asked, turn) : List.of());
        PanelParts.show(answerArea, !answerArea.getChildren().isEmpty());
        getStyleClass().remove(LessonStyles.VOTING);
        if (!isNarrow && asked != null && asked.waits() && asked.votes() != null && !isAuto()) {
            getStyleClass().add(LessonStyles.VOTING);
        }
        fit();
        if (isNewQuestion && asked.choices().isEmpty()) {
            number.clear();
            // In the sidebar, do not steal the focus: the user may be typing into a form.
            if (!isNarrow || hadFocus) {
                number.requestFocus();
            }
        } else if (hadFocus && !isOnTerm && !isTypingNumber()) {
            // Otherwise the focus would move to some other button, and Space would press that.
            requestFocus();
        }
        setAccessibleText(spoken() + " " + main.getText() + ": " + keyHint.getText() + ".");
    }

    private boolean isTypingNumber() {
        return asksForNumber() && number.equals(getScene().getFocusOwner());
    }

    @Override
    void stack(boolean isStacked) {
        stacked.set(isStacked);
    }

    /// The row stays after its episode.
    @Override
    void showPhases(@Nullable PhaseRow row, boolean isPlaying) {
        // Another strip may have taken the row.
        boolean isMissing = row != null && above.getChildren().isEmpty();
        if (isPlaying != playsPhases || !Objects.equals(row, phases) || isMissing) {
            playsPhases = isPlaying;
            phases = row;
            super.showPhases(row, true);
            fit();
        }
    }

    /// Shrinks the font of a long text, so that the stage keeps its size. The strip grows only if
    /// the smallest font does not fit.
    private void fit() {
        if (isNarrow || getScene() == null || getWidth() <= 0) {
            return;
        }
        getStyleClass().removeAll(LessonStyles.TIGHTER);
        PanelParts.show(above, !above.getChildren().isEmpty());
        applyCss();
        if (!playsPhases && computePrefHeight(getWidth()) > getMinHeight()) {
            // After its episode, the row gives way to a long text.
            PanelParts.show(above, false);
        }
        for (String style : LessonStyles.TIGHTER) {
            applyCss();
            if (computePrefHeight(getWidth())
                    <= Math.max(
                            getMinHeight(),
                            hasOutput()
                                    ? OUTPUT_SHARE
                                            * getScene().getHeight()
                                            / getLocalToSceneTransform().getMyy()
                                    : 0)) {
                return;
            }
            getStyleClass().add(style);
        }
    }

    private boolean isPart(@Nullable Node owner) {
        for (Node node = owner; node != null; node = node.getParent()) {
            if (node.equals(text) || node.equals(answerArea)) {
                return true;
            }
        }
        return false;
    }

    /// Whether the strip already shows this open question. Compares only the text, so that new
    /// votes or the start or end of a lecture do not make it a new question.
    private boolean isShown(ShownQuestion asked) {
        return shown != null
                && shown.stream()
                        .anyMatch(each ->
                                each instanceof ShownQuestion was
                                        && was.waits()
                                        && was.text().equals(asked.text()));
    }

    /// Builds the text nodes of a step, the most important last: a notice of a missing state, the
    /// result, the student's turn, or the narration and the question.
    private List<Node> parts(@Nullable ShownQuestion asked, @Nullable Turn turn) {
        List<Node> parts = new ArrayList<>();
        Set<GlossaryTerm> linked = new HashSet<>();
        String missing = model.missingProperty().get();
        if (!missing.isEmpty()) {
            parts.add(line(missing, LessonStyles.SENTENCE, "missing"));
            addOutput(parts);
            return parts;
        }
        if (!spokenNow().isEmpty()) {
            // A request to the student stays, and takes the place of the second line.
            List<Node> lines = narrator(glossary, "sentence", linked);
            boolean requests = turn != null || (asked != null && asked.waits());
            parts.addAll(requests ? lines.subList(0, 1) : lines);
            addRequest(parts, asked, turn, linked);
            return parts;
        }
        String explanation = model.explanationProperty().get();
        if (asked != null && asked.right() != null) {
            boolean hasVotes = asked.votes() != null && asked.votes().total() > 0;
            parts.add(hasVotes && !asked.choices().isEmpty() ? answers(asked) : verdict(asked));
            if (hasVotes && !asked.reply().isEmpty()) {
                parts.add(line(asked.reply(), LessonStyles.WRONG, "reply"));
            }
        } else if (asked != null && asked.given() != null && turn != null) {
            String said =
                    asked.votes() == null
                            ? say("You said: %s", textOf(asked))
                            : say("The class said: %s", textOf(asked));
            parts.add(line(said, LessonStyles.HINT, "you-said"));
        }
        if (!explanation.isEmpty()) {
            parts.add(glossary.text(explanation, LessonStyles.SENTENCE, "sentence", linked));
            addOutput(parts);
            return parts;
        }
        if (!model.narrationProperty().get().isEmpty()
                && (asked == null || asked.right() == null)) {
            String narration = model.narrationProperty().get();
            parts.add(glossary.text(narration, LessonStyles.SENTENCE, "sentence", linked));
        }
        addOutput(parts);
        addRequest(parts, asked, turn, linked);
        return parts;
    }

    /// What the narrator says. The sidebar is silent, because the bar below its stage speaks.
    private Sentence spokenNow() {
        return isNarrow ? Sentence.NONE : model.spokenProperty().get();
    }

    /// Adds the student's turn, or the open question.
    private void addRequest(
            List<Node> parts,
            @Nullable ShownQuestion asked,
            @Nullable Turn turn,
            Set<GlossaryTerm> linked) {
        if (turn != null) {
            parts.add(glossary.text(turn.text(), LessonStyles.QUESTION, "turn", linked));
        } else if (asked != null && asked.waits()) {
            parts.add(glossary.text(asked.text(), LessonStyles.QUESTION, "question-text", linked));
            if (isNudged(asked) || hasInvalidNumber()) {
                parts.add(line(howToAnswer(asked), LessonStyles.TRY_HEADING, "answer-first"));
            }
        }
    }

    private String howToAnswer(ShownQuestion asked) {
        if (hasInvalidNumber()) {
            return say("The answer is a whole number, without a unit.");
        }
        return asked.choices().isEmpty()
                ? say("Type a number first.")
                : say("Choose an answer first: click it, or type its number.");
    }

    private void addOutput(List<Node> parts) {
        if (hasOutput()) {
            parts.add(StepOutput.of(model, outputWidth(), this::choose));
        }
    }

    private boolean hasOutput() {
        return !model.references().outputsProperty().get().isEmpty();
    }

    /// The width available for a command's output; 0 if its font size should not adapt.
    private double outputWidth() {
        return isNarrow || !hasOutput()
                ? 0
                : Math.max(1, getWidth() - getInsets().getLeft() - getInsets().getRight());
    }

    /// Lets a command's output span the strip's whole width. Only the bottom line then reserves
    /// space for the main button.
    private void makeRoomForOutput(VBox column, HBox bottom) {
        boolean isWide = hasOutput() || stacked.get();
        setColumnSpan(column, isWide ? 2 : 1);
        bottom.setPadding(new Insets(0, isWide ? main.getWidth() + getHgap() : 0, 0, 0));
        bottom.setMinHeight(
                isWide && (stacked.get() || answerArea.getChildren().isEmpty())
                        ? main.getHeight()
                        : USE_COMPUTED_SIZE);
    }

    /// Builds the nodes below the texts: a hint for the turn, the answers, or the condition that
    /// the lesson waits for.
    private List<Node> lastPart(@Nullable ShownQuestion asked, @Nullable Turn turn) {
        String waitsFor = model.waitsForProperty().get();
        if (!model.missingProperty().get().isEmpty()
                || !model.explanationProperty().get().isEmpty()) {
            return List.of();
        } else if (turn != null) {
            String hint = say("Or press %s, and it is done for you.", Command.GO_ON.keyText());
            return isAuto() ? List.of() : List.of(line(hint, LessonStyles.HINT, "or-space"));
        } else if (asked != null && asked.waits() && isAuto()) {
            return asked.choices().isEmpty() ? List.of() : List.of(answers(asked.with(null)));
        } else if (asked != null && asked.waits()) {
            return List.of(answers(asked));
        }
        if (explainsMarks() && spokenNow().isEmpty()) {
            return List.of(
                    line(
                            say(
                                    "Point at a coloured phrase to find it in the picture. Click an"
                                            + " underlined word to read what it means."),
                            LessonStyles.HINT,
                            "about-marks"));
        }
        return waitsFor.isEmpty() || !spokenNow().isEmpty()
                ? List.of()
                : List.of(line(say("Waiting for %s …", waitsFor), LessonStyles.HINT, "waits-for"));
    }

    /// Builds the text nodes of the first screen: the instruction with a notice about Vitrine's
    /// brokers, or the result of the student's action.
    private List<Node> parts(Welcome welcome, @Nullable Turn turn) {
        List<Node> parts = new ArrayList<>();
        Set<GlossaryTerm> linked = new HashSet<>();
        String narration = model.narrationProperty().get();
        Sentence said = spokenNow();
        if (!said.isEmpty()) {
            parts.add(line(said.text(), LessonStyles.SENTENCE, "who-took-over"));
            parts.add(glossary.text(said.more(), LessonStyles.SECOND_LINE, "sentence", linked));
        } else if (narration.isEmpty()) {
            parts.add(line(say("The brokers are starting …"), LessonStyles.SENTENCE, "waits-for"));
        } else {
            String first = welcome.isFirst() ? narration : say("Welcome back.");
            parts.add(glossary.text(first, LessonStyles.SENTENCE, "sentence", linked));
            if (turn != null) {
                parts.add(glossary.text(turn.text(), LessonStyles.QUESTION, "turn", linked));
            }
            parts.add(
                    line(
                            say(
                                    "The brokers are Vitrine's own, tested against Apache Kafka"
                                        + " 4.4. Vitrine is not affiliated with the Apache Software"
                                        + " Foundation."),
                            LessonStyles.HINT,
                            "own-brokers"));
        }
        return parts;
    }

    private Node answers(ShownQuestion asked) {
        if (!asked.choices().isEmpty()) {
            AnswerGrid grid =
                    new AnswerGrid(
                            asked,
                            isNarrow || stacked.get(),
                            model.selectedProperty().get(),
                            this::choose);
            grid.setId("answers");
            return grid;
        }
        number.setPromptText(say("Type a number"));
        number.setAccessibleText(asked.text());
        return number;
    }

    private Label verdict(ShownQuestion asked) {
        boolean wrong = asked.given() != null && !asked.isRight();
        return line(asked.verdict(), wrong ? LessonStyles.WRONG : LessonStyles.RIGHT, "verdict");
    }

    /// The student's answer as text.
    private static String textOf(ShownQuestion asked) {
        Long given = asked.given();
        return asked.choices().stream()
                .filter(choice -> given != null && choice.value() == given)
                .map(ShownQuestion.Choice::text)
                .findFirst()
                .orElse(String.valueOf(given));
    }

    private static Label line(String words, String style, String id) {
        Label line = PanelParts.text(words, style);
        line.setId(id);
        return line;
    }

    private void arrangeButton(@Nullable ShownQuestion asked) {
        Prompt prompt = model.promptProperty().get();
        boolean isAnswered =
                asked != null
                        && asked.waits()
                        && (model.selectedProperty().get() != null || asked.votes() != null);
        String words =
                switch (prompt) {
                    case NONE, SHOW -> english("Show me");
                    case TURN -> english("Do it for me");
                    case REPAIR -> english("Put that right");
                    case CONTINUE -> english("Continue");
                };
        Welcome welcome = model.welcomeProperty().get();
        if (welcome != null) {
            String way = welcome.isFirst() ? english("Start “%s”") : english("Go on with “%s”");
            main.setText(say(way, welcome.next()));
            keyHint.setText(welcome.minutes() == 0 ? "" : say("%d minutes", welcome.minutes()));
            main.setDisable(false);
        } else {
            main.setText(say(goesToNextPhase() ? english("Next phase") : words));
            keyHint.setText(Command.GO_ON.keyText());
            main.setDisable(prompt == Prompt.NONE && !isAnswered && !goesToNextPhase());
        }
        boolean isKnown = welcome == null || !welcome.next().isEmpty();
        main.setVisible(model.phaseProperty().get() == Phase.RUNNING && isKnown && !isAuto());
    }

    /// Returns all texts and answers of the strip, for screen readers.
    private String spoken() {
        List<String> lines = new ArrayList<>();
        List<Node> parts = new ArrayList<>(text.getChildren());
        parts.addAll(answerArea.getChildren());
        for (Node part : parts) {
            if (part instanceof Label line) {
                lines.add(line.getText());
            } else if (part instanceof LinkedText words) {
                lines.add(words.getText());
            }
        }
        ShownQuestion asked = model.questionProperty().get();
        if (asked != null && asked.waits()) {
            for (int i = 0; i < asked.choices().size(); i++) {
                lines.add((i + 1) + ": " + asked.choices().get(i).text());
            }
        }
        return String.join(" ", lines);
    }

    /// Selects the n-th answer, from 1. If the answer is a number, moves the focus to its field,
    /// which then gets the typed digit.
    ///
    /// @return whether there is such an answer
    boolean select(int place) {
        ShownQuestion asked = model.questionProperty().get();
        if (asksForNumber()) {
            number.requestFocus();
            return false;
        }
        if (asked == null || !asked.waits() || place < 1 || place > asked.choices().size()) {
            return false;
        }
        choose(asked.choices().get(place - 1).value());
        return true;
    }

    /// A digit key in a lecture: a vote for the n-th answer, or a digit of the number.
    void vote(int digit) {
        if (asksForNumber()) {
            number.appendText(Integer.toString(digit));
        } else if (model.isTypingCount()) {
            model.changeVotes(votes -> votes.type(digit));
        } else {
            select(digit);
        }
    }

    /// Takes back the last vote, or the last digit of the number.
    void takeBackVote() {
        if (!asksForNumber()) {
            model.takeBackVote();
        } else if (number.getLength() > 0) {
            number.deleteText(number.getLength() - 1, number.getLength());
        }
    }

    /// Whether an open question asks for a number. Only then is the number field used; it keeps its
    /// text until the next such question.
    private boolean asksForNumber() {
        ShownQuestion asked = model.questionProperty().get();
        return asked != null && asked.waits() && asked.choices().isEmpty();
    }

    /// Whether the lesson asks for nothing, and a phase speaks.
    private boolean goesToNextPhase() {
        ShownQuestion asked = model.questionProperty().get();
        return spokenNow().kind() == Sentence.Kind.PHASE
                && model.welcomeProperty().get() == null
                && model.promptProperty().get() == Prompt.NONE
                && (asked == null || !asked.waits());
    }

    @Override
    void act() {
        if (phases != null && goesToNextPhase()) {
            phases.goOn();
        } else {
            press.run();
        }
    }

    @Override
    void refuse() {
        unanswered = model.questionProperty().get();
        arrange();
        if (asksForNumber()) {
            number.requestFocus();
        }
    }

    @SuppressWarnings("ReferenceEquality") // The same question may be asked again.
    private boolean isNudged(@Nullable ShownQuestion asked) {
        return asked != null && asked == unanswered && model.selectedProperty().get() == null;
    }

    /// Whether to show the hint about coloured phrases and underlined terms. It appears at the
    /// first step of a lesson that assumes no known terms.
    private boolean explainsMarks() {
        Lesson lesson = model.lessonProperty().get();
        return lesson != null
                && List.of().equals(lesson.knows())
                && model.isAtFirstStep()
                && !isNarrow
                && !stacked.get()
                && !isAuto()
                && !model.lectureProperty().get();
    }
}
