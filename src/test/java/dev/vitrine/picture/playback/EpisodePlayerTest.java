package dev.vitrine.picture.playback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Mark;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.playback.EpisodePlayer.Course;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// The limits of the player's times, with made-up failovers over a run that has an event in each
/// 100 ms.
final class EpisodePlayerTest {
    private static final long TICK_MS = 100;
    private static final long RUN_MS = 40_000;
    private static final Course LIVE = course(false, true);

    private final Recording recording = new Recording();
    private final Position position = new Position(Source.of(recording));
    private final EpisodePaces paces = new EpisodePaces();
    private final EpisodePlayer player = new EpisodePlayer(position, paces);

    EpisodePlayerTest() {
        for (long ms = 0; ms <= RUN_MS; ms += TICK_MS) {
            recording.add(new Event.TimeChanged(Event.OUTSIDE, ms, false, 1));
        }
        paces.choose(SlowMotion.ALWAYS);
    }

    @AfterEach
    void close() {
        recording.close();
    }

    private static Course course(boolean isAtEnd, boolean isReady) {
        return new Course(Course.LIVE, isAtEnd, _ -> true, true, null, isReady, false);
    }

    private static Mark at(long ms) {
        return new Mark(ms / TICK_MS + 1, ms);
    }

    private static Phase phase(Step step, long ms, Arrow... arrows) {
        Move move =
                new Move(
                        new Subject.OfPartition("orders", 0),
                        new Subject.OfNode(2),
                        new Subject.OfNode(3));
        return new Phase(
                step,
                at(ms),
                at(ms),
                1,
                List.of(new Subject.OfNode(2)),
                List.of(move),
                Reason.NONE,
                false,
                List.of(arrows),
                PhaseDetail.NONE);
    }

    private static Arrow decision(int to, long ms) {
        return new Arrow(
                Arrow.Kind.DECISION,
                "Fetch",
                new Subject.OfNode(1),
                new Subject.OfNode(to),
                at(ms),
                1,
                Arrow.Content.NONE);
    }

    private static Episode failover(long id, int broker, @Nullable Step awaited, Phase... phases) {
        return new Episode(
                id,
                Episode.Kind.FAILOVER,
                List.of(new Subject.OfNode(broker)),
                List.of(phases),
                List.of(),
                awaited,
                Long.MAX_VALUE,
                false);
    }

    private static Episode death(long id, int broker, long ms) {
        return failover(id, broker, null, phase(Step.BROKER_DIES, ms));
    }

    private void head(long ms, Episode... episodes) {
        Snapshot plain = recording.at(at(ms).events());
        position.setHead(
                new Moment(
                        with(
                                plain,
                                "diagnostics",
                                with(plain.diagnostics(), "episodes", List.of(episodes))),
                        ms,
                        null));
    }

    private static Object[] values(Record of, String name, Object value)
            throws ReflectiveOperationException {
        List<Object> values = new ArrayList<>();
        for (RecordComponent each : of.getClass().getRecordComponents()) {
            values.add(each.getName().equals(name) ? value : each.getAccessor().invoke(of));
        }
        return values.toArray();
    }

    /// A copy of a record with another value for one component.
    @SuppressWarnings("unchecked") // The constructor is that of the record's own class.
    private static <R extends Record> R with(R of, String name, Object value) {
        Class<?>[] types =
                Stream.of(of.getClass().getRecordComponents())
                        .map(RecordComponent::getType)
                        .toArray(Class<?>[]::new);
        try {
            return (R) of.getClass().getConstructor(types).newInstance(values(of, name, value));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(name, e);
        }
    }

    private void begin(long ms, Episode episode) {
        head(ms, episode);
        player.advance(0, LIVE);
        assertThat(player.isPlaying()).isTrue();
    }

    /// @return the time on the screen until then
    private long playUntil(BooleanSupplier condition) {
        long ms = 0;
        for (; !condition.getAsBoolean(); ms += TICK_MS) {
            assertThat(ms).isLessThan(RUN_MS);
            player.advance(TICK_MS, LIVE);
        }
        return ms;
    }

    @ParameterizedTest
    @CsvSource({
        "false, 200, 200",
        "false, 250, 150",
        "false, 3000, 150",
        "false, 3100, 3100",
        "true, 3100, 50",
        "true, 20000, 50",
        "true, 20100, 20100"
    })
    void aLatePictureCatchesUpOrJumps(boolean standsStill, long gapMs, double reachedMs) {
        head(5_000 + gapMs);
        position.show(5_000, 0, Long.MAX_VALUE);

        player.advance(50, course(standsStill, true));

        assertThat(position.atMs()).isEqualTo(5_000 + reachedMs);
    }

    @Test
    void aPictureThatIsNotLateFollowsTheHead() {
        head(1_000);
        position.showHead();
        head(2_000);

        player.advance(50, LIVE);

        assertThat(position.atMs()).isEqualTo(2_000);
    }

    @Test
    void anEpisodeWaitsThreeSecondsForTheScreen() {
        head(1_000, death(0, 2, 1_000));
        for (int second = 0; second < 3; second++) {
            player.advance(1_000, course(false, false));
            assertThat(player.isPlaying()).isFalse();
            assertThat(position.shown().events()).isEqualTo(at(1_000).events() - 1);
        }

        player.advance(0, course(false, false));

        assertThat(player.isPlaying()).isTrue();
    }

    @Test
    void anEpisodeThatWasNotPlayedIsNotPlayedLater() {
        head(1_000, death(0, 2, 1_000));
        player.advance(
                TICK_MS, new Course(Course.LIVE, false, _ -> false, true, null, true, false));

        player.advance(TICK_MS, LIVE);

        assertThat(player.isPlaying()).isFalse();
    }

    @Test
    void aQuickEpisodeGoesOnAtOnceAndNeedsNoTimeForItsSentenceAgain() {
        paces.choose(SlowMotion.NEVER);
        begin(1_000, death(0, 2, 1_000));
        assertThat(playUntil(() -> !player.isPlaying())).isEqualTo(2_000);
        head(
                4_000,
                failover(
                        0,
                        2,
                        null,
                        phase(Step.BROKER_DIES, 1_000),
                        phase(Step.NO_HEARTBEAT, 4_000)));

        player.advance(0, course(false, false));

        assertThat(player.phase().step()).isEqualTo(Step.NO_HEARTBEAT);
        assertThat(playUntil(() -> !player.hasMoreToShow())).isEqualTo(500);
        assertThat(player.isPlaying()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"2, 4000, true", "2, 4100, false", "3, 4100, true"})
    void aLateRepetitionIsQuick(int broker, long lateMs, boolean isSlow) {
        Episode first = death(0, 2, 1_000);
        begin(1_000, first);
        playUntil(() -> !player.isPlaying());
        head(9_000 + lateMs, first, death(1, broker, 9_000));

        playUntil(player::isPlaying);

        assertThat(player.phase().isSlow()).isEqualTo(isSlow);
    }

    @ParameterizedTest
    @CsvSource({"2, 20000, true", "2, 20100, false", "3, 20100, true"})
    void aSlowEpisodeHurriesIfItIsFarBehindAndHasHappenedAgain(
            int broker, long lateMs, boolean isSlow) {
        Episode first =
                failover(
                        0,
                        2,
                        null,
                        phase(Step.BROKER_DIES, 1_000),
                        phase(Step.NO_HEARTBEAT, 1_100));
        begin(1_100, first);
        head(1_100 + lateMs, first, death(1, broker, 15_000));

        playUntil(() -> player.phase().index() == 1);

        assertThat(player.phase().isSlow()).isEqualTo(isSlow);
    }

    @ParameterizedTest
    @CsvSource({
        "ALWAYS, BROKER_DIES, DECISION, 25",
        "ALWAYS, NO_HEARTBEAT, DECISION, 100",
        "ALWAYS, BROKER_DIES, , 100",
        "NEVER, BROKER_DIES, DECISION, 100"
    })
    void onlyASlowPhaseThatAwaitsMoreSlowsTheClustersTime(
            SlowMotion choice, Step step, @Nullable Step awaited, double passedMs) {
        paces.choose(choice);
        Episode episode = failover(0, 2, awaited, phase(step, 1_000));
        begin(1_000, episode);
        head(3_000, episode);

        player.advance(100, LIVE);

        assertThat(position.atMs()).isEqualTo(1_000 + passedMs);
    }

    @ParameterizedTest
    @CsvSource({"1000, true", "3000, false"})
    void anEpisodeThatWasStoppedWhileLateGoesOnQuickly(long headMs, boolean isSlow) {
        Episode episode = death(0, 2, 1_000);
        begin(1_000, episode);
        head(headMs, episode);
        player.advance(TICK_MS, LIVE);
        player.stopAt(at(1_000).events());
        head(
                3_000,
                failover(
                        0,
                        2,
                        null,
                        phase(Step.BROKER_DIES, 1_000),
                        phase(Step.NO_HEARTBEAT, 3_000)));

        playUntil(player::isPlaying);

        assertThat(player.phase().isSlow()).isEqualTo(isSlow);
    }

    @Test
    void aPausedPhaseStaysUntilItIsShownAgain() {
        begin(1_000, death(0, 2, 1_000));
        player.setPaused(true);
        assertThat(player.hasMoreToShow()).isTrue();

        player.previous();
        player.advance(10_000, LIVE);

        assertThat(player.phases().share()).as("the phase plays").isEqualTo(1);
        assertThat(player.hasMoreToShow()).as("it then waits for the viewer").isTrue();
        assertThat(player.replay(0, 0)).isTrue();
        assertThat(player.waits()).isFalse();
    }

    @Test
    void aPhaseThatAwaitsTheNextHasNothingMoreToShowAfterItsTime() {
        paces.choose(SlowMotion.NEVER);
        begin(1_000, failover(0, 2, Step.DECISION, phase(Step.BROKER_DIES, 1_000)));

        assertThat(playUntil(() -> !player.hasMoreToShow())).isEqualTo(500);
        assertThat(player.isPlaying()).isTrue();
    }

    @Test
    void aMessageThatComesWhileItsPhaseIsShownStillTravels() {
        begin(1_000, failover(0, 2, Step.DECISION, phase(Step.CLIENTS_FOLLOW, 1_000)));
        player.advance(1_000, LIVE);
        assertThat(player.phase().hasArrived()).isTrue();
        head(
                2_000,
                failover(
                        0,
                        2,
                        Step.DECISION,
                        phase(Step.CLIENTS_FOLLOW, 1_000, decision(3, 2_000))));

        player.advance(700, LIVE);

        assertThat(player.phase().sent()).isEqualTo(0.5);
    }

    @Test
    void aPhaseWithoutMessagesShowsItsResultInItsFirstFrame() {
        begin(
                2_000,
                failover(
                        0,
                        2,
                        null,
                        phase(Step.BROKER_DIES, 1_000),
                        phase(Step.NO_HEARTBEAT, 2_000)));

        playUntil(() -> player.phase().index() == 1);

        assertThat(position.shown().events()).isEqualTo(at(2_000).events());
    }
}
