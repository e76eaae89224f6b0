package dev.vitrine.ui.catalogue;

import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.ui.panel.PanelStyles;

import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Scrolls the rows of the course page, and adds the cards that come into view.
final class CardScroll extends ScrollPane {
    /// The space above a revealed node, for the heading of its part.
    private static final double ABOVE = 80;

    private static final double BELOW = 16;

    /// New cards can make their rows higher, which moves other cards into view or out of it.
    private static final int LAYOUTS_MAX = 4;

    /// @param isJump whether the node goes to the top of the view, and not only into the view
    private record Target(Node node, boolean isJump) {}

    private final VBox column = new VBox();
    private List<CardGrid> grids = List.of();

    /// The node to scroll to in the next layout.
    private @Nullable Target target;

    /// The top of the view after the last layout; infinite before the first layout of the rows.
    private double lastTop = Double.POSITIVE_INFINITY;

    CardScroll() {
        column.getStyleClass().add("v-course-parts");
        column.setMinWidth(0);
        setContent(column);
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        getStyleClass().add(PanelStyles.QUIET);
        vvalueProperty().subscribe((_, _) -> requestLayout());
    }

    void setRows(List<Node> rows) {
        grids = rows.stream().filter(CardGrid.class::isInstance).map(CardGrid.class::cast).toList();
        target = null;
        lastTop = Double.POSITIVE_INFINITY;
        column.getChildren().setAll(rows);
    }

    List<Node> rows() {
        return column.getChildrenUnmodifiable();
    }

    List<CardGrid> grids() {
        return grids;
    }

    /// The lessons of all grids, in order.
    List<Entry> lessons() {
        return grids.stream().flatMap(grid -> grid.lessons().stream()).toList();
    }

    /// Returns the card of one of the [#lessons], and adds it if it is missing.
    LessonCard card(Entry lesson) {
        return grids.stream()
                .filter(grid -> grid.lessons().contains(lesson))
                .findFirst()
                .orElseThrow()
                .card(lesson);
    }

    /// Whether a node is in one of the rows.
    boolean has(Node node) {
        return Stream.iterate(node, Objects::nonNull, Node::getParent).anyMatch(column::equals);
    }

    /// Scrolls just far enough to show a node, in the next layout.
    void reveal(Node node) {
        target = new Target(node, false);
        requestLayout();
    }

    /// Scrolls a row to the top of the view, in the next layout.
    void jumpTo(Node row) {
        target = new Target(row, true);
        requestLayout();
    }

    /// Cancels [#reveal] and [#jumpTo].
    void stay() {
        target = null;
    }

    /// Whether a row begins near the top of the view or above it. At the end, all rows count.
    boolean hasReached(Node row) {
        return row.getLayoutY() <= top() + ABOVE || (hiddenHeight() > 0 && getVvalue() >= 1);
    }

    /// Scrolls to the target, and adds the cards in view. Call it once this pane has its size.
    ///
    /// @return whether the view has moved, except by [#jumpTo]
    boolean update() {
        layout();
        if (viewHeight() <= 0) {
            return false;
        }
        Target wanted = target;
        target = null;
        boolean hasNewCards = true;
        for (int i = 0; i < LAYOUTS_MAX && hasNewCards; i++) {
            if (wanted != null && has(wanted.node())) {
                scrollTo(wanted);
            }
            hasNewCards = showCardsInView();
            layout();
        }
        boolean hasMoved = Math.abs(top() - lastTop) > 1;
        lastTop = top();
        return hasMoved && (wanted == null || !wanted.isJump());
    }

    private void scrollTo(Target wanted) {
        Node node = wanted.node();
        Bounds at = column.sceneToLocal(node.localToScene(node.getLayoutBounds()));
        double top =
                wanted.isJump()
                        ? at.getMinY() - column.getInsets().getTop()
                        : Math.min(
                                Math.max(top(), at.getMaxY() + BELOW - viewHeight()),
                                at.getMinY() - ABOVE);
        setVvalue(hiddenHeight() > 0 ? Math.clamp(top / hiddenHeight(), 0, 1) : 0);
    }

    private boolean showCardsInView() {
        boolean hasNewCards = false;
        for (CardGrid grid : grids) {
            double top = top() - grid.getLayoutY();
            hasNewCards |= grid.showBetween(top, top + viewHeight());
        }
        return hasNewCards;
    }

    private double viewHeight() {
        return getViewportBounds().getHeight();
    }

    private double hiddenHeight() {
        return Math.max(0, column.getHeight() - viewHeight());
    }

    private double top() {
        return getVvalue() * hiddenHeight();
    }
}
