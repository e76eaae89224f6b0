package dev.vitrine.ui.stage;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.Drawing;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.sign.Callout;
import dev.vitrine.ui.stage.content.NamedElements;
import dev.vitrine.ui.stage.content.StageContent;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.List;
import java.util.Optional;

/// Draws the words that a lesson pins to things, on top of a finished drawing. The player passes a
/// pin on only when the facts of its step hold.
final class Pins {

    private static final double WIDTH_MAX = 260;

    /// Around the records that a word is about.
    private static final double FRAME = 2;

    private static final double FRAME_RADIUS = 7;

    private Pins() {}

    static void draw(Callout callout, Drawing stage, StageContent content) {
        DrawingBuilder drawing = callout.drawing();
        List<Reference> pins =
                content.options().references().stream()
                        .filter(each -> each.sign() == Sign.PIN)
                        .toList();

        for (int i = 0; i < pins.size(); i++) {
            Reference pin = pins.get(i);
            List<DrawnElement> things = things(pin, stage, content.snapshot());
            if (things.isEmpty()) {
                continue;
            }
            DrawnElement first = things.getFirst();
            Box thing =
                    pin.offsets() == null
                            ? first.bounds()
                            : Box.union(things.stream().map(DrawnElement::bounds).toList());
            if (pin.offsets() != null) {
                drawing.add(
                        new Shape.Plate(
                                thing.inset(-FRAME),
                                FRAME_RADIUS,
                                null,
                                Tint.of(Ink.ACCENT),
                                FRAME,
                                Shape.Dash.SOLID));
            }
            String text = drawing.fit(pin.phrase(), WIDTH_MAX, TextStyle.STRONG);
            boolean isLog = first.role() == DrawnElement.Role.REPLICA;
            Box box =
                    pin.offsets() == null
                            ? written(text, thing, stage)
                                    .orElseGet(() -> callout.draw(thing, isLog, text, Ink.ACCENT))
                            : callout.drawAtRecords(thing, text, Ink.ACCENT);
            drawing.sign(
                    "pin-" + i,
                    text,
                    box,
                    new SignMeaning(Sign.PIN, pin.subjects(), pin.offsets(), Ink.ACCENT));
        }
    }

    /// Where a thing has the word already.
    private static Optional<Box> written(String word, Box thing, Drawing stage) {
        return stage.labels().stream()
                .filter(label -> label.text().equalsIgnoreCase(word) && thing.contains(label.box()))
                .map(label -> label.box().inset(-FRAME))
                .findFirst();
    }

    /// Of several replicas, the leader stands for the partition.
    private static List<DrawnElement> things(Reference pin, Drawing stage, Snapshot snapshot) {
        if (pin.things().isEmpty()) {
            return List.of();
        }
        Sign sign = pin.offsets() == null ? null : Sign.RECORDS;
        Reference thing = new Reference("", "", "", true, "", sign, pin.things(), pin.offsets());
        List<DrawnElement> all = NamedElements.of(thing, stage.elements()).elements();
        List<DrawnElement> leading =
                all.stream().filter(each -> isOfLeader(each, snapshot)).toList();
        return leading.isEmpty() ? all : leading;
    }

    private static boolean isOfLeader(DrawnElement element, Snapshot snapshot) {
        if (element.subject() instanceof Subject.OfReplica(String topic, int number, int node)) {
            PartitionView partition = snapshot.partition(topic, number);
            return partition != null && partition.leader() == node;
        }
        return false;
    }
}
