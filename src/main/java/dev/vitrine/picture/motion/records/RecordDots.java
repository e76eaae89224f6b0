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
import dev.vitrine.picture.motion.timing.RecordFlow.Way;
import dev.vitrine.picture.scene.BatchSigns;
import dev.vitrine.picture.scene.ErrorLook;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Draws the records on their way, as cells with their names: along a client's wire, or from the
/// leader's row to a follower's. An answer travels as a word. Where the logs have no named cells,
/// both are dots.
///
/// @param replicas a shape for each replica
public record RecordDots(
        Routes routes, StageScene scene, RecordContents contents, List<ReplicaShape> replicas) {
    private static final double DOT = 6;
    private static final double HALO = 10;
    private static final double AIR = 2;

    /// An answer has no record.
    private static final double ANSWER = 4;

    /// The widest strip of cells on a wire.
    private static final double STRIP_MAX = 80;

    /// The newest records of a log that are read together with those on their way.
    private static final int READ_MAX = 20;

    /// Requests the records on their way to a leader. The stage does not show them in its log yet.
    ///
    /// @param now the snapshot without the delays of `RecordFlow`
    public static void want(RecordContents contents, Snapshot now, List<Way> ways) {
        for (Way way : ways) {
            PartitionView partition = now.partition(way.id().topic(), way.id().partition());
            ReplicaView log = partition == null ? null : partition.log(way.node());
            if (way.kind() == Kind.SEND && partition != null && log != null) {
                contents.want(partition, log, true, Math.max(0, way.to() - READ_MAX), way.to());
            }
        }
    }

    /// Where two meet, the older one passes in front. An answer passes behind records, and all pass
    /// behind resting records that have names.
    ///
    /// @param elements those of the cards
    public void draw(
            DrawingBuilder drawing,
            List<Way> ways,
            DrawingInput input,
            List<DrawnElement> elements) {
        for (Way way : ways) {
            if (way.kind() == Kind.COPY
                    && way.departsMs() < input.frameMs()
                    && input.frameMs() < way.arrivesMs()) {
                routes.wireOfCopies(way.source(), way.node(), way.id()).forEach(drawing::add);
            }
        }
        List<Box> drawn = new ArrayList<>();
        for (Way way :
                ways.stream()
                        .sorted(Comparator.comparing(each -> each.kind().isAnswer()))
                        .toList()) {
            double share = way.share(input.frameMs());
            Point at = share <= 0 || share >= 1 ? null : at(way, share);
            Traveller it = at == null ? null : traveller(drawing, way, at, input, elements);
            if (it != null
                    && drawn.stream().noneMatch(it.box()::overlaps)
                    && !coversRecord(way, it.box(), elements)
                    && !isBehindGroup(it.box(), elements)) {
                it.paint().run();
                drawn.add(it.box());
                describe(drawing, way, it.box());
            }
        }
    }

    private boolean coversRecord(Way way, Box box, List<DrawnElement> elements) {
        Box inner = box.inset(AIR);
        return routes.hasNamedCells(way.id())
                && elements.stream()
                        .anyMatch(each ->
                                each.role() == DrawnElement.Role.RECORD
                                        && inner.overlaps(each.bounds())
                                        && original(way, each) == null);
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

    /// The offsets of a leader's cell that a way copies; null for any other element.
    private static Snapshot.@Nullable Range original(Way way, DrawnElement element) {
        Subject leader =
                new Subject.OfReplica(way.id().topic(), way.id().partition(), way.source());
        return element.role() == DrawnElement.Role.RECORD
                        && leader.equals(element.subject())
                        && element.value() instanceof SignMeaning meaning
                        && meaning.offsets() != null
                        && meaning.offsets().overlaps(new Snapshot.Range(way.from(), way.to()))
                ? meaning.offsets()
                : null;
    }

    private record Traveller(Box box, Runnable paint) {}

    private Traveller traveller(
            DrawingBuilder drawing,
            Way way,
            Point at,
            DrawingInput input,
            List<DrawnElement> elements) {
        Traveller named = null;
        if (routes.hasNamedCells(way.id())) {
            if (way.kind().isAnswer()) {
                named = answer(drawing, way, at);
            } else if (way.kind() == Kind.COPY && lane(way) == null) {
                named = copies(drawing, input.palette(), way, way.share(input.frameMs()), elements);
            } else {
                named = strip(drawing, way, at, input, elements);
            }
        }
        return named == null ? dot(drawing, way, at) : named;
    }

    /// Without a route of its own it travels above the wire.
    private Traveller answer(DrawingBuilder drawing, Way way, Point at) {
        String text = answerOf(way);
        double width = drawing.pillWidth(text);
        double height = DrawingBuilder.PILL_HEIGHT;
        double x = centre(way, at, width);
        double y =
                lane(way) != null || scene.isNarrow()
                        ? at.y()
                        : at.y() - (RecordStrip.HEIGHT + height) / 2 - AIR;
        return new Traveller(
                new Box(x - width / 2, y - height / 2, width, height),
                () ->
                        drawing.pill(
                                x,
                                y,
                                text,
                                way.kind().isError() ? errorOf(way).textInk() : Ink.GOOD_TEXT,
                                true));
    }

    /// @return null if the stage has no room for it
    private @Nullable Traveller strip(
            DrawingBuilder drawing,
            Way way,
            Point at,
            DrawingInput input,
            List<DrawnElement> elements) {
        RecordStrip strip = RecordStrip.of(drawing, names(way), count(way), STRIP_MAX);
        double left = centre(way, at, strip.width()) - strip.width() / 2;
        if (way.kind() == Kind.COPY && !routes.hasCopyLanes()) {
            // It passes beside the cards.
            for (DrawnElement each : elements) {
                if (each.role() == DrawnElement.Role.BROKER) {
                    left = Math.max(left, each.bounds().right() + AIR);
                }
            }
            if (left + strip.width() > input.width()) {
                return null;
            }
        }
        Box box = strip.box(left, at.y());
        int hue = scene.hue(way.id());
        return new Traveller(
                box,
                () -> {
                    strip.draw(drawing, input.palette(), box.x(), at.y(), hue, true);
                    if (way.kind() == Kind.SEND && isOneBatch(way)) {
                        double y = box.bottom() + DrawingBuilder.PILL_HEIGHT;
                        drawing.pill(box.centreX(), y, say("one request"), Ink.hueText(hue), false);
                    }
                });
    }

    /// Keeps what travels between the ends of its way, so that it covers no card and no cell.
    private double centre(Way way, Point at, double width) {
        Point from = at(way, 0);
        Point to = at(way, 1);
        if (from == null || to == null || scene.isNarrow()) {
            return at.x();
        }
        double middle = (from.x() + to.x()) / 2;
        double reach = Math.max(0, Math.abs(to.x() - from.x()) - width) / 2;
        return Math.clamp(at.x(), middle - reach, middle + reach);
    }

    private static long count(Way way) {
        return Math.max(1, way.to() - way.from());
    }

    private static String answerOf(Way way) {
        return way.kind().isError() ? errorOf(way).word() : say("stored");
    }

    private static ErrorLook errorOf(Way way) {
        return way.kind() == Kind.REFUSAL ? ErrorLook.REFUSED : ErrorLook.UNCONFIRMED;
    }

    /// Whether batches are the subject, and these records are exactly one.
    private boolean isOneBatch(Way way) {
        ReplicaView log = log(way);
        RecordRow row = log == null ? null : contents.row(log, way.from());
        RecordRow.Place place = row == null ? null : row.place();
        RecordRow.Size size = place == null ? null : place.size();
        return place != null
                && size != null
                && place.batchOffset() == way.from()
                && size.batchRecords() == count(way)
                && new BatchSigns(scene).areTheSubject();
    }

    private @Nullable ReplicaView log(Way way) {
        PartitionView partition =
                scene.snapshot().partition(way.id().topic(), way.id().partition());
        return partition == null ? null : partition.log(way.node());
    }

    /// Of the first records, as many as are known.
    private List<String> names(Way way) {
        ReplicaView log = log(way);
        List<String> names = new ArrayList<>();
        long end = Math.min(way.to(), way.from() + RecordStrip.CELLS_MAX);
        for (long offset = way.from(); log != null && offset < end; offset++) {
            RecordRow row = contents.row(log, offset);
            if (row == null) {
                break;
            }
            names.add(RecordText.onCell(row));
        }
        return names;
    }

    /// Each cell moves from its place in the leader's row to the same place in the follower's.
    ///
    /// @return null if the leader's row shows none of them
    private @Nullable Traveller copies(
            DrawingBuilder drawing,
            Palette palette,
            Way way,
            double share,
            List<DrawnElement> elements) {
        Box from = box(way, way.source());
        Box to = box(way, way.node());
        if (from == null || to == null) {
            return null;
        }
        Map<Box, String> cells = new LinkedHashMap<>();
        // A truncated record comes after the one that has its offset now, and is not copied.
        Set<Snapshot.Range> taken = new HashSet<>();
        for (DrawnElement each : elements) {
            Snapshot.Range offsets = original(way, each);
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
        int hue = scene.hue(way.id());
        return cells.isEmpty()
                ? null
                : new Traveller(
                        Box.union(List.copyOf(cells.keySet())),
                        () ->
                                cells.forEach((box, text) ->
                                        RecordStrip.cell(drawing, palette, box, text, hue)));
    }

    private @Nullable Point at(Way way, double share) {
        Route lane = lane(way);
        if (lane != null) {
            return lane.at(share);
        } else if (way.kind().isError()) {
            // The cards have a lane with the error and its reason.
            return null;
        } else if (way.kind() == Kind.COPY) {
            Box from = box(way, way.source());
            Box to = box(way, way.node());
            return from == null || to == null
                    ? null
                    : new Point(
                            from.right() + (to.right() - from.right()) * share,
                            from.centreY() + (to.centreY() - from.centreY()) * share);
        }
        boolean writes = way.kind() != Kind.READ;
        Route route = routes.ofRecords(way.client(), way.node(), writes, way.id());
        return route == null ? null : route.at(way.kind().isAnswer() ? 1 - share : share);
    }

    /// The route of a copy or an answer, if it has one of its own.
    private @Nullable Route lane(Way way) {
        return switch (way.kind()) {
            case COPY -> routes.ofCopies(way.source(), way.node(), way.id());
            case ANSWER, REFUSAL, UNCONFIRMED ->
                    routes.ofAnswers(way.client(), way.node(), way.id());
            case SEND, READ -> null;
        };
    }

    /// The part of a replica's row that has cells.
    private @Nullable Box box(Way way, int node) {
        String id = "replica-" + way.id() + "@" + node;
        return replicas.stream()
                .filter(each -> each.id().equals(id))
                .map(ReplicaShape::box)
                .findFirst()
                .orElse(null);
    }

    private Traveller dot(DrawingBuilder drawing, Way way, Point at) {
        boolean isAnswer = way.kind().isAnswer();
        Ink ink =
                way.kind().isError()
                        ? errorOf(way).lineInk()
                        : isAnswer ? Ink.GOOD : Ink.hue(scene.hue(way.id()));
        double radius = isAnswer ? ANSWER : DOT;
        Shape dot =
                new Shape.Dot(
                        at.x(), at.y(), radius, Tint.of(ink), Tint.mix(ink, 0.28, Ink.STAGE), HALO);
        return new Traveller(
                Box.around(at.x(), at.y(), at.x(), at.y(), HALO), () -> drawing.add(dot));
    }

    private static void describe(DrawingBuilder drawing, Way way, Box box) {
        boolean isAnswer = way.kind().isAnswer();
        // The same records can be on their way to several consumers.
        String reader = way.kind() == Kind.READ ? ">" + way.client() : "";
        String records = say("%s %s to %s", way.id(), way.from(), way.to() - 1);
        drawing.add(
                new DrawnElement(
                        "way-"
                                + way.kind()
                                + "-"
                                + way.id()
                                + "-"
                                + way.to()
                                + "@"
                                + way.node()
                                + reader,
                        DrawnElement.Role.MESSAGE,
                        isAnswer ? answerOf(way) : records,
                        isAnswer ? "" : records,
                        isAnswer ? say("The answer of broker %s", way.node()) : records,
                        box));
    }
}
