package dev.vitrine.ui.side;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.words.Link;
import dev.vitrine.picture.words.Link.Piece;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.ui.draw.MenuClicks;
import dev.vitrine.ui.model.Inspection.Column;
import dev.vitrine.ui.model.Inspection.Table;

import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A table of texts that is as high as its rows, up to a limit. Names and offsets are links. Enter
/// follows the last link of the selected row.
final class DataTable extends TableView<List<String>> {
    /// As in `panels.css`.
    static final double ROW_HEIGHT = 23;

    private static final double HEAD_HEIGHT = 25;
    private static final double LETTER = 7;
    private static final double PADDING = 14;
    private static final int LETTERS_MAX = 40;

    private final Consumer<Link> open;
    private final int rowsMax;

    /// All cells share it, because each tooltip has a scene of its own.
    private final Tooltip tip = new Tooltip();

    private double headHeight = HEAD_HEIGHT;
    private Table table = Table.of("", List.of(), List.of());
    private Mentions mentions = new Mentions(Snapshot.EMPTY);

    /// @param rowsMax more rows scroll
    DataTable(int rowsMax, Consumer<Link> open) {
        this.rowsMax = rowsMax;
        this.open = open;
        getStyleClass().add("v-data");
        tip.getStyleClass().add("v-side-tip");
        setFixedCellSize(ROW_HEIGHT);
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        setPlaceholder(new Label());
        setPrefWidth(0);
        setMinHeight(USE_PREF_SIZE);
        getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        RowCopying.install(this, row -> row);
        setOnKeyPressed(event -> {
            int row = getSelectionModel().getSelectedIndex();
            if (event.getCode() == KeyCode.ENTER && row >= 0) {
                event.consume();
                IntStream.range(0, getColumns().size())
                        .boxed()
                        .flatMap(column -> piecesOf(row, column).stream())
                        .flatMap(each -> Stream.ofNullable(each.link()))
                        .reduce((_, later) -> later)
                        .ifPresent(open);
            }
        });
        widthProperty().subscribe(this::shareWidth);
    }

    /// For columns without names.
    void hideHeader() {
        getStyleClass().add("v-no-header");
        headHeight = 0;
    }

    void show(Table next, Mentions found) {
        mentions = found;
        if (next.equals(table)) {
            return;
        }
        boolean hasOtherColumns = !next.columns().equals(table.columns());
        boolean hasOtherRows = hasOtherColumns || next.rows().size() != table.rows().size();
        table = next;
        setAccessibleText(next.heading());
        if (hasOtherColumns) {
            getItems().clear();
            getColumns()
                    .setAll(
                            IntStream.range(0, next.columns().size())
                                    .mapToObj(this::column)
                                    .toList());
        }
        ItemLists.update(getItems(), next.rows());
        if (hasOtherRows) {
            setPrefHeight(headHeight + Math.min(rowsMax, next.rows().size()) * ROW_HEIGHT + 2);
            shareWidth();
        }
    }

    private TableColumn<List<String>, String> column(int index) {
        Column declared = Column.of(table.columns().get(index));
        TableColumn<List<String>, String> column = new TableColumn<>(declared.name());
        column.setSortable(false);
        column.setReorderable(false);
        if (declared.kind().isNumber()) {
            column.getStyleClass().add("v-number");
        }
        column.setCellValueFactory(cell -> new ReadOnlyStringWrapper(cell.getValue().get(index)));
        column.setCellFactory(_ -> new Cell(index, declared.kind().isNumber()));
        return column;
    }

    /// Each column gets the width of its longest text. If the room is too small, the widest ones
    /// give way first.
    private void shareWidth() {
        double[] wanted =
                IntStream.range(0, getColumns().size()).mapToDouble(this::widthOf).toArray();
        double room = getWidth() - PADDING;
        double limit = LETTERS_MAX * LETTER;
        while (limit > PADDING && sumUpTo(wanted, limit) > room) {
            limit -= LETTER;
        }
        double spare = Math.max(0, room - sumUpTo(wanted, limit)) / Math.max(1, wanted.length);
        for (int i = 0; i < wanted.length; i++) {
            getColumns().get(i).setPrefWidth(Math.min(wanted[i], limit) + spare);
        }
    }

    private static double sumUpTo(double[] widths, double limit) {
        return Arrays.stream(widths).map(each -> Math.min(each, limit)).sum();
    }

    private double widthOf(int column) {
        int letters =
                table.rows().stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
        return PADDING + LETTER * Math.max(letters, getColumns().get(column).getText().length());
    }

    private List<Piece> piecesOf(int row, int column) {
        List<String> cells = table.rows().get(row);
        String text = cells.get(column);
        Column.Kind kind = Column.of(table.columns().get(column)).kind();
        TopicPartition id = mentions.partitionNamed(cells.getFirst());
        String digits = text.replaceAll("\\D", "");
        return switch (kind) {
            case TEXT -> mentions.in(text);
            case BROKERS -> mentions.inBrokers(text);
            case OFFSET, NUMBER ->
                    List.of(
                            new Piece(
                                    text,
                                    kind == Column.Kind.OFFSET && id != null && !digits.isEmpty()
                                            ? new Link.ToRecord(
                                                    RecordPlace.of(id, Long.parseLong(digits)))
                                            : null));
        };
    }

    private final class Cell extends TableCell<List<String>, String> {
        private final int column;
        private final HBox labels = new HBox();
        private String tipText = "";

        Cell(int column, boolean isNumber) {
            this.column = column;
            labels.setAlignment(isNumber ? Pos.CENTER_RIGHT : Pos.CENTER_LEFT);
            labels.setMinWidth(0);
            labels.prefWidthProperty().bind(widthProperty());
            // Not at each update: a cell that loses the tooltip closes it for all cells.
            setOnMouseEntered(_ -> {
                tip.setText(tipText);
                setTooltip(tipText.isEmpty() ? null : tip);
            });
        }

        @Override
        protected void updateItem(@Nullable String text, boolean empty) {
            super.updateItem(text, empty);
            int row = getIndex();
            if (empty
                    || text == null
                    || row < 0
                    || row >= table.rows().size()
                    || column >= table.columns().size()) {
                setGraphic(null);
                tipText = "";
                setAccessibleText(null);
                return;
            }
            labels.getChildren().setAll(piecesOf(row, column).stream().map(this::label).toList());
            setGraphic(labels);
            setAccessibleText(text);
            tipText = row < table.tips().size() ? table.tips().get(row) : text;
            if (isHover() && !tipText.isEmpty()) {
                tip.setText(tipText);
            }
        }

        private Label label(Piece piece) {
            Label label = new Label(piece.text());
            label.setMinWidth(0);
            Link link = piece.link();
            if (link != null) {
                label.getStyleClass().add("v-link");
                label.setAccessibleRole(AccessibleRole.HYPERLINK);
                // A changing cell gets new labels, so a click may not end on the one that it began
                // on.
                label.setOnMousePressed(event -> {
                    if (event.isPrimaryButtonDown() && !MenuClicks.asksForMenu(event)) {
                        event.consume();
                        open.accept(link);
                    }
                });
            }
            return label;
        }
    }
}
