package dev.vitrine.presenter;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.PuzzleCounts;
import dev.vitrine.lesson.PuzzleVerdict;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.FindingsFeed;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.player.replay.PuzzleAttempt;

import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The view model of a puzzle. In the second half, [ChallengeModel] has the settings and the test.
public final class PuzzleModel {
    /// How long snapshots still count after a verdict, because events were under way. All durations
    /// in this class are in the cluster's time.
    private static final long AFTER_VERDICT_MS = 1_000;

    private static final long REPLAY_MS_MIN = 3_000;
    private static final long REPLAY_MS_MAX = 12_000;

    /// A replay begins this long before the cause.
    private static final long LEAD_MS = 1_500;

    private final ChallengeModel challenge;
    private final ObjectProperty<@Nullable Lesson> lesson =
            new SimpleObjectProperty<>(this, "lesson");
    private final ObjectProperty<PuzzleAttempt.State> state =
            new SimpleObjectProperty<>(this, "state", PuzzleAttempt.State.STARTING);
    private final IntegerProperty hint = new SimpleIntegerProperty(this, "hint");
    private final BooleanProperty searching = new SimpleBooleanProperty(this, "searching");
    private final ObjectProperty<Snapshot> cluster =
            new SimpleObjectProperty<>(this, "cluster", Snapshot.EMPTY);
    private final ObjectProperty<PuzzleVerdict> verdict =
            new SimpleObjectProperty<>(this, "verdict", PuzzleVerdict.NONE);
    private final FindingsFeed findings = new FindingsFeed();
    private long stoppedAtMs = Long.MAX_VALUE;
    private String lastId = "";

    /// The state at the last move, of the student or of the test.
    private Snapshot countedFrom = Snapshot.EMPTY;

    private long outOfSequence;

    /// The counts at the win; null if the test plays other moves than the student's.
    private @Nullable PuzzleCounts atWin;

    PuzzleModel(ChallengeModel challenge) {
        this.challenge = challenge;
        challenge
                .lessonProperty()
                .subscribe((_, next) -> {
                    if (next != null && next.puzzle() != null) {
                        lesson.set(next);
                    }
                });
        challenge.stateProperty().subscribe(this::updateVerdict);
        state.subscribe(this::updateVerdict);
    }

    /// Begins the first half. If the puzzle is the same as before, it keeps its hint.
    public void begin(Lesson next) {
        if (!next.id().equals(lastId)) {
            hint.set(0);
        }
        lastId = next.id();
        forgetCounts();
        lesson.set(next);
    }

    public void leave() {
        lesson.set(null);
        state.set(PuzzleAttempt.State.STARTING);
        searching.set(false);
        cluster.set(Snapshot.EMPTY);
        updateVerdict();
    }

    /// The puzzle, in either half; empty while the window shows no puzzle.
    public Optional<Puzzle> puzzle() {
        return Optional.ofNullable(lesson.get()).map(Lesson::puzzle);
    }

    public boolean isShown() {
        return lesson.get() != null;
    }

    /// Whether the second half is shown.
    public boolean isPreventing() {
        return isShown() && challenge.challenge() != null;
    }

    /// Whether the student can make moves.
    public boolean isSolving() {
        return isShown() && !isPreventing() && !isWon();
    }

    public boolean isWon() {
        return isShown() && state.get().phase() == PuzzleAttempt.Phase.WON;
    }

    /// Whether the puzzle is won, or the test of the second half is over.
    public boolean hasVerdict() {
        return isWon() || (isShown() && challenge.hasVerdict());
    }

    /// Whether the verdict is about a harm.
    public boolean hasHarm() {
        return isWon() || (isShown() && challenge.hasFailedFact());
    }

    /// Stores the state at which the cluster stopped. Call it before a verdict.
    ///
    /// @param atMs when the cluster's time stopped
    /// @param atLastMove the snapshot from which read records are counted
    /// @param recordsOutOfSequence the number of records that were read after a newer record with
    ///   their key
    public void setStopped(long atMs, Snapshot atLastMove, long recordsOutOfSequence) {
        countedFrom = atLastMove;
        stoppedAtMs = atMs;
        outOfSequence = recordsOutOfSequence;
    }

    /// Stores the record counts at the win, for comparison with a test that plays the same moves.
    public void keepCounts() {
        atWin = counts().orElse(null);
    }

    public void forgetCounts() {
        atWin = null;
    }

    private Optional<PuzzleCounts> counts() {
        return puzzle().map(it -> PuzzleCounts.of(it, countedFrom, cluster.get(), outOfSequence));
    }

    /// The text that compares the record counts of the test with the counts at the win.
    public String comparison() {
        return counts().map(now -> now.comparedWith(atWin)).orElse("");
    }

    /// The number of records that producers have given up in this run.
    public long failedRecords() {
        return counts().map(it -> it.count(PuzzleCounts.Count.FAILED)).orElse(0L);
    }

    public long stoppedAtMs() {
        return stoppedAtMs;
    }

    /// Where the replay of a verdict begins, in the cluster's time.
    public long replayStartMs() {
        Trouble trouble = verdict.get().trouble();
        long fromMs =
                stoppedAtMs
                        - Math.max(REPLAY_MS_MIN, puzzle().map(it -> it.goal().forMs()).orElse(0L));
        Cause cause = trouble == null ? null : trouble.cause();
        if (cause != null && cause.sinceMs() > 0) {
            fromMs = Math.min(fromMs, cause.sinceMs());
        }
        return Math.max(fromMs - LEAD_MS, stoppedAtMs - REPLAY_MS_MAX);
    }

    /// Takes a new snapshot of the cluster. Ignores snapshots from well after a verdict, because
    /// the cluster then continues only in the window with all panels.
    public void observe(Snapshot now) {
        if (isShown() && (!hasVerdict() || now.atMs() - AFTER_VERDICT_MS <= stoppedAtMs)) {
            cluster.set(now);
            updateVerdict();
        }
    }

    private void updateVerdict() {
        verdict.set(
                puzzle().filter(_ -> hasHarm())
                        .map(it -> PuzzleVerdict.since(it, countedFrom, cluster.get()))
                        .orElse(PuzzleVerdict.NONE));
    }

    /// The worst trouble that the moves have caused so far.
    public Optional<Trouble> trouble() {
        return state.get().history().isEmpty()
                ? Optional.empty()
                : findings.of(cluster.get()).all().stream()
                        .filter(Finding::isStanding)
                        .flatMap(each -> Stream.ofNullable(each.trouble()))
                        .findFirst();
    }

    private List<String> hints() {
        return puzzle().map(it -> isPreventing() ? it.prevention().hints() : it.hints())
                .orElse(List.of());
    }

    /// Shows the next hint of this half; after the last one the first.
    public void showHint() {
        hintProperty().set(hintProperty().get() % Math.max(1, hints().size()) + 1);
    }

    /// `Hint 1 of 3`, for the button that shows it; empty if there is none.
    public String nextHint() {
        return hints().isEmpty()
                ? ""
                : say("Hint %d of %d", hintProperty().get() % hints().size() + 1, hints().size());
    }

    /// The hint that the student has asked for, with its number.
    public Optional<String> hint() {
        int shown = Math.min(hintProperty().get(), hints().size());
        return shown == 0
                ? Optional.empty()
                : Optional.of(
                        say("Hint %d of %d", shown, hints().size())
                                + ": "
                                + hints().get(shown - 1));
    }

    private IntegerProperty hintProperty() {
        return isPreventing() ? challenge.hintProperty() : hint;
    }

    /// The observables on which the puzzle's texts depend, apart from the state of the cluster.
    public List<Observable> changes() {
        return List.of(
                lesson,
                state,
                hint,
                searching,
                verdict,
                challenge.stateProperty(),
                challenge.hintProperty(),
                challenge.eventProperty());
    }

    /// Null while the window shows no puzzle.
    public ReadOnlyObjectProperty<@Nullable Lesson> lessonProperty() {
        return lesson;
    }

    public ObjectProperty<PuzzleAttempt.State> stateProperty() {
        return state;
    }

    /// Whether the student waits for the search that prepares the second half.
    public BooleanProperty searchingProperty() {
        return searching;
    }

    /// The present state, or the one at the verdict.
    public ReadOnlyObjectProperty<Snapshot> clusterProperty() {
        return cluster;
    }

    /// [PuzzleVerdict#NONE] unless the verdict is about a harm.
    public ReadOnlyObjectProperty<PuzzleVerdict> verdictProperty() {
        return verdict;
    }
}
