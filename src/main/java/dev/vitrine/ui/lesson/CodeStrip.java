package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.CodeExample;
import dev.vitrine.presenter.CodeModel;
import dev.vitrine.presenter.CodeText;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.panel.PanelParts;

import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.List;

/// The page *In your program*. Its main button leads to the last page.
///
/// ```text
/// the shown lines        In your program   Python  Java  Command
///                        where the libraries differ, how to run it
///                        ‹ Back   Copy   Save…              Continue
/// ```
final class CodeStrip extends Strip {
    private static final double GAP = 10;
    private static final double COLUMN_GAP = 24;

    /// The maximum fraction of a wide window's width that the code takes.
    private static final double LINES_SHARE = 0.56;

    private static final double NARROW_PADDING = 26;
    private static final double LINES_HEIGHT_MIN = 110;

    private final CodeModel code;
    private final CodeLines lines;
    private final LessonView.Actions actions;
    private final Label heading = PanelParts.text("", LessonStyles.GOAL);
    private final HBox languages = new HBox(GAP / 2);
    private final Label note = PanelParts.text("", LessonStyles.LEARNT);
    private final Label howToRun = PanelParts.text("", LessonStyles.HINT);
    private final Label command = PanelParts.text("", LessonStyles.CODE_RUN);
    private final Button copy = new Button();
    private final Button save = new Button();
    private final FlowPane top = new FlowPane(GAP, GAP / 2, heading, languages);
    private final VBox instructions = new VBox(GAP, note, new VBox(GAP / 2, howToRun, command));
    private final HBox buttons;
    private boolean isStacked;

    CodeStrip(LessonModel model, LessonView.Actions actions) {
        super("code-strip", model);
        this.actions = actions;
        code = model.code();
        lines = new CodeLines(model.references());
        getStyleClass().add(LessonStyles.CODE_STRIP);
        // The buttons are a part of the first column.
        getColumnConstraints().removeLast();
        languages.getStyleClass().add(LessonStyles.REVIEW);
        command.setId("code-command");
        copy.setId("copy-code");
        copy.setOnAction(event -> code.chosen().ifPresent(actions::copy));
        save.setId("save-code");
        save.setOnAction(event -> code.chosen().ifPresent(actions::save));
        FlowPane others =
                new FlowPane(
                        GAP / 2,
                        GAP / 2,
                        new ReviewControls(model, actions, this).withoutReplay(),
                        copy,
                        save);
        others.setAlignment(Pos.CENTER_LEFT);
        HBox.setHgrow(others, Priority.ALWAYS);
        buttons = new HBox(others, main);
        buttons.getStyleClass().add(LessonStyles.REVIEW);
        buttons.setMinHeight(USE_PREF_SIZE);
        top.setMinHeight(USE_PREF_SIZE);
        addEventFilter(KeyEvent.KEY_PRESSED, this::moveWithArrows);
        widthProperty().subscribe(this::fitLines);
        model.languageProperty().subscribe(this::offerLanguages);
        code.pageProperty().subscribe(this::offerLanguages);
        code.wantedProperty().subscribe(this::showChosen);
        stack(false);
    }

    @Override
    void stack(boolean isNarrow) {
        isStacked = isNarrow;
        ScrollPane scroll = new ScrollPane(instructions);
        scroll.setFitToWidth(true);
        scroll.setFocusTraversable(false);
        scroll.getStyleClass().add("v-quiet");
        scroll.setMinHeight(0);
        scroll.setPrefHeight(isNarrow ? LINES_HEIGHT_MIN : 0);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        VBox column = new VBox(GAP, top, scroll, buttons);
        lines.setMinHeight(LINES_HEIGHT_MIN);
        if (isNarrow) {
            scroll.setMinHeight(LINES_HEIGHT_MIN / 2);
            column.getChildren().add(1, lines);
            getChildren().setAll(column);
        } else {
            column.setMinWidth(0);
            column.setPrefWidth(0);
            HBox.setHgrow(column, Priority.ALWAYS);
            getChildren().setAll(new HBox(COLUMN_GAP, lines, column));
        }
        fitLines();
    }

    private void fitLines() {
        double width =
                isStacked ? getWidth() - NARROW_PADDING : Math.floor(getWidth() * LINES_SHARE);
        lines.setMaxWidth(Math.max(0, width));
        lines.fit(width);
    }

    private void offerLanguages() {
        heading.setText(say("In your program"));
        copy.setText(say("Copy"));
        save.setText(say("Save…"));
        main.setText(say("Continue"));
        keyHint.setText(Command.GO_ON.keyText());
        languages.getChildren().clear();
        for (CodeExample each : code.pageProperty().get().examples()) {
            ToggleButton button = new ToggleButton(CodeText.title(each.kind()));
            button.setId("code-" + each.kind().word() + "-tab");
            button.setUserData(each.kind());
            button.setOnAction(event -> {
                code.wantedProperty().set(each.kind());
                button.setSelected(true);
            });
            languages.getChildren().add(button);
        }
        note.setText(code.pageProperty().get().note());
        PanelParts.show(note, !note.getText().isEmpty());
        showChosen();
    }

    private void showChosen() {
        code.chosen()
                .ifPresent(example -> {
                    languages
                            .getChildren()
                            .forEach(each ->
                                    ((ToggleButton) each)
                                            .setSelected(
                                                    example.kind().equals(each.getUserData())));
                    lines.show(example, actions.brokers());
                    howToRun.setText(CodeText.howToRun(example.kind()));
                    command.setText(CodeText.commandFor(example));
                    PanelParts.show(command, !command.getText().isEmpty());
                    PanelParts.show(save, example.kind() != CodeExample.Kind.COMMAND);
                    setAccessibleText(
                            String.join(
                                    "\n",
                                    heading.getText(),
                                    CodeText.title(example.kind()),
                                    lines.getAccessibleText(),
                                    note.getText()));
                    setAccessibleHelp(
                            say(
                                    "A digit chooses the language. The arrows up and down light the"
                                            + " thing of a line."));
                });
    }

    private void moveWithArrows(KeyEvent event) {
        if (event.getCode() == KeyCode.UP || event.getCode() == KeyCode.DOWN) {
            lines.move(event.getCode() == KeyCode.UP ? -1 : 1);
            event.consume();
        }
    }

    /// Shows the n-th language, from 1.
    ///
    /// @return whether there is one
    boolean select(int number) {
        List<CodeExample> all = code.pageProperty().get().examples();
        boolean isThere = number >= 1 && number <= all.size();
        if (isThere) {
            code.wantedProperty().set(all.get(number - 1).kind());
        }
        return isThere;
    }

    @Override
    void act() {
        model.references().litProperty().set(null);
        code.openProperty().set(false);
    }
}
