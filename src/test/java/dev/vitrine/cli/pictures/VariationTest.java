package dev.vitrine.cli.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.ui.still.PictureText;
import dev.vitrine.ui.still.Screenshot;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What `--shots` and `--compare` leave out, and what `--accept` changes.
final class VariationTest {
    private static final Box CLIENTS = new Box(0, 0, 100, 64);

    @TempDir private Path folder;

    /// @param x of a white square
    private static Screenshot shot(String name, int x, String words, String... stage) {
        BufferedImage picture = new BufferedImage(256, 64, BufferedImage.TYPE_INT_RGB);
        for (int i = 0; i < 64; i++) {
            picture.setRGB(x + i % 8, 8 + i / 8, 0xffffff);
        }
        return new Screenshot(
                name,
                picture,
                new PictureText("--language en", List.of(words), List.of(stage)),
                null,
                List.of(CLIENTS),
                List.of(),
                List.of());
    }

    private static Screenshot state(int x, String shop, int leader) {
        return shot(
                "1.1",
                x,
                "Hello.",
                "Producer shop: " + shop,
                "orders-0: leader on broker " + leader);
    }

    private void keep(Screenshot first, Screenshot second) {
        WrittenPictures written = new WrittenPictures(folder, null);
        written.write(first);
        written.compare(second);
        var _ = written.finish();
    }

    private KeptPictures compared(Screenshot... taken) {
        KeptPictures kept = new KeptPictures(folder, false, true);
        Stream.of(taken).forEach(kept::compare);
        return kept;
    }

    @Test
    void onlyWhatDiffersBetweenTwoRunsIsLeftOut() {
        keep(state(4, "waits", 1), state(40, "sent again", 1));

        assertThat(compared(state(80, "failed", 1)).differences()).isEmpty();
        assertThat(compared(state(80, "failed", 2)).results().getFirst().problems())
                .containsOnlyKeys("1.1.txt");
        assertThat(compared(state(200, "failed", 1)).results().getFirst().problems())
                .containsOnlyKeys("1.1.png");
    }

    @Test
    void aNumberThatVariesDoesNotHideItsSentence() {
        keep(shot("1.1", 4, "It took 12 ms."), shot("1.1", 4, "It took 1 204 ms."));

        assertThat(compared(shot("1.1", 4, "It took 7 ms.")).differences()).isEmpty();
        assertThat(compared(shot("1.1", 4, "It takes 7 ms.")).differences()).hasSize(1);
    }

    @Test
    void aDifferenceCountsOnlyIfItRepeats() {
        keep(state(4, "waits", 1), state(4, "waits", 1));
        assertThat(folder.resolve(VariationsFile.NAME)).doesNotExist();
        KeptPictures chance = compared(state(40, "sent again", 1));
        assertThat(chance.hasDoubts()).isTrue();

        chance.confirm(state(4, "waits", 1));

        assertThat(chance.differences()).isEmpty();
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("1.1.png", "1.1.txt");

        KeptPictures changed = compared(state(4, "sent again", 2));
        changed.confirm(state(4, "failed", 2));

        assertThat(changed.differences())
                .singleElement()
                .asString()
                .contains("leader on broker 2")
                .doesNotContain("shop");
    }

    @Test
    void aPicturePassesIfAnyRunMatches() {
        Screenshot same = shot("1.1", 4, "Hello.", "Broker 3: refuses.", "Broker 4: refuses.");
        keep(same, same);
        KeptPictures kept =
                compared(shot("1.1", 4, "Hello.", "Broker 4: refuses.", "Broker 3: refuses."));
        assertThat(kept.hasDoubts()).isTrue();

        kept.confirm(same);

        assertThat(kept.differences()).isEmpty();
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("1.1.png", "1.1.txt");
    }

    @Test
    void acceptDoesNotReplaceTheUsersPicture() throws IOException {
        keep(state(4, "waits", 1), state(4, "waits", 1));
        Path mine = Files.copy(folder.resolve("1.1.png"), folder.resolve("1.2.png"));
        KeptPictures kept = compared(state(4, "waits", 1), shot("1.2", 200, "New."));

        assertThatThrownBy(kept::accept).hasMessageContaining("1.2.png is not a file of Vitrine's");

        assertThat(mine).hasSameBinaryContentAs(folder.resolve("1.1.png"));
    }

    @Test
    void acceptTouchesOnlyWhatDiffersAndIsItsOwn() throws IOException {
        WrittenPictures written = new WrittenPictures(folder, null);
        Stream.of("1.1", "1.2", "1.3").forEach(name -> written.write(shot(name, 4, "Hello.")));
        Files.writeString(folder.resolve("1.1.txt"), "\r\n", StandardOpenOption.APPEND);
        Files.writeString(folder.resolve("2.1.txt"), "My notes");
        Files.copy(folder.resolve("1.1.png"), folder.resolve("2.2.png"));
        byte[] same = Files.readAllBytes(folder.resolve("1.1.txt"));
        Screenshot[] now = {
            shot("1.1", 4, "Hello."), shot("1.2", 200, "Other."), shot("1.4", 4, "New.")
        };

        assertThat(compared(now).accept()).isEqualTo(3);

        assertThat(folder.toFile().list())
                .containsExactlyInAnyOrder(
                        "1.1.png", "1.1.txt", "1.2.png", "1.2.txt", "1.4.png", "1.4.txt", "2.1.txt",
                        "2.2.png");
        assertThat(folder.resolve("1.1.txt")).hasBinaryContent(same);
        assertThat(compared(now).differences()).isEmpty();
    }

    @Test
    void acceptDoesNotReplaceTheUsersNotes() throws IOException {
        keep(state(4, "waits", 1), state(4, "waits", 1));
        Files.writeString(folder.resolve("1.2.txt"), "My notes");
        KeptPictures kept = compared(state(4, "waits", 2), shot("1.2", 4, "New."));

        assertThatThrownBy(kept::accept)
                .hasMessageContaining("1.2.txt is not the text of a picture");

        assertThat(folder.resolve("1.2.txt")).hasContent("My notes");
        assertThat(folder.resolve("1.1.txt")).content().contains("broker 1");
    }

    @Test
    void anyFileIsReadOrHasItsLineNamed() {
        List<String> words =
                List.of(
                        "1.2",
                        "thing",
                        "area",
                        "numbers",
                        "words",
                        "7",
                        "-3",
                        "999999",
                        "shop",
                        ":",
                        "ü",
                        "\n",
                        "\r\n",
                        "\n1.2",
                        "\n1.3 area 1 2 3 4\n",
                        "\n1.3 thing ");
        SplittableRandom random = new SplittableRandom(1);
        int read = 0;
        for (int i = 0; i < 5_000; i++) {
            String text =
                    random.ints(random.nextInt(6), 0, words.size())
                            .mapToObj(words::get)
                            .collect(Collectors.joining(" "));
            try {
                SortedMap<String, Variation> all = VariationsFile.parse("varies.txt", text);
                assertThat(VariationsFile.parse("varies.txt", VariationsFile.text(all)))
                        .isEqualTo(all);
                read += all.size();
            } catch (CommandException e) {
                assertThat(e).hasMessageMatching("varies.txt, line \\d+: .*");
            }
        }
        assertThat(read).isPositive();
    }
}
