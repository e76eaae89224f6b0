package dev.vitrine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonCluster;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Plays the shipped lessons on Apache Kafka. `-Dlessons=a,b` chooses some. The results are in
/// `target/conformance/lessons`.
final class LessonsOnKafkaTest {
    private static final LessonLibrary LIBRARY = LessonLibrary.shipped(LessonLibrary.ENGLISH);

    private static final long POLL_PAUSE_MS = 100;

    /// Much longer than a producer waits between two attempts.
    private static final long LONG_POLL_PAUSE_MS = 4_000;

    /// They need logins, or the state of a share group.
    private static final Set<String> LEFT_OUT = Set.of("two-teams", "share-group");

    /// Several processes that start on few cores would miss the classroom's timeouts.
    private static final Map<String, String> TIMEOUTS =
            Map.of(
                    "broker.session.timeout.ms",
                    "5000",
                    "broker.heartbeat.interval.ms",
                    "500",
                    "replica.lag.time.max.ms",
                    "15000",
                    "controller.quorum.election.timeout.ms",
                    "1000",
                    "controller.quorum.fetch.timeout.ms",
                    "3000",
                    "controller.quorum.election.backoff.max.ms",
                    "1000");

    static Stream<String> lessons() {
        String chosen = System.getProperty("lessons", "");
        return chosen.isEmpty()
                ? LIBRARY.ids().stream()
                        .filter(id ->
                                !LEFT_OUT.contains(id)
                                        && !read(id).isChallenge()
                                        && !read(id).isPuzzle()
                                        && read(id).exercise() == null)
                : Stream.of(chosen.split(","));
    }

    private static Lesson read(String id) {
        return LIBRARY.read(LIBRARY.find(id).orElseThrow());
    }

    @ParameterizedTest
    @MethodSource("lessons")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void itsFactsHold(String id) throws IOException, InterruptedException {
        Lesson lesson = read(id);
        LessonOutcome outcome = play(lesson, id, POLL_PAUSE_MS, new EventHub());
        List<FactResult> checked =
                outcome.facts().stream()
                        .filter(each -> ObservedLesson.isChecked(each.fact(), lesson))
                        .toList();
        List<String> wrong =
                checked.stream()
                        .filter(each -> each.reached() && !each.holds())
                        .map(each ->
                                each.fact().id()
                                        + " "
                                        + each.fact().condition()
                                        + ": "
                                        + each.found())
                        .toList();
        Files.writeString(
                folder(id).resolve("result.txt"),
                "%s: %s held, %s not checked, of %s, in %s s %s %s%n"
                        .formatted(
                                id,
                                checked.stream().filter(FactResult::holds).count(),
                                outcome.facts().size() - checked.size(),
                                outcome.facts().size(),
                                outcome.tookMs() / 1_000,
                                wrong,
                                outcome.broken()));
        assertThat(outcome.broken()).isEmpty();
        assertThat(wrong).isEmpty();
    }

    @Test
    void aFactWithAnUnseenValueIsNotChecked() {
        Lesson lesson = read("numbered-batches");
        assertThat(
                        lesson.chapters().stream()
                                .flatMap(each -> each.steps().stream())
                                .flatMap(each -> each.expectations().stream())
                                .filter(each -> each.condition().toString().contains("suppressed")))
                .isNotEmpty()
                .noneMatch(each -> ObservedLesson.isChecked(each, lesson));
    }

    @Test
    void aWaitWithAnUnseenValueStillWaitsForItsOtherParts() {
        assertThat(
                        ObservedLesson.of(read("stale-metadata"))
                                .chapters()
                                .getLast()
                                .steps()
                                .getFirst()
                                .waits())
                .filteredOn(each -> !each.isOptional())
                .map(each -> each.until().toString())
                .contains(
                        "acknowledged(shop) == 9 and believes(shop, orders-0) == leader(orders-0)");
    }

    @Test
    void aChangedSettingMakesFactsFail() throws IOException, InterruptedException {
        Lesson changed =
                (Lesson)
                        ObservedLesson.change(
                                read("open-transaction"),
                                part ->
                                        part instanceof ConsumerPlan plan
                                                ? plan.with("isolation.level", "read_uncommitted")
                                                : part);
        assertThat(play(changed, "changed", POLL_PAUSE_MS, new EventHub()).wrong())
                .anyMatch(each -> each.reached() && each.found().contains("consumed"));
    }

    /// A follower joins the ISR, and only then does the leader accept records. One poll sees both.
    @Test
    void changesWithinOnePollKeepTheirOrder() throws IOException, InterruptedException {
        LessonOutcome outcome =
                play(read("min-insync"), "slow-polls", LONG_POLL_PAUSE_MS, new EventHub());

        assertThat(outcome.broken()).isEmpty();
        assertThat(outcome.wrong()).map(FactResult::found).isEmpty();
    }

    private static Path folder(String name) throws IOException {
        return Files.createDirectories(Path.of("target", "conformance", "lessons", name));
    }

    static LessonOutcome play(Lesson lesson, String name, long pauseMs, EventHub hub)
            throws IOException, InterruptedException {
        KafkaProcess.prepare();
        Lesson observed =
                (Lesson)
                        ObservedLesson.change(
                                ObservedLesson.of(lesson),
                                part ->
                                        part instanceof Lesson.Topology topology
                                                ? withTimeouts(topology)
                                                : part);
        try (KafkaNodes nodes = new KafkaNodes(folder(name), ObservedLesson.cuts(lesson), pauseMs);
                Player player =
                        Player.open(
                                observed,
                                hub,
                                new EventHub(),
                                () ->
                                        LiveRun.on(
                                                Cluster.start(
                                                        LessonCluster.forPlaying(
                                                                observed.topology(),
                                                                lesson.timings()),
                                                        hub,
                                                        nodes),
                                                lesson.timings()))) {
            return player.play(
                    new Audience() {
                        @Override
                        public void onWait(String words) {
                            if (words.equals(ObservedLesson.POLL)) {
                                nodes.awaitPoll();
                            }
                        }
                    });
        }
    }

    private static Object withTimeouts(Lesson.Topology topology) {
        Map<String, String> all = new TreeMap<>(TIMEOUTS);
        all.putAll(topology.settings());
        return ObservedLesson.rebuilt(
                topology, (name, value) -> name.equals("settings") ? all : value);
    }
}
