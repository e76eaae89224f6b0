package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.Sweep;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson.Source;
import dev.vitrine.export.web.Browser;
import dev.vitrine.export.web.CourseLinks;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.run.player.Audience;
import dev.vitrine.support.text.BackToEnglish;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.still.LessonFilming;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The hand-outs and pages of the shipped lessons, from their stored runs.
@Tag("slow")
@ExtendWith(BackToEnglish.class)
final class StoredPagesTest {
    private static LessonLibrary library(String language) {
        HeadlessDrawing.start();
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), language);
        Texts.use(library.phrases());
        return library;
    }

    static Stream<Arguments> lessons() {
        return new LessonLibrary(Path.of("scenarios"), "en")
                .ids().stream()
                        .filter(Sweep::has)
                        .flatMap(id -> Stream.of(Arguments.of(id, "en"), Arguments.of(id, "de")));
    }

    private static String handout(String id, String language) throws InterruptedException {
        return handout(id, language, LessonSheet.Content.ANSWERS);
    }

    private static String handout(String id, String language, LessonSheet.Content content)
            throws InterruptedException {
        LessonLibrary library = library(language);
        try (PlayedLesson played = Source.shipped(id).open(library)) {
            LessonSheet.Writer writer =
                    new LessonSheet(played.lesson(), library, content).writer(played);
            played.play(writer.audience());
            return writer.page().get();
        }
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void handoutHasAnAnswerAndAPictureForEachQuestion(String id, String language)
            throws InterruptedException {
        Lesson lesson = library(language).read(Source.shipped(id).file());
        long questions =
                lesson.isChallenge() || lesson.isPuzzle() || lesson.diagnosis() != null
                        ? 1
                        : lesson.allSteps().stream()
                                .filter(each -> each.question() != null)
                                .count();

        String page = handout(id, language);

        assertThat(page).contains("<html lang=\"" + language + "\">").doesNotContain("](");
        assertThat(Pattern.compile("class=\"right\"").matcher(page).results().count())
                .isGreaterThanOrEqualTo(questions);
        assertThat(Pattern.compile("#picture-").matcher(page).results().count())
                .isGreaterThanOrEqualTo(questions);
    }

    @Test
    void handoutHasTheRightAnswersAndTheRecordsAndRepeatsExactly() throws Exception {
        String page = handout("kill-the-leader", "en");

        JsonNode answers =
                new ObjectMapper()
                        .readTree(Path.of("src/test/resources/lessons/answers.json").toFile())
                        .get("kill-the-leader");
        assertThat(answers)
                .isNotEmpty()
                .allSatisfy(each ->
                        assertThat(page)
                                .containsPattern(
                                        "(?i)class=\"right\">(\\w\\. )?"
                                                + Pattern.quote(each.asText())));
        assertThat(Pattern.compile(">Ann</text>").matcher(page).results().count())
                .as("the first order, on three brokers in several pictures")
                .isGreaterThanOrEqualTo(3 * 4);
        assertThat(page)
                .contains(">leader</text>", "Not c: A follower keeps the whole log")
                .isEqualTo(handout("kill-the-leader", "en"));
    }

    @Test
    void pageHasEachStepAndTheRecordsOnTheirWay(@TempDir Path folder) throws Exception {
        LessonLibrary library = library("en");
        Path file = folder.resolve("page.html");
        try (PlayedLesson played = Source.shipped("kill-the-leader").open(library)) {
            LessonSheet.Writer handout =
                    new LessonSheet(played.lesson(), library, LessonSheet.Content.ANSWERS)
                            .writer(played);
            LessonFilming filming = new LessonFilming(handout.audience(), played, library);
            played.play(filming);

            Files.writeString(file, filming.page().write(handout.page().get(), CourseLinks.NONE));
            String page = Browser.unpacked(file);
            assertThat(page)
                    .contains(
                            "Not quite. Kafka compares no speeds",
                            "Not quite. A follower keeps the whole log",
                            "The controller waits for a heartbeat from broker 3.");

            assertThat(
                            Stream.concat(
                                            played.lesson().stepNumbers().stream(),
                                            Stream.of("1.6-ask", "1.6-before", "code"))
                                    .filter(name -> !page.contains("\"name\":\"" + name + "\"")))
                    .as("missing moments")
                    .isEmpty();
            assertThat(
                            Pattern.compile("(\\{\"frame\":\\d+,\"caption\":\\d+},){30}")
                                    .matcher(page)
                                    .find())
                    .as("a step has a movement of many frames")
                    .isTrue();
        }
    }

    @Test
    void handoutOfAPuzzleHasASolutionOnlyAfterItsHints() throws InterruptedException {
        String page = handout("break-lost-order", "en");

        assertThat(page)
                .containsSubsequence(
                        "Your goal",
                        "Hint 3 of 3",
                        "One solution",
                        "We cut broker 1",
                        "acks → all",
                        "The cost");
        assertThat(
                        List.of(
                                page.substring(0, page.indexOf("Hint 1 of 3")),
                                handout("break-lost-order", "en", LessonSheet.Content.QUESTIONS)))
                .allSatisfy(task ->
                        assertThat(task)
                                .contains("Your goal", "#picture-1")
                                .doesNotContain(
                                        "Hint 1", "acks=1", "We cut", "The cost", "picture-3"));
    }

    @Test
    void pageOfAPuzzleShowsASolutionAfterItsHintsAndDoesNotCount(@TempDir Path folder)
            throws Exception {
        LessonLibrary library = library("en");
        Path file = folder.resolve("page.html");
        try (PlayedLesson played = Source.shipped("break-lost-order").open(library)) {
            LessonFilming filming = new LessonFilming(new Audience() {}, played, library);
            played.play(filming);
            Files.writeString(
                    file,
                    filming.page()
                            .write(
                                    handout(
                                            "break-lost-order",
                                            "en",
                                            LessonSheet.Content.QUESTIONS),
                                    CourseLinks.NONE));
        }
        String page = Browser.unpacked(file);

        assertThat(
                        Stream.of("\"counts\":false", "Show a solution", "Hint 3 of 3", "We cut")
                                .map(page::indexOf))
                .doesNotContain(-1)
                .isSorted();
        assertThat(Files.readString(file))
                .containsSubsequence("id=\"ending\"", "acks → all", "The cost");
    }
}
