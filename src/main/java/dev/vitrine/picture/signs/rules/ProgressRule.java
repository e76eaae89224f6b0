package dev.vitrine.picture.signs.rules;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.NewOffsets;
import dev.vitrine.cluster.workload.ledger.GroupPosition.Read;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.OffsetResets.Rewind;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.RecordState;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.GroupProgress;
import dev.vitrine.picture.scene.ProgressFinder;
import dev.vitrine.picture.scene.ReadCells;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Creates the notes on a consumer group's progress in a leader's log. Each method returns one
/// note, or empty if the note does not apply or is not worth showing.
public record ProgressRule(StageScene scene, LogRow row, ReadCells readings) {
    /// @param cells the visible cells, without truncated records
    public static ProgressRule of(
            StageScene scene,
            RecordContents contents,
            GroupView group,
            LogRow row,
            List<Cell> cells) {
        return new ProgressRule(
                scene,
                row,
                new ReadCells(
                        new ProgressFinder(scene, contents).of(group, row.log().id()), cells));
    }

    /// The marks that a text refers to.
    public List<Note> named() {
        return Stream.of(
                        committed(),
                        position(),
                        continued(),
                        notDone(),
                        reset(),
                        refusedReset(),
                        read())
                .flatMap(Optional::stream)
                .filter(Note::isReferenced)
                .toList();
    }

    public GroupProgress progress() {
        return readings.progress();
    }

    private TopicPartition id() {
        return row.log().id();
    }

    private String group() {
        return scene.nameOf(progress().group().name());
    }

    private Subject replica() {
        return new Subject.OfReplica(id().topic(), id().partition(), row.log().node());
    }

    private SignMeaning meaning(Sign sign) {
        return progress().meaning(sign, progress().textColour(), replica());
    }

    private boolean isReferenced(Sign sign) {
        return scene.refersTo(sign) && scene.refersTo(meaning(sign));
    }

    /// Whether the step is about this group or about no group, or refers to one of this group's
    /// progress signs.
    private boolean matters() {
        return !scene.isAboutOtherGroups(progress().group(), id())
                || Sign.with(SignTrait.SAYS_PROGRESS).anyMatch(this::isReferenced);
    }

    private Note note(String what, Look look, SignMeaning meaning, List<String> forms) {
        return scene.note(
                row.id(what + "-" + progress().group().name()),
                look,
                meaning,
                forms.toArray(String[]::new));
    }

    /// Creates a note at an offset. Its id has no broker, so it stays the same after a leader
    /// change.
    private Note atOffset(String what, Sign sign, long offset, List<String> forms) {
        Note note =
                scene.note(
                        what + "-" + id() + "-" + progress().group().name(),
                        Look.PILL,
                        offset < 0 ? meaning(sign) : meaning(sign).at(offset, offset + 1),
                        forms.toArray(String[]::new));
        return offset < 0 ? note : note.before(offset);
    }

    public long flagOffset() {
        return progress().flagOffset(scene.snapshot(), id());
    }

    /// Whether the committed offset's flag may be shown. With transactions, "committed" has a
    /// second meaning, so a step with references must refer to the flag.
    private boolean hasFlag() {
        return scene.shows(Sign.COMMITTED)
                && (scene.snapshot().transactions().isEmpty()
                        || scene.has(Feature.UNNAMED_SIGNS)
                        || isReferenced(Sign.COMMITTED));
    }

    public Optional<Note> committed() {
        long offset = flagOffset();
        boolean isReferenced = isReferenced(Sign.COMMITTED);
        boolean isOneOfSeveral = scene.shownGroups().shown(id()).size() > 1;
        boolean distracts = offset < 0 && isOneOfSeveral && !scene.stepReferences().isEmpty();
        if (!isReferenced && (!hasFlag() || !matters() || distracts)) {
            return Optional.empty();
        }
        String brief =
                offset < 0
                        ? say("nothing committed")
                        : say(
                                offset == progress().committed()
                                        ? "committed %s"
                                        : "fetches at %s, no commit",
                                grouped(offset));
        String whole = group() + ": " + brief;
        List<String> forms =
                new ArrayList<>(isOneOfSeveral ? List.of(whole, brief) : List.of(brief));
        // During a question the explanation would be the answer.
        if (isReferenced && progress().committed() >= 0 && !scene.answers().isOpen()) {
            forms.addFirst(explained(forms.getFirst()));
        }
        return Optional.of(
                atOffset("committed", Sign.COMMITTED, progress().committed(), forms)
                        .withTip(whole));
    }

    /// A variant of the flag's note that also names the position, for when the position mark at the
    /// same offset does not fit.
    public Note standingForPosition(Note flag) {
        List<String> forms = new ArrayList<>(flag.forms());
        forms.addFirst(
                say(
                        "%s = next to read",
                        scene.shownGroups().shown(id()).size() > 1 ? flag.tip() : forms.getLast()));
        return atOffset("committed", Sign.COMMITTED, progress().committed(), forms)
                .withTip(flag.tip());
    }

    /// Appends the consequence of the committed offset (next record to read, or the lag), if no
    /// other sign shows it.
    private String explained(String text) {
        if (!progress().hasOwner()) {
            return say("%s = next to read", text);
        }
        long lag = Math.max(0, row.log().highWatermark() - progress().committed());
        boolean isAhead = progress().commitsFirst() && progress().passed() < progress().committed();
        return isAhead && scene.allows(Sign.LAG)
                ? say("%s, so the lag is %s", text, grouped(lag))
                : text;
    }

    /// The note at the offset that the group reads next. A partition without an owner needs none,
    /// because the flag shows where the next owner starts. Free play with several logs shows only
    /// ticks and flags.
    public Optional<Note> position() {
        long next = readings.next();
        // The mark would point at one of the answers to an open question.
        boolean isAsked = scene.answers().isOpen() && !scene.answers().in(id()).isEmpty();
        boolean isWanted =
                matters()
                        && (progress().hasOwner() || !hasFlag())
                        && !isAsked
                        && scene.shows(Sign.POSITION)
                        && (scene.has(Feature.SIGNS_AT_EACH_LOG) || scene.partitions().size() == 1);
        if (next < 0 || !(isWanted || isReferenced(Sign.POSITION))) {
            return Optional.empty();
        }
        List<String> forms =
                new ArrayList<>(
                        scene.explains(Term.OFFSET)
                                ? List.of(
                                        say("%s reads next: %s", group(), grouped(next)),
                                        say("next: %s", grouped(next)))
                                : List.of(say("next")));
        forms.add(say("next"));
        if (progress().skipsAborted()
                && GroupProgress.isHeldBack(row.log())
                && next == row.log().lastStableOffset()) {
            forms.set(0, say("%s must wait here", group()));
        }
        return Optional.of(atOffset("reads", Sign.POSITION, next, forms).withTip(forms.getFirst()));
    }

    /// The note at the offset where the group resumed after a break. It is omitted where an earlier
    /// takeover would contradict a step about a rebalance, a gap or another group.
    public Optional<Note> continued() {
        boolean isWanted =
                scene.refersTo(Sign.CONTINUED)
                        || (scene.shows(Sign.CONTINUED)
                                && !scene.answers().isOpen()
                                && !scene.refersTo(SignTrait.HIDES_CONTINUED)
                                && !scene.isAboutOtherGroups(progress().group(), id()));
        return Optional.ofNullable(
                        isWanted && !Continuation.isOld(readings, id(), scene)
                                ? Continuation.of(readings, row, scene)
                                : null)
                .map(it ->
                        note(
                                        "continued",
                                        Look.PILL,
                                        meaning(Sign.CONTINUED).at(it.offset(), it.offset() + 1),
                                        it.forms())
                                .before(it.offset()));
    }

    /// The note that represents the ticks at the records that the group has read.
    public Optional<Note> read() {
        boolean isWanted =
                scene.refersTo(Sign.READ)
                        || scene.isAbout(progress().group())
                        || scene.chapterNeeds().comparesGroups()
                        || scene.shownGroups().shown(id()).stream()
                                .noneMatch(other -> !other.isShared() && scene.isAbout(other));
        long count = progress().reads().stream().mapToLong(Read::offset).distinct().count();
        return isWanted && count > 0
                ? Optional.of(
                        note(
                                "read",
                                Look.STRONG,
                                meaning(Sign.READ).at(0, progress().passed()),
                                List.of("✓ " + say("%s read here", grouped(count)), "✓")))
                : Optional.empty();
    }

    private boolean hasBrackets() {
        return matters()
                && (scene.has(Feature.UNNAMED_SIGNS)
                        || scene.chapterRefersTo(SignTrait.BRINGS_LAG_BRACKETS));
    }

    /// The bracket at the records that the group has committed, but has not read.
    public Optional<Note> notDone() {
        // During a question the student draws this conclusion, from the flag and the ticks.
        boolean isAsked = scene.answers().isOpen() && !isReferenced(Sign.UNREAD);
        if (isAsked || !hasBrackets() || !scene.allows(Sign.COMMITTED)) {
            return Optional.empty();
        }
        String count =
                count(
                        Math.max(progress().passed(), progress().knownFrom()),
                        progress().committed());
        return bracket(
                Sign.UNREAD,
                Colour.WARNING_TEXT,
                readings::isOnlyCommitted,
                List.of(say("%s committed, but not done", count), say("%s not done", count)));
    }

    /// The bracket at the records that the group has neither read nor committed. A group without an
    /// owner gets it even before the lesson has introduced lag. Free play shows the lag instead, as
    /// its cards do.
    public Optional<Note> waiting() {
        long committed = progress().committed();
        long unread = Math.max(readings.next(), committed);
        long to = row.log().highWatermark();
        boolean isAway = scene.allows(Sign.COMMITTED) && !progress().hasOwner();
        if (unread < 0
                || unread >= to
                || scene.isOnItsWay(id(), to - 1, progress().clients())
                || !hasBrackets()
                || !(scene.allows(Sign.LAG) || isAway)) {
            return Optional.empty();
        }
        boolean isLag =
                !canCountFrom(unread)
                        || (committed >= 0 && scene.has(Feature.ALL_LAGS) && scene.allows(Sign.LAG))
                        || (unread == committed && isReadOutside());
        long from = isLag ? committed : unread;
        if (from < 0) {
            return Optional.empty();
        }
        // Beside the rule for commits, "waiting" would read as "not fetched yet".
        String text =
                isLag
                        ? say("lag %s", grouped(to - from))
                        : say(
                                isReferenced(Sign.COMMIT_RULE) ? "%s not done" : "%s waiting",
                                count(from, to));
        List<String> forms = new ArrayList<>(List.of(text));
        long deleted = isLag ? 0 : deletedFrom(from);
        if (from == progress().committed() && explainsLag(scene, replica())) {
            forms.addFirst(
                    grouped(to)
                            + " − "
                            + grouped(from)
                            + " = "
                            + say("lag %s", grouped(to - from)));
            forms.addFirst(
                    say(
                            "end %s − committed %s = lag %s",
                            grouped(to), grouped(from), grouped(to - from)));
        } else if (deleted > 0) {
            forms.addFirst(say("%s (+ %s deleted)", text, deleted));
        }
        return bracket(
                Sign.LAG,
                progress().textColour(),
                cell -> from <= cell.offset() && cell.offset() < to && readings.gets(cell),
                forms);
    }

    /// Whether external clients read the partition. A broker cannot see which records they have
    /// processed.
    private boolean isReadOutside() {
        return scene.snapshot().isWatched()
                || (progress().hasOwner()
                        && progress().clients().stream()
                                .anyMatch(each -> each.isHere() && !each.inApp()));
    }

    /// Whether the records from an offset on can be counted. Outside the visible cells, it is
    /// unknown which records compaction has removed.
    private boolean canCountFrom(long offset) {
        long first = Math.max(offset, row.log().logStartOffset());
        return first >= row.log().compactedTo()
                || readings.cells().stream().anyMatch(cell -> cell.offset() <= first);
    }

    /// The number of deleted records from an offset on, which Kafka's lag includes. Outside the
    /// visible cells, only the records before the log start offset are known to be deleted.
    private long deletedFrom(long from) {
        List<Cell> cells = readings.cells();
        return cells.isEmpty() || cells.getFirst().offset() > from
                ? row.log().logStartOffset() - from
                : cells.stream()
                        .filter(cell ->
                                from <= cell.offset() && cell.state() == RecordState.DELETED)
                        .count();
    }

    /// Whether the texts refer both to the lag in a log and to the high watermark from which it is
    /// computed.
    public static boolean explainsLag(StageScene scene, Subject replica) {
        return scene.refersTo(SignMeaning.of(Sign.LAG, Colour.TEXT, replica))
                && scene.refersTo(SignMeaning.of(Sign.HIGH_WATERMARK, Colour.TEXT, replica));
    }

    private Optional<Note> bracket(
            Sign sign, Colour colour, Predicate<Cell> isMeant, List<String> forms) {
        List<Cell> cells = readings.cells().stream().filter(isMeant).toList();
        return cells.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        note(
                                        sign.word(),
                                        Look.BRACKET,
                                        progress().meaning(sign, colour, replica()),
                                        forms)
                                .along(cells.getFirst().offset(), cells.getLast().offset() + 1));
    }

    /// The formatted number of records for the group between two offsets. Outside the visible
    /// cells, each offset counts as one record.
    private String count(long from, long to) {
        long first = Math.max(from, row.log().logStartOffset());
        long end = Math.min(to, row.log().logEndOffset());
        long others =
                readings.cells().stream()
                        .filter(cell ->
                                first <= cell.offset()
                                        && cell.offset() < end
                                        && (!readings.gets(cell) || readings.isDeadLetter(cell)))
                        .count();
        return grouped(end - first - others);
    }

    public Optional<Rewind> rewind() {
        return progress().group().past().resets().rewinds().stream()
                .filter(each -> each.id().equals(id()))
                .reduce((_, next) -> next);
    }

    /// The note at the committed offset before a reset; empty unless a text refers to it.
    public Optional<Note> reset() {
        return rewind().map(it ->
                        note(
                                        "reset",
                                        Look.PILL,
                                        meaning(Sign.RESET),
                                        List.of(
                                                say("before the reset: %s", grouped(it.from())),
                                                say("before: %s", grouped(it.from()))))
                                .before(it.from()))
                .filter(Note::isReferenced);
    }

    /// The note with the time to which the step has reset the group. The time comes from the step's
    /// action, because the brokers learn only the offset.
    public Optional<Note> resetTime() {
        for (Action action : scene.actions()) {
            if (action instanceof Action.SetOffsets(var offsets)
                    && offsets.group().equals(progress().group().name())
                    && offsets.topic().equals(id().topic())
                    && offsets.position() instanceof NewOffsets.Position.Time(var time)
                    && isFirstFrom(time.epochMs())) {
                return reset().map(_ ->
                        note(
                                "reset-time",
                                Look.FILLED_PILL,
                                progress().meaning(Sign.RESET, Colour.ACCENT, replica()),
                                List.of(say("reset to %s", time.timeOfDay()))));
            }
        }
        return Optional.empty();
    }

    /// Whether the committed offset is at the first record from the given time on. If not, another
    /// reset may have set it.
    private boolean isFirstFrom(long timeMs) {
        return readings.cells().stream()
                .flatMap(cell -> Stream.ofNullable(cell.record()))
                .filter(record -> record.timestampMs() >= timeMs)
                .limit(1)
                .anyMatch(record -> record.offset() == progress().committed());
    }

    public Optional<Note> refusedReset() {
        GroupView group = progress().group();
        return group.past().resets().refused() > 0
                        && !group.members().isEmpty()
                        && scene.shows(meaning(Sign.RESET_REFUSED))
                ? Optional.of(
                        note(
                                "reset-refused",
                                Look.FILLED_PILL,
                                progress()
                                        .meaning(Sign.RESET_REFUSED, Colour.DANGER_TEXT, replica()),
                                List.of(
                                        say("reset refused: the group still runs"),
                                        say("reset refused"))))
                : Optional.empty();
    }

    /// Whether a text refers to the group's lag, which begins at its flag.
    public boolean isLagNamed() {
        return isReferenced(Sign.LAG);
    }
}
