package dev.vitrine.ui.exercise;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.classroom.exercise.ProgramEvent;
import dev.vitrine.ui.theme.LiveText;

import javafx.beans.InvalidationListener;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuItem;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.stream.Collectors;

/// Lists the output of the student's program, between the lines that report its start and its end.
final class OutputList extends ListView<ProgramEvent> {
    private static final PseudoClass STARTED = PseudoClass.getPseudoClass("started");
    private static final PseudoClass FAILED = PseudoClass.getPseudoClass("failed");
    private static final int LINES_BEFORE_KILL = 4;

    private final InvalidationListener toEnd = changed -> scrollToEnd();

    OutputList() {
        setId("exercise-output");
        setCellFactory(list -> new Line());
        Label empty = new Label();
        LiveText.setText(empty, english("The output of your program"));
        setPlaceholder(empty);
        LiveText.setAccessibleText(this, english("The output of your program"));
        MenuItem copy = new MenuItem();
        LiveText.setText(copy, english("Copy the output"));
        copy.setOnAction(event -> copy());
        setContextMenu(new ContextMenu(copy));
    }

    @SuppressWarnings("ReferenceEquality") // Two tests may have equal lines.
    void show(ObservableList<ProgramEvent> lines) {
        if (getItems() != lines) {
            getItems().removeListener(toEnd);
            setItems(lines);
            lines.addListener(toEnd);
            scrollToEnd();
        }
    }

    /// Scrolls to the lines around the kill, if there is one.
    void showKill() {
        int kill = getItems().indexOf(new ProgramEvent.Killed());
        if (kill >= 0) {
            scrollTo(Math.max(0, kill - LINES_BEFORE_KILL));
        }
    }

    private void scrollToEnd() {
        scrollTo(Math.max(0, getItems().size() - 1));
    }

    private void copy() {
        String text = getItems().stream().map(ProgramEvent::text).collect(Collectors.joining("\n"));
        Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text));
    }

    private static final class Line extends ListCell<ProgramEvent> {
        Line() {
            // A cell without a width of its own takes that of the list, and wraps.
            setPrefWidth(0);
            setWrapText(true);
        }

        @Override
        protected void updateItem(@Nullable ProgramEvent event, boolean isEmpty) {
            super.updateItem(event, isEmpty);
            setText(event == null ? "" : event.text());
            pseudoClassStateChanged(STARTED, event instanceof ProgramEvent.Started);
            pseudoClassStateChanged(
                    FAILED,
                    event instanceof ProgramEvent.Killed
                            || (event instanceof ProgramEvent.Ended(int code) && code != 0));
        }
    }
}
