package dev.vitrine.ui.stage;

import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Produced;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.TextMeasure;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.log.CellLabel;
import dev.vitrine.ui.log.Detail;
import dev.vitrine.ui.log.MarkNames;
import dev.vitrine.ui.log.Truncation;

import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// The measures of a row at [ZoomLevel#RECORDS], the same on all cards. From top to bottom a row
/// has a title, the cells, their offsets, in some lessons their epochs, and the marks of the
/// readers.
///
/// @param title height of the title; 0 when the header of the card has it
/// @param cells the number of cells
/// @param pitch from one cell to the next
record RecordMeasures(double title, double cellHeight, int cells, double pitch) {
    static final double PADDING = 15;

    /// Between two cells. The line of the high watermark fits in.
    static final double GAP = Detail.NAMED.gap();

    /// Up to this number all records of a log are drawn.
    static final int RECORDS = 20;

    /// With fewer wide cells the logs are drawn with narrow ones.
    static final int CELLS_MIN = 10;

    /// Room for a line below the cells that have been read.
    static final double READ = 7;

    static final double OFFSETS = 12;
    static final double MARK = MarkNames.LINE;
    private static final double TITLE = 18;
    private static final double FOOT = 4;
    static final double CELL_MIN = 17;
    static final double CELL_MAX = 28;

    /// Up to this number of records the cells keep their width. Then they get narrower, record by
    /// record, so that most names still fit.
    private static final int FEW_RECORDS = 15;

    private static final double PITCH_MAX = 48;
    private static final double PITCH_MIN = Detail.NAMED.pitchMin();
    private static final double OFFSET_AIR = 4;

    /// The height of a row without its cells.
    static double around(StageContent content) {
        return title(content) + READ + OFFSETS + ReaderMarks.lines(content) * MARK + FOOT;
    }

    /// From the cells to the marks of the readers. The epochs take the first line.
    static double belowCells(StageContent content) {
        return READ + OFFSETS + (content.options().coloursEpochs() ? MARK : 0);
    }

    private static double title(StageContent content) {
        return content.isNamedInHeader() ? 0 : TITLE;
    }

    static RecordMeasures of(TextMeasure measure, StageContent content, StageGeometry geometry) {
        long last = 0;
        long most = FEW_RECORDS;
        for (PartitionView partition : content.partitions()) {
            last = Math.max(last, LogScroll.end(partition));
            long reach = Truncation.reach(partition, content.nowMs());
            most = Math.max(most, reach - first(partition, RECORDS));
        }
        double height = Math.floor(geometry.pitch() - around(content));
        double width = geometry.cards().getFirst().width() - 2 * PADDING + GAP;
        double offset = measure.width(NumberFormats.grouped(last), TextStyle.MONO) + OFFSET_AIR;
        double least = Math.max(PITCH_MIN, Math.ceil(offset));
        if (most > RECORDS) {
            // Older records are left out anyway, so the others get room for their texts.
            double widest = Math.min(PITCH_MAX, Math.floor(width / CELLS_MIN));
            least = Math.max(least, Math.min(Math.ceil(textWidth(measure, content)) + GAP, widest));
        }
        double wanted = Math.floor(width / Math.min(most, RECORDS));
        double pitch = StageGeometry.clamp(wanted, least, Math.max(least, PITCH_MAX));
        int cells = (int) Math.clamp(Math.floor(width / pitch), 1, RECORDS);
        return new RecordMeasures(
                title(content), StageGeometry.clamp(height, CELL_MIN, CELL_MAX), cells, pitch);
    }

    /// The widest key or record number of the producers. Unlike the records that are shown, they do
    /// not change from one moment to the next.
    private static double textWidth(TextMeasure measure, StageContent content) {
        return content.snapshot().clients().stream()
                .flatMapToDouble(client -> textWidths(measure, client))
                .max()
                .orElse(0);
    }

    private static DoubleStream textWidths(TextMeasure measure, ClientView client) {
        String keys = client.settings().get("keys");
        if (keys != null) {
            return Stream.of(keys.replaceFirst(" … .*", "").split(", "))
                    .mapToDouble(key -> measure.width(key, TextStyle.SMALL_STRONG));
        }
        Produced produced = client.produced();
        if (produced == null) {
            return DoubleStream.empty();
        }
        // No digit is wider than this one.
        String number = "#" + "4".repeat(Long.toString(produced.sent()).length());
        return DoubleStream.of(CellLabel.widthMin(number, measure));
    }

    /// The first offset to show. Deleted records keep their place as long as there is room.
    static long first(PartitionView partition, int cells) {
        return LogScroll.end(partition) <= cells ? 0 : LogScroll.start(partition);
    }

    double cellWidth() {
        return pitch - GAP;
    }

    /// The middle of the cells, from the top of the row.
    double centre() {
        return title + cellHeight / 2;
    }
}
