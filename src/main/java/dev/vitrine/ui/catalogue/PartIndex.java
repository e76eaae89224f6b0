package dev.vitrine.ui.catalogue;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.LiveText;

import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The index of the course page. Selecting an item scrolls the page to its row, and Enter moves the
/// focus there.
final class PartIndex extends ListView<PartIndex.Item> {
    private static final double WIDTH = 240;

    /// The width of a cell's texts. It leaves room for the padding and the scroll bar.
    private static final double TEXT_WIDTH = 192;

    private static final PseudoClass SECTION = PseudoClass.getPseudoClass("section");

    /// @param row the row of the page at which the part begins
    /// @param lessons the lessons to count; empty for no count
    /// @param isSection whether it is the heading of several parts
    record Item(String title, Node row, List<Entry> lessons, boolean isSection) {}

    private final Consumer<Node> scrollTo;

    /// Whether the page changes the selection, and not the user.
    private boolean isFollowing;

    PartIndex(Consumer<Node> scrollTo, Consumer<Node> focus) {
        this.scrollTo = scrollTo;
        setId("course-index");
        LiveText.setAccessibleText(this, english("Parts of the course"));
        setMinWidth(WIDTH);
        setPrefWidth(WIDTH);
        setCellFactory(_ -> new ItemCell(scrollTo));
        getSelectionModel().selectedItemProperty().subscribe((_, _) -> onSelection());
        addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    Item item = getSelectionModel().getSelectedItem();
                    if (event.getCode() == KeyCode.ENTER && item != null) {
                        focus.accept(item.row());
                        event.consume();
                    }
                });
    }

    private void onSelection() {
        Item item = getSelectionModel().getSelectedItem();
        if (item != null && !isFollowing) {
            scrollTo.accept(item.row());
        }
    }

    void show(List<Item> items) {
        isFollowing = true;
        getItems().setAll(items);
        isFollowing = false;
    }

    /// Selects the last item whose row the page has reached.
    void follow(Predicate<Node> isReached) {
        long reached = getItems().stream().map(Item::row).filter(isReached).count();
        int index = Math.max(0, (int) reached - 1);
        if (getItems().isEmpty() || index == getSelectionModel().getSelectedIndex()) {
            return;
        }
        isFollowing = true;
        getSelectionModel().select(index);
        isFollowing = false;
        // `ListView.scrollTo` would also move an item that is in view.
        if (isVisible() && lookup(".virtual-flow") instanceof VirtualFlow<?> flow) {
            flow.scrollTo(index);
        }
    }

    private static final class ItemCell extends ListCell<Item> {
        private final Label title = PanelParts.text("", "v-index-title");
        private final Label count = PanelParts.label("", "v-index-count");
        private final HBox texts = new HBox(8, title, count);

        ItemCell(Consumer<Node> scrollTo) {
            title.setMaxWidth(Double.MAX_VALUE);
            HBox.setHgrow(title, Priority.ALWAYS);
            count.setMinWidth(USE_PREF_SIZE);
            texts.setPrefWidth(TEXT_WIDTH);
            texts.setMinWidth(TEXT_WIDTH);
            texts.setMaxWidth(TEXT_WIDTH);
            setGraphic(texts);
            setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
            // A click on the selected item does not change the selection.
            setOnMouseClicked(_ -> {
                if (!isEmpty()) {
                    scrollTo.accept(getItem().row());
                }
            });
        }

        @Override
        protected void updateItem(@Nullable Item item, boolean isEmpty) {
            super.updateItem(item, isEmpty);
            title.setText(item == null ? "" : item.title());
            pseudoClassStateChanged(SECTION, item != null && item.isSection());
            if (item == null || item.lessons().isEmpty()) {
                count.setText("");
                setAccessibleText(title.getText());
            } else {
                int done = Catalogue.done(item.lessons());
                int all = item.lessons().size();
                count.setText(done + "/" + all);
                setAccessibleText(item.title() + ", " + say("%d of %d done", done, all));
            }
        }

        /// A long title wraps, so the theme's fixed height does not apply.
        @Override
        protected double computePrefHeight(double width) {
            return snappedTopInset() + texts.prefHeight(TEXT_WIDTH) + snappedBottomInset();
        }
    }
}
