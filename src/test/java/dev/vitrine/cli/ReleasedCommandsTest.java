package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.vitrine.Released;
import dev.vitrine.Sweep;
import dev.vitrine.classroom.exercise.ExamplePrograms;
import dev.vitrine.lesson.file.AnswerSheet;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The commands of released versions still take their options, their files and their input.
final class ReleasedCommandsTest {
    private static final Path COURSE = Released.file("4dede6e0/course.zip");

    @TempDir private Path folder;

    @Test
    void everyOptionIsStillInTheHelp() throws IOException {
        for (String line : Files.readAllLines(Released.file("flags.txt"))) {
            List<String> words = List.of(line.split(" "));
            String help =
                    words.get(1).startsWith("--") ? run("--help") : run(words.get(1), "--help");

            assertThat(help.split("[^a-z-]+"))
                    .as(line)
                    .containsAll(words.stream().filter(each -> each.startsWith("--")).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"4dede6e0", "fd9cc765", "f9d43900", "d68d7dee", "de1588d1", "4d1f9089"})
    @Tag("slow")
    void recordingHasAllItsEvents(String version) throws IOException {
        Path events = folder.resolve("events.jsonl");

        run("export", Released.file(version + "/run.vitrine"), "--events", events);

        Map<String, Integer> counts = new TreeMap<>();
        for (String line : Files.readAllLines(events)) {
            counts.merge(line.replaceFirst("^\\{\"type\":\"(\\w+)\".*", "$1"), 1, Integer::sum);
        }
        assertThat(counts.entrySet())
                .map(each -> each.getKey() + " " + each.getValue())
                .isEqualTo(Files.readAllLines(Released.file(version + "/run-events.txt")));
    }

    @Test
    void savedAnswersAreSummedUp() {
        Path one = Released.file("29b7f2f5/answers-one.json");
        Path two = Released.file("29b7f2f5/answers-two.json");

        assertThat(run("answers", one, two)).contains("How many, in all");
    }

    @Test
    void aHandInHasItsAnswerAndItsWonPuzzle() {
        Path file = Released.file("d68d7dee/answers.json");

        assertThat(run("answers", file))
                .contains("Answers of 1 student")
                .containsPattern("why-kafka.*\\R\\s*1\\.3 +1 of 1");
        assertThat(AnswerSheet.read(file).finished()).containsExactly("break-two-leaders");
    }

    @Test
    void aHandInHasBothPuzzlesAndNoLesson() {
        Path file = Released.file("de1588d1/answers.json");

        assertThat(run("answers", file))
                .contains("Answers of 1 student")
                .containsPattern("why-kafka.*\\R\\s*1\\.2 +1 of 1");
        assertThat(AnswerSheet.read(file).finished())
                .containsExactly("break-stopped-reader", "break-two-leaders");
    }

    @Test
    @Tag("slow")
    void courseIsValidAndItsStudentGetsARow() throws IOException {
        Path table = folder.resolve("class.csv");
        Path handedIn = Released.file("4dede6e0/handed-in.json");

        run("validate", COURSE);
        run("answers", handedIn, "--course", COURSE, "--csv", table);

        assertThat(Files.readString(table))
                .contains("\nStudent Eins,2026-12-28T05:40:32Z,1,2,1,0,1,");
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    void solutionPassesTheExerciseOfTheCourse() throws InterruptedException {
        Optional<String> python = ExamplePrograms.findPython();
        assumeTrue(python.isPresent(), "There is no Python with Kafka's clients");
        Path solution = Released.file("4dede6e0/ledger.py");

        run("test", "skip-the-poison", "--course", COURSE, "--", python.orElseThrow(), solution);
    }

    @Test
    @Tag("slow")
    void serveTakesItsWords() throws IOException {
        String words =
                "kill 2, restart 2, cut 1 3, heal, hold FETCH 2->1, release, time 1/10,"
                        + " time resume, pause 3, resume 3";
        try (Served served = new Served(folder, "--brokers", "3")) {
            served.awaitReady();
            for (String line : words.split(", ", -1)) {
                assertThat(served.answer(line)).as(line).startsWith("done: ");
            }
        }
    }

    /// The file has a ZooKeeper. In the stored cluster the brokers are the controllers.
    @Test
    @Tag("slow")
    @Timeout(120)
    void composeFileOpensItsStoredCluster() throws IOException {
        String data = Released.unpack("fd9cc765/data", folder.resolve("data")).toString();
        String compose = Released.file("fd9cc765/compose.yml").toString();
        List<String> values = new ArrayList<>();
        try (Served served = new Served(folder, "--config", compose, "--data", data);
                KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(
                                Map.<String, Object>of("bootstrap.servers", served.awaitReady()),
                                new StringDeserializer(),
                                new StringDeserializer())) {
            consumer.assign(Stream.of(0, 1, 2).map(n -> new TopicPartition("orders", n)).toList());
            consumer.seekToBeginning(consumer.assignment());
            while (values.size() < 30) {
                consumer.poll(Duration.ofSeconds(1)).forEach(each -> values.add(each.value()));
            }
        }
        assertThat(values)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, 30).mapToObj(n -> "order " + n).toList());
    }

    /// Fails unless the exit code is 0.
    ///
    /// @return what the command has printed
    private static String run(Object... words) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        String[] args = Stream.of(words).map(String::valueOf).toArray(String[]::new);
        assertThat(VitrineCommand.run(out, out, args)).as("%s", text).isZero();
        return text.toString();
    }
}
