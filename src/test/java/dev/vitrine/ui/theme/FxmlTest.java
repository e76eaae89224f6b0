package dev.vitrine.ui.theme;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.ui.VitrineApp;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

final class FxmlTest {
    private static final Path RESOURCES = Path.of("src/main/resources");

    private static final Pattern OWN_IMPORT =
            Pattern.compile("<\\?import (dev\\.vitrine[a-z.]*)\\.");

    /// Tests run on the class path, where a missing `opens` does no harm.
    @Test
    void moduleOpensEachPackageThatAnFxmlFileUses() throws IOException {
        String module = Files.readString(Path.of("src/main/java/module-info.java"));
        try (Stream<Path> files = Files.walk(RESOURCES)) {
            assertThat(files.filter(file -> file.toString().endsWith(".fxml")))
                    .isNotEmpty()
                    .flatMap(FxmlTest::packagesOf)
                    .contains("dev.vitrine.ui.theme")
                    .allSatisfy(name ->
                            assertThat(module)
                                    .containsPattern("opens " + name + " to[^;]*javafx.fxml"));
        }
    }

    @Test
    void moduleLetsJavaFxCreateTheApplication() throws IOException {
        assertThat(Files.readString(Path.of("src/main/java/module-info.java")))
                .containsPattern(
                        "opens " + VitrineApp.class.getPackageName() + " to[^;]*javafx.graphics");
    }

    /// The file's own package, and those of ours that it imports.
    private static List<String> packagesOf(Path file) throws IOException {
        String folder = RESOURCES.relativize(file.getParent()).toString();
        return Stream.concat(
                        Stream.of(folder.replaceAll("[/\\\\]", ".")),
                        OWN_IMPORT
                                .matcher(Files.readString(file))
                                .results()
                                .map(each -> each.group(1)))
                .toList();
    }
}
