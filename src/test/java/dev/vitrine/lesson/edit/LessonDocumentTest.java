package dev.vitrine.lesson.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.classroom.exercise.CodeFiles;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.expression.TextWithValues;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.lesson.json.LessonFileException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

@Tag("slow")
final class LessonDocumentTest {
    private static final LessonLibrary LIBRARY = LessonLibrary.shipped(LessonLibrary.ENGLISH);
    private static final String NARRATE = "/chapters/0/steps/0/narrate";

    @TempDir Path folder;

    static List<Path> shipped() {
        return LIBRARY.files();
    }

    private LessonDocument template() {
        return LessonDocument.of(folder.resolve("mine.json"), LIBRARY.template());
    }

    @ParameterizedTest
    @MethodSource("shipped")
    void oneChangedSentenceIsTheOnlyDifference(Path original) throws IOException {
        Path copy = Files.copy(original, folder.resolve("copy.json"));
        CodeFiles.copyBeside(LIBRARY.read(original).code(), copy);
        EditedFile file = new EditedFile(copy);
        LessonDocument before = file.document();
        String place =
                before.steps().stream()
                        .limit(1)
                        .map(each -> each + "/narrate")
                        .filter(before.json()::has)
                        .findFirst()
                        .orElse("/summary");
        EditedText text =
                EditedText.of(
                        before.json().at(place).asText(), before.lesson().allSteps().getFirst());
        file.change(
                before.withText(place, text.withPlain("¡Look! " + text.plain()).marked()), place);
        assertThat(file.save()).isTrue();
        assertThat(Files.readString(copy)).containsOnlyOnce("¡Look! ");
        assertThat(Files.readString(copy).replace("¡Look! ", ""))
                .isEqualTo(Files.readString(original));
        assertThat(file.document().playsLike(before)).isTrue();
    }

    @Test
    void typedTextStaysText() {
        List<String> pieces =
                List.of(
                        "[shop](shop)",
                        "{leader(orders-0)}",
                        "[",
                        "](",
                        ")",
                        "{",
                        "}",
                        "\"",
                        "\\",
                        "<b>",
                        "&#91;",
                        "&",
                        "#",
                        "$1",
                        "%s",
                        "// ",
                        "ä😀");
        LessonDocument document = template();
        for (int seed = 0; seed < 150; seed++) {
            Random random = new Random(seed);
            String typed =
                    random.ints(4, 0, pieces.size())
                            .mapToObj(pieces::get)
                            .collect(Collectors.joining());
            EditedText text =
                    new EditedText(typed + "cook" + typed, List.of(), Set.of())
                            .withLink(typed.length(), typed.length() + 4, "kitchen");
            LessonDocument changed = document.withText(NARRATE, text.marked());
            Step step = changed.lesson().allSteps().getFirst();
            assertThat(step.guidance().values()).as(typed).isEmpty();
            assertThat(TextWithValues.unescaped(step.narration())).isEqualTo(text.plain());
            assertThat(step.guidance().references())
                    .filteredOn(each -> !each.isResult())
                    .extracting(Reference::phrase)
                    .containsExactly("cook");
            assertThat(EditedText.of(changed.json().at(NARRATE).asText(), step)).isEqualTo(text);
        }
    }

    @Test
    void aReferenceMovesWithItsWords() {
        EditedText text =
                new EditedText("The big shop sends.", List.of(), Set.of()).withLink(3, 13, "shop");
        assertThat(text.withPlain("Our own big shop sends.").marked())
                .isEqualTo("Our own [big shop](shop) sends.");
        assertThat(text.withPlain("The big new shop sends.").marked())
                .isEqualTo("The [big new shop](shop) sends.");
        assertThat(text.withPlain("It sends.").marked()).isEqualTo("It sends.");
    }

    @Test
    void joinedStepsActInOrderAndWaitBetween() {
        List<Step> two = template().lesson().allSteps();
        assertThat(template().joined(0, _ -> true).lesson().allSteps())
                .singleElement()
                .satisfies(one -> {
                    assertThat(one.actions())
                            .containsExactly(
                                    two.get(0).actions().getFirst(),
                                    new Action.Settle(true),
                                    two.get(1).actions().getFirst());
                    assertThat(one.narration())
                            .isEqualTo(two.get(0).narration() + " " + two.get(1).narration());
                    assertThat(one.expectations()).hasSize(2);
                    assertThat(one.waits()).isEqualTo(two.get(1).waits());
                    assertThat(one.question()).isEqualTo(two.get(1).question());
                });
    }

    @Test
    void theCardKeepsItsStep() {
        LessonDocument document =
                LessonDocument.of(
                        folder.resolve("mine.json"),
                        LIBRARY.template()
                                .replace("\"level\"", "\"card\": {\"step\": \"1.2\"}, \"level\""));
        assertThat(document.withoutStep(0).lesson().wording().card().step()).isEqualTo("1.1");
    }

    @Test
    void noDocumentIsInvalid() {
        assertThatThrownBy(() -> template().withText("/title", "")).hasMessageContaining("title");
        assertThatThrownBy(() -> template().withText(NARRATE, "x".repeat(5_000)))
                .isInstanceOf(LessonFileException.class);
        assertThatThrownBy(
                        () -> LessonDocument.of(folder.resolve("Course.json"), LIBRARY.template()))
                .hasMessageContaining("another name");
    }

    @Test
    void neitherVersionIsLostWhenAnotherProgramWrites() throws IOException {
        Path path =
                Files.writeString(
                        folder.resolve("mine.json"), LIBRARY.template(), StandardCharsets.UTF_16);
        EditedFile file = new EditedFile(path);
        file.change(file.document().withText("/title", "Mine"), "");
        String theirs = "// theirs\n" + LIBRARY.template();
        Files.writeString(path, theirs);
        assertThat(file.save()).isFalse();
        assertThat(path).hasContent(theirs);
        assertThat(LessonReader.read(file.saveBeside()).title()).isEqualTo("Mine");
        file.reload();
        assertThat(file.document().json().text()).isEqualTo(theirs);
        file.undo();
        assertThat(file.save()).isTrue();
        assertThat(LessonReader.read(path).title()).isEqualTo("Mine");
    }
}
