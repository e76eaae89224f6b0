package dev.vitrine.picture.frames.cards;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.parts.Countdowns;
import dev.vitrine.picture.frames.parts.Tooltips;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.Placer;
import dev.vitrine.picture.signs.rules.SignRules;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Draws the brokers' cards: a frame, a header, and the replicas as rows.
public final class BrokerCards {
    private static final double RADIUS = 12;

    private static final double FOOT_LINE = 14;
    private static final double NOTE_SPACING = 8;

    private final DrawingBuilder drawing;
    private final StageScene scene;
    private final StageGeometry geometry;
    private final Highlight highlight;
    private final List<ReplicaShape> replicaShapes = new ArrayList<>();

    private final CardRows rows;
    private final Placer placer;
    private final SignRules rules;

    private final Map<Integer, Box> cardOf = new LinkedHashMap<>();

    public BrokerCards(
            DrawingBuilder drawing,
            Palette palette,
            StageScene scene,
            StageGeometry geometry,
            Highlight highlight,
            RecordHighlight wanted,
            RecordContents contents,
            Placer placer) {
        this.placer = placer;
        this.rules = new SignRules(scene, contents);
        this.drawing = drawing;
        this.scene = scene;
        this.geometry = geometry;
        this.highlight = highlight;
        this.rows =
                new CardRows(
                        drawing,
                        palette,
                        scene,
                        geometry,
                        highlight,
                        replicaShapes,
                        wanted,
                        contents,
                        placer);

        place();
    }

    /// Computes the positions of cards and rows before anything is drawn, because the wires below
    /// the cards end at the rows.
    private void place() {
        List<NodeView> brokers = scene.brokers();
        for (int i = 0; i < brokers.size(); i++) {
            Box card = geometry.cards().get(i);
            cardOf.put(brokers.get(i).id(), card);
            rows.place(brokers.get(i), card);
        }
    }

    public @Nullable Box card(int node) {
        return cardOf.get(node);
    }

    /// The replicas that were drawn.
    public List<ReplicaShape> replicaShapes() {
        return replicaShapes;
    }

    /// The y at which a replica's wires end; that of the header if its row is not shown.
    public double wireY(int node, TopicPartition id) {
        Double y = rows.wireY(node, id);
        return y == null ? headerY(node) : y;
    }

    public double headerY(int node) {
        Box card = cardOf.get(node);
        return card == null ? 0 : nameY(card);
    }

    private double nameY(Box card) {
        return card.y() + geometry.header().nameY();
    }

    public void draw() {
        for (NodeView node : scene.brokers()) {
            Box card = cardOf.get(node.id());
            if (card != null) {
                try (var _ = drawing.as(ShapeKey.ofNode(node.id(), scene.stateOf(node)))) {
                    card(node, card);
                }
            }
        }
    }

    private void card(NodeView node, Box card) {
        Colour ground = scene.stateOf(node).fill();
        drawing.add(
                scene.stateOf(node)
                        .plate(card, RADIUS, highlight.has(new Subject.OfNode(node.id()))));
        drawing.add(element(scene, node, card));
        double secondY = card.y() + geometry.header().secondY();
        CardHeader header =
                new CardHeader(
                        drawing,
                        scene,
                        node,
                        card,
                        padding(),
                        Paint.of(ground),
                        nameY(card),
                        secondY);

        double x = header.draw();
        Box name = geometry.nameLine(card);
        // A note that does not fit in the header goes to the last line of the card.
        List<Place> places =
                Stream.of(
                                name,
                                new Box(
                                        name.x(),
                                        card.bottom() - name.height() - NOTE_SPACING / 2,
                                        name.width(),
                                        name.height()))
                        .map(line -> Place.leftIn(line, Paint.of(ground)))
                        .toList();
        rules.ofBroker(node).forEach(note -> placer.add(note, places));
        new Countdowns(scene).of(node).ifPresent(its -> its.add(drawing, placer, places));
        if (geometry.header().hasSecond()
                && scene.has(Feature.BROKER_SUMMARIES)
                && !scene.rowsOn(node.id()).isEmpty()) {
            summary(node, card, x, secondY, ground);
        }
        asRows(node, card, ground);
    }

    public static DrawnElement element(StageScene scene, NodeView node, Box card) {
        String internal = internal(scene, node);
        return new DrawnElement(
                "broker-" + node.id(),
                DrawnElement.Role.BROKER,
                say("Broker %s", node.id()),
                node.state().name(),
                Tooltips.of(node, scene) + (internal.isEmpty() ? "" : "\n" + internal),
                card,
                new Subject.OfNode(node.id()));
    }

    private double padding() {
        return rows.padding();
    }

    /// Writes the numbers of leaders and followers on a broker, on the second line from `x` on.
    private void summary(NodeView node, Box card, double x, double y, Colour ground) {
        List<PartitionView> here = scene.rowsOn(node.id());
        long leaders = here.stream().filter(each -> each.leader() == node.id()).count();
        String lead = say("%s {leader|leaders}", NumberFormats.grouped(leaders));
        long followers = here.size() - leaders;
        String follow = say("%s {follower|followers}", NumberFormats.grouped(followers));
        String words =
                node.isUp()
                        ? lead + " · " + follow
                        : say("%s offline {replica|replicas}", NumberFormats.grouped(here.size()));
        double room = card.right() - padding() - x;
        if (node.isUp() && drawing.width(words, TextStyle.SMALL) > room) {
            words = lead;
        }
        if (drawing.width(words, TextStyle.SMALL) > room && x > card.x() + padding()) {
            // Badges fill the line, and a truncated label would say nothing.
            return;
        }
        String text = drawing.fit(words, room, TextStyle.SMALL);
        drawing.label(x, y, text, TextStyle.SMALL, mutedOn(ground), Paint.of(ground));
    }

    private void asRows(NodeView node, Box card, Colour ground) {
        int drawn = rows.draw(node, card, ground);
        List<PartitionView> rest = rows.hidden(node);
        if (!rest.isEmpty()) {
            double y = rows.rowCentre(card, drawn);
            OverflowLine.draw(drawing, scene, node, rest, card, padding(), y, ground);
            drawn++;
        }
        if (card.height() <= geometry.header().height()) {
            noteInHeader(node, card, ground);
        } else if (drawn == 0) {
            if (!isSaidByRule(node)) {
                note(card, rows.rowCentre(card, 0), emptyText(node), mutedOn(ground), ground);
            }
            drawn++;
        }
        double y =
                card.y()
                        + geometry.header().height()
                        + drawn * geometry.pitch()
                        + geometry.footHeight() / 2;
        foot(node, card, y, ground);
    }

    /// Adds the note that a broker has no replicas, for a card that consists only of its header.
    private void noteInHeader(NodeView node, Box card, Colour ground) {
        SignMeaning meaning = SignMeaning.ofWords(mutedOn(ground), new Subject.OfNode(node.id()));
        if (!isSaidByRule(node)) {
            placer.add(
                    Note.of("empty-" + node.id(), Note.Look.QUIET, meaning, emptyText(node)),
                    List.of(Place.leftIn(geometry.nameLine(card), Paint.of(ground))));
        }
    }

    /// Whether `TopicRule` says that a broker has no replica.
    private boolean isSaidByRule(NodeView node) {
        return scene.shows(Sign.NO_REPLICA, new Subject.OfNode(node.id()));
    }

    private String emptyText(NodeView node) {
        if (scene.opened() != null) {
            return say("no replica of %s", scene.opened());
        }
        if (scene.leftOut().hasReplicaOn(node.id(), scene.snapshot())) {
            return say("only other topics");
        }
        if (!scene.has(Feature.PARTITION_NAMES)) {
            return say("empty");
        }
        // Once there are partitions, they may have been moved away from this broker.
        return say(scene.partitions().isEmpty() ? "no partitions yet" : "no partitions");
    }

    private void note(Box card, double centreY, String text, Colour colour, Colour ground) {
        String fitting = drawing.fit(text, card.width() - 2 * padding(), TextStyle.SMALL);
        drawing.label(
                card.x() + padding(), centreY, fitting, TextStyle.SMALL, colour, Paint.of(ground));
    }

    /// Draws the card's last line, which counts the partitions of internal topics. On a low stage
    /// only the card's tooltip has this text.
    private void foot(NodeView node, Box card, double y, Colour ground) {
        String words = internal(scene, node);
        if (words.isEmpty() || geometry.footHeight() == 0) {
            return;
        }
        double room = card.width() - 2 * padding();
        List<PartitionView> internal = scene.internalOn(node.id());
        String counts = counts(internal);
        boolean isOneTopic =
                internal.stream().map(each -> each.id().topic()).distinct().count() == 1;
        String shortest =
                isOneTopic
                        ? counts
                        : say("internal partitions ×%s", NumberFormats.grouped(internal.size()));
        String written =
                Stream.of(words, counts)
                        .filter(each -> drawing.width(each, TextStyle.SMALL) <= room)
                        .findFirst()
                        .orElse(shortest);
        note(card, y, written, mutedOn(ground), ground);
        drawing.add(
                new DrawnElement(
                        "internal-" + node.id(),
                        DrawnElement.Role.NOTE,
                        words,
                        "",
                        say("%s on broker %s", words, node.id()),
                        new Box(card.x() + padding(), y - FOOT_LINE / 2, room, FOOT_LINE),
                        new Subject.OfNode(node.id())));
        SignMeaning meaning =
                SignMeaning.of(Sign.INTERNAL_TOPIC, Colour.ACCENT, new Subject.OfNode(node.id()));
        if (scene.details().ofSign(meaning)) {
            double width = Math.min(room, drawing.width(written, TextStyle.SMALL));
            Box box = new Box(card.x() + padding(), y - FOOT_LINE / 2, width, FOOT_LINE);
            drawing.sign("internal-sign-" + node.id(), written, box, meaning);
        }
    }

    private static String internal(StageScene scene, NodeView node) {
        List<PartitionView> internal = scene.internalOn(node.id());
        if (internal.isEmpty()) {
            return "";
        }
        long led = internal.stream().filter(each -> each.leader() == node.id()).count();
        return counts(internal)
                + (led == 0 ? "" : " · " + say("leads %s", NumberFormats.grouped(led)));
    }

    /// The number of partitions per topic, such as `__consumer_offsets ×3, __transaction_state ×2`.
    private static String counts(List<PartitionView> partitions) {
        Map<String, Long> byTopic = new TreeMap<>();
        partitions.forEach(each -> byTopic.merge(each.id().topic(), 1L, Long::sum));
        return byTopic.entrySet().stream()
                .map(each -> each.getKey() + " ×" + NumberFormats.grouped(each.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static Colour mutedOn(Colour ground) {
        return ground == Colour.DEAD_CARD ? Colour.DEAD_TEXT : Colour.MUTED;
    }

    /// The note that counts a broker's replicas of internal topics; empty if it has none.
    public static Optional<Note> internalTopics(StageScene scene, NodeView node) {
        return scene.internalOn(node.id()).stream()
                .findFirst()
                .map(first ->
                        scene.note(
                                "internal-sign-" + node.id(),
                                Note.Look.QUIET,
                                SignMeaning.of(
                                        Sign.INTERNAL_TOPIC,
                                        Colour.ACCENT,
                                        new Subject.OfNode(node.id())),
                                internal(scene, node),
                                first.id().topic()));
    }
}
