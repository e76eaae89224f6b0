package dev.vitrine.picture.frames.cards;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardBadge;
import dev.vitrine.picture.frames.parts.NodeBadges;
import dev.vitrine.picture.frames.parts.Tooltips;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.PartState;
import dev.vitrine.picture.scene.Pulsing;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.TurnControl;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.picture.shapes.DrawingAction.Verb;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.FaultLabel;
import dev.vitrine.picture.words.NodeStateText;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Draws the top of a broker's card: status light, name, badges, port and buttons. Badges that do
/// not fit go to the second line, if there is one. The port and then the rack are left out first.
public final class CardHeader {
    private static final double LIGHT = 4.5;
    private static final double HALO = 7;
    private static final double BUTTON = 23;
    private static final double LESSON_BUTTON = 28;
    private static final double BUTTON_GAP = 7;
    private static final double BADGE_HEIGHT = 19;
    private static final double NAME_GAP = 8;
    private static final double GAP = 6;
    private static final double ICON = 14;
    private static final double LOCK_BADGE = ICON + 10;
    private static final double ALERT_BADGE = ICON + 4;
    private static final String CTRL = "CTRL";
    private static final String LAG = english("LAG");

    /// The minimum card width for three buttons. Narrower cards leave out a button whose action is
    /// also in the inspector.
    private static final double THREE_BUTTONS = 300;

    /// From this width on, a card in a lesson has a larger name and role.
    private static final double LARGE_FROM = 460;

    /// A column narrower than this has only one button, on its second line.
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
    private final Paint on;
    private final double firstY;
    private final double secondY;
    private final boolean isColumn;
    private final Name name;

    /// A broker's name and the status light before it.
    private record Name(Shape.Label label, Shape.Dot light) {}

    /// The position (`x`, `y`) of the next badge, and the right end (`limit`) of its line.
    private double x;

    private double y;
    private double limit;

    /// The right end of the second line.
    private double secondLimit;

    /// @param firstY the vertical centre of the name's line
    /// @param secondY the vertical centre of the second line; NaN if there is none
    CardHeader(
            DrawingBuilder drawing,
            StageScene scene,
            NodeView node,
            Box card,
            double padding,
            Paint on,
            double firstY,
            double secondY) {
        this(drawing, scene, node, card, padding, on, firstY, secondY, false);
    }

    /// The heading of a broker's column in the grid. It omits role and rack, because the grid shows
    /// them in its rows and with a frame.
    public static CardHeader ofColumn(
            DrawingBuilder drawing,
            StageScene scene,
            NodeView node,
            Box column,
            Paint on,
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
            Paint on,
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
        Colour light =
                node.isUp()
                        ? (node.state() != NodeState.RUNNING || node.fenced()
                                ? Colour.WARNING
                                : Colour.GOOD)
                        : Colour.DANGER;
        double lightX = card.x() + padding + 4;
        String words = say(node.broker() ? "Broker %s" : "Controller %s", node.id());
        TextStyle style = isLarge() ? TextStyle.DISPLAY : TextStyle.TITLE;
        // Digits differ in width. Measure each as a 4, so that all columns have the same form.
        if (isNarrow()
                && lightX + 13 + drawing.width(words.replaceAll("\\d", "4"), style)
                        > card.right() - padding) {
            words = Integer.toString(node.id());
        }
        return new Name(
                drawing.line(lightX + 13, firstY, words, style, Paint.of(Colour.TEXT), on),
                new Shape.Dot(
                        lightX,
                        firstY,
                        LIGHT,
                        Paint.of(light),
                        Paint.mix(light, 0.22, on.colour()),
                        HALO));
    }

    private boolean isNarrow() {
        return isColumn && card.width() < NARROW_COLUMN;
    }

    private boolean isLarge() {
        return scene.has(Feature.LARGE_HEADINGS) && card.width() >= LARGE_FROM;
    }

    /// @return the x at which the free space of the second line starts
    public double draw() {
        try (var _ =
                drawing.as(ShapeKey.of("header-" + node.id(), new Subject.OfNode(node.id())))) {
            return drawLines();
        }
    }

    private double drawLines() {
        y = firstY;
        limit = isNarrow() ? card.right() - padding : buttons(y) - GAP;
        secondLimit = isNarrow() ? buttons(secondY) - GAP / 2 : card.right() - padding;
        drawing.add(name.label());
        x = name.label().box().right() + NAME_GAP;
        role();
        NodePills pills = new NodePills(scene, node);
        pill(pills.role());
        health();
        if (!isColumn && scene.has(Feature.RACK_PILLS)) {
            pill(pills.rack());
        } else if (!isColumn && !node.rack().isEmpty() && scene.allows(Sign.RACK)) {
            framed(node.rack(), TextStyle.SMALL, "rack");
        }
        if (node.brokerPort() > 0 && scene.shows(Sign.PORT) && scene.details().ofNode(node.id())) {
            framed(":" + node.brokerPort(), TextStyle.MONO, "port");
        }
        return y == firstY ? card.x() + padding : x;
    }

    private boolean isController() {
        return scene.snapshot().controller().node() == node.id()
                && node.broker()
                && scene.shows(Sign.ACTIVE_CONTROLLER);
    }

    private boolean isFenced() {
        return scene.stateOf(node) == PartState.CUT_OFF
                || (node.fenced()
                        && node.isUp()
                        && scene.has(Feature.CONTROLLER_WORDS)
                        && (node.state() == NodeState.RUNNING || scene.details().ofStage()));
    }

    private boolean isLagging() {
        return scene.isLagging(node) && scene.has(Feature.LAGGING_BADGES);
    }

    /// Draws the badges for the node's state, its role as the controller, and its faults. Each
    /// badge leaves space for the following ones.
    private void health() {
        NodeBadges faults = NodeBadges.of(node.faults());
        double forFaults = faults.isEmpty() ? 0 : GAP + width(faults.summary());
        double forController = isController() ? GAP + width("C") : 0;
        double forLag = GAP + width(say(LAG));
        boolean hasState =
                state(
                        forController + forFaults,
                        forController + (faults.isEmpty() ? 0 : GAP + ALERT_BADGE));
        if (isController()) {
            controller(forFaults, isLagging() ? forLag : 0);
        }
        boolean hasFaults = faults(faults, isLagging() || isFenced() ? forLag : 0);
        if (!hasState) {
            Shape.Glyph other = node.isUp() ? Shape.Glyph.SQUARE : Shape.Glyph.CROSS;
            icon(
                    node.state() == NodeState.PAUSED ? Shape.Glyph.BARS : other,
                    "state-",
                    node.state().name());
        } else {
            light(faults, hasFaults);
        }
    }

    /// Draws the status light and the fenced or lagging badge. If a badge does not fit, an icon for
    /// the worst such badge replaces the light.
    private void light(NodeBadges faults, boolean areDrawn) {
        if (isFenced() && !hasRoom(LOCK_BADGE)) {
            icon(Shape.Glyph.LOCK, "fenced-", "FENCED");
        } else if (isLagging() && !hasRoom(width(say(LAG)))) {
            icon(Shape.Glyph.LATE, "lagging-", "LAGGING");
        } else if (!areDrawn) {
            icon(Shape.Glyph.ALERT, "faults-", faults.text());
        } else {
            symbol();
            if (isFenced()) {
                fenced();
            } else if (isLagging()) {
                String whole = say(isThrottled() ? "THROTTLED" : "LAGGING");
                String text = hasRoom(width(whole)) ? whole : say(LAG);
                badge(
                        "lagging-",
                        text,
                        "LAGGING",
                        Colour.WARNING_TEXT,
                        on,
                        Paint.of(Colour.WARNING));
            }
        }
    }

    /// Draws the symbol of a trouble, or else the status light. A healthy broker has a light only
    /// while it shows its details.
    private void symbol() {
        PartState state = scene.stateOf(node);
        Shape.Dot light = name.light();
        if (state.isTrouble()) {
            var _ =
                    state.drawSymbol(
                            drawing,
                            Box.around(
                                    light.x(),
                                    light.y(),
                                    light.x(),
                                    light.y(),
                                    PartState.SYMBOL / 2));
        } else if (scene.details().ofNode(node.id()) || node.fenced()) {
            drawing.add(light);
        }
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

    /// Draws the replica's role in the header, if the stage has only one partition.
    private void role() {
        List<PartitionView> here = scene.rowsOn(node.id());
        if (isColumn || !scene.isNamedInHeader() || here.isEmpty()) {
            return;
        }
        if (!node.isUp() && here.getFirst().leader() != node.id()) {
            // A broker that is down needs no follower badge.
            return;
        }
        RoleWord role = RoleWord.of(scene, node, here.getFirst(), on).sized(isLarge());
        if (role.isShown() && hasRoom(role.width(drawing))) {
            x = role.draw(drawing, x, y, node, here.getFirst().id()) + GAP;
        }
    }

    /// Draws an icon in place of the status light, for a badge that does not fit.
    private void icon(Shape.Glyph glyph, String prefix, String state) {
        Shape.Dot light = name.light();
        Box box = new Box(light.x() - ICON / 2, light.y() - ICON / 2, ICON, ICON);
        drawing.add(
                new Shape.Icon(
                        glyph,
                        box,
                        Paint.of(node.isUp() ? Colour.WARNING_TEXT : Colour.DANGER_TEXT)));
        element(prefix, state, state, box);
        if (glyph == Shape.Glyph.CROSS) {
            Subject broker = new Subject.OfNode(node.id());
            drawing.sign(
                    "sign-state-" + node.id(),
                    state,
                    box,
                    SignMeaning.of(Sign.STATE, Colour.DANGER_TEXT, broker));
        }
    }

    /// Whether a badge of this width fits. Moves the position to the second line if the badge does
    /// not fit on the first.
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

    /// Draws the badge for the node's state, shortened if necessary.
    ///
    /// @param more the width to leave for the following badges, if possible
    /// @param least the minimum width of those badges
    /// @return false if the state needs a badge that does not fit
    private boolean state(double more, double least) {
        String words = text();
        if (words == null) {
            return true;
        }
        boolean bad = BAD.contains(node.state());
        Colour colour = bad ? Colour.DANGER_TEXT : Colour.WARNING_TEXT;
        Paint edge = bad ? Paint.mix(Colour.DANGER, 0.75, on.colour()) : Paint.of(Colour.WARNING);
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
        Paint fill = bad ? Paint.mix(Colour.DANGER, 0.1, on.colour()) : on;
        Box box = badge("state-", text, node.state().name(), colour, fill, edge);
        Subject broker = new Subject.OfNode(node.id());
        drawing.sign(
                "sign-state-" + node.id(), text, box, SignMeaning.of(Sign.STATE, colour, broker));
        return true;
    }

    private Box badge(
            String prefix, String text, String state, Colour colour, Paint fill, Paint edge) {
        Box box =
                drawing.badge(
                        x,
                        y,
                        BADGE_HEIGHT,
                        text,
                        TextStyle.SMALL_STRONG,
                        colour,
                        fill,
                        edge,
                        Shape.Dash.SOLID);
        element(prefix, text, state, box);
        x = box.right() + GAP;
        return box;
    }

    /// The state of the node and its age; null while it runs.
    private @Nullable String text() {
        if (scene.has(Feature.PLAIN_WORDS)) {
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

    /// Draws the faults of the disk and the clock: in full, as a summary, or as an icon.
    ///
    /// @param more the width to leave for the following badges
    /// @return false if there are faults and not even the icon fits
    private boolean faults(NodeBadges faults, double more) {
        if (faults.isEmpty()) {
            return true;
        }
        double whole = more - GAP;
        for (FaultLabel each : faults.badges()) {
            whole += width(each.badge()) + GAP;
        }
        Paint edge = Paint.of(Colour.WARNING);
        if (hasRoom(whole)) {
            for (FaultLabel each : faults.badges()) {
                badge(each.id(), each.badge(), each.badge(), Colour.WARNING_TEXT, on, edge);
            }
        } else if (hasRoom(width(faults.summary()) + more)) {
            badge("faults-", faults.summary(), faults.text(), Colour.WARNING_TEXT, on, edge);
        } else if (hasRoom(ALERT_BADGE)) {
            Box box = new Box(Math.round(x), y - BADGE_HEIGHT / 2, ALERT_BADGE, BADGE_HEIGHT);
            drawing.add(new Shape.Plate(box, 5, null, edge, 1, Shape.Dash.SOLID));
            drawing.add(new Shape.Icon(Shape.Glyph.ALERT, box, Paint.of(Colour.WARNING_TEXT)));
            element("faults-", faults.text(), faults.text(), box);
            x = box.right() + GAP;
        } else {
            return false;
        }
        return true;
    }

    /// Draws the label of the active controller.
    ///
    /// @param faulty the width to leave for the fault badges; the label shortens its text for it
    /// @param more the width to leave for the other badges, if possible
    private void controller(double faulty, double more) {
        String whole = say("controller");
        String text =
                hasRoom(width(whole) + faulty + more)
                        ? whole
                        : hasRoom(width(CTRL) + faulty) ? CTRL : "C";
        if (hasRoom(width(text))) {
            double end = drawing.label(x, y, text, TextStyle.SMALL, Colour.MUTED, on);
            Box box = new Box(x, y - BADGE_HEIGHT / 2, Math.max(ICON, end - x), BADGE_HEIGHT);
            String epoch = say("epoch %s", scene.snapshot().controller().epoch());
            Subject broker = new Subject.OfNode(node.id());
            drawing.add(
                    badge("controller-", text, epoch, box)
                            .with(SignMeaning.of(Sign.ACTIVE_CONTROLLER, Colour.ACCENT, broker)));
            x += width(text) + GAP;
        }
    }

    /// Draws a lock with the label FENCED or CUT OFF, or only the lock if the label does not fit.
    private void fenced() {
        boolean isCutOff = scene.snapshot().isCutOff(node.id());
        String word = say(isCutOff ? "CUT OFF" : "FENCED");
        double width = width(word) + ICON;
        boolean wordy = hasRoom(width);
        Box box =
                new Box(
                        Math.round(x),
                        y - BADGE_HEIGHT / 2,
                        wordy ? width : LOCK_BADGE,
                        BADGE_HEIGHT);
        drawing.add(new Shape.Plate(box, 5, null, Paint.of(Colour.WARNING), 1, Shape.Dash.SOLID));
        double lockX = wordy ? box.x() + 6 : box.centreX() - ICON / 2;
        drawing.add(
                new Shape.Icon(
                        Shape.Glyph.LOCK,
                        new Box(lockX, box.y(), ICON, BADGE_HEIGHT),
                        Paint.of(Colour.WARNING_TEXT)));
        if (wordy) {
            double wordX = box.x() + 7 + ICON;
            drawing.label(wordX, y, word, TextStyle.SMALL_STRONG, Colour.WARNING_TEXT, on);
        }
        element("fenced-", isCutOff ? word : "FENCED", "FENCED", box);
        x = box.right() + GAP;
    }

    /// Draws a framed text if it fits on the first line. The second line is reserved for more
    /// important badges.
    private void framed(String text, TextStyle style, String what) {
        if (y != firstY || x + drawing.badgeWidth(text, style) > limit) {
            return;
        }
        Colour colour = node.isUp() ? Colour.MUTED : Colour.DEAD_TEXT;
        Paint edge = Paint.of(node.isUp() ? Colour.CARD_BORDER : Colour.DEAD_BORDER);
        Box box =
                drawing.badge(x, y, BADGE_HEIGHT, text, style, colour, on, edge, Shape.Dash.SOLID);
        element(what + "-", text, what, box);
        x = box.right() + GAP;
    }

    private void element(String prefix, String text, String state, Box box) {
        drawing.add(badge(prefix, text, state, box));
    }

    private DrawnElement badge(String prefix, String text, String state, Box box) {
        return new DrawnElement(
                prefix + node.id(),
                DrawnElement.Role.BADGE,
                text,
                state,
                Tooltips.of(node, scene),
                box,
                new Subject.OfNode(node.id()));
    }

    private record Button(Verb verb, Shape.Glyph glyph, String text) {}

    /// Draws the buttons right-aligned, and returns the x of their left end.
    private double buttons(double y) {
        List<Button> buttons = buttons();
        if (isNarrow() && !buttons.isEmpty()) {
            buttons =
                    List.of(
                            buttons.stream()
                                    .filter(each -> each.verb() == Verb.RESUME)
                                    .findFirst()
                                    .orElse(buttons.getLast()));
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
        return scene.has(Feature.LARGE_HEADINGS) && !isNarrow() ? LESSON_BUTTON : BUTTON;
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
        if (!scene.has(Feature.ALL_BROKER_BUTTONS)) {
            return buttons;
        }
        // Further buttons go to the left, so that the kill or restart button keeps its position.
        boolean hasAll = scene.details().ofControls(new Subject.OfNode(node.id()));
        if (hasAll) {
            buttons.addFirst(
                    new Button(Verb.MORE, Shape.Glyph.DOTS, say("More actions for %s", what)));
        }
        if (node.state() == NodeState.PAUSED) {
            buttons.add(
                    buttons.size() - 1,
                    new Button(Verb.RESUME, Shape.Glyph.TRIANGLE, say("Resume %s", what)));
        } else if (node.state() == NodeState.RUNNING && hasRoom && hasAll) {
            buttons.add(
                    buttons.size() - 1,
                    new Button(
                            Verb.PAUSE,
                            Shape.Glyph.BARS,
                            say("Pause %s: it stops answering", what)));
        }
        return buttons;
    }

    /// The effect of a button in the student's turn; null if the button is not part of the turn.
    private Pulsing.@Nullable Effect turn(Verb verb) {
        for (Action action : scene.turn()) {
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
        Paint edge = Paint.of(node.isUp() ? Colour.CARD_BORDER : Colour.DEAD_BORDER);
        try (var _ = drawing.as(drawing.key().part(verb.name()))) {
            drawing.add(new Shape.Plate(box, 6, null, edge, 1, Shape.Dash.SOLID));
            drawing.add(
                    new Shape.Icon(glyph, box, Paint.of(node.isUp() ? Colour.MUTED : Colour.TEXT)));
        }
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
