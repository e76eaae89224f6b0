package dev.vitrine.picture.frames.cards;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.rules.RoleRule;

/// The badge that shows a replica's role: `leader` or `follower`.
record RoleWord(
        Term term,
        String text,
        Colour colour,
        Paint fill,
        Paint edge,
        Shape.Dash dash,
        boolean isLarge) {
    private static final double HEIGHT = 17;
    private static final double LARGE_HEIGHT = 21;

    private RoleWord(
            Term term, String text, Colour colour, Paint fill, Paint edge, Shape.Dash dash) {
        this(term, text, colour, fill, edge, dash, false);
    }

    static RoleWord of(StageScene scene, NodeView node, PartitionView partition, Paint on) {
        ReplicaRole role = ReplicaRole.of(node, partition);
        RoleRule rule = new RoleRule(new Replication(scene, partition));
        Term term = partition.leader() == node.id() ? Term.LEADER : Term.FOLLOWER;
        // Only the header of a card has space for a text longer than one word.
        boolean isMistaken = scene.isNamedInHeader() && rule.replication().thinksItLeads(node.id());
        Note word = rule.notableRole(node).filter(_ -> isMistaken).orElseGet(() -> rule.role(node));
        String text = rule.hasLabel(node) ? word.forms().getFirst() : "";
        Paint accent = Paint.of(Colour.ACCENT);
        Paint card = Paint.of(Colour.CARD_BORDER);
        Shape.Dash solid = Shape.Dash.SOLID;
        return switch (role) {
            case LEADER -> new RoleWord(term, text, Colour.ON_ACCENT, accent, accent, solid);
            case IN_SYNC -> new RoleWord(term, text, Colour.MUTED, on, card, solid);
            case OUT_OF_SYNC ->
                    new RoleWord(
                            term,
                            text,
                            Colour.WARNING_TEXT,
                            on,
                            Paint.of(Colour.WARNING),
                            Shape.Dash.DASHED);
            case GONE ->
                    new RoleWord(
                            term, text, Colour.DEAD_TEXT, on, Paint.of(Colour.DEAD_BORDER), solid);
        };
    }

    RoleWord sized(boolean large) {
        return new RoleWord(term, text, colour, fill, edge, dash, large);
    }

    private TextStyle style() {
        return isLarge ? TextStyle.NAME : TextStyle.SMALL_STRONG;
    }

    boolean isShown() {
        return !text.isEmpty();
    }

    double width(DrawingBuilder drawing) {
        return drawing.badgeWidth(text, style());
    }

    /// @return the x of the badge's right end
    double draw(
            DrawingBuilder drawing, double x, double centreY, NodeView node, TopicPartition id) {
        double height = isLarge ? LARGE_HEIGHT : HEIGHT;
        ShapeKey key =
                term == Term.LEADER
                        ? ShapeKey.ofLeader(id, node.id())
                        : ShapeKey.ofReplica(id, node.id()).part("role");
        Box box;
        try (var _ = drawing.as(key)) {
            box = drawing.badge(x, centreY, height, text, style(), colour, fill, edge, dash);
        }
        Subject replica = new Subject.OfReplica(id.topic(), id.partition(), node.id());
        SignMeaning meaning =
                term == Term.LEADER
                        ? SignMeaning.of(Sign.LEADER, Colour.ACCENT, replica)
                        : SignMeaning.of(Sign.FOLLOWER, Colour.MUTED, replica);
        drawing.add(
                new DrawnElement(
                                "role-" + id + "@" + node.id(),
                                DrawnElement.Role.BADGE,
                                text,
                                term.word(),
                                say("Broker %s is a %s of %s", node.id(), term.word(), id),
                                box,
                                replica)
                        .with(meaning));
        return box.right();
    }
}
