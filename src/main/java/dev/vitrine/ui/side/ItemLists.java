package dev.vitrine.ui.side;

import javafx.collections.ObservableList;

import java.util.List;
import java.util.function.Function;

/// Changes the items of a list or a table as little as possible, so that it keeps its selection and
/// its cells.
final class ItemLists {
    private ItemLists() {}

    /// For rows that keep their places.
    static <T> void update(ObservableList<T> items, List<T> next) {
        items.remove(Math.min(items.size(), next.size()), items.size());
        for (int i = 0; i < items.size(); i++) {
            if (!items.get(i).equals(next.get(i))) {
                items.set(i, next.get(i));
            }
        }
        items.addAll(next.subList(items.size(), next.size()));
    }

    /// For rows of which the newest is first.
    ///
    /// @param identity the same for a row before and after it changes
    static <T> void updateNewestFirst(
            ObservableList<T> items, List<T> next, Function<T, ?> identity) {
        int added =
                items.isEmpty()
                        ? -1
                        : next.stream()
                                .<Object>map(identity)
                                .toList()
                                .indexOf(identity.apply(items.getFirst()));
        if (added < 0) {
            items.setAll(next);
        } else {
            items.addAll(0, next.subList(0, added));
            update(items, next);
        }
    }
}
