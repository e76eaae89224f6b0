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

/// Lays out cards with a row for each replica, in the fewest columns that give comfortable rows.
///
/// @param pitchMax the maximum row height
/// @param pitchGood the minimum comfortable row height
/// @param pitchMin the minimum row height
/// @param columnsMax the maximum number of cards side by side
/// @param widthMin the minimum width of cards side by side, so that a log fits into a row
/// @param roomy whether a row or two may be as high as [#PITCH_ROOMY]
/// @param rowsMin the minimum number of rows on a card; the stage scrolls if they do not fit
/// @param spacing the heights of headers and gaps
public record RowCardLayout(
        double pitchMax,
        double pitchGood,
        double pitchMin,
        int columnsMax,
        double widthMin,
        boolean roomy,
        int rowsMin,
        Air spacing) {
    /// @param header the maximum header height
    /// @param gap the minimum distance between cards of one column
    private record Air(double header, double gap) {
        /// The buttons in the header need this height.
        static final Air LOW = new Air(34, 12);

        static final Air USUAL = new Air(42, 22);
    }

    /// The height of rows with one or two partitions: the first lessons, readable from the back of
    /// a lecture hall.
    public static final double PITCH_ROOMY = 48;

    static final double CARD_WIDTH_MIN = 160;
    static final double CARD_FOOT = 10;
    static final double GAP_X = 14;

    /// A row, and a line that counts the rest.
    private static final int ROWS_MIN = 2;

    private static final int RECORD_ROWS_MIN = 6;

    private static final RowCardLayout LANES =
            new RowCardLayout(28, 22, 16, 3, 250, true, ROWS_MIN, Air.USUAL);

    /// For a lesson that needs the cards on a stage that is too small for them.
    private static final RowCardLayout TIGHT =
            new RowCardLayout(18, 16, 14, 5, CARD_WIDTH_MIN, false, ROWS_MIN, Air.USUAL);

    private static final RowCardLayout NAMED =
            new RowCardLayout(
                    40,
                    ExploredLevels.NAMES_PITCH_MIN,
                    ExploredLevels.NAMES_PITCH_MIN,
                    3,
                    ExploredLevels.NAMES_WIDTH_MIN,
                    false,
                    ROWS_MIN,
                    Air.LOW);
    private static final double RECORDS_WIDTH_MIN = 320;
    private static final int ROOMY_ROWS_MAX = 2;
    static final double GAP_MAX = 56;
    private static final double SECOND_LINE = 20;

    /// @param level [ZoomLevel#RECORDS] or [ZoomLevel#LANES]
    static Cards of(ZoomLevel level, Box brokers, Load load) {
        if (level == ZoomLevel.LANES && load.namesSmallCells()) {
            Cards named = NAMED.withAllRows(brokers, load);
            return named.fitting() >= load.rows() && isWithin(brokers, named)
                    ? named
                    : LANES.cards(brokers, load);
        }
        if (level == ZoomLevel.LANES) {
            Cards cards = LANES.cards(brokers, load);
            if (cards.fitting() < load.rows() || !isWithin(brokers, cards)) {
                return TIGHT.withAllRows(brokers, load);
            }
            return load.grows() && cards.pitch() < PITCH_ROOMY
                    ? CardColumn.ofLanes(brokers, load).orElse(cards)
                    : cards;
        }
        Optional<Cards> column =
                load.grows() ? CardColumn.ofRecords(brokers, load) : Optional.empty();
        if (column.isPresent()) {
            return column.get();
        }
        Cards cards = records(load, Air.USUAL).cards(brokers, load);
        if (isWithin(brokers, cards)) {
            return cards;
        }
        Cards low = records(load, Air.LOW).cards(brokers, load);
        return isWithin(brokers, low) || load.sides().bands() != null ? low : cards;
    }

    private Cards withAllRows(Box brokers, Load load) {
        Cards cards = cards(brokers, load);
        if (cards.fitting() >= load.rows() || !load.withFoot()) {
            return cards;
        }
        // On a low stage the line for internal topics is left out if all rows fit then.
        Cards low =
                cards(brokers, new Load(load.brokers(), load.rows(), false, load.aroundCells()));
        return low.fitting() >= load.rows() ? low : cards;
    }

    private static RowCardLayout records(Load load, Air spacing) {
        double min = load.aroundCells() + RecordMeasures.CELL_MIN;
        double max = load.aroundCells() + load.optional() + RecordMeasures.CELL_MAX;
        return new RowCardLayout(
                max, min, min, 3, RECORDS_WIDTH_MIN, false, RECORD_ROWS_MIN, spacing);
    }

    private static boolean isWithin(Box brokers, Cards cards) {
        return cards.boxes().getLast().bottom() <= brokers.bottom();
    }

    private Cards cards(Box brokers, Load load) {
        int columns = columns(brokers, load);
        int cardRows = Math.ceilDiv(load.brokers(), columns);
        double gap = gap(cardRows, columns);
        double slot = (brokers.height() - gap * (cardRows - 1)) / cardRows;
        double cardWidth = cardWidth(brokers, columns);
        double pitch =
                clamp(pitchIn(slot, cardWidth, load), pitchMin, Math.max(pitchMax, PITCH_ROOMY));
        Header header = header(pitch, cardWidth);
        double foot = load.withFoot() ? footRow(pitch) : 0;
        double around = header.height() + foot + CARD_FOOT;
        int fitting =
                (int)
                        Math.max(
                                Math.min(load.rows(), rowsMin),
                                Math.floor((slot - around + 0.5) / pitch));
        int rowsDrawn = Math.min(load.rows(), fitting);
        double cardHeight = Math.round(around + rowsDrawn * pitch);
        double free = brokers.height() - cardHeight * cardRows;
        gap = Math.floor(clamp(free / (cardRows + 1), gap, GAP_MAX));
        double spare = free - gap * (cardRows - 1);
        double top = brokers.y() + Math.round(clamp(spare / 2, 0, brokers.height()));
        List<Box> cards = new ArrayList<>();
        for (int i = 0; i < load.brokers(); i++) {
            double x = brokers.x() + (i % columns) * (cardWidth + GAP_X);
            int line = i / columns;
            double y = top + line * (cardHeight + gap);
            cards.add(new Box(Math.round(x), Math.round(y), cardWidth, cardHeight));
        }
        return new Cards(List.copyOf(cards), header, pitch, fitting, foot);
    }

    private static double cardWidth(Box brokers, int columns) {
        return Math.floor((brokers.width() - GAP_X * (columns - 1)) / columns);
    }

    /// The fewest columns that give comfortable rows; otherwise the column count that gives the
    /// highest rows.
    private int columns(Box brokers, Load load) {
        int best = 1;
        double bestPitch = Double.NEGATIVE_INFINITY;
        for (int columns = 1; columns <= Math.min(columnsMax, load.brokers()); columns++) {
            double cardWidth = cardWidth(brokers, columns);
            if (columns > 1 && cardWidth < widthMin) {
                break;
            }
            int cardRows = Math.ceilDiv(load.brokers(), columns);
            double slot = (brokers.height() - gap(cardRows, columns) * (cardRows - 1)) / cardRows;
            double pitch = pitchIn(slot, cardWidth, load);
            if (pitch >= pitchGood) {
                return columns;
            }
            if (pitch > bestPitch) {
                bestPitch = pitch;
                best = columns;
            }
        }
        return best;
    }

    /// The largest row height, in whole pixels, at which all rows fit; less than `pitchMin` if they
    /// do not.
    private double pitchIn(double slot, double cardWidth, Load load) {
        if (roomy && load.rows() <= ROOMY_ROWS_MAX && fits(slot, cardWidth, load, PITCH_ROOMY)) {
            return PITCH_ROOMY;
        }
        for (double pitch = pitchMax; pitch >= pitchMin; pitch--) {
            if (fits(slot, cardWidth, load, pitch)) {
                return pitch;
            }
        }
        return (slot - header(pitchMin, cardWidth).height() - CARD_FOOT) / load.rows();
    }

    private boolean fits(double slot, double cardWidth, Load load, double pitch) {
        double foot = load.withFoot() ? footRow(pitch) : 0;
        double header = header(pitch, cardWidth).height();
        return header + load.rows() * pitch + foot + CARD_FOOT <= slot;
    }

    private Header header(double pitch, double cardWidth) {
        double line = Math.round(clamp(pitch * 1.6, 30, spacing.header()));
        return cardWidth >= Header.NARROW
                ? Header.ofOneLine(line)
                : new Header(line + SECOND_LINE, line / 2, line + SECOND_LINE / 2 - 3);
    }

    static double footRow(double pitch) {
        return Math.round(clamp(pitch * 0.75, 15, 21));
    }

    private double gap(int cardRows, int columns) {
        return cardRows > 3 || columns > 1 ? Air.LOW.gap() : spacing.gap();
    }
}
