package dev.vitrine.classroom.exercise;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Exercise;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.expression.Results;
import dev.vitrine.lesson.expression.Results.Mismatch;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.account.Account;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Plays one test with the student's program, and finds its verdict.
final class ProgramTest implements Audience, AutoCloseable {
    /// A program that makes a client for each record has many.
    private static final int ACCOUNTS_MAX = 4;

    private final int number;
    private final Player player;
    private final Exercise exercise;
    private final Chapter test;
    private final TestListener listener;
    private final ProgramOutput output;
    private final StudentProgram program;

    /// The waits of the present step that have not begun.
    private final Deque<Wait> waits = new ArrayDeque<>();

    /// Null while the test does not wait.
    private @Nullable Wait awaited;

    private String explanation = "";
    private List<String> account = List.of();
    private @Nullable Failure failure;
    private List<Mismatch> findings = List.of();

    ProgramTest(int number, Player player, ProgramCommand command, TestListener listener) {
        this.number = number;
        this.player = player;
        this.exercise = Objects.requireNonNull(player.lesson().exercise());
        this.test = player.lesson().chapters().getFirst();
        this.listener = listener;
        this.output = new ProgramOutput(listener::onProgram);
        this.program = new StudentProgram(exercise, command, player, output);
    }

    TestResult play() throws InterruptedException {
        player.setProgram(program);
        LessonOutcome outcome = player.play(this);
        long momentMs = momentMs();
        program.close();
        Failure failed = failure;
        return new TestResult(
                number,
                test.title(),
                failed == null ? Verdict.PASSED : failed.verdict(),
                failed == null ? explanation : failed.reason(),
                failed == null ? "" : failed.detail(),
                findings,
                momentMs,
                outcome.tookMs(),
                output.kept(),
                account);
    }

    private long momentMs() {
        return player.run().executor().actionLog().actionsUntil(Long.MAX_VALUE).stream()
                .filter(done -> done.scripted() && causesTrouble(done.action()))
                .mapToLong(ActionLog.Done::atMs)
                .findFirst()
                .orElse(player.run().cluster().clock().nowMs());
    }

    private static boolean causesTrouble(Action action) {
        return action instanceof Action.KillProgram
                || (action instanceof Action.Break(var template)
                        && (template.fault() instanceof Fault.Kill
                                || template.fault() instanceof Fault.Release));
    }

    @Override
    public boolean isPerson() {
        return listener.isPerson();
    }

    @Override
    public void onStep(String stepNumber, Step step) {
        awaited = null;
        waits.clear();
        waits.addAll(step.waits());
    }

    @Override
    public void onNarration(String words) {
        listener.onNarration(words);
    }

    @Override
    public void onWait(String words) {
        awaited = waits.poll();
    }

    @Override
    public void onExplanation(String words) {
        explanation = words;
    }

    /// The last call in which the player knows the state.
    @Override
    public void onEnd(LessonOutcome outcome) {
        Snapshot now = player.now();
        Results results = program.facts(now).results(exercise.writes());
        failure = program.failure().orElseGet(() -> failureOf(outcome, now));
        if (failure != null) {
            account = accounts(now);
        }
        if (results != null) {
            findings = results.findings().stream().filter(this::isReported).toList();
        }
    }

    private List<String> accounts(Snapshot now) {
        List<String> clients =
                now.usage().accounts().all().keySet().stream()
                        .filter(name -> player.run().executor().startOf(name).isEmpty())
                        .toList();
        int more = clients.size() - ACCOUNTS_MAX;
        return Stream.concat(
                        clients.stream()
                                .limit(ACCOUNTS_MAX)
                                .flatMap(name -> Account.of(now, name).stream())
                                .map(line -> ProgramOutput.printable(say(line.whole()))),
                        more > 0
                                ? Stream.of(say("%s more {client is|clients are} left out.", more))
                                : Stream.empty())
                .toList();
    }

    private boolean isReported(Mismatch finding) {
        return switch (finding.kind()) {
            case DOUBLED, REORDERED, FOREIGN -> true;
            // A test may pass before the program has reached its last input.
            case MISSING -> failure != null;
            case KEYLESS, REKEYED -> false;
        };
    }

    private @Nullable Failure failureOf(LessonOutcome outcome, Snapshot now) {
        if (!outcome.broken().isEmpty()) {
            return awaited == null ? Failure.broken(outcome.broken()) : overdue(awaited, now);
        }
        if (outcome.passed()) {
            return null;
        }
        FactResult wrong = outcome.wrong().getFirst();
        return new Failure(
                Verdict.WRONG,
                wrong.otherwise().isEmpty()
                        ? say("This does not hold: %s", wrong.fact().text())
                        : wrong.otherwise(),
                program.hasConnected() || program.isRunning()
                        ? wrong.because()
                        : Failure.endedUnconnected());
    }

    private Failure overdue(Wait wait, Snapshot now) {
        long seconds = TimeUnit.MILLISECONDS.toSeconds(wait.withinMs());
        boolean wasConnected = program.hasConnected();
        boolean wasRunning = program.isRunning();
        if (wasRunning && wasConnected && program.isInputClosed()) {
            return Failure.neverEnded(seconds);
        }
        if (waitsForEndOfInput()) {
            return Failure.readsAllInputFirst();
        }
        if (wasRunning && !wasConnected) {
            return Failure.neverConnected(seconds);
        }
        String otherGroup =
                program.groups(now).stream()
                        .filter(group -> !group.equals(exercise.group()))
                        .findFirst()
                        .orElse("");
        return Failure.stuck(seconds, wait.text(), otherGroup);
    }

    private boolean waitsForEndOfInput() {
        try {
            return program.waitsForEndOfInput();
        } catch (InterruptedException e) {
            // The run of the tests sees the interrupt, and ends.
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        program.close();
    }
}
