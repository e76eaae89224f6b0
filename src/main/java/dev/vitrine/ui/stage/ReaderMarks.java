package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.Lag;
import dev.vitrine.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.LogDrawing;
import dev.vitrine.ui.log.LogTrack;
import dev.vitrine.ui.log.MarkNames;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.workload.ConsumerPlan.Commit;
import dev.vitrine.workload.GroupPosition;
import dev.vitrine.workload.GroupPosition.Read;
import dev.vitrine.workload.ReadRun;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Finds the groups that read a partition, and puts their signs around the leader's cells. The
/// signs that matter most take their places first.
final class ReaderMarks {
    private static final String READ_COMMITTED = Forms.ISOLATIONS.getLast();

    private final StageContent content;
    private final RecordContents contents;

    ReaderMarks(StageContent content, RecordContents contents) {
        this.content = content;
        this.contents = contents;
    }

    /// A group on a partition.
    ///
    /// @param next the offset that it reads next; -1 when unknown
    /// @param committed -1 for none
    /// @param hasOwner whether a member that is there owns the partition
    /// @param clients its consumers, also those that are gone
    /// @param reads the latest ones that have arrived, oldest first
    /// @param passed it has read or skipped the records before this offset
    /// @param knownFrom from this offset on a record without a read was never read
    /// @param colour for its marks
    record Reader(
            GroupView group,
            long next,
            long committed,
            boolean hasOwner,
            List<ClientView> clients,
            List<Read> reads,
            long passed,
            long knownFrom,
            ClientColours.Colour colour) {
        /// Whether its consumers read with `read_committed`.
        boolean skipsAborted() {
            return has(clients, Forms.ISOLATION, READ_COMMITTED);
        }

        /// Whether its consumers commit records before they process them.
        boolean commitsFirst() {
            return has(clients, ChangeableSetting.COMMIT, Commit.BEFORE_PROCESSING.text());
        }

        /// A sign that belongs to the group, its consumers and a replica.
        SignMeaning meaning(Sign sign, Ink ink, Subject replica) {
            List<Subject> about = new ArrayList<>();
            about.add(new Subject.OfGroup(group.name()));
            clients.forEach(client -> about.add(new Subject.OfClient(client.name())));
            about.add(replica);
            return new SignMeaning(sign, List.copyOf(about), null, ink);
        }

        Ink ink() {
            return colour.fill();
        }

        Ink textInk() {
            return colour.text();
        }
    }

    /// Whether an open transaction stops the consumers with `read_committed`.
    static boolean isHeldBack(@Nullable ReplicaView log) {
        return log != null && log.lastStableOffset() < log.highWatermark();
    }

    Readings readings(GroupView group, TopicPartition id, List<Cell> cells) {
        return new Readings(reader(group, id, ClientColours.of(group)), cells);
    }

    private Reader reader(GroupView group, TopicPartition id, ClientColours.Colour colour) {
        List<ClientView> clients =
                content.snapshot().clients().stream()
                        .filter(client -> client.group().equals(group.name()))
                        .toList();
        Lag lag = lag(group, id);
        long committed = lag == null ? Lag.UNKNOWN : lag.committed();
        GroupPosition position = contents.position(group.name(), id);
        // The ledger knows only the consumers of this process.
        boolean isKnown = clients.stream().allMatch(ClientView::inApp);
        List<Read> reads = new ArrayList<>();
        long passed = 0;
        long knownFrom = isKnown && !clients.isEmpty() ? 0 : Long.MAX_VALUE;
        if (position != null) {
            passed = firstToCome(id, position, position.next());
            knownFrom = isKnown ? position.knownFrom() : Long.MAX_VALUE;
            reads.addAll(position.reads());
            passed = hasJumped(id, position, committed) ? committed : passed;
            // In a lesson the last ones are still on their way to the consumer.
            for (long end = position.next(); !reads.isEmpty(); end = reads.removeLast().offset()) {
                if (reads.getLast().offset() < passed || reads.getLast().offset() >= end) {
                    break;
                }
            }
        } else if (!has(clients, ChangeableSetting.COMMIT, Commit.BEFORE_PROCESSING.text())) {
            // It began at the end of the log.
            passed = committed;
        }
        return new Reader(
                group,
                lag == null ? Lag.UNKNOWN : next(group, lag),
                committed,
                lag != null && owner(group, lag) != null,
                clients,
                reads,
                passed,
                knownFrom,
                colour);
    }

    /// The first record that has not arrived at the consumer in the picture; otherwise `next`. The
    /// ledger knows a read before the consumer reports it, and only the report starts its way.
    private long firstToCome(TopicPartition id, GroupPosition position, long next) {
        long first = content.firstOnTheWay(id, position.consumer(), next);
        ClientView consumer = content.snapshot().client(position.consumer());
        boolean travels = content.options().isLesson() && !content.isStill();
        if (!travels || consumer == null || !consumer.inApp()) {
            return first;
        }
        Consumed totals = consumer.consumed();
        long arrived =
                Math.max(consumer.run().recordsBefore(), totals == null ? 0 : totals.consumed());
        return contents.readsSince(consumer.name(), arrived).stream()
                .filter(run -> run.id().equals(id))
                .mapToLong(ReadRun::from)
                .reduce(first, Math::min);
    }

    /// Whether a group has jumped over deleted records, and has read nothing since.
    private boolean hasJumped(TopicPartition id, GroupPosition position, long committed) {
        PartitionView view = content.snapshot().partition(id.topic(), id.partition());
        ReplicaView log = view == null ? null : view.log(view.leader());
        return log != null
                && position.next() < log.logStartOffset()
                && committed >= log.logStartOffset();
    }

    private static boolean has(List<ClientView> clients, String setting, String value) {
        return clients.stream().anyMatch(client -> value.equals(client.settings().get(setting)));
    }

    private static @Nullable Lag lag(GroupView group, TopicPartition id) {
        return group.lags().stream().filter(lag -> lag.id().equals(id)).findFirst().orElse(null);
    }

    /// The position of the consumer that owns the partition, as the ledger knows it. It knows only
    /// this process's consumers, and only after their first read. Without an owner it is the
    /// committed offset, where the next owner starts.
    private long next(GroupView group, Lag lag) {
        ClientView owner = owner(group, lag);
        if (owner == null) {
            return lag.committed();
        }
        GroupPosition position = contents.position(group.name(), lag.id());
        if (position != null && position.consumer().equals(owner.name())) {
            PartitionView view =
                    content.snapshot().partition(lag.id().topic(), lag.id().partition());
            ReplicaView log = view == null ? null : view.log(view.leader());
            if (hasJumped(lag.id(), position, lag.committed())
                    || position.endsLate(lag.committed())) {
                return lag.committed();
            }
            long next = log == null ? position.next() : log.afterMarkers(position.next());
            return firstToCome(lag.id(), position, next);
        }
        return owner.inApp() ? lag.committed() : -1;
    }

    private @Nullable ClientView owner(GroupView group, Lag lag) {
        if (Membership.unowned(group).contains(lag.id())) {
            return null;
        }
        for (MemberView member : group.members()) {
            if (member.memberId().equals(lag.memberId())) {
                return content.snapshot().clients().stream()
                        .filter(client -> client.name().equals(Membership.clientOf(group, member)))
                        .filter(ClientView::isHere)
                        .findFirst()
                        .orElse(null);
            }
        }
        return null;
    }

    void draw(LogDrawing log) {
        SignLines lines = new SignLines(log, content);
        List<Cell> cells =
                log.row().cells(log.track().window()).stream()
                        .filter(cell -> cell.ghost() == null)
                        .toList();
        TopicPartition id = log.row().log().id();
        List<GroupView> shown = content.readingGroups().shown(id);
        List<Readings> groups =
                shown.stream()
                        .filter(group -> !group.isShared())
                        .map(group -> readings(group, id, cells))
                        .toList();
        int used = groups.size();
        if (used > 0 && used < shown.size()) {
            lines.putSpareAfter(used);
        }
        for (GroupView group : shown) {
            if (group.isShared()) {
                new ShareMarks(lines, content, group).draw(used, cells);
                used += content.readerRoom().linesOf(group);
            }
        }
        if (isHeldBack(log.row().log()) && content.options().explains(Term.LAST_STABLE_OFFSET)) {
            lastStableOffset(lines, lines.below(Math.max(1, used)));
        }
        new RightsWords(lines.drawing(), content)
                .ofTopic(lines, lines.below(content.readerRoom().lines(content) - 1));
        new RecordTimes(lines, content).draw(cells);
        RecordWords words = new RecordWords(lines);
        Box above = lines.above();
        Box ofLog = above == null || shown.isEmpty() ? lines.below(0) : above;
        words.ofLog(ofLog, cells, content.options(), contents);
        KeyWords keys = new KeyWords(lines, content, contents);
        BadRecordWords bad = new BadRecordWords(lines, content, contents);
        keys.moved(lines.below(0), cells);
        new TombstoneWords(lines, content.options()).draw(lines.below(0), cells);
        Box free = shown.isEmpty() ? lines.below(0) : lines.spare();
        new ValueWords(lines, content.options()).draw(free == null ? lines.below(0) : free, cells);
        new AgeLimit(lines, content).draw(lines.below(0));
        if (groups.isEmpty()) {
            bad.caption(lines.below(0));
        }
        new NeverStored(lines, content, contents, cells).draw(lines.below(0));
        new BatchBrackets(lines, content, cells).draw(lines.below(0));
        boolean knowsCommits = content.options().explains(Term.COMMITTED_OFFSET);
        List<ContinuedMark> withoutPlace = new ArrayList<>();
        for (Readings group : groups) {
            ContinuedMark mark = new ContinuedMark(lines, group, knowsCommits);
            if (!mark.below()) {
                withoutPlace.add(mark);
            }
        }
        for (int i = 0; i < groups.size(); i++) {
            keys.order(lines.below(i), groups.get(i));
            bad.draw(lines.below(i), groups.get(i));
            new MissedRecords(lines, content, contents).draw(lines.below(i), groups.get(i));
            words.ofGroup(lines.below(i), groups.get(i));
            draw(lines, lines.below(i), groups.get(i), shown.size() > 1);
        }
        withoutPlace.forEach(ContinuedMark::above);
        if (free != null) {
            new SizeRuler(lines, content).draw(free);
            new LatestWords(lines).draw(free, cells, content.options());
            new KeptWords(lines).draw(free, cells, content.options());
        }
    }

    private void draw(SignLines lines, Box line, Readings readings, boolean isOneOfSeveral) {
        Reader reader = readings.reader();
        boolean hasFlag = hasFlag(reader, lines);
        ReadTicks ticks = new ReadTicks(lines, line, readings);
        ticks.want();
        PositionMarks marks =
                new PositionMarks(lines, line, readings, content.options().explains(Term.OFFSET));
        WaitingBrackets brackets = new WaitingBrackets(lines, line, readings);
        CommittedFlags flags = new CommittedFlags(lines, isOneOfSeveral, content.options());
        // Without an owner nobody reads next, and the flag says where the next owner starts.
        boolean hasPosition = reader.hasOwner() || !hasFlag;
        if (lines.spare() != null) {
            // The position comes last, because it has the most places and forms.
            brackets.draw(content.options(), null);
            if (hasFlag) {
                flags.draw(reader, line, null);
            }
            if (hasPosition) {
                marks.next();
            }
        } else {
            // On a tight stage the flag stands for both if they are at the same offset.
            boolean isOneSign =
                    hasFlag
                            && lines.above() == null
                            && reader.committed() >= 0
                            && reader.committed() == readings.next()
                            && !marks.leavesRoom(flags.width(reader));
            Box position = hasPosition && !isOneSign ? marks.next() : null;
            Box flag = hasFlag ? flags.draw(reader, line, position) : null;
            if (hasPosition && isOneSign && flag != null) {
                marks.nextAt(flag);
            }
            brackets.draw(content.options(), position);
        }
        ticks.draw();
    }

    /// Beside transactions "committed" has a second meaning. There a flag waits until a text refers
    /// to it.
    private boolean hasFlag(Reader reader, SignLines lines) {
        StageOptions options = content.options();
        return options.explains(Term.COMMITTED_OFFSET)
                && (content.snapshot().transactions().isEmpty()
                        || options.references().isEmpty()
                        || options.refersTo(
                                reader.meaning(Sign.COMMITTED, reader.ink(), lines.replica())));
    }

    private static void lastStableOffset(SignLines lines, Box line) {
        ReplicaView log = lines.log().row().log();
        long stable = log.lastStableOffset();
        String text = say("last stable offset: %s", NumberFormats.grouped(stable));
        LogTrack track = lines.track();
        Box room = new Box(track.box().x(), line.y(), track.box().width(), MarkNames.LINE);
        Box box =
                new MarkNames(lines.drawing(), room, track.on())
                        .write(track.cell(stable).centreX(), MarkNames.HERE, text, Ink.ACCENT);
        if (box != null && lines.take(box)) {
            SignMeaning meaning =
                    SignMeaning.of(Sign.LAST_STABLE_OFFSET, Ink.ACCENT, lines.replica());
            lines.describe("last-stable-offset-" + log.id(), text, text, box, meaning);
        }
    }
}
