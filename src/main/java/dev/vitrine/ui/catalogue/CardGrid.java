package dev.vitrine.ui.catalogue;

import javafx.geometry.Orientation;
import javafx.scene.layout.Region;

import java.util.List;
import java.util.stream.Gatherers;

/// Lays out lesson cards in rows. All cards have the same width, and the cards of one row have the
/// same height.
final class CardGrid extends Region {
    private static final double CARD_WIDTH_MIN = 190;
    private static final double GAP = 12;

    private final List<LessonCard> cards;

    CardGrid(List<LessonCard> cards) {
        this.cards = cards;
        getChildren().setAll(cards);
    }

    private static int columns(double width) {
        return Math.max(1, (int) ((width + GAP) / (CARD_WIDTH_MIN + GAP)));
    }

    private static double cardWidth(double width) {
        return Math.max(CARD_WIDTH_MIN, Math.floor((width + GAP) / columns(width) - GAP));
    }

    /// The cards, row by row.
    List<List<LessonCard>> rows() {
        return rows(getWidth());
    }

    private List<List<LessonCard>> rows(double width) {
        return cards.stream().gather(Gatherers.windowFixed(columns(width))).toList();
    }

    private static double height(List<LessonCard> row, double cardWidth) {
        return Math.ceil(
                row.stream().mapToDouble(card -> card.prefHeight(cardWidth)).max().orElse(0));
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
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
        return rows(width).stream().mapToDouble(row -> height(row, cardWidth(width)) + GAP).sum();
    }

    @Override
    protected void layoutChildren() {
        double width = cardWidth(getWidth());
        double y = 0;
        for (List<LessonCard> row : rows()) {
            double height = height(row, width);
            for (int column = 0; column < row.size(); column++) {
                row.get(column).resizeRelocate(column * (width + GAP), y, width, height);
            }
            y += height + GAP;
        }
    }
}
