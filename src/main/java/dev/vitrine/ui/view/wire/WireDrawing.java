package dev.vitrine.ui.view.wire;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.frame.DecodedField;
import dev.vitrine.engine.frame.DecodedField.Kind;
import dev.vitrine.engine.frame.DecodedFrame;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.RequestOutcome;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.FrameText;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Draws one request: a summary, the tree of its fields, and its bytes.
public final class WireDrawing {
    private static final double MARGIN = 14;
    private static final String EVICTION_REASON = english("newer messages took their place.");
    private static final double HEAD = 30;
    static final double ROW = 17;
    private static final double INDENT = 13;
    private static final double GAP = 22;

    private static final int WIDE_BYTES = 16;
    private static final int NARROW_BYTES = 8;

    /// From this width on a row has 16 bytes.
    private static final double WIDE_FROM = 980;

    private static final double TYPE_WIDTH = 150;
    private static final double SCROLL_BAR = 4;
    static final Paint GROUND = Paint.of(Colour.STAGE);
    static final Paint MARKED = Paint.mix(Colour.ACCENT, 0.22, Colour.STAGE);

    private final WireView.Decoded decoded;
    private final WireViewState viewState;
    private final DrawingInput input;
    private final DrawingBuilder drawing;
    private final FieldText fieldText;

    WireDrawing(
            WireView.Decoded decoded,
            WireViewState viewState,
            DrawingInput input,
            TextMeasure measure) {
        this.decoded = decoded;
        this.viewState = viewState;
        this.input = input;
        this.drawing = new DrawingBuilder(measure);
        this.fieldText = new FieldText(WireView.topicNames(input.snapshot()));
    }

    static Drawing nothing(DrawingInput input, TextMeasure measure) {
        DrawingBuilder drawing = new DrawingBuilder(measure);
        drawing.emptyMessage(
                input.width(),
                input.height(),
                say("No request yet. Start a producer, or select an arrow in the timeline."));
        return drawing.drawing(input.width(), input.height());
    }

    Drawing draw() {
        head();
        switch (viewState.side()) {
            case REQUEST ->
                    side(decoded.request(), bytes(true), decoded.requestRows(), say("request"));
            case RESPONSE ->
                    side(decoded.answer(), bytes(false), decoded.answerRows(), say("response"));
            case DIFFERENCE -> difference();
        }
        viewState.revealed();
        return drawing.drawing(input.width(), input.height());
    }

    private byte @Nullable [] bytes(boolean ofRequest) {
        var exchange = decoded.exchange();
        return exchange == null ? null : ofRequest ? exchange.request() : exchange.response();
    }

    // ---- the line about it ---------------------------------------------------------------------

    /// Describes a request in one line: `Produce v12 from checkout to broker 2, …`
    public static String text(Message message) {
        return say(
                        "%s v%s from %s to broker %s, correlation id %s, %s",
                        message.api(),
                        message.version(),
                        from(message),
                        message.to(),
                        message.correlationId(),
                        outcome(message))
                + (message.subject().isEmpty() ? "" : ", " + say("about %s", message.subject()));
    }

    private static String from(Message message) {
        return message.from().isEmpty()
                ? say("a client without a name")
                : FrameText.sender(message.from(), message.fromNode());
    }

    private static String outcome(Message message) {
        long tookMs = message.endedAtMs() - message.atMs();
        return switch (message.outcome()) {
            case WAITING -> say("waiting for a response");
            case UNANSWERED -> say("needs no response");
            case CUT -> say("connection lost after %s ms", tookMs);
            case ANSWERED ->
                    say(
                            "%s after %s ms",
                            message.isError() ? say(message.errorName()) : say("answered"), tookMs);
        };
    }

    private void head() {
        Message message = decoded.message();
        double y = HEAD / 2 + 2;
        double right = input.width() - MARGIN;
        double x = MARGIN;
        x =
                head(
                        x,
                        y,
                        right,
                        message.api() + " v" + message.version(),
                        TextStyle.NAME,
                        Colour.TEXT);
        x =
                head(
                        x,
                        y,
                        right,
                        say("%s → broker %s", from(message), message.to()),
                        TextStyle.BODY,
                        Colour.TEXT);
        Held held = decoded.held();
        Colour colour =
                held != null
                        ? Colour.WARNING_TEXT
                        : message.isError() ? Colour.DANGER_TEXT : Colour.TEXT;
        String outcome = held != null ? FrameText.stateAt(held) : outcome(message);
        x = head(x, y, right, outcome, TextStyle.STRONG, colour);
        x = head(x, y, right, sizes(message), TextStyle.BODY, Colour.MUTED);
        x =
                head(
                        x,
                        y,
                        right,
                        say("correlation id %s", message.correlationId()),
                        TextStyle.BODY,
                        Colour.MUTED);
        head(x, y, right, message.subject(), TextStyle.BODY, Colour.MUTED);
        drawing.add(
                new DrawnElement(
                        "wire-head",
                        DrawnElement.Role.NOTE,
                        message.api(),
                        message.isError() ? "ERROR" : message.outcome().name(),
                        text(message) + ", " + sizes(message),
                        new Box(MARGIN, 2, input.width() - 2 * MARGIN, HEAD - 4),
                        null,
                        null));
    }

    private static String sizes(Message message) {
        return NumberFormats.grouped(message.requestBytes())
                + " B"
                + (message.outcome() == RequestOutcome.ANSWERED
                        ? " → " + NumberFormats.grouped(message.responseBytes()) + " B"
                        : "");
    }

    private double head(
            double x, double y, double right, String text, TextStyle style, Colour colour) {
        String fitted = drawing.fit(text, Math.max(0, right - x), style);
        return fitted.isEmpty() ? x : drawing.label(x, y, fitted, style, colour, GROUND) + 16;
    }

    // ---- fields and bytes ----------------------------------------------------------------------

    private void side(
            @Nullable DecodedFrame frame,
            byte @Nullable [] bytes,
            List<FieldRows.Row> rows,
            String which) {
        if (frame == null || bytes == null) {
            note(missing(which), Colour.MUTED);
            return;
        }
        double top = HEAD;
        if (!frame.problem().isEmpty()) {
            double width = input.width() - 2 * MARGIN;
            String problem = say("! Not everything could be decoded: %s", frame.problem());
            String fitted = drawing.fit(problem, width, TextStyle.STRONG);
            drawing.label(
                    MARGIN, top + ROW / 2, fitted, TextStyle.STRONG, Colour.WARNING_TEXT, GROUND);
            element("wire-problem", fitted, "PARTIAL", problem, new Box(MARGIN, top, width, ROW));
            top += ROW;
        }
        int perRow = input.width() >= WIDE_FROM ? WIDE_BYTES : NARROW_BYTES;
        double hexWidth = HexDump.width(perRow);
        double hexX = input.width() - MARGIN - hexWidth;
        viewState.hexFrom(hexX - GAP / 2);
        int room = Math.max(1, (int) ((input.height() - top - 4) / ROW));
        tree(rows, top, room, hexX - GAP);
        drawing.add(
                new Shape.Line(
                        hexX - GAP / 2,
                        top,
                        hexX - GAP / 2,
                        input.height() - 4,
                        1,
                        Paint.of(Colour.CARD_BORDER)));
        HexDump dump = new HexDump(drawing, fieldText, viewState.marked(), frame, bytes, perRow);
        int hexTop = viewState.hexTop(dump.rows(), room, dump.markedRow());
        dump.draw(hexTop, room, hexX, top);
        scrollBar(hexTop, room, dump.rows(), top, input.width() - 6);
    }

    private String missing(String which) {
        Message message = decoded.message();
        if (decoded.request() != null && viewState.side() == WireSide.RESPONSE) {
            return switch (message.outcome()) {
                case WAITING -> say("There is no response yet.");
                case UNANSWERED ->
                        say("There is no response: the producer asked for none (acks=0).");
                case CUT -> say("There is no response: the connection was lost first.");
                case ANSWERED ->
                        say(
                                "The bytes of this response are no longer kept: %s",
                                say(EVICTION_REASON));
            };
        }
        return say("The bytes of this %s are no longer kept: %s", which, say(EVICTION_REASON));
    }

    private void note(String words, Colour colour) {
        double width = input.width() - 2 * MARGIN;
        String fitted = drawing.fit(words, width, TextStyle.BODY);
        double y = HEAD + ROW / 2;
        drawing.label(MARGIN, y, fitted, TextStyle.BODY, colour, GROUND);
        element("wire-note", fitted, "NOTE", words, new Box(MARGIN, HEAD, width, ROW));
    }

    private void element(String id, String text, String state, String tip, Box box) {
        drawing.add(new DrawnElement(id, DrawnElement.Role.NOTE, text, state, tip, box));
    }

    private void tree(List<FieldRows.Row> rows, double y, int room, double right) {
        WireViewState.Range marked = viewState.marked();
        int wanted = -1;
        for (int i = 0; i < rows.size() && marked != null && wanted < 0; i++) {
            DecodedField field = rows.get(i).field();
            wanted = field.isLeaf() && marked.covers(field.from(), field.to()) ? i : -1;
        }
        int top = viewState.treeTop(rows.size(), room, wanted);
        for (int i = top; i < Math.min(rows.size(), top + room); i++) {
            row(rows.get(i), i, y + (i - top) * ROW, right, marked);
        }
        scrollBar(top, room, rows.size(), y, right + 2);
    }

    /// Shows the scroll position.
    private void scrollBar(int top, int room, int rows, double y, double right) {
        if (rows > room) {
            double height = room * ROW;
            Box thumb =
                    new Box(
                            right,
                            y + height * top / rows,
                            SCROLL_BAR,
                            Math.max(2 * SCROLL_BAR, height * room / rows));
            drawing.add(
                    new Shape.Plate(
                            thumb,
                            SCROLL_BAR / 2,
                            Paint.of(Colour.FAINT),
                            null,
                            0,
                            Shape.Dash.SOLID));
        }
    }

    private void row(
            FieldRows.Row row,
            int index,
            double y,
            double right,
            WireViewState.@Nullable Range marked) {
        DecodedField field = row.field();
        boolean isMarked =
                marked != null && field.bytes() > 0 && marked.covers(field.from(), field.to());
        Paint on = isMarked ? MARKED : GROUND;
        Box box = new Box(MARGIN, y, right - MARGIN, ROW);
        if (isMarked) {
            drawing.add(new Shape.Plate(box, 3, MARKED, null, 0, Shape.Dash.SOLID));
        }
        double centre = y + ROW / 2;
        double x = MARGIN + 4 + row.depth() * INDENT;
        double valueRight = right - TYPE_WIDTH;
        boolean isGroup = !field.parts().isEmpty();
        // Muted text would be hard to read on the highlight.
        Colour muted = isMarked ? Colour.TEXT : Colour.MUTED;
        Colour nameColour = field.kind() == Kind.FRAMING ? muted : Colour.TEXT;
        TextStyle style = isGroup ? TextStyle.STRONG : TextStyle.BODY;
        String name = drawing.fit(field.name(), valueRight - x, style);
        x = drawing.label(x, centre, name, style, nameColour, on) + 8;
        String value = FieldText.value(field);
        Colour valueColour =
                field.kind() == Kind.FRAMING || field.kind() == Kind.NULL
                        ? muted
                        : field.kind() == Kind.UNKNOWN && !isMarked
                                ? Colour.DANGER_TEXT
                                : Colour.TEXT;
        String fitted = drawing.fit(value, valueRight - x - 8, TextStyle.MONO);
        if (!fitted.isEmpty()) {
            x = drawing.label(x, centre, fitted, TextStyle.MONO, valueColour, on) + 8;
        }
        String note = fieldText.note(field);
        String fittedNote = drawing.fit(note, valueRight - x - 8, TextStyle.SMALL);
        if (!fittedNote.isEmpty()) {
            boolean isError = field.name().endsWith("rrorCode") && !field.value().equals("0");
            Colour colour = isError && !isMarked ? Colour.DANGER_TEXT : muted;
            drawing.label(x, centre, fittedNote, TextStyle.SMALL, colour, on);
        }
        String type = drawing.fit(field.type(), TYPE_WIDTH - 8, TextStyle.SMALL);
        drawing.labelRight(right - 4, centre, type, TextStyle.SMALL, muted, on);
        drawing.add(
                new DrawnElement(
                                "field-" + index + "-" + field.from() + "-" + field.to(),
                                DrawnElement.Role.NOTE,
                                field.name() + " " + value,
                                isMarked ? "MARKED" : field.kind().name(),
                                fieldText.tip(field),
                                box)
                        .with(new WireViewState.Range(field.from(), field.to())));
    }

    // ---- difference ----------------------------------------------------------------------------

    private void difference() {
        DecodedFrame now = decoded.request();
        DecodedFrame before = decoded.previous();
        if (now == null || before == null) {
            note(
                    now == null
                            ? missing(say("request"))
                            : say(
                                    "No earlier %s request from %s to this broker is kept.",
                                    decoded.message().api(), from(decoded.message())),
                    Colour.MUTED);
            return;
        }
        List<FieldRows.Difference> all = FieldRows.between(before, now);
        if (all.isEmpty()) {
            note(say("No differences"), Colour.MUTED);
            return;
        }
        int room = Math.max(1, (int) ((input.height() - HEAD - 4) / ROW));
        int top = viewState.treeTop(all.size(), room, -1);
        for (int i = top; i < Math.min(all.size(), top + room); i++) {
            difference(all.get(i), i, HEAD + (i - top) * ROW);
        }
        scrollBar(top, room, all.size(), HEAD, input.width() - MARGIN + 4);
    }

    private void difference(FieldRows.Difference difference, int index, double y) {
        double right = input.width() - MARGIN;
        double centre = y + ROW / 2;
        String sign =
                switch (difference.change()) {
                    case CHANGED -> "≠ ";
                    case ADDED -> "+ ";
                    case REMOVED -> "− ";
                };
        Colour colour =
                switch (difference.change()) {
                    case CHANGED -> Colour.WARNING_TEXT;
                    case ADDED -> Colour.GOOD_TEXT;
                    case REMOVED -> Colour.DANGER_TEXT;
                };
        String word = sign + difference.change().word();
        drawing.label(MARGIN + 4, centre, word, TextStyle.STRONG, colour, GROUND);
        double x = MARGIN + 90;
        String path = drawing.fit(difference.path(), (right - x) / 2, TextStyle.BODY);
        x = drawing.label(x, centre, path, TextStyle.BODY, Colour.TEXT, GROUND) + 12;
        String values =
                switch (difference.change()) {
                    case CHANGED -> difference.before() + " → " + difference.now();
                    case ADDED -> difference.now();
                    case REMOVED -> difference.before();
                };
        String fitted = drawing.fit(values, right - x, TextStyle.MONO);
        if (!fitted.isEmpty()) {
            drawing.label(x, centre, fitted, TextStyle.MONO, Colour.TEXT, GROUND);
        }
        element(
                "difference-" + index,
                difference.path(),
                difference.change().name(),
                difference.change().word() + ": " + difference.path() + ": " + values,
                new Box(MARGIN, y, right - MARGIN, ROW));
    }
}
