package dev.vitrine.picture.signs.marks;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.logs.MarkNames;
import dev.vitrine.picture.scene.BatchSigns;
import dev.vitrine.picture.scene.GroupProgress;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Placer;
import dev.vitrine.picture.signs.rules.ProgressRule;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Queues with the placer the marks that only the leader's log has: the progress of groups, the
/// last stable offset, ACLs, timestamps, batch sizes and the size limit.
record LeaderMarks(StageScene scene, RecordContents contents, LinesAroundLog lines) {
    void add(PartitionView partition, List<GroupView> shown) {
        Placer placer = lines.placer();
        LogDrawing log = lines.log();
        List<Cell> cells =
                log.row().cells(log.track().window()).stream()
                        .filter(cell -> cell.ghost() == null)
                        .toList();
        TopicPartition id = partition.id();
        List<GroupView> plain = shown.stream().filter(group -> !group.isShared()).toList();
        int used = plain.size();
        for (GroupView group : shown) {
            if (group.isShared()) {
                int first = used;
                placer.add(true, () -> new ShareMarks(lines, scene, group).draw(first, cells));
                used += lines.heights().ofShareGroup();
            }
        }
        Box afterGroups = lines.below(Math.max(1, used));
        Box last = lines.below(Math.max(used, lines.heights().count() - 1));
        placer.add(scene.refersTo(Sign.LAST_STABLE_OFFSET), () -> lastStableOffset(afterGroups));
        placer.add(
                scene.refersTo(Sign.ACL),
                () -> new AclMarks(lines.drawing(), scene).ofTopic(lines, last));
        new RecordTimes(lines, scene).draw(cells);
        BatchSigns batches = new BatchSigns(scene);
        if (batches.isLessonAboutBatches() && batches.showsBytes()) {
            placer.add(
                    true,
                    () ->
                            new BatchBytes(lines, Colour.hueText(scene.hue(id)))
                                    .draw(lines.below(0), cells));
        }
        // The groups that a text refers to are laid out first.
        plain.stream()
                .sorted(
                        Comparator.comparing(
                                group -> !scene.refersTo(new Subject.OfGroup(group.name()))))
                .forEach(group ->
                        add(
                                lines.below(plain.indexOf(group)),
                                ProgressRule.of(scene, contents, group, log.row(), cells)));
        List<Box> free = new ArrayList<>(lines.all(false));
        Collections.rotate(free, shown.isEmpty() ? 0 : 1);
        placer.add(scene.refersTo(Sign.SIZE_LIMIT), () -> new SizeRuler(lines, scene).draw(free));
    }

    private void add(Box line, ProgressRule rule) {
        Placer placer = lines.placer();
        ReadTicks ticks = new ReadTicks(lines, line, rule.readings());
        ticks.reserveSpace();
        rule.continued()
                .ifPresent(note ->
                        placer.add(
                                scene.refersTo(Sign.CONTINUED),
                                new ContinuedMark(lines, note)::draw));
        placer.add(scene.refersTo(SignTrait.DRAWN_WITH_PROGRESS), () -> progress(line, rule));
        rule.read()
                .ifPresent(note ->
                        placer.add(
                                note.isReferenced() && lines.heights().hangsFlags(),
                                () -> {
                                    if (scene.refersTo(Sign.READ) || !ticks.wouldEndEarly()) {
                                        ticks.draw(note);
                                    }
                                }));
    }

    private void progress(Box line, ProgressRule rule) {
        PositionMarks next =
                rule.position()
                        .map(note -> new PositionMarks(lines, line, rule.readings(), note))
                        .orElse(null);
        CommittedFlags flag =
                rule.committed().map(note -> new CommittedFlags(lines, rule, note)).orElse(null);
        Box spare = lines.spare();
        boolean positionGivesWay =
                lines.heights().hangsFlags()
                        && !scene.refersTo(Sign.POSITION)
                        && lines.above() != null;
        if (positionGivesWay
                || (spare != null
                        && (next == null ? lines.taken().isFree(spare) : next.fitsSpare()))) {
            // The position mark comes last, because it has the most candidate positions and forms.
            if (lines.heights().hangsFlags()
                    && (scene.refersTo(Sign.COMMITTED)
                            || !(scene.refersTo(Sign.LAG) || scene.refersTo(Sign.UNREAD)))) {
                var _ = flag(flag, line, rule, null);
                brackets(line, rule, null);
            } else {
                brackets(line, rule, null);
                var _ = flag(flag, line, rule, null);
            }
            Optional.ofNullable(next).ifPresent(PositionMarks::next);
            return;
        }
        // In a low row, the flag also stands for the position if both are at the same offset.
        boolean isOneSign =
                flag != null
                        && next != null
                        && lines.above() == null
                        && rule.flagOffset() == rule.readings().next()
                        && !next.leavesRoom(flag.width());
        Box position = next == null || isOneSign ? null : next.next();
        if (isOneSign && flag != null && next != null && next.note().isReferenced()) {
            flag = new CommittedFlags(lines, rule, rule.standingForPosition(flag.note()));
        }
        Box box = flag(flag, line, rule, position);
        if (isOneSign && next != null && box != null) {
            lines.drawing()
                    .add(next.note().withTip("").element(next.note().forms().getFirst(), box));
        }
        brackets(line, rule, position);
    }

    private @Nullable Box flag(
            @Nullable CommittedFlags flag, Box line, ProgressRule rule, @Nullable Box position) {
        Box box = flag == null ? null : flag.draw(line, position);
        if (box != null) {
            new ResetMarks(lines, rule, box).draw();
        } else {
            Stream.of(rule.committed(), rule.reset(), rule.refusedReset())
                    .flatMap(Optional::stream)
                    .forEach(lines::addIfReferenced);
        }
        return box;
    }

    private void brackets(Box line, ProgressRule rule, @Nullable Box position) {
        Stream.of(rule.notDone(), rule.waiting())
                .flatMap(Optional::stream)
                .forEach(note ->
                        new WaitingBrackets(lines, line, rule.readings()).draw(note, position));
    }

    private void lastStableOffset(Box line) {
        ReplicaView log = lines.log().row().log();
        if (!GroupProgress.isHeldBack(log) || !scene.shows(Sign.LAST_STABLE_OFFSET)) {
            return;
        }
        String text = say("last stable offset: %s", NumberFormats.grouped(log.lastStableOffset()));
        LogTrack track = lines.track();
        Box room =
                new Box(
                        track.box().x(),
                        line.y(),
                        track.box().width(),
                        Math.min(line.height(), MarkNames.LINE));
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
                                Colour.ACCENT);
        Note note =
                scene.note(
                                "last-stable-offset-" + log.id(),
                                Note.Look.STRONG,
                                SignMeaning.of(
                                        Sign.LAST_STABLE_OFFSET, Colour.ACCENT, lines.replica()),
                                text,
                                say(
                                        "last stable: %s",
                                        NumberFormats.grouped(log.lastStableOffset())))
                        .withTip(text);
        if (box == null) {
            lines.addIfReferenced(
                    lines.track().window().shows(log.lastStableOffset())
                            ? note.after(
                                    new Range(log.lastStableOffset(), log.lastStableOffset() + 1))
                            : note);
        } else {
            lines.drawing().add(note.element(text, box));
        }
    }
}
