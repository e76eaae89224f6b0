package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonReader;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/// Shows that facts can fail: it changes what happens in a lesson, and exactly the affected facts
/// must fail.
///
/// One change of each lesson is played; `-Dmutations=all` plays all, and `-Dwrite` first completes
/// `lessons/mutations.json`. `-Dlessons=epochs,racks` selects lessons.
final class MutationsTest {
    private static final String WANTED = System.getProperty("mutations", "");

    private static final ExecutorService STAGES = Executors.newFixedThreadPool(Mutations.AT_ONCE);

    @BeforeAll
    static void complete() throws Exception {
        if (Generated.isWriting()) {
            Mutations.read().completed().write();
        }
    }

    @AfterAll
    static void end() {
        STAGES.shutdownNow();
    }

    @TestFactory
    Stream<DynamicTest> everyFactIsSeenToFailOrNamedAsUnseen() throws IOException {
        Mutations mutations = Mutations.read();
        return Mutations.files().stream()
                .map(LessonReader::read)
                .map(lesson ->
                        DynamicTest.dynamicTest(
                                lesson.id(),
                                () ->
                                        assertThat(mutations.of(lesson).unseen())
                                                .as("mvn -q test -Dwrite tries them")
                                                .containsExactlyElementsOf(
                                                        Mutations.unseen(
                                                                lesson,
                                                                mutations.of(lesson).changes()))));
    }

    /// A step or a fact that is taken out of a lesson must also leave the file of changes.
    @Test
    @Tag(Generated.WRITES)
    void changesNameOnlyFactsThatTheirLessonHas() throws IOException {
        Mutations mutations = Mutations.read();
        for (Path file : Mutations.files()) {
            Lesson lesson = LessonReader.read(file);
            assertThat(mutations.of(lesson).changes())
                    .as(lesson.id())
                    .flatMap(Mutation::fails)
                    .isSubsetOf(lesson.facts().stream().map(fact -> fact.id()).toList());
        }
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> exactlyTheFactsAboutAChangeFail() throws IOException {
        Mutations mutations = Mutations.read();
        List<DynamicTest> tests = new ArrayList<>();
        for (Path file : Mutations.files()) {
            Lesson lesson = LessonReader.read(file);
            if (!Sweep.has(lesson.id())) {
                continue;
            }
            String text = Files.readString(file);
            mutations.of(lesson).changes().stream()
                    .limit(WANTED.equals("all") ? Long.MAX_VALUE : 1)
                    .map(change -> test(lesson, change, change.of(lesson.id(), text)))
                    .forEach(tests::add);
        }
        return tests.stream();
    }

    private static DynamicTest test(Lesson lesson, Mutation change, Lesson changed) {
        Future<List<String>> wrong = STAGES.submit(() -> change.play(changed));
        return DynamicTest.dynamicTest(
                lesson.id() + " " + change,
                () -> {
                    assertThat(changed.facts())
                            .as("what happens is changed, not what is claimed")
                            .isEqualTo(lesson.facts());
                    assertThat(wrong.get()).isEqualTo(change.fails());
                });
    }
}
