package dev.vitrine.ui.stage;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.SignMeaning;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Writes a pill into the free room of a broker's card, after all else is drawn. A pill that has no
/// room in any of its forms is left out.
record CardWords(DrawingBuilder drawing, StageContent content, BrokerCards brokers) {
    private static final double GAP = 4;
    private static final double HIGH_ROW = 56;

    /// @param forms the longest first
    record Pill(String id, SignMeaning meaning, boolean isFilled, List<String> forms) {
        Pill(String id, SignMeaning meaning, boolean isFilled, String... forms) {
            this(id, meaning, isFilled, List.of(forms));
        }
    }

    /// Draws all pills about controllers, topics and addresses.
    void draw() {
        new AddressWords(this).draw();
        if (content.options().isLesson()) {
            new WaitingChanges(this).draw();
            new TopicWords(this).draw();
        }
    }

    /// In the header, or else on the last line of the card.
    void inHeader(int node, Pill pill) {
        Box card = brokers.card(node);
        if (card != null) {
            double last = card.bottom() - GAP - DrawingBuilder.PILL_HEIGHT / 2;
            double header = brokers.headerY(node);
            write(node, pill, card.height() < HIGH_ROW ? List.of(header) : List.of(header, last));
        }
    }

    /// After the records of a replica, below them in a high row, or else in the header.
    void atRow(int node, TopicPartition id, Pill pill) {
        List<Double> lines = linesOfRow(node, id);
        lines.add(brokers.headerY(node));
        write(node, pill, lines);
    }

    /// Like [#atRow], for words that would seem to be about the broker in its header.
    void inRow(int node, TopicPartition id, Pill pill) {
        write(node, pill, linesOfRow(node, id));
    }

    private List<Double> linesOfRow(int node, TopicPartition id) {
        Subject replica = new Subject.OfReplica(id.topic(), id.partition(), node);
        List<Double> lines = new ArrayList<>(List.of(brokers.wireY(node, id)));
        drawing.drawing(0, 0).elements().stream()
                .filter(each ->
                        each.role() == DrawnElement.Role.REPLICA && replica.equals(each.subject()))
                .map(DrawnElement::bounds)
                .filter(row -> row.height() >= HIGH_ROW)
                .forEach(row -> lines.add(row.bottom() - GAP - DrawingBuilder.PILL_HEIGHT / 2));
        return lines;
    }

    private void write(int node, Pill pill, List<Double> lines) {
        Box card = brokers.card(node);
        if (card == null) {
            return;
        }
        for (String text : pill.forms()) {
            for (double y : lines) {
                Optional<Box> place = place(card, Math.rint(y), text);
                if (place.isPresent()) {
                    Box at = place.get();
                    SignMeaning meaning = pill.meaning();
                    Box box =
                            drawing.pill(
                                    at.centreX(),
                                    at.centreY(),
                                    text,
                                    meaning.ink(),
                                    pill.isFilled());
                    drawing.sign(pill.id(), text, box, meaning);
                    return;
                }
            }
        }
    }

    private Optional<Box> place(Box card, double y, String text) {
        double height = DrawingBuilder.PILL_HEIGHT;
        double inset = CardRows.BAND_INSET;
        Box area = new Box(card.x() + inset, card.y(), card.width() - 2 * inset, card.height());
        Box first = new Box(area.x(), y - height / 2, drawing.pillWidth(text) + 2 * GAP, height);
        return new FreeRoom(drawing, area).rightOf(first);
    }
}
