package dev.vitrine.picture.signs.rules;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.scene.CellRun;
import dev.vitrine.picture.scene.ShareState;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.projection.snapshot.ShareSpan;
import dev.vitrine.projection.snapshot.SharedPartition;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;

/// What a share group has done with each record. The cards have lines of their own for that, so
/// this is for the grid.
final class ShareRule implements SignRule {
    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        StageContent content = notes.content();
        if (!content.isGrid() || !content.options().isLesson() || replica.cells().isEmpty()) {
            return;
        }
        for (GroupView group : content.readingGroups().shown(replica.id())) {
            if (group.isShared()) {
                SharedPartition partition = group.shares().of(replica.id());
                for (CellRun<ShareSpan> run :
                        CellRun.of(replica.cells(), cell -> partition.at(cell.offset()))) {
                    if (run.value().hasRecords()) {
                        span(replica, new ShareState(group, run.value()), run, notes);
                    }
                }
            }
        }
    }

    private static void span(
            ShownReplica replica, ShareState state, CellRun<ShareSpan> run, Notes notes) {
        ShareSpan span = run.value();
        String word = say(span.word());
        String who = state.byWhom(notes.content().options().names());
        String count = span.deliveries() > 1 ? " " + span.deliveries() + "×" : "";
        String group = state.group().name();
        notes.add(
                replica.note(
                                state.sign().word() + "-" + group,
                                state.meaning(state.sign(), replica.subject()),
                                Look.BAR,
                                (who.isEmpty() ? word : word + ": " + who) + count,
                                (span.isLocked() ? who : word) + count,
                                word + count)
                        .withTip(say(span.message()))
                        .over(run.from(), run.to()));
        // Beside a repeat, a first delivery is no news.
        if (span.deliveries() == 1
                && notes.content().options().references().stream()
                        .noneMatch(each -> each.sign() == Sign.DELIVERIES && each.offsets() != null)
                && state.group().shares().of(replica.id()).spans().stream()
                        .anyMatch(each -> each.deliveries() > 1)) {
            return;
        }
        notes.addIfNamed(
                replica.note(
                                "deliveries-" + group,
                                state.meaning(Sign.DELIVERIES, replica.subject()),
                                Look.STRONG,
                                say("delivery %s", span.deliveries()),
                                span.deliveries() + "×")
                        .over(run.from(), run.to()));
    }
}
