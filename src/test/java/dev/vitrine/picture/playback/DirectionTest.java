package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.LivePlaybackTest.KILL;
import static dev.vitrine.picture.playback.Viewer.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.Pace;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.picture.playback.Direction.Screen;
import dev.vitrine.run.RunSpan;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What the author and the screen want decides which episodes are played, how fast, and what is
/// said.
final class DirectionTest {
    private static final Path PLAYED = Path.of("src/test/resources/played");

    /// Three failovers, and two returns between them.
    private static final Path LEADERS = PLAYED.resolve("kill-the-leader.vitrine");

    private static List<Frame> frames(Path run, Direction direction, EpisodePaces paces) {
        try (Recording recording = RecordingFile.open(run)) {
            return Clip.of(recording, recording.firstMs(), recording.lastMs(), 1)
                    .frames(direction, paces, 100)
                    .toList();
        }
    }

    private static List<String> episodes(Path run, Direction direction, EpisodePaces paces) {
        return sequence(
                        frames(run, direction, paces),
                        frame ->
                                frame.phase() == null
                                        ? null
                                        : List.<Object>of(
                                                frame.phase().episode().id(),
                                                frame.phase().episode().kind()
                                                        + (frame.phase().isSlow() ? " slow" : "")))
                .stream()
                .map(each -> (String) each.getLast())
                .toList();
    }

    private static List<String> episodes(Path run, Pace pace) {
        return episodes(run, Viewer.ofLesson(Screen.STEP, null, pace), new EpisodePaces());
    }

    private static List<String> sentences(Path run, Direction direction) {
        return sequence(
                frames(run, direction, new EpisodePaces()),
                frame -> (frame.sentence().text() + " | " + frame.sentence().more()));
    }

    @Test
    void anEpisodeThatGoesOnInTheNextStepKeepsItsPace() {
        Direction step = Viewer.ofLesson(Screen.STEP, null, Pace.USUAL);
        EpisodePaces paces = new EpisodePaces();
        try (Recording run = RecordingFile.open(PLAYED.resolve("welcome.vitrine"))) {
            Episode failover = run.at(run.size()).diagnostics().episodes().getFirst();
            long cutMs = failover.phases().get(2).first().atMs() - 1;

            for (Clip clip :
                    List.of(
                            Clip.of(run, run.firstMs(), cutMs, 1),
                            Clip.of(run, cutMs, run.lastMs(), 1))) {
                assertThat(clip.frames(step, paces, 200).filter(each -> each.phase() != null))
                        .isNotEmpty()
                        .allMatch(each -> each.phase().isSlow());
            }
        }
    }

    @Test
    void theFirstEpisodeOfEachKindIsSlowUnlessTheAuthorSaysMore() {
        assertThat(episodes(LEADERS, Pace.USUAL))
                .containsExactly("FAILOVER slow", "RETURN slow", "FAILOVER", "RETURN", "FAILOVER");
        assertThat(episodes(LEADERS, Pace.SLOW)).hasSize(5).allMatch(it -> it.endsWith("slow"));
        assertThat(episodes(LEADERS, Pace.QUICK)).hasSize(5).noneMatch(it -> it.endsWith("slow"));
    }

    @Test
    void aGroupsFirstMemberDoesNotUseUpTheSlowMotion() {
        Path cooks = PLAYED.resolve("four-cooks.vitrine");

        assertThat(episodes(cooks, Direction.FREE_PLAY, new EpisodePaces()))
                .startsWith("REBALANCE", "REBALANCE slow", "REBALANCE");
    }

    @Test
    void whatTheViewerHasSeenBeforeCountsOnlyInFreePlay() {
        EpisodePaces paces = new EpisodePaces();
        List<String> first = episodes(LEADERS, Direction.FREE_PLAY, paces);
        assertThat(first).containsOnlyOnce("FAILOVER slow");
        assertThat(episodes(LEADERS, Direction.FREE_PLAY, paces.copy())).isEqualTo(first);

        paces.beginRun();
        assertThat(episodes(LEADERS, Direction.FREE_PLAY, paces.copy()))
                .noneMatch(it -> it.endsWith("slow"));
        assertThat(episodes(LEADERS, Viewer.ofLesson(Screen.STEP, null, Pace.USUAL), paces))
                .startsWith("FAILOVER slow", "RETURN slow");
    }

    @Test
    void theViewersChoiceComesBeforeTheAuthors() {
        EpisodePaces paces = new EpisodePaces();
        paces.choose(SlowMotion.NEVER);
        assertThat(episodes(KILL, Viewer.ofLesson(Screen.STEP, null, Pace.SLOW), paces))
                .noneMatch(it -> it.endsWith("slow"));

        paces.choose(SlowMotion.ALWAYS);
        assertThat(episodes(KILL, Viewer.ofLesson(Screen.STEP, null, Pace.QUICK), paces))
                .containsExactly("REBALANCE slow", "FAILOVER slow", "RETURN slow");
    }

    @Test
    void aLessonPlaysOnlyEpisodesWhoseTermsItHasExplained() {
        assertThat(
                        episodes(
                                KILL,
                                Viewer.ofLesson(Screen.STEP, Set.of(), Pace.QUICK),
                                new EpisodePaces()))
                .isEmpty();
        assertThat(
                        episodes(
                                KILL,
                                Viewer.ofLesson(Screen.STEP, Set.of(Term.LEADER), Pace.QUICK),
                                new EpisodePaces()))
                .containsExactly("FAILOVER", "RETURN");
        assertThat(
                        episodes(
                                KILL,
                                Viewer.ofLesson(
                                        Screen.STEP, Set.of(Term.CONSUMER_GROUP), Pace.QUICK),
                                new EpisodePaces()))
                .containsExactly("REBALANCE");
    }

    @Test
    void betweenEpisodesTheAuthorsTextStands() {
        List<Frame> frames =
                frames(KILL, Viewer.ofLesson(Screen.STEP, null, Pace.USUAL), new EpisodePaces());

        assertThat(frames).allMatch(frame -> frame.sentence().isEmpty() == (frame.phase() == null));
    }

    @Test
    void theNarratorUsesTheNamesOnTheCards() {
        ShownNames names = new ShownNames(Map.of("shop", "Laden", "kitchen", "Küche"));
        for (Screen screen : List.of(Screen.STEP, Screen.WELCOME, Screen.TRIAL)) {
            assertThat(
                            sentences(
                                    LEADERS,
                                    new Direction(screen, true, null, Pace.USUAL, names, 1, null)))
                    .as("%s", screen)
                    .anyMatch(it ->
                            it.startsWith("Küche and Laden ask brokers 1 and 2 who leads now"));
        }
    }

    @Test
    void theFirstScreenSaysWhatBecomesOfTheOrders() {
        assertThat(
                        sentences(
                                PLAYED.resolve("welcome.vitrine"),
                                Viewer.ofLesson(Screen.WELCOME, null, Pace.USUAL)))
                .startsWith(" | ")
                .anyMatch(it ->
                        it.startsWith("Broker 2 is dead, so nobody can write or read orders. | "))
                .endsWith(
                        "Broker 2 was silent for 1.5 s, so broker 3 took over. | Orders lost: 0."
                                + " The kitchen goes on cooking.");
    }

    @Test
    void aTrialReportsOnlyNewsSinceItsStartWhoseTermsAreKnown() {
        for (Set<Term> known : List.of(Set.of(Term.LEADER), Set.<Term>of())) {
            try (Viewer viewer = new Viewer(KILL, 8_000)) {
                viewer.direction =
                        new Direction(
                                Screen.TRIAL, false, known, Pace.USUAL, ShownNames.NONE, 1, null);

                assertThat(viewer.step().sentence().isEmpty()).isTrue();
                List<Sentence> said = viewer.watch(14_000).stream().map(Frame::sentence).toList();

                assertThat(said).allMatch(it -> it.more().isEmpty());
                assertThat(said.stream().anyMatch(it -> it.text().contains("orders")))
                        .isEqualTo(known.contains(Term.LEADER));
            }
        }
    }

    @Test
    void aNewClusterIsIntroducedUntilSomethingHappens() {
        try (Viewer viewer = new Viewer(KILL, 0)) {
            Direction.Start start =
                    new Direction.Start(viewer.firstMs() + 1_300, "A shop.", "Press ×.", false);
            viewer.direction =
                    new Direction(Screen.FREE_PLAY, true, null, null, ShownNames.NONE, 1, start);

            assertThat(viewer.watch(9_000))
                    .allMatch(frame -> frame.phase() == null)
                    .extracting(Frame::sentence)
                    .containsOnly(new Sentence(Sentence.Kind.INTRODUCTION, "A shop.", "Press ×."));
            viewer.untilPhase(Episode.Step.BROKER_DIES);
            viewer.playback.skip();
            assertThat(viewer.step().sentence().kind()).isEqualTo(Sentence.Kind.NEWS);
            assertThat(viewer.frame().sentence().findings()).isNotNull();
        }
    }

    @Test
    void eachSentenceOfFreePlayStaysTwoSeconds() {
        Direction news =
                new Direction(Screen.FREE_PLAY, false, null, null, ShownNames.NONE, 1, null);
        try (Viewer viewer = new Viewer(KILL, 9_000)) {
            viewer.direction = news;
            viewer.watch(12_000);

            List<Long> changes = new ArrayList<>();
            for (int i = 1; i < viewer.frames.size(); i++) {
                Headline before = viewer.frames.get(i - 1).sentence().headline();
                Headline now = viewer.frames.get(i).sentence().headline();
                if (before != null && !now.text().template().equals(before.text().template())) {
                    changes.add(viewer.frames.get(i).frameMs());
                }
            }
            assertThat(changes).hasSizeGreaterThan(2);
            for (int i = 1; i < changes.size(); i++) {
                assertThat(changes.get(i) - changes.get(i - 1)).isGreaterThanOrEqualTo(2_000);
            }
        }
    }

    @Test
    void twoClustersShowTheSameTimeAndTheirCommonPhasesTogether() {
        try (Recording left = RecordingFile.open(PLAYED.resolve("acks-side-by-side.vitrine"));
                Recording right =
                        RecordingFile.open(PLAYED.resolve("acks-side-by-side.right.vitrine"))) {
            RunSpan whole = RunSpan.of(left, left.firstMs(), left.lastMs());
            RunSpan span = new RunSpan(whole.from(), whole.to().withRight(right.size()));

            List<Frame> frames =
                    new Clip(left, right, span, 1)
                            .frames(Direction.FREE_PLAY, new EpisodePaces(), 100)
                            .toList();

            assertThat(frames.getFirst().right().moment().events()).isZero();
            assertThat(frames.getLast().right().moment().events()).isEqualTo(right.size());
            assertThat(frames)
                    .allMatch(frame -> Math.abs(frame.right().nowMs() - frame.nowMs()) < 600);
            assertThat(frames)
                    .filteredOn(frame -> Viewer.stepOf(frame) == Episode.Step.DECISION)
                    .isNotEmpty()
                    .allSatisfy(frame -> {
                        assertThat(frame.right().phase().sent()).isEqualTo(frame.phase().sent());
                        assertThat(frame.right().snapshot().partition("orders", 0).leader())
                                .isEqualTo(frame.phase().hasArrived() ? 1 : 3);
                    });
            assertThat(sequence(frames, frame -> frame.sentence().text()))
                    .contains(
                            "Left cluster: shop was started.",
                            "The controller makes broker 1 the leader of orders-0.",
                            "Left cluster: Broker 3 copies the records that it has missed.");
        }
    }
}
