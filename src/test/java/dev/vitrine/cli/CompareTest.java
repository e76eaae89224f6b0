package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;

@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class CompareTest {
    @Test
    void lessonIsMeasuredAlsoWhereItsWaitAndItsFactFail(@TempDir Path folder) throws IOException {
        Path lesson =
                Files.writeString(
                        folder.resolve("three.json"),
                        """
                        { "title": "T", "summary": "S",
                          "measures": [{ "label": "Partitions", "value": "partitions(orders)" },
                                       { "label": "Stored", "value": "acknowledged(shop)" }],
                          "topology": { "brokers": 1, "topics": [{ "name": "orders" }],
                                        "producers": [{ "name": "shop", "topic": "orders" }] },
                          "chapters": [{ "title": "C", "steps": [
                            { "wait": [{ "for": "one", "until": "partitions(orders) == 1", "withinMs": 50 }],
                              "expect": [{ "fact": "It has one.", "now": "partitions(orders) == 1" }] },
                            { "act": [{ "send": { "producer": "shop", "records": 3 } }],
                              "wait": [{ "until": "acknowledged(shop) == 3" }] }] }] }
                        """);
        Path csv = folder.resolve("table.csv");
        StringWriter out = new StringWriter();

        int code =
                new CommandLine(new Compare())
                        .setOut(new PrintWriter(out))
                        .execute(
                                lesson.toString(),
                                "--vary",
                                "orders partitions=1,2",
                                "--times",
                                "1",
                                "--csv",
                                csv.toString());

        assertThat(code).isZero();
        assertThat(out.toString())
                .containsPattern("Partitions +1 +2\\RStored +3 +3")
                .contains("partitions=2, in 1 of 1 runs the lesson waited in vain for one.")
                .contains("partitions=2, in 1 of 1 runs \"It has one.\" does not hold.")
                .contains("Vitrine's and not Kafka's")
                .doesNotContain("partitions=1,");
        assertThat(Files.readAllLines(csv)).hasSize(3);
    }
}
