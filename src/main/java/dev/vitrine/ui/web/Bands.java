package dev.vitrine.ui.web;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Cuts a drawing into the horizontal bands that have content. On a screen of little height, the
/// page's script first shortens the gaps between the bands. Then it folds bands away, starting with
/// the highest rank.
final class Bands {
    /// The maximum height of a plate that counts as content. A taller plate is a card or a frame,
    /// whose empty parts may be shortened.
    private static final double SOLID_MAX = 44;

    /// A tall element, such as a log or a frame, keeps only this many bands at its top.
    private static final int BANDS_PER_ELEMENT_MAX = 2;

    private static final double ABOVE_NAME = 14;

    /// The maximum size of a path that counts as content. Such a path is a sign, such as a tick.
    private static final double SIGN_MAX = 22;

    private static final double SIGN_TO_RECORD_MAX = 60;
    private static final double SPACING = 1;

    /// A band that overlaps a log by no more than this many pixels belongs to the log's neighbour.
    private static final double TOUCH = 4;

    private static final Set<Role> CARDS =
            Set.of(Role.BROKER, Role.CLIENT, Role.GROUP, Role.MEMBER);

    /// The rank of the first element that each phrase names, and of the name of its card. These
    /// bands are never folded.
    private static final int NEEDED = 0;

    /// The rank of the captions of needed elements: the setting above each of two clusters, the
    /// topic and the broker of a row, the group of a member, and the second line of a long sign.
    /// These bands are folded last.
    private static final int CAPTION = 1;

    /// The rank of a phrase's other elements, such as the second follower, and of the records at a
    /// sign that the phrase names.
    private static final int NAMED = 2;

    private static final int RECORDS = 3;

    /// The rank of the rest of a card that the text names.
    private static final int NEAR = 4;

    /// The rank of the first line of any other card.
    private static final int HEADING = 5;

    private static final int OTHER = 6;

    record Band(int from, int to, int rank) {
        boolean reaches(Box box) {
            return from < box.bottom() && box.y() < to;
        }
    }

    private final List<Band> bands = new ArrayList<>();

    private Bands() {}

    /// @param more further areas with content
    /// @param named for each phrase or control, its elements
    /// @return the bands from top to bottom
    static List<Band> of(
            Drawing drawing,
            List<Box> more,
            List<List<DrawnElement>> named,
            boolean hasTwoClusters) {
        Bands all = new Bands();
        List<Shape> shapes = LayoutFaults.flat(drawing.shapes());
        Stream<Box> small =
                named.stream()
                        .flatMap(List::stream)
                        .map(DrawnElement::bounds)
                        .filter(box -> box.height() <= SOLID_MAX);
        Stream.of(shapes.stream().flatMap(Bands::solid), more.stream(), small)
                .flatMap(boxes -> boxes)
                .sorted(Comparator.comparingDouble(Box::y))
                .forEach(all::add);
        List<Box> records = boxes(drawing, Role.RECORD);
        records.forEach(each -> all.raise(each, RECORDS, 1));
        for (List<DrawnElement> things : named) {
            for (DrawnElement each : things) {
                boolean isFirst = each.equals(things.getFirst());
                all.raise(
                        each.bounds(),
                        CARDS.contains(each.role()) ? NEAR : NAMED,
                        Integer.MAX_VALUE);
                boolean isCard = CARDS.contains(each.role());
                if (isFirst && all.isLongSign(each, records)) {
                    all.raise(each.bounds(), NEEDED, 1);
                    all.raise(each.bounds(), CAPTION, BANDS_PER_ELEMENT_MAX);
                } else {
                    all.raise(
                            isCard ? boundsBelowTopEdge(each) : each.bounds(),
                            isFirst ? NEEDED : NAMED,
                            isCard ? 1 : BANDS_PER_ELEMENT_MAX);
                }
                if (each.role() == Role.SIGN) {
                    nearestRecord(each.bounds(), records)
                            .ifPresent(record -> all.raise(record, NAMED, 1));
                }
            }
        }

        shapes.stream()
                .filter(shape ->
                        shape instanceof Shape.Label label && label.style() == TextStyle.MONO_LARGE)
                .filter(_ -> hasTwoClusters)
                .forEach(shape -> all.raise(shape.bounds().inset(Shape.LABEL_SPACING), CAPTION, 1));
        boxes(drawing, Role.REPLICA).forEach(log -> all.keepName(log.inset(TOUCH)));
        boxes(drawing, Role.PARTITION).stream()
                .filter(log -> log.height() > SOLID_MAX)
                .forEach(log -> all.keepCaption(log.inset(TOUCH), log));
        all.keepTopics(drawing);
        drawing.elements().stream()
                .filter(each -> CARDS.contains(each.role()))
                .forEach(all::keepHeading);
        return List.copyOf(all.bands);
    }

    /// The bands of a phase. What its episode has changed is folded last.
    ///
    /// @param calm the drawing before the episode
    /// @param lead the drawing with the phase's message half way; empty without a message
    static List<Band> ofPhase(Drawing calm, Drawing lead, Drawing result) {
        Set<Shape> known = new HashSet<>(LayoutFaults.flat(calm.shapes()));
        List<Box> changes =
                Stream.of(lead, result)
                        .flatMap(each -> LayoutFaults.flat(each.shapes()).stream())
                        .filter(shape -> !known.contains(shape))
                        .flatMap(Bands::solid)
                        .toList();
        Bands all = new Bands();
        all.bands.addAll(of(result, changes, List.of(), false));
        changes.forEach(each -> all.raise(each, NAMED, 1));
        result.elements().stream()
                .filter(each -> CARDS.contains(each.role()))
                .forEach(all::keepHeading);
        return List.copyOf(all.bands);
    }

    private static List<Box> boxes(Drawing drawing, Role role) {
        return drawing.elements().stream()
                .filter(each -> each.role() == role)
                .map(DrawnElement::bounds)
                .toList();
    }

    /// The record that a sign is above or below.
    private static Optional<Box> nearestRecord(Box sign, List<Box> records) {
        return records.stream()
                .filter(each -> each.x() < sign.right() && sign.x() < each.right())
                .filter(each -> Math.abs(each.centreY() - sign.centreY()) <= SIGN_TO_RECORD_MAX)
                .min(Comparator.comparingDouble(each -> Math.abs(each.centreY() - sign.centreY())));
    }

    /// The bounds of a card without its upper edge, where a label of another element may lie.
    private static Box boundsBelowTopEdge(DrawnElement card) {
        Box box = card.bounds();
        double above = Math.min(ABOVE_NAME, box.height() / 2);
        return new Box(box.x(), box.y() + above, box.width(), box.height() - above);
    }

    /// Whether the element is a list or a frame whose first line makes sense alone.
    private boolean isLongSign(DrawnElement thing, List<Box> records) {
        List<Band> own = bands.stream().filter(band -> band.reaches(thing.bounds())).toList();
        return thing.role() == Role.SIGN
                && own.size() > BANDS_PER_ELEMENT_MAX
                && records.stream().noneMatch(own.get(1)::reaches);
    }

    private void keepHeading(DrawnElement card) {
        Box box = boundsBelowTopEdge(card);
        raise(
                box,
                Math.clamp(rankOf(box), card.role() == Role.GROUP ? CAPTION : NEEDED, HEADING),
                1);
    }

    /// Gives the first band of a box the lowest rank in that box, so that it stays as long as any
    /// other band.
    private void keepName(Box box) {
        raise(box, rankOf(box), 1);
    }

    /// Keeps the topic heading of each row. Without it, the row would seem to belong to the topic
    /// above.
    private void keepTopics(Drawing drawing) {
        List<DrawnElement> headings =
                drawing.elements().stream()
                        .filter(each ->
                                each.subject() instanceof Subject.OfTopic
                                        && each.role() != DrawnElement.Role.READING)
                        .toList();
        for (DrawnElement row : drawing.elements()) {
            String topic =
                    switch (row.subject()) {
                        case Subject.OfReplica it -> it.topic();
                        case Subject.OfPartition it -> it.topic();
                        case null, default -> "";
                    };
            headings.stream()
                    .filter(each -> new Subject.OfTopic(topic).equals(each.subject()))
                    .map(DrawnElement::bounds)
                    .filter(heading -> heading.y() < row.bounds().centreY())
                    .max(Comparator.comparingDouble(Box::y))
                    .ifPresent(heading -> keepCaption(heading, row.bounds()));
        }
    }

    /// Gives a caption the rank of its element, but not less than `CAPTION`. An equal rank is
    /// enough, because the script then folds the lower band first.
    private void keepCaption(Box caption, Box thing) {
        raise(caption, Math.max(CAPTION, rankOf(thing)), 1);
    }

    private int rankOf(Box box) {
        return bands.stream()
                .filter(band -> band.reaches(box))
                .mapToInt(Band::rank)
                .reduce(OTHER, Math::min);
    }

    private static Stream<Box> solid(Shape shape) {
        return switch (shape) {
            case Shape.Label label -> Stream.of(label.box());
            case Shape.Plate plate ->
                    Stream.of(plate.box()).filter(box -> box.height() <= SOLID_MAX);
            case Shape.Icon icon -> Stream.of(icon.box());
            case Shape.Cells _, Shape.Dot _, Shape.Ring _, Shape.Bars _ ->
                    Stream.of(shape.bounds());
            case Shape.Path path ->
                    Stream.of(path.bounds())
                            .filter(box -> Math.max(box.width(), box.height()) <= SIGN_MAX);
            default -> Stream.empty();
        };
    }

    /// @param box must not begin above the previous box
    private void add(Box box) {
        int from = (int) Math.max(0, Math.floor(box.y() - SPACING));
        int to = (int) Math.ceil(box.bottom() + SPACING);
        Band last =
                !bands.isEmpty() && from < bands.getLast().to
                        ? bands.removeLast()
                        : new Band(from, to, OTHER);
        bands.add(new Band(last.from, Math.max(last.to, to), OTHER));
    }

    /// Raises the priority of the first bands of a box: their rank becomes at most `rank`.
    private void raise(Box box, int rank, int countMax) {
        IntStream.range(0, bands.size())
                .filter(i -> bands.get(i).reaches(box))
                .limit(countMax)
                .forEach(i ->
                        bands.set(
                                i,
                                new Band(
                                        bands.get(i).from,
                                        bands.get(i).to,
                                        Math.min(rank, bands.get(i).rank))));
    }
}
