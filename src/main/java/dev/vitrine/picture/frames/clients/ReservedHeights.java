package dev.vitrine.picture.frames.clients;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.picture.frames.clients.ColumnPlaces.PartIndex;
import dev.vitrine.picture.frames.clients.ColumnPlaces.Room;
import dev.vitrine.picture.frames.clients.ColumnPlaces.Stack;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.scene.ChapterNeeds;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Membership;
import dev.vitrine.picture.scene.StageScene;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Computes the height that a column reserves for each client. In a lesson the heights come from
/// the lesson file, so they are the same in all steps of a chapter, even before the client starts.
final class ReservedHeights {
    private static final double LINE = CardPart.Line.HEIGHT;
    private static final double NAME = ClientCard.heightMin(ClientDetail.FULL);

    /// The height of a line of chips, or of the line with a producer's results.
    private static final double CHIPS = 22;

    /// The height of a note with one line. The next constant is that of a note with two lines.
    private static final double TAG = 31;

    private static final double NOTE = 50;

    /// Spare height for lines that the lesson file does not predict, such as those about failures.
    private static final double RESERVE = 5 * LINE;

    private static final double LIST =
            ConsumerSummary.LIST_SPACING + ConsumerSummary.RECEIVED_MAX * LINE;

    private final StageScene scene;
    private final ChapterNeeds chapterNeeds;
    private final List<Entry> entries = new ArrayList<>();

    /// The height of a card with only its name. It is less in a very full column.
    private final double nameOnly;

    /// A group's frame with its cards, or an item that stands alone.
    private static final class Entry {
        /// Empty unless the entry is a frame.
        private String group = "";

        private final List<String> clients = new ArrayList<>();
        private final List<Room> cards = new ArrayList<>();
        private final List<Room> former = new ArrayList<>();

        /// The heights reserved for members that have not started yet.
        private final List<Room> coming = new ArrayList<>();

        private @Nullable Room head;
        private double gap = GroupFrame.CARD_GAP;
    }

    private ReservedHeights(StageScene scene, List<ColumnItem> items) {
        this.nameOnly =
                items.stream()
                        .flatMap(item ->
                                item instanceof GroupFrame frame
                                        ? frame.allCards().stream()
                                        : Stream.empty())
                        .mapToDouble(card -> ClientCard.heightMin(card.detail()))
                        .max()
                        .orElse(NAME);
        this.scene = scene;
        this.chapterNeeds =
                !scene.has(Feature.CLIENT_NOTES) ? ChapterNeeds.NONE : scene.chapterNeeds();
    }

    /// The reserved heights for the items. Includes the absent clients of the chapter's fullest
    /// step if all of them fit.
    static List<Stack> of(
            StageScene scene, List<ColumnItem> items, boolean produces, double height) {
        ReservedHeights kept = new ReservedHeights(scene, items);
        for (int i = 0; i < items.size(); i++) {
            kept.add(items.get(i), i);
        }
        List<Stack> present = kept.stacks();
        kept.addAbsent(produces, items.stream().noneMatch(DatabaseBox.class::isInstance));
        List<Stack> all = kept.stacks();
        double needed =
                all.stream()
                                .flatMap(stack -> stack.rooms().stream())
                                .mapToDouble(
                                        room -> room.least() + room.details() / 2 + room.gapAfter())
                                .sum()
                        + (all.size() - 1) * ColumnPlaces.GAP_MIN;
        return needed <= height ? all : present;
    }

    private void add(ColumnItem item, int index) {
        PartIndex key = new PartIndex(index, 0);
        switch (item) {
            case ClientCard card -> addCard(card.client().name(), key, card.height());
            case ClientOutline outline -> addCard(outline.client(), key, outline.height());
            case GroupFrame frame -> addFrame(frame, index);
            case DatabaseBox _ ->
                    entry(entries.size()).cards.add(fixed(key, DatabaseBox.USUAL_HEIGHT));
            case ReplicaList _, LagChart _, ColumnItem.Empty _ ->
                    entry(entries.size()).cards.add(fixed(key, item.height()));
        }
    }

    private Entry entry(int index) {
        entries.add(index, new Entry());
        return entries.get(index);
    }

    private void addFrame(GroupFrame frame, int index) {
        Entry entry = entry(entries.size());
        entry.group = frame.head().name();
        PartIndex head = new PartIndex(index, 0);
        if (chapterNeeds.consumers().isEmpty()) {
            entry.head = fixed(head, frame.headHeight());
            entry.gap = frame.gap();
        } else {
            entry.head = head(head);
        }
        List<ClientCard> all = frame.allCards();
        for (int i = 0; i < all.size(); i++) {
            String name = all.get(i).client().name();
            entry.clients.add(name);
            (i < frame.cards().size() ? entry.cards : entry.former)
                    .add(card(name, new PartIndex(index, i + 1), all.get(i).height()));
        }
    }

    /// Reserves the height of a card. A consumer's card goes into the frame that its group has or
    /// will have.
    private void addCard(String name, @Nullable PartIndex key, double height) {
        String group =
                consumer(name)
                        .filter(_ -> scene.has(Feature.ROOM_FOR_GROUP_FRAMES))
                        .map(ConsumerPlan::group)
                        .orElse("");
        Entry entry =
                entries.stream()
                        .filter(each -> !group.isEmpty() && each.group.equals(group))
                        .findFirst()
                        .orElseGet(() -> entry(key == null ? indexFor(name) : entries.size()));
        if (!group.isEmpty() && entry.head == null) {
            entry.group = group;
            entry.head = head(null);
        }
        (entry.clients.isEmpty() ? entry.cards : entry.coming).add(card(name, key, height));
        entry.clients.add(name);
    }

    private void addAbsent(boolean produces, boolean lacksDatabases) {
        List<String> expected = chapterNeeds.clientsAtOnce(produces, scene::willShow);
        List<String> present = entries.stream().flatMap(each -> each.clients.stream()).toList();
        expected.stream()
                .filter(name -> !present.contains(name))
                .limit(Math.max(0, expected.size() - present.size()))
                .forEach(name -> addCard(name, null, NAME));
        for (int i = entries.size() - 1; i >= 0 && lacksDatabases; i--) {
            if (entries.get(i).clients.stream()
                    .anyMatch(chapterNeeds.cards().withTables()::contains)) {
                entry(i + 1).cards.add(fixed(null, DatabaseBox.USUAL_HEIGHT));
            }
        }
    }

    /// The index at which to insert an absent client, so that the clients stand in the order in
    /// which the lesson starts them.
    private int indexFor(String name) {
        List<String> order =
                Stream.concat(
                                chapterNeeds.producers().stream().map(ProducerPlan::name),
                                chapterNeeds.consumers().stream().map(ConsumerPlan::name))
                        .toList();
        int index = entries.size();
        while (index > 0
                && entries.get(index - 1).clients.stream()
                        .allMatch(each -> order.indexOf(each) > order.indexOf(name))) {
            index--;
        }
        return index;
    }

    private List<Stack> stacks() {
        return entries.stream().map(this::stack).toList();
    }

    private Stack stack(Entry entry) {
        if (entry.head == null) {
            return new Stack(entry.cards, 1);
        }
        int cards = entry.cards.size() + entry.former.size() + entry.coming.size();
        List<Room> rooms = new ArrayList<>(List.of(entry.head));
        entry.cards.forEach(card -> rooms.add(inFrame(card, entry, cards)));
        rooms.add(
                new Room(
                        null,
                        0,
                        0,
                        chapterNeeds.cards().ofGroup(entry.group),
                        0,
                        cards == 0 ? 0 : GroupFrame.PADDING - entry.gap));
        Stream.concat(entry.former.stream(), entry.coming.stream())
                .forEach(card -> rooms.add(inFrame(card, entry, cards)));
        if (cards > 1 && !chapterNeeds.consumers().isEmpty()) {
            rooms.add(new Room(null, 0, 0, 0, RESERVE, 0));
        }
        return new Stack(rooms, Math.max(1, cards));
    }

    /// The reserved height of a card in a frame. If the frame has several cards, they get no spare
    /// height, because it would make them look empty.
    private static Room inFrame(Room card, Entry frame, int cards) {
        return new Room(
                card.key(),
                card.least(),
                card.details(),
                card.added(),
                cards > 1 ? 0 : card.wish(),
                frame.gap);
    }

    private static Room fixed(@Nullable PartIndex key, double height) {
        return new Room(key, height, 0, 0, 0, 0);
    }

    private Room head(@Nullable PartIndex key) {
        return fixed(key, GroupFrame.HEAD + GroupHead.lineHeight(scene));
    }

    private Optional<ConsumerPlan> consumer(String name) {
        return chapterNeeds.consumers().stream()
                .filter(plan -> plan.name().equals(name))
                .findFirst();
    }

    /// The reserved height of a client's card, estimated from its plan in the lesson.
    ///
    /// @param height the card's current height, used if the lesson does not start the client
    private Room card(String name, @Nullable PartIndex key, double height) {
        for (ProducerPlan plan : chapterNeeds.producers()) {
            if (plan.name().equals(name)) {
                double does =
                        plan.isTransactional()
                                ? NOTE + CHIPS
                                : scene.has(Feature.ROOM_FOR_ACKS) ? 2 * LINE : 0;
                int added = chapterNeeds.cards().ofProducer(name);
                return new Room(
                        key, NAME + CHIPS, does, added, Math.max(3 * LINE, RESERVE - added), 0);
            }
        }
        return consumer(name)
                .map(plan -> {
                    double details =
                            LINE
                                    + (scene.has(Feature.ROOM_FOR_PARTITIONS) && !plan.isShared()
                                            ? CHIPS
                                            : 0)
                                    + (plan.settings().containsKey(Membership.INSTANCE_ID)
                                            ? TAG
                                            : 0);
                    double writes = plan.output().topic().isEmpty() ? 0 : NOTE;
                    return new Room(
                            key,
                            nameOnly + writes,
                            details,
                            chapterNeeds.cards().ofConsumer(plan),
                            LIST,
                            0);
                })
                .orElseGet(() -> fixed(key, height));
    }
}
