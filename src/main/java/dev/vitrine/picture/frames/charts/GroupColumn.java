package dev.vitrine.picture.frames.charts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.GroupHistory.MemberPast;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.clients.ClientCard;
import dev.vitrine.picture.frames.clients.ClientOutline;
import dev.vitrine.picture.frames.clients.ClientState;
import dev.vitrine.picture.frames.parts.CardBadge;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.Membership;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.marks.LinesAroundLog;
import dev.vitrine.support.text.Texts;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Draws one group of [GroupsSideBySide]: its name and generation, its members, which member read
/// which partition during the last membership change, and the effect on the members.
///
/// @param group null until a coordinator knows the group
/// @param outlines of the members that the step will start
record GroupColumn(
        DrawingBuilder drawing,
        Palette palette,
        StageScene scene,
        RecordContents contents,
        String name,
        @Nullable GroupView group,
        List<ClientOutline> outlines) {
    static final double PADDING = 10;
    private static final double TITLE = 32;
    private static final double MEMBERS = 44;
    private static final double HEADLINE = 30;
    private static final double LINE = 19;
    private static final double GAP = 6;
    private static final double RADIUS = 14;

    /// From the top to the first lane, and from the last one to the bottom.
    static final double ABOVE = TITLE + MEMBERS + HEADLINE + HandoverLanes.CAPTION;

    static final double BELOW = 2 * LINE + PADDING;

    /// Further members have no card.
    private static final int MEMBERS_MAX = 6;

    /// The first phase in which a group can wait.
    private static final int WAIT = 2;

    /// @param indent the width to leave free at the left of the lanes
    void draw(Box box, List<TopicPartition> ids, double indent) {
        try (var _ = drawing.as(ShapeKey.ofGroup(name))) {
            drawColumn(box, ids, indent);
        }
    }

    private void drawColumn(Box box, List<TopicPartition> ids, double indent) {
        Colour colour = group == null ? Colour.MUTED : ClientColours.of(group).text();
        boolean rebalances = group != null && group.state().isRebalancing();
        Paint edge = Paint.of(rebalances ? Colour.WARNING : colour);
        Shape.Dash dash = group == null ? Shape.Dash.DASHED : Shape.Dash.SOLID;
        drawing.add(new Shape.Plate(box, RADIUS, Paint.of(Colour.CARD), edge, 1.5, dash));
        Box line = new Box(box.x() + PADDING, box.y(), box.width() - 2 * PADDING, TITLE);
        String title =
                drawing.fit(say("group %s", scene.nameOf(name)), line.width(), TextStyle.HEADING);
        double end =
                drawing.label(
                        line.x(),
                        line.centreY(),
                        title,
                        TextStyle.HEADING,
                        colour,
                        Paint.of(Colour.CARD));
        LastChange change = group == null ? null : LastChange.of(group, scene.nowMs());
        boolean showsChange = change != null && change.member() != null && !hasNewcomer();
        drawing.add(element(box, change).with(SignMeaning.ofThing(colour, List.of(subject()))));
        members(new Box(line.x(), line.bottom(), line.width(), MEMBERS));
        if (group == null || change == null) {
            return;
        }
        generation(new Box(end + GAP, line.y(), line.right() - end - GAP, TITLE), group, colour);
        Handover handover = showsChange ? Handover.of(change, scene.nowMs()) : Handover.now(group);
        double top = box.y() + ABOVE - HandoverLanes.CAPTION;
        Box area =
                new Box(line.x() + indent, top, line.width() - indent, box.bottom() - BELOW - top);
        HandoverLanes lanes =
                new HandoverLanes(drawing, palette, scene, contents, change, handover, ids);
        if (!ids.isEmpty()) {
            lanes.draw(area);
        }
        Box headline = new Box(line.x(), top - HEADLINE + GAP, line.width(), HEADLINE - GAP);
        Box first = new Box(line.x(), area.bottom() + 2, line.width(), LINE);
        Box second = new Box(line.x(), first.bottom(), line.width(), LINE);
        if (!showsChange) {
            write(headline, Sign.PROTOCOL, colour, TextStyle.TITLE, protocol(group));
            return;
        }
        Colour verdict =
                change.stopped() == change.partitions() ? Colour.WARNING_TEXT : Colour.GOOD_TEXT;
        write(
                headline,
                Sign.STOPPED,
                verdict,
                TextStyle.HEADING,
                List.of(
                        stopped(change),
                        say("%s of %s stopped", change.stopped(), change.partitions())));
        if (handover.isWait(WAIT)) {
            writeStateDuringWait(first, change, handover, lanes.busy(WAIT));
            newcomer(second, change, handover);
        } else {
            gaveUp(first, change, handover);
            write(second, Sign.PROTOCOL, colour, TextStyle.NAME, plan(change, handover));
        }
    }

    private Subject subject() {
        return new Subject.OfGroup(name);
    }

    private DrawnElement element(Box box, @Nullable LastChange change) {
        boolean isAll = change != null && change.stopped() == change.partitions();
        return new DrawnElement(
                "group-" + name,
                DrawnElement.Role.GROUP,
                name,
                isAll ? "ALL" : "SOME",
                change == null ? name : summary(change),
                box,
                subject());
    }

    /// A one-line summary of the change, for tooltips and screen readers.
    static String summary(LastChange change) {
        long tenths = Math.round(change.longestGapMs() / 100.0);
        String gap =
                say(
                        "longest gap: %s s",
                        NumberFormats.grouped(tenths / 10) + Texts.decimalPoint() + tenths % 10);
        return change.group().name() + ": " + stopped(change) + ", " + gap;
    }

    private static String stopped(LastChange change) {
        return say("%s of %s partitions stopped", change.stopped(), change.partitions());
    }

    private List<StageClient> clients() {
        return StageClient.right(scene).stream()
                .filter(client -> client.groupName().equals(name))
                .toList();
    }

    /// Whether a consumer is about to join. The column then hides the previous change.
    private boolean hasNewcomer() {
        return !outlines.isEmpty() || clients().stream().anyMatch(GroupColumn::waitsToJoin);
    }

    private static boolean waitsToJoin(StageClient client) {
        return client.isHere() && client.member() == null && !new Membership(client).hasLeft();
    }

    private void members(Box line) {
        List<StageClient> clients = clients().stream().limit(MEMBERS_MAX).toList();
        int places = Math.max(2, clients.size() + outlines.size());
        double pitch = Math.floor((line.width() + GAP) / places);
        double x = line.x();
        for (StageClient client : clients) {
            member(new Box(x, line.y(), pitch - GAP, line.height()), client);
            x += pitch;
        }
        for (ClientOutline outline : outlines) {
            Box box = new Box(x, line.y(), pitch - GAP, line.height());
            outline.draw(drawing, box, Highlight.of(scene.snapshot(), null), new ClientPlaces());
            x += pitch;
        }
    }

    private void member(Box box, StageClient client) {
        Colour colour = ClientColours.colour(client);
        Paint ground = Paint.of(Colour.CARD);
        Shape.Dash dash = client.member() == null ? Shape.Dash.DASHED : Shape.Dash.SOLID;
        drawing.add(new Shape.Plate(box, ClientCard.RADIUS, null, Paint.of(Colour.FAINT), 1, dash));
        Subject subject = new Subject.OfClient(client.name());
        String shown = scene.nameOf(client.name());
        drawing.sign(
                "client-" + client.name(),
                shown,
                box,
                SignMeaning.ofThing(colour, List.of(subject)));
        CardBadge pill = pill(client, subject);
        boolean hasPill = pill != null && pill.width(drawing) <= box.width();
        double y = hasPill ? box.y() + box.height() / 4 + 1 : box.centreY();
        drawing.labelCentred(
                box.centreX(),
                y,
                drawing.fit(shown, box.width() - GAP, TextStyle.TITLE),
                TextStyle.TITLE,
                Paint.of(Colour.TEXT),
                ground);
        if (pill != null && hasPill) {
            double height = DrawingBuilder.PILL_HEIGHT;
            pill.draw(
                    drawing,
                    box.centreX() - pill.width(drawing) / 2,
                    box.bottom() - height / 2 - 3,
                    height,
                    ground);
        }
    }

    private @Nullable CardBadge pill(StageClient client, Subject subject) {
        if (waitsToJoin(client)) {
            SignMeaning meaning = SignMeaning.of(Sign.STATE, Colour.WARNING_TEXT, subject);
            return CardBadge.pill(
                    "state-client-" + client.name(), say("not in yet"), true, meaning);
        }
        for (Reference pin : scene.pins()) {
            if (pin.subjects().equals(List.of(subject))) {
                // Show the pin as a badge, because the chart has no free space near the card.
                return CardBadge.pill(
                        "word-client-" + client.name(),
                        pin.phrase(),
                        true,
                        SignMeaning.ofWords(Colour.ACCENT, subject));
            }
        }
        ClientState state = ClientState.of(client, scene, contents);
        return state == null || state == ClientState.WORKING
                ? null
                : CardBadge.of(state.note(client.name()));
    }

    private void generation(Box room, GroupView known, Colour colour) {
        String text = say("generation %s", NumberFormats.grouped(known.generation()));
        double width = drawing.pillWidth(text);
        String protocol = say("consumer protocol");
        if (known.protocol() == GroupProtocol.CONSUMER
                && drawing.width(protocol, TextStyle.BODY) + GAP + width <= room.width()) {
            drawing.label(
                    room.x(),
                    room.centreY(),
                    protocol,
                    TextStyle.BODY,
                    colour,
                    Paint.of(Colour.CARD));
        }
        if (scene.allows(Sign.GENERATION) && width <= room.width()) {
            Box pill = drawing.pill(room.right() - width / 2, room.centreY(), text, colour, false);
            drawing.sign(
                    "generation-" + name,
                    text,
                    pill,
                    SignMeaning.of(Sign.GENERATION, colour, subject()));
        }
    }

    private static List<String> protocol(GroupView known) {
        return List.of(
                known.protocol() == GroupProtocol.CLASSIC
                        ? say("a member makes the plan")
                        : say("the broker makes the plan"));
    }

    /// The texts, longest first, that say who computes the assignment and whether a remaining
    /// member had to rejoin.
    private List<String> plan(LastChange change, Handover handover) {
        String planner = protocol(change.group()).getFirst();
        List<String> staying = staying(change, handover);
        if (staying.isEmpty()) {
            return List.of(planner);
        }
        String who = scene.nameOf(change.clientOf(staying.getFirst()));
        if (change.group().protocol() != GroupProtocol.CLASSIC) {
            return List.of(
                    say("the broker plans: %s did not have to join again", who),
                    say("%s did not have to join again", who),
                    planner);
        }
        long times = change.rebalances();
        String count = say("%s {rebalance|rebalances}", times);
        if (times == 0) {
            return List.of(planner);
        }
        return List.of(
                say("a member plans, %s joined again: %s", who, count),
                planner + ": " + count,
                count);
    }

    /// The ids of the members that read before the change and are still in the group, in the order
    /// of their partitions.
    private static List<String> staying(LastChange change, Handover handover) {
        return handover.readers().values().stream()
                .map(List::getFirst)
                .distinct()
                .filter(id ->
                        change.group().members().stream()
                                .anyMatch(each -> each.memberId().equals(id)))
                .toList();
    }

    private void gaveUp(Box line, LastChange change, Handover handover) {
        for (String member : staying(change, handover)) {
            List<TopicPartition> given = handover.givenUp(member);
            List<TopicPartition> has = handover.of(member, handover.phases() - 1);
            long back = given.stream().filter(has::contains).count();
            if (!given.isEmpty()) {
                String who = scene.nameOf(change.clientOf(member));
                String words =
                        back > 0
                                ? say("%s gave up %s, and got %s back", who, given.size(), back)
                                : say(
                                        "%s gave up %s, and kept %s",
                                        who,
                                        given.size(),
                                        handover.of(member, 0).size() - given.size());
                write(
                        line,
                        Sign.GAVE_UP,
                        Colour.TEXT,
                        TextStyle.NAME,
                        List.of(words, say("%s gave up %s", who, given.size())));
                return;
            }
        }
    }

    /// Writes whether a remaining member other than `busy` could read while the group waited.
    private void writeStateDuringWait(Box line, LastChange change, Handover handover, String busy) {
        staying(change, handover).stream()
                .filter(member -> !member.equals(busy))
                .findFirst()
                .ifPresent(member -> {
                    String who = scene.nameOf(change.clientOf(member));
                    boolean reads = !handover.of(member, WAIT).isEmpty();
                    String words =
                            reads ? say("%s read on", who) : say("%s had to stop and wait", who);
                    write(
                            line,
                            Sign.GAVE_UP,
                            reads ? Colour.GOOD_TEXT : Colour.WARNING_TEXT,
                            TextStyle.TITLE,
                            List.of(words));
                });
    }

    private void newcomer(Box line, LastChange change, Handover handover) {
        MemberPast member = change.member();
        boolean isWanted = scene.details().ofNewMember(subject());
        if (member != null && change.joined() && isWanted) {
            boolean reads = !handover.of(member.memberId(), WAIT).isEmpty();
            String words =
                    reads
                            ? say("%s (new) began at once", scene.nameOf(change.clientName()))
                            : say("%s (new) had to wait", scene.nameOf(change.clientName()));
            write(
                    line,
                    Sign.NEW_MEMBER,
                    reads ? Colour.GOOD_TEXT : Colour.WARNING_TEXT,
                    TextStyle.TITLE,
                    List.of(words));
        }
    }

    /// Writes the first text that fits, or else the last text truncated.
    private void write(Box line, Sign sign, Colour colour, TextStyle style, List<String> texts) {
        String text =
                texts.stream()
                        .filter(each -> drawing.width(each, style) <= line.width())
                        .findFirst()
                        .orElseGet(() -> drawing.fit(texts.getLast(), line.width(), style));
        double end =
                drawing.label(line.x(), line.centreY(), text, style, colour, Paint.of(Colour.CARD));
        drawing.sign(
                sign.word() + "-" + name,
                text,
                LinesAroundLog.in(line, line.x(), end - line.x()),
                SignMeaning.of(sign, colour, subject()));
    }
}
