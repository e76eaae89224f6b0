package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.workload.ledger.LedgerEntry;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.PuzzleVerdict;
import dev.vitrine.lesson.ShownEvidence;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.Rehearsal;
import dev.vitrine.run.player.replay.PreventionSearch;
import dev.vitrine.run.player.replay.PuzzleAttempt;
import dev.vitrine.ui.offer.MoveButton;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.offer.Offers;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A student makes moves in each puzzle. No move hangs, the witness confirms each win with its harm
/// and cause, the stage has the evidence, and the second half can be won. `-Dseeds=5..9` chooses
/// the random moves.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class PuzzleTruthTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final long LAST_LOOK_MS = 15_000;

    private final List<LedgerEntry.Read> reads = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile PuzzleAttempt.State state = PuzzleAttempt.State.STARTING;
    private Player player;
    private FreePlay play;
    private Future<LessonOutcome> outcome;
    private SeenRun.Moment now;
    private Snapshot atLastMove = Snapshot.EMPTY;

    private static Stream<String> ids() {
        return SHIPPED.course().lessons().stream()
                .filter(id -> id.startsWith("break-") && Sweep.has(id));
    }

    private static PuzzleLessons read(String id) {
        return new PuzzleLessons(SHIPPED.read(SHIPPED.find(id).orElseThrow()));
    }

    static Stream<Arguments> solutions() {
        return ids().flatMap(id ->
                IntStream.range(0, read(id).puzzle().solutions().size())
                        .mapToObj(i -> Arguments.of(id, i)));
    }

    static Stream<Arguments> seeds() {
        return ids().flatMap(id ->
                TruthTest.seeds()
                        .limit(System.getProperty("seeds") == null ? 2 : Long.MAX_VALUE)
                        .mapToObj(seed -> Arguments.of(id, seed)));
    }

    @AfterEach
    void end() {
        threads.shutdownNow();
        play.close();
    }

    private void start(String id) {
        Lesson lesson = read(id).unsolved();
        play =
                new FreePlay(hub -> {
                    player = Player.open(lesson, lesson.timings(), hub, config -> config);
                    return player.run();
                });
        play.note(lesson.topology().actions());
        PuzzleAttempt attempt = PuzzleAttempt.on(player, next -> state = next);
        outcome = threads.submit(() -> player.play(attempt));
        while (state.phase() == PuzzleAttempt.Phase.STARTING && !outcome.isDone()) {
            watch(0);
        }
        watch(5_000);
    }

    private void watch(long ms) {
        long endMs = play.nowMs() + ms;
        do {
            now = play.after(Judge.LOOK_MS);
            now.look().reports().inside().stream()
                    .filter(LedgerEntry.Read.class::isInstance)
                    .map(LedgerEntry.Read.class::cast)
                    .forEach(reads::add);
        } while (play.nowMs() < endMs && !outcome.isDone());
    }

    /// The cluster may refuse a move, but it must answer within the time limit of the test.
    private void move(List<Action> actions, long pauseMs) {
        play.note(actions);
        atLastMove = now.shown();
        Future<?> done = threads.submit(() -> player.run().executor().executeAll(actions));
        while (!done.isDone()) {
            watch(0);
        }
        watch(pauseMs);
    }

    private boolean isConfirmed(String id) {
        watch(0);
        return new PuzzleWitness(now.truth(), reads).confirms(id);
    }

    @ParameterizedTest
    @MethodSource("solutions")
    void theWitnessConfirmsAStoredSolution(String id, int index) {
        start(id);
        assertThat(isConfirmed(id)).isFalse();
        List<Puzzle.Move> moves = read(id).puzzle().solutions().get(index).moves();
        moves.forEach(each -> move(each.step().actions(), each.pauseMs()));
        watch(Wait.WITHIN_MS_MAX);
        assertThat(state.phase()).isEqualTo(PuzzleAttempt.Phase.WON);
        assertThat(state.moves()).hasSameSizeAs(moves);
        if (read(id).puzzle().success(state.ending()).contains("refuses")) {
            assertThat(now.truth().lately("shop got NOT_ENOUGH_REPLICAS")).as("a refusal").isTrue();
        }
        assertThat(isConfirmed(id)).as("%s", now.truth()).isTrue();
        checkVerdict(id);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void randomMovesEndAndWinOnlyIfTheWitnessAgrees(String id, long seed)
            throws InterruptedException {
        start(id);
        SplittableRandom random = new SplittableRandom(seed + id.hashCode());
        for (int i = 0; i < read(id).puzzle().movesMax() && !outcome.isDone(); i++) {
            // Most moves of the menus lead nowhere, so others come from the buttons and from the
            // solutions.
            List<List<Action>> buttons = movesOfButtons(id);
            List<List<Action>> all =
                    random.nextBoolean()
                            ? movesOfSolutions(id)
                            : random.nextBoolean() || buttons.isEmpty() ? possibleMoves() : buttons;
            move(all.get(random.nextInt(all.size())), random.nextInt(6_000));
        }
        watch(LAST_LOOK_MS);

        assertThat(state.trouble()).isEmpty();
        if (outcome.isDone()) {
            System.out.printf(
                    "%s, seed %s: won by %s%n",
                    id, seed, state.moves().stream().map(each -> each.step().narration()).toList());
            assertThat(isConfirmed(id)).as("%s %s", state, now.truth()).isTrue();
            checkVerdict(id);
            checkPrevention(id);
        }
    }

    /// A statement may be false for a moment: the witness and the events are read at slightly
    /// different times.
    private void checkVerdict(String id) {
        List<String> faults = faultsOfVerdict(id);
        for (int i = 1; i < Judge.FALSE_LOOKS && !faults.isEmpty(); i++) {
            watch(0);
            faults = faultsOfVerdict(id);
        }
        assertThat(faults).as("%s %s", state, now.truth()).isEmpty();
    }

    private List<String> faultsOfVerdict(String id) {
        Lesson lesson = read(id).lesson();
        PuzzleVerdict verdict = PuzzleVerdict.since(lesson.puzzle(), atLastMove, now.shown());
        Drawing stage = new Screen(play.seen).ofPuzzle(lesson, verdict, now.shown());
        Box visible = new Box(0, 0, stage.width(), stage.height());
        return Stream.concat(
                        Stream.ofNullable(verdict.trouble())
                                .flatMap(TroubleClaims::statements)
                                .flatMap(each ->
                                        Judge.CLAIMS
                                                .objection(each, now.truth())
                                                .map(why -> each + ": " + why)
                                                .stream()),
                        Stream.of("the stage does not show " + verdict)
                                .filter(_ -> !ShownEvidence.isIn(stage, visible, verdict)))
                .toList();
    }

    private void checkPrevention(String id) throws InterruptedException {
        Lesson second;
        try (PreventionSearch search =
                new PreventionSearch(read(id), state.solution().moves(), player.run().timings())) {
            second = search.result().join().challenge();
        }
        try (Rehearsal replay = new Rehearsal(2)) {
            Future<LessonOutcome> changed = replay.play(second, second.timings());
            Future<LessonOutcome> unchanged =
                    replay.play(
                            second,
                            second.timings(),
                            _ ->
                                    new Audience() {
                                        @Override
                                        public Map<String, String> awaitChanges(
                                                Challenge challenge, ChallengeSettings settings) {
                                            return Map.of();
                                        }
                                    });
            assertThat(Rehearsal.outcome(changed).passed())
                    .as("%s after %s", second.challenge().solution(), state)
                    .isTrue();
            assertThat(Rehearsal.outcome(unchanged).wrong())
                    .as("no change after %s", state)
                    .anyMatch(FactResult::reached);
        }
    }

    private static List<List<Action>> movesOfSolutions(String id) {
        return read(id).puzzle().solutions().stream()
                .flatMap(each -> each.moves().stream())
                .map(each -> each.step().actions())
                .toList();
    }

    private List<List<Action>> movesOfButtons(String id) {
        Offers offers = play.offers(now.shown());
        return MoveButton.of(read(id).lesson()).stream()
                .flatMap(each -> each.moves(offers).stream())
                .map(each -> each.offer().actions())
                .filter(each -> !each.isEmpty())
                .toList();
    }

    private List<List<Action>> possibleMoves() {
        Offers offers = play.offers(now.shown());
        return Stream.concat(
                        Stream.of(
                                        "1",
                                        "2",
                                        "3",
                                        "orders",
                                        "orders-0",
                                        "kitchen",
                                        "shop",
                                        "cook1",
                                        "cook2")
                                .flatMap(name -> FindingLines.named(now.shown(), name).stream()),
                        Stream.of(new Subject.OfReplica("orders", 0, 2)))
                .flatMap(thing -> offers.of(thing).stream())
                .flatMap(Offer::flat)
                .map(Offer::actions)
                .filter(each -> !each.isEmpty())
                .toList();
    }
}
