package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

final class GeneratedTest {
    @Test
    void aDifferencePrintsOnlyTheChangedLines() {
        List<String> kept = IntStream.rangeClosed(1, 1_200).mapToObj(i -> "row " + i).toList();
        List<String> actual = new ArrayList<>(kept);
        actual.set(699, "another row");

        assertThatThrownBy(() -> Generated.checkLines(Path.of("table.md"), kept, actual))
                .message()
                .startsWith("table.md differs from line 700 on.")
                .endsWith("kept: row 700\nnew:  another row")
                .hasLineCount(3);
    }
}
