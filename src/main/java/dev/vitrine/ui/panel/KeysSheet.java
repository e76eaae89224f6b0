package dev.vitrine.ui.panel;

import dev.vitrine.cluster.live.OperatingSystem;
import dev.vitrine.ui.command.KeyTable;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.Styles;

import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import java.util.List;

/// The help page that lists the keys of all commands.
@SuppressWarnings("NullAway.Init")
public final class KeysSheet extends VBox {
    private static final double KEYS_WIDTH = 80;
    private static final double ROW_GAP = 2;

    /// The lines of a column that fit into a small window.
    private static final int LINES_MAX = 27;

    @FXML private FlowPane columns;
    @FXML private Label onMac;

    /// @param isLecture whether to list only the lecture's keys, in a larger font. No other keys
    ///   work during a lecture
    public KeysSheet(boolean isLecture) {
        Fxml.load("keys-sheet.fxml", this);
        PanelParts.show(onMac, OperatingSystem.isMac());
        if (isLecture) {
            getStyleClass().add(PanelStyles.LARGE_KEYS);
        }
        List<KeyTable.Section> sections =
                isLecture ? List.of(KeyTable.ofLecture()) : KeyTable.sections();
        GridPane column = addColumn();
        for (KeyTable.Section section : sections) {
            if (column.getRowCount() + 1 + section.rows().size() > LINES_MAX) {
                column = addColumn();
            }
            Label title = PanelParts.label(section.title(), Styles.STRONG, "v-keys-title");
            column.add(title, 0, column.getRowCount(), 2, 1);
            for (KeyTable.Row row : section.rows()) {
                column.addRow(column.getRowCount(), keys(row), new Label(row.does()));
            }
        }
    }

    private GridPane addColumn() {
        GridPane column = new GridPane(12, ROW_GAP);
        column.getColumnConstraints()
                .setAll(new ColumnConstraints(KEYS_WIDTH, USE_COMPUTED_SIZE, USE_PREF_SIZE));
        columns.getChildren().add(column);
        return column;
    }

    private static HBox keys(KeyTable.Row row) {
        HBox keys = new HBox(ROW_GAP);
        row.keys().forEach(each -> keys.getChildren().add(PanelParts.label(each, PanelStyles.KEY)));
        keys.setMinWidth(USE_PREF_SIZE);
        return keys;
    }
}
