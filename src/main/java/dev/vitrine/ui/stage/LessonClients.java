package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.english;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;
import dev.vitrine.workload.ReceivedRecord;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/// Places and draws the clients of a lesson: producers at the left, consumers at the right in the
/// frames of their groups, and a dashed card for each client that the student should start.
final class LessonClients {
    /// The longest list of received records.
    private static final int RECEIVED_MAX = 8;

    private static final double GAP_MIN = 14;
    private static final double GAP_MAX = 48;
    private static final double GAP_IN_GROUP = 7;
    private static final double START_HEIGHT = 48;
    private static final double RADIUS = 11;

    private final DrawingBuilder drawing;
    private final StageContent content;
    private final StageOptions options;
    private final Highlight highlight;
    private final List<Subject> pointedOut;
    private final ReceivedRecords received;
    private final List<TurnControl> controls;
    private final Box groupsColumn;
    private final Map<String, Box> producers = new LinkedHashMap<>();
    private final Map<String, Box> consumers = new LinkedHashMap<>();
    private final Map<String, Box> frames = new LinkedHashMap<>();
    private final List<Runnable> painters = new ArrayList<>();

    /// How much the cards of consumers say, most first.
    private enum Form {
        FULL,
        /// The number of records stands beside the name.
        SHORT,
        /// Only the name and what stands beside it.
        LINE
    }

    /// What moves together: the consumers of a group, a single card, or a client to start.
    private record Unit(
            @Nullable GroupFrame frame, List<LessonCard> cards, @Nullable TurnControl start) {
        static Unit of(LessonCard card) {
            return new Unit(null, List.of(card), null);
        }

        boolean runs() {
            return start != null || cards.stream().anyMatch(LessonCard::isHere);
        }

        double height() {
            return height(LessonCard::height);
        }

        /// Without what comes and goes. It decides where the unit is, so that nothing moves for a
        /// new record or a control.
        double basicHeight() {
            return height(LessonCard::basicHeight);
        }

        private double height(ToDoubleFunction<LessonCard> ofCard) {
            return start != null
                    ? START_HEIGHT
                    : (frame == null ? 0 : frame.head() + GroupFrame.PADDING)
                            + cards.stream().mapToDouble(ofCard).sum()
                            + GAP_IN_GROUP * (cards.size() - 1);
        }
    }

    LessonClients(
            DrawingBuilder drawing,
            StageContent content,
            StageGeometry geometry,
            Highlight highlight,
            List<Subject> pointedOut,
            ReceivedRecords received) {
        this.drawing = drawing;
        this.content = content;
        this.options = content.options();
        this.highlight = highlight;
        this.pointedOut = pointedOut;
        this.received = received;
        this.controls = TurnControl.of(options, content.snapshot());
        this.groupsColumn = geometry.groups();
        Box left = geometry.clients();
        place(left, producerUnits(left), producers);
        place(groupsColumn, consumerUnits(), consumers);
    }

    void draw() {
        painters.forEach(Runnable::run);
    }

    ClientPlaces places() {
        Map<String, Box> members = new LinkedHashMap<>();
        for (GroupView group : content.groups()) {
            for (MemberView member : group.members()) {
                Box box = consumers.get(member.clientId());
                if (box != null) {
                    members.put(member.memberId(), box);
                }
            }
        }
        return new ClientPlaces(producers, consumers, members, frames, Map.of(), groupsColumn.x());
    }

    // ---- what there is -------------------------------------------------------------------------

    /// The most detailed form in which all producers fit.
    private List<Unit> producerUnits(Box column) {
        double width = LessonCard.inner(column.width());
        List<Unit> full = producerUnits(width, false);
        return full.size() == 1 || needed(full) <= column.height()
                ? full
                : producerUnits(width, true);
    }

    /// @param isShort whether the cards say only what became of the records
    private List<Unit> producerUnits(double width, boolean isShort) {
        List<Unit> units = new ArrayList<>();
        for (ClientView client : content.snapshot().clients()) {
            if (client.produces()) {
                units.add(
                        Unit.of(
                                new LessonCard(
                                        client.name(),
                                        client.isHere(),
                                        closed(client),
                                        ProducerSummary.of(
                                                drawing, client, options, width, isShort),
                                        buttons(client.name()))));
            }
        }
        units.addAll(toStart(true));
        return units;
    }

    /// The word for a client that has ended; none while it runs.
    private List<String> closed(ClientView client) {
        String word = client.exception().isEmpty() ? english("closed") : english("error");
        return client.isHere() ? List.of() : List.of(say(word));
    }

    private List<Unit> toStart(boolean produces) {
        return controls.stream()
                .filter(each -> each.produces() == produces && !isKnown(each.client()))
                .map(each -> new Unit(null, List.of(), each))
                .toList();
    }

    private boolean isKnown(String client) {
        return content.snapshot().client(client) != null;
    }

    private List<CardPart> buttons(String client) {
        List<CardPart> buttons = new ArrayList<>();
        for (TurnControl control : controls) {
            if (control.client().equals(client)) {
                buttons.add(new CardPart.Button(control));
            }
        }
        return buttons;
    }

    /// The most detailed form in which all consumers fit. What is left is for the records that they
    /// received.
    private List<Unit> consumerUnits() {
        for (Form form : Form.values()) {
            List<Unit> units = consumerUnits(form, 0);
            double spare = groupsColumn.height() - needed(units);
            if (spare >= 0 || form == Form.LINE) {
                int cards = units.stream().mapToInt(unit -> unit.cards().size()).sum();
                double each = spare / Math.max(1, cards) - ConsumerSummary.LIST_AIR;
                int lines = (int) (each / CardPart.Line.HEIGHT);
                return form == Form.FULL && lines > 0
                        ? consumerUnits(form, Math.min(lines, RECEIVED_MAX))
                        : units;
            }
        }
        throw new IllegalStateException("no form is left");
    }

    private static double needed(List<Unit> units) {
        return units.stream().mapToDouble(Unit::height).sum()
                + GAP_MIN * Math.max(0, units.size() - 1);
    }

    private List<Unit> consumerUnits(Form form, int lines) {
        Map<String, List<ClientView>> groups = new LinkedHashMap<>();
        List<Unit> units = new ArrayList<>();
        for (ClientView client : content.snapshot().clients()) {
            if (client.consumes() && !client.produces()) {
                String group = groupOf(client);
                if (options.explains(Term.CONSUMER_GROUP) && !group.isEmpty()) {
                    groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(client);
                } else {
                    double width = LessonCard.inner(groupsColumn.width());
                    units.add(new Unit(null, List.of(consumer(client, form, lines, width)), null));
                }
            }
        }
        double inFrame = LessonCard.inner(groupsColumn.width() - 2 * GroupFrame.PADDING);
        groups.forEach((name, clients) ->
                units.add(
                        new Unit(
                                new GroupFrame(name, content.snapshot().group(name), options),
                                clients.stream()
                                        .map(client -> consumer(client, form, lines, inFrame))
                                        .toList(),
                                null)));
        units.addAll(toStart(false));
        return units;
    }

    /// The group that a consumer was started in, or for an external one the group that it joined.
    private String groupOf(ClientView client) {
        if (!client.group().isEmpty()) {
            return client.group();
        }
        return content.groups().stream()
                .filter(group ->
                        group.members().stream()
                                .anyMatch(each -> each.clientId().equals(client.name())))
                .map(GroupView::name)
                .findFirst()
                .orElse("");
    }

    private LessonCard consumer(ClientView client, Form form, int lines, double width) {
        ConsumerSummary summary =
                new ConsumerSummary(content, client, content.snapshot().group(groupOf(client)));
        List<CardPart> parts = new ArrayList<>();
        if (form == Form.FULL) {
            parts.addAll(summary.read(drawing, width));
        }
        if (form != Form.LINE) {
            parts.addAll(summary.share(drawing, width));
        }
        List<CardPart> extras = new ArrayList<>();
        if (lines > 0) {
            extras.addAll(summary.received(records(client, lines)));
        }
        extras.addAll(buttons(client.name()));
        List<String> asides =
                client.isHere() && form != Form.FULL ? summary.hasRead() : closed(client);
        return new LessonCard(client.name(), client.isHere(), asides, parts, extras);
    }

    private List<ReceivedRecord> records(ClientView client, int lines) {
        Consumed consumed = client.consumed();
        return consumed == null
                ? List.of()
                : received.newest(client.name(), consumed.consumed(), lines);
    }

    // ---- where it is ---------------------------------------------------------------------------

    private void place(Box column, List<Unit> units, Map<String, Box> boxes) {
        List<Unit> shown = new ArrayList<>(units);
        while (shown.size() > 1 && needed(shown) > column.height()) {
            shown.remove(lastToLeaveOut(shown));
        }
        double[] tops = tops(column, shown);
        for (int i = 0; i < tops.length; i++) {
            Unit unit = shown.get(i);
            Box area = new Box(column.x(), tops[i], column.width(), unit.height());
            place(unit, area, boxes);
        }
        if (shown.size() < units.size()) {
            String more = NumberFormats.grouped(units.size() - shown.size());
            painters.add(() ->
                    drawing.label(
                            column.x(),
                            column.bottom() + 8,
                            "+ " + say("%s more", more),
                            TextStyle.SMALL,
                            Ink.MUTED,
                            Tint.of(Ink.STAGE)));
        }
    }

    /// The last one that the lesson does not ask about, and that the student need not start.
    /// Clients that have ended go first, and those that use what the lesson asks about go last.
    private Unit lastToLeaveOut(List<Unit> units) {
        List<Unit> order = new ArrayList<>(units.reversed());
        order.sort(Comparator.comparing(Unit::runs).thenComparing(this::usesWhatIsAskedAbout));
        for (Unit unit : order) {
            GroupFrame frame = unit.frame();
            boolean isAsked =
                    unit.start() != null
                            || (frame != null && isAskedAbout(new Subject.OfGroup(frame.name())))
                            || unit.cards().stream()
                                    .map(LessonCard::client)
                                    .anyMatch(client ->
                                            isLit(client)
                                                    || isAskedAbout(new Subject.OfClient(client)));
            if (!isAsked) {
                return unit;
            }
        }
        return units.getLast();
    }

    private boolean usesWhatIsAskedAbout(Unit unit) {
        return unit.cards().stream()
                .map(card -> content.snapshot().client(card.client()))
                .filter(Objects::nonNull)
                .flatMap(client -> client.topics().stream())
                .anyMatch(topic -> pointedOut.stream().anyMatch(thing -> isOf(topic, thing)));
    }

    private static boolean isOf(String topic, Subject thing) {
        return thing.equals(new Subject.OfTopic(topic))
                || (thing instanceof Subject.OfPartition partition
                        && partition.topic().equals(topic));
    }

    private boolean isAskedAbout(Subject thing) {
        return highlight.has(thing) || pointedOut.contains(thing);
    }

    /// Spreads the units over the column by their basic heights. A unit that has grown pushes the
    /// ones below down, and up again where the column ends.
    private static double[] tops(Box column, List<Unit> units) {
        double basic = units.stream().mapToDouble(Unit::basicHeight).sum();
        double gap =
                StageGeometry.clamp(
                        (column.height() - basic) / (units.size() + 1), GAP_MIN, GAP_MAX);
        double next =
                column.y() + Math.max(0, (column.height() - basic - gap * (units.size() - 1)) / 2);
        double[] tops = new double[units.size()];
        double free = column.y();
        for (int i = 0; i < tops.length; i++) {
            tops[i] = Math.round(Math.max(next, free));
            next += units.get(i).basicHeight() + gap;
            free = tops[i] + units.get(i).height() + GAP_MIN;
        }
        double end = column.bottom();
        for (int i = tops.length - 1; i >= 0; i--) {
            tops[i] = Math.floor(Math.min(tops[i], end - units.get(i).height()));
            end = tops[i] - GAP_MIN;
        }
        return tops;
    }

    private void place(Unit unit, Box area, Map<String, Box> boxes) {
        TurnControl start = unit.start();
        if (start != null) {
            painters.add(() -> start(start, area));
            return;
        }
        GroupFrame frame = unit.frame();
        double inset = frame == null ? 0 : GroupFrame.PADDING;
        if (frame != null) {
            frames.put(frame.name(), area);
            boolean selected = highlight.has(new Subject.OfGroup(frame.name()));
            painters.add(() -> frame.draw(drawing, area, selected));
        }
        double y = area.y() + (frame == null ? 0 : frame.head());
        for (LessonCard card : unit.cards()) {
            Box box = new Box(area.x() + inset, y, area.width() - 2 * inset, card.height());
            boxes.put(card.client(), box);
            painters.add(() -> card.draw(drawing, box, options, isLit(card.client())));
            y += card.height() + GAP_IN_GROUP;
        }
    }

    private boolean isLit(String client) {
        return highlight.has(new Subject.OfClient(client))
                || content.groups().stream()
                        .anyMatch(group ->
                                group.members().stream()
                                        .anyMatch(member ->
                                                member.clientId().equals(client)
                                                        && MemberCard.isLit(
                                                                group, member, highlight)));
    }

    /// The place of a client that the student should start. All of it is the button.
    private void start(TurnControl control, Box box) {
        Tint ground = Tint.mix(Ink.ACCENT, 0.08, Ink.STAGE);
        drawing.add(
                new Shape.Plate(box, RADIUS, ground, Tint.of(Ink.ACCENT), 1.5, Shape.Dash.DASHED));
        drawing.labelCentred(
                box.centreX(),
                box.centreY(),
                drawing.fit(control.words(), box.width() - 12, TextStyle.NAME),
                TextStyle.NAME,
                Tint.of(Ink.TEXT),
                ground);
        control.place(drawing, box);
    }
}
