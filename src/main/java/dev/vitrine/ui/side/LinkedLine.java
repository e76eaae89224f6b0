package dev.vitrine.ui.side;

import dev.vitrine.picture.words.Link;
import dev.vitrine.picture.words.Link.Piece;
import dev.vitrine.ui.draw.MenuClicks;

import javafx.scene.AccessibleRole;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

import java.util.List;
import java.util.function.Consumer;

/// A text that wraps, and in which names and offsets are links.
final class LinkedLine extends TextFlow {
    private final Consumer<Link> open;
    private List<Object> shown = List.of();

    LinkedLine(Consumer<Link> open) {
        this.open = open;
        setMinWidth(0);
    }

    void show(List<Piece> pieces, String style) {
        show(pieces, style, List.of(), "");
    }

    /// Keeps its nodes while nothing changes, so that a link keeps the focus.
    ///
    /// @param more follows the text, in another style
    void show(List<Piece> pieces, String style, List<Piece> more, String moreStyle) {
        List<Object> next = List.of(pieces, style, more, moreStyle);
        if (!next.equals(shown)) {
            shown = next;
            getChildren().clear();
            pieces.forEach(each -> add(each, style));
            if (!pieces.isEmpty() && !more.isEmpty()) {
                add(new Piece("  ", null), moreStyle);
            }
            more.forEach(each -> add(each, moreStyle));
        }
    }

    private void add(Piece piece, String style) {
        Text text = new Text(piece.text());
        text.getStyleClass().add(style);
        Link link = piece.link();
        if (link != null) {
            text.getStyleClass().add("v-link");
            text.setAccessibleRole(AccessibleRole.HYPERLINK);
            text.setFocusTraversable(true);
            text.setOnMouseClicked(event -> {
                if (!MenuClicks.asksForMenu(event)) {
                    event.consume();
                    open.accept(link);
                }
            });
            text.setOnKeyPressed(event -> {
                if (event.getCode() == KeyCode.ENTER) {
                    event.consume();
                    open.accept(link);
                }
            });
        }
        getChildren().add(text);
    }
}
