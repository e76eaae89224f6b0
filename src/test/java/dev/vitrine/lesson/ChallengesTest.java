package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Rehearsal;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/// Plays every shipped challenge with right and wrong solutions. A wrong one must fail with a
/// sentence that says what was found. `-Dlessons=challenge-flood` selects challenges.
@Tag("slow")
final class ChallengesTest {
    private static final Path SOLUTIONS = Path.of("src/test/resources/challenges/solutions.json");
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final int AT_ONCE = 3;
    private static final Rehearsal REHEARSAL = new Rehearsal(AT_ONCE);

    /// @param found patterns for what the student reads; empty if the solution is right
    private record Attempt(Map<String, String> solution, List<String> found) {}

    @AfterAll
    static void end() {
        REHEARSAL.close();
    }

    private static Map<String, List<Attempt>> attempts() throws IOException {
        return new ObjectMapper()
                .readValue(
                        SOLUTIONS.toFile(),
                        new TypeReference<LinkedHashMap<String, List<Attempt>>>() {});
    }

    @TestFactory
    Stream<DynamicTest> testFindsWhatIsWrong() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        attempts()
                .forEach((id, attempts) -> {
                    if (Sweep.has(id)) {
                        Lesson lesson = SHIPPED.read(SHIPPED.find(id).orElseThrow());
                        for (Attempt each : attempts) {
                            Future<LessonOutcome> played =
                                    REHEARSAL.play(
                                            lesson,
                                            lesson.timings(),
                                            _ -> student(each.solution()));
                            tests.add(
                                    DynamicTest.dynamicTest(
                                            id + " " + each.solution(), () -> check(each, played)));
                        }
                    }
                });
        return tests.stream();
    }

    /// If the leader died before its answer arrived, the shop would send the payments again, and a
    /// wrong solution would pass.
    @Test
    void paymentsAreAlsoLostIfTheAnswersOfTheLeaderAreSlow() throws Exception {
        Lesson lesson = SHIPPED.read(SHIPPED.find("challenge-lost-payments").orElseThrow());
        Future<LessonOutcome> played =
                REHEARSAL.play(
                        lesson,
                        lesson.timings(),
                        player -> {
                            player.run()
                                    .cluster()
                                    .apply(Fault.parse("delay PRODUCE 1->shop 1000"))
                                    .join();
                            return student(Map.of());
                        });

        check(new Attempt(Map.of(), List.of("2 of 5 payments are lost: .*")), played);
    }

    private static Audience student(Map<String, String> solution) {
        return new Audience() {
            @Override
            public Map<String, String> awaitChanges(
                    Challenge challenge, ChallengeSettings settings) {
                return solution;
            }
        };
    }

    private static void check(Attempt attempt, Future<LessonOutcome> played) throws Exception {
        LessonOutcome outcome = played.get();
        assertThat(outcome.broken()).isEmpty();
        List<String> read = outcome.wrong().stream().map(FactResult::otherwise).toList();
        assertThat(read)
                .as("matches %s", attempt.found())
                .hasSameSizeAs(attempt.found())
                .zipSatisfy(attempt.found(), (text, found) -> assertThat(text).matches(found));
        assertThat(outcome.passed()).isEqualTo(attempt.found().isEmpty());
    }

    @Test
    void everyChallengeHasARightAndAWrongSolution() throws IOException {
        Map<String, List<Attempt>> attempts = attempts();
        List<Lesson> challenges =
                SHIPPED.files().stream().map(SHIPPED::read).filter(Lesson::isChallenge).toList();

        assertThat(challenges)
                .hasSize(attempts.size())
                .allSatisfy(challenge -> {
                    List<Attempt> its = attempts.get(challenge.id());
                    assertThat(its).anyMatch(each -> each.found().isEmpty());
                    assertThat(its).anyMatch(each -> !each.found().isEmpty());
                });
    }
}
