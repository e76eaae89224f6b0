package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.Lag;
import dev.vitrine.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.log.LogTrack;
import dev.vitrine.ui.log.MarkNames;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.workload.GroupPosition;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Marks below a leader's log where each group reads next, what it has committed, and the last
/// stable offset while a transaction is open.
final class ReaderMarks {
    private static final int LINES_MAX = 3;
    private static final int COLOURS = 3;

    private static final String READ_COMMITTED = Forms.ISOLATIONS.getLast();

    private final DrawingBuilder drawing;
    private final StageContent content;
    private final RecordContents contents;

    ReaderMarks(DrawingBuilder drawing, StageContent content, RecordContents contents) {
        this.drawing = drawing;
        this.content = content;
        this.contents = contents;
    }

    /// A group on a partition.
    ///
    /// @param next the offset that it reads next; -1 when unknown
    /// @param committed -1 for none
    /// @param skipsAborted whether its consumers read with `read_committed`
    /// @param hue for its marks
    record Reader(GroupView group, long next, long committed, boolean skipsAborted, int hue) {
        boolean hasPassed(long offset) {
            return offset < Math.max(next, committed);
        }

        Ink ink() {
            return Ink.hue(hue);
        }

        Ink textInk() {
            return Ink.hueText(hue);
        }
    }

    /// How many lines a partition needs below its offsets: one for the epochs if they are shown,
    /// and one for each group. There is always one, so that nothing moves when the first group
    /// comes.
    static int lines(StageContent content) {
        int epochs = content.options().coloursEpochs() ? 1 : 0;
        Map<TopicPartition, Integer> readers = new HashMap<>();
        for (GroupView group : content.groups()) {
            group.lags().stream()
                    .map(Lag::id)
                    .distinct()
                    .forEach(id -> readers.merge(id, 1, Integer::sum));
        }
        int lines = 1;
        for (PartitionView partition : content.partitions()) {
            int groups = readers.getOrDefault(partition.id(), 0);
            int held = isHeldBack(partition.log(partition.leader())) ? 1 : 0;
            lines = Math.max(lines, epochs + held + Math.min(groups, LINES_MAX));
        }
        return lines;
    }

    /// Whether an open transaction stops the consumers with `read_committed`.
    static boolean isHeldBack(@Nullable ReplicaView log) {
        return log != null && log.lastStableOffset() < log.highWatermark();
    }

    /// The groups that read a partition.
    List<Reader> of(TopicPartition id) {
        List<Reader> readers = new ArrayList<>();
        List<GroupView> groups = content.groups();
        for (int i = 0; i < groups.size(); i++) {
            GroupView group = groups.get(i);
            Lag lag = lag(group, id);
            if (lag != null) {
                int hue = 1 + i % COLOURS * 2;
                readers.add(
                        new Reader(
                                group,
                                next(group, lag),
                                lag.committed(),
                                skipsAborted(group),
                                hue));
            }
        }
        return readers;
    }

    private boolean skipsAborted(GroupView group) {
        return content.snapshot().clients().stream()
                .filter(client -> client.group().equals(group.name()))
                .anyMatch(client -> READ_COMMITTED.equals(client.settings().get(Forms.ISOLATION)));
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
            if (log != null
                    && position.next() < log.logStartOffset()
                    && lag.committed() >= log.logStartOffset()) {
                // It has jumped over deleted records, and has read nothing since.
                return lag.committed();
            }
            long next = log == null ? position.next() : log.afterMarkers(position.next());
            return content.firstOnTheWay(lag.id(), owner.name(), next);
        }
        return owner.inApp() ? lag.committed() : -1;
    }

    private @Nullable ClientView owner(GroupView group, Lag lag) {
        for (MemberView member : group.members()) {
            if (member.memberId().equals(lag.memberId())) {
                return content.snapshot().clients().stream()
                        .filter(client -> client.name().equals(member.clientId()))
                        .filter(ClientView::isHere)
                        .findFirst()
                        .orElse(null);
            }
        }
        return null;
    }

    /// @param text below an offset; empty for a sign alone
    private record Mark(
            String id,
            long offset,
            String sign,
            String text,
            String tip,
            Ink ink,
            Subject subject) {}

    void draw(ReplicaView log, LogTrack track, List<Reader> readers) {
        List<Mark> marks = new ArrayList<>();
        if (isHeldBack(log) && content.options().explains(Term.LAST_STABLE_OFFSET)) {
            marks.add(lastStableOffset(log));
        }
        readers.forEach(reader -> add(reader, log.id(), marks));
        // Signs alone come last, where there is room.
        marks.sort(Comparator.comparing(mark -> mark.text.isEmpty()));
        Box cells = track.box();
        double top = cells.bottom() + RecordMeasures.belowCells(content);
        Box room = new Box(cells.x(), top, cells.width(), lines(content) * MarkNames.LINE);
        MarkNames names = new MarkNames(drawing, room, track.on());
        for (Mark mark : marks) {
            Box box =
                    names.write(track.cell(mark.offset).centreX(), mark.sign, mark.text, mark.ink);
            if (box != null) {
                drawing.add(
                        new DrawnElement(
                                mark.id,
                                DrawnElement.Role.READING,
                                mark.text,
                                Long.toString(mark.offset),
                                mark.tip,
                                box,
                                mark.subject));
            }
        }
    }

    private Mark lastStableOffset(ReplicaView log) {
        TopicPartition id = log.id();
        long stable = log.lastStableOffset();
        String text = say("last stable offset: %s", NumberFormats.grouped(stable));
        return new Mark(
                "last-stable-offset-" + id,
                stable,
                MarkNames.HERE,
                text,
                text,
                Ink.ACCENT,
                new Subject.OfPartition(id.topic(), id.partition()));
    }

    /// Where a group reads next, and what it has committed if that differs.
    private void add(Reader reader, TopicPartition id, List<Mark> marks) {
        String group = reader.group.name();
        boolean differs = reader.committed >= 0 && reader.committed != reader.next;
        String committed =
                differs && content.options().explains(Term.COMMITTED_OFFSET)
                        ? say("committed %s", NumberFormats.grouped(reader.committed))
                        : "";
        if (reader.next >= 0) {
            String next = say("%s reads next: %s", group, NumberFormats.grouped(reader.next));
            String text = committed.isEmpty() ? next : next + " · " + committed;
            marks.add(
                    new Mark(
                            "reads-" + id + "-" + group,
                            reader.next,
                            MarkNames.HERE,
                            text,
                            text,
                            reader.textInk(),
                            new Subject.OfGroup(group)));
        }
        if (!committed.isEmpty()) {
            String whole = group + " " + committed;
            String text = reader.next < 0 ? whole : "";
            marks.add(
                    new Mark(
                            "committed-" + id + "-" + group,
                            reader.committed,
                            MarkNames.COMMITTED,
                            text,
                            whole,
                            reader.textInk(),
                            new Subject.OfGroup(group)));
        }
    }
}
