package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.messages.Sequence;
import dev.vitrine.picture.messages.Sequence.Heading;
import dev.vitrine.picture.messages.Sequence.Row;
import dev.vitrine.picture.messages.SequenceDrawing;
import dev.vitrine.picture.messages.SequenceDrawing.Look;
import dev.vitrine.picture.messages.SequenceText;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.ui.draw.DrawingView;

import javafx.geometry.Insets;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.BorderPane;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// A sequence diagram as a list: each row is an item, and draws its part of the diagram.
final class SequenceList extends BorderPane {
    /// The list keeps this room for its scroll bar, so that the columns stay in place.
    private static final double BAR = 10;

    final ListView<Row> list = new ListView<>();
    private final Sources sources;
    private final DrawingView names;
    private final Set<Cell> cells = new HashSet<>();
    private Sequence sequence = Sequence.EMPTY;
    private Predicate<Row> isCurrent = _ -> false;
    private double rowHeight = SequenceDrawing.ROW_HEIGHT;

    /// Draws a part of the diagram, without room for the scroll bar.
    private record Part(
            Supplier<Sequence> sequence, BiFunction<SequenceDrawing, DrawingInput, Drawing> part)
            implements DrawingSource {
        @Override
        public String id() {
            return "sequence";
        }

        @Override
        public Drawing draw(DrawingInput input, TextMeasure measure) {
            return part.apply(new SequenceDrawing(sequence.get(), input.width(), measure), input);
        }

        @Override
        public String describe(Snapshot snapshot) {
            return sequence.get().actors().stream()
                    .map(Sequence.Actor::name)
                    .collect(Collectors.joining(", ", say("Actors:") + " ", ""));
        }

        @Override
        public boolean isButton(DrawnElement element) {
            return element.subject() != null;
        }
    }

    SequenceList(Sources sources) {
        this.sources = sources;
        names =
                sources.viewOf(
                        new Part(() -> sequence, (all, _) -> all.names()), SequenceDrawing.GROUND);
        names.setId("messages-actors");
        names.setOnPick(sources::select);
        names.setMinSize(0, USE_PREF_SIZE);
        setMargin(names, new Insets(0, BAR, 0, 0));
        list.setId("messages-list");
        list.getStyleClass().add("v-sequence");
        list.setCellFactory(_ -> new Cell());
        list.setPlaceholder(new Label());
        list.setMinSize(0, 0);
        list.setPrefSize(0, 0);
        list.heightProperty().subscribe(this::fitRows);
        widthProperty().subscribe(this::fitNames);
        RowCopying.install(
                list,
                () -> selected().map(new SequenceText(sequence)::of).orElse(""),
                () -> new SequenceText(sequence).plain());
        setTop(names);
        setCenter(list);
        setMinSize(0, 0);
    }

    Sequence sequence() {
        return sequence;
    }

    Optional<Row> selected() {
        return Optional.ofNullable(list.getSelectionModel().getSelectedItem());
    }

    /// @param current whether the stage shows a row
    void show(Sequence next, Predicate<Row> current) {
        isCurrent = current;
        if (!next.equals(sequence)) {
            boolean hasOtherActors = !next.actors().equals(sequence.actors());
            Row kept = selected().orElse(null);
            sequence = next;
            list.setAccessibleText(next.title());
            if (kept == null) {
                list.getItems().setAll(next.rows());
            } else {
                ItemLists.update(list.getItems(), next.rows());
            }
            if (hasOtherActors) {
                fitNames();
                cells.forEach(each -> each.view.redraw());
            }
            fitRows();
        }
        cells.forEach(Cell::showLook);
    }

    private void fitNames() {
        names.selectionProperty().set(null);
        names.setPrefHeight(names.heightAt(Math.max(BAR, getWidth() - BAR)));
        names.redraw();
    }

    /// Rows get lower until all fit, as far as they stay readable.
    private void fitRows() {
        long headings = sequence.rows().stream().filter(Heading.class::isInstance).count();
        double room = list.getHeight() - headings * SequenceDrawing.HEADING_HEIGHT - 2;
        rowHeight =
                Math.clamp(
                        Math.floor(room / Math.max(1, sequence.rows().size() - headings)),
                        SequenceDrawing.ROW_HEIGHT_MIN,
                        SequenceDrawing.ROW_HEIGHT);
        cells.forEach(Cell::fit);
    }

    private final class Cell extends ListCell<Row> {
        private final DrawingView view;
        private final Tooltip tip = new Tooltip();
        private Look look = Look.PLAIN;

        Cell() {
            view = sources.viewOf(new Part(() -> sequence, this::draw), SequenceDrawing.GROUND);
            view.setMouseTransparent(true);
            view.setFocusTraversable(false);
            view.prefWidthProperty().bind(list.widthProperty().subtract(BAR));
            view.setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
            view.setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
            setPrefWidth(0);
            selectedProperty().subscribe(this::showLook);
            cells.add(this);
        }

        /// A cell that is not in use may still have a row of another sequence.
        private Drawing draw(SequenceDrawing all, DrawingInput input) {
            int index = getIndex();
            return index < 0 || index >= sequence.rows().size()
                    ? Drawing.EMPTY
                    : all.row(sequence.rows().get(index), input.height(), look);
        }

        private void showLook() {
            Row row = getItem();
            Look next =
                    isSelected()
                            ? Look.SELECTED
                            : row != null && isCurrent.test(row) ? Look.CURRENT : Look.PLAIN;
            if (next != look) {
                look = next;
                view.redraw();
                // A cell that has changed its height during a layout is skipped until it asks
                // again.
                requestLayout();
            }
        }

        private void fit() {
            double height =
                    getItem() instanceof Heading ? SequenceDrawing.HEADING_HEIGHT : rowHeight;
            view.setPrefHeight(height);
            setPrefHeight(height);
        }

        @Override
        protected void updateItem(@Nullable Row row, boolean empty) {
            super.updateItem(row, empty);
            int index = getIndex();
            boolean isRow = row != null && index >= 0 && index < sequence.rows().size();
            String text = isRow ? new SequenceText(sequence).of(sequence.rows().get(index)) : null;
            setGraphic(isRow ? view : null);
            setAccessibleText(text);
            tip.setText(text);
            setTooltip(isRow ? tip : null);
            fit();
            showLook();
            view.redraw();
        }
    }
}
