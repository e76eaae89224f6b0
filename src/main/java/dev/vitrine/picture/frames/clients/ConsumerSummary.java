package dev.vitrine.picture.frames.clients;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ConsumerPlan.Commit;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.OutsideClient;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Membership;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.LagText;
import dev.vitrine.picture.words.OutsideClientText;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Builds the consumer's parts of a card: its partitions, its read count and the records that it
/// has received.
public record ConsumerSummary(StageScene scene, StageClient consumer, @Nullable ClientState state) {
    /// The space above the list of records.
    static final double LIST_SPACING = 4;

    /// The maximum number of received records in the list.
    static final int RECEIVED_MAX = 5;

    /// The minimum lines of a partial list: a heading and two records. A shorter list would look
    /// complete.
    private static final int PART_LINES_MIN = 3;

    /// The consumer's read count and partitions, as far as the detail allows.
    List<CardPart> parts(DrawingBuilder drawing, ClientDetail detail, double width) {
        List<CardPart> parts = new ArrayList<>();
        List<String> read = detail == ClientDetail.FULL ? hasRead() : List.of();
        if (!read.isEmpty()) {
            // At a high rate the numbers change their width in every frame, so a line break would
            // jump.
            parts.addAll(
                    scene.has(Feature.COMPACT_CLIENTS)
                            ? List.of(
                                    CardPart.Line.firstThatFits(drawing, read, Colour.MUTED, width))
                            : CardPart.Line.wrapped(
                                    drawing, read.getFirst(), TextStyle.BODY, Colour.MUTED, width));
        }
        if (detail == ClientDetail.FULL || detail == ClientDetail.SHORT) {
            parts.addAll(assignment(drawing, width));
            if (isBack()) {
                parts.addAll(warning(drawing, say("was thrown out, is back"), width));
            }
        }
        return parts;
    }

    /// The notes on why the consumer started at its offset, why it failed, and how it got its
    /// membership.
    List<CardPart> notes(DrawingBuilder drawing, ClientDetail detail, double width) {
        ClientView view = consumer.view();
        if (view == null || !scene.has(Feature.CLIENT_NOTES)) {
            return List.of();
        }
        NoteOnCard note = new NoteOnCard(drawing, scene, view, width);
        List<CardPart> notes = new ArrayList<>(new StartNote(note, consumer).parts(detail));
        boolean hasRoom = detail == ClientDetail.FULL && scene.has(Feature.UNNAMED_SIGNS);
        notes.addAll(new FailureNote(note, consumer).parts(hasRoom));
        notes.addAll(new ReturnNote(note, consumer).parts());
        return notes;
    }

    /// The table of the consumer's last values, if a text refers to it.
    List<CardPart> table(
            DrawingBuilder drawing, RecordContents contents, ReceivedRecords source, double width) {
        ClientView view = consumer.view();
        return view == null
                ? List.of()
                : new TableNote(new NoteOnCard(drawing, scene, view, width), consumer, contents)
                        .parts(source);
    }

    /// Whether the consumer lost its membership while it ran, and has joined again.
    private boolean isBack() {
        return scene.has(Feature.CLIENT_NOTES)
                && scene.has(Feature.HEARTBEAT_WORDS)
                && consumer.isHere()
                && consumer.member() != null
                && new Membership(consumer).hasLeft();
    }

    /// The texts for the space beside the consumer's name, longest first. They replace parts that
    /// the detail leaves out.
    public List<String> asides(ClientDetail detail) {
        MemberView member = consumer.member();
        if (detail == ClientDetail.FULL) {
            return List.of();
        }
        if (detail != ClientDetail.ROW || member == null) {
            return hasRead();
        }
        if (member.assignment().isEmpty()) {
            GroupView group = consumer.group();
            return group != null && !group.hasConsumers()
                    ? List.of()
                    : List.of(say("no partitions"), say("idle"));
        }
        String owns = say("owns %s", grouped(member.assignment().size()));
        String lag = say("lag %s", LagText.total(consumer.lags()));
        return List.of(owns + " · " + lag, owns, lag);
    }

    /// The consumer's partitions, or the reason why it has none. A member that has stopped keeps
    /// them until it has left.
    private List<CardPart> assignment(DrawingBuilder drawing, double width) {
        GroupView group = consumer.group();
        if (group == null || !group.hasConsumers()) {
            return List.of();
        }
        Membership membership = new Membership(consumer);
        boolean hasNames = scene.has(Feature.PARTITION_NAMES);
        if (consumer.member() == null) {
            // A former member's partitions matter only while the group has other members.
            boolean tells =
                    hasNames && scene.has(Feature.CLIENT_NOTES) && !group.members().isEmpty();
            List<TopicPartition> had = tells ? membership.lastOwned() : List.of();
            return had.isEmpty() ? List.of() : named(drawing, english("had %s"), had, width);
        }
        List<TopicPartition> shown =
                scene.has(Feature.COORDINATORS_VIEW) || !consumer.isHere()
                        ? membership.assigned()
                        : membership.owned();
        if (shown.isEmpty()) {
            List<TopicPartition> gaveBack = hasNames ? membership.gaveBack() : List.of();
            if (state == ClientState.PAUSED && !gaveBack.isEmpty()) {
                return named(drawing, english("gave back %s"), gaveBack, width);
            }
            boolean isWaiting = group.state().isRebalancing() || !membership.assigned().isEmpty();
            String words = say(isWaiting ? "waits for work" : "has nothing to do");
            Colour colour = isWaiting ? Colour.MUTED : Colour.WARNING_TEXT;
            return consumer.isHere()
                    ? CardPart.Line.wrapped(drawing, words, TextStyle.STRONG, colour, width)
                    : List.of();
        }
        List<CardPart> parts = new ArrayList<>();
        if (state == ClientState.AWAY) {
            parts.addAll(warning(drawing, say("its place is kept"), width));
        }
        // In lessons a chip means that the member owns the partition.
        if (hasNames
                && !(group.isShared() && scene.has(Feature.KINDS_OF_GROUPS))
                && (scene.has(Feature.UNNAMED_SIGNS)
                        || scene.partitions().size() > 1
                        || group.members().size() > 1)) {
            parts.addAll(CardPart.Partitions.wrapped(drawing, scene, group, shown, width));
        }
        return parts;
    }

    private static List<CardPart> warning(DrawingBuilder drawing, String words, double width) {
        return CardPart.Line.wrapped(drawing, words, TextStyle.STRONG, Colour.WARNING_TEXT, width);
    }

    /// A line with the names of partitions, or else with their number.
    private static List<CardPart> named(
            DrawingBuilder drawing, String template, List<TopicPartition> ids, double width) {
        String names = String.join(", ", ids.stream().map(TopicPartition::toString).toList());
        String count = say("%s {partition|partitions}", ids.size());
        List<String> texts = List.of(say(template, names), say(template, count));
        return List.of(CardPart.Line.firstThatFits(drawing, texts, Colour.MUTED, width));
    }

    /// The newest records that the consumer received, one per line.
    List<CardPart> received(ReceivedRecords source, int recordsMax) {
        Consumed consumed = consumed();
        boolean hasTopic =
                consumer.topics().stream().anyMatch(each -> scene.snapshot().topic(each) != null);
        if (consumed == null
                || recordsMax == 0
                || !hasTopic
                || isOneOfMany()
                || !DatabaseBox.tables(scene, consumer).isEmpty()) {
            return List.of();
        }
        List<CardPart> lines = new ArrayList<>();
        List<ReceivedRecord> newest =
                source.newest(
                        consumer.name(), consumed.consumed(), Math.min(recordsMax, RECEIVED_MAX));
        int listed = newest.size();
        if (listed == Math.min(recordsMax, RECEIVED_MAX) && consumed.consumed() > listed) {
            if (listed < PART_LINES_MIN) {
                return List.of();
            }
            // The first line says which part of the records this is.
            ClientView view = consumer.view();
            long ofRun = consumed.consumed() - (view == null ? 0 : view.run().recordsBefore());
            boolean isWholeRun = ofRun > 0 && ofRun < listed;
            listed = isWholeRun ? (int) ofRun : listed - 1;
            String part = isWholeRun ? say("since its restart:") : say("the last %s:", listed);
            lines.add(CardPart.Line.of(part, TextStyle.BODY, Colour.MUTED));
        }
        newest.stream()
                .skip((long) newest.size() - listed)
                .forEach(record -> lines.add(line(record)));
        if (!lines.isEmpty()) {
            lines.addFirst(new CardPart.Space(LIST_SPACING));
        }
        return lines;
    }

    /// The names of the newest records that the consumer received, as one line in several forms,
    /// longest first.
    public List<String> lastRead(ReceivedRecords source, RecordContents contents) {
        Consumed consumed = consumed();
        List<String> names = newestNames(source, PART_LINES_MIN);
        if (names.isEmpty() && consumed != null && consumed.consumed() <= RECEIVED_MAX) {
            return allRead(contents, consumed.consumed());
        }
        return names.contains("")
                ? List.of()
                : IntStream.range(0, names.size())
                        .mapToObj(from ->
                                say(
                                        "last read: %s",
                                        String.join(", ", names.subList(from, names.size()))))
                        .toList();
    }

    /// The keys of the last records that the consumer received, or their values if they have none.
    public List<String> newestNames(ReceivedRecords source, int recordsMax) {
        Consumed consumed = consumed();
        return consumed == null
                ? List.of()
                : source.newest(consumer.name(), consumed.consumed(), recordsMax).stream()
                        .map(record ->
                                record.key().isEmpty()
                                        ? Objects.toString(record.content(), "")
                                        : record.key())
                        .toList();
    }

    /// One line with the names of all records that the consumer read, by partition; empty unless
    /// all `count` are known. A still picture omits the order across partitions, which differs
    /// between runs.
    private List<String> allRead(RecordContents contents, long count) {
        List<String> names = new ArrayList<>();
        for (PartitionView partition : scene.partitions()) {
            GroupPosition position = contents.position(consumer.groupName(), partition.id());
            ReplicaView log = partition.log(partition.leader());
            if (position != null && log != null) {
                position.reads().stream()
                        .filter(read -> read.consumer().equals(consumer.name()))
                        .flatMap(read ->
                                Stream.ofNullable(contents.row(log, read.offset()))
                                        .filter(row -> Objects.equals(row.id(), read.id())))
                        .map(RecordText::onCell)
                        .forEach(names::add);
            }
        }
        return count > 0 && names.size() == count
                ? List.of(say("got: %s", String.join(", ", names)))
                : List.of();
    }

    /// Whether the consumer is in a share group, or in a group with several members and partitions.
    /// The marks in the logs then show which member has read which record.
    boolean isOneOfMany() {
        GroupView group = consumer.group();
        return group != null
                && (group.isShared() || (group.members().size() > 1 && group.lags().size() > 1));
    }

    private CardPart line(ReceivedRecord record) {
        Colour colour = consumer.isHere() ? Colour.TEXT : Colour.MUTED;
        List<CardPart.Span> spans = new ArrayList<>();
        if (!record.key().isEmpty()) {
            spans.add(new CardPart.Span(record.key(), TextStyle.STRONG, colour));
        }
        String value = record.content() == null ? say("deleted") : record.content();
        if (!value.isEmpty()) {
            spans.add(new CardPart.Span(value, TextStyle.BODY, colour));
        }
        if (spans.isEmpty()) {
            String offset = say("offset %s", grouped(record.offset()));
            spans.add(new CardPart.Span(offset, TextStyle.BODY, colour));
        }
        if (record.again()) {
            spans.add(
                    new CardPart.Span(
                            say("read again"), TextStyle.SMALL_STRONG, Colour.WARNING_TEXT));
        }
        return new CardPart.Line(spans);
    }

    private @Nullable Consumed consumed() {
        ClientView view = consumer.view();
        return view == null ? null : view.consumed();
    }

    /// The number of records that the consumer has read, as a sentence and as numbers only. A
    /// consumer that reads alone also shows the total. For an external consumer the count is of the
    /// records that the brokers sent.
    private List<String> hasRead() {
        ClientView view = consumer.view();
        if (view == null) {
            return List.of();
        }
        OutsideClient seen = view.outside();
        if (seen != null) {
            OutsideClientText text = new OutsideClientText(view, seen);
            return text.hasRead() ? List.of(text.read(), grouped(seen.read())) : List.of();
        }
        Consumed consumed = consumed();
        long read = consumed == null ? 0 : consumed.consumed() - consumed.duplicates();
        if (scene.has(Feature.COUNTS_OF_WORK)) {
            return hasReadInLesson(view, read);
        }
        // Repeated reads count here too, as in the inspector.
        return consumer.isShared()
                ? hasDone(read)
                : count(consumed == null ? 0 : consumed.consumed());
    }

    private static List<String> hasDone(long records) {
        return List.of(say("has done %s", grouped(records)));
    }

    private List<String> count(long records) {
        String sentence = say("has read %s", grouped(records));
        return scene.has(Feature.COMPACT_CLIENTS)
                ? List.of(sentence, grouped(records))
                : List.of(sentence);
    }

    /// @param read the number of records read, without duplicates
    private List<String> hasReadInLesson(ClientView view, long read) {
        GroupView group = consumer.group();
        if (consumer.isShared()) {
            return read == 0 ? List.of() : hasDone(read);
        } else if (group != null && group.members().size() > 1) {
            return count(read);
        }
        String number = grouped(read);
        long stored = stored();
        Consumed consumed = view.consumed();
        // Both copies of a record that is stored twice count as one, so "7 of 8" may be all.
        if (consumed != null && read < stored && consumed.consumed() == stored) {
            return List.of(
                    say("has read %s, and %s again", number, grouped(consumed.duplicates())),
                    say("has read %s", number));
        } else if (stored < read || (stored > read && isRestDone(view))) {
            return count(read);
        }
        String all = grouped(stored);
        return List.of(
                isAboutWork(view)
                        ? say("has done %s of %s", number, all)
                        : say("has read %s of %s", number, all),
                say("%s of %s", number, all));
    }

    /// Whether the records that the consumer has not read are done: an earlier member of its group
    /// has read them, or they are dead letters. Then "14 of 24" would look like lag.
    private boolean isRestDone(ClientView view) {
        GroupView group = consumer.group();
        if (group == null || group.totalLag() != 0 || isAboutWork(view)) {
            return false;
        }
        return !new ShownConsumer(view.settings()).deadLetterTopic().isEmpty()
                || scene.snapshot().clients().stream()
                        .filter(other -> other.group().equals(group.name()))
                        .filter(other -> !other.name().equals(view.name()))
                        .map(ClientView::consumed)
                        .anyMatch(totals -> totals != null && totals.consumed() > 0);
    }

    /// Whether the card counts processed records instead of fetched ones. It does where a lesson is
    /// about the time between fetching and processing.
    private boolean isAboutWork(ClientView view) {
        return scene.has(Feature.COUNTS_OF_WORK)
                && new ShownConsumer(view.settings()).takesTime()
                && (scene.refersTo(Sign.COMMIT_RULE, new Subject.OfClient(view.name()))
                        || Commit.BEFORE_PROCESSING
                                .text()
                                .equals(view.settings().get(ChangeableSetting.COMMIT)));
    }

    /// The number of readable records in the consumer's topics: those below the high watermarks,
    /// without transaction markers.
    private long stored() {
        long records = 0;
        for (TopicView topic : scene.snapshot().topics()) {
            if (consumer.topics().contains(topic.name())) {
                for (PartitionView partition : topic.partitions()) {
                    ReplicaView log = partition.log(partition.leader());
                    records +=
                            log == null
                                    ? partition.highWatermark()
                                    : log.highWatermark()
                                            - log.markersFrom(0)
                                            + log.markersFrom(log.highWatermark());
                }
            }
        }
        return records;
    }
}
