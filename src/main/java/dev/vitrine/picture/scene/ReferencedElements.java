package dev.vitrine.picture.scene;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignDeclaration;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Dropped;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// The elements of the stage that a phrase refers to.
public record ReferencedElements(Reference reference, List<DrawnElement> elements) {
    /// The smallest width and height of such an element, in pixels of the screen.
    public static final double SIDE_MIN = 14;

    /// A replica's row below this height is thin, and has no line for notes.
    private static final double LOW_ROW = 30;

    private static final double RING_GAP = 3;
    private static final double RING_RADIUS = 8;
    private static final double RING_WIDTH = 2.5;

    /// @param all the elements of a drawing
    public static ReferencedElements of(Reference reference, List<DrawnElement> all) {
        List<Subject> things = reference.subjects();
        boolean isKnown = things.size() == reference.things().size();
        return new ReferencedElements(
                reference,
                all.stream()
                        .filter(each -> isKnown && isReferenced(each, reference, things))
                        .toList());
    }

    /// The elements that stand for the subject itself, and not for one of its signs.
    public static List<DrawnElement> ofThing(Subject thing, List<DrawnElement> all) {
        List<Target> things = List.of(new Target.OfThing(thing));
        return of(Reference.to(null, things, null), all).elements();
    }

    private static boolean isReferenced(
            DrawnElement element, Reference reference, List<Subject> things) {
        SignMeaning meaning = meaning(element);
        if (meaning == null
                || meaning.isWords()
                || meaning.sign() != reference.sign()
                || !things.stream().allMatch(meaning::isAbout)) {
            return false;
        }
        if (reference.sign() == null && element.role() == DrawnElement.Role.REPLICA) {
            // A broker alone means its card, not the logs on it.
            return !(things.getFirst() instanceof Subject.OfNode);
        }
        Range wanted = reference.offsets();
        Range at = meaning.offsets();
        return wanted == null || (at != null && at.from() < wanted.to() && wanted.from() < at.to());
    }

    private static @Nullable SignMeaning meaning(DrawnElement element) {
        if (element.value() instanceof SignMeaning meaning) {
            return meaning;
        }
        Subject thing = element.subject();
        return switch (element.role()) {
            case BROKER, CLIENT, GROUP, REPLICA ->
                    thing == null ? null : SignMeaning.ofThing(Colour.TEXT, List.of(thing));
            default -> null;
        };
    }

    /// The reference with the smallest element at a point; null if none has one there.
    public static @Nullable Reference at(
            double x, double y, List<Reference> references, List<DrawnElement> all) {
        record Hit(Reference reference, Box box) {}
        return references.stream()
                .flatMap(each ->
                        of(each, all).elements.stream().map(at -> new Hit(each, at.bounds())))
                .filter(hit -> hit.box.contains(x, y))
                .min(Comparator.comparingDouble(hit -> hit.box.area()))
                .map(Hit::reference)
                .orElse(null);
    }

    /// The colour of the phrase.
    public Colour colour() {
        return elements.stream()
                .map(ReferencedElements::meaning)
                .filter(Objects::nonNull)
                .map(SignMeaning::colour)
                .findFirst()
                .orElse(Colour.TEXT);
    }

    /// Why a student cannot see the elements, as a clause for the author of the lesson. Empty if
    /// they are visible.
    ///
    /// @param visible the part of the drawing that is on the screen
    /// @param scale screen pixels per unit of the drawing
    public Optional<String> problem(Box visible, double scale) {
        if (elements.isEmpty()) {
            return Optional.of("the stage does not show it");
        }
        Range wanted = reference.offsets();
        long missing = wanted == null ? 0 : firstMissing(wanted);
        if (wanted != null && missing < wanted.to()) {
            return Optional.of("the stage does not show it at offset " + missing);
        }
        for (DrawnElement each : elements) {
            Box box = each.bounds();
            double side = Math.min(box.width(), box.height()) * scale;
            if (!visible.inset(-1).contains(box)) {
                return Optional.of("it is cut off");
            } else if (side < SIDE_MIN) {
                return Optional.of("it is too small to see");
            }
        }
        return Optional.empty();
    }

    /// Sentences for the author of the lesson: why the stage does not show the reference, and what
    /// to change.
    ///
    /// @param all the elements of the drawing
    public String advice(List<DrawnElement> all) {
        return advice(all, "Wait for it, and refer to it in explain.");
    }

    /// @param howToWait a sentence that tells the author how to wait until the sign is true
    public String advice(List<DrawnElement> all, String howToWait) {
        Sign sign = reference.sign();
        boolean lacksBrokers =
                all.stream()
                        .noneMatch(each ->
                                each.role() == DrawnElement.Role.BROKER
                                        || each.role() == DrawnElement.Role.REPLICA);
        String fewer =
                lacksBrokers
                        ? "Use fewer partitions, topics or groups."
                        : "Use fewer brokers, partitions or groups, or shorter names.";
        List<Reference> ends = reference.ends();
        for (int i = 0; i < ends.size(); i++) {
            ReferencedElements end = of(ends.get(i), all);
            if (end.elements.isEmpty()) {
                String which =
                        ends.size() == 1
                                ? "The thing of the pin"
                                : i == 0 ? "The start of the arrow" : "The end of the arrow";
                return which + " is not on the stage. " + end.advice(all, howToWait);
            }
        }
        if (isDropped(Dropped.DropReason.NO_ROOM, all)) {
            return "It has no room. " + fewer;
        }
        boolean areThere =
                reference.subjects().stream()
                        .allMatch(thing ->
                                all.stream()
                                        .map(ReferencedElements::meaning)
                                        .anyMatch(meaning ->
                                                meaning != null && meaning.isAbout(thing)));
        if (!elements.isEmpty() && reference.offsets() == null) {
            return fewer;
        }
        if (sign == null || !areThere) {
            return "What it names does not exist at this moment, or has no room. Refer to it after"
                    + " the step that makes it, or use fewer topics and clients.";
        }
        boolean hasThinRows =
                all.stream()
                        .anyMatch(each ->
                                each.role() == DrawnElement.Role.REPLICA
                                        && each.bounds().height() < LOW_ROW);
        if (hasThinRows
                && (sign.has(SignTrait.NEEDS_CELLS) || sign.has(SignTrait.NEEDS_LARGE_ROW))
                && reference.subjects().stream().noneMatch(Subject.OfPartition.class::isInstance)) {
            return "The sign is %s. A thin row has no signs at records. Name the partition, so that its row is large."
                    .formatted(sign.meaning());
        }
        if (sign == Sign.RECORDS) {
            return "The log has no such record yet, or too many records for the room. Wait for the"
                    + " record, or name newer or fewer ones.";
        }
        return adviceFor(sign, howToWait)
                + (lacksBrokers ? " A picture without brokers has fewer signs than the grid." : "");
    }

    /// The advice that follows from the sign's declaration.
    private static String adviceFor(Sign sign, String howToWait) {
        SignDeclaration declared = sign.declaration();
        String terms =
                declared.terms().stream()
                        .map(term -> '"' + term.word() + '"')
                        .collect(Collectors.joining(" and "));
        return "The sign is %s. It stands %s.".formatted(sign.meaning(), declared.where())
                + (terms.isEmpty() ? "" : " The lesson must know or introduce %s.".formatted(terms))
                + " It is drawn only while it is true. "
                + howToWait
                + (sign.has(SignTrait.NEEDS_CELLS) || sign.has(SignTrait.NEEDS_LARGE_ROW)
                        ? " If it is at old records, name their offsets."
                        : "");
    }

    /// Whether the stage has dropped the referenced sign, or a part of it, for this cause.
    ///
    /// @param all the elements of the drawing
    public boolean isDropped(Dropped.DropReason cause, List<DrawnElement> all) {
        return all.stream()
                .anyMatch(each ->
                        each.value() instanceof Dropped dropped
                                && dropped.cause() == cause
                                && !dropped.meaning().isWords()
                                && dropped.meaning().sign() == reference.sign()
                                && reference.subjects().stream()
                                        .allMatch(dropped.meaning()::isAbout));
    }

    private long firstMissing(Range wanted) {
        long next = wanted.from();
        for (Range at :
                elements.stream()
                        .map(ReferencedElements::meaning)
                        .filter(Objects::nonNull)
                        .map(SignMeaning::offsets)
                        .filter(Objects::nonNull)
                        .sorted(Comparator.comparingLong(Range::from))
                        .toList()) {
            next = at.from() <= next ? Math.max(next, at.to()) : next;
        }
        return next;
    }

    /// Draws a ring around each element.
    public void drawRings(DrawingBuilder drawing) {
        Paint paint = Paint.of(colour());
        for (DrawnElement each : elements) {
            Box ring = each.bounds().inset(-RING_GAP);
            drawing.add(
                    new Shape.Plate(ring, RING_RADIUS, null, paint, RING_WIDTH, Shape.Dash.SOLID));
        }
    }
}
