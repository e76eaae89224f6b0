package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The list of a partition's replicas in their order, at the right of the brokers. It says which
/// replica leads, arrives, leaves or is down, and adds a conclusion.
///
/// @param colour the colour of the partition
public record ReplicaList(TopicPartition id, Colour colour, List<CardPart> parts)
        implements ColumnItem {
    private static final double PADDING = 9;
    private static final double SPACING = 4;

    /// The maximum number of lists on the stage.
    private static final int LISTS_MAX = 3;

    /// The partitions with a list: those whose list a text refers to, and in a lesson those that
    /// are being moved.
    public static List<PartitionView> shown(StageScene scene) {
        boolean showsMoves = scene.has(Feature.LISTS_OF_MOVES);
        return scene.partitions().stream()
                .filter(each ->
                        scene.shows(Sign.REPLICA_LIST, subject(each.id()))
                                || (showsMoves && isMoving(each)))
                .limit(LISTS_MAX)
                .toList();
    }

    static List<ReplicaList> all(DrawingBuilder drawing, StageScene scene, double width) {
        return shown(scene).stream()
                .map(each -> new Maker(drawing, scene, each, width - 2 * PADDING).list())
                .toList();
    }

    /// The list as a short note, for the grid. There the partition's row shows the rest.
    public static Note note(DrawingBuilder drawing, StageScene scene, PartitionView partition) {
        Maker maker = new Maker(drawing, scene, partition, 0);
        String brokers = Replication.listed(partition.replicas());
        Words words =
                maker.showsRacks()
                        ? maker.places()
                        : new Words(say("replicas %s", brokers), Colour.ACCENT);
        return scene.marked(
                Note.of(
                        "replica-list-" + partition.id(),
                        Note.Look.STRONG,
                        SignMeaning.of(Sign.REPLICA_LIST, words.colour, subject(partition.id())),
                        words.text,
                        brokers));
    }

    private static boolean isMoving(PartitionView partition) {
        return !partition.adding().isEmpty() || !partition.removing().isEmpty();
    }

    private static Subject subject(TopicPartition id) {
        return new Subject.OfPartition(id.topic(), id.partition());
    }

    @Override
    public double height() {
        return CardPart.heightOf(parts) + 2 * PADDING;
    }

    @Override
    public void draw(DrawingBuilder drawing, Box box, Highlight highlight, ClientPlaces places) {
        try (var _ = drawing.as(ShapeKey.of("replica-list-" + id))) {
            Paint ground = Paint.mix(colour, 0.05, Colour.CARD);
            drawing.add(
                    new Shape.Plate(box, SPACING, ground, Paint.of(colour), 1, Shape.Dash.SOLID));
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
                    "replica-list-" + id,
                    text,
                    box,
                    SignMeaning.of(Sign.REPLICA_LIST, colour, subject(id)));
        }
    }

    private record Words(String text, Colour colour) {}

    /// A broker in the list, with its state at the right.
    private record Entry(CardPart.Line line, Optional<Words> state) implements CardPart {
        @Override
        public double height() {
            return DrawingBuilder.PILL_HEIGHT + 2;
        }

        @Override
        public String text() {
            return line.text() + state.map(words -> ": " + words.text()).orElse("");
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {
            double taken = state.map(words -> drawing.pillWidth(words.text())).orElse(0.0);
            line.draw(
                    drawing,
                    new Box(area.x(), area.y(), area.width() - taken, area.height()),
                    ground);
            double x = area.right() - taken / 2;
            state.ifPresent(it -> drawing.pill(x, area.centreY(), it.text(), it.colour(), true));
        }
    }

    private record Maker(
            DrawingBuilder drawing, StageScene scene, PartitionView partition, double width) {
        ReplicaList list() {
            Colour colour = Colour.hueText(scene.hue(partition.id()));
            List<Integer> replicas = partition.replicas();
            String title = say("%s {replica|replicas} of %s", replicas.size(), partition.id());
            List<CardPart> parts = new ArrayList<>(lines(new Words(title, colour), TextStyle.NAME));
            for (int i = 0; i < replicas.size(); i++) {
                parts.addAll(entry(i, replicas.get(i)));
                if (i == 0 && showsOrder()) {
                    Words first = new Words("↑ " + say("preferred leader"), Colour.ACCENT);
                    parts.addAll(lines(first, TextStyle.STRONG));
                }
            }
            conclusion()
                    .ifPresent(words -> {
                        parts.add(new CardPart.Space(SPACING));
                        parts.addAll(lines(words, TextStyle.STRONG));
                    });
            return new ReplicaList(partition.id(), colour, parts);
        }

        private List<CardPart> lines(Words words, TextStyle style) {
            return CardPart.Line.wrapped(drawing, words.text(), style, words.colour(), width);
        }

        private Replication replication() {
            return new Replication(scene, partition);
        }

        /// Whether the list is about the replicas' racks. Otherwise it is about their order.
        private boolean showsRacks() {
            return replication().hasRacks();
        }

        private boolean showsOrder() {
            return scene.has(Feature.PREFERRED_LEADERS) && !showsRacks();
        }

        /// The state gets a line of its own if it does not fit beside the broker.
        private List<Entry> entry(int index, int node) {
            List<CardPart.Span> spans = new ArrayList<>();
            if (showsOrder()) {
                spans.add(new CardPart.Span((index + 1) + ".", TextStyle.BODY, Colour.MUTED));
            }
            TextStyle style = showsRacks() ? TextStyle.BODY : TextStyle.NAME;
            spans.add(new CardPart.Span(say("Broker %s", node), style, Colour.TEXT));
            if (showsRacks()) {
                spans.add(new CardPart.Span(replication().rack(node), TextStyle.NAME, Colour.TEXT));
            }
            CardPart.Line line = new CardPart.Line(spans);
            Optional<Words> state = state(node);
            double taken = state.map(words -> drawing.pillWidth(words.text())).orElse(0.0);
            return state.isEmpty() || line.width(drawing) + taken <= width
                    ? List.of(new Entry(line, state))
                    : List.of(
                            new Entry(line, Optional.empty()),
                            new Entry(new CardPart.Line(List.of()), state));
        }

        private Optional<Words> state(int node) {
            if (!scene.isUp(node)) {
                return Optional.of(new Words(say("down"), Colour.DANGER_TEXT));
            } else if (partition.adding().contains(node)) {
                return Optional.of(new Words(say("arriving"), Colour.GOOD_TEXT));
            } else if (partition.removing().contains(node)) {
                return Optional.of(new Words(say("leaving"), Colour.WARNING_TEXT));
            }
            return partition.leader() == node
                    ? Optional.of(new Words(say("leader"), Colour.ACCENT))
                    : Optional.empty();
        }

        private Optional<Words> conclusion() {
            if (!partition.adding().isEmpty() && !partition.removing().isEmpty()) {
                String text = say("The old one stays until the new one is in sync.");
                return Optional.of(new Words(text, Colour.TEXT));
            }
            if (showsRacks()) {
                return Optional.of(places());
            }
            return showsOrder() && scene.isUp(partition.leader()) ? order() : Optional.empty();
        }

        private Words places() {
            List<Integer> replicas = partition.replicas();
            long running = replicas.stream().filter(scene::isUp).count();
            if (running < replicas.size()) {
                boolean hasTooFew = new Replication(scene, partition).hasTooFew();
                return hasTooFew
                        ? new Words(say("%s left: too few", running), Colour.DANGER_TEXT)
                        : new Words(say("%s left: enough", running), Colour.GOOD_TEXT);
            }
            long racks = replicas.stream().map(replication()::rack).distinct().count();
            return racks == replicas.size()
                    ? new Words(say("in %s {rack|racks}", racks), Colour.GOOD_TEXT)
                    : new Words(say("in only %s {rack|racks}", racks), Colour.WARNING_TEXT);
        }

        private Optional<Words> order() {
            int leader = partition.leader();
            int preferred = partition.preferredLeader();
            if (leader == preferred) {
                return Optional.of(new Words(say("The first in the list leads."), Colour.TEXT));
            }
            if (partition.isr().contains(preferred)) {
                String text = say("Broker %s is in sync, but does not lead.", preferred);
                return Optional.of(new Words(text, Colour.WARNING_TEXT));
            }
            return partition.replicas().stream()
                    .filter(partition.isr()::contains)
                    .findFirst()
                    .filter(next -> next == leader)
                    .map(_ -> new Words(say("The next in the list leads."), Colour.TEXT));
        }
    }
}
