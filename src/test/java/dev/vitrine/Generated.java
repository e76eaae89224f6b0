package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The files that tests generate and that are committed. `mvn -q test -Dwrite` runs the tests with
/// the tag [#WRITES], which then write these files before they compare them.
public final class Generated {
    public static final String WRITES = "writes";
    public static final String HINT = "mvn -q test -Dwrite writes it again";

    private Generated() {}

    public static boolean isWriting() {
        return System.getProperty("write") != null;
    }

    /// Fails if the file has another text.
    public static void check(Path file, String text) throws IOException {
        if (isWriting()) {
            Files.writeString(file, text);
        }
        assertThat(file).as(HINT).exists();
        assertThat(text.lines())
                .as("%s; %s", file, HINT)
                .containsExactlyElementsOf(Files.readAllLines(file));
    }
}
