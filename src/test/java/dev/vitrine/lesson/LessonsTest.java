package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.Generated;
import dev.vitrine.OneClassAtATime;
import dev.vitrine.Sweep;
import dev.vitrine.export.slide.LiveLesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.run.player.Audience;
import dev.vitrine.ui.still.PictureFaults;
import dev.vitrine.ui.still.ReferenceCheck;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Plays every shipped lesson and the template once, each on its own cluster, and then presses its
/// controls. It checks the facts. Other tests draw the pictures from stored runs. These cannot see
/// a change of the engine, so the whole sweep also checks the pictures of this play.
/// `-Dlessons=epochs,racks` selects lessons.
@ExtendWith(OneClassAtATime.class)
final class LessonsTest {
    private static final Path SCENARIOS = Path.of("scenarios");

    /// Lessons mostly wait. When they need more processors than there are, their time waits too.
    private static final int AT_ONCE = 6;

    private static final boolean IS_WHOLE = System.getProperty("lessons", "").isEmpty();

    /// The right answers, by lesson and step.
    private static final Path ANSWERS = Path.of("src/test/resources/lessons/answers.json");

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(SCENARIOS, LessonLibrary.ENGLISH);
    private static final ExecutorService PLAYERS = Executors.newFixedThreadPool(AT_ONCE);
    private static final Map<Lesson, Future<LessonOutcome>> PLAYED = new LinkedHashMap<>();

    /// For each part of the state of a lesson that stopped.
    private static final int LINES_MAX = 40;

    @BeforeAll
    static void begin() {
        HeadlessDrawing.start();
        Stream<Path> others =
                IS_WHOLE
                        ? Stream.of("template.json", "welcome.json").map(SCENARIOS::resolve)
                        : Stream.of();
        Stream.concat(Mutations.files().stream(), others)
                .map(SHIPPED::read)
                .forEach(lesson -> PLAYED.put(lesson, PLAYERS.submit(() -> play(lesson))));
    }

    private static LessonOutcome play(Lesson lesson) throws InterruptedException {
        try (LiveLesson played = LiveLesson.start(lesson, lesson.timings())) {
            played.player().setTriesControls(true);
            PictureFaults pictures = new PictureFaults();
            Audience waitsForPictures =
                    new Audience() {
                        @Override
                        public void onReady() {
                            played.awaitState(Guidance.NONE);
                        }

                        @Override
                        public void onStepDone(String number, Lesson.Step step, Snapshot snapshot) {
                            played.awaitState(step.guidance());
                        }
                    };
            LessonOutcome outcome =
                    Sweep.isWhole() && lesson.hasReferences()
                            ? ReferenceCheck.playOnLaptop(
                                    played, new Audience() {}, SHIPPED, pictures)
                            : played.play(waitsForPictures);
            assertThat(outcome.broken()).as(() -> linesOf(played.now())).isEmpty();
            assertThat(played.player().factsNotInPictures()).as(lesson.id()).isEmpty();
            assertThat(pictures.all()).as(lesson.id()).isEmpty();
            return outcome;
        }
    }

    private static String linesOf(Snapshot now) {
        return Stream.of(
                        now.nodes(),
                        now.partitions(),
                        now.clients(),
                        now.activity(),
                        now.messages())
                .<Object>flatMap(all -> all.stream().skip(Math.max(0, all.size() - LINES_MAX)))
                .map(String::valueOf)
                .collect(Collectors.joining("\n"));
    }

    @AfterAll
    static void end() {
        PLAYERS.shutdownNow();
        PLAYERS.close();
    }

    @TestFactory
    Stream<DynamicTest> everyFactHolds() {
        return PLAYED.entrySet().stream()
                .map(each ->
                        DynamicTest.dynamicTest(
                                each.getKey().id(), () -> holds(each.getKey(), each.getValue())));
    }

    private static void holds(Lesson lesson, Future<LessonOutcome> outcome) throws Exception {
        LessonOutcome played = outcome.get();

        assertThat(played.wrong()).isEmpty();
        assertThat(played.uncaused()).isEmpty();
        assertThat(played.facts()).hasSameSizeAs(lesson.facts());
    }

    /// Facts do not check the answers, so this test does. It waits for all lessons.
    @Test
    @Tag(Generated.WRITES)
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void rightAnswersAreTheExpectedOnes() throws Exception {
        Map<String, Map<String, String>> found = new LinkedHashMap<>();
        for (Map.Entry<Lesson, Future<LessonOutcome>> each : PLAYED.entrySet()) {
            found.put(each.getKey().id(), each.getValue().get().answers());
        }
        Map<String, Map<String, String>> expected = read();
        if (Generated.isWriting()) {
            Map<String, Map<String, String>> all = IS_WHOLE ? new LinkedHashMap<>() : expected;
            all.putAll(found);
            write(all);
            expected = read();
        }
        if (!IS_WHOLE) {
            expected.keySet().retainAll(found.keySet());
        }
        assertThat(found).as(Generated.HINT).isEqualTo(expected);
    }

    private static Map<String, Map<String, String>> read() throws IOException {
        return JSON.readValue(
                ANSWERS.toFile(),
                new TypeReference<LinkedHashMap<String, Map<String, String>>>() {});
    }

    private static void write(Map<String, Map<String, String>> found) throws IOException {
        Files.writeString(
                ANSWERS, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(found) + "\n");
    }
}
