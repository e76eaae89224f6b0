package dev.vitrine.ui.view.quorum;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.QuorumStatus;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.ui.view.TextCanvas;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Lists the committed metadata records as readable text, newest first.
final class MetadataRecordList {
    /// The number of records that are drawn; the rest are counted.
    static final int SHOWN_MAX = 40;

    private static final double ROW = 24;

    private MetadataRecordList() {}

    /// @return the y coordinate of the bottom edge
    static double draw(
            TextCanvas canvas,
            List<QuorumStatus.Record> records,
            double x,
            double top,
            double width) {
        double y = top + 6;
        canvas.heading(x, y, width, say("Metadata records, newest first"));
        y += 20;
        if (records.isEmpty()) {
            canvas.text(x, y, width, say("none committed yet"), TextStyle.SMALL, Colour.MUTED);
            return y + ROW / 2;
        }
        int shown = Math.min(records.size(), SHOWN_MAX);
        for (int i = 0; i < shown; i++) {
            record(canvas, records.get(records.size() - 1 - i), x, y, width);
            y += ROW;
        }
        return VoteList.more(canvas, records.size() - shown, x, y, width);
    }

    // The text is a key of the translations.
    @SuppressWarnings("StringConcatToTextBlock")
    private static void record(
            TextCanvas canvas, QuorumStatus.Record record, double x, double y, double width) {
        @Nullable Subject about = TextCanvas.selectable(record.about());
        Box box = new Box(x - 4, y - ROW / 2 + 1, width + 4, ROW - 2);
        canvas.mark(box, about);
        String offset = NumberFormats.grouped(record.offset());
        canvas.text(x, y, 48, offset, TextStyle.MONO, Colour.TEXT);
        canvas.text(x + 50, y, 26, "e" + record.epoch(), TextStyle.MONO, Colour.MUTED);
        double words = x + 80;
        double typeWidth = canvas.drawing.width(record.type(), TextStyle.SMALL);
        boolean roomForType = width > 420;
        double right = x + width - (roomForType ? typeWidth + 12 : 4);
        canvas.text(words, y, right - words, record.text(), TextStyle.BODY, Colour.TEXT);
        if (roomForType) {
            canvas.drawing.labelRight(
                    x + width - 4,
                    y,
                    record.type(),
                    TextStyle.SMALL,
                    Colour.MUTED,
                    TextCanvas.GROUND);
        }
        canvas.element(
                "record-" + record.offset(),
                DrawnElement.Role.NOTE,
                offset + " " + record.text(),
                record.type(),
                say(
                        "%s at offset %s, epoch %s\n"
                                + "%s\n"
                                + "Applied %s ago. Click to select what it changed.",
                        record.type(),
                        offset,
                        record.epoch(),
                        record.text(),
                        NumberFormats.duration(canvas.input.nowMs() - record.atMs())),
                box,
                about);
    }
}
