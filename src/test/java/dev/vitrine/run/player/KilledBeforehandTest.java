package dev.vitrine.run.player;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.FaultTemplate;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Students kill each broker and controller just before the lesson kills or stops it. The lesson
/// still comes to its end, and what it explains is true. `-Dlessons=epochs,racks` selects lessons.
///
/// Challenges are not among them: their only steps are a test, and nobody acts while it runs.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class KilledBeforehandTest {
    /// Lessons mostly wait, as in `LessonsTest`.
    private static final int AT_ONCE = 6;

    private static final int MINUTES_MAX = 5;

    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final Path ANSWERS = Path.of("src/test/resources/lessons/answers.json");
    private static final ExecutorService STUDENTS = Executors.newFixedThreadPool(AT_ONCE);

    private enum Moment {
        /// The lesson waits for *Continue*.
        BEFORE_THE_STEP,
        /// The question of the step waits, or *Show me*.
        DURING_THE_STEP
    }

    @AfterAll
    static void end() {
        STUDENTS.shutdownNow();
        STUDENTS.close();
    }

    @TestFactory
    Stream<DynamicTest> lessonComesToItsEnd() throws IOException {
        Map<String, Map<String, String>> answers =
                new ObjectMapper().readValue(ANSWERS.toFile(), new TypeReference<>() {});
        Map<String, Future<?>> played = new LinkedHashMap<>();
        for (Lesson lesson : lessons()) {
            Map<String, String> expected = answers.getOrDefault(lesson.id(), Map.of());
            for (Moment moment : Moment.values()) {
                played.put(
                        lesson.id() + ", " + moment,
                        STUDENTS.submit(() -> {
                            play(lesson, moment, expected);
                            return true;
                        }));
            }
        }
        return played.entrySet().stream()
                .map(each ->
                        DynamicTest.dynamicTest(
                                each.getKey(),
                                () -> each.getValue().get(MINUTES_MAX, TimeUnit.MINUTES)));
    }

    private static List<Lesson> lessons() {
        return Sweep.lessons(SHIPPED).stream()
                .map(SHIPPED::read)
                .filter(lesson -> !lesson.isChallenge())
                // No student acts while a stored solution plays.
                .filter(lesson -> !lesson.isPuzzle())
                .filter(lesson ->
                        steps(lesson).values().stream()
                                .flatMap(step -> step.actions().stream())
                                .anyMatch(KilledBeforehandTest::kills))
                .toList();
    }

    /// The steps by their numbers, in order.
    private static Map<String, Step> steps(Lesson lesson) {
        Map<String, Step> steps = new LinkedHashMap<>();
        int chapter = 0;
        for (Chapter each : lesson.chapters()) {
            chapter++;
            for (int i = 0; i < each.steps().size(); i++) {
                steps.put(chapter + "." + (i + 1), each.steps().get(i));
            }
        }
        return steps;
    }

    private static boolean kills(Action action) {
        return action instanceof Action.Break(FaultTemplate template)
                && (template.toString().startsWith("kill ")
                        || template.toString().startsWith("stop "));
    }

    private static void play(Lesson lesson, Moment moment, Map<String, String> expected)
            throws InterruptedException {
        EventHub hub = new EventHub();
        try (SnapshotFeed feed = new SnapshotFeed(hub);
                Player player = Player.open(lesson, lesson.timings(), hub, config -> config);
                ClusterObserver observer =
                        new ClusterObserver(
                                feed, player.run().cluster(), player.run().workload())) {
            Student student = new Student(lesson, moment, player, observer);
            LessonOutcome outcome = player.play(student);

            String story = String.join("\n", student.heard);
            assertThat(outcome.broken()).as(story).isEmpty();
            assertThat(outcome.wrong()).as(story).isEmpty();
            assertThat(student.heard)
                    .doesNotContain(
                            "The cluster was changed, so this step went differently. The lesson"
                                    + " goes on.");
            assertThat(story)
                    .as("a kill is no clean stop")
                    .doesNotContainPattern(
                            "(?s)\\(kills (\\d)\\).*Broker \\1 handed over the lead");
            // The explanations belong to these answers.
            assertThat(choices(lesson, outcome.answers()))
                    .as(story)
                    .isEqualTo(choices(lesson, expected));
        }
    }

    /// The answers to questions with choices. Other answers may be the numbers of brokers.
    private static Map<String, String> choices(Lesson lesson, Map<String, String> answers) {
        Map<String, String> choices = new TreeMap<>(answers);
        steps(lesson)
                .forEach((number, step) -> {
                    if (!(step.question() instanceof Question.OfChoice)) {
                        choices.remove(number);
                    }
                });
        return choices;
    }

    /// Agrees to all repairs.
    private static final class Student implements Audience {
        /// The longest time until the cluster has noticed a dead broker.
        private static final long EFFECT_MS_MAX = 15_000;

        private final Moment moment;
        private final Player player;
        private final ClusterObserver observer;
        private final List<Step> steps;
        private final List<String> heard = new ArrayList<>();

        /// How many steps have begun.
        private int begun;

        Student(Lesson lesson, Moment moment, Player player, ClusterObserver observer) {
            this.moment = moment;
            this.player = player;
            this.observer = observer;
            this.steps = List.copyOf(steps(lesson).values());
        }

        private void killWhatIsKilledBy(Step step) throws InterruptedException {
            observer.nameKnown(step.lets());
            for (Action action : step.actions()) {
                if (kills(action) && action instanceof Action.Break(FaultTemplate template)) {
                    for (Fault fault : template.faults(observer.facts()).orElse(List.of())) {
                        int node = ((Fault.OfNode) fault).node();
                        kill(node);
                        if (template.toString().startsWith("stop ")) {
                            // The lesson stops brokers to fix the order in which they leave the
                            // ISR. Kills keep that order only if they are a heartbeat apart.
                            observer.await(
                                    now -> isFenced(now, node) || !canDecide(now), Wait.WITHIN_MS);
                        }
                    }
                }
            }
        }

        private void kill(int node) throws InterruptedException {
            boolean isRunning =
                    player.run().cluster().nodes().stream()
                            .anyMatch(each ->
                                    each.node() == node
                                            && each.state() == NodeStatus.State.RUNNING);
            if (isRunning) {
                heard.add("(kills " + node + ")");
                player.run()
                        .executor()
                        .execute(Action.of(new Fault.Kill(node, false)), false)
                        .join();
                // A person watches until the producers have sent their records again.
                observer.await(
                        now -> leadsNothing(now, node) && hasNothingPending(now), EFFECT_MS_MAX);
                // On a busy machine, the controller may need longer than that.
                observer.await(now -> leadsNothing(now, node) || !canDecide(now), Wait.WITHIN_MS);
            }
        }

        private static boolean isFenced(Snapshot now, int node) {
            NodeView view = now.node(node);
            return view == null || !view.broker() || view.fenced();
        }

        private static boolean canDecide(Snapshot now) {
            return now.controller().isKnown() && now.isUp(now.controller().node());
        }

        private static boolean hasNothingPending(Snapshot now) {
            return now.clients().stream()
                    .allMatch(each -> each.produced() == null || each.produced().pending() == 0);
        }

        private static boolean leadsNothing(Snapshot now, int node) {
            NodeView view = now.node(node);
            return view != null
                    && !view.isUp()
                    && now.partitions().stream().noneMatch(each -> each.leader() == node);
        }

        @Override
        public boolean isPerson() {
            return true;
        }

        @Override
        public void onStep(String number, Step step) {
            begun++;
            heard.add(number);
            observer.nameKnown(step.lets());
        }

        @Override
        public void awaitContinue() throws InterruptedException {
            if (moment == Moment.BEFORE_THE_STEP && begun < steps.size()) {
                killWhatIsKilledBy(steps.get(begun));
            }
        }

        @Override
        public OptionalLong awaitAnswer(Question question) throws InterruptedException {
            awaitShow();
            return OptionalLong.of(0);
        }

        @Override
        public void awaitShow() throws InterruptedException {
            if (moment == Moment.DURING_THE_STEP) {
                killWhatIsKilledBy(steps.get(begun - 1));
            }
        }

        @Override
        public boolean awaitRepair(String missing, List<Action> repairs) {
            return heard.add(missing);
        }

        @Override
        public void onAction(String words) {
            heard.add("> " + words);
        }

        @Override
        public void onWait(String words) {
            heard.add("... " + words);
        }

        @Override
        public void onExplanation(String words) {
            heard.add(words);
        }
    }
}
