package dev.vitrine.ui.theme;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

final class FxmlTest {
    private static final Path RESOURCES = Path.of("src/main/resources");

    /// Tests run on the class path, where a missing `opens` does no harm.
    @Test
    void moduleOpensEachPackageWithAnFxmlFile() throws IOException {
        String module = Files.readString(Path.of("src/main/java/module-info.java"));
        try (Stream<Path> files = Files.walk(RESOURCES)) {
            assertThat(files.filter(file -> file.toString().endsWith(".fxml")))
                    .isNotEmpty()
                    .map(file -> RESOURCES.relativize(file.getParent()).toString())
                    .map(folder -> folder.replaceAll("[/\\\\]", "."))
                    .allSatisfy(name ->
                            assertThat(module)
                                    .containsPattern("opens " + name + " to[^;]*javafx.fxml"));
        }
    }
}
