package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.workload.ledger.LedgerEntry;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Outcome;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.Rehearsal;
import dev.vitrine.run.player.replay.PuzzleAttempt;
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
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A student makes moves in each puzzle. No move hangs, and the witness confirms each win.
/// `-Dseeds=5..9` chooses the random moves.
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
    private Future<Outcome> outcome;
    private SeenRun.Moment now;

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
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void randomMovesEndAndWinOnlyIfTheWitnessAgrees(String id, long seed)
            throws InterruptedException {
        start(id);
        SplittableRandom random = new SplittableRandom(seed + id.hashCode());
        for (int i = 0; i < read(id).puzzle().movesMax() && !outcome.isDone(); i++) {
            List<List<Action>> all = possibleMoves();
            move(all.get(random.nextInt(all.size())), random.nextInt(6_000));
        }
        watch(LAST_LOOK_MS);
        assertThat(state.trouble()).isEmpty();
        if (outcome.isDone()) {
            assertThat(isConfirmed(id)).as("%s %s", state, now.truth()).isTrue();
            try (Rehearsal replay = new Rehearsal(1)) {
                Lesson again = read(id).prevention(state.solution());
                assertThat(Rehearsal.outcome(replay.play(again, again.timings())).broken())
                        .as("%s", state)
                        .isEmpty();
            }
        }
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
