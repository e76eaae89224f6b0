package dev.vitrine.picture.frames.geometry;

import static dev.vitrine.picture.frames.geometry.StageGeometry.clamp;

import dev.vitrine.picture.frames.geometry.StageGeometry.Cards;
import dev.vitrine.picture.frames.geometry.StageGeometry.Header;
import dev.vitrine.picture.frames.geometry.StageGeometry.Load;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Lays out the cards of a lesson in one column, with cells as high as possible. A card is only as
/// high as its own rows, and a card without rows is only its header. Headers and gaps shrink before
/// the cells do.
///
/// @param gap the minimum distance between two cards
/// @param cellMin the minimum cell height at which this header and gap are used
record CardColumn(double header, double gap, double foot, double cellMin) {
    private static final double CELL_GOOD = 44;
    private static final double LOW_FOOT = 6;

    private static final CardColumn ALONE =
            new CardColumn(52, 0, RowCardLayout.CARD_FOOT, CELL_GOOD);
    private static final CardColumn WIDE =
            new CardColumn(42, 28, RowCardLayout.CARD_FOOT, CELL_GOOD);

    /// The label of a copy line still fits between two cards.
    private static final CardColumn SNUG = new CardColumn(34, 22, LOW_FOOT, 22);

    private static final CardColumn LOW = new CardColumn(34, 12, LOW_FOOT, RecordMeasures.CELL_MIN);
    private static final int ALONE_ROWS_MAX = 2;

    /// The cards at [ZoomLevel#RECORDS]; empty if they do not fit into one column.
    static Optional<Cards> ofRecords(Box brokers, Load load) {
        double max =
                load.aroundCells()
                        + load.optional()
                        + RecordMeasures.LARGE_MAX
                        + RecordMeasures.SPACING_MAX;
        boolean isAlone = load.brokers() == 1 && load.rows() <= ALONE_ROWS_MAX;
        return Stream.of(isAlone ? ALONE : WIDE, SNUG, LOW)
                .filter(each -> {
                    double optional = each.cellMin == CELL_GOOD ? load.optional() : 0;
                    return each.pitch(brokers, load) - load.aroundCells() - optional
                            >= each.cellMin;
                })
                .findFirst()
                .filter(_ -> brokers.width() >= Header.NARROW)
                .map(each -> each.cards(brokers, load, Math.min(max, each.pitch(brokers, load))));
    }

    /// The cards at [ZoomLevel#LANES]; empty if the rows would be too low for named cells.
    static Optional<Cards> ofLanes(Box brokers, Load load) {
        CardColumn column = SNUG.pitch(brokers, load) >= CELL_GOOD ? SNUG : LOW;
        double pitch = Math.min(column.pitch(brokers, load), RowCardLayout.PITCH_ROOMY - 1);
        return pitch >= RowMeasures.ROOMY_PITCH && brokers.width() >= Header.NARROW
                ? Optional.of(column.cards(brokers, load, pitch))
                : Optional.empty();
    }

    /// The largest row height at which all rows fit.
    private double pitch(Box brokers, Load load) {
        double rest = brokers.height() - gap * (load.brokers() - 1) - height(load, 0);
        return Math.floor(rest / load.rowsOnCards().stream().mapToInt(rows -> rows).sum());
    }

    private double height(Load load, double pitch) {
        return load.rowsOnCards().stream().mapToDouble(rows -> height(load, rows, pitch)).sum();
    }

    private double height(Load load, int rows, double pitch) {
        return rows == 0 ? header : header + rows * pitch + footRow(load) + foot;
    }

    private static double footRow(Load load) {
        return load.withFoot() ? RowCardLayout.footRow(load.aroundCells()) : 0;
    }

    private Cards cards(Box brokers, Load load, double pitch) {
        double free = brokers.height() - height(load, pitch);
        double between = Math.floor(clamp(free / (load.brokers() + 1), gap, RowCardLayout.GAP_MAX));
        double y = brokers.y() + Math.floor((free - between * (load.brokers() - 1)) / 2);
        List<Box> cards = new ArrayList<>();
        for (int rows : load.rowsOnCards()) {
            cards.add(new Box(brokers.x(), y, brokers.width(), height(load, rows, pitch)));
            y = cards.getLast().bottom() + between;
        }
        return new Cards(
                List.copyOf(cards), Header.ofOneLine(header), pitch, load.rows(), footRow(load));
    }
}
