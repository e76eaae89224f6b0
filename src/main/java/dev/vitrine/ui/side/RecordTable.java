package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.details.logs.LogListing.Entry;
import dev.vitrine.picture.details.logs.RecordFateText;
import dev.vitrine.picture.words.LagText;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.theme.LiveText;

import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The table of *Records*.
final class RecordTable extends TableView<Entry> {
    /// From this width on the table has the leader epoch and the time.
    private static final double WIDE_FROM = 620;

    private final List<Function<Entry, String>> values = new ArrayList<>();
    private final TableColumn<Entry, String> partition;

    RecordTable(RecordFateText fates) {
        setId("records-table");
        getStyleClass().add("v-data");
        setFixedCellSize(DataTable.ROW_HEIGHT);
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        setPlaceholder(new Label());
        setMinSize(0, 0);
        setPrefSize(0, 0);
        LiveText.setAccessibleText(this, english("Records"));
        partition =
                add(
                        english("partition"),
                        76,
                        each ->
                                each.place().id().partition() < 0
                                        ? "–"
                                        : each.place().id().toString());
        add(english("offset"), 58, each -> LagText.number(each.place().offset()))
                .getStyleClass()
                .add("v-number");
        add(english("epoch"), 50, each -> LagText.number(each.place().leaderEpoch()))
                .visibleProperty()
                .bind(widthProperty().greaterThanOrEqualTo(WIDE_FROM));
        add(english("time"), 96, each -> of(each, fates::time))
                .visibleProperty()
                .bind(widthProperty().greaterThanOrEqualTo(WIDE_FROM));
        add(
                english("key"),
                66,
                each -> of(each, record -> record.control() == null ? record.key() : ""));
        add(
                english("value"),
                116,
                each ->
                        of(
                                each,
                                record ->
                                        record.control() == null
                                                ? record.value()
                                                : say("(control record)")));
        add(english("fate"), 110, Entry::fate);
        setRowFactory(_ -> {
            TableRow<Entry> row = new TableRow<>();
            Tooltip tip = new Tooltip();
            row.itemProperty()
                    .subscribe(entry -> {
                        tip.setText(
                                entry == null
                                        ? ""
                                        : (entry.fate() + "\n" + of(entry, fates::text)).strip());
                        row.setTooltip(entry == null ? null : tip);
                    });
            return row;
        });
        RowCopying.install(this, entry -> values.stream().map(each -> each.apply(entry)).toList());
    }

    private static String of(Entry entry, Function<RecordRow, String> part) {
        return entry.record() == null ? "" : part.apply(entry.record());
    }

    private TableColumn<Entry, String> add(
            String english, double width, Function<Entry, String> value) {
        TableColumn<Entry, String> column = new TableColumn<>();
        LiveText.keep(column.textProperty(), () -> say(english));
        column.setPrefWidth(width);
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellValueFactory(cell ->
                new ReadOnlyStringWrapper(value.apply(cell.getValue()).replaceAll("\\s+", " ")));
        getColumns().add(column);
        values.add(value);
        return column;
    }

    /// @param isOfOneLog whether the partition needs no column
    void show(List<Entry> entries, boolean isOfOneLog) {
        partition.setVisible(!isOfOneLog);
        ItemLists.updateNewestFirst(getItems(), entries, Entry::place);
    }
}
