package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.Placer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Lays out and draws the clients: producers at the left of the brokers, and consumers at the right
/// in the frames of their groups. A column that is too low first shows less [ClientDetail], and
/// then leaves clients out.
public final class ClientColumns {
    private static final double GAP_MIN = ColumnPlaces.GAP_MIN;

    /// The minimum width of cards that stand side by side on a narrow stage. The next constant is
    /// the maximum width of a single card.
    private static final double BAND_CARD_MIN = 140;

    private static final double BAND_CARD_MAX = 300;

    /// How far the last card may reach below its column. The line below the columns is empty in a
    /// lesson.
    private static final double OVERHANG = 20;

    /// The space that the columns keep free above the note on requests, while the internals are
    /// shown.
    private static final double NOTE_SPACING = 8;

    private final DrawingBuilder drawing;
    private final StageScene scene;

    private final Highlight highlight;
    private final List<Subject> pointedOut;
    private final ClientSummary summary;
    private final ClientPlaces places = new ClientPlaces();

    /// The reasons to keep an item in a column that is too low, the weakest first.
    private enum Rank {
        NOT_STARTED,
        ENDED,
        ENDED_AND_USES_THE_SUBJECT,
        RUNS,
        RUNS_AND_USES_THE_SUBJECT,
        /// The item is selected or pointed at, or the student is to start it.
        IS_THE_SUBJECT
    }

    public ClientColumns(
            DrawingBuilder drawing,
            StageScene scene,
            Highlight highlight,
            List<Subject> pointedOut,
            ReceivedRecords received,
            RecordContents contents) {
        this.drawing = drawing;
        this.scene = scene;
        this.highlight = highlight;
        this.pointedOut = pointedOut;
        this.summary = new ClientSummary(drawing, scene, received, contents, scene.turnControls());
    }

    /// @return the bounds of the cards
    public ClientPlaces draw(Box producers, Box consumers) {
        drawProducers(producers, scene.has(Feature.ALL_CLIENTS), List.of());
        if (scene.isNarrow()) {
            drawBand(consumers, false);
        } else {
            Box right = column(consumers);
            draw(right, consumers(right), false, scene.has(Feature.ALL_CLIENTS));
        }
        return places;
    }

    /// The height of the producers or the consumers on a narrow stage.
    public double bandHeight(double width, boolean produces) {
        return band(new Box(0, 0, width, 0), produces).values().stream()
                .mapToDouble(Box::bottom)
                .max()
                .orElse(0);
    }

    private void drawBand(Box band, boolean produces) {
        band(band, produces).forEach((item, box) -> item.draw(drawing, box, highlight, places));
    }

    /// Lays out the items of a narrow stage side by side, in as many lines as they need.
    private Map<ColumnItem, Box> band(Box band, boolean produces) {
        List<StageClient> clients = produces ? StageClient.left(scene) : StageClient.right(scene);
        DoubleFunction<List<ColumnItem>> items =
                width ->
                        produces
                                ? producers(
                                        clients,
                                        scene.has(Feature.COMPACT_CLIENTS)
                                                ? ClientDetail.SHORT
                                                : ClientDetail.FULL,
                                        0,
                                        width)
                                : consumers(clients, ClientDetail.SHORT, width);
        int perLine =
                Math.clamp(
                        stacks(items.apply(band.width())).size(),
                        1,
                        Math.max(1, (int) (band.width() / BAND_CARD_MIN)));
        double width =
                Math.min(
                        BAND_CARD_MAX * Math.max(1, produces ? 1 : clients.size()),
                        Math.floor((band.width() + GAP_MIN) / perLine - GAP_MIN));
        double left = Math.round(band.centreX() - (perLine * (width + GAP_MIN) - GAP_MIN) / 2);
        Map<ColumnItem, Box> boxes = new LinkedHashMap<>();
        double top = band.y();
        for (List<List<ColumnItem>> line :
                stacks(items.apply(width)).stream()
                        .gather(Gatherers.windowFixed(perLine))
                        .toList()) {
            for (int i = 0; i < line.size(); i++) {
                double y = top;
                for (ColumnItem item : line.get(i)) {
                    boxes.put(item, new Box(left + i * (width + GAP_MIN), y, width, item.height()));
                    y += item.height() + GAP_MIN;
                }
            }
            top += line.stream().mapToDouble(ClientColumns::needed).max().orElse(0) + GAP_MIN;
        }
        return boxes;
    }

    /// Groups the items into vertical stacks, so that a database stays below its client.
    private static List<List<ColumnItem>> stacks(List<ColumnItem> items) {
        List<List<ColumnItem>> stacks = new ArrayList<>();
        for (ColumnItem item : items) {
            if (!(item instanceof DatabaseBox)) {
                stacks.add(new ArrayList<>());
            }
            stacks.getLast().add(item);
        }
        return stacks;
    }

    /// Hands the rules' notes for each client with a card to the placer. Reserves the cards, so
    /// that the notes stand outside them.
    public void addNotes(Placer placer, Function<ClientView, List<Note>> rules) {
        eachCard((client, view, card) -> {
            placer.taken().reserve(card.inset(ClientPlaces.EDGE + 1));
            rules.apply(view).forEach(note -> placer.add(note, around(client, card)));
            new TableNote(
                            new NoteOnCard(drawing, scene, view, card.width()),
                            client,
                            summary.contents())
                    .wrongKeys(summary.received())
                    .forEach(note -> placer.add(note, around(client, card)));
        });
    }

    /// For notes that are known only after the wires are drawn.
    public void addMoreNotes(Placer placer, Function<ClientView, List<Note>> rules) {
        eachCard((client, view, card) ->
                rules.apply(view).forEach(note -> placer.add(note, around(client, card))));
    }

    private List<Place> around(StageClient client, Box card) {
        return ClientPlaces.around(
                card, client.kind() != StageClient.Kind.CONSUMER && !scene.isNarrow());
    }

    private interface CardVisitor {
        void visit(StageClient client, ClientView view, Box card);
    }

    private void eachCard(CardVisitor visitor) {
        for (StageClient client :
                Stream.concat(StageClient.left(scene).stream(), StageClient.right(scene).stream())
                        .toList()) {
            ClientView view = client.view();
            Box card =
                    client.kind() == StageClient.Kind.CONSUMER
                            ? places.reader(client.name())
                            : places.left(client.name());
            if (view != null && card != null) {
                visitor.visit(client, view, card);
            }
        }
    }

    /// @param isBrief whether the cards have only the notes that a text refers to, and stay in
    ///   their column
    /// @param visitors the clients to skip, because [#drawVisitors] draws them
    public ClientPlaces drawProducers(Box whole, boolean isBrief, List<StageClient> visitors) {
        Box left = column(whole);
        if (scene.isNarrow()) {
            drawBand(whole, true);
        } else {
            draw(left, producers(left, isBrief, visitors), true, isBrief);
        }
        return places;
    }

    /// Draws cards into the space below the producers, from the bottom up. A selected client comes
    /// first, and then the newest.
    ///
    /// @return the clients that do not fit
    public List<StageClient> drawVisitors(Box whole, List<StageClient> visitors) {
        double top =
                scene.left().stream()
                                .flatMap(each -> Stream.ofNullable(places.left(each.name())))
                                .mapToDouble(Box::bottom)
                                .max()
                                .orElse(whole.centreY())
                        + GAP_MIN;
        double bottom = column(whole).bottom();
        List<StageClient> hidden = new ArrayList<>();
        for (StageClient client :
                visitors.reversed().stream()
                        .sorted(Comparator.comparing(each -> !each.isLit(highlight)))
                        .toList()) {
            ClientCard card = summary.card(client, ClientDetail.SHORT, 0, whole.width());
            if (bottom - card.height() < top) {
                hidden.add(client);
                continue;
            }
            // Nothing travels to a consumer on this side of the stage.
            card.draw(
                    drawing,
                    new Box(whole.x(), bottom - card.height(), whole.width(), card.height()),
                    highlight,
                    client.kind() == StageClient.Kind.CONSUMER ? new ClientPlaces() : places);
            bottom -= card.height() + GAP_MIN;
        }
        return hidden;
    }

    private Box column(Box whole) {
        double height = whole.height() - (scene.has(Feature.COMPACT_CLIENTS) ? NOTE_SPACING : 0);
        return new Box(whole.x(), whole.y(), whole.width(), height);
    }

    /// The producers' items at the highest detail that fits. Notes are dropped first, then details.
    /// Results are dropped only to fit the cards that the step is about.
    private List<ColumnItem> producers(Box column, boolean isBrief, List<StageClient> visitors) {
        List<StageClient> clients =
                StageClient.left(scene).stream().filter(each -> !visitors.contains(each)).toList();
        double width = column.width();
        for (int notes = isBrief ? 0 : 1; notes >= 0; notes--) {
            List<ColumnItem> full = producers(clients, ClientDetail.FULL, notes, width);
            if (needed(full) <= column.height() || (full.size() == 1 && notes == 0)) {
                return full;
            }
        }
        List<ColumnItem> items = producers(clients, ClientDetail.SHORT, 0, width);
        List<ColumnItem> subjects =
                items.stream().filter(item -> rank(item) == Rank.IS_THE_SUBJECT).toList();
        return needed(subjects) <= column.height() || scene.has(Feature.COMPACT_CLIENTS)
                ? items
                : producers(clients, ClientDetail.LOW, 0, width);
    }

    private List<ColumnItem> producers(
            List<StageClient> clients, ClientDetail detail, int notes, double width) {
        List<ColumnItem> items = new ArrayList<>();
        for (StageClient client : clients) {
            items.add(summary.card(client, detail, notes, width));
            DatabaseBox.of(drawing, scene, client, width).ifPresent(items::add);
        }
        addOutlines(items, true);
        items.addAll(LagChart.all(scene));
        return items;
    }

    /// The consumers' items at the highest detail that fits. Empty groups are left out before
    /// running ones lose details.
    private List<ColumnItem> consumers(Box column) {
        List<StageClient> clients = StageClient.right(scene);
        List<ClientDetail> details = ClientDetail.allowedBy(scene);
        boolean omitsEnded =
                scene.has(Feature.COMPACT_CLIENTS)
                        && clients.stream().anyMatch(StageClient::isHere);
        long needingRoom = clients.stream().filter(each -> !omitsEnded || each.isHere()).count();
        for (ClientDetail detail : details.subList(0, details.size() - 1)) {
            if (needingRoom * ClientCard.heightMin(detail) > column.height()) {
                continue;
            }
            List<ColumnItem> items = consumers(clients, detail, column.width());
            if (needed(items) <= column.height()) {
                return items;
            }
            if (omitsEnded
                    && needed(items.stream().filter(item -> !isEmptyGroup(item)).toList())
                            <= column.height()) {
                return items;
            }
        }
        return consumers(clients, details.getLast(), column.width());
    }

    private static boolean isEmptyGroup(ColumnItem item) {
        return item instanceof GroupFrame frame && !runs(frame);
    }

    /// Whether a group has a running client or a member. A killed member counts until its session
    /// ends.
    private static boolean runs(GroupFrame frame) {
        return frame.clients().stream().anyMatch(each -> each.isHere() || each.member() != null);
    }

    private List<ColumnItem> consumers(
            List<StageClient> clients, ClientDetail detail, double width) {
        List<ColumnItem> items = new ArrayList<>();
        Map<String, List<StageClient>> groups = new LinkedHashMap<>();
        if (scene.has(Feature.ALL_CLIENTS)) {
            GroupView.runningFirst(scene.groups())
                    .forEach(group -> groups.put(group.name(), new ArrayList<>()));
        }
        for (StageClient client : clients) {
            if (isInFrame(client, detail)) {
                groups.computeIfAbsent(client.groupName(), _ -> new ArrayList<>()).add(client);
            } else {
                items.add(summary.card(client, detail.alone(), 0, width));
                DatabaseBox.of(drawing, scene, client, width).ifPresent(items::add);
            }
        }
        groups.forEach((name, own) -> {
            items.add(frame(name, own, detail, width));
            own.forEach(
                    client -> DatabaseBox.of(drawing, scene, client, width).ifPresent(items::add));
        });
        addOutlines(items, false);
        items.addAll(ReplicaList.all(drawing, scene, width));
        return items;
    }

    /// Whether a client is drawn in its group's frame. While the internals are shown, a frame needs
    /// a group that a coordinator knows, and a frame that only counts takes only members.
    private boolean isInFrame(StageClient client, ClientDetail detail) {
        if (scene.has(Feature.ALL_CLIENTS)) {
            return detail.countsMembers() ? client.member() != null : client.group() != null;
        }
        return scene.has(Feature.GROUP_FRAMES) && !client.groupName().isEmpty();
    }

    private GroupFrame frame(
            String name, List<StageClient> clients, ClientDetail detail, double width) {
        GroupView group = scene.snapshot().group(name);
        Colour colour =
                group == null
                        ? ClientColours.colour(clients.getFirst())
                        : ClientColours.of(group).text();
        GroupHead head = new GroupHead(name, group, colour, scene);
        List<ClientCard> cards = new ArrayList<>();
        int perLine =
                scene.isNarrow()
                        ? Math.clamp((int) (width / BAND_CARD_MIN), 1, Math.max(1, clients.size()))
                        : 1;
        if (!detail.countsMembers()) {
            double cardWidth = GroupFrame.cardWidth(width, perLine);
            clients.forEach(client -> cards.add(summary.card(client, detail, 0, cardWidth)));
        }
        List<CardPart> lines = head.lines(drawing, detail, GroupFrame.inner(width));
        return new GroupFrame(
                head,
                lines,
                head.foot(drawing, GroupFrame.inner(width)),
                clients,
                cards.stream().filter(card -> !card.isOut()).toList(),
                cards.stream().filter(ClientCard::isOut).toList(),
                perLine);
    }

    /// Adds the outlines of the clients that the step will start, or a placeholder for an empty
    /// column.
    private void addOutlines(List<ColumnItem> items, boolean produces) {
        items.addAll(ClientOutline.of(scene, summary.controls(), produces));
        if (items.isEmpty() && scene.has(Feature.ALL_CLIENTS)) {
            items.add(ColumnItem.Empty.of(scene, produces));
        }
    }

    private static double needed(List<ColumnItem> items) {
        return items.stream().mapToDouble(ColumnItem::height).sum()
                + GAP_MIN * Math.max(0, items.size() - 1);
    }

    private void draw(Box column, List<ColumnItem> items, boolean produces, boolean isBrief) {
        List<ColumnItem> shown = fitting(items, column.height());
        ColumnPlaces kept =
                new ColumnPlaces(
                        column,
                        isBrief || shown.size() < items.size() ? 0 : OVERHANG,
                        ReservedHeights.of(scene, shown, produces, column.height()));
        List<ColumnItem> fitted = new ArrayList<>();
        for (ColumnItem item : shown) {
            int index = fitted.size();
            fitted.add(
                    item.withCards((part, card) ->
                            fitted(
                                    card,
                                    card.height()
                                            - kept.excess(
                                                    shown,
                                                    new ColumnPlaces.PartIndex(index, part)))));
        }
        List<List<ColumnPlaces.Place>> all = kept.of(fitted);
        for (int i = 0; i < all.size(); i++) {
            List<ColumnPlaces.Place> own = all.get(i);
            fitted.get(i)
                    .withCards((part, card) -> withRecords(card, own.get(part).spare()))
                    .draw(
                            drawing,
                            column,
                            own.stream().map(ColumnPlaces.Place::top).toList(),
                            highlight,
                            places);
        }
        if (shown.size() < items.size()) {
            List<StageButton.Hidden> hidden =
                    items.stream()
                            .filter(item -> !shown.contains(item))
                            .flatMap(ClientColumns::named)
                            .toList();
            more(
                    drawing,
                    scene,
                    produces ? "hidden-producers" : "hidden-consumers",
                    items.size() - shown.size(),
                    hidden,
                    column.x(),
                    column.bottom() + 8);
        }
    }

    /// The card at the highest lower detail that fits into `room`; unchanged if it fits already or
    /// no detail fits. A producer keeps its results. A consumer that the step is about keeps its
    /// partitions, if it has any and has no button.
    private ClientCard fitted(ClientCard card, double room) {
        if (card.height() <= room) {
            return card;
        }
        Function<ClientDetail, ClientCard> at =
                detail -> summary.card(card.client(), detail, 0, card.width());
        boolean keepsPartitions =
                scene.isAbout(card.client())
                        && card.state() != ClientState.IDLE
                        && at.apply(ClientDetail.SHORT).height()
                                > at.apply(ClientDetail.NAME).height()
                        && card.extras().stream().noneMatch(CardPart.Button.class::isInstance);
        return (keepsPartitions || card.client().kind() != StageClient.Kind.CONSUMER
                        ? Stream.of(ClientDetail.SHORT)
                        : Stream.of(ClientDetail.SHORT, ClientDetail.NAME, ClientDetail.LOW))
                .filter(detail -> detail.compareTo(card.detail()) > 0)
                .map(at)
                .filter(lower -> lower.height() <= room)
                .findFirst()
                .orElse(card);
    }

    /// Fills the spare height of a consumer's card at full detail with the records that it
    /// received.
    private ClientCard withRecords(ClientCard card, double spare) {
        int records = (int) ((spare - ConsumerSummary.LIST_SPACING) / CardPart.Line.HEIGHT);
        return card.client().kind() == StageClient.Kind.CONSUMER
                        && card.detail() == ClientDetail.FULL
                        && records > 0
                ? summary.card(card.client(), ClientDetail.FULL, records, card.width())
                : card;
    }

    /// Draws the count of the clients and groups that do not fit. In free play the count is a
    /// button for their list.
    public static void more(
            DrawingBuilder drawing,
            StageScene scene,
            String id,
            int count,
            List<StageButton.Hidden> hidden,
            double x,
            double y) {
        String more = "+ " + say("%s more", NumberFormats.grouped(count));
        Colour colour = scene.has(Feature.CONTROLS) ? Colour.ACCENT : Colour.MUTED;
        Shape.Label label =
                drawing.line(x, y, more, TextStyle.SMALL, Paint.of(colour), Paint.of(Colour.STAGE));
        drawing.add(ShapeKey.of(id), label);
        if (scene.has(Feature.CONTROLS)) {
            Box box = new Box(x, y - 8, label.box().width(), 16);
            String tip = say("Choose one of those that have no room");
            drawing.add(
                    new DrawnElement(id, DrawnElement.Role.BUTTON, more, "", tip, box)
                            .with(new StageButton.More(hidden)));
        }
    }

    private static Stream<StageButton.Hidden> named(ColumnItem item) {
        return switch (item) {
            case ClientCard card -> {
                String name = card.client().name();
                yield Stream.of(new StageButton.Hidden(name, new Subject.OfClient(name)));
            }
            case GroupFrame frame -> {
                String name = frame.head().name();
                yield Stream.of(new StageButton.Hidden(name, new Subject.OfGroup(name)));
            }
            case ClientOutline _, ReplicaList _, DatabaseBox _, LagChart _, ColumnItem.Empty _ ->
                    Stream.empty();
        };
    }

    /// Leaves out items until the rest fits or only one is left. Items of the lowest rank go first,
    /// and among them the last.
    private List<ColumnItem> fitting(List<ColumnItem> items, double room) {
        double needed = needed(items);
        if (needed <= room) {
            return items;
        }
        List<Rank> ranks = items.stream().map(this::rank).toList();
        List<Integer> kept = new ArrayList<>(IntStream.range(0, items.size()).boxed().toList());
        kept.sort(Comparator.comparing(ranks::get, Comparator.reverseOrder()));
        while (kept.size() > 1 && needed > room) {
            needed -= items.get(kept.removeLast()).height() + GAP_MIN;
        }
        return kept.stream().sorted().map(items::get).toList();
    }

    private Rank rank(ColumnItem item) {
        return switch (item) {
            case ColumnItem.Empty _, ReplicaList _, LagChart _ -> Rank.IS_THE_SUBJECT;
            case ClientOutline outline ->
                    outline.start() != null
                                    || outline.about().stream().anyMatch(pointedOut::contains)
                            ? Rank.IS_THE_SUBJECT
                            : Rank.NOT_STARTED;
            case DatabaseBox database -> rank(List.of(database.client()));
            case ClientCard card -> rank(List.of(card.client()));
            case GroupFrame frame -> {
                Subject group = new Subject.OfGroup(frame.head().name());
                boolean isSubject = highlight.has(group) || pointedOut.contains(group);
                yield isSubject ? Rank.IS_THE_SUBJECT : rank(frame.clients());
            }
        };
    }

    private Rank rank(List<StageClient> clients) {
        if (clients.stream().anyMatch(this::isSubject)) {
            return Rank.IS_THE_SUBJECT;
        }
        boolean uses =
                clients.stream().flatMap(each -> each.topics().stream()).anyMatch(this::isSubject);
        boolean hasMember =
                scene.has(Feature.ALL_CLIENTS)
                        && clients.stream().anyMatch(each -> each.member() != null);
        if (hasMember || clients.stream().anyMatch(StageClient::isHere)) {
            return uses ? Rank.RUNS_AND_USES_THE_SUBJECT : Rank.RUNS;
        }
        return uses ? Rank.ENDED_AND_USES_THE_SUBJECT : Rank.ENDED;
    }

    private boolean isSubject(StageClient client) {
        return client.isLit(highlight) || pointedOut.contains(new Subject.OfClient(client.name()));
    }

    /// Whether a lesson points at a topic or at one of its partitions.
    private boolean isSubject(String topic) {
        return pointedOut.contains(new Subject.OfTopic(topic))
                || pointedOut.stream()
                        .anyMatch(thing ->
                                thing instanceof Subject.OfPartition partition
                                        && partition.topic().equals(topic));
    }
}
