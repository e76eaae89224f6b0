package dev.vitrine.picture.frames.grid;

import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Assigns the groups to the grid's columns. Groups of different topics can share a column, as in a
/// pipeline.
///
/// @param hidden the groups without a column
record GroupSpans(List<Span> spans, int columns, List<GridGroup> hidden) {

    /// The frame of one group in a column.
    ///
    /// @param first the index of the first topic that the frame covers
    /// @param last the index of the last such topic
    record Span(GridGroup readers, int column, int first, int last) {}

    /// @param inView the groups that read these topics keep their columns longest
    static GroupSpans of(GridModel model, int columnsMax, boolean shares, List<TopicView> inView) {
        List<GridGroup> kept = new ArrayList<>(model.readers());
        List<GridGroup> hidden = new ArrayList<>();
        List<GridGroup> byRank = new ArrayList<>(kept);
        byRank.sort(
                Comparator.comparing((GridGroup each) ->
                                each.isSelected() || inView.stream().anyMatch(each::reads))
                        .thenComparingInt(GridGroup::rank)
                        .reversed());
        int most = columnsMax * (shares ? Math.max(1, model.topics().size()) : 1);
        while (true) {
            if (kept.size() <= most) {
                List<List<Span>> columns = columns(model.topics(), kept, shares);
                if (columns.size() <= columnsMax) {
                    return new GroupSpans(stretched(columns, model), columns.size(), hidden);
                }
            }
            GridGroup least = byRank.removeLast();
            kept.remove(least);
            hidden.addFirst(least);
        }
    }

    private static List<List<Span>> columns(
            List<TopicView> topics, List<GridGroup> groups, boolean shares) {
        List<List<Span>> columns = new ArrayList<>();
        for (GridGroup group : groups) {
            List<Integer> read =
                    IntStream.range(0, topics.size())
                            .filter(i -> shares && group.reads(topics.get(i)))
                            .boxed()
                            .toList();
            int first = read.isEmpty() ? 0 : read.getFirst();
            int last = read.isEmpty() ? Integer.MAX_VALUE : read.getLast();
            int column = 0;
            while (column < columns.size()
                    && columns.get(column).stream()
                            .anyMatch(other -> other.first <= last && first <= other.last)) {
                column++;
            }
            if (column == columns.size()) {
                columns.add(new ArrayList<>());
            }
            columns.get(column).add(new Span(group, column, first, last));
        }
        return columns;
    }

    /// Stretches the frames of each column, so that they fill it from top to bottom.
    private static List<Span> stretched(List<List<Span>> columns, GridModel model) {
        List<Span> all = new ArrayList<>();
        for (List<Span> column : columns) {
            column.sort(Comparator.comparingInt(Span::first));
            for (int i = 0; i < column.size(); i++) {
                Span span = column.get(i);
                int next = i + 1 < column.size() ? column.get(i + 1).first : model.topics().size();
                all.add(new Span(span.readers, span.column, i == 0 ? 0 : span.first, next - 1));
            }
        }
        return all;
    }

    /// Whether a frame begins at a topic, and so another one ends before it.
    boolean beginAt(int topic) {
        return spans.stream().anyMatch(span -> span.first == topic);
    }
}
