package dev.vitrine.cli.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.paint.Picture;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.ui.still.PictureText;
import dev.vitrine.ui.still.Screenshot;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

final class KeptTextsTest {
    private static final String OPTIONS = "--language en --layout lesson";
    private static final String WORDS = "The café orders.";
    private static final PictureText KEPT = text(WORDS, "a", "b", "c");
    private static final BufferedImage BLACK = new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB);

    @TempDir private Path folder;

    private static PictureText text(String words, String... stage) {
        return new PictureText(OPTIONS, List.of(words), List.of(stage));
    }

    private Path file() {
        return folder.resolve("1.1.txt");
    }

    @BeforeEach
    void keepOneText() {
        PictureTextFile.write(KEPT, file());
    }

    private String compared(PictureText actual) {
        KeptPictures kept = new KeptPictures(folder, true);
        kept.compare(new Screenshot("1.1", BLACK, actual, null));
        return String.join("\n", kept.differences());
    }

    @Test
    void changedAddedAndMissingLinesAreNamed() {
        PictureText actual = text("Other.", "a", "c", "d");

        assertThat(compared(actual).lines())
                .containsExactly(
                        file() + " differs:",
                        "  kept: " + WORDS,
                        "  new:  Other.",
                        "  kept: b",
                        "  new:  d",
                        "  The new text is 1.1.actual.txt.");
        assertThat(folder.resolve("1.1.actual.txt")).hasContent(actual.write());
        assertThat(compared(KEPT)).isEmpty();
        assertThat(folder.toFile().list()).containsExactly("1.1.txt");
    }

    @Test
    void orderOfTheLinesCounts() {
        assertThat(compared(text(WORDS, "b", "a", "c"))).contains("kept: a", "new:  a");
    }

    @Test
    void longDifferenceIsCut() {
        assertThat(
                        LineDifference.lines(
                                LineDifference.changes(
                                        Collections.nCopies(5_000, "a"),
                                        Collections.nCopies(5_000, "b"))))
                .hasSize(LineDifference.SHOWN_LINES_MAX + 1)
                .startsWith("kept: a", "new:  b")
                .endsWith("More lines differ.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void textThatWasSavedAgainIsEqualAndMayBeReplaced(String encoding) throws IOException {
        String text = KEPT.write();
        for (String saved :
                List.of(
                        "\uFEFF" + text.replace("\n", "\r\n"),
                        text.replace("\n", " \t\n"),
                        text.strip(),
                        "\n" + text + "\n")) {
            Files.writeString(file(), saved, Charset.forName(encoding));

            assertThat(compared(KEPT)).isEmpty();
            PictureTextFile.write(KEPT, file());
        }
    }

    @Test
    void otherEncodingIsNamed() throws IOException {
        Files.writeString(file(), KEPT.write(), StandardCharsets.ISO_8859_1);

        assertThat(compared(KEPT)).contains("line 2 is not UTF-8: save the file as UTF-8");
    }

    @Test
    void otherOptionsAreNamed() {
        assertThat(compared(new PictureText("--language de", List.of(), List.of())))
                .contains("was written with " + OPTIONS + ", not --language de.");
    }

    @Test
    void onlyTheStageMayVary() {
        Box stage = new Box(0, 0, 8, 8);
        KeptPictures kept = new KeptPictures(folder, true);

        kept.compare(new Screenshot("1.1", BLACK, text(WORDS, "x"), stage));
        assertThat(kept.differences()).isEmpty();
        assertThat(kept.summary()).isEqualTo("1 text, 1 of them without the stage");

        kept.compare(new Screenshot("1.1", BLACK, text("Other.", "x"), stage));
        assertThat(kept.differences()).hasSize(1);
    }

    @Test
    void missingAndLeftOverTextsDiffer() throws IOException {
        Files.move(file(), folder.resolve("end.txt"));

        assertThat(compared(KEPT)).contains("1.1.txt is missing", "end.txt is left over");
    }

    @Test
    void notesOfTheUserAreLeftAlone() throws IOException {
        Path notes = Files.writeString(folder.resolve("1.2.txt"), "Mine");
        Path beside = Files.writeString(folder.resolve("1.1.actual.txt"), "Mine");

        assertThat(compared(KEPT)).isEmpty();
        assertThatThrownBy(() -> PictureTextFile.write(KEPT, notes))
                .hasMessageContaining("is not the text of a picture, so it is not replaced");
        assertThat(notes).hasContent("Mine");
        assertThat(beside).hasContent("Mine");
    }

    @Test
    void folderWithOnlyTextsOrOnlyPicturesGetsAdvice() throws IOException {
        assertThatThrownBy(() -> new KeptPictures(folder, false))
                .hasMessageContaining("add --text");

        Files.delete(file());
        Picture.write(BLACK, folder.resolve("1.1.png"));
        assertThatThrownBy(() -> new KeptPictures(folder, true))
                .hasMessageContaining("--shots writes them, and older versions did not");
    }
}
