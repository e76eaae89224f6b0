package dev.vitrine.ui.console;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.tools.OutputLines;
import dev.vitrine.cluster.tools.OutputValue;
import dev.vitrine.presenter.ConsoleLine;
import dev.vitrine.presenter.ValueMarks;
import dev.vitrine.presenter.ValueMarks.Mark;
import dev.vitrine.presenter.ValueMeaning;
import dev.vitrine.ui.draw.Modifiers;

import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Cursor;
import javafx.scene.Group;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Path;
import javafx.scene.shape.Rectangle;
import javafx.scene.text.Text;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A read-only view of terminal lines. The user can select and copy text, and point at values with
/// the mouse or the Left and Right keys.
final class OutputPane extends ScrollPane {
    /// Older lines are removed. The limit fits the output of one command, its command line and some
    /// notes.
    static final int LINES_MAX = OutputLines.LINES_MAX + 100;

    /// A mark is this much wider than its value, on each side.
    private static final double MARK_GAP = 5;

    private final List<Row> rows = new ArrayList<>();
    private final Group selection = new Group();
    private final Group light = new Group();
    private final Group marks = new Group();
    private final VBox column = new VBox(selection, marks, light);
    private final DoubleProperty wrapWidth = new SimpleDoubleProperty();
    private Consumer<@Nullable OutputValue> onPoint = value -> {};
    private ValueMarks valueMarks = new ValueMarks(List.of(), null, null);
    private Consumer<OutputValue> onChoose = value -> {};
    private @Nullable Pointed pointed;
    private Place anchor = Place.FIRST;
    private Place caret = Place.FIRST;

    /// Whether it scrolls to the end when lines are added.
    private boolean follows;

    private record Row(ConsoleLine line, Text text) {}

    private record Pointed(Row row, OutputValue value) {}

    /// A caret position: a row, and the index of a gap between two characters.
    private record Place(int row, int index) {
        static final Place FIRST = new Place(0, 0);
        static final Comparator<Place> ORDER =
                Comparator.comparingInt(Place::row).thenComparingInt(Place::index);
    }

    OutputPane() {
        getStylesheets().add(sheet());
        getStyleClass().add("v-terminal");
        column.getStyleClass().add("v-terminal-lines");
        selection.setManaged(false);
        marks.setManaged(false);
        light.setManaged(false);
        column.setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
        setContent(column);
        setFitToWidth(true);
        setFitToHeight(true);
        setFocusTraversable(true);
        viewportBoundsProperty()
                .subscribe(bounds -> {
                    double sides = column.getInsets().getLeft() + column.getInsets().getRight();
                    wrapWidth.set(Math.max(0, Math.floor(bounds.getWidth() - sides - 2)));
                });
        column.heightProperty()
                .subscribe(height -> {
                    if (follows) {
                        setVvalue(getVmax());
                    }
                });
        column.setOnMouseMoved(event -> point(valueAt(event)));
        column.setOnMouseExited(event -> point(null));
        column.setOnMousePressed(this::press);
        column.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && event.isStillSincePress()) {
                choose(valueAt(event));
            }
        });
        column.setOnMouseDragged(event -> {
            if (!event.isSecondaryButtonDown()) {
                select(anchor, placeAt(event));
            }
        });
        addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        focusedProperty().subscribe((before, now) -> point(null));
        sceneProperty().subscribe((before, now) -> point(null));
        ContextMenu menu = new ContextMenu(new MenuItem(""));
        menu.setOnShowing(event -> menu.getItems().setAll(menuItems()));
        setContextMenu(menu);
    }

    static String sheet() {
        return Objects.requireNonNull(OutputPane.class.getResource("console.css")).toExternalForm();
    }

    private List<MenuItem> menuItems() {
        MenuItem some = new MenuItem(say("Copy"));
        some.setDisable(!hasSelection());
        some.setOnAction(event -> copy());
        MenuItem all = new MenuItem(say("Copy all"));
        all.setOnAction(event -> copy(text()));
        return List.of(some, all);
    }

    /// @param onPoint receives the value that the user points at, and null when the user leaves it
    void setOnPoint(Consumer<@Nullable OutputValue> onPoint) {
        this.onPoint = onPoint;
    }

    /// Highlights values in the current lines.
    ///
    /// @param onChoose receives an offered value that the user chooses with a click or Enter
    void mark(ValueMarks valueMarks, Consumer<OutputValue> onChoose) {
        this.valueMarks = valueMarks;
        this.onChoose = onChoose;
        for (Row row : rows) {
            row.text.fontProperty().subscribe((before, now) -> drawMarks());
        }
        drawMarks();
    }

    private void drawMarks() {
        marks.getChildren().clear();
        for (Row row : rows) {
            for (OutputValue value : row.line.values()) {
                Mark mark = valueMarks.on(value);
                if (mark != Mark.NONE) {
                    OutputValue part = valueMarks.marked(value);
                    Bounds letters = behind(row, part.from(), part.to(), "").getLayoutBounds();
                    Rectangle plate =
                            new Rectangle(
                                    Math.round(letters.getMinX()) - MARK_GAP,
                                    Math.round(letters.getMinY()) + 1,
                                    Math.round(letters.getWidth()) + 2 * MARK_GAP,
                                    Math.round(letters.getHeight()) - 2);
                    String style = "v-terminal-" + mark.name().toLowerCase(Locale.ROOT);
                    plate.getStyleClass().addAll("v-terminal-mark", style);
                    plate.layoutXProperty().bind(row.text.layoutXProperty());
                    plate.layoutYProperty().bind(row.text.layoutYProperty());
                    marks.getChildren().add(plate);
                }
            }
        }
    }

    private boolean isOffered(@Nullable Pointed at) {
        return at != null && valueMarks.on(at.value) == Mark.OFFERED;
    }

    private void choose(@Nullable Pointed at) {
        if (at != null && isOffered(at)) {
            onChoose.accept(at.value);
        }
    }

    /// Replaces all lines, and scrolls to the top.
    void show(List<ConsoleLine> lines) {
        remove(rows.size());
        add(lines);
        follows = false;
        setVvalue(0);
        setHvalue(0);
    }

    /// Appends lines. If the last line was visible, the pane scrolls to the new end.
    void add(List<ConsoleLine> lines) {
        if (lines.isEmpty()) {
            return;
        }
        follows = getVvalue() >= getVmax() || column.getHeight() <= getViewportBounds().getHeight();
        List<Row> more =
                lines.stream().skip(Math.max(0, lines.size() - LINES_MAX)).map(this::row).toList();
        remove(rows.size() + more.size() - LINES_MAX);
        rows.addAll(more);
        column.getChildren().addAll(more.stream().map(Row::text).toList());
    }

    private Row row(ConsoleLine line) {
        Text text = new Text(line.text());
        text.getStyleClass().add("v-terminal-" + line.kind().name().toLowerCase(Locale.ROOT));
        if (line.kind() != ConsoleLine.Kind.OUTPUT) {
            text.wrappingWidthProperty().bind(wrapWidth);
        }
        return new Row(line, text);
    }

    private void remove(int count) {
        if (count > 0) {
            point(null);
            int first = column.getChildren().size() - rows.size();
            column.getChildren().remove(first, first + count);
            rows.subList(0, count).clear();
            select(Place.FIRST, Place.FIRST);
        }
    }

    void scrollToEnd() {
        follows = true;
        setVvalue(getVmax());
        setHvalue(0);
    }

    /// Scrolls back to the last line that was typed.
    void scrollToCommand() {
        follows = false;
        applyCss();
        layout();
        double hidden = column.getHeight() - getViewportBounds().getHeight();
        rows.reversed().stream()
                .filter(row -> hidden > 0 && row.line.kind() == ConsoleLine.Kind.TYPED)
                .findFirst()
                .map(row -> row.text.getBoundsInParent().getMinY() - column.getInsets().getTop())
                .ifPresent(top -> setVvalue(Math.min(1, top / hidden)));
    }

    /// @param size the font size, in pixels
    void setLetterSize(int size) {
        column.setStyle("-fx-font-size: " + size + "px;");
    }

    /// Returns all lines, joined by line breaks.
    String text() {
        return rows.stream().map(row -> row.line.text()).collect(Collectors.joining("\n"));
    }

    // ---- pointing ------------------------------------------------------------------------------

    private int rowAt(double y) {
        int at = 0;
        while (at < rows.size() - 1 && rows.get(at).text.getBoundsInParent().getMaxY() <= y) {
            at++;
        }
        return at;
    }

    private @Nullable Pointed valueAt(MouseEvent event) {
        if (rows.isEmpty()) {
            return null;
        }
        Row row = rows.get(rowAt(event.getY()));
        Point2D at = row.text.parentToLocal(event.getX(), event.getY());
        if (!row.text.getLayoutBounds().contains(at)) {
            return null;
        }
        int index = row.text.hitTest(at).getCharIndex();
        return row.line.values().stream()
                .filter(value -> value.from() <= index && index < value.to())
                .findFirst()
                .map(value -> new Pointed(row, value))
                .orElse(null);
    }

    private void point(@Nullable Pointed next) {
        if (Objects.equals(next, pointed)) {
            return;
        }
        pointed = next;
        light.getChildren().clear();
        column.setCursor(
                isOffered(next) ? Cursor.HAND : next == null ? Cursor.TEXT : Cursor.DEFAULT);
        setAccessibleText(next == null ? null : ValueMeaning.sentence(next.value));
        if (next != null) {
            light.getChildren()
                    .add(behind(next.row, next.value.from(), next.value.to(), "v-terminal-light"));
        }
        onPoint.accept(next == null ? null : next.value);
    }

    /// Points at the next value, or with -1 at the previous one. If no value is pointed at yet, it
    /// starts with the last value.
    private void pointAtNext(int step) {
        List<Pointed> all =
                rows.stream()
                        .flatMap(row -> row.line.values().stream().map(at -> new Pointed(row, at)))
                        .toList();
        if (!all.isEmpty()) {
            int at = all.indexOf(pointed);
            Pointed next = at < 0 ? all.getLast() : all.get(Math.floorMod(at + step, all.size()));
            point(next);
            setVvalue((double) rows.indexOf(next.row) / Math.max(1, rows.size() - 1));
            setHvalue((double) next.value.from() / next.row.line.text().length());
        }
    }

    private static Path behind(Row row, int from, int to, String style) {
        Path shape = new Path(row.text.getRangeShape(from, to, false));
        shape.getStyleClass().add(style);
        shape.layoutXProperty().bind(row.text.layoutXProperty());
        shape.layoutYProperty().bind(row.text.layoutYProperty());
        return shape;
    }

    // ---- selecting -----------------------------------------------------------------------------

    private Place placeAt(MouseEvent event) {
        if (rows.isEmpty()) {
            return Place.FIRST;
        }
        int at = rowAt(event.getY());
        Text text = rows.get(at).text;
        int index =
                text.hitTest(text.parentToLocal(event.getX(), event.getY())).getInsertionIndex();
        return new Place(at, Math.min(index, text.getText().length()));
    }

    /// A double click selects the line.
    private void press(MouseEvent event) {
        if (event.getButton() == MouseButton.PRIMARY && !rows.isEmpty()) {
            Place at = placeAt(event);
            if (event.getClickCount() > 1) {
                select(new Place(at.row, 0), endOf(at.row));
            } else {
                select(event.isShiftDown() ? anchor : at, at);
            }
        }
    }

    private Place endOf(int row) {
        return new Place(row, rows.get(row).line.text().length());
    }

    private void select(Place from, Place to) {
        anchor = from;
        caret = to;
        selection
                .getChildren()
                .setAll(
                        selected().stream()
                                .map(at -> behind(at.row, at.from, at.to, "v-terminal-selection"))
                                .toList());
    }

    private record Part(Row row, int from, int to) {}

    private List<Part> selected() {
        boolean isForward = Place.ORDER.compare(anchor, caret) < 0;
        Place first = isForward ? anchor : caret;
        Place last = isForward ? caret : anchor;
        return IntStream.range(first.row, hasSelection() ? last.row + 1 : first.row)
                .mapToObj(at ->
                        new Part(
                                rows.get(at),
                                at == first.row ? first.index : 0,
                                at == last.row ? last.index : endOf(at).index))
                .toList();
    }

    boolean hasSelection() {
        return !anchor.equals(caret);
    }

    /// Copies the selected text to the clipboard, and clears the selection.
    void copy() {
        if (hasSelection()) {
            copy(
                    selected().stream()
                            .map(part -> part.row.line.text().substring(part.from, part.to))
                            .collect(Collectors.joining("\n")));
            select(caret, caret);
        }
    }

    static void copy(String text) {
        ClipboardContent content = new ClipboardContent();
        content.putString(text);
        Clipboard.getSystemClipboard().setContent(content);
    }

    private void key(KeyEvent event) {
        KeyCode code = event.getCode();
        if (Modifiers.isShortcut(event) && code == KeyCode.C) {
            copy();
        } else if (Modifiers.isShortcut(event) && code == KeyCode.A && !rows.isEmpty()) {
            select(Place.FIRST, endOf(rows.size() - 1));
        } else if (code == KeyCode.LEFT || code == KeyCode.RIGHT) {
            pointAtNext(code == KeyCode.LEFT ? -1 : 1);
        } else if (code == KeyCode.ENTER && isOffered(pointed)) {
            choose(pointed);
        } else {
            return;
        }
        event.consume();
    }
}
