package dev.vitrine.ui.catalogue;

import dev.vitrine.presenter.Catalogue.Entry;

import javafx.geometry.Orientation;
import javafx.scene.layout.Region;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Gatherers;

/// Lays out lesson cards in rows. All cards have the same width, and the cards of one row have the
/// same height. The grid reserves the room of all rows, and adds a card only on request.
final class CardGrid extends Region {
    private static final double CARD_WIDTH_MIN = 190;

    /// Enough for a title and a subtitle of two lines each. Longer texts make their row higher.
    private static final double ROW_HEIGHT_MIN = 224;

    private static final double GAP = 12;

    private final List<Entry> lessons;
    private final Function<Entry, LessonCard> cardOf;

    /// The cards that were added, by their index in `lessons`.
    private final NavigableMap<Integer, LessonCard> cards = new TreeMap<>();

    /// The cache of the heights of the rows, by the width of the grid; null after a card changed.
    private @Nullable Map<Double, double[]> heights;

    CardGrid(List<Entry> lessons, Function<Entry, LessonCard> cardOf) {
        this.lessons = lessons;
        this.cardOf = cardOf;
    }

    private static int columns(double width) {
        return Math.max(1, (int) ((width + GAP) / (CARD_WIDTH_MIN + GAP)));
    }

    private static double cardWidth(double width) {
        return Math.max(CARD_WIDTH_MIN, Math.floor((width + GAP) / columns(width) - GAP));
    }

    List<Entry> lessons() {
        return lessons;
    }

    /// The lessons, row by row.
    List<List<Entry>> rows() {
        return lessons.stream().gather(Gatherers.windowFixed(columns(getWidth()))).toList();
    }

    /// Returns the card of one of the grid's lessons, and adds it if it is missing.
    LessonCard card(Entry lesson) {
        int index = lessons.indexOf(lesson);
        LessonCard card = cards.get(index);
        if (card == null) {
            card = cardOf.apply(lesson);
            cards.put(index, card);
            // Tab follows the order of the children.
            getChildren().add(cards.headMap(index).size(), card);
        }
        return card;
    }

    /// Adds the cards of the rows between two heights in the grid, and requests their pictures.
    ///
    /// @return whether a card was missing
    boolean showBetween(double top, double bottom) {
        int before = cards.size();
        List<List<Entry>> rows = rows();
        double[] rowHeights = rowHeights(getWidth());
        double y = 0;
        for (int row = 0; row < rows.size() && y < bottom; row++) {
            if (y + rowHeights[row] > top) {
                rows.get(row).forEach(this::show);
            }
            y += rowHeights[row] + GAP;
        }
        return cards.size() > before;
    }

    private void show(Entry lesson) {
        boolean isMissing = !cards.containsKey(lessons.indexOf(lesson));
        LessonCard card = card(lesson);
        if (isMissing) {
            // The layout is under way, so this frame's styles are already applied.
            card.applyCss();
        }
        card.loadPicture();
    }

    private double[] rowHeights(double width) {
        if (heights == null) {
            heights = new HashMap<>();
        }
        return heights.computeIfAbsent(width, this::measureRows);
    }

    private double[] measureRows(double width) {
        int columns = columns(width);
        double[] rows = new double[Math.ceilDiv(lessons.size(), columns)];
        Arrays.fill(rows, ROW_HEIGHT_MIN);
        cards.forEach((index, card) -> {
            int row = index / columns;
            rows[row] = Math.max(rows[row], Math.ceil(card.prefHeight(cardWidth(width))));
        });
        return rows;
    }

    @Override
    public void requestLayout() {
        heights = null;
        super.requestLayout();
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computeMinWidth(double height) {
        return CARD_WIDTH_MIN;
    }

    @Override
    protected double computePrefWidth(double height) {
        return CARD_WIDTH_MIN;
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        double[] rows = rowHeights(width);
        return top(rows, rows.length);
    }

    private static double top(double[] rowHeights, int row) {
        return Arrays.stream(rowHeights, 0, row).sum() + row * GAP;
    }

    @Override
    protected void layoutChildren() {
        int columns = columns(getWidth());
        double width = cardWidth(getWidth());
        double[] rows = rowHeights(getWidth());
        cards.forEach((index, card) -> {
            int row = index / columns;
            int column = index % columns;
            card.resizeRelocate(column * (width + GAP), top(rows, row), width, rows[row]);
        });
    }
}
