package dev.vitrine.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.ChangeableSetting.Owner;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.json.LessonFileException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

final class ChallengeReaderTest {
    private static final String SMALL =
            """
            {
              "title": "T",
              "summary": "S",
              "topology": {
                "topics": [{ "name": "orders", "partitions": 2 }],
                "producers": [{ "name": "shop", "topic": "orders", "acks": "1" }],
                "consumers": [{ "name": "cook1", "topics": ["orders"], "group": "kitchen" }]
              },
              "challenge": {
                "mayChange": [
                  { "producer": "shop", "setting": "acks", "values": ["1", "all"] },
                  { "partition": "orders-0", "setting": "replicas", "values": ["1, 2", "2, 3"] }
                ],
                "hints": ["H"],
                "about": "A",
                "test": [
                  { "act": [{ "send": { "producer": "shop" } }] },
                  { "expect": [{ "fact": "F", "now": "changes <= 1", "otherwise": "{changes}" }] }
                ],
                "solution": { "shop acks": "all" }
              }
            }
            """;

    private static Challenge challenge(String text) {
        return Objects.requireNonNull(LessonReader.read("small.json", text).challenge());
    }

    @Test
    void readsAChallenge() {
        Lesson lesson = LessonReader.read("small.json", SMALL);
        Challenge challenge = challenge(SMALL);

        assertThat(challenge.mayChange())
                .extracting(ChangeableSetting::owner, ChangeableSetting::key)
                .containsExactly(
                        tuple(Owner.PRODUCER, "shop acks"),
                        tuple(Owner.PARTITION, "orders-0 replicas"));
        assertThat(challenge.solution()).isEqualTo(Map.of("shop acks", "all"));
        assertThat(lesson.chapters()).singleElement().extracting("title").isEqualTo("A");
        assertThat(lesson.facts().getFirst().otherwise()).isEqualTo("{changes}");
        assertThat(LessonReader.read("small.json", LessonWriter.write(lesson))).isEqualTo(lesson);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"challenge\": { | \"chapters\": [], \"challenge\": {"
                        + " | exactly one of the fields chapters, challenge",
                "\"producer\": \"shop\", \"setting\" | \"producer\": \"shopp\", \"setting\""
                        + " | there is no producer \"shopp\"; did you mean \"shop\"?",
                "\"setting\": \"acks\" | \"setting\": \"linger\""
                        + " | a producer has no setting \"linger\"",
                "\"values\": [\"1\", \"all\"] | \"values\": [\"1\", \"most\"]"
                        + " | acks must be 0, 1 or all, not \"most\"",
                "\"2, 3\" | \"2, 9\" | \"2, 9\" must list different brokers from 1 to 3",
                "\"2, 3\" | \"two\" | \"two\" is not a number",
                "\"setting\": \"replicas\" | \"setting\": \"size\""
                        + " | a partition has no setting \"size\"; it has replicas",
                "\"now\" | \"eventually\" | use \"now\" instead of \"eventually\"",
                "\"act\": [{ \"send\" | \"ask\": {}, \"act\": [{ \"send\""
                        + " | a step of a test has no field \"ask\"",
                "{ \"send\": { \"producer\": \"shop\" } } | { \"time\": \"pause\" }"
                        + " | a test does not change the cluster's time",
                "\"shop acks\": | \"shop ack\": | does not let students change \"shop ack\"",
                "\"solution\": { \"shop acks\": \"all\" } | \"solution\": { \"shop acks\": \"2\" }"
                        + " | acks must be 0, 1 or all, not \"2\"",
                "\"hints\": [\"H\"] | \"hints\": \"H\" | expected a list in brackets",
            })
    void mistakeIsNamedWithItsPlace(String before, String after, String message) {
        assertThat(SMALL).contains(before);

        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> LessonReader.read("small.json", SMALL.replace(before, after)))
                .withMessageMatching("(?s)small\\.json:\\d+:\\d+: .*")
                .withMessageContaining(message);
    }

    @Test
    void textsOfTheResultCanReferToTheStage() {
        String text =
                SMALL.replace("\"{changes}\"", "\"{changes} are [lost](lost).\"")
                        .replace(
                                "\"about\"", "\"success\": \"The [shop](shop) waits.\", \"about\"");
        Lesson lesson = LessonReader.read("small.json", text);

        assertThat(lesson.hasReferences()).isTrue();
        assertThat(lesson.referencesOfResults())
                .extracting(Reference::text, Reference::address)
                .containsExactly(
                        tuple("{changes} are lost.", "lost"), tuple("The shop waits.", "shop"));
        assertThat(challenge(text).success()).isEqualTo("The shop waits.");
        assertThat(LessonReader.read("small.json", LessonWriter.write(lesson))).isEqualTo(lesson);
    }

    @Test
    void testWithoutAFactIsAMistake() {
        String text = SMALL.replaceAll("\\{ \"expect\".*", "{ \"act\": [] }");

        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> LessonReader.read("small.json", text))
                .withMessageContaining("a test needs at least one fact");
    }

    @Test
    void solutionFileMayNameOnlyWhatStudentsMayChange(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("mine.json");
        Files.writeString(file, "{ \"shop acks\": \"all\", \"orders-0 replicas\": \"2, 3\" }");
        assertThat(ChallengeSolution.read(file, challenge(SMALL)))
                .isEqualTo(Map.of("shop acks", "all", "orders-0 replicas", "2, 3"));

        Files.writeString(file, "{ \"orders partitions\": 3 }");
        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> ChallengeSolution.read(file, challenge(SMALL)))
                .withMessageStartingWith("mine.json:1:3: ")
                .withMessageContaining("does not let students change \"orders partitions\"");
    }
}
