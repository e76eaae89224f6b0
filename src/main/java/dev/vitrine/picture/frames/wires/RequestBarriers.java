package dev.vitrine.picture.frames.wires;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.config.QuotaKey;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Throttling;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.parts.WrappedPill;
import dev.vitrine.picture.scene.Durations;
import dev.vitrine.picture.scene.Exchange;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.PartitionUse;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.signs.Callout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Draws a barrier where a fault or a quota stops a client's requests that carry no records, such
/// as Fetch or JoinGroup. The barrier of a Fetch stands on the wires of the records. Another
/// request gets a dotted wire of its own.
///
/// @param lines the wires, drawn already

public record RequestBarriers(
        DrawingBuilder drawing, StageScene scene, LinkLines lines, TakenPlaces taken) {
    private static final double BAR = 22;
    private static final double SPACING = 2;

    /// The minimum width at which a label wraps. In a narrower gap the label overlaps the edges of
    /// the cards.
    private static final double WORDS_MIN = 70;

    /// The candidate distances of a barrier from the client, as shares of the wire, the best first.
    /// A client's wires lie close together at its card.
    private static final List<Double> FROM_CLIENT = List.of(0.35, 0.5, 0.65, 0.8);

    private record Ends(String client, int node) {}

    private record Barrier(
            Ends ends, List<Shape.Wire> wires, boolean atLeft, String text, Sign sign) {}

    /// Whether to reserve space for a label at a consumer's wire. The space stays for the whole
    /// chapter, or as long as a quota exists, so that no card moves with each pause.
    public static boolean needsRoom(StageScene scene) {
        return !scene.has(Feature.EACH_LINK)
                && (scene.snapshot().throttling().quotas().stream()
                                .anyMatch(each ->
                                        each.key().equals(QuotaKey.CONSUMER_BYTE_RATE.text()))
                        || scene.has(Feature.ROOM_FOR_BARRIERS));
    }

    void draw() {
        Set<Ends> drawn = new HashSet<>();
        List<Barrier> barriers = new ArrayList<>();
        for (PartitionUse use : PartitionUse.of(scene)) {
            if (!use.writes()
                    && Exchange.isCut(scene, use.client(), use.node())
                    && drawn.add(new Ends(use.client(), use.node()))) {
                List<Shape.Wire> wires = lines.ofReader(use.client(), use.node());
                barriers.add(
                        new Barrier(
                                new Ends(use.client(), use.node()),
                                wires,
                                false,
                                say("no connection"),
                                Sign.BARRIER));
            }
        }
        for (Held frame : scene.snapshot().traffic().heldByFaults()) {
            Ends ends =
                    new Ends(
                            frame.client(),
                            frame.to() == Event.OUTSIDE ? frame.from() : frame.to());
            if (!frame.client().isEmpty() && !Exchange.isProduce(frame) && drawn.add(ends)) {
                barriers.add(held(ends, RequestApi.of(frame.apiKey())));
            }
        }
        for (Throttling.Client each : scene.snapshot().throttling().sortedClients()) {
            Ends ends = new Ends(each.last().clientId(), each.last().node());
            if (each.isPausing() && each.isOf(QuotaKey.CONSUMER_BYTE_RATE) && drawn.add(ends)) {
                String text =
                        say("empty answer: must wait %s", Durations.of(each.last().throttleMs()));
                barriers.add(
                        new Barrier(
                                ends,
                                lines.ofReader(ends.client, ends.node),
                                false,
                                text,
                                Sign.THROTTLED));
            }
        }
        barriers.removeIf(each -> each.wires.isEmpty());
        Map<Barrier, List<Box>> bars = new LinkedHashMap<>();
        barriers.forEach(each -> bars.put(each, bars(each)));
        bars.forEach((each, its) -> its.forEach(bar -> LineMarks.bar(drawing, bar, colour(each))));
        // Draw the labels last, so that they avoid all bars and wires.
        Set<String> written = new HashSet<>();
        bars.forEach((each, its) -> drawLabel(each, Box.union(its), written));
    }

    private Barrier held(Ends ends, RequestApi api) {
        boolean atLeft = lines.isAtLeft(ends.client, api.name());
        List<Shape.Wire> wires = api.fetches() ? lines.ofReader(ends.client, ends.node) : List.of();
        if (wires.isEmpty()) {
            Shape.Wire own = lines.toHeader(ends.client, ends.node, atLeft);
            if (own != null) {
                drawing.add(own);
                wires = List.of(own);
            }
        }
        return new Barrier(ends, wires, atLeft, say("held"), Sign.BARRIER);
    }

    private Colour colour(Barrier barrier) {
        return Exchange.isCut(scene, barrier.ends.client, barrier.ends.node)
                ? Colour.DANGER_TEXT
                : Colour.WARNING_TEXT;
    }

    /// The bounds of a barrier's bars, one on each wire. Prefers the position that touches no other
    /// wire and is nearest to its label.
    private List<Box> bars(Barrier barrier) {
        List<Shape.Wire> others =
                lines.drawn().stream().filter(each -> !barrier.wires.contains(each)).toList();
        return FROM_CLIENT.stream()
                .map(share -> bars(barrier, share))
                .filter(bars -> bars.stream().noneMatch(bar -> touches(bar, others)))
                .min(Comparator.comparingDouble(bars -> distanceToLabel(barrier, Box.union(bars))))
                .orElseGet(() -> bars(barrier, FROM_CLIENT.getFirst()));
    }

    private static boolean touches(Box bar, List<Shape.Wire> wires) {
        return wires.stream().anyMatch(wire -> wire.reaches(bar.inset(-SPACING)));
    }

    private double distanceToLabel(Barrier barrier, Box bars) {
        return freeLabelBounds(barrier, bars)
                .map(words -> Math.abs(words.centreY() - bars.centreY()))
                .orElse(Double.MAX_VALUE);
    }

    private static List<Box> bars(Barrier barrier, double fromClient) {
        double share = barrier.atLeft ? fromClient : 1 - fromClient;
        return barrier.wires.stream()
                .map(wire -> LineMarks.barAt(wire.xAt(share), wire.yAt(share), BAR))
                .toList();
    }

    private double gap(Barrier barrier) {
        return barrier.atLeft ? lines.leftGap() : lines.rightGap();
    }

    private WrappedPill pill(Barrier barrier) {
        return WrappedPill.of(
                drawing, barrier.text, Math.max(WORDS_MIN, gap(barrier) - 2 * SPACING));
    }

    /// Free bounds for the label, below or above the bars.
    private Optional<Box> freeLabelBounds(Barrier barrier, Box bars) {
        WrappedPill pill = pill(barrier);
        double gap = gap(barrier);
        Shape.Wire first = barrier.wires.getFirst();
        double from = barrier.atLeft ? first.x1() + SPACING : first.x2() - gap + SPACING;
        double x =
                StageGeometry.clamp(
                        bars.centreX() - pill.width() / 2,
                        from,
                        from + gap - 2 * SPACING - pill.width());
        double below = bars.bottom() + SPACING;
        double above = bars.y() - SPACING - pill.height();
        return Stream.of(below, above, below + BAR, above - BAR)
                .map(y -> pill.at(x, y))
                .filter(box -> pill.isShown() && box.y() >= 0 && taken.isFree(box))
                .findFirst();
    }

    /// Draws a barrier's label, and adds its sign.
    ///
    /// @param all the box around the barrier's bars
    /// @param written the labels drawn so far, by broker and side. The members of a group need the
    ///   same label only once
    private void drawLabel(Barrier barrier, Box all, Set<String> written) {
        Ends ends = barrier.ends;
        boolean atLeft = barrier.atLeft;
        Colour colour = colour(barrier);
        Box whole = all.inset(-(ReferencedElements.SIDE_MIN - LineMarks.BAR_WIDTH) / 2);
        WrappedPill pill = pill(barrier);
        Shape.Wire first = barrier.wires.getFirst();
        boolean isRepeat =
                !written.add(ends.node + barrier.text + atLeft)
                        && !scene.details().ofEachBarrier(ends.client);
        Box words = isRepeat ? all : freeLabelBounds(barrier, all).orElse(null);
        if (words != null && !isRepeat) {
            pill.draw(drawing, words, colour, true);
        }
        // If no position beside the bars is free, put the label on the wire, on the broker's side
        // of the bar.
        Box onLine =
                pill.at(
                        atLeft ? all.right() : all.x() - pill.width(),
                        all.centreY() - pill.height() / 2);
        if (words == null
                && pill.isShown()
                && barrier.wires.size() == 1
                && taken.hasOnlyLines(onLine.inset(SPACING))) {
            pill.draw(drawing, onLine, colour, true);
            words = onLine;
        }
        if (words == null && scene.details().ofCallout(barrier.sign)) {
            Box area =
                    new Box(
                            0,
                            0,
                            first.x2() + WORDS_MIN,
                            Math.max(first.y1(), first.y2()) + WORDS_MIN);
            words =
                    new Callout(drawing, taken, area)
                            .drawIfFree(all, barrier.text, colour, _ -> true)
                            .orElse(null);
        }
        whole = words == null ? whole : whole.union(words);

        SignMeaning meaning = SignMeaning.of(barrier.sign, colour, subjects(ends));
        drawing.sign(
                "barrier-requests-" + ends.client + "@" + ends.node, barrier.text, whole, meaning);
    }

    private List<Subject> subjects(Ends ends) {
        List<Subject> about = new ArrayList<>();
        about.add(new Subject.OfClient(ends.client));
        about.add(new Subject.OfNode(ends.node));
        ClientView client = scene.snapshot().client(ends.client);
        if (client != null && !client.group().isEmpty()) {
            about.add(new Subject.OfGroup(client.group()));
        }
        return List.copyOf(about);
    }
}
