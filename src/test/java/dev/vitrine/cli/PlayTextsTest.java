package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `play --compare --text` with a lesson whose words stay the same while its cluster changes.
@Tag("slow")
final class PlayTextsTest {
    private static final String LESSON =
            """
            { "title": "Orders", "summary": "A shop and its kitchen.",
              "topology": {
                "brokers": 3, "settings": { "offsets.topic.num.partitions": 1 },
                "topics": [{ "name": "orders", "partitions": 1, "replicationFactor": 3 }],
                "producers": [{ "name": "shop", "topic": "orders", "acks": "1" }],
                "consumers": [{ "name": "anna", "topics": ["orders"], "group": "kitchen" }] },
              "chapters": [{ "title": "Orders", "steps": [
                { "narrate": "First.", "act": [{ "send": { "producer": "shop", "records": 2 } }],
                  "wait": [{ "for": "a commit", "until": "committed(kitchen, orders-0) == 2" }] },
                %s
              ] }] }
            """;
    private static final String SEND = "{'send': {'producer': 'shop', 'records': 1}}";
    private static final Step NOTHING = new Step("{'fault': 'release'}", "held() == 0");
    private static final Step FAILOVER =
            new Step("{'fault': 'kill 3'}, {'fault': 'release'}", "leader(orders-0) == 1");

    @TempDir private static Path kept;

    private record Step(String actions, String until) {
        String json() {
            return "{'narrate': 'Next.', 'act': [%s], 'wait': [{'for': 'it', 'until': '%s'}]}"
                    .formatted(actions, until)
                    .replace('\'', '"');
        }
    }

    private record Run(int exit, String out, String err) {}

    private static Run play(List<Step> steps, String... options) throws IOException {
        Path lesson =
                Files.writeString(
                        kept.resolve("orders.json"),
                        LESSON.formatted(
                                steps.stream().map(Step::json).collect(Collectors.joining(","))));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit =
                VitrineCommand.run(
                        new PrintWriter(out, true),
                        new PrintWriter(err, true),
                        Stream.concat(
                                        Stream.of("play", lesson.toString(), "--language", "en"),
                                        Stream.of(options))
                                .toArray(String[]::new));
        return new Run(exit, out.toString(), err.toString());
    }

    @BeforeAll
    static void writeTexts() throws IOException {
        Run run = play(List.of(NOTHING, NOTHING), "--shots", kept.toString());
        assertThat(run.exit).as(run.err).isZero();
    }

    private static void assertNamed(List<Step> steps, String... lines) throws IOException {
        Path report = kept.resolve("report.json");

        Run run =
                play(steps, "--compare", kept.toString(), "--text", "--report", report.toString());

        assertThat(run.exit).as(run.err).isEqualTo(1);
        assertThat(run.err).contains("1.3.txt differs:").doesNotContain("1.1.txt", ".png");
        for (String line : lines) {
            assertThat(run.err).containsPattern(line);
            assertThat(Files.readString(report)).containsPattern(line);
        }
    }

    @Test
    void aStepThatSendsAndWaitsForNothingShowsItsRecord(@TempDir Path shots) throws IOException {
        int sends = 6;
        Step send = new Step(SEND, "held() == 0");

        Run run = play(Collections.nCopies(sends, send), "--shots", shots.toString());

        assertThat(run.exit).as(run.err).isZero();
        assertThat(run.out).doesNotContain("differs from run to run");
        for (int step = 2; step <= sends + 1; step++) {
            assertThat(shots.resolve("1.%s.txt".formatted(step)))
                    .content()
                    .contains("%1$s sent, %1$s stored".formatted(step + 1));
        }
    }

    @Test
    void aStepThatRestartsAndWaitsForNothingShowsItsBroker(@TempDir Path shots) throws IOException {
        Step kill = new Step("{'fault': 'kill 2'}", "held() == 0");
        Step restart = new Step("{'fault': 'restart 2'}", "held() == 0");

        Run run = play(List.of(kill, restart, kill, restart), "--shots", shots.toString());

        assertThat(run.exit).as(run.err).isZero();
        for (String name : List.of("1.3.txt", "1.5.txt")) {
            assertThat(shots.resolve(name)).content().contains("Broker 2: running");
        }
    }

    @Test
    void sizeAndThemeDoNotMatter() throws IOException {
        Run run =
                play(
                        List.of(NOTHING, NOTHING),
                        "--compare",
                        kept.toString(),
                        "--text",
                        "--size",
                        "1920x1080",
                        "--theme",
                        "light");

        assertThat(run.err).isEmpty();
        assertThat(run.exit).isZero();
        assertThat(run.out).contains("Compared 6 texts: no difference.");
    }

    @Test
    void changedLeaderIsNamed() throws IOException {
        assertNamed(
                List.of(NOTHING, FAILOVER),
                "kept: orders-0.*leader on broker 3",
                "new: +orders-0.*leader on broker 1");
    }

    @Test
    void changedCommitIsNamed() throws IOException {
        assertNamed(
                List.of(NOTHING, new Step(SEND, "committed(kitchen, orders-0) == 3")),
                "kept: .*kitchen.*committed 2",
                "new: .*kitchen.*committed 3");
    }

    @Test
    void changedOwnerIsNamed() throws IOException {
        assertNamed(
                List.of(
                        new Step("{'stopClient': 'anna'}", "members(kitchen) == 0"),
                        new Step(
                                "{'startConsumer': {'name': 'ben', 'topics': ['orders'], 'group':"
                                        + " 'kitchen'}}",
                                "size(owned(ben, orders)) == 1")),
                "kept: .*anna: .*assigned orders-0",
                "new: .*ben: .*assigned orders-0");
    }

    @Test
    void lostRecordIsNamed() throws IOException {
        assertNamed(
                List.of(
                        new Step(
                                "{'fault': 'hold FETCH 2->3'}, {'fault': 'hold FETCH 1->3'}, "
                                        + SEND,
                                "acknowledged(shop) == 3"),
                        new Step(FAILOVER.actions, FAILOVER.until + " and lost(orders) == 1")),
                "new: .*orders-0.*lost");
    }
}
