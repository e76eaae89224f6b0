package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The database of a client with the newest rows of its tables. It stands below the client's card,
/// and stays when the client ends.
record DatabaseBox(StageClient client, List<CardPart> parts) implements ColumnItem {

    private static final double PADDING = 9;
    private static final double SPACING = 5;
    private static final double RADIUS = 4;

    /// The maximum number of rows shown, for all tables together.
    private static final int ROWS_MAX = 6;

    /// The height with one table of four rows.
    static final double USUAL_HEIGHT =
            2 * PADDING + 2 * CardPart.Line.HEIGHT + SPACING + 4 * Row.HEIGHT;

    static List<Event.TableChanged> tables(StageScene scene, StageClient client) {
        return scene.snapshot().diagnostics().tables().stream()
                .filter(each -> each.client().equals(client.name()))
                .toList();
    }

    /// Empty for a client without tables.
    static Optional<DatabaseBox> of(
            DrawingBuilder drawing, StageScene scene, StageClient client, double width) {
        List<Event.TableChanged> tables = tables(scene, client);
        if (tables.isEmpty()) {
            return Optional.empty();
        }
        double inner = width - 2 * PADDING;
        List<CardPart> parts =
                new ArrayList<>(
                        List.of(CardPart.Line.of(say("Database"), TextStyle.NAME, Colour.TEXT)));
        for (Event.TableChanged table : tables) {
            String head =
                    table.uniqueKey() && scene.has(Feature.KEY_WORDS)
                            ? say("table %s, unique key", table.table())
                            : say("table %s", table.table());
            if (table.outbox()) {
                head = say("table %s, which the relay sends", table.table());
            }
            parts.add(new CardPart.Space(SPACING));
            parts.addAll(CardPart.Line.wrapped(drawing, head, TextStyle.BODY, Colour.MUTED, inner));
            parts.addAll(rows(table, Math.max(1, ROWS_MAX / tables.size())));
        }
        return Optional.of(new DatabaseBox(client, parts));
    }

    private static List<CardPart> rows(Event.TableChanged table, int rowsMax) {
        List<Event.Row> all = table.newest();
        int first = Math.max(0, all.size() - rowsMax);
        long hidden = table.rows() - (all.size() - first);
        List<CardPart> rows = new ArrayList<>();
        if (table.rows() == 0 || hidden > 0) {
            String words = hidden > 0 ? say("%s earlier {row|rows}", hidden) : say("no rows");
            rows.add(new Row("", words, "", Colour.MUTED));
        }
        for (int i = first; i < all.size(); i++) {
            Event.Row row = all.get(i);
            if (table.outbox()) {
                rows.add(
                        row.unsent()
                                ? new Row(row, say("not sent"), Colour.WARNING_TEXT)
                                : new Row(
                                        row,
                                        row.writes() > 1 ? say("sent again") : say("sent"),
                                        Colour.GOOD_TEXT));
            } else if (all.subList(0, i).contains(row)) {
                rows.add(new Row(row, say("twice"), Colour.WARNING_TEXT));
            } else {
                rows.add(new Row(row, row.writes() > 1 ? say("replaced") : "", Colour.GOOD_TEXT));
            }
        }
        return rows;
    }

    @Override
    public double height() {
        return CardPart.heightOf(parts) + 2 * PADDING;
    }

    @Override
    public void draw(DrawingBuilder drawing, Box box, Highlight highlight, ClientPlaces places) {
        try (var _ = drawing.as(ShapeKey.of("database-" + client.name()))) {
            Paint edge = Paint.of(Colour.MUTED);
            Box above = above(places);
            if (above != null && above.bottom() < box.y()) {
                drawing.add(
                        new Shape.Line(
                                box.right() - 2 * PADDING,
                                above.bottom(),
                                box.right() - 2 * PADDING,
                                box.y(),
                                2,
                                edge));
            }
            Paint ground = Paint.of(Colour.CARD);
            drawing.add(new Shape.Plate(box, RADIUS, ground, edge, 2, Shape.Dash.SOLID));
            Box inner = box.inset(PADDING);
            CardPart.drawAll(drawing, parts, inner.x(), inner.y(), inner.width(), ground);
            String text =
                    String.join(
                            "\n",
                            parts.stream()
                                    .map(CardPart::text)
                                    .filter(it -> !it.isEmpty())
                                    .toList());
            drawing.sign(
                    "database-" + client.name(),
                    text,
                    box,
                    SignMeaning.of(
                            Sign.DATABASE, Colour.TEXT, new Subject.OfClient(client.name())));
        }
    }

    /// The bounds of the client's card, or of its group's frame if that ends lower; null if neither
    /// is drawn.
    private @Nullable Box above(ClientPlaces places) {
        if (client.kind() != StageClient.Kind.CONSUMER) {
            return places.left(client.name());
        }
        return Stream.of(places.group(client.groupName()), places.reader(client.name()))
                .filter(Objects::nonNull)
                .max(Comparator.comparingDouble(Box::bottom))
                .orElse(null);
    }

    /// A framed table row, with a remark at the right.
    private record Row(String key, String value, String remark, Colour colour) implements CardPart {

        static final double HEIGHT = 21;
        private static final double INSET = 4;

        Row(Event.Row row, String remark, Colour colour) {
            this(row.key(), row.value(), remark, colour);
        }

        @Override
        public double height() {
            return HEIGHT;
        }

        @Override
        public String text() {
            return (key + " " + value).strip() + (remark.isEmpty() ? "" : ": " + remark);
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {
            Paint fill = remark.isEmpty() ? ground : Paint.mix(colour, 0.08, Colour.CARD);
            drawing.add(
                    new Shape.Plate(
                            area, 0, fill, Paint.of(Colour.CARD_BORDER), 1, Shape.Dash.SOLID));
            double end = area.right() - INSET;
            if (!remark.isEmpty()) {
                end -= drawing.width(remark, TextStyle.SMALL_STRONG);
                drawing.label(end, area.centreY(), remark, TextStyle.SMALL_STRONG, colour, fill);
                end -= INSET;
            }
            List<Span> spans =
                    List.of(
                            new Span(key, TextStyle.STRONG, Colour.TEXT),
                            new Span(
                                    value,
                                    TextStyle.BODY,
                                    key.isEmpty() ? Colour.MUTED : Colour.TEXT));
            double x = area.x() + INSET;
            new Line(spans).draw(drawing, new Box(x, area.y(), end - x, area.height()), fill);
        }
    }

    CardPart onCard() {
        return new CardNote(
                "database-" + client.name(),
                parts,
                false,
                SignMeaning.of(Sign.DATABASE, Colour.TEXT, new Subject.OfClient(client.name())));
    }
}
