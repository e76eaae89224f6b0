package dev.vitrine.picture.signs.rules;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.scene.GroupProgress;
import dev.vitrine.picture.scene.ReadCells;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.Traces;
import dev.vitrine.picture.shapes.NumberFormats;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The offset at which a group last resumed reading a log after a break, and a label that gives the
/// reason.
///
/// @param offset of the first record after the break
/// @param forms alternative texts, the longest first
public record Continuation(long offset, List<String> forms) {
    /// Null without a break, and after an offset reset, because the group will then continue
    /// elsewhere.
    public static @Nullable Continuation of(ReadCells readings, LogRow row, StageScene scene) {
        TopicPartition id = row.log().id();
        ReadCells.Break last = readings.lastBreak();
        boolean isReset =
                readings.progress().group().past().resets().rewinds().stream()
                        .anyMatch(each -> each.id().equals(id));
        if (last == null || isReset) {
            return null;
        }
        long offset = readings.began(last);
        List<String> forms = new ArrayList<>(forms(readings, last, row.isCompacted(), scene));
        forms.add(say("from %s", NumberFormats.grouped(offset)));
        return new Continuation(offset, List.copyOf(forms));
    }

    /// Whether the last break is a takeover, and a later rebalance has moved only other partitions.
    /// Its mark would then look as if the member had gone back. False if a text refers to the
    /// partition.
    public static boolean isOld(ReadCells readings, TopicPartition id, StageScene scene) {
        ReadCells.Break last = readings.lastBreak();
        return last != null
                && last.changesMember()
                && Traces.hasStayed(readings.progress().group(), id)
                && !scene.refersTo(new Subject.OfPartition(id.topic(), id.partition()));
    }

    private static List<String> forms(
            ReadCells readings, ReadCells.Break last, boolean isCompacted, StageScene scene) {
        String offset = NumberFormats.grouped(readings.began(last));
        String place =
                scene.explains(Term.COMMITTED_OFFSET) && readings.beganAtCommit(last)
                        ? say("committed %s", offset)
                        : offset;
        String name = scene.nameOf(last.after().consumer());
        GroupProgress progress = readings.progress();
        if (new GroupPosition(progress.reads(), progress.knownFrom())
                .endsLate(progress.committed())) {
            String other = scene.nameOf(last.before().consumer());
            return List.of(
                    say("done twice: first by %s, then too late by %s", other, name),
                    say("%s finished it too late", name),
                    say("too late"));
        }
        if (last.changesMember()) {
            return List.of(
                    say("%s took over at %s", name, place),
                    say("continued at %s", place),
                    say("continued at %s", offset));
        }
        if (last.isRestart() && isCompacted && readings.passesDeleted(last)) {
            return List.of(say("%s went on after the gap", name), say("after the gap"));
        }
        if (last.isRestart()) {
            return List.of(
                    say("%s restarted at %s", name, place),
                    say("restarted at %s", place),
                    say("restarted at %s", offset));
        }
        return List.of(
                last.goesBack() ? say("went back to %s", offset) : say("jumped to %s", offset));
    }
}
