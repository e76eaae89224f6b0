package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import static java.util.Objects.requireNonNull;

import dev.vitrine.engine.frame.DecodedField;
import dev.vitrine.engine.frame.DecodedFrame;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.messages.ExchangeText;
import dev.vitrine.picture.messages.FieldText;
import dev.vitrine.picture.messages.FrameDifference;
import dev.vitrine.picture.messages.HexRows;
import dev.vitrine.picture.messages.HexRows.Piece;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.run.RecordedExchange;
import dev.vitrine.ui.model.Inspection.Table;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.control.Tooltip;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeTableColumn;
import javafx.scene.control.TreeTableRow;
import javafx.scene.control.TreeTableView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// All fields of a request or its answer as a tree, and its bytes below. A field and its bytes
/// select each other. It also lists what has changed since the request before.
final class FramePane extends VBox {
    private static final int NARROW_BYTES = 8;
    private static final int WIDE_BYTES = 16;

    /// From this width on a line has sixteen bytes.
    private static final double WIDE_FROM = 560;

    private static final double BYTES_SHARE = 0.36;
    private static final int DIFFERENCES_SEEN = 14;

    private enum Part {
        REQUEST(english("Request")),
        RESPONSE(english("Response")),
        DIFFERENCE(english("Difference"));

        private final String english;

        Part(String english) {
            this.english = english;
        }
    }

    private final ToggleGroup parts = new ToggleGroup();
    private final Label size = PanelParts.label("", Styles.MUTED);
    private final Label problem = PanelParts.text("", Styles.MUTED);
    private final TreeTableView<DecodedField> tree = new TreeTableView<>();
    private final ListView<Integer> lines = new ListView<>();

    /// Counts the changes of the bytes and of their marks. The cells follow it.
    private final IntegerProperty markings = new SimpleIntegerProperty();

    private final DataTable differences = new DataTable(DIFFERENCES_SEEN, _ -> {});
    private FieldText text = new FieldText(Snapshot.EMPTY);
    private HexRows hex = new HexRows(new byte[0], NARROW_BYTES);
    private @Nullable RecordedExchange exchange;

    FramePane() {
        super(6);
        HBox head = new HBox(4);
        head.setAlignment(Pos.CENTER_LEFT);
        for (Part each : Part.values()) {
            ToggleButton button = new ToggleButton();
            button.setId("wire-" + each.name().toLowerCase(Locale.ROOT));
            button.getStyleClass().add(PanelStyles.SMALL);
            button.setUserData(each);
            button.setToggleGroup(parts);
            LiveText.setText(button, each.english);
            button.setOnAction(_ -> show(each));
            head.getChildren().add(button);
        }
        head.getChildren().addAll(PanelParts.gap(), size);
        setUpTree();
        lines.setId("message-bytes");
        lines.getStyleClass().add("v-hex");
        lines.setCellFactory(_ -> new HexCell());
        lines.setMinHeight(0);
        lines.prefHeightProperty().bind(heightProperty().multiply(BYTES_SHARE));
        LiveText.setAccessibleText(lines, english("Bytes"));
        RowCopying.install(lines, index -> hex.text(index));
        differences.setId("message-differences");
        problem.setId("message-problem");
        setVgrow(tree, Priority.ALWAYS);
        setMinHeight(0);
        setPrefHeight(0);
        getChildren().addAll(head, problem, tree, lines, differences);
        widthProperty().subscribe(() -> showBytes(hex.bytes()));
    }

    private void setUpTree() {
        tree.setId("message-tree");
        tree.getStyleClass().add("v-data");
        tree.setShowRoot(false);
        tree.setFixedCellSize(DataTable.ROW_HEIGHT);
        tree.setColumnResizePolicy(TreeTableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        tree.setMinHeight(0);
        tree.setPrefSize(0, 0);
        LiveText.setAccessibleText(tree, english("All fields"));
        addColumn(english("field"), 0.52, DecodedField::name);
        addColumn(english("value"), 0.27, this::valueOf);
        addColumn(english("type"), 0.17, DecodedField::type);
        tree.setRowFactory(_ -> {
            TreeTableRow<DecodedField> row = new TreeTableRow<>();
            row.itemProperty()
                    .subscribe(field ->
                            row.setTooltip(field == null ? null : new Tooltip(text.tip(field))));
            return row;
        });
        tree.getSelectionModel().selectedItemProperty().subscribe((_, _) -> markBytes());
        RowCopying.install(
                tree,
                () -> marked().map(text::tip).orElse(""),
                () -> outline(tree.getRoot(), "").collect(Collectors.joining("\n")));
    }

    /// The tooltip explains lengths and counts.
    private String valueOf(DecodedField field) {
        String note = text.note(field);
        if (field.kind() == DecodedField.Kind.FRAMING && !note.isEmpty()) {
            // A compact length or count is stored as one more.
            note = Long.parseLong(field.value()) - 1 + " + 1";
        }
        return FieldText.value(field) + (note.isEmpty() ? "" : " (" + note + ")");
    }

    private Stream<String> outline(TreeItem<DecodedField> parent, String indent) {
        return parent.getChildren().stream()
                .flatMap(each ->
                        Stream.concat(
                                Stream.of(
                                        (indent
                                                        + each.getValue().name()
                                                        + " "
                                                        + FieldText.value(each.getValue()))
                                                .stripTrailing()),
                                outline(each, indent + "  ")));
    }

    private void addColumn(String english, double share, Function<DecodedField, String> value) {
        TreeTableColumn<DecodedField, String> column = new TreeTableColumn<>();
        LiveText.keep(column.textProperty(), () -> say(english));
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellValueFactory(
                cell -> new ReadOnlyStringWrapper(value.apply(cell.getValue().getValue())));
        tree.widthProperty().subscribe(width -> column.setPrefWidth(width.doubleValue() * share));
        tree.getColumns().add(column);
    }

    /// @param at the position of the field to select; -1 for none
    void show(RecordedExchange next, boolean isAnswer, int at) {
        exchange = next;
        text = new FieldText(next.then());
        show(isAnswer ? Part.RESPONSE : Part.REQUEST);
        selectFieldAt(at);
    }

    private void show(Part part) {
        parts.getToggles().forEach(each -> each.setSelected(each.getUserData() == part));
        RecordedExchange now = requireNonNull(exchange);
        boolean isAnswer = part == Part.RESPONSE;
        DecodedFrame frame =
                isAnswer ? now.bytes().decodedResponse() : now.bytes().decodedRequest();
        byte[] bytes = isAnswer ? now.bytes().response() : now.bytes().request();
        boolean hasFields = frame != null && bytes != null && part != Part.DIFFERENCE;
        int length = isAnswer ? now.bytes().responseBytes() : now.bytes().requestBytes();
        size.setText(
                "v"
                        + now.message().version()
                        + (hasFields ? ", " + NumberFormats.grouped(length) + " B" : ""));
        PanelParts.show(tree, hasFields);
        PanelParts.show(lines, hasFields);
        PanelParts.show(differences, false);
        if (frame == null || bytes == null) {
            tell(ExchangeText.whyMissing(now.message(), isAnswer));
        } else if (part == Part.DIFFERENCE) {
            compare(frame, now);
        } else {
            tell(
                    frame.problem().isEmpty()
                            ? ""
                            : say("! Not everything could be decoded: %s", frame.problem()));
            TreeItem<DecodedField> root = new TreeItem<>(frame.parts().getFirst());
            frame.parts().forEach(each -> root.getChildren().add(itemOf(each)));
            tree.setRoot(root);
            showBytes(bytes);
        }
    }

    private void tell(String sentence) {
        problem.setText(sentence);
        PanelParts.show(problem, !sentence.isEmpty());
    }

    private static TreeItem<DecodedField> itemOf(DecodedField field) {
        TreeItem<DecodedField> item = new TreeItem<>(field);
        item.getChildren().setAll(field.parts().stream().map(FramePane::itemOf).toList());
        item.setExpanded(field.parts().size() > 1);
        return item;
    }

    private void compare(DecodedFrame frame, RecordedExchange now) {
        DecodedFrame before = now.previous().decodedRequest();
        if (before == null) {
            tell(
                    say(
                            "No earlier %s request from %s to this broker is kept.",
                            now.message().api(), now.message().from()));
            return;
        }
        List<List<String>> rows =
                FrameDifference.between(before, frame).stream()
                        .map(each -> List.of(each.path(), each.before(), each.now()))
                        .toList();
        tell(
                say(
                        rows.isEmpty()
                                ? "No differences"
                                : "Changes since the previous request with the same client, broker"
                                        + " and API"));
        differences.show(
                Table.of(say("Difference"), List.of(say("field"), say("before"), say("now")), rows),
                new Mentions(Snapshot.EMPTY));
        PanelParts.show(differences, !rows.isEmpty());
    }

    private void showBytes(byte[] bytes) {
        hex = new HexRows(bytes, getWidth() >= WIDE_FROM ? WIDE_BYTES : NARROW_BYTES);
        lines.getItems().setAll(IntStream.range(0, hex.count()).boxed().toList());
        markBytes();
    }

    private Optional<DecodedField> marked() {
        return Optional.ofNullable(tree.getSelectionModel().getSelectedItem())
                .map(TreeItem::getValue);
    }

    private void markBytes() {
        markings.set(markings.get() + 1);
        if (!lines.isHover()) {
            marked().ifPresent(
                            field -> lines.scrollTo(Math.max(0, field.from() / hex.perRow() - 1)));
        }
    }

    /// Selects the smallest field that has a byte.
    private void selectFieldAt(int at) {
        TreeItem<DecodedField> item = tree.getRoot();
        if (at < 0 || item == null) {
            return;
        }
        while (item.getParent() == null || !item.getValue().isLeaf()) {
            item.setExpanded(true);
            item =
                    item.getChildren().stream()
                            .filter(each ->
                                    each.getValue().from() <= at && at < each.getValue().to())
                            .findFirst()
                            .orElse(null);
            if (item == null) {
                return;
            }
        }
        tree.getSelectionModel().select(item);
        tree.scrollTo(Math.max(0, tree.getRow(item) - 4));
    }

    private final class HexCell extends ListCell<Integer> {
        HexCell() {
            markings.subscribe((_, _) -> updateItem(getItem(), isEmpty()));
        }

        @Override
        protected void updateItem(@Nullable Integer index, boolean empty) {
            super.updateItem(index, empty);
            boolean isLine = index != null && index < hex.count();
            setGraphic(
                    index != null && isLine
                            ? new HBox(
                                    hex.row(index).stream().map(this::label).toArray(Node[]::new))
                            : null);
            setAccessibleText(index != null && isLine ? hex.text(index) : null);
        }

        private Label label(Piece piece) {
            Label label = new Label(piece.text());
            label.setMinWidth(USE_PREF_SIZE);
            int at = piece.at();
            if (at < 0) {
                label.getStyleClass().add("v-hex-position");
            } else {
                label.setOnMousePressed(_ -> selectFieldAt(at));
            }
            if (marked().filter(field -> field.from() <= at && at < field.to()).isPresent()) {
                label.getStyleClass().add("v-hex-marked");
            }
            return label;
        }
    }
}
