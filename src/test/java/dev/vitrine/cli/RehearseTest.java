package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/// The command `rehearse`, with lessons of one broker and one step.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class RehearseTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    private int rehearse(String... args) {
        String[] all = new String[args.length + 1];
        all[0] = "rehearse";
        System.arraycopy(args, 0, all, 1, args.length);
        return VitrineCommand.run(new PrintWriter(out, true), new PrintWriter(err, true), all);
    }

    private String lesson(String name, String settings, String fact) throws IOException {
        Path file = folder.resolve(name);
        Files.writeString(
                file,
                """
                {
                  "title": "Alone", "summary": "One broker.", "watchFor": "The broker.",
                  "topology": { "brokers": 1, "settings": %s },
                  "chapters": [{ "title": "Only one", "steps": [{
                    "expect": [{ "fact": "It runs.", "now": "%s" }]
                  }] }]
                }
                """
                        .formatted(settings, fact));
        return file.toString();
    }

    @Test
    void reportsHowOftenEachLessonPassedAndWhichFactsFailed() throws IOException {
        String right = lesson("right.json", "{}", "up(1)");
        String wrong = lesson("wrong.json", "{}", "not up(1)");

        assertThat(rehearse(right, wrong, right, "--times", "2")).isEqualTo(ExitCodes.FAILED);

        assertThat(out.toString().lines())
                .hasSize(3)
                .anyMatch(line -> line.startsWith("right: held 2 of 2 times, in "))
                .anyMatch(line -> line.startsWith("wrong: held 0 of 2 times, in "))
                .anyMatch(
                        line -> line.startsWith("    2 × Fact 1.1.1 does not hold: \"It runs.\""));
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void invalidRehearsalIsRejectedInOneSentence() throws IOException {
        assertThat(rehearse("--times", "0")).isEqualTo(ExitCodes.REJECTED);
        assertThat(err.toString().strip()).isEqualTo("--times must be from 1 to 1000, not 0.");
        err.getBuffer().setLength(0);

        String noCluster = lesson("none.json", "{ \"node.id\": 7 }", "up(1)");
        assertThat(rehearse(noCluster, "--times", "1")).isEqualTo(ExitCodes.REJECTED);
        assertThat(err.toString())
                .contains("node.id cannot be set: each node has its own value")
                .hasLineCount(1);
    }
}
