package dev.vitrine.ui.catalogue;

import dev.vitrine.presenter.Catalogue.Entry;

import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyEvent;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Moves the focus among the cards with the arrow keys, Home and End, and scrolls the focused
/// control into view.
final class CardFocus {
    private final CardScroll scroll;
    private final NextLesson next;
    private final Runnable onChange;

    /// The lesson whose card had the focus last; null after another control of the rows had it.
    private @Nullable Path current;

    /// The control of the rows that had the focus last.
    private @Nullable Node last;

    /// @param onChange runs when the focus has moved within the rows
    CardFocus(CardScroll scroll, NextLesson next, Runnable onChange) {
        this.scroll = scroll;
        this.next = next;
        this.onChange = onChange;
        // Use a filter, because a button would otherwise move the focus itself, to the nearest
        // control.
        scroll.addEventFilter(KeyEvent.KEY_PRESSED, this::move);
        // Unlike `Node.focused`, the focus owner also changes while another window is active.
        scroll.sceneProperty()
                .flatMap(Scene::focusOwnerProperty)
                .subscribe((_, owner) -> {
                    if (owner != null && scroll.has(owner)) {
                        onFocus(owner);
                    }
                });
    }

    /// The lesson whose card had the focus last, if the page still lists it.
    Optional<Entry> current() {
        return scroll.lessons().stream().filter(each -> each.file().equals(current)).findFirst();
    }

    void forget() {
        current = null;
        last = null;
    }

    /// Whether a control of the rows has the focus.
    boolean isInRows() {
        Node owner = scroll.getScene() == null ? null : scroll.getScene().getFocusOwner();
        return owner != null && scroll.has(owner);
    }

    void focus(Entry lesson) {
        LessonCard card = scroll.card(lesson);
        card.focus();
        select(lesson);
        scroll.reveal(card);
    }

    void focusFirstCard() {
        scroll.lessons().stream().findFirst().ifPresent(this::focus);
    }

    /// Focuses the current card. Without one, it focuses the first control.
    void focusCurrent() {
        current().ifPresentOrElse(this::focus, () -> focusFirstIn(scroll.rows()));
    }

    /// Focuses the first control in a row or below it.
    void focusFrom(Node row) {
        focusFirstIn(scroll.rows().stream().dropWhile(each -> !each.equals(row)).toList());
    }

    private void focusFirstIn(List<Node> rows) {
        for (Node row : rows) {
            if (row instanceof CardGrid grid) {
                focus(grid.lessons().getFirst());
                return;
            }
            Node control = row.lookup(row instanceof QuestionList ? ".hyperlink" : ".button");
            if (control != null) {
                control.requestFocus();
                return;
            }
        }
    }

    /// Gives the focus back to the control that had it last, and does not scroll to it.
    void restore() {
        if (last != null && scroll.has(last)) {
            last.requestFocus();
            scroll.stay();
        } else {
            focusCurrent();
        }
    }

    private void onFocus(Node owner) {
        last = owner;
        Node shown = owner;
        if (owner.getParent() instanceof LessonCard card) {
            select(card.entry());
            shown = card;
        } else {
            current = null;
            onChange.run();
            if (next.equals(owner.getParent())) {
                shown = next;
            } else if (!scroll.lessons().isEmpty()) {
                // Shift+Tab leads from the puzzles to the last card.
                scroll.card(scroll.lessons().getLast());
            }
        }
        // A control must not move away between the press and the release of the mouse button.
        if (!owner.isHover()) {
            scroll.reveal(shown);
        }
    }

    private void select(Entry lesson) {
        current = lesson.file();
        // Tab reaches only cards that exist.
        List<Entry> all = scroll.lessons();
        scroll.card(nearest(all, all.indexOf(lesson) - 1));
        scroll.card(nearest(all, all.indexOf(lesson) + 1));
        onChange.run();
    }

    private void move(KeyEvent event) {
        List<Entry> all = scroll.lessons();
        if (all.isEmpty() || !(event.getTarget() instanceof Node owner)) {
            return;
        }
        if (owner.getParent() instanceof LessonCard card) {
            moveFrom(card.entry(), all, event);
        } else if (next.equals(owner.getParent())) {
            switch (event.getCode()) {
                case DOWN, HOME -> focus(all.getFirst());
                case END -> focus(all.getLast());
                default -> {
                    return;
                }
            }
            event.consume();
        }
    }

    private void moveFrom(Entry from, List<Entry> all, KeyEvent event) {
        switch (event.getCode()) {
            case LEFT -> focus(nearest(all, all.indexOf(from) - 1));
            case RIGHT -> focus(nearest(all, all.indexOf(from) + 1));
            case UP -> moveByRows(from, -1);
            case DOWN -> moveByRows(from, 1);
            case HOME -> focus(all.getFirst());
            case END -> focus(all.getLast());
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void moveByRows(Entry from, int step) {
        List<List<Entry>> rows =
                scroll.grids().stream().flatMap(grid -> grid.rows().stream()).toList();
        List<Entry> row =
                rows.stream().filter(each -> each.contains(from)).findFirst().orElseThrow();
        int to = rows.indexOf(row) + step;
        if (to < 0 && scroll.has(next)) {
            focusFrom(next);
        } else {
            focus(nearest(nearest(rows, to), row.indexOf(from)));
        }
    }

    private static <T> T nearest(List<T> list, int index) {
        return list.get(Math.clamp(index, 0, list.size() - 1));
    }
}
