package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.OperatingSystem;
import dev.vitrine.ui.lecture.LectureKeys;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.Styles;

import javafx.fxml.FXML;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.List;

/// The help page that lists all keyboard shortcuts.
@SuppressWarnings("NullAway.Init")
public final class KeysSheet extends VBox {
    private static final double KEYS_WIDTH = 126;
    private static final int LECTURE_COLUMNS = 3;
    private static final double ROW_GAP = 3;

    /// @param keys two spaces separate alternatives
    private record Row(String keys, String onMac, String does) {
        Row(String keys, String does) {
            this(keys, keys, does);
        }
    }

    private static final List<Row> ROWS =
            List.of(
                    new Row("E", english("open the menu of the selected item")),
                    new Row("K", english("kill the selected broker or client")),
                    new Row(english("Shift K"), english("cut its power: unflushed data is lost")),
                    new Row("S", english("stop it cleanly")),
                    new Row("R", english("restart it; in a lesson show the step again")),
                    new Row("F  X", english("pause or resume it; cut it off or reconnect it")),
                    new Row("D", english("slow down its disk, or repair it")),
                    new Row(english("Del"), english("remove the selected broker, client or group")),
                    new Row("A", english("show the latest failover or rebalance again")),
                    new Row("N", english("start a new cluster")),
                    new Row("F10", english("deliver the selected held frame, or the oldest")),
                    new Row("1 … 9", english("answer a lesson, or select this broker")),
                    new Row("↑  ↓", english("select the previous or next broker")),
                    new Row("F6", english("next part of the window; with Shift: previous")),
                    new Row(english("Tab"), english("go through the items of a drawing")),
                    new Row(
                            english("←  →  Home  End"),
                            english("move along a log that has the focus")),
                    new Row(
                            english("Enter"),
                            english("select the item; in a form, press its button")),
                    new Row(
                            english("Space"),
                            english("press the button; in a lesson go on; or pause")),
                    new Row("←  →", english("show the previous or next phase")),
                    new Row(english("Page Up  Page Down"), english("the same, with a clicker")),
                    new Row(english("Backspace"), english("in a lesson go one step back")),
                    new Row(".", english("do one step while time is paused")),
                    new Row(english("Esc"), english("clear the selection")),
                    new Row(english("Shift ←  Shift →"), english("go back one second, or forward")),
                    new Row(english("Shift End"), english("go back to live")),
                    new Row(english("Shift ↑  Shift ↓"), english("previous or next problem")),
                    new Row("G", english("fork the run at the moment that is shown")),
                    new Row("W", english("show what caused its last change")),
                    new Row("C", english("copy the brokers' addresses")),
                    new Row("T", english("dark or light colours")),
                    new Row("P", english("projector mode: all text is large")),
                    new Row("+  −  0", english("zoom in, zoom out, fit to the window")),
                    new Row(
                            english("Ctrl +  Ctrl −"),
                            english("Cmd +  Cmd −"),
                            english("make everything larger or smaller")),
                    new Row(english("Ctrl Z"), english("Cmd Z"), english("undo your last action")),
                    new Row(
                            english("Ctrl S"),
                            english("Cmd S"),
                            english("save a picture of the window")),
                    new Row("[  ]", english("previous or next tab")),
                    new Row("F7  F8  F9  M", english("toggle lesson, views, inspector, metrics")),
                    new Row("?  F1", english("hide or show this page")));

    @FXML private VBox inWindow;
    @FXML private FlowPane columns;
    @FXML private GridPane inLecture;
    @FXML private Label onMac;

    /// @param isLecture whether to list only the lecture's keys, in a larger font. No other keys
    ///   work during a lecture
    public KeysSheet(boolean isLecture) {
        Fxml.load("keys-sheet.fxml", this);
        PanelParts.show(inWindow, !isLecture);
        PanelParts.show(onMac, OperatingSystem.isMac());
        if (isLecture) {
            getStyleClass().add(PanelStyles.LARGE_KEYS);
        }
        int half = (ROWS.size() + 1) / 2;
        columns.getChildren().add(grid(ROWS.subList(0, half)));
        columns.getChildren().add(grid(ROWS.subList(half, ROWS.size())));
        int rows = Math.ceilDiv(LectureKeys.ROWS.size(), LECTURE_COLUMNS);
        for (int i = 0; i < LectureKeys.ROWS.size(); i++) {
            LectureKeys.Row row = LectureKeys.ROWS.get(i);
            HBox line = new HBox(ROW_GAP, key(row.keys()), new Label(say(row.does())));
            line.setAlignment(Pos.CENTER_LEFT);
            inLecture.add(line, i / rows, i % rows);
        }
    }

    private static GridPane grid(List<Row> rows) {
        GridPane grid = new GridPane(18, ROW_GAP);
        grid.getColumnConstraints().setAll(new ColumnConstraints(KEYS_WIDTH));
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            grid.addRow(
                    i,
                    key(OperatingSystem.isMac() ? row.onMac() : row.keys()),
                    new Label(say(row.does())));
        }
        return grid;
    }

    private static Label key(String keys) {
        Label key = PanelParts.label(say(keys), PanelStyles.KEY, Styles.MONO);
        key.setMinWidth(Region.USE_PREF_SIZE);
        return key;
    }
}
