package dev.vitrine.picture.frames.wires;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.projection.snapshot.FrameTraffic;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Swallowed;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.wires.LinkPath.Point;
import dev.vitrine.picture.frames.wires.LinkPaths.Ends;
import dev.vitrine.picture.scene.Exchange;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.FrameText;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Draws held, delayed and dropped frames (requests and responses) on the wires.
///
/// ```text
/// held      a ring with two bars, near the node at which it waits
/// delayed   a ring with clock hands that moves on as time passes
/// queue     one ring behind the other; a number for those that do not fit
/// dropped   a crossed ring for a moment
/// ```
///
/// An arrowhead at each ring shows its direction. Frames without a wire on the stage, such as those
/// of a client without a name yet, are counted at the card of the broker at which they wait.
///
/// @param lines the wires, drawn already
/// @param nodes in the order of their cards
public record HeldFrames(
        LinkLines lines,
        StageGeometry geometry,
        List<NodeView> nodes,
        @Nullable Subject selection) {
    private static final double RADIUS = 7;
    private static final double SPACING = 24;
    private static final double PEN = 1.6;

    /// From an end of the wire to the centre of the nearest ring.
    private static final double MARGIN = 15;

    /// The position of a held frame, as a share of the path: at the receiver or at the sender.
    private static final double AT_RECEIVER = 0.8;

    private static final double AT_SENDER = 0.5;

    private static final double COUNT_HEIGHT = 17;
    private static final double LABEL_SPACING = 5;

    /// The width of the buttons at the right of a broker's card.
    private static final double BUTTONS = 106;

    /// How long a dropped frame is shown.
    private static final long SWALLOWED_MS = 3_000;

    /// The border around the in-sync replicas reaches this far into the gap beside the brokers.
    private static final double FRAME_SPACING = 5;

    /// The maximum number of frames in the tooltip of a count.
    private static final int LISTED_MAX = 8;

    /// The step between candidate positions of a dropped frame, as a share of the path.
    private static final double SWALLOWED_STEP = 0.05;

    private static final Paint ON = Paint.of(Colour.STAGE);

    /// Counts all waiting frames: `49 messages held, 1 delayed`, or `49 held, 1 delayed` if
    /// `brief`; empty for none.
    public static String summary(FrameTraffic traffic, boolean brief) {
        long held = traffic.waiting().stream().filter(Held::isHeld).count();
        long delayed = traffic.waiting().size() - held;
        List<String> parts = new ArrayList<>();
        if (held > 0) {
            parts.add(say("%s held", brief ? Long.toString(held) : messages(held)));
        }
        if (delayed > 0) {
            parts.add(
                    say(
                            "%s delayed",
                            brief || held > 0 ? Long.toString(delayed) : messages(delayed)));
        }
        if (traffic.more() > 0) {
            parts.add(say("%s more", traffic.more()));
        }
        return String.join(", ", parts);
    }

    private static String messages(long count) {
        return say("%s {message|messages}", count);
    }

    /// @param taken the occupied areas of this drawing
    public void draw(
            DrawingBuilder drawing, DrawingInput input, StageScene scene, TakenPlaces taken) {
        FrameTraffic traffic = input.snapshot().traffic();
        List<Swallowed> swallowed =
                traffic.swallowed().stream()
                        .filter(each -> input.nowMs() - each.atMs() < SWALLOWED_MS)
                        .filter(each ->
                                !Exchange.isProduce(each.frame()) || !hasSign(each.frame(), scene))
                        .toList();
        List<Held> waiting =
                traffic.waiting().stream()
                        .filter(each -> isShown(each, traffic, scene))
                        .filter(each -> !each.isHeld() || !hasSign(each, scene))
                        .toList();
        if (!waiting.isEmpty() || !swallowed.isEmpty()) {
            new Layer(drawing, input, waiting, swallowed, scene.has(Feature.PLAIN_WORDS), taken)
                    .draw();
        }
    }

    /// Whether [LineSigns] shows what happens to a frame.
    private static boolean hasSign(Held frame, StageScene scene) {
        return !scene.has(Feature.EACH_LINK) && !frame.client().isEmpty();
    }

    /// Hides frames that wait only because a lesson stops the time while the student reads. That is
    /// no fault, and has no sign. They still wait for a moment after the time goes on.
    private static boolean isShown(Held frame, FrameTraffic traffic, StageScene scene) {
        if (scene.has(Feature.BARRIER_WORDS) && Replication.isHeldCopy(frame)) {
            // A barrier at the follower shows this frame already.
            return false;
        }
        if (scene.has(Feature.FRAMES_OF_PAUSES) || !frame.isHeld()) {
            return true;
        }
        Links holds = traffic.faults();
        return Stream.of(frame, traffic.first(frame))
                .filter(Objects::nonNull)
                .anyMatch(it ->
                        holds.isHeld(
                                it.apiKey(),
                                it.asker(),
                                it.asked(),
                                it.toController(),
                                it.isAnswer()));
    }

    /// Counts the waiting frames on the top edge of each node's card.
    ///
    /// @param cards one for each node
    public static void countAt(
            DrawingBuilder drawing, FrameTraffic traffic, List<NodeView> nodes, List<Box> cards) {
        for (int i = 0; i < nodes.size(); i++) {
            int node = nodes.get(i).id();
            List<Held> frames =
                    traffic.waiting().stream().filter(each -> each.node() == node).toList();
            if (!frames.isEmpty()) {
                Box card = cards.get(i);
                String whole = say("%s held up", messages(frames.size()));
                boolean fits = drawing.badgeWidth(whole, TextStyle.SMALL_STRONG) <= card.width();
                String words = fits ? whole : Integer.toString(frames.size());
                double width = drawing.badgeWidth(words, TextStyle.SMALL_STRONG);
                Box box =
                        new Box(
                                Math.round(card.centreX() - width / 2),
                                card.y() - COUNT_HEIGHT + LABEL_SPACING,
                                width,
                                COUNT_HEIGHT);
                badge(drawing, box, "frames-at-" + node, words, frames);
            }
        }
    }

    private static void badge(
            DrawingBuilder drawing, Box box, String id, String words, List<Held> frames) {
        drawing.badge(
                box.x(),
                box.centreY(),
                COUNT_HEIGHT,
                words,
                TextStyle.SMALL_STRONG,
                Colour.WARNING_TEXT,
                ON,
                Paint.of(Colour.WARNING),
                Shape.Dash.SOLID);
        drawing.add(
                new DrawnElement(
                        id,
                        DrawnElement.Role.NOTE,
                        words,
                        "WAITING",
                        listed(frames),
                        box,
                        new Subject.OfFrame(frames.getFirst().frame())));
    }

    private static String listed(List<Held> frames) {
        String first =
                frames.stream()
                        .limit(LISTED_MAX)
                        .map(FrameText::line)
                        .collect(Collectors.joining("\n"));
        int more = frames.size() - LISTED_MAX;
        return first + (more > 0 ? "\n" + say("and %s more", more) : "");
    }

    /// Draws the frames once, and holds the state of that pass.
    private final class Layer {
        private final DrawingBuilder drawing;
        private final DrawingInput input;
        private final FrameTraffic traffic;
        private final List<Swallowed> swallowed;
        private final Map<Ends, List<Held>> queues = new LinkedHashMap<>();
        private final LinkPaths paths;
        private final boolean hasPlainWords;
        private final TakenPlaces taken;

        /// Frames that get no ring on a wire, by the broker at which they wait.
        private final Map<Integer, List<Held>> framesWithoutRing = new TreeMap<>();

        /// Labels are drawn last, so that they avoid all rings and lines.
        private final List<Runnable> labels = new ArrayList<>();

        Layer(
                DrawingBuilder drawing,
                DrawingInput input,
                List<Held> waiting,
                List<Swallowed> swallowed,
                boolean hasPlainWords,
                TakenPlaces taken) {
            this.taken = taken;
            this.hasPlainWords = hasPlainWords;
            this.drawing = drawing;
            this.input = input;
            this.traffic = input.snapshot().traffic();
            this.swallowed = swallowed;
            for (Held each : waiting) {
                queues.computeIfAbsent(Ends.of(each, lines), _ -> new ArrayList<>()).add(each);
            }
            Set<Ends> all = new HashSet<>(queues.keySet());
            swallowed.forEach(each -> all.add(Ends.of(each.frame(), lines)));
            this.paths = new LinkPaths(drawing, lines, geometry, nodes, all);
        }

        void draw() {
            queues.forEach((ends, frames) -> {
                LinkPath path = paths.between(ends);
                if (path == null) {
                    frames.forEach(this::leaveAtCard);
                } else {
                    queue(path, ends, frames);
                }
            });
            framesWithoutRing.forEach(this::atCard);
            swallowed.forEach(this::swallowed);
            labels.forEach(Runnable::run);
        }

        private void leaveAtCard(Held frame) {
            framesWithoutRing.computeIfAbsent(frame.node(), _ -> new ArrayList<>()).add(frame);
        }

        /// A dropped frame is shown for a moment, so that the user sees why the request failed.
        private void swallowed(Swallowed each) {
            Held frame = each.frame();
            LinkPath path = paths.between(Ends.of(frame, lines));
            if (path == null) {
                return;
            }
            double share = AT_SENDER;
            while (share > 0 && !isSeenAt(path.at(share))) {
                share -= SWALLOWED_STEP;
            }
            if (share <= 0) {
                return;
            }
            Point at = path.at(share);
            Box box = around(at, RADIUS + 2);
            Paint colour = Paint.of(Colour.DANGER_TEXT);
            double x = at.x();
            double y = at.y();
            drawing.add(new Shape.Ring(x, y, RADIUS, PEN, colour, ON));
            drawing.add(new Shape.Line(x - 3, y - 3, x + 3, y + 3, PEN, colour));
            drawing.add(new Shape.Line(x - 3, y + 3, x + 3, y - 3, PEN, colour));
            taken.reserve(box);
            labels.add(() -> write(say("dropped"), at, TextStyle.SMALL_STRONG, Colour.DANGER_TEXT));
            drawing.add(
                    new DrawnElement(
                            "swallowed-" + frame.frame(),
                            DrawnElement.Role.NOTE,
                            FrameText.title(frame),
                            "SWALLOWED",
                            say(
                                    each.byHand()
                                            ? "%s\n"
                                                    + "dropped on request: both ends see a broken"
                                                    + " connection"
                                            : "%s\n"
                                                  + "dropped by a fault on this link: both ends see"
                                                  + " a broken connection",
                                    FrameText.line(frame)),
                            box,
                            new Subject.OfNode(frame.node())));
        }

        private boolean isSeenAt(Point at) {
            Box box = around(at, RADIUS + 2);
            return taken.hasOnlyLines(box) && isInGap(box);
        }

        private void queue(LinkPath path, Ends ends, List<Held> frames) {
            List<Held> ordered = new ArrayList<>(frames);
            ordered.sort(
                    Comparator.comparingDouble((Held each) -> -preferredShare(each))
                            .thenComparingLong(Held::frame));
            double margin = Math.min(0.5, MARGIN / path.length());
            double step = SPACING / path.length();
            double last = Double.POSITIVE_INFINITY;
            Point head = null;
            for (int i = 0; i < ordered.size(); i++) {
                Held frame = ordered.get(i);
                boolean isLast = i == ordered.size() - 1;
                double share =
                        free(
                                path,
                                Math.min(preferredShare(frame), last - step),
                                margin,
                                step,
                                isLast);
                if (Double.isNaN(share)) {
                    more(path, ends, ordered.subList(i, ordered.size()), last, margin, step);
                    break;
                }
                Point at = path.at(share);
                Point ahead = path.at(Math.min(1, share + step / 8));
                ring(frame, at, ahead);
                last = share;
                head = head == null ? at : head;
            }
            if (head != null) {
                name(ordered.getFirst(), head);
            }
        }

        /// The nearest free position at or behind `preferredShare`, as a share of the path; NaN if
        /// there is none.
        ///
        /// @param isLast whether the frame is the last of its queue. Otherwise a count must fit
        ///   behind it
        private double free(
                LinkPath path, double preferredShare, double margin, double step, boolean isLast) {
            double least = margin + (isLast ? 0 : step * 1.4);
            double first = Math.min(preferredShare, 1 - margin);
            for (double share = first; share >= least - 1e-9; share -= step / 4) {
                if (taken.hasOnlyLines(around(path.at(share), RADIUS + 2))) {
                    return share;
                }
            }
            return Double.NaN;
        }

        private static Box around(Point at, double reach) {
            return Box.around(at.x(), at.y(), at.x(), at.y(), reach);
        }

        /// A frame's position as a share of its path. A held frame stands still, and a delayed
        /// frame moves with time.
        private double preferredShare(Held frame) {
            if (frame.isHeld() || frame.untilMs() <= frame.sinceMs()) {
                return frame.node() == frame.to() ? AT_RECEIVER : AT_SENDER;
            }
            double gone = input.nowMs() - frame.sinceMs();
            return Math.clamp(gone / (frame.untilMs() - frame.sinceMs()), 0, 1);
        }

        private void ring(Held frame, Point at, Point ahead) {
            boolean selected = new Subject.OfFrame(frame.frame()).equals(selection);
            Paint colour = Paint.of(frame.isHeld() ? Colour.WARNING_TEXT : Colour.TEXT);
            double x = at.x();
            double y = at.y();
            if (selected) {
                drawing.add(
                        new Shape.Ring(
                                x,
                                y,
                                RADIUS + 4,
                                2,
                                Paint.of(Colour.ACCENT),
                                Paint.of(Colour.STAGE)));
            }
            drawing.add(new Shape.Ring(x, y, RADIUS, PEN, colour, ON));
            String state;
            if (frame.isHeld()) {
                state = "HELD";
                drawing.add(new Shape.Line(x - 2, y - 3, x - 2, y + 3, 2, colour));
                drawing.add(new Shape.Line(x + 2, y - 3, x + 2, y + 3, 2, colour));
            } else {
                state = "DELAYED";
                drawing.add(new Shape.Line(x, y - 4.5, x, y, PEN, colour));
                drawing.add(new Shape.Line(x, y, x + 3.2, y + 1.8, PEN, colour));
            }
            drawArrowhead(at, ahead, colour);
            Box box = around(at, RADIUS + 2);
            taken.reserve(box);
            drawing.add(
                    new DrawnElement(
                            "frame-" + frame.frame(),
                            DrawnElement.Role.NOTE,
                            FrameText.title(frame),
                            state,
                            FrameText.tip(frame, traffic, input.nowMs()),
                            box,
                            new Subject.OfFrame(frame.frame())));
        }

        /// Draws an arrowhead before the ring at `at`, pointing towards `ahead`.
        private void drawArrowhead(Point at, Point ahead, Paint colour) {
            double length = Math.hypot(ahead.x() - at.x(), ahead.y() - at.y());
            if (length < 1e-6) {
                return;
            }
            double dx = (ahead.x() - at.x()) / length;
            double dy = (ahead.y() - at.y()) / length;
            double tip = RADIUS + 5.5;
            double foot = RADIUS + 2.5;
            double half = 3;
            drawing.add(
                    new Shape.Path(
                            List.of(
                                    at.x() + dx * foot - dy * half,
                                    at.x() + dx * tip,
                                    at.x() + dx * foot + dy * half),
                            List.of(
                                    at.y() + dy * foot + dx * half,
                                    at.y() + dy * tip,
                                    at.y() + dy * foot - dx * half),
                            PEN,
                            colour,
                            Shape.Dash.SOLID));
        }

        /// Labels a queue's first frame with its API, if the label fits.
        private void name(Held frame, Point at) {
            labels.add(
                    () -> write(Fault.apiName(frame.apiKey()), at, TextStyle.SMALL, Colour.TEXT));
        }

        /// Draws a label above, below or beside a ring, or not at all if no position is free.
        private void write(String text, Point at, TextStyle style, Colour colour) {
            double width = drawing.width(text, style);
            double height = style.height();
            double reach = RADIUS + LABEL_SPACING;
            Stream.of(
                            new Box(at.x() - width / 2, at.y() - reach - height, width, height),
                            new Box(at.x() - width / 2, at.y() + reach, width, height),
                            new Box(at.x() + reach, at.y() - height / 2, width, height),
                            new Box(at.x() - reach - width, at.y() - height / 2, width, height))
                    .filter(box -> isInGap(box.inset(-FRAME_SPACING)) && taken.isFree(box))
                    .findFirst()
                    .ifPresent(
                            box -> drawing.label(box.x(), box.centreY(), text, style, colour, ON));
        }

        /// Whether the box lies in a gap between the brokers and a column of clients.
        private boolean isInGap(Box box) {
            boolean isLeft =
                    box.x() >= geometry.clients().right() + 2
                            && box.right() <= geometry.brokers().x() - 2;
            boolean isRight =
                    box.x() >= geometry.brokers().right() + 2
                            && box.right() <= geometry.groups().x() - 2;
            return box.y() >= 0 && box.bottom() <= geometry.legend().y() && (isLeft || isRight);
        }

        /// Draws the number of frames that do not fit, at the end of their queue or else at their
        /// broker's card.
        private void more(
                LinkPath path,
                Ends ends,
                List<Held> rest,
                double last,
                double margin,
                double step) {
            double from = Math.min(last - step * 1.2, 1 - margin);
            double share = Math.max(margin, Double.isInfinite(last) ? 0.5 : from);
            String words = "+" + rest.size();
            double width = drawing.badgeWidth(words, TextStyle.SMALL_STRONG);
            Point at = path.at(share);
            Box box =
                    new Box(
                            Math.round(at.x() - width / 2),
                            Math.round(at.y() - COUNT_HEIGHT / 2),
                            width,
                            COUNT_HEIGHT);
            if (taken.hasOnlyLines(box) && isInGap(box)) {
                count(box, "frames-" + key(ends), words, rest);
            } else {
                rest.forEach(this::leaveAtCard);
            }
        }

        private static String key(Ends ends) {
            return ends.from() + "-" + ends.to() + "-" + ends.client();
        }

        private void count(Box box, String id, String words, List<Held> frames) {
            badge(drawing, box, id, words, frames);
            taken.reserve(box);
        }

        /// Draws the number of frames without a ring at the card of their node.
        private void atCard(int node, List<Held> frames) {
            Box card = paths.card(node);
            if (card == null) {
                return;
            }
            // Lessons avoid the word "message", which a student would take for a record.
            String words =
                    hasPlainWords
                            ? say("%s held up in the network", frames.size())
                            : say("%s held up", messages(frames.size()));
            // The label of the in-sync replicas takes the left half of the same edge.
            double room = card.width() / 2 - BUTTONS - SPACING;
            boolean isTight = drawing.badgeWidth(words, TextStyle.SMALL_STRONG) > room;
            if (isTight) {
                words = say("%s held up", frames.size());
            }
            double width = drawing.badgeWidth(words, TextStyle.SMALL_STRONG);
            double y = card.y() - (isTight ? LABEL_SPACING : 1);
            Box box =
                    new Box(
                            Math.round(card.right() - width - (isTight ? 0 : BUTTONS)),
                            Math.round(y - COUNT_HEIGHT / 2),
                            width,
                            COUNT_HEIGHT);
            count(box, "frames-at-" + node, words, frames);
        }
    }
}
