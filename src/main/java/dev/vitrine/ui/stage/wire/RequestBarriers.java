package dev.vitrine.ui.stage.wire;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.config.QuotaKey;
import dev.vitrine.event.Event;
import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.projection.snapshot.RequestApi;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.projection.snapshot.Throttling;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TakenPlaces;
import dev.vitrine.ui.sign.Callout;
import dev.vitrine.ui.stage.content.Durations;
import dev.vitrine.ui.stage.content.Exchange;
import dev.vitrine.ui.stage.content.NamedElements;
import dev.vitrine.ui.stage.content.PartitionUse;
import dev.vitrine.ui.stage.content.StageContent;
import dev.vitrine.ui.stage.geometry.StageGeometry;
import dev.vitrine.ui.stage.part.WrappedPill;
import dev.vitrine.ui.theme.Ink;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Draws a barrier where a fault or a quota stops a client's requests that carry no records, such
/// as Fetch or JoinGroup. A Fetch is stopped on the lines of the records, and another request on a
/// dotted line of its own.
///
/// @param lines as they were drawn

public record RequestBarriers(
        DrawingBuilder drawing, StageContent content, LinkLines lines, TakenPlaces taken) {
    private static final double BAR = 22;
    private static final double AIR = 2;

    /// In a narrower gap the words reach over the edges of the cards.
    private static final double WORDS_MIN = 70;

    /// How far from the client a barrier is, as a share of the line.
    private static final double FROM_CLIENT = 0.35;

    private record Ends(String client, int node) {}

    private record Barrier(
            Ends ends, List<Shape.Wire> wires, boolean atLeft, String text, Sign sign) {}

    /// Whether the words of a throttled consumer need room. The room stays while its quota does, so
    /// that no card moves with each pause.
    public static boolean needsRoom(StageContent content) {
        return !content.options().showsInternals()
                && (content.snapshot().throttling().quotas().stream()
                                .anyMatch(each ->
                                        each.key().equals(QuotaKey.CONSUMER_BYTE_RATE.text()))
                        || (content.chapterNames(Sign.THROTTLED) && content.hasConsumers()));
    }

    void draw() {
        Set<Ends> drawn = new HashSet<>();
        List<Barrier> barriers = new ArrayList<>();
        for (PartitionUse use : PartitionUse.of(content)) {
            if (!use.writes()
                    && Exchange.isCut(content, use.client(), use.node())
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
        for (Held frame : content.snapshot().traffic().heldByFaults()) {
            Ends ends =
                    new Ends(
                            frame.client(),
                            frame.to() == Event.OUTSIDE ? frame.from() : frame.to());
            if (!frame.client().isEmpty() && !Exchange.isProduce(frame) && drawn.add(ends)) {
                barriers.add(held(ends, RequestApi.of(frame.apiKey())));
            }
        }
        for (Throttling.Client each : content.snapshot().throttling().clients()) {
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
        barriers.forEach(each -> bars(each).forEach(bar -> LineMarks.bar(drawing, bar, ink(each))));
        // The words come last, so that they keep away from all bars and lines.
        barriers.forEach(this::words);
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

    private Ink ink(Barrier barrier) {
        return Exchange.isCut(content, barrier.ends.client, barrier.ends.node)
                ? Ink.DANGER_TEXT
                : Ink.WARNING_TEXT;
    }

    private static List<Box> bars(Barrier barrier) {
        double share = barrier.atLeft ? FROM_CLIENT : 1 - FROM_CLIENT;
        return barrier.wires.stream()
                .map(wire -> LineMarks.barAt(wire.xAt(share), wire.yAt(share), BAR))
                .toList();
    }

    private void words(Barrier barrier) {
        Ends ends = barrier.ends;
        boolean atLeft = barrier.atLeft;
        Ink ink = ink(barrier);
        Box all = Box.union(bars(barrier));
        Box whole = all.inset(-(NamedElements.SIDE_MIN - LineMarks.BAR_WIDTH) / 2);
        double gap = atLeft ? lines.leftGap() : lines.rightGap();
        WrappedPill pill =
                WrappedPill.of(drawing, barrier.text, Math.max(WORDS_MIN, gap - 2 * AIR));
        Shape.Wire first = barrier.wires.getFirst();
        double from = atLeft ? first.x1() + AIR : first.x2() - gap + AIR;
        double x =
                StageGeometry.clamp(
                        all.centreX() - pill.width() / 2,
                        from,
                        from + gap - 2 * AIR - pill.width());
        Box words = null;
        Box below = pill.at(x, all.bottom() + AIR);
        Box above = pill.at(x, all.y() - AIR - pill.height());
        for (Box box :
                List.of(below, above, pill.at(x, below.y() + BAR), pill.at(x, above.y() - BAR))) {
            if (pill.isShown() && box.y() >= 0 && taken.isFree(box)) {
                pill.draw(drawing, box, ink, true);
                words = box;
                break;
            }
        }
        // Between other lines, the words stand on their own line, at the side of the broker.
        Box onLine =
                pill.at(
                        atLeft ? all.right() : all.x() - pill.width(),
                        all.centreY() - pill.height() / 2);
        if (words == null
                && pill.isShown()
                && barrier.wires.size() == 1
                && taken.hasNoText(onLine)) {
            pill.draw(drawing, onLine, ink, true);
            words = onLine;
        }
        if (words == null && content.names(barrier.sign)) {
            Box area =
                    new Box(
                            0,
                            0,
                            first.x2() + WORDS_MIN,
                            Math.max(first.y1(), first.y2()) + WORDS_MIN);
            words =
                    new Callout(drawing, taken, area)
                            .drawIfFree(all, barrier.text, ink)
                            .orElse(null);
        }
        whole = words == null ? whole : whole.union(words);

        SignMeaning meaning = new SignMeaning(barrier.sign, subjects(ends), null, ink);
        drawing.sign(
                "barrier-requests-" + ends.client + "@" + ends.node, barrier.text, whole, meaning);
    }

    private List<Subject> subjects(Ends ends) {
        List<Subject> about = new ArrayList<>();
        about.add(new Subject.OfClient(ends.client));
        about.add(new Subject.OfNode(ends.node));
        ClientView client = content.snapshot().client(ends.client);
        if (client != null && !client.group().isEmpty()) {
            about.add(new Subject.OfGroup(client.group()));
        }
        return List.copyOf(about);
    }
}
