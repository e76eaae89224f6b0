package dev.vitrine.picture.motion.records;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.cards.ReplicaShape;
import dev.vitrine.picture.frames.parts.RecordStrip;
import dev.vitrine.picture.frames.wires.Routes;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.motion.timing.RecordFlow.Kind;
import dev.vitrine.picture.motion.timing.RecordFlow.Transfer;
import dev.vitrine.picture.scene.BatchSigns;
import dev.vitrine.picture.scene.ErrorLook;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Draws the records in transit, as cells with their names: along a client's wire, or from the
/// leader's row to a follower's. An answer travels as a label. Where the logs have no named cells,
/// both are dots.
///
/// @param replicas a shape for each replica
/// @param taken the occupied areas; a dot is hidden while it overlaps a text there
public record RecordDots(
        Routes routes,
        StageScene scene,
        RecordContents contents,
        List<ReplicaShape> replicas,
        TakenPlaces taken) {
    private static final double DOT = 5;
    private static final double HALO = 6;
    private static final double SPACING = 2;

    /// The radius of the dot for an answer or a commit, which carries no record.
    private static final double ANSWER = 4;

    /// The widest strip of cells on a wire.
    private static final double STRIP_MAX = 80;

    /// The number of a log's newest records that are requested for a transfer.
    private static final int READ_MAX = 20;

    /// Requests the contents of the records in transit to a leader, which the stage does not show
    /// in its log yet.
    ///
    /// @param now the snapshot without the delays of `RecordFlow`
    public static void requestContents(
            RecordContents contents, Snapshot now, List<Transfer> transfers) {
        for (Transfer transfer : transfers) {
            PartitionView partition =
                    now.partition(transfer.id().topic(), transfer.id().partition());
            ReplicaView log = partition == null ? null : partition.log(transfer.node());
            if (transfer.kind() == Kind.SEND && partition != null && log != null) {
                contents.request(
                        partition, log, true, Math.max(0, transfer.to() - READ_MAX), transfer.to());
            }
        }
    }

    /// Draws the transfers at their current positions. Where two overlap, only the older one is
    /// drawn, and records take precedence over answers. A transfer is hidden while it overlaps a
    /// named cell of a log.
    ///
    /// @param elements the elements of the cards
    public void draw(
            DrawingBuilder drawing,
            List<Transfer> transfers,
            DrawingInput input,
            List<DrawnElement> elements) {
        for (Transfer transfer : transfers) {
            if (transfer.kind() == Kind.COPY
                    && transfer.departsMs() < input.frameMs()
                    && input.frameMs() < transfer.arrivesMs()) {
                routes.wireOfCopies(transfer.source(), transfer.node(), transfer.id())
                        .forEach(drawing::add);
            }
        }
        List<Box> drawn = new ArrayList<>();
        for (Transfer transfer :
                transfers.stream()
                        .sorted(Comparator.comparing(each -> each.kind().isAnswer()))
                        .toList()) {
            double share = transfer.share(input.frameMs());
            // While the stage shows no details, omit the dot of a normal answer, which says nothing
            // new.
            boolean isQuiet =
                    transfer.kind() == Kind.ANSWER
                            && !routes.hasNamedCells(transfer.id())
                            && !scene.details().ofStage();
            Point at = share <= 0 || share >= 1 || isQuiet ? null : at(transfer, share);
            Traveller it = at == null ? null : traveller(drawing, transfer, at, input, elements);
            if (it != null
                    && drawn.stream().noneMatch(it.box()::overlaps)
                    && !coversRecord(transfer, it.box(), elements)
                    && !isBehindGroup(it.box(), elements)
                    && (routes.hasNamedCells(transfer.id()) || taken.hasNoText(it.box()))) {
                try (var _ = drawing.as(ShapeKey.of("travelling-" + transfer.id()))) {
                    it.paint().run();
                }
                drawn.add(it.box());
                describe(drawing, transfer, it.box());
            }
        }
    }

    private boolean coversRecord(Transfer transfer, Box box, List<DrawnElement> elements) {
        Box inner = box.inset(SPACING);
        return routes.hasNamedCells(transfer.id())
                && elements.stream()
                        .anyMatch(each ->
                                each.role() == DrawnElement.Role.RECORD
                                        && inner.overlaps(each.bounds())
                                        && copiedOffsets(transfer, each) == null);
    }

    /// In the grid, the wire to a group passes behind the columns of the groups before it.
    private boolean isBehindGroup(Box box, List<DrawnElement> elements) {
        return routes.hasCopyLanes()
                && !scene.isNarrow()
                && elements.stream()
                        .anyMatch(each ->
                                each.role() == DrawnElement.Role.GROUP
                                        && each.bounds().contains(box.centreX(), box.centreY()));
    }

    /// The offsets of the element, if it is a leader's cell that the transfer copies; otherwise
    /// null.
    private static Snapshot.@Nullable Range copiedOffsets(Transfer transfer, DrawnElement element) {
        Subject leader =
                new Subject.OfReplica(
                        transfer.id().topic(), transfer.id().partition(), transfer.source());
        return element.role() == DrawnElement.Role.RECORD
                        && leader.equals(element.subject())
                        && element.value() instanceof SignMeaning meaning
                        && meaning.offsets() != null
                        && meaning.offsets()
                                .overlaps(new Snapshot.Range(transfer.from(), transfer.to()))
                ? meaning.offsets()
                : null;
    }

    private record Traveller(Box box, Runnable paint) {}

    private Traveller traveller(
            DrawingBuilder drawing,
            Transfer transfer,
            Point at,
            DrawingInput input,
            List<DrawnElement> elements) {
        Traveller named = null;
        if (routes.hasNamedCells(transfer.id()) && !transfer.kind().isOfGroup()) {
            if (transfer.kind().isAnswer()) {
                named = answer(drawing, transfer, at);
            } else if (transfer.kind() == Kind.COPY && lane(transfer) == null) {
                named =
                        copies(
                                drawing,
                                input.palette(),
                                transfer,
                                transfer.share(input.frameMs()),
                                elements);
            } else {
                named = strip(drawing, transfer, at, input, elements);
            }
        }
        return named == null ? dot(drawing, transfer, at) : named;
    }

    /// An answer as a pill. Without a route of its own, it travels above the wire.
    private Traveller answer(DrawingBuilder drawing, Transfer transfer, Point at) {
        String text = answerOf(transfer);
        double width = drawing.pillWidth(text);
        double height = DrawingBuilder.PILL_HEIGHT;
        double x = centre(transfer, at, width);
        double y =
                lane(transfer) != null || scene.isNarrow()
                        ? at.y()
                        : at.y() - (RecordStrip.HEIGHT + height) / 2 - SPACING;
        return new Traveller(
                new Box(x - width / 2, y - height / 2, width, height),
                () ->
                        drawing.pill(
                                x,
                                y,
                                text,
                                transfer.kind().isError()
                                        ? errorOf(transfer).textColour()
                                        : Colour.GOOD_TEXT,
                                true));
    }

    /// The transfer's records as a strip of cells.
    ///
    /// @return null if the strip does not fit on the stage
    private @Nullable Traveller strip(
            DrawingBuilder drawing,
            Transfer transfer,
            Point at,
            DrawingInput input,
            List<DrawnElement> elements) {
        RecordStrip strip = RecordStrip.of(drawing, names(transfer), count(transfer), STRIP_MAX);
        double left = centre(transfer, at, strip.width()) - strip.width() / 2;
        if (transfer.kind() == Kind.COPY && !routes.hasCopyLanes()) {
            // The strip passes to the right of the brokers' cards.
            for (DrawnElement each : elements) {
                if (each.role() == DrawnElement.Role.BROKER) {
                    left = Math.max(left, each.bounds().right() + SPACING);
                }
            }
            if (left + strip.width() > input.width()) {
                return null;
            }
        }
        Box box = strip.box(left, at.y());
        int hue = scene.hue(transfer.id());
        return new Traveller(
                box,
                () -> {
                    strip.draw(drawing, input.palette(), box.x(), at.y(), hue, true);
                    if (transfer.kind() == Kind.SEND && isOneBatch(transfer)) {
                        double y = box.bottom() + DrawingBuilder.PILL_HEIGHT;
                        drawing.pill(
                                box.centreX(), y, say("one request"), Colour.hueText(hue), false);
                    }
                });
    }

    /// The centre x of a travelling shape, clamped between the ends of its route, so that it covers
    /// no card and no cell.
    private double centre(Transfer transfer, Point at, double width) {
        Point from = at(transfer, 0);
        Point to = at(transfer, 1);
        if (from == null || to == null || scene.isNarrow()) {
            return at.x();
        }
        double middle = (from.x() + to.x()) / 2;
        double reach = Math.max(0, Math.abs(to.x() - from.x()) - width) / 2;
        return Math.clamp(at.x(), middle - reach, middle + reach);
    }

    private static long count(Transfer transfer) {
        return Math.max(1, transfer.to() - transfer.from());
    }

    private static String answerOf(Transfer transfer) {
        return transfer.kind().isError() ? errorOf(transfer).word() : say("stored");
    }

    private static ErrorLook errorOf(Transfer transfer) {
        return transfer.kind() == Kind.REFUSAL ? ErrorLook.REFUSED : ErrorLook.UNCONFIRMED;
    }

    /// Whether the lesson is about batches, and the transfer's records are exactly one batch.
    private boolean isOneBatch(Transfer transfer) {
        ReplicaView log = log(transfer);
        RecordRow row = log == null ? null : contents.row(log, transfer.from());
        RecordRow.Place place = row == null ? null : row.place();
        RecordRow.Size size = place == null ? null : place.size();
        return place != null
                && size != null
                && place.batchOffset() == transfer.from()
                && size.batchRecords() == count(transfer)
                && new BatchSigns(scene).isLessonAboutBatches();
    }

    private @Nullable ReplicaView log(Transfer transfer) {
        PartitionView partition =
                scene.snapshot().partition(transfer.id().topic(), transfer.id().partition());
        return partition == null ? null : partition.log(transfer.node());
    }

    /// The names of the transfer's first records, as many as are known.
    private List<String> names(Transfer transfer) {
        ReplicaView log = log(transfer);
        List<String> names = new ArrayList<>();
        long end = Math.min(transfer.to(), transfer.from() + RecordStrip.CELLS_MAX);
        for (long offset = transfer.from(); log != null && offset < end; offset++) {
            RecordRow row = contents.row(log, offset);
            if (row == null) {
                break;
            }
            names.add(RecordText.onCell(row));
        }
        return names;
    }

    /// Moves each cell from its position in the leader's row to the same position in the
    /// follower's.
    ///
    /// @return null if the leader's row shows none of the records
    private @Nullable Traveller copies(
            DrawingBuilder drawing,
            Palette palette,
            Transfer transfer,
            double share,
            List<DrawnElement> elements) {
        Box from = box(transfer, transfer.source());
        Box to = box(transfer, transfer.node());
        if (from == null || to == null) {
            return null;
        }
        Map<Box, String> cells = new LinkedHashMap<>();
        // A truncated record comes after the one that has its offset now, and is not copied.
        Set<Snapshot.Range> taken = new HashSet<>();
        for (DrawnElement each : elements) {
            Snapshot.Range offsets = copiedOffsets(transfer, each);
            if (offsets != null && taken.add(offsets)) {
                Box cell = each.bounds();
                Box box =
                        new Box(
                                cell.x() + (to.x() - from.x()) * share,
                                cell.y() + (to.y() - from.y()) * share,
                                cell.width(),
                                cell.height());
                cells.put(box, each.text());
            }
        }
        int hue = scene.hue(transfer.id());
        return cells.isEmpty()
                ? null
                : new Traveller(
                        Box.union(List.copyOf(cells.keySet())),
                        () ->
                                cells.forEach((box, text) ->
                                        RecordStrip.cell(drawing, palette, box, text, hue)));
    }

    private @Nullable Point at(Transfer transfer, double share) {
        Route lane = lane(transfer);
        if (lane != null) {
            return lane.at(share);
        } else if (transfer.kind().isError() || transfer.kind().isOfGroup()) {
            // The card layout shows an error and its reason in a lane, and has no wire to a
            // coordinator.

            return null;
        } else if (transfer.kind() == Kind.COPY) {
            Box from = box(transfer, transfer.source());
            Box to = box(transfer, transfer.node());
            return from == null || to == null
                    ? null
                    : new Point(
                            from.right() + (to.right() - from.right()) * share,
                            from.centreY() + (to.centreY() - from.centreY()) * share);
        }
        boolean writes = transfer.kind() != Kind.READ;
        Route route = routes.ofRecords(transfer.client(), transfer.node(), writes, transfer.id());
        return route == null ? null : route.at(transfer.kind().isAnswer() ? 1 - share : share);
    }

    /// The route of a copy, an answer or a commit; null if it has none of its own.
    private @Nullable Route lane(Transfer transfer) {
        return switch (transfer.kind()) {
            case COPY -> routes.ofCopies(transfer.source(), transfer.node(), transfer.id());
            case ANSWER, REFUSAL, UNCONFIRMED ->
                    routes.ofAnswers(transfer.client(), transfer.node(), transfer.id());
            case COMMIT -> routes.toCoordinator(transfer.client(), transfer.node());
            case SEND, READ -> null;
        };
    }

    /// The part of a replica's row that has cells.
    private @Nullable Box box(Transfer transfer, int node) {
        String id = "replica-" + transfer.id() + "@" + node;
        return replicas.stream()
                .filter(each -> each.id().equals(id))
                .map(ReplicaShape::box)
                .findFirst()
                .orElse(null);
    }

    private Traveller dot(DrawingBuilder drawing, Transfer transfer, Point at) {
        boolean isAnswer = transfer.kind().isAnswer();
        Colour colour =
                transfer.kind().isError()
                        ? errorOf(transfer).lineColour()
                        : transfer.kind().isOfGroup()
                                ? scene.colourOf(new Subject.OfGroup(transfer.client()))
                                : isAnswer ? Colour.GOOD : Colour.hue(scene.hue(transfer.id()));
        double radius = isAnswer || transfer.kind().isOfGroup() ? ANSWER : DOT;
        Shape dot =
                new Shape.Dot(
                        at.x(),
                        at.y(),
                        radius,
                        Paint.of(colour),
                        Paint.mix(colour, 0.28, Colour.STAGE),
                        HALO);
        return new Traveller(
                Box.around(at.x(), at.y(), at.x(), at.y(), HALO), () -> drawing.add(dot));
    }

    private static void describe(DrawingBuilder drawing, Transfer transfer, Box box) {
        boolean isAnswer = transfer.kind().isAnswer();
        // The same records can be in transit to several consumers.
        String reader =
                transfer.kind() == Kind.READ || transfer.kind().isOfGroup()
                        ? ">" + transfer.client()
                        : "";
        String records =
                switch (transfer.kind()) {
                    case COMMIT -> say("A commit of the group %s", transfer.client());
                    default ->
                            say("%s %s to %s", transfer.id(), transfer.from(), transfer.to() - 1);
                };
        drawing.add(
                new DrawnElement(
                        "way-"
                                + transfer.kind()
                                + "-"
                                + transfer.id()
                                + "-"
                                + transfer.to()
                                + "@"
                                + transfer.node()
                                + reader,
                        DrawnElement.Role.MESSAGE,
                        isAnswer ? answerOf(transfer) : records,
                        isAnswer ? "" : records,
                        isAnswer ? say("The answer of broker %s", transfer.node()) : records,
                        box));
    }
}
