package dev.vitrine.ui.side;

import dev.vitrine.support.csv.CsvFile;
import dev.vitrine.ui.panel.CopyMenu;

import javafx.scene.control.Control;
import javafx.scene.control.ListView;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Lets the user copy the selected row of a table or a list, or all its rows.
final class RowCopying {
    private static final KeyCombination COPY =
            new KeyCodeCombination(KeyCode.C, KeyCombination.SHORTCUT_DOWN);

    private RowCopying() {}

    /// @param selected empty without a selection
    static void install(Control control, Supplier<String> selected, Supplier<String> all) {
        control.setOnContextMenuRequested(
                event -> CopyMenu.show(control, event, selected.get(), all.get()));
        control.addEventHandler(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (COPY.match(event)) {
                        event.consume();
                        CopyMenu.copy(selected.get().isEmpty() ? all.get() : selected.get());
                    }
                });
    }

    static <T> void install(ListView<T> list, Function<T, String> text) {
        install(
                list,
                () -> lines(list.getSelectionModel().getSelectedItems(), text),
                () -> lines(list.getItems(), text));
    }

    static <T> void install(TableView<T> table, Function<T, List<String>> cells) {
        Function<T, String> text =
                row ->
                        cells.apply(row).stream()
                                .map(RowCopying::asText)
                                .collect(Collectors.joining("\t"));
        install(
                table,
                () -> lines(table.getSelectionModel().getSelectedItems(), text),
                () -> lines(table.getItems(), text));
    }

    /// A spreadsheet must not take a cell for a formula, or for several cells.
    private static String asText(String cell) {
        return CsvFile.harmless(cell.replaceAll("[\\t\\r\\n]", " "));
    }

    private static <T> String lines(List<T> rows, Function<T, String> text) {
        return rows.stream().map(text).collect(Collectors.joining("\n"));
    }
}
