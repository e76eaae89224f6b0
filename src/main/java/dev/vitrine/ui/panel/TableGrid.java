package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.model.Inspection.Table;

import javafx.geometry.HPos;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/// A small table of texts. Cells are reused to avoid flicker.
final class TableGrid extends VBox {
    private static final double LAST_SHARE = 42;

    /// Minimum width of a number column, in letters.
    private static final int LETTERS_MIN = 6;

    /// Minimum width of a text column between two others, in letters.
    private static final int TEXT_LETTERS_MIN = 8;

    private final Label heading = PanelParts.heading("");
    private final GridPane grid = new GridPane();
    private final Label more = new Label();
    private List<String> columns = List.of();
    private final List<List<Label>> cells = new ArrayList<>();
    private List<Subject> subjects = List.of();
    private IntConsumer onRow = row -> {};

    TableGrid() {
        grid.getStyleClass().add(PanelStyles.TABLE);
        more.getStyleClass().add(dev.vitrine.ui.theme.Styles.MUTED);
        setSpacing(8);
        getChildren().setAll(heading, grid);
    }

    /// @param onSelect gets the subject of a row whose name is pressed
    void setOnSelect(Consumer<Subject> onSelect) {
        onRow = row -> onSelect.accept(subjects.get(row));
    }

    /// @param onRow gets the index of a row whose name is pressed; replaces the callback of
    ///   `setOnSelect`
    void setOnRow(IntConsumer onRow) {
        this.onRow = onRow;
    }

    void show(Table table) {
        heading.setAccessibleText(table.heading());
        boolean hadLinks = !subjects.isEmpty();
        subjects = table.subjects();
        if (!columns.equals(table.columns()) || hadLinks == subjects.isEmpty()) {
            restart(table.columns());
        }
        while (cells.size() > table.rows().size()) {
            grid.getChildren().removeAll(cells.removeLast());
        }
        while (cells.size() < table.rows().size()) {
            add();
        }
        for (int row = 0; row < table.rows().size(); row++) {
            for (int column = 0; column < columns.size(); column++) {
                cells.get(row).get(column).setText(table.rows().get(row).get(column));
            }
        }
        more.setText(say("and %s more", table.more()));
        getChildren().remove(more);
        if (table.more() > 0) {
            getChildren().add(more);
        }
    }

    private void restart(List<String> names) {
        columns = names;
        cells.clear();
        grid.getChildren().clear();
        grid.getColumnConstraints().clear();
        for (int column = 0; column < names.size(); column++) {
            boolean isNumber = isNumber(column);
            ColumnConstraints constraints = new ColumnConstraints();
            constraints.setHgrow(column == names.size() - 1 && !isNumber ? Priority.ALWAYS : null);
            constraints.setHalignment(isNumber ? HPos.RIGHT : HPos.LEFT);
            constraints.setPercentWidth(share(column));
            grid.getColumnConstraints().add(constraints);
            Label head = new Label(names.get(column).replaceFirst("^#", ""));
            head.getStyleClass().add(PanelStyles.TABLE_HEAD);
            setApart(head, column);
            head.setMaxWidth(Double.MAX_VALUE);
            head.setWrapText(true);
            head.setMinHeight(USE_PREF_SIZE);
            GridPane.setValignment(head, VPos.BOTTOM);
            head.setAlignment(
                    isNumber ? javafx.geometry.Pos.CENTER_RIGHT : javafx.geometry.Pos.CENTER_LEFT);
            grid.add(head, column, 0);
        }
    }

    /// The width of a column, in percent. With two columns, the second has about two thirds.
    /// Otherwise the last column is the widest if it has texts, and the first column if the last
    /// has numbers.
    private double share(int column) {
        if (columns.size() == 2) {
            return column == 0 ? 36 : 64;
        }
        if (!isNumber(columns.size() - 1)) {
            double last = LAST_SHARE;
            return column == columns.size() - 1 ? last : (100 - last) / (columns.size() - 1);
        }
        double first = 100.0 / columns.size() + 8;
        double all = 0;
        for (int other = 1; other < columns.size(); other++) {
            all += columnLetters(other);
        }
        return column == 0 ? first : (100 - first) * columnLetters(column) / all;
    }

    private double columnLetters(int column) {
        return Math.max(
                isNumber(column) ? LETTERS_MIN : TEXT_LETTERS_MIN, columns.get(column).length());
    }

    /// Separates a text from a number on its left.
    private void setApart(Label label, int column) {
        if (column > 0 && isNumber(column - 1) && !isNumber(column)) {
            label.getStyleClass().add(PanelStyles.APART);
        }
    }

    private boolean isNumber(int column) {
        return columns.get(column).startsWith("#");
    }

    private void add() {
        List<Label> row = new ArrayList<>();
        for (int column = 0; column < columns.size(); column++) {
            Label cell = new Label();
            cell.getStyleClass().add(PanelStyles.TABLE_CELL);
            setApart(cell, column);
            cell.setMaxWidth(Double.MAX_VALUE);
            // Names of partitions differ at the end, so the middle is cut.
            cell.setTextOverrun(column == 0 ? OverrunStyle.CENTER_ELLIPSIS : OverrunStyle.ELLIPSIS);
            cell.setWrapText(columns.size() == 2);
            cell.setAlignment(
                    isNumber(column)
                            ? javafx.geometry.Pos.CENTER_RIGHT
                            : javafx.geometry.Pos.CENTER_LEFT);
            GridPane.setValignment(cell, VPos.TOP);
            grid.add(cell, column, cells.size() + 1);
            row.add(cell);
        }
        if (!subjects.isEmpty()) {
            link(row.getFirst(), cells.size());
        }
        cells.add(row);
    }

    private void link(Label cell, int row) {
        cell.getStyleClass().add(PanelStyles.LINK);
        cell.setAccessibleRole(AccessibleRole.HYPERLINK);
        cell.setFocusTraversable(true);
        cell.setOnMouseClicked(event -> onRow.accept(row));
        cell.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                event.consume();
                onRow.accept(row);
            }
        });
    }
}
