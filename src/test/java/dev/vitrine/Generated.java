package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.vitrine.cli.pictures.LineDifference;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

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
        checkLines(file, Files.readAllLines(file), text.lines().toList());
    }

    /// Fails with the lines that differ, and with no others.
    public static void checkLines(Path file, List<String> kept, List<String> actual) {
        if (!kept.equals(actual)) {
            int first = Arrays.mismatch(kept.toArray(), actual.toArray());
            fail(
                    "%s differs from line %d on. If the new lines are right, %s.%n%s",
                    file,
                    first + 1,
                    HINT,
                    String.join("\n", LineDifference.lines(LineDifference.changes(kept, actual))));
        }
    }
}
