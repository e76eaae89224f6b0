package dev.vitrine.ui.still;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson.Source;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.run.player.Audience;
import dev.vitrine.support.text.BackToEnglish;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The stage shows what the texts of the shipped lessons refer to, in their stored runs.
/// `-Dlessons=epochs,racks` selects lessons.
@Tag("slow")
@ExtendWith(BackToEnglish.class)
final class ReferenceCheckTest {
    private static final Path SCENARIOS = Path.of("scenarios");
    private static final Pattern NAME_TAG =
            Pattern.compile("\"(transactionalId|group.instance.id)\" ?: \"([^\"]+)\"");

    private static Stream<Lesson> lessons(LessonLibrary library) {
        return Stream.concat(library.files().stream(), Stream.of(SCENARIOS.resolve("welcome.json")))
                .map(library::read)
                .filter(lesson -> Sweep.has(lesson.id()))
                .filter(Lesson::hasReferences);
    }

    @TestFactory
    Stream<DynamicTest> stageShowsEachReference() {
        return Stream.of("en", "de")
                .flatMap(language -> {
                    LessonLibrary library = new LessonLibrary(SCENARIOS, language);
                    return lessons(library)
                            .map(lesson ->
                                    DynamicTest.dynamicTest(
                                            lesson.id() + " " + language,
                                            () -> check(Source.shipped(lesson.id()), library)));
                });
    }

    @ParameterizedTest
    @Tag("sweep")
    @ValueSource(
            strings = {
                "add-partitions",
                "atomic-transfers",
                "broker-failure",
                "broker-maintenance",
                "dead-letters",
                "lag-replay",
                "min-isr",
                "offsets-lag-replay",
                "pipeline",
                "poison-booking",
                "poison-pill",
                "replay-after-bug",
                "scale-group",
                "transactions"
            })
    void stageShowsALessonOnAnOrdinaryCluster(String name) throws InterruptedException {
        LessonLibrary library = new LessonLibrary(SCENARIOS, "en");
        check(Source.ordinary(name), library);
    }

    @TestFactory
    Stream<DynamicTest> germanRefersToTheSameElements() {
        LessonLibrary german = new LessonLibrary(SCENARIOS, "de");
        return lessons(new LessonLibrary(SCENARIOS, "en"))
                .map(lesson ->
                        DynamicTest.dynamicTest(
                                lesson.id(),
                                () ->
                                        assertThat(
                                                        addresses(
                                                                german.read(
                                                                        SCENARIOS.resolve(
                                                                                lesson.id()
                                                                                        + ".json"))))
                                                .isEqualTo(addresses(lesson))));
    }

    private static List<List<String>> addresses(Lesson lesson) {
        Stream<List<Reference>> ofSteps =
                lesson.chapters().stream()
                        .flatMap(chapter -> chapter.steps().stream())
                        .map(step -> step.guidance().references());
        return Stream.concat(ofSteps, Stream.of(lesson.referencesOfResults()))
                .map(references ->
                        references.stream()
                                .map(each -> each.isResult() + " " + each.address())
                                .sorted()
                                .toList())
                .toList();
    }

    /// A challenge that the student has not changed.
    @TestFactory
    Stream<DynamicTest> stageShowsWhyATestFails() {
        LessonLibrary library = new LessonLibrary(SCENARIOS, "de");
        return lessons(library)
                .filter(Lesson::isChallenge)
                .map(lesson ->
                        DynamicTest.dynamicTest(lesson.id(), () -> checkFailure(lesson, library)));
    }

    private static void checkFailure(Lesson lesson, LessonLibrary library)
            throws InterruptedException {
        assertThat(play(Source.shipped(lesson.id()).unsolved(), library).wrong())
                .isNotEmpty()
                .allSatisfy(result ->
                        assertThat(result.references())
                                .isNotEmpty()
                                .allMatch(each -> each.text().equals(result.otherwise())));
    }

    private static void check(Source run, LessonLibrary library) throws InterruptedException {
        assertThat(play(run, library).wrong()).isEmpty();
    }

    /// Fails if the stage does not show a reference, or if something on it overlaps or jumps.
    private static LessonOutcome play(Source run, LessonLibrary library)
            throws InterruptedException {
        HeadlessDrawing.start();
        PictureFaults findings = new PictureFaults();
        try (PlayedLesson played = run.open(library)) {
            Lesson lesson = played.lesson();
            LessonOutcome outcome =
                    ReferenceCheck.play(played, new Audience() {}, library, findings);
            assertThat(Stream.concat(findings.all().stream(), idsInPlaceOfNames(lesson, findings)))
                    .as(lesson.id())
                    .isEmpty();
            return outcome;
        }
    }

    /// The texts on the stage that have the id of a client or a group, although the lesson has a
    /// name for it.
    private static Stream<String> idsInPlaceOfNames(Lesson lesson, PictureFaults findings) {
        Set<String> ids = lesson.names().byId().keySet();
        // A transactional.id or a group.instance.id is a value of Kafka's, and may equal the
        // client's id.
        Set<String> values =
                NAME_TAG.matcher(LessonWriter.write(lesson))
                        .results()
                        .map(at -> at.group(2))
                        .collect(Collectors.toSet());
        return findings.texts().stream()
                .filter(text -> !values.contains(text))
                .filter(text -> Stream.of(text.split("[\\s,:]+")).anyMatch(ids::contains));
    }
}
