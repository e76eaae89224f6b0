package dev.vitrine.picture.frames.cards;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardBadge;
import dev.vitrine.picture.frames.parts.NodeBadges;
import dev.vitrine.picture.frames.parts.Tooltips;
import dev.vitrine.picture.scene.Pulsing;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.TurnControl;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.picture.shapes.DrawingAction.Verb;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.picture.words.FaultLabel;
import dev.vitrine.picture.words.NodeStateText;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Draws the top of a broker's card: status light, name, badges, port and buttons. What does not
/// fit goes to the second line, if there is one. The port and then the rack are left out first.
public final class CardHeader {
    private static final double LIGHT = 4.5;
    private static final double HALO = 7;
    private static final double BUTTON = 23;
    private static final double LESSON_BUTTON = 28;
    private static final double BUTTON_GAP = 7;
    private static final double BADGE_HEIGHT = 19;
    private static final double NAME_GAP = 8;
    private static final double GAP = 6;
    private static final double SIGN = 14;
    private static final double LOCK_BADGE = SIGN + 10;
    private static final double ALERT_BADGE = SIGN + 4;
    private static final String CTRL = "CTRL";
    private static final String LAG = english("LAG");

    /// Narrower cards leave out a button whose action is also in the inspector.
    private static final double THREE_BUTTONS = 300;

    /// From this width on, a card in a lesson has a larger name and role.
    private static final double LARGE_FROM = 460;

    /// A narrower column has one button, on its second line.
    private static final double NARROW_COLUMN = 172;

    private static final Set<NodeState> BAD =
            EnumSet.of(
                    NodeState.KILLED,
                    NodeState.POWER_LOST,
                    NodeState.DISK_FAILED,
                    NodeState.FAILED);

    private final DrawingBuilder drawing;
    private final StageScene scene;
    private final NodeView node;
    private final Box card;
    private final double padding;
    private final Tint on;
    private final double firstY;
    private final double secondY;
    private final boolean isColumn;
    private final Name name;

    /// A broker's name and the status light before it. They move with the card.
    public record Name(Shape.Label label, Shape.Dot light) {
        /// The name between here and its place on another card, at a `share` of the way from 0 to
        /// 1.
        public Name towards(Name other, double share) {
            Box box = label.box().towards(other.label.box(), share);
            return new Name(other.label.at(box), light.towards(other.light, share));
        }
    }

    /// Where the next badge goes, and where its line ends.
    private double x;

    private double y;
    private double limit;

    /// Where the second line ends.
    private double secondLimit;

    /// @param firstY the middle of the name's line
    /// @param secondY that of the line below; NaN for none
    CardHeader(
            DrawingBuilder drawing,
            StageScene scene,
            NodeView node,
            Box card,
            double padding,
            Tint on,
            double firstY,
            double secondY) {
        this(drawing, scene, node, card, padding, on, firstY, secondY, false);
    }

    /// The heading of a broker's column in the grid. There the rows show roles, and a frame the
    /// rack.
    public static CardHeader ofColumn(
            DrawingBuilder drawing,
            StageScene scene,
            NodeView node,
            Box column,
            Tint on,
            double firstY,
            double secondY) {
        double padding = Math.clamp(Math.floor(column.width() / 16), 4, 12);
        return new CardHeader(drawing, scene, node, column, padding, on, firstY, secondY, true);
    }

    private CardHeader(
            DrawingBuilder drawing,
            StageScene scene,
            NodeView node,
            Box card,
            double padding,
            Tint on,
            double firstY,
            double secondY,
            boolean isColumn) {
        this.isColumn = isColumn;
        this.drawing = drawing;
        this.scene = scene;
        this.node = node;
        this.card = card;
        this.padding = padding;
        this.on = on;
        this.firstY = Math.round(firstY);
        this.secondY = secondY;
        this.name = named();
    }

    private Name named() {
        Ink light =
                node.isUp()
                        ? (node.state() != NodeState.RUNNING || node.fenced()
                                ? Ink.WARNING
                                : Ink.GOOD)
                        : Ink.DANGER;
        double lightX = card.x() + padding + 4;
        String words = say(node.broker() ? "Broker %s" : "Controller %s", node.id());
        TextStyle style = isLarge() ? TextStyle.DISPLAY : TextStyle.TITLE;
        if (isNarrow() && lightX + 13 + drawing.width(words, style) > card.right() - padding) {
            words = Integer.toString(node.id());
        }
        return new Name(
                drawing.line(lightX + 13, firstY, words, style, Tint.of(Ink.TEXT), on),
                new Shape.Dot(
                        lightX,
                        firstY,
                        LIGHT,
                        Tint.of(light),
                        Tint.mix(light, 0.22, on.ink()),
                        HALO));
    }

    private boolean isNarrow() {
        return isColumn && card.width() < NARROW_COLUMN;
    }

    private boolean isLarge() {
        return options().isLesson() && card.width() >= LARGE_FROM;
    }

    public Name name() {
        return name;
    }

    /// @return where the free room of the second line starts
    public double draw() {
        y = firstY;
        limit = isNarrow() ? card.right() - padding : buttons(y) - GAP;
        secondLimit = isNarrow() ? buttons(secondY) - GAP / 2 : card.right() - padding;
        drawing.add(name.label());
        x = name.label().box().right() + NAME_GAP;
        role();
        NodePills pills = new NodePills(scene, node);
        pill(pills.role());
        boolean controls =
                scene.snapshot().controller().node() == node.id()
                        && node.broker()
                        && scene.wants(Sign.MAJORITY, Sign.ACTIVE_CONTROLLER)
                        && options().explains(Term.CONTROLLER);
        NodeBadges faults = NodeBadges.of(node.faults());
        double faulty = faults.isEmpty() ? 0 : GAP + width(faults.summary());
        double least = controls ? GAP + width("C") : 0;
        boolean said = state(least + faulty, least + (faults.isEmpty() ? 0 : GAP + ALERT_BADGE));
        boolean fenced = node.fenced() && node.isUp() && options().explains(Term.CONTROLLER);
        boolean lagging =
                scene.isLagging(node) && options().explains(Term.ISR) && !options().isLesson();
        if (controls) {
            controller(faulty, lagging ? GAP + width(say(LAG)) : 0);
        }
        boolean sound = faults(faults, lagging || fenced ? GAP + width(say(LAG)) : 0);
        if (!said) {
            boolean paused = node.state() == NodeState.PAUSED;
            Shape.Glyph other = node.isUp() ? Shape.Glyph.SQUARE : Shape.Glyph.CROSS;
            sign(paused ? Shape.Glyph.BARS : other, "state-", node.state().name());
        } else if (fenced && !hasRoom(LOCK_BADGE)) {
            sign(Shape.Glyph.LOCK, "fenced-", "FENCED");
        } else if (lagging && !hasRoom(width(say(LAG)))) {
            sign(Shape.Glyph.LATE, "lagging-", "LAGGING");
        } else if (!sound) {
            sign(Shape.Glyph.ALERT, "faults-", faults.text());
        } else {
            drawing.add(name.light());
            if (fenced) {
                fenced();
            } else if (lagging) {
                String whole = say(isThrottled() ? "THROTTLED" : "LAGGING");
                String text = hasRoom(width(whole)) ? whole : say(LAG);
                Tint edge = Tint.of(Ink.WARNING);
                badge("lagging-", text, "LAGGING", Ink.WARNING_TEXT, on, edge);
            }
        }
        if (!isColumn && options().isLesson()) {
            pill(pills.rack());
        } else if (!isColumn && !node.rack().isEmpty() && options().explains(Term.RACK)) {
            framed(node.rack(), TextStyle.SMALL, "rack");
        }
        if (node.brokerPort() > 0 && options().explains(Term.PORT)) {
            framed(":" + node.brokerPort(), TextStyle.MONO, "port");
        }
        return y == firstY ? card.x() + padding : x;
    }

    private boolean isThrottled() {
        return scene.rowsOn(node.id()).stream()
                .anyMatch(each -> !scene.snapshot().throttling().of(each, node.id()).isEmpty());
    }

    /// Draws the first form that fits.
    private void pill(List<CardBadge> forms) {
        for (CardBadge form : forms) {
            if (hasRoom(drawing.pillWidth(form.text()))) {
                form.draw(drawing, x, y, DrawingBuilder.PILL_HEIGHT, on);
                x += drawing.pillWidth(form.text()) + GAP;
                return;
            }
        }
    }

    private StageOptions options() {
        return scene.options();
    }

    /// The role of the only partition.
    private void role() {
        List<PartitionView> here = scene.rowsOn(node.id());
        if (isColumn || !scene.isNamedInHeader() || here.isEmpty()) {
            return;
        }
        if (!node.isUp() && here.getFirst().leader() != node.id()) {
            // That it is down says enough.
            return;
        }
        RoleWord role = RoleWord.of(scene, node, here.getFirst(), on).sized(isLarge());
        if (role.isShown() && hasRoom(role.width(drawing))) {
            x = role.draw(drawing, x, y, node, here.getFirst().id()) + GAP;
        }
    }

    /// A sign in place of the status light, when a badge does not fit.
    private void sign(Shape.Glyph glyph, String prefix, String state) {
        Shape.Dot light = name.light();
        Box box = new Box(light.x() - SIGN / 2, light.y() - SIGN / 2, SIGN, SIGN);
        drawing.add(
                new Shape.Icon(
                        glyph, box, Tint.of(node.isUp() ? Ink.WARNING_TEXT : Ink.DANGER_TEXT)));
        element(prefix, state, state, box);
        if (glyph == Shape.Glyph.CROSS) {
            Subject broker = new Subject.OfNode(node.id());
            drawing.sign(
                    "sign-state-" + node.id(),
                    state,
                    box,
                    SignMeaning.of(Sign.STATE, Ink.DANGER_TEXT, broker));
        }
    }

    /// Whether a badge fits, on this line or the next.
    private boolean hasRoom(double width) {
        if (x + width > limit && y == firstY && !Double.isNaN(secondY)) {
            x = card.x() + padding;
            y = secondY;
            limit = secondLimit;
        }
        return x + width <= limit;
    }

    private double width(String badge) {
        return drawing.badgeWidth(badge, TextStyle.SMALL_STRONG);
    }

    /// @param more room to leave for the badges that follow, if possible
    /// @param least room that they need at least
    /// @return whether the state was drawn
    private boolean state(double more, double least) {
        String words = text();
        if (words == null) {
            return true;
        }
        boolean bad = BAD.contains(node.state());
        Ink ink = bad ? Ink.DANGER_TEXT : Ink.WARNING_TEXT;
        Tint edge = bad ? Tint.mix(Ink.DANGER, 0.75, on.ink()) : Tint.of(Ink.WARNING);
        String text = words;
        if (!hasRoom(width(text) + more)) {
            text = NodeStateText.capitals(node.state());
        }
        if (!hasRoom(width(text) + least)) {
            text = say("DOWN");
            if (node.isUp() || (isColumn && !hasRoom(width(text)))) {
                return false;
            }
        }
        Tint fill = bad ? Tint.mix(Ink.DANGER, 0.1, on.ink()) : on;
        Box box = badge("state-", text, node.state().name(), ink, fill, edge);
        Subject broker = new Subject.OfNode(node.id());
        drawing.sign("sign-state-" + node.id(), text, box, SignMeaning.of(Sign.STATE, ink, broker));
        return true;
    }

    private Box badge(String prefix, String text, String state, Ink ink, Tint fill, Tint edge) {
        Box box =
                drawing.badge(
                        x,
                        y,
                        BADGE_HEIGHT,
                        text,
                        TextStyle.SMALL_STRONG,
                        ink,
                        fill,
                        edge,
                        Shape.Dash.SOLID);
        element(prefix, text, state, box);
        x = box.right() + GAP;
        return box;
    }

    /// The state of the node and its age; null while it runs.
    private @Nullable String text() {
        if (options().isLesson()) {
            String state = NodePills.word(node.state());
            return state == null ? null : say(state);
        }
        String age = NumberFormats.duration(scene.nowMs() - node.sinceMs());
        String state = NodeStateText.capitals(node.state());
        return switch (node.state()) {
            case RUNNING -> null;
            case PAUSED, STOPPING -> state;
            case STOPPED, KILLED, POWER_LOST, DISK_FAILED, FAILED ->
                    state + " " + say("%s ago", age);
            case UNREACHABLE -> state + " " + say("for %s", age);
        };
    }

    /// Faults of the disk and the clock: in full, as a summary, or as a sign.
    ///
    /// @param more room to leave for the badges that follow
    /// @return whether the faults were drawn
    private boolean faults(NodeBadges faults, double more) {
        if (faults.isEmpty()) {
            return true;
        }
        double whole = more - GAP;
        for (FaultLabel each : faults.badges()) {
            whole += width(each.badge()) + GAP;
        }
        Tint edge = Tint.of(Ink.WARNING);
        if (hasRoom(whole)) {
            for (FaultLabel each : faults.badges()) {
                badge(each.id(), each.badge(), each.badge(), Ink.WARNING_TEXT, on, edge);
            }
        } else if (hasRoom(width(faults.summary()) + more)) {
            badge("faults-", faults.summary(), faults.text(), Ink.WARNING_TEXT, on, edge);
        } else if (hasRoom(ALERT_BADGE)) {
            Box box = new Box(Math.round(x), y - BADGE_HEIGHT / 2, ALERT_BADGE, BADGE_HEIGHT);
            drawing.add(new Shape.Plate(box, 5, null, edge, 1, Shape.Dash.SOLID));
            drawing.add(new Shape.Icon(Shape.Glyph.ALERT, box, Tint.of(Ink.WARNING_TEXT)));
            element("faults-", faults.text(), faults.text(), box);
            x = box.right() + GAP;
        } else {
            return false;
        }
        return true;
    }

    /// @param faulty room to leave for the faults; the badge shortens its text for it
    /// @param more room to leave for the other badges, if possible
    private void controller(double faulty, double more) {
        Tint fill = Tint.of(Ink.CONTROLLER);
        String text =
                hasRoom(width(say("CONTROLLER")) + faulty + more)
                        ? say("CONTROLLER")
                        : hasRoom(width(CTRL) + faulty) ? CTRL : "C";
        String state = say("epoch %s", scene.snapshot().controller().epoch());
        if (hasRoom(width(text))) {
            badge("controller-", text, state, Ink.ON_CONTROLLER, fill, fill);
        }
    }

    /// A lock and the word, or only the lock when the word does not fit.
    private void fenced() {
        boolean isCutOff = scene.snapshot().isCutOff(node.id());
        String word = say(isCutOff ? "CUT OFF" : "FENCED");
        double width = width(word) + SIGN;
        boolean wordy = hasRoom(width);
        Box box =
                new Box(
                        Math.round(x),
                        y - BADGE_HEIGHT / 2,
                        wordy ? width : LOCK_BADGE,
                        BADGE_HEIGHT);
        drawing.add(new Shape.Plate(box, 5, null, Tint.of(Ink.WARNING), 1, Shape.Dash.SOLID));
        double lockX = wordy ? box.x() + 6 : box.centreX() - SIGN / 2;
        drawing.add(
                new Shape.Icon(
                        Shape.Glyph.LOCK,
                        new Box(lockX, box.y(), SIGN, BADGE_HEIGHT),
                        Tint.of(Ink.WARNING_TEXT)));
        if (wordy) {
            double wordX = box.x() + 7 + SIGN;
            drawing.label(wordX, y, word, TextStyle.SMALL_STRONG, Ink.WARNING_TEXT, on);
        }
        element("fenced-", isCutOff ? word : "FENCED", "FENCED", box);
        x = box.right() + GAP;
    }

    /// A framed text on the first line; the second is for more important things.
    private void framed(String text, TextStyle style, String what) {
        if (y != firstY || x + drawing.badgeWidth(text, style) > limit) {
            return;
        }
        Ink ink = node.isUp() ? Ink.MUTED : Ink.DEAD_TEXT;
        Tint edge = Tint.of(node.isUp() ? Ink.CARD_BORDER : Ink.DEAD_BORDER);
        Box box = drawing.badge(x, y, BADGE_HEIGHT, text, style, ink, on, edge, Shape.Dash.SOLID);
        element(what + "-", text, what, box);
        x = box.right() + GAP;
    }

    private void element(String prefix, String text, String state, Box box) {
        drawing.add(
                new DrawnElement(
                        prefix + node.id(),
                        DrawnElement.Role.BADGE,
                        text,
                        state,
                        Tooltips.of(node, scene),
                        box,
                        new Subject.OfNode(node.id())));
    }

    private record Button(Verb verb, Shape.Glyph glyph, String text) {}

    /// @return the left end of the buttons
    private double buttons(double y) {
        List<Button> buttons = buttons();
        if (isNarrow() && !buttons.isEmpty()) {
            buttons = buttons.stream().filter(each -> each.verb() != Verb.PAUSE).limit(1).toList();
        }
        double pitch = buttonSize() + BUTTON_GAP;
        double left = card.right() - padding + 3 - buttons.size() * pitch + BUTTON_GAP;
        double x = left;
        for (Button button : buttons) {
            button(x, y, button.verb(), button.glyph(), button.text());
            x += pitch;
        }
        return left;
    }

    private double buttonSize() {
        return options().isLesson() && !isNarrow() ? LESSON_BUTTON : BUTTON;
    }

    private List<Button> buttons() {
        if (scene.snapshot().isWatched()) {
            return List.of();
        }
        List<Button> buttons = new ArrayList<>();
        boolean hasRoom = card.width() >= THREE_BUTTONS;
        String what = say(node.broker() ? "broker %s" : "controller %s", node.id());
        if (node.isUp()) {
            buttons.add(
                    new Button(Verb.KILL, Shape.Glyph.CROSS, say("Kill %s, as in a crash", what)));
        } else {
            String tip =
                    say(
                            node.faults().wiped()
                                    ? "Restart %s with an empty disk"
                                    : "Restart %s with the same data",
                            what);
            buttons.add(new Button(Verb.RESTART, Shape.Glyph.RESTART, tip));
        }
        if (options().isLesson()) {
            return buttons;
        }
        if (node.state() == NodeState.PAUSED) {
            buttons.addFirst(new Button(Verb.RESUME, Shape.Glyph.TRIANGLE, say("Resume %s", what)));
        } else if (node.state() == NodeState.RUNNING && hasRoom) {
            buttons.addFirst(
                    new Button(
                            Verb.PAUSE,
                            Shape.Glyph.BARS,
                            say("Pause %s: it stops answering", what)));
        }
        // With this one always there, the button that restarts is where the one that kills was.
        buttons.add(new Button(Verb.MORE, Shape.Glyph.DOTS, say("More actions for %s", what)));
        return buttons;
    }

    /// What a button does in the student's turn; null if it is no part of the turn.
    private Pulsing.@Nullable Effect turn(Verb verb) {
        for (Action action : options().turn()) {
            Verb own = TurnControl.verb(action, node.id());
            if (own == verb) {
                return own == Verb.KILL ? Pulsing.Effect.STOPS : Pulsing.Effect.STARTS;
            }
        }
        return null;
    }

    private void button(double x, double y, Verb verb, Shape.Glyph glyph, String words) {
        double size = buttonSize();
        Box box = new Box(x, y - Math.floor(size / 2), size, size);
        Tint edge = Tint.of(node.isUp() ? Ink.CARD_BORDER : Ink.DEAD_BORDER);
        drawing.add(new Shape.Plate(box, 6, null, edge, 1, Shape.Dash.SOLID));
        drawing.add(new Shape.Icon(glyph, box, Tint.of(node.isUp() ? Ink.MUTED : Ink.TEXT)));
        DrawingAction action = new DrawingAction(verb, node.id());
        Pulsing.Effect effect = turn(verb);
        drawing.add(
                new DrawnElement(
                        action.id(),
                        DrawnElement.Role.BUTTON,
                        words,
                        effect == null ? "" : effect.name(),
                        words,
                        box,
                        null,
                        action,
                        effect));
    }
}
