package dev.vitrine.classroom.exercise;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.expression.Results;
import dev.vitrine.lesson.expression.Results.Item;
import dev.vitrine.lesson.expression.Results.Mismatch;

import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;

final class ExerciseReportTest {
    private static final Mismatch DOUBLED =
            new Mismatch(
                    Results.Kind.DOUBLED,
                    "Dora",
                    new Item("Dora", "pizza", new TopicPartition("bills", 0), 6));
    private static final Mismatch LOST =
            new Mismatch(Results.Kind.MISSING, "Ann", Item.ofLine("Ann: soup", 0));

    private final ExerciseReport report =
            new ExerciseReport(
                    "one-bill",
                    new ProgramCommand(List.of("python3", "my bills.py"), Path.of("")),
                    List.of(
                            new TestResult(
                                    1,
                                    "Fine",
                                    Verdict.PASSED,
                                    "12 bills.",
                                    "",
                                    List.of(),
                                    0,
                                    1_500,
                                    List.of(),
                                    List.of()),
                            new TestResult(
                                    2,
                                    "Killed <early>",
                                    Verdict.WRONG,
                                    "\"Dora\" got\0 two.",
                                    "A & B.",
                                    List.of(DOUBLED, LOST),
                                    0,
                                    250,
                                    List.of(new ProgramEvent.Printed("]]> <b>")),
                                    List.of()),
                            TestResult.notRun(3, "Later")));

    @Test
    void jsonHasTheVerdictsAndThePlacesOfRecords() throws IOException {
        JsonNode json = new ObjectMapper().readTree(report.json());

        assertThat(json.get("passed").asBoolean()).isFalse();
        assertThat(json.get("testsPassed").asInt()).isOne();
        assertThat(json.findValuesAsText("verdict")).containsExactly("passed", "wrong", "notRun");
        assertThat(json.at("/tests/1/doubled/0"))
                .hasToString(
                        "{\"name\":\"Dora\",\"topic\":\"bills\",\"partition\":0,\"offset\":6}");
        assertThat(json.at("/tests/1/lost/0")).hasToString("{\"name\":\"Ann\",\"line\":1}");
    }

    @Test
    void xmlIsWellFormedAndCountsATestThatDidNotRunAsFailed() throws Exception {
        Element suite =
                DocumentBuilderFactory.newDefaultInstance()
                        .newDocumentBuilder()
                        .parse(
                                new ByteArrayInputStream(
                                        report.xml().getBytes(StandardCharsets.UTF_8)))
                        .getDocumentElement();

        assertThat(Stream.of("tests", "failures", "time").map(suite::getAttribute))
                .containsExactly("3", "2", "1.750");
        assertThat(suite.getElementsByTagName("failure").item(0).getTextContent())
                .isEqualTo("\"Dora\" got two. A & B.");
        assertThat(suite.getElementsByTagName("system-out").item(1).getTextContent())
                .isEqualTo("]]> <b>\n");
    }
}
