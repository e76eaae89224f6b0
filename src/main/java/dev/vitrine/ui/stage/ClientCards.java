package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.Link;
import dev.vitrine.projection.snapshot.Snapshot.Produced;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Draws the clients at the left: producers, and external clients that have not read anything yet.
final class ClientCards {
    static final double HEIGHT = 56;
    private static final double TALL_HEIGHT = 74;
    private static final double RADIUS = 10;
    private static final double SPINE = 4;
    private static final double PADDING = 15;
    private static final double GAP_MIN = 12;
    private static final double GAP_MAX = 96;
    private static final String RATE = " rec/s";

    private final DrawingBuilder drawing;
    private final StageContent content;
    private final Box column;
    private final Highlight highlight;
    private final Map<String, Box> boxes = new LinkedHashMap<>();
    private final int hidden;

    ClientCards(DrawingBuilder drawing, StageContent content, Box column, Highlight highlight) {
        this.drawing = drawing;
        this.content = content;
        this.column = column;
        this.highlight = highlight;
        this.hidden = place();
    }

    /// @return the number of clients that do not fit
    private int place() {
        List<ClientView> clients = content.left();
        int fitting = 0;
        double used = 0;
        for (ClientView client : clients) {
            double height = height(client);
            if (used + height > column.height() - (fitting + 1 < clients.size() ? HEIGHT / 2 : 0)) {
                break;
            }
            used += height + GAP_MIN;
            fitting++;
        }
        double total = 0;
        for (ClientView client : clients.subList(0, fitting)) {
            total += height(client);
        }
        double spare = column.height() - total;
        double gap = StageGeometry.clamp(spare / (fitting + 1), GAP_MIN, GAP_MAX);
        double y = column.y() + Math.max(0, (spare - gap * (fitting - 1)) / 2);
        for (ClientView client : clients.subList(0, fitting)) {
            double height = height(client);
            boxes.put(client.name(), new Box(column.x(), Math.round(y), column.width(), height));
            y += height + gap;
        }
        return clients.size() - fitting;
    }

    private static double height(ClientView client) {
        return client.inApp() && client.produces() ? TALL_HEIGHT : HEIGHT;
    }

    /// By the clients' names.
    Map<String, Box> boxes() {
        return boxes;
    }

    void draw() {
        for (ClientView client : content.left()) {
            Box box = boxes.get(client.name());
            if (box != null) {
                card(drawing, content, client, box, highlight);
            }
        }
        if (content.left().isEmpty()) {
            placeholder(drawing, column, say("no producer yet"));
        }
        if (hidden > 0) {
            drawing.label(
                    column.x(),
                    column.bottom() - 8,
                    say("+ %s more clients", hidden),
                    TextStyle.SMALL,
                    Ink.MUTED,
                    Tint.of(Ink.STAGE));
        }
    }

    static void placeholder(DrawingBuilder drawing, Box column, String words) {
        Box box =
                new Box(
                        column.x(),
                        Math.round(column.centreY() - HEIGHT / 2),
                        column.width(),
                        HEIGHT);
        drawing.add(
                new Shape.Plate(box, RADIUS, null, Tint.of(Ink.CARD_BORDER), 1, Shape.Dash.DASHED));
        drawing.labelCentred(
                box.centreX(),
                box.centreY(),
                words,
                TextStyle.BODY,
                Tint.of(Ink.MUTED),
                Tint.of(Ink.STAGE));
    }

    static void card(
            DrawingBuilder drawing,
            StageContent content,
            ClientView client,
            Box box,
            Highlight highlight) {
        Subject subject = new Subject.OfClient(client.name());
        boolean selected = highlight.has(subject);
        Tint ground = Tint.mix(Ink.CARD, client.isHere() ? 1 : 0.45, Ink.STAGE);
        Tint edge = Tint.of(selected ? Ink.ACCENT : Ink.CARD_BORDER);
        drawing.add(
                new Shape.Plate(
                        box,
                        RADIUS,
                        ground,
                        edge,
                        selected ? 2 : 1,
                        client.isHere() || selected ? Shape.Dash.SOLID : Shape.Dash.DASHED));
        if (client.isHere()) {
            Ink spine = client.inApp() ? Ink.ACCENT : Ink.FAINT;
            drawing.add(new Shape.Spine(box, RADIUS, SPINE, Tint.of(spine)));
        }
        drawing.add(
                new DrawnElement(
                        "client-" + client.name(),
                        DrawnElement.Role.CLIENT,
                        client.name(),
                        client.isHere() ? "HERE" : "GONE",
                        Tooltips.of(client),
                        box,
                        subject));
        StaleBadge stale = StaleBadge.of(content.snapshot(), client.name(), content.nowMs());
        lines(drawing, client, stale, box, ground);
    }

    private static void lines(
            DrawingBuilder drawing,
            ClientView client,
            @Nullable StaleBadge stale,
            Box box,
            Tint ground) {
        double x = box.x() + PADDING;
        double room = box.right() - 10 - x;
        double y = box.y() + 20;
        String badge = client.inApp() ? "" : say("external");
        double badgeWidth = badge.isEmpty() ? 0 : drawing.badgeWidth(badge, TextStyle.SMALL) + 7;
        boolean withBadge = drawing.width(client.name(), TextStyle.NAME) + badgeWidth <= room;
        double staleWidth = stale == null ? 0 : stale.width(drawing);
        boolean staleBelow = drawing.width(client.name(), TextStyle.NAME) + staleWidth > room;
        String name =
                drawing.fit(client.name(), room - (withBadge ? badgeWidth : 0), TextStyle.NAME);
        Ink nameInk = client.isHere() ? Ink.TEXT : Ink.MUTED;
        double end = drawing.label(x, y, name, TextStyle.NAME, nameInk, ground);
        if (stale != null && !staleBelow) {
            stale.draw(drawing, end + 7, y, ground);
        }
        if (withBadge && !badge.isEmpty()) {
            drawing.badge(
                    end + 7,
                    y,
                    17,
                    badge,
                    TextStyle.SMALL,
                    Ink.MUTED,
                    ground,
                    Tint.of(Ink.CARD_BORDER),
                    Shape.Dash.SOLID);
        }
        List<String> words = second(client, withBadge);
        double secondRoom = room - (staleBelow ? staleWidth : 0);
        while (words.size() > 2 && drawing.width(join(words), TextStyle.BODY) > secondRoom) {
            words.remove(words.size() - (client.inApp() ? 1 : 2));
        }
        if (drawing.width(join(words), TextStyle.BODY) > secondRoom) {
            words.replaceAll(ClientCards::shortened);
        }
        // Leave out a setting rather than cut a word. The tip has all of them.
        while (words.size() > 1 && drawing.width(join(words), TextStyle.BODY) > secondRoom) {
            words.removeLast();
        }
        String second = drawing.fit(join(words), secondRoom, TextStyle.BODY);
        double secondEnd = drawing.label(x, y + 18, second, TextStyle.BODY, Ink.MUTED, ground);
        if (stale != null && staleBelow) {
            stale.draw(drawing, secondEnd + 7, y + 18, ground);
        }
        if (client.inApp() && client.produces() && box.height() >= TALL_HEIGHT) {
            results(drawing, client, x, y + 36, room, ground);
        }
    }

    /// Shortens `120 rec/s` to `120/s`.
    private static String shortened(String words) {
        return words.endsWith(RATE)
                ? words.substring(0, words.length() - RATE.length()) + "/s"
                : words;
    }

    private static String join(List<String> words) {
        return String.join(" · ", words);
    }

    /// The line below the name. For built-in clients the most important setting comes first; for
    /// external ones the first and the last part matter most.
    private static List<String> second(ClientView client, boolean saysExternal) {
        List<String> words = new ArrayList<>();
        if (!client.isHere()) {
            words.add(client.gone().isEmpty() ? say("disconnected") : say(client.gone()));
            return words;
        }
        if (client.inApp()) {
            client.settings().forEach((key, value) -> words.add(setting(key, value)));
            return words;
        }
        if (!saysExternal) {
            words.add(say("external"));
        }
        String does = does(client);
        if (!does.isEmpty()) {
            words.add(does);
        }
        int rate = client.links().stream().mapToInt(Link::requestsPerSecond).sum();
        words.add(say("%s req/s", rate));
        return words;
    }

    private static String does(ClientView client) {
        if (client.produces()) {
            return say(client.consumes() ? "writes, reads" : "writes");
        }
        if (client.consumes()) {
            return say("reads");
        }
        return say(client.administers() ? "admin" : "connected");
    }

    private static String setting(String key, String value) {
        if (value.isEmpty()) {
            return key;
        }
        if (key.equals("protocol") && value.equals("assigned")) {
            return say("no group");
        }
        return value.indexOf(' ') >= 0 ? value : key + "=" + value;
    }

    /// A producer's own results, failures in red when there are any.
    private static void results(
            DrawingBuilder drawing, ClientView client, double x, double y, double room, Tint on) {
        Produced produced = Objects.requireNonNullElse(client.produced(), Produced.NOTHING);
        String acknowledged =
                say(
                        client.asksForNoAnswer() ? "%s sent" : "%s acked",
                        NumberFormats.grouped(produced.acknowledged()));
        String rest =
                produced.failed() > 0
                        ? say("%s failed", NumberFormats.grouped(produced.failed()))
                        : say("%s pending", NumberFormats.grouped(produced.pending()));
        double end = drawing.label(x, y, acknowledged, TextStyle.SMALL, Ink.MUTED, on);
        String more = " · " + rest;
        if (end + drawing.width(more, TextStyle.SMALL) <= x + room) {
            Ink ink = produced.failed() > 0 ? Ink.DANGER_TEXT : Ink.MUTED;
            drawing.label(end, y, more, TextStyle.SMALL, ink, on);
        }
    }
}
