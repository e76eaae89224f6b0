package dev.vitrine.ui.console;

import dev.vitrine.cluster.tools.PastedText;

import javafx.event.ActionEvent;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The console's input field. The Up and Down keys go through the command history.
final class CommandField extends TextField {
    static final int HISTORY_MAX = 100;

    /// The most lines that one paste enters.
    private static final int PASTED_MAX = 1_000;

    private final List<String> history = new ArrayList<>();

    /// The index of the shown history entry; `history.size()` for the new line.
    private int historyIndex;

    private String draft = "";
    private boolean takesLines;

    CommandField() {
        addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() == KeyCode.UP || event.getCode() == KeyCode.DOWN) {
                        recall(event.getCode() == KeyCode.UP ? -1 : 1);
                        event.consume();
                    }
                });
    }

    void remember(String command) {
        history.remove(command);
        history.add(command);
        if (history.size() > HISTORY_MAX) {
            history.removeFirst();
        }
        historyIndex = history.size();
    }

    private void recall(int step) {
        if (historyIndex == history.size()) {
            draft = getText();
        }
        historyIndex = Math.clamp((long) historyIndex + step, 0, history.size());
        setText(historyIndex == history.size() ? draft : history.get(historyIndex));
        end();
    }

    /// @param takesLines whether a paste submits its lines one by one, as if Enter followed each
    ///   line
    void setTakesLines(boolean takesLines) {
        this.takesLines = takesLines;
    }

    /// Handles line breaks and tabs, which a plain text field would drop. A pasted command does not
    /// run until the user presses Enter.
    @Override
    public void paste() {
        String text = Objects.requireNonNullElse(Clipboard.getSystemClipboard().getString(), "");
        if (!takesLines) {
            String stripped = text.strip();
            boolean fits = stripped.lines().count() <= 1 && !stripped.contains("\t");
            replaceSelection(fits ? stripped : PastedText.oneLine(text));
            return;
        }
        String[] lines = text.split("\\R", -1);
        for (int at = 0; at < Math.min(lines.length, PASTED_MAX); at++) {
            if (at > 0) {
                fireEvent(new ActionEvent());
            }
            replaceSelection(lines[at]);
        }
    }
}
