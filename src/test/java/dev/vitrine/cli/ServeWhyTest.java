package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

@Tag("slow")
final class ServeWhyTest {
    @Test
    void whyPrintsTheFindingsOfTheClusterOrOfOneThing(@TempDir Path folder) throws IOException {
        try (Served served = Served.alone(folder)) {
            assertThat(served.answers("why"))
                    .hasSize(4)
                    .startsWith("note: No problem was found.", "note: No client has connected.")
                    .endsWith("done: why");
            served.answer("{\"createTopic\": {\"name\": \"orders\", \"partitions\": 1}}");
            served.answer("kill 1");

            assertThat(served.answers("why"))
                    .hasSize(2)
                    .isEqualTo(served.answers("why 1"))
                    .first()
                    .asString()
                    .startsWith("problem: All brokers are down")
                    .endsWith("[lesson kill-the-leader]");
            assertThat(served.answers("why orders"))
                    .endsWith("done: why")
                    .first()
                    .asString()
                    .contains(
                            "orders-0: the leader, broker 1, is not running, because broker 1 is"
                                    + " killed");
            assertThat(served.answers("why nobody"))
                    .containsExactly("refused: no client, group, topic or broker is called nobody");
        }
    }
}
