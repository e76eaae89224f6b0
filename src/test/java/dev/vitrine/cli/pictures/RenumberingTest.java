package dev.vitrine.cli.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.support.failure.CommandException;
import dev.vitrine.ui.still.PictureText;
import dev.vitrine.ui.still.Screenshot;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Kept pictures after steps were inserted or removed. A lesson is written as `ab|c`: each letter
/// is a step, and `|` begins a chapter.
final class RenumberingTest {
    @TempDir private Path folder;

    private static List<Screenshot> shots(String lesson, String stage) {
        List<Screenshot> all = new ArrayList<>();
        String[] chapters = lesson.split("\\|", -1);
        for (int chapter = 0; chapter < chapters.length; chapter++) {
            for (int step = 0; step < chapters[chapter].length(); step++) {
                char letter = chapters[chapter].charAt(step);
                BufferedImage picture = new BufferedImage(32, 32, BufferedImage.TYPE_INT_RGB);
                for (int x = 0; x < 32; x++) {
                    picture.setRGB(x, letter - 'a', 0xffffff);
                }
                PictureText text =
                        new PictureText("--language en", List.of("Say " + letter), List.of(stage));
                all.add(new Screenshot((chapter + 1) + "." + (step + 1), picture, text, null));
            }
        }
        return all;
    }

    private static void keep(String lesson, Path in) {
        shots(lesson, "Broker 1: running").forEach(new WrittenPictures(in, null)::write);
    }

    private KeptPictures compared(String lesson, boolean isOnlyText) {
        return compared(shots(lesson, "Broker 1: running"), isOnlyText, folder);
    }

    private static KeptPictures compared(List<Screenshot> shots, boolean isOnlyText, Path in) {
        KeptPictures kept = new KeptPictures(in, isOnlyText);
        shots.forEach(kept::compare);
        kept.alignSteps(true);
        return kept;
    }

    private static Map<String, String> content(Path in) throws IOException {
        Map<String, String> all = new TreeMap<>();
        try (Stream<Path> files = Files.list(in)) {
            for (Path each : files.toList()) {
                all.put(
                        String.valueOf(each.getFileName()),
                        Files.readString(each, StandardCharsets.ISO_8859_1));
            }
        }
        return all;
    }

    @Test
    void onlyTheInsertedAndTheRemovedStepFail() {
        keep("abc|de", folder);

        KeptPictures kept = compared("xabc|e", false);

        assertThat(kept.differences())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("Step 1.1 is new (\"Say x\")"),
                        line -> assertThat(line).startsWith("Step 2.1 was removed (\"Say d\")"));
        assertThat(kept.renumbering())
                .containsExactly("Steps 1.1 to 1.3 are now 1.2 to 1.4.", "Step 2.2 is now 2.1.");
    }

    @Test
    void aMovedStepIsStillCompared() {
        keep("ab", folder);

        KeptPictures kept = compared(shots("xab", "Broker 1: killed"), true, folder);

        assertThat(kept.differences()).hasSize(3);
        assertThat(kept.differences().getLast())
                .contains("1.2.txt differs", "new:  Broker 1: killed", "1.3.actual.txt")
                .doesNotContain("Say");
    }

    @Test
    void aRunThatStopsRemovesNoStep() {
        keep("abc", folder);
        KeptPictures kept = new KeptPictures(folder, true);
        shots("a", "Broker 1: running").forEach(kept::compare);

        kept.alignSteps(false);

        assertThat(kept.differences()).isEmpty();
    }

    @Test
    void acceptingTextsAlsoRenumbersThePicturesAndWhatVaries() throws IOException {
        keep("ab", folder);
        Path varies = folder.resolve(VariationsFile.NAME);
        String start = "Vitrine picture: what differs from run to run\n";
        Files.writeString(varies, start + "1.1 thing Broker 1\n");
        Map<String, String> before = content(folder);

        assertThat(compared("x|ab", true).accept()).isEqualTo(3);

        assertThat(content(folder))
                .containsOnlyKeys(
                        "1.1.txt", "2.1.txt", "2.1.png", "2.2.txt", "2.2.png", "varies.txt")
                .containsEntry("2.1.png", before.get("1.1.png"))
                .containsEntry("2.2.png", before.get("1.2.png"));
        assertThat(varies).hasContent(start + "2.1 thing Broker 1\n");
    }

    @Test
    void renumberingDoesNotReplaceTheUsersNotes() throws IOException {
        keep("ab", folder);
        Files.writeString(folder.resolve("1.3.txt"), "My notes");
        KeptPictures kept = compared("xab", false);
        Map<String, String> before = content(folder);

        assertThatThrownBy(kept::accept).hasMessageContaining("1.3.txt", "is not replaced");

        assertThat(content(folder)).isEqualTo(before);
    }

    @Test
    void aChangeThatFailsAtItsEndIsUndone() throws IOException {
        keep("abc", folder);
        Map<String, String> before = content(folder);
        FolderChange change = new FolderChange(folder);
        change.delete(folder.resolve("1.1.png"));
        change.rename(folder.resolve("1.2.png"), folder.resolve("1.1.png"));
        change.rename(folder.resolve("1.3.png"), folder.resolve("1.2.png"));

        assertThatThrownBy(() ->
                        change.apply(() -> {
                            throw new CommandException("No space left on device");
                        }))
                .hasMessage("No space left on device");
        assertThat(content(folder)).isEqualTo(before);

        change.rename(folder.resolve("vanished.png"), folder.resolve("1.3.png"));
        assertThatThrownBy(() -> change.apply(() -> {})).hasMessageContaining("no such file");
        assertThat(content(folder)).isEqualTo(before);
    }

    @Test
    void afterAnyEditAcceptLeavesTheFilesOfANewRun() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        Path kept = folder.resolve("kept");
        keep("a", kept);
        for (int i = 0; i < 25; i++) {
            StringBuilder lesson = new StringBuilder("a");
            random.ints(random.nextInt(6), 0, 4).forEach(at -> lesson.append("abc|".charAt(at)));
            Path fresh = folder.resolve("fresh-" + i);
            keep(lesson.toString(), fresh);

            var _ = compared(shots(lesson.toString(), "Broker 1: running"), false, kept).accept();

            assertThat(content(kept)).as("%s", lesson).isEqualTo(content(fresh));
        }
    }
}
