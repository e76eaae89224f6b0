package dev.vitrine.presenter;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.presenter.LessonModel.Verdict;

import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The view model of a challenge: its state, settings, hints and test results.
///
/// ```text
/// STARTING ─→ CHANGING ─→ TESTING ─→ PASSED
///     ▲                      ├─────→ FAILED ───┐
///     │                      └─────→ BROKEN ───┤     the test had no result
///     └────── changes, and tests again ────────┘
/// ```
public final class ChallengeModel {
    public enum State {
        /// The cluster starts and gets the settings that the student has chosen before.
        STARTING,
        /// The student changes the cluster.
        CHANGING,
        TESTING,
        PASSED,
        FAILED,
        BROKEN
    }

    /// A fact that the test checks.
    ///
    /// @param found what the test found, as a sentence; empty if the fact holds or is open
    public record Result(String id, String text, Verdict verdict, String found) {
        public String sign() {
            return switch (verdict) {
                case OPEN, SO_FAR -> "○";
                case HOLDS -> "✓";
                case FAILS -> "✗";
            };
        }
    }

    private final ObjectProperty<@Nullable Lesson> lesson =
            new SimpleObjectProperty<>(this, "lesson");
    private final ObjectProperty<State> state =
            new SimpleObjectProperty<>(this, "state", State.STARTING);
    private final ObservableList<Result> results = FXCollections.observableArrayList();
    private final ObjectProperty<Map<String, String>> values =
            new SimpleObjectProperty<>(this, "values", Map.of());
    private final IntegerProperty hint = new SimpleIntegerProperty(this, "hint");
    private Lesson.@Nullable Step step;
    private final StringProperty event = new SimpleStringProperty(this, "event", "");
    private Map<String, String> unchanged = Map.of();

    /// Resets the model for a lesson that begins.
    ///
    /// @param again whether the student retries the same challenge, which then keeps its results,
    ///   values and hint
    public void begin(Lesson next, boolean again) {
        if (!again) {
            hint.set(0);
            values.set(Map.of());
            results.setAll(next.isChallenge() ? open(next) : List.of());
        }
        event.set("");
        state.set(State.STARTING);
        lesson.set(next.isChallenge() ? next : null);
    }

    private static List<Result> open(Lesson of) {
        return of.facts().stream()
                .map(fact -> new Result(fact.id(), fact.text(), Verdict.OPEN, ""))
                .toList();
    }

    public void leave() {
        lesson.set(null);
    }

    /// Resets all results to open, and enters the state `TESTING`.
    public void beginTest() {
        Lesson now = lesson.get();
        if (now != null) {
            results.setAll(open(now));
        }
        event.set("");
        state.set(State.TESTING);
    }

    /// Shows the result of a fact.
    public void show(FactResult result) {
        Expectation fact = result.fact();
        results.replaceAll(each ->
                each.id().equals(fact.id())
                        ? new Result(
                                fact.id(),
                                fact.text(),
                                result.holds() ? Verdict.HOLDS : Verdict.FAILS,
                                result.otherwise().isEmpty() && !result.holds()
                                        ? result.found()
                                        : result.otherwise())
                        : each);
    }

    /// Ends the test, and derives the state from the outcome. A puzzle that passes only by chance
    /// fails.
    public void end(LessonOutcome outcome) {
        if (outcome.passed() && passedByChance()) {
            event.set(
                    say(
                            "The harm did not come this time, but only by chance. Your settings do"
                                    + " not prevent it."));
            state.set(State.FAILED);
        } else if (outcome.broken().isEmpty()) {
            event.set("");
            state.set(outcome.passed() ? State.PASSED : State.FAILED);
        } else {
            event.set(say("The test has no result: %s.", outcome.broken()));
            state.set(State.BROKEN);
        }
    }

    /// Whether a puzzle's test can have passed only by chance, because the settings contain no
    /// remedy. The moves of a puzzle do not cause their harm in every run.
    private boolean passedByChance() {
        Lesson now = lesson.get();
        return now != null
                && now.puzzle() != null
                && (values.get().equals(unchanged) || remedy().isEmpty());
    }

    /// @param all the values with which the cluster has started
    public void setUnchanged(Map<String, String> all) {
        unchanged = all;
    }

    /// Whether the test has a verdict, and at least one fact fails.
    public boolean hasFailedFact() {
        return hasVerdict() && results.stream().anyMatch(each -> each.verdict() == Verdict.FAILS);
    }

    /// The main sentence of the strip: the goal, the current event of the test, or the result.
    public String sentence() {
        Lesson shown = lesson.get();
        Challenge now = challenge();
        if (shown == null || now == null || !event.get().isEmpty()) {
            return event.get();
        }
        return switch (state.get()) {
            case STARTING, CHANGING, TESTING -> shown.summary();
            case FAILED, BROKEN -> say("The cluster does not pass the test yet. Change a setting.");
            case PASSED ->
                    remedy().map(Puzzle.Remedy::explanation)
                            .orElse(
                                    now.success().isEmpty()
                                            ? say("The cluster passes the test.")
                                            : now.success());
        };
    }

    /// The sentence on the cost of a puzzle's remedy; empty until the remedy has passed the test.
    public Optional<String> cost() {
        return remedy().filter(_ -> state.get() == State.PASSED)
                .map(it -> say("The cost: %s", it.cost()));
    }

    /// Whether the chosen remedy accepts another harm.
    public boolean isLessSafe() {
        return remedy().filter(Puzzle.Remedy::isLessSafe).isPresent();
    }

    private Optional<Puzzle.Remedy> remedy() {
        Puzzle puzzle = Optional.ofNullable(lesson.get()).map(Lesson::puzzle).orElse(null);
        Challenge now = challenge();
        if (puzzle == null || now == null) {
            return Optional.empty();
        }
        List<ChangeableSetting> changed =
                now.mayChange().stream()
                        .filter(each ->
                                !Objects.equals(
                                        values.get().get(each.key()), unchanged.get(each.key())))
                        .toList();
        // The puzzle's own remedies are about the settings that its file lists.
        List<ChangeableSetting> undone =
                changed.stream()
                        .filter(each ->
                                puzzle.prevention().mayChange().stream()
                                        .noneMatch(own -> own.setting().equals(each.setting())))
                        .toList();
        Optional<Puzzle.Remedy> undo =
                undone.stream()
                        .findFirst()
                        .map(each ->
                                new Puzzle.Remedy(
                                        Map.of(),
                                        say(
                                                "You have undone your change of “%s”. So your moves"
                                                        + " do no harm.",
                                                SettingText.name(each)),
                                        say(
                                                "The cluster is not safer than at the start. The"
                                                        + " same change would do the harm again."),
                                        false));
        return undone.size() == changed.size() && undo.isPresent()
                ? undo
                : puzzle.prevention().remedyOf(values.get()).or(() -> undo);
    }

    /// Whether a challenge is shown, and its test is passed or failed.
    public boolean hasVerdict() {
        State now = state.get();
        return lesson.get() != null && (now == State.PASSED || now == State.FAILED);
    }

    /// Whether the test is over and not passed. Settings that the student changes now apply to the
    /// next cluster.
    public boolean isToBeRepeated() {
        return state.get() == State.FAILED || state.get() == State.BROKEN;
    }

    /// Shows the next hint; after the last one the first.
    public void showHint() {
        Challenge now = challenge();
        if (now != null && !now.hints().isEmpty()) {
            hint.set(hint.get() % now.hints().size() + 1);
        }
    }

    /// Stores the present value of a setting.
    public void setValue(String key, String value) {
        Map<String, String> changed = new LinkedHashMap<>(values.get());
        changed.put(key, value);
        values.set(changed);
    }

    public @Nullable Challenge challenge() {
        Lesson now = lesson.get();
        return now == null ? null : now.challenge();
    }

    /// Null when the window shows no challenge.
    public ObjectProperty<@Nullable Lesson> lessonProperty() {
        return lesson;
    }

    public ObjectProperty<State> stateProperty() {
        return state;
    }

    public ObservableList<Result> results() {
        return results;
    }

    /// The present values of the settings, by [dev.vitrine.lesson.ChangeableSetting#key].
    public ObjectProperty<Map<String, String>> valuesProperty() {
        return values;
    }

    /// The number of the hint that is shown, from 1; 0 for none.
    public IntegerProperty hintProperty() {
        return hint;
    }

    /// The sentence on the test's current action, or on why it has failed or has no result; may be
    /// empty.
    public StringProperty eventProperty() {
        return event;
    }

    /// The step of the test that has begun last; null before the first.
    public Lesson.@Nullable Step step() {
        return step;
    }

    public void setStep(Lesson.Step begun) {
        step = begun;
    }
}
