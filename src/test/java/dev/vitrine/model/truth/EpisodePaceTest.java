package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.playback.Direction;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.playback.SlowMotion;
import dev.vitrine.picture.playback.Source;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The picture of episodes is late, but it never falls further and further behind.
@Tag("slow")
final class EpisodePaceTest {

    private static final long FRAME_MS = 100;

    /// The longest episode in slow motion, and a quick one with those that it keeps waiting.
    private static final long SLOW_MS_MAX = 36_000;

    private static final long QUICK_MS_MAX = 12_000;

    /// @param lateMs for each frame
    /// @param played the ids of the episodes that were on the screen
    private record Pace(List<Long> lateMs, Set<Long> played) {}

    @ParameterizedTest
    @ValueSource(strings = {"seed-1", "seed-2"})
    void eachActionOfARandomStudentShowsThePresent(String name) {
        List<Event> events = new ArrayList<>();
        try (Recording recording =
                RecordingFile.open(StoredRun.KEPT.resolve(name + RecordingFile.SUFFIX))) {
            recording.events(0, recording.size(), events::add);
        }

        assertCatchesUp(play(events, SlowMotion.ALWAYS, true), SLOW_MS_MAX);
    }

    @Test
    void twoHundredPartitionsFailOverInOneEpisode() {
        try (FreePlay play = new FreePlay()) {
            play.act("{'createTopic':{'name':'orders','partitions':200,'replicationFactor':3}}")
                    .join();
            play.after(2_000);
            play.act("kill 2").join();
            Snapshot end = play.after(8_000).shown();

            assertThat(end.diagnostics().episodes())
                    .singleElement()
                    .satisfies(it -> assertThat(it.partitions()).hasSizeGreaterThan(60));
            assertCatchesUp(play(play.all, SlowMotion.FIRST, false), SLOW_MS_MAX);
        }
    }

    @Test
    void aGroupThatRebalancesWithoutEndDoesNotPileUpEpisodes() {
        try (FreePlay play = new FreePlay()) {
            play.act("{'createTopic':{'name':'orders','partitions':3}}").join();
            String start = "{'startConsumer':{'name':'%s','topics':['orders'],'group':'kitchen'}}";
            play.act(start.formatted("cook")).join();
            for (int i = 0; i < 30; i++) {
                play.act(start.formatted("guest" + i)).join();
                play.after(700);
                play.act("{'stopClient':'guest%s'}".formatted(i)).join();
                play.after(700);
            }

            assertThat(play.after(1_000).shown().diagnostics().episodes()).hasSizeGreaterThan(30);
            assertCatchesUp(play(play.all, SlowMotion.NEVER, false), QUICK_MS_MAX);
            assertCatchesUp(play(play.all, SlowMotion.ALWAYS, false), SLOW_MS_MAX);
        }
    }

    private static void assertCatchesUp(Pace pace, long lateMsMax) {
        assertThat(pace.played).isNotEmpty();
        assertThat(Collections.max(pace.lateMs)).isBetween(1L, lateMsMax);
        assertThat(pace.lateMs.getLast()).isZero();
    }

    /// Plays the events in real time, and goes on until each episode has had its time.
    ///
    /// @param acts whether the user's actions reach the player
    private static Pace play(List<Event> events, SlowMotion slowMotion, boolean acts) {
        try (Recording recording = new Recording()) {
            Playback player =
                    new Playback(new Source(recording, Source.Reader.AT_ONCE, (_, _) -> List.of()));
            player.setDirector(() -> Direction.FREE_PLAY);
            player.setSlowMotion(slowMotion);
            Projector projector = new Projector();
            Pace pace = new Pace(new ArrayList<>(), new TreeSet<>());
            int next = 0;
            for (long nowMs = events.getFirst().atMs();
                    nowMs < events.getLast().atMs() + 2 * SLOW_MS_MAX;
                    nowMs += FRAME_MS) {

                for (; next < events.size() && events.get(next).atMs() <= nowMs; next++) {
                    if (acts && events.get(next) instanceof Event.ActionBegan) {
                        player.act();
                        assertThat(player.isBehind()).isFalse();
                    }
                    recording.add(events.get(next));
                    projector.apply(events.get(next));
                }
                player.take(projector.snapshot(), nowMs, 0);
                Frame frame = player.step(nowMs);
                pace.lateMs.add(frame.behindMs());
                Optional.ofNullable(frame.phase())
                        .ifPresent(it -> pace.played.add(it.episode().id()));
            }
            return pace;
        }
    }
}
