package dev.vitrine.picture.signs.marks;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.logs.MarkNames;
import dev.vitrine.picture.scene.BatchSigns;
import dev.vitrine.picture.scene.GroupReaders;
import dev.vitrine.picture.scene.Reader;
import dev.vitrine.picture.scene.ReaderRoom;
import dev.vitrine.picture.scene.Readings;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Placer;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Asks the placer for the marks of the groups around the leader's cells, and for those of the log
/// that have shapes of their own.
record ReaderMarks(StageContent content, RecordContents contents, SignLines lines, Placer placer) {
    /// The line of each group.
    Map<String, Box> groupLines() {
        List<GroupView> shown = content.readingGroups().shown(lines.log().row().log().id());
        Map<String, Box> own = new LinkedHashMap<>();
        List<GroupView> plain = shown.stream().filter(group -> !group.isShared()).toList();
        if (!plain.isEmpty() && plain.size() < shown.size()) {
            lines.putSpareAfter(plain.size());
        }
        plain.forEach(group -> own.put(group.name(), lines.below(own.size())));
        return own;
    }

    /// @param own from [#groupLines]
    void add(Map<String, Box> own) {
        LogDrawing log = lines.log();
        List<Cell> cells =
                log.row().cells(log.track().window()).stream()
                        .filter(cell -> cell.ghost() == null)
                        .toList();
        TopicPartition id = log.row().log().id();
        List<GroupView> shown = content.readingGroups().shown(id);
        int used = own.size();
        for (GroupView group : shown) {
            if (group.isShared()) {
                int first = used;
                placer.add(true, () -> new ShareMarks(lines, content, group).draw(first, cells));
                used += content.readerRoom().linesOf(group);
            }
        }
        Box afterGroups = lines.below(Math.max(1, used));
        placer.add(content.names(Sign.LAST_STABLE_OFFSET), () -> lastStableOffset(afterGroups));
        placer.add(
                content.names(Sign.ACL),
                () ->
                        new RightsWords(lines.drawing(), content)
                                .ofTopic(
                                        lines,
                                        lines.below(content.readerRoom().lines(content) - 1)));
        new RecordTimes(lines, content).draw(cells);
        BatchSigns batches = new BatchSigns(content);
        if (batches.areTheSubject() && batches.showsBytes()) {
            placer.add(
                    true,
                    () ->
                            new BatchBytes(lines, Ink.hueText(content.hue(id)))
                                    .draw(lines.below(0), cells));
        }
        for (GroupView group : shown) {
            Box line = own.get(group.name());
            if (line != null) {
                add(
                        line,
                        new Readings(new GroupReaders(content, contents).of(group, id), cells),
                        shown.size() > 1);
            }
        }
        placer.add(
                content.names(Sign.SIZE_LIMIT),
                () -> {
                    List<Box> free = new ArrayList<>(lines.all(false));
                    Collections.rotate(free, shown.isEmpty() ? 0 : 1);
                    for (Box line : free) {
                        if (new SizeRuler(lines, content).draw(line)) {
                            return;
                        }
                    }
                });
    }

    private void add(Box line, Readings readings, boolean isOneOfSeveral) {
        ReadTicks ticks = new ReadTicks(lines, line, readings);
        ticks.want();
        // An earlier takeover would contradict a step about a rebalance, a gap or another group.
        if (content.chapterWants(Sign.CONTINUED)
                && (content.names(Sign.CONTINUED)
                        || (!content.names(Sign.STATE, Sign.SKIPPED, Sign.MISSED)
                                && !content.isBesideThePoint(
                                        readings.reader().group(),
                                        lines.log().row().log().id())))) {
            placer.add(
                    content.names(Sign.CONTINUED),
                    new ContinuedMark(lines, readings, content)::draw);
        }
        boolean isNamed =
                content.names(
                        Sign.COMMITTED,
                        Sign.POSITION,
                        Sign.LAG,
                        Sign.UNREAD,
                        Sign.RESET,
                        Sign.RESET_REFUSED);
        Reader reader = readings.reader();
        if (!content.isBesideThePoint(reader.group(), lines.log().row().log().id())
                || Stream.of(Sign.POSITION, Sign.COMMITTED, Sign.LAG)
                        .anyMatch(sign ->
                                content.options()
                                        .refersTo(
                                                reader.meaning(
                                                        sign, reader.ink(), lines.replica())))) {
            placer.add(isNamed, () -> progress(line, readings, isOneOfSeveral));
        }
        if (content.names(Sign.READ)
                || content.isAbout(reader.group())
                || content.readingGroups().shown(lines.log().row().log().id()).stream()
                        .noneMatch(other -> !other.isShared() && content.isAbout(other))) {
            placer.add(
                    false,
                    () -> {
                        if (content.names(Sign.READ) || !ticks.wouldEndEarly()) {
                            ticks.draw();
                        }
                    });
        }
    }

    private void progress(Box line, Readings readings, boolean isOneOfSeveral) {
        Reader reader = readings.reader();
        boolean hasFlag = hasFlag(reader);
        PositionMarks marks =
                new PositionMarks(lines, line, readings, content.options().explains(Term.OFFSET));
        CommittedFlags flags = new CommittedFlags(lines, isOneOfSeveral, content.options());
        // Without an owner nobody reads next, and the flag says where the next owner starts.
        boolean hasPosition =
                (reader.hasOwner() || !hasFlag) && content.chapterWants(Sign.POSITION);
        Box position = null;
        if (marks.fitsSpare()) {
            // The position comes last, because it has the most places and forms.
            brackets(line, readings, null);
            if (hasFlag) {
                flags.draw(reader, line, null);
            }
            if (hasPosition) {
                marks.next();
            }
            return;
        }
        // On a tight stage the flag stands for both if they are at the same offset.
        boolean isOneSign =
                hasFlag
                        && lines.above() == null
                        && reader.committed() >= 0
                        && reader.committed() == readings.next()
                        && !marks.leavesRoom(flags.width(reader));
        if (hasPosition && !isOneSign) {
            position = marks.next();
        }
        Box flag = hasFlag ? flags.draw(reader, line, position) : null;
        if (hasPosition && isOneSign && flag != null) {
            marks.nextAt(flag);
        }
        brackets(line, readings, position);
    }

    private void brackets(Box line, Readings readings, @Nullable Box position) {
        if (content.chapterWants(
                Sign.LAG,
                Sign.UNREAD,
                Sign.COMMITTED,
                Sign.POSITION,
                Sign.NOBODY_READS,
                Sign.COMMIT_RULE)) {
            new WaitingBrackets(lines, line, readings).draw(content.options(), position);
        }
    }

    /// Beside transactions "committed" has a second meaning. There a flag waits until a text refers
    /// to it.
    private boolean hasFlag(Reader reader) {
        return content.options().explains(Term.COMMITTED_OFFSET)
                && ReaderRoom.hasFlags(content)
                && (content.snapshot().transactions().isEmpty()
                        || !content.isFocused()
                        || content.options()
                                .refersTo(
                                        reader.meaning(
                                                Sign.COMMITTED, reader.ink(), lines.replica())));
    }

    private void lastStableOffset(Box line) {
        ReplicaView log = lines.log().row().log();
        if (!Reader.isHeldBack(log)
                || !content.options().explains(Term.LAST_STABLE_OFFSET)
                || !content.chapterWants(Sign.LAST_STABLE_OFFSET)) {
            return;
        }
        String text = say("last stable offset: %s", NumberFormats.grouped(log.lastStableOffset()));
        LogTrack track = lines.track();
        Box room = new Box(track.box().x(), line.y(), track.box().width(), MarkNames.LINE);
        Box box =
                new MarkNames(
                                lines.drawing(),
                                room,
                                track.on(),
                                TextStyle.SMALL_STRONG,
                                lines.taken())
                        .write(
                                track.cell(log.lastStableOffset()).centreX(),
                                MarkNames.HERE,
                                text,
                                Ink.ACCENT);
        if (box != null) {
            lines.describe(
                    "last-stable-offset-" + log.id(),
                    text,
                    text,
                    box,
                    SignMeaning.of(Sign.LAST_STABLE_OFFSET, Ink.ACCENT, lines.replica()));
        }
    }
}
