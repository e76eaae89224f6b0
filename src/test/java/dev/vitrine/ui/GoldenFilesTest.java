package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cli.pictures.KeptScreenshots;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The golden pictures stay few enough to review. Each version of each one stays in the history.
class GoldenFilesTest {
    private static final int PICTURES_MAX = 22;
    private static final long BYTES_MAX = 2_000_000;

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            // A Mac puts hidden files into the folders that a user looks at.
            return all.filter(Files::isRegularFile)
                    .filter(file -> !file.getFileName().toString().startsWith("."))
                    .toList();
        }
    }

    @Test
    void picturesAreFewAndSmall() throws IOException {
        List<Path> pictures = files(Golden.GOLDENS);

        assertThat(pictures.size()).isBetween(1, PICTURES_MAX);
        assertThat(pictures.stream().mapToLong(file -> file.toFile().length()).sum())
                .isLessThan(BYTES_MAX);
    }

    @Test
    void everyPictureBelongsToATest() throws IOException {
        assertAllAreUsed(Golden.GOLDENS, "Golden.check");
        assertAllAreUsed(KeptScreenshots.KEPT, "compareScreenshot");
    }

    /// A test that compares pictures has the whole name of each in quotes.
    private static void assertAllAreUsed(Path folder, String call) throws IOException {
        StringBuilder tests = new StringBuilder();
        for (Path file : files(Path.of("src/test/java/dev/vitrine"))) {
            String source = Files.readString(file);
            if (source.contains(call)) {
                tests.append(source);
            }
        }

        assertThat(files(folder))
                .map(file -> folder.relativize(file).toString())
                .map(name -> name.replaceFirst("\\.(png|txt)$", ""))
                .filteredOn(name -> tests.indexOf('"' + name + '"') < 0)
                .as("pictures that no test uses")
                .isEmpty();
    }
}
