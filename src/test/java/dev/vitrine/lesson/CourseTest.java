package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.file.LessonLibrary;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// The lessons of the course are short, they let the student act, and they explain every term
/// before they use it.
final class CourseTest {
    private static final int STEPS_MAX = 10;
    private static final int MINUTES_MIN = 3;
    private static final int MINUTES_MAX = 6;

    /// A test gets questions on new lessons at its end, so that saved answers keep their steps.
    private static final int TEST_STEPS_MAX = 13;

    private static final int TEST_MINUTES_MAX = 8;

    private static final int SENTENCES_MAX = 3;
    private static final int WORDS_MAX = 20;

    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.?!])\\s+(?=\\p{Lu}|\\{)");

    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    private static final List<Lesson> LESSONS = lessons(SHIPPED);

    private static List<Lesson> lessons(LessonLibrary library) {
        return library.course().lessons().stream()
                .map(id -> library.read(library.find(id).orElseThrow()))
                .toList();
    }

    private static List<Step> steps(Lesson lesson) {
        Diagnosis diagnosis = lesson.diagnosis();
        if (diagnosis != null) {
            List<Step> all = new ArrayList<>(diagnosis.shared());
            diagnosis.cases().forEach(each -> all.addAll(each.steps()));
            return all;
        }
        return lesson.chapters().stream().flatMap(chapter -> chapter.steps().stream()).toList();
    }

    private static List<String> texts(Step step) {
        List<String> texts = new ArrayList<>(List.of(step.narration(), step.guidance().turn()));
        Question question = step.question();
        if (question != null) {
            texts.add(question.text());
            if (question instanceof Question.OfChoice(String _, var choices, var _)) {
                choices.forEach(choice -> texts.addAll(List.of(choice.text(), choice.reply())));
            }
        }
        texts.add(step.explanation());
        texts.add(step.variation());
        return texts;
    }

    @Test
    void eachLessonIsShortAndGivesTheStudentATurn() {
        List<String> wrong = new ArrayList<>();
        for (Lesson lesson : LESSONS) {
            boolean isTest = lesson.id().startsWith("test-");
            if (lesson.minutes() < MINUTES_MIN
                    || lesson.minutes() > (isTest ? TEST_MINUTES_MAX : MINUTES_MAX)) {
                wrong.add(lesson.id() + " takes " + lesson.minutes() + " minutes");
            }
            if (lesson.steps() > (isTest ? TEST_STEPS_MAX : STEPS_MAX)) {
                wrong.add(lesson.id() + " has " + lesson.steps() + " steps");
            }
            // In a challenge and in a puzzle, the student makes all changes.
            if (!lesson.isChallenge()
                    && !lesson.isPuzzle()
                    && steps(lesson).stream().noneMatch(step -> step.guidance().isStudentsTurn())) {
                wrong.add(lesson.id() + " gives the student no turn");
            }
        }
        assertThat(wrong).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void studentReadsAtMostThreeShortSentencesAtATime(String language) {
        List<String> tooLong = new ArrayList<>();
        for (Lesson lesson : lessons(SHIPPED.in(language))) {
            List<String> all = new ArrayList<>(texts(lesson.challenge(), lesson));
            steps(lesson).forEach(step -> all.addAll(texts(step)));
            all.addAll(lesson.learnt());
            all.addAll(textsOfPuzzle(lesson));
            for (String text : all) {
                List<String> sentences = List.of(SENTENCE_END.split(text));
                if (sentences.size() > SENTENCES_MAX
                        || sentences.stream().anyMatch(each -> words(each) > WORDS_MAX)) {
                    tooLong.add(lesson.id() + ": " + text);
                }
            }
        }
        assertThat(tooLong).isEmpty();
    }

    /// What a student reads only in a challenge.
    private static List<String> texts(@Nullable Challenge challenge, Lesson lesson) {
        if (challenge == null) {
            return List.of();
        }
        List<String> texts = new ArrayList<>(challenge.hints());
        texts.addAll(List.of(lesson.summary(), challenge.success()));
        lesson.chapters().forEach(test -> texts.add(test.title()));
        lesson.facts().forEach(fact -> texts.addAll(List.of(fact.text(), fact.otherwise())));
        return texts;
    }

    /// All that a puzzle says; nothing for another lesson.
    private static List<String> textsOfPuzzle(Lesson lesson) {
        Puzzle puzzle = lesson.puzzle();
        if (puzzle == null) {
            return List.of();
        }
        List<String> texts = new ArrayList<>(puzzle.hints());
        texts.addAll(List.of(lesson.title(), lesson.subtitle(), puzzle.success()));
        texts.addAll(lesson.learnt());
        puzzle.endings().forEach(ending -> texts.add(ending.success()));
        puzzle.forbidden().forEach(rule -> texts.add(rule.why()));
        puzzle.prevention()
                .remedies()
                .forEach(each -> texts.addAll(List.of(each.explanation(), each.cost())));
        texts.addAll(List.of(lesson.summary(), lesson.watchFor(), puzzle.prevention().task()));
        texts.addAll(puzzle.prevention().hints());
        puzzle.prevention()
                .facts()
                .forEach(fact -> texts.addAll(List.of(fact.text(), fact.otherwise())));
        puzzle.solutions()
                .forEach(each -> each.moves().forEach(move -> texts.addAll(texts(move.step()))));
        return texts;
    }

    private static int words(String sentence) {
        return sentence.split("\\s+").length;
    }

    @Test
    void theFirstStepsTakeAtMostAnHour() {
        List<String> first = SHIPPED.course().parts().getFirst().lessons();

        assertThat(first.getFirst()).isEqualTo("why-kafka");
        assertThat(
                        LESSONS.stream()
                                .filter(each -> first.contains(each.id()))
                                .mapToInt(Lesson::minutes)
                                .sum())
                .isLessThanOrEqualTo(60);
    }

    @Test
    void theFirstHourEndsWithTwoPuzzlesAndATaskInFreePlay() {
        List<String> first = SHIPPED.course().parts().getFirst().lessons();
        List<Lesson> last = LESSONS.subList(first.size() - 3, first.size());
        assertThat(last.subList(0, 2)).allMatch(Lesson::isPuzzle);
        assertThat(last.getLast().wording().isFreePlay()).isTrue();
    }

    @Test
    void theMainPathNeedsNoTermFromFurtherReading() {
        List<String> main = SHIPPED.course().mainPath();
        assertThat(SHIPPED.course().lessons()).containsSubsequence(main);
        assertThat(main)
                .containsAll(SHIPPED.course().parts().getFirst().lessons())
                .contains("rebalance", "kill-the-coordinator", "quorum");
        assertThat(
                        termsUsedEarly(
                                LESSONS.stream().filter(each -> main.contains(each.id())).toList()))
                .isEmpty();
    }

    @Test
    void nothingToTryEndsInAQuestion() {
        List<Lesson> all = new ArrayList<>(LESSONS);
        all.add(SHIPPED.read(Path.of("scenarios/template.json")));

        assertThat(all.stream().flatMap(lesson -> steps(lesson).stream()).map(Step::variation))
                .noneMatch(text -> text.endsWith("?"));
    }

    /// [LessonsTest] presses the controls, and waits for what they promise.
    @Test
    void eachThingToTryHasControlsThatPromiseItsResult() {
        for (Lesson lesson : LESSONS) {
            for (Step step : steps(lesson)) {
                if (!step.variation().isEmpty()) {
                    List<Control> controls = step.guidance().trial().controls();
                    assertThat(controls).as("the controls of %s", lesson.id()).isNotEmpty();
                    assertThat(controls.getLast().promise())
                            .as("the promise of %s", lesson.id())
                            .isNotNull();
                }
            }
        }
    }

    /// A step that acts or waits needs one click to begin, and one to go on.
    @Test
    void noStepNeedsTwoClicksForOneUnchangedSentence() {
        List<String> unchanged = new ArrayList<>();
        for (Lesson lesson : LESSONS) {
            for (Step step : lesson.isChallenge() ? List.<Step>of() : steps(lesson)) {
                boolean needsTwo =
                        !step.actions().isEmpty()
                                || !step.waits().isEmpty()
                                || !step.explanation().isEmpty();
                if (needsTwo
                        && (step.explanation().isEmpty()
                                || step.explanation().equals(step.narration()))) {
                    unchanged.add(lesson.id() + ": " + step.narration());
                }
            }
        }
        assertThat(unchanged).isEmpty();
    }

    /// The reader of a lesson limits the shown lines, and [LessonsTest] looks for their things.
    @Test
    void lessonsOnClientsEndWithTheirProgramsInEachLanguage() {
        List<String> ids =
                new ArrayList<>(
                        List.of(
                                "first-record",
                                "same-key",
                                "four-cooks",
                                "commit-before-or-after",
                                "no-records",
                                "connecting",
                                "bad-record",
                                "records-are-bytes",
                                "kill-the-leader",
                                "acks-side-by-side"));
        List<String> parts =
                List.of("Producers", "Consumers", "Transactions", "Kafka and a database");
        assertThat(SHIPPED.course().parts())
                .filteredOn(part -> parts.contains(part.title()))
                .hasSameSizeAs(parts)
                .allSatisfy(part -> ids.addAll(part.lessons()));
        // A puzzle has no last page. The lesson that explains it has the program.
        LESSONS.stream().filter(Lesson::isPuzzle).map(Lesson::id).forEach(ids::remove);
        for (String id : ids) {
            Path file = SHIPPED.find(id).orElseThrow();
            CodePage page = SHIPPED.read(file).code();
            List<CodeExample.Kind> kinds = page.examples().stream().map(CodeExample::kind).toList();
            assertThat(kinds).as(id).contains(CodeExample.Kind.JAVA);
            assertThat(kinds.contains(CodeExample.Kind.PYTHON))
                    .as("whether %s has Python", id)
                    .isNotEqualTo(page.note().contains("no Python program"));
            assertThat(SENTENCE_END.split(page.note()))
                    .as(id)
                    .singleElement()
                    .asString()
                    .isNotBlank();
            assertThat(SHIPPED.in("de").read(file).code().note()).as(id).isNotEqualTo(page.note());
            assertThat(page.examples())
                    .as(id)
                    .allSatisfy(each -> {
                        assertThat(each.shown())
                                .hasSizeLessThanOrEqualTo(15)
                                .anyMatch(line -> line.reference() != null);
                        assertThat(each.at("here:1"))
                                .contains("here:1")
                                .doesNotContain("localhost", "stage:");
                    });
        }
    }

    @Test
    void eachTermIsIntroducedOnce() {
        Set<Term> known = EnumSet.noneOf(Term.class);
        for (Lesson lesson : LESSONS) {
            for (Term term : lesson.introduces()) {
                assertThat(known.add(term))
                        .as("%s introduces \"%s\" for the first time", lesson.id(), term.word())
                        .isTrue();
            }
        }
        // The picture of a lesson has no internal topics.
        assertThat(known).containsAll(EnumSet.complementOf(EnumSet.of(Term.INTERNAL_TOPIC)));
    }

    @Test
    void noStepUsesATermBeforeItIsIntroduced() {
        assertThat(termsUsedEarly(LESSONS)).isEmpty();
    }

    private static List<String> termsUsedEarly(List<Lesson> lessons) {
        Set<Term> unknown = EnumSet.allOf(Term.class);
        List<String> early = new ArrayList<>();
        for (Lesson lesson : lessons) {
            for (Step step : steps(lesson)) {
                step.guidance().introduces().forEach(unknown::remove);
                String text = String.join("\n", texts(step));
                unknown.stream()
                        .filter(term -> pattern(term).matcher(text).find())
                        .forEach(term ->
                                early.add(lesson.id() + " uses \"" + term.word() + "\": " + text));
            }
        }
        return early;
    }

    @Test
    void noPuzzleUsesATermBeforeItIsIntroduced() {
        Set<Term> unknown = EnumSet.allOf(Term.class);
        List<String> early = new ArrayList<>();
        for (Lesson lesson : LESSONS) {
            for (String text : textsOfPuzzle(lesson)) {
                unknown.stream()
                        .filter(term -> pattern(term).matcher(text).find())
                        .forEach(term ->
                                early.add(lesson.id() + " uses " + term.word() + ": " + text));
            }
            lesson.introduces().forEach(unknown::remove);
        }
        assertThat(early).isEmpty();
    }

    /// One in-sync replica is enough for a new leader. Only the controllers need a majority.
    @Test
    void noPuzzleSaysThatALeaderNeedsSeveralBrokers() {
        assertThat(LESSONS.stream().flatMap(lesson -> textsOfPuzzle(lesson).stream()))
                .noneMatch(text -> text.matches(".*new leader[^.]*(two brokers|majority).*"));
    }

    /// The term as a word, also in the plural; of `in-sync replicas (ISR)` the part in brackets.
    private static Pattern pattern(Term term) {
        String word = term.word();
        String name =
                word.endsWith(")")
                        ? word.substring(word.indexOf('(') + 1, word.length() - 1)
                        : word;
        return Pattern.compile("\\b" + Pattern.quote(name) + "s?\\b", Pattern.CASE_INSENSITIVE);
    }

    @Test
    void whoAnswersWrongIsSentToALessonOfTheCourse() {
        List<Lesson> lessons = LESSONS;
        List<String> ids = lessons.stream().map(Lesson::id).toList();

        assertThat(
                        lessons.stream()
                                .flatMap(lesson -> steps(lesson).stream())
                                .map(step -> step.guidance().repeat())
                                .filter(id -> !id.isEmpty()))
                .isNotEmpty()
                .allSatisfy(id -> assertThat(ids).contains(id));
    }

    @Test
    void eachLessonHasASubtitleAndThreeThingsLearntInEachLanguage() {
        List<Lesson> german = lessons(SHIPPED.in("de"));
        assertThat(LESSONS).extracting(Lesson::subtitle).doesNotContain("").doesNotHaveDuplicates();
        assertThat(german).extracting(Lesson::subtitle).doesNotContain("").doesNotHaveDuplicates();
        for (int i = 0; i < LESSONS.size(); i++) {
            assertThat(LESSONS.get(i).learnt()).as(LESSONS.get(i).id()).hasSize(3);
            assertThat(german.get(i).learnt())
                    .hasSize(3)
                    .doesNotContainAnyElementsOf(LESSONS.get(i).learnt());
        }
    }

    /// A name stays if the lesson shows it in the output of a command or in an ACL, or if it names
    /// a protocol.
    @Test
    @Tag("slow")
    void germanPicturesHaveGermanNames() {
        Map<String, Set<String>> real =
                Map.of(
                        "kafka-commands",
                        Set.of("cook", "kitchen"),
                        "what-is-wrong",
                        Set.of("baker", "trainee", "cook1", "cook2", "cook3", "cook4", "kitchen"),
                        "rebalance",
                        Set.of(
                                "eager",
                                "cooperative",
                                "modern",
                                "Ann",
                                "Dan",
                                "Ben",
                                "Eva",
                                "Gus",
                                "Hana",
                                "Cleo",
                                "Finn",
                                "Ida"),
                        "members-that-stay",
                        Set.of("modern"),
                        "two-teams",
                        Set.of("books", "stats"));
        List<Lesson> german = new ArrayList<>(lessons(SHIPPED.in("de")));
        german.add(SHIPPED.in("de").read(SHIPPED.welcome().orElseThrow()));
        for (Lesson lesson : german) {
            if (lesson.isPuzzle()) {
                // It plays on the stage of free play, which has no translated names.
                assertThat(lesson.names().byId()).as(lesson.id()).isEmpty();
                continue;
            }
            assertThat(lesson.clientsAndGroups())
                    .as(lesson.id())
                    .filteredOn(id -> lesson.names().of(id).equals(id))
                    .containsExactlyInAnyOrderElementsOf(real.getOrDefault(lesson.id(), Set.of()));
        }
    }
}
