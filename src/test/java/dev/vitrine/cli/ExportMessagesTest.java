package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// `export --messages`.
final class ExportMessagesTest {
    private static final String RUN = "src/test/resources/episodes/shop-and-kitchen.vitrine";

    @TempDir Path folder;
    private final StringWriter out = new StringWriter();

    private int export(String... arguments) {
        PrintWriter writer = new PrintWriter(out, true);
        return VitrineCommand.run(
                writer,
                writer,
                Stream.concat(Stream.of("export", "--language", "en"), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    @Test
    void eachLineHasItsEndsItsWordsAndKafkasName() {
        assertThat(export(RUN, "--messages", "-")).isZero();

        assertThat(out.toString().lines().map(String::strip))
                .containsSubsequence(
                        "cook1 -x broker 2: a fetch fails (Fetch)",
                        "broker 1 --> broker 3: broker 3 leads orders-1 (Fetch)",
                        "shop -> broker 3: who leads orders-1? (Metadata)",
                        "broker 3 --> shop: broker 3 leads orders-1 (Metadata)",
                        "shop -> broker 3: store these records (Produce)");
    }

    @Test
    void theWayOfARecordBecomesADiagram() throws IOException {
        Path file = folder.resolve("Ben.MMD");

        assertThat(export(RUN, "--record", "orders-1:0", "--messages", file.toString())).isZero();

        assertThat(Files.readAllLines(file).stream().map(String::strip))
                .startsWith("sequenceDiagram", "participant p0 as shop")
                .containsSubsequence(
                        "p0->>p3: store “Ben” (Produce)", "p3-->>p0: stored at offset 0 (Produce)");
    }

    @Test
    void itReplacesItsOwnFileAndNoOther() throws IOException {
        Path own = folder.resolve("messages.txt");
        Path notes = Files.writeString(folder.resolve("notes.txt"), "My notes");

        assertThat(export(RUN, "--messages", own.toString())).isZero();
        assertThat(export(RUN, "--messages", own.toString())).isZero();
        assertThat(export(RUN, "--messages", notes.toString())).isNotZero();

        assertThat(notes).hasContent("My notes");
    }

    @ParameterizedTest
    @CsvSource({
        "racks --messages -, --messages needs a recording",
        RUN + " --record orders-1:0, --record needs '--messages=FILE'",
        RUN + " --messages - --record orders, --record needs a partition and an offset",
        RUN + " --messages - --record orders-1:99, no record was written to orders-1 at offset 99",
        RUN + " --messages - --record tea-0:0, no record was written to tea-0"
    })
    void aWrongCallGetsOneSentence(String arguments, String sentence) {
        assertThat(export(arguments.split(" "))).isNotZero();
        assertThat(out.toString()).contains(sentence);
    }
}
