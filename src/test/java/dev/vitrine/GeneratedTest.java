package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

final class GeneratedTest {
    private static final Pattern WRITES =
            Pattern.compile("(Generated|Golden)\\.(check|isWriting)\\(|Recordings\\.renew\\(");

    @Test
    void oneSwitchRunsEveryTestThatWrites() throws IOException {
        List<Path> writing = new ArrayList<>();
        try (Stream<Path> all = Files.walk(Path.of("src/test/java"))) {
            for (Path file : all.filter(each -> each.toString().endsWith("Test.java")).toList()) {
                if (WRITES.matcher(Files.readString(file)).find()) {
                    writing.add(file);
                }
            }
        }

        assertThat(writing)
                .isNotEmpty()
                .allSatisfy(file ->
                        assertThat(Files.readString(file).contains("@Tag(Generated.WRITES)"))
                                .as("%s has the tag", file)
                                .isTrue());
    }
}
