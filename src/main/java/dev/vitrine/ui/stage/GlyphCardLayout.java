package dev.vitrine.ui.stage;

import static dev.vitrine.ui.stage.StageGeometry.clamp;

import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.stage.StageGeometry.Cards;
import dev.vitrine.ui.stage.StageGeometry.Header;
import dev.vitrine.ui.stage.StageGeometry.Load;

import java.util.ArrayList;
import java.util.List;

/// Places cards with a glyph for each replica, so that the glyphs are as large as possible.
///
/// Below the glyphs a card always keeps room for the names of unhealthy partitions, so that nothing
/// moves when one becomes unhealthy. On a low stage it gives up these lines first, then the second
/// line of the header and the foot. After that the stage scrolls.
final class GlyphCardLayout {
    /// A glyph with its gap.
    static final double PITCH_MAX = 18;

    private static final double PITCH_MIN = 9;
    static final double PADDING = 11;

    private static final Header HEADER = new Header(56, 19, 42);
    private static final Header HEADER_LOW = Header.ofOneLine(34);

    /// From this width on a badge fits into one line.
    private static final double LOW_WIDTH_MIN = 200;

    /// Between the glyphs and the first line below.
    static final double LINES_GAP = 6;

    static final double LINE = 16;

    /// The height of the line that counts hidden replicas. It replaces a line of glyphs.
    private static final double REST = LINES_GAP + LINE;

    private static final int LINES_MAX = 8;
    private static final int LINES_GOOD = 3;
    private static final int COLUMNS_MAX = 6;
    private static final double GAP_Y = 12;

    private final Box brokers;
    private final Load load;
    private final Header header;
    private final double footHeight;

    private GlyphCardLayout(Box brokers, Load load, Header header) {
        this.brokers = brokers;
        this.load = load;
        this.header = header;
        this.footHeight = load.withFoot() && header.hasSecond() ? RowCardLayout.footRow(LINE) : 0;
    }

    static Cards of(Box brokers, Load load) {
        GlyphCardLayout normal = new GlyphCardLayout(brokers, load, HEADER);
        Arrangement arrangement = normal.best();
        if (arrangement.missingHeight() > 0) {
            GlyphCardLayout low = new GlyphCardLayout(brokers, load, HEADER_LOW);
            Arrangement lowArrangement = low.best();
            if (lowArrangement.cardWidth() >= LOW_WIDTH_MIN) {
                return low.cards(lowArrangement);
            }
        }
        return normal.cards(arrangement);
    }

    /// One way to arrange the cards.
    ///
    /// @param cardWidth of each
    /// @param slot the height available for each
    /// @param missingHeight the height that is missing
    private record Arrangement(
            int columns,
            double cardWidth,
            double slot,
            double missingHeight,
            double pitch,
            int inLine,
            int fitting) {
        boolean isBetterThan(Arrangement other, Load load) {
            if (missingHeight != other.missingHeight) {
                return missingHeight < other.missingHeight;
            }
            boolean all = fitting >= load.rows();
            if (all != other.fitting >= load.rows()) {
                return all;
            }
            if (!all && fitting != other.fitting) {
                return fitting > other.fitting;
            }
            if (pitch != other.pitch) {
                return pitch > other.pitch;
            }
            return holes(load) < other.holes(load);
        }

        private int holes(Load load) {
            return Math.ceilDiv(load.brokers(), columns) * columns - load.brokers();
        }
    }

    private Arrangement best() {
        Arrangement best = arrangement(1);
        for (int columns = 2; columns <= Math.min(COLUMNS_MAX, load.brokers()); columns++) {
            Arrangement next = arrangement(columns);
            if (next.cardWidth() < RowCardLayout.CARD_WIDTH_MIN) {
                break;
            }
            if (next.isBetterThan(best, load)) {
                best = next;
            }
        }
        return best;
    }

    private Arrangement arrangement(int columns) {
        int cardRows = Math.ceilDiv(load.brokers(), columns);
        double width =
                Math.floor((brokers.width() - RowCardLayout.GAP_X * (columns - 1)) / columns);
        double place = Math.floor((brokers.height() - GAP_Y * (cardRows - 1)) / cardRows);
        double inner = width - 2 * PADDING;
        double slot = Math.max(place, around() + spareMin(inner));
        double spare = slot - around();
        double lines =
                clamp(
                        spare - spareMin(inner),
                        isOneLine(inner) ? 0 : REST - PITCH_MIN,
                        Math.min(spare / 2, LINES_GAP + LINES_GOOD * LINE));
        double pitch = PITCH_MAX;
        while (pitch > PITCH_MIN && fitting(inner, spare - lines, pitch) < load.rows()) {
            pitch--;
        }
        int inLine = (int) Math.max(1, Math.floor(inner / pitch));
        int fitting = fitting(inner, spare - lines, pitch);
        return new Arrangement(columns, width, slot, slot - place, pitch, inLine, fitting);
    }

    /// The height of a card without the glyphs and the lines below them.
    private double around() {
        return header.height() + footHeight + RowCardLayout.CARD_FOOT;
    }

    /// One line of glyphs, and a line that counts the rest if there are more.
    private double spareMin(double inner) {
        return isOneLine(inner) ? PITCH_MAX : PITCH_MAX + REST;
    }

    private boolean isOneLine(double inner) {
        return load.rows() * PITCH_MAX <= inner;
    }

    private static int fitting(double width, double height, double pitch) {
        return (int) (Math.floor(width / pitch) * Math.floor(Math.max(0, height) / pitch));
    }

    private Cards cards(Arrangement arrangement) {
        int cardRows = Math.ceilDiv(load.brokers(), arrangement.columns());
        int glyphLines =
                Math.ceilDiv(Math.min(load.rows(), arrangement.fitting()), arrangement.inLine());
        double full = around() + glyphLines * arrangement.pitch() + LINES_GAP + LINES_MAX * LINE;
        double height = Math.round(Math.min(full, arrangement.slot()));
        double free = brokers.height() - height * cardRows - GAP_Y * (cardRows - 1);
        double top = brokers.y() + Math.round(Math.max(0, free / 2));
        List<Box> cards = new ArrayList<>();
        for (int i = 0; i < load.brokers(); i++) {
            double x =
                    brokers.x()
                            + (i % arrangement.columns())
                                    * (arrangement.cardWidth() + RowCardLayout.GAP_X);
            int line = i / arrangement.columns();
            double y = top + line * (height + GAP_Y);
            cards.add(new Box(Math.round(x), Math.round(y), arrangement.cardWidth(), height));
        }
        return new Cards(
                List.copyOf(cards),
                header,
                arrangement.pitch(),
                arrangement.inLine(),
                arrangement.fitting(),
                footHeight);
    }
}
