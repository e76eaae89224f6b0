package dev.vitrine.picture.frames.geometry;

import dev.vitrine.picture.scene.MarkRoom;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;

/// The bounds of the columns and the brokers' cards. They depend on the size of the stage and the
/// number of brokers and rows, not on their state, so that nothing moves when a broker dies.
///
/// @param clients the left column
/// @param brokers the middle
/// @param groups the right column
/// @param legend below the brokers; the stage ends with it
/// @param cards one for each broker, by id
/// @param header of each card
/// @param pitch from one row of a card to the next
/// @param fitting the number of rows that fit into a card
/// @param footHeight of a card's line for internal topics; 0 for none
/// @param grows whether cells get larger where there is room
public record StageGeometry(
        ZoomLevel level,
        Box clients,
        Box brokers,
        Box groups,
        Box legend,
        List<Box> cards,
        Header header,
        double pitch,
        int fitting,
        double footHeight,
        boolean grows,
        MarkRoom room) {
    private static final double TOP = 18;
    public static final double PADDING = 12;

    /// The margin beside the cards of a narrow stage, for the wires. The next two constants are the
    /// right margin with a copy line, and the gap between the cards and the clients.
    private static final double GUTTER = 20;

    private static final double GUTTER_WITH_COPY_LINE = 44;
    private static final double BAND_GAP = 30;
    private static final double LEGEND_HEIGHT = 32;

    /// From this number of brokers on the side columns are narrower.
    private static final int MANY_BROKERS = 5;

    /// The widths at which common texts fit into the side columns: a producer's settings, a
    /// member's partitions.
    private static final double WRITERS = 158;

    private static final double GROUPS = 198;

    /// The width for producers that show their batches, and its largest share of the stage.
    private static final double BATCHES = 296;

    private static final double BATCHES_SHARE = 0.31;

    /// With more rows the cards of a stage that is explored may need to lie side by side. The side
    /// columns and their gaps are narrow then.
    private static final int ONE_COLUMN_ROWS_MAX = 6;

    private static final double NARROW_SPACING = 12;
    private static final double NARROW_GAP = 56;

    /// The maximum gap at the right of several brokers' cards, for the lines from one broker to
    /// another.
    private static final double BESIDE_BROKERS = 150;

    /// On a narrower stage with lanes, such as one of two side by side, the gap at the right is
    /// only wide enough for a copy line.
    private static final double HALF_STAGE_MAX = 800;

    private static final double COPY_LINE = 38;

    /// The side columns that take space. In a lesson, a column without clients leaves its width to
    /// the brokers.
    ///
    /// @param hasBatches whether the producers need space for their batches
    /// @param gapLeftMin the minimum gap at the left of the brokers, like `gapRightMin` at the
    ///   right
    /// @param bands null unless the stage is narrow
    public record Sides(
            boolean hasLeft,
            boolean hasRight,
            boolean hasBatches,
            double gapLeftMin,
            double gapRightMin,
            @Nullable Bands bands) {
        public static final Sides BOTH = new Sides(true, true, false);

        public Sides(boolean hasLeft, boolean hasRight, boolean hasBatches) {
            this(hasLeft, hasRight, hasBatches, 0, 0, null);
        }

        public Sides withGaps(double left, double right) {
            return new Sides(hasLeft, hasRight, hasBatches, left, right, null);
        }

        public static Sides narrow(Bands bands) {
            return new Sides(false, false, false, 0, 0, bands);
        }
    }

    /// The heights of the producers above the brokers, and of the consumers below them.
    public record Bands(double above, double below) {}

    /// The amount of content to lay out.
    ///
    /// @param rowsOnCards the number of partitions on each card
    /// @param withFoot whether cards have a last row for internal topics
    /// @param aroundCells the height of a row without its cells at [ZoomLevel#RECORDS]
    /// @param optional the extra height that such a row takes if there is space
    /// @param namesSmallCells whether the cards are laid out for [ExploredLevels]
    /// @param grows whether cells get larger where there is room
    /// @param controllers the number of controllers in the [ControllerStrip] above all columns
    public record Load(
            List<Integer> rowsOnCards,
            boolean withFoot,
            double aroundCells,
            double optional,
            boolean namesSmallCells,
            Sides sides,
            boolean grows,
            int controllers,
            MarkRoom room) {
        /// With both side columns, and with small cells.
        Load(int brokers, int rows, boolean withFoot, double aroundCells) {
            this(
                    Collections.nCopies(brokers, rows),
                    withFoot,
                    aroundCells,
                    0,
                    false,
                    Sides.BOTH,
                    false,
                    0,
                    MarkRoom.TIGHT);
        }

        public Load {
            if (rowsOnCards.isEmpty()) {
                rowsOnCards = List.of(1);
            } else if (withFoot || Collections.max(rowsOnCards) == 0) {
                rowsOnCards = rowsOnCards.stream().map(rows -> Math.max(1, rows)).toList();
            }
        }

        /// The number of cards.
        int brokers() {
            return rowsOnCards.size();
        }

        /// The number of partitions on the fullest card.
        public int rows() {
            return Collections.max(rowsOnCards);
        }
    }

    /// The top of a card: a line for the name, and a second line for the badges that do not fit
    /// beside it.
    ///
    /// @param height before the first row
    /// @param nameY the middle of the first line, from the card's top
    /// @param secondY the middle of the second line; NaN for none
    public record Header(double height, double nameY, double secondY) {
        /// Narrower cards have a second line, since badges do not fit beside the name.
        static final double NARROW = 250;

        static Header ofOneLine(double height) {
            return new Header(height, height / 2, Double.NaN);
        }

        public boolean hasSecond() {
            return !Double.isNaN(secondY);
        }
    }

    /// Lays out the stage. The result is higher than `height` if the cards do not fit; the view
    /// then scrolls.
    public static StageGeometry of(ZoomLevel level, double width, double height, Load load) {
        return of(level, width, height, load, 0);
    }

    /// @param gapMin the minimum gap between the producers and the brokers
    public static StageGeometry of(
            ZoomLevel level, double width, double height, Load load, double gapMin) {
        double whole = Math.floor(height);
        StageGeometry geometry = in(level, width, whole, load, gapMin);
        double over = Math.ceil(geometry.cards.getLast().bottom() - geometry.brokers.bottom());
        return over <= 0 ? geometry : in(level, width, whole + over, load, gapMin);
    }

    private static StageGeometry in(
            ZoomLevel level, double width, double height, Load load, double gapMin) {
        Bands bands = load.sides().bands();
        if (bands != null) {
            return narrow(level, width, height, load, bands);
        }
        double margin = clamp(width * 0.02, 12, 32);
        boolean many = load.brokers() >= MANY_BROKERS;
        double left =
                Math.round(many ? clamp(width * 0.125, 124, 210) : side(width, 0.155, WRITERS));
        double right = Math.round(many ? clamp(width * 0.15, 156, 260) : side(width, 0.19, GROUPS));
        double gapLeft =
                Math.round(
                        clamp(many ? width * 0.05 : width * 0.105 - 36, Math.max(36, gapMin), 150));
        double gapRight = Math.round(clamp(many ? width * 0.045 : width * 0.09 - 30, 34, 130));
        if (load.namesSmallCells() && load.rows() > ONE_COLUMN_ROWS_MAX) {
            left = Math.min(left, WRITERS + NARROW_SPACING);
            right = Math.min(right, GROUPS + NARROW_SPACING);
            gapLeft = Math.min(gapLeft, Math.max(gapMin, NARROW_GAP));
            gapRight = Math.min(gapRight, NARROW_GAP);
        }
        double spare =
                Math.max(
                        0,
                        Math.floor(
                                width
                                        - 2 * margin
                                        - left
                                        - right
                                        - gapLeft
                                        - gapRight
                                        - RowCardLayout.CARD_WIDTH_MIN));
        double moreLeft = clamp(load.sides().gapLeftMin() - gapLeft, 0, spare);
        gapLeft += moreLeft;
        gapRight += clamp(load.sides().gapRightMin() - gapRight, 0, spare - moreLeft);
        if (load.sides().hasBatches()) {
            left = Math.max(left, Math.rint(Math.min(BATCHES, width * BATCHES_SHARE)));
        }
        if (!load.sides().hasLeft()) {
            left = 0;
            gapLeft = load.brokers() > 1 ? gapLeft : 0;
        }
        if (!load.sides().hasRight() && many && gapMin > 0) {
            // The cards lie side by side, so the lanes get the room at the right.
            right = 0;
        } else if (!load.sides().hasRight()) {
            gapRight = load.brokers() > 1 ? Math.min(BESIDE_BROKERS, gapRight + right / 2) : 0;
            if (gapMin > 0 && width < HALF_STAGE_MAX) {
                gapRight = Math.min(gapRight, COPY_LINE);
            }
            gapRight = Math.round(gapRight);
            right = 0;
        }
        double brokersX = Math.round(margin) + left + gapLeft;
        double groupsX = Math.round(width - margin) - right;
        double top =
                TOP
                        + new ControllerStrip(
                                        Math.round(margin), groupsX + right, load.controllers())
                                .height();
        double bodyHeight = Math.max(100, height - top - LEGEND_HEIGHT);
        Box clients = new Box(Math.round(margin), top, left, bodyHeight);
        Box groups = new Box(groupsX, top, right, bodyHeight);
        double middle = Math.max(RowCardLayout.CARD_WIDTH_MIN, groupsX - gapRight - brokersX);
        Box brokers = new Box(brokersX, top, middle, bodyHeight);
        Box legend = new Box(brokers.x(), brokers.bottom(), brokers.width(), LEGEND_HEIGHT);
        Cards cards = RowCardLayout.of(level, brokers, load);
        return new StageGeometry(
                level,
                clients,
                brokers,
                groups,
                legend,
                cards.boxes(),
                cards.header(),
                cards.pitch(),
                cards.fitting(),
                cards.footHeight(),
                load.grows(),
                load.room());
    }

    private static StageGeometry narrow(
            ZoomLevel level, double width, double height, Load load, Bands bands) {
        double inner = Math.floor(width - 2 * PADDING);
        double top =
                PADDING / 2
                        + new ControllerStrip(PADDING, width - PADDING, load.controllers())
                                .height();
        Box clients = new Box(PADDING, top, inner, bands.above);
        Box groups = new Box(PADDING, height - LEGEND_HEIGHT - bands.below, inner, bands.below);
        double y = clients.bottom() + (bands.above > 0 ? BAND_GAP : PADDING);
        double right = load.brokers() > 2 ? GUTTER_WITH_COPY_LINE : GUTTER;
        Box brokers =
                new Box(
                        GUTTER,
                        y,
                        Math.floor(width - GUTTER - right),
                        groups.y() - (bands.below > 0 ? BAND_GAP - PADDING : 0) - y);
        Cards cards = RowCardLayout.of(level, brokers, load);
        return new StageGeometry(
                level,
                clients,
                brokers,
                groups,
                new Box(PADDING, groups.bottom(), inner, LEGEND_HEIGHT),
                cards.boxes(),
                cards.header(),
                cards.pitch(),
                cards.fitting(),
                cards.footHeight(),
                load.grows(),
                load.room());
    }

    /// The width of a side column: a share of the stage, and more in a small window.
    private static double side(double width, double share, double good) {
        return Math.max(
                clamp(width * share * 1.25, good * 0.8, good),
                Math.min(width * share, good * 1.35));
    }

    /// The brokers' cards alone; see [StageGeometry] for the components.
    record Cards(List<Box> boxes, Header header, double pitch, int fitting, double footHeight) {}

    /// The height of the whole stage.
    public double height() {
        return legend.bottom();
    }

    public ControllerStrip strip(int controllers) {
        return new ControllerStrip(clients.x(), groups.right(), controllers);
    }

    /// The line of a card in which the name of its broker stands.
    public Box nameLine(Box card) {
        double height = DrawingBuilder.PILL_HEIGHT;
        return new Box(
                card.x() + PADDING,
                Math.round(card.y() + header.nameY() - height / 2),
                card.width() - 2 * PADDING,
                height);
    }

    /// The middle of the gap above or below a card's row.
    public double besideRow(Box card, boolean above) {
        double edge = above ? card.y() : card.bottom();
        double next =
                above
                        ? cards.stream()
                                .mapToDouble(Box::bottom)
                                .filter(bottom -> bottom <= edge)
                                .max()
                                .orElse(brokers.y() - TOP)
                        : cards.stream()
                                .mapToDouble(Box::y)
                                .filter(y -> y >= edge)
                                .min()
                                .orElse(edge + TOP);
        return (edge + next) / 2;
    }

    /// How many of `count` partitions a card shows: all, or as many as fit above a line that counts
    /// the rest.
    public int shown(int count) {
        return count <= fitting ? count : Math.max(1, fitting - 1);
    }

    public static double clamp(double value, double low, double high) {
        return Math.max(low, Math.min(high, value));
    }
}
