package dev.vitrine.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.json.LessonFileException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LessonReaderTest {
    private static final String SMALL =
            """
            {
              "title": "T",
              "summary": "S",
              "watchFor": "W",
              "topology": {
                "brokers": 3,
                "topics": [{ "name": "orders", "partitions": 2 }],
                "producers": [{ "name": "app", "topic": "orders" }]
              },
              "chapters": [
                {
                  "title": "C",
                  "steps": [
                    {
                      "let": { "old": "leader(orders-0)" },
                      "act": [{ "fault": "kill old" }],
                      "expect": [{ "fact": "F", "now": "acknowledged(app) == 1" }]
                    }
                  ]
                }
              ]
            }
            """;

    @Test
    void oneSendCannotFillTheDisk() {
        String text =
                SMALL.replace(
                                "\"topic\": \"orders\"",
                                "\"topic\": \"orders\", \"recordBytes\": 1000000")
                        .replace(
                                "\"fault\": \"kill old\"",
                                "\"send\": { \"producer\": \"app\", \"records\": 100000 }");

        assertThatThrownBy(() -> LessonReader.read("small.json", text))
                .hasMessageContaining("100000 records of 1000000 bytes are more than the 4 GB");
    }

    @Test
    void settingCannotNameAnyClass() {
        String settings = "\"settings\": { \"partitioner.class\": \"no.Such\" }";
        String text = SMALL.replace("\"topic\": \"orders\"", "\"topic\": \"orders\", " + settings);

        assertThatThrownBy(() -> LessonReader.read("small.json", text))
                .hasMessageContaining("partitioner.class can name only Kafka's own");
    }

    @Test
    void readsALesson() {
        Lesson small = LessonReader.read("small.json", SMALL);

        assertThat(small.id()).isEqualTo("small");
        assertThat(small.timings()).isEqualTo(TimingPreset.CLASSROOM);
        assertThat(small.topology().topics().getFirst().replicationFactor()).isEqualTo(3);
        assertThat(small.facts()).hasSize(1);
        assertThat(small.facts().getFirst().id()).isEqualTo("1.1.1");
        assertThat(small.facts().getFirst().condition()).hasToString("acknowledged(app) == 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "power-loss old",
                "wipe 2",
                "skew old -5000",
                "slow-disk old 50",
                "full-disk old",
                "mend-disk old",
                "corrupt old orders-0",
                "cut-one-way old clients",
                "delay 1->3 200",
                "delay FETCH followers(orders-0)->old 50..300",
                "delay clients->old 20",
                "drop PRODUCE clients->old",
                "hold old->any",
                "hold FETCH followers(orders-0)->leader(orders-0) controller",
                "release FETCH 2->old",
                "deliver PRODUCE clients->old",
                "swallow old->1",
                "deliver #17",
                "heal old 1",
                "release"
            })
    void stepCanCauseEveryFault(String words) {
        String text = SMALL.replace("kill old", words);

        Lesson read = LessonReader.read("small.json", text);

        assertThat(read.chapters().getFirst().steps().getFirst().actions())
                .singleElement()
                .extracting(Action::text)
                .isEqualTo(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pause", "resume", "step", "1/20", "to election"})
    void stepCanChangeTheTime(String words) {
        String text = SMALL.replace("\"fault\": \"kill old\"", "\"time\": \"" + words + "\"");

        Lesson read = LessonReader.read("small.json", text);

        assertThat(read.chapters().getFirst().steps().getFirst().actions())
                .singleElement()
                .extracting(Action::text)
                .isEqualTo("time " + words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{ 'pauseClient': 'reader' } | pause reader",
                "{ 'resumeClient': 'reader' } | resume reader",
                "{ 'stopClient': 'reader' } | stop reader",
                "{ 'send': { 'producer': 'app', 'records': 2, 'partition': 1 } }"
                        + " | app sends 2 records to partition 1",
                "{ 'send': { 'producer': 'app', 'key': 'Ann', 'value': '2 pizzas' } }"
                        + " | app sends 1 record \"2 pizzas\" with the key Ann",
                "{ 'addBroker': {} } | add a broker",
                "{ 'createTopic': { 'name': 'bills', 'replicas': [[4, 1], [1, 2]] } }"
                        + " | create topic bills",
                "{ 'createTopic': { 'name': 'bills' }, 'unawaited': true }"
                        + " | ask to create topic bills, and do not wait",
                "{ 'configure': { 'topic': 'orders', 'setting': 'retention.ms', 'value': 5 } }"
                        + " | set retention.ms of topic orders to 5",
                "{ 'configure': { 'allBrokers': true, 'setting': 'log.retention.ms' } }"
                        + " | set log.retention.ms of all brokers back to its default",
                "{ 'configure': { 'broker': 4, 'setting': 'log.retention.ms', 'value': 7 } }"
                        + " | set log.retention.ms of broker 4 to 7"
            })
    void stepCanDoEverythingThatAUserCanDo(String action, String words) {
        String text =
                SMALL.replace(
                        "{ \"fault\": \"kill old\" }",
                        "{ 'addBroker': {} }, { 'startConsumer': { 'name': 'reader', 'topics': ['orders'] } }, "
                                        .replace('\'', '"')
                                + action.replace('\'', '"'));

        Lesson read = LessonReader.read("small.json", text);

        assertThat(read.chapters().getFirst().steps().getFirst().actions().getLast().text())
                .isEqualTo(words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"watchFor\" | \"wachFor\" | 4:3 | did you mean \"watchFor\"?",
                "\"brokers\": 3 | \"brokers\": 12 | 6:16 | a whole number from 1 to 9",
                "\"brokers\": 3 | \"brokers\": \"3\" | 6:16 | found \"3\"",
                "\"topic\": \"orders\" | \"topic\": \"order\" | 8:45 | did you mean \"orders\"?",
                "leader(orders-0) | leader(orders-2) | 15:35 | orders has the partitions 0 and 1",
                "leader(orders-0) | leadr(orders-0) | 15:28 | did you mean \"leader\"?",
                "leader(orders-0) | leader() | 15:28 | write it as leader(a partition",
                "kill old | kill odl | 16:36 | did you mean \"old\"?",
                "kill old | kil old | 16:30 | is not a fault",
                "kill old | kill 4 | 16:30 | the brokers are 1 to 3",
                "acknowledged(app) | acknowledged(ap) | 17:58 | did you mean \"app\"?",
                "acknowledged(app) == 1 | acknowledged(app) | 17:45 | must be true or false",
                "acknowledged(app) == 1 | isr(orders-0) > 1 | 17:59 | cannot be compared",
                "acknowledged(app) == 1 | acknowledged(app) = 1 | 17:63 | use == to compare",
                "\"now\" | \"whenever\" | 17:37 | did you mean \"never\"?",
                "\"now\" | \"sometimes\" | 17:37 | allowed: fact, eventually, now",
                "\"fact\": \"F\", \"now\" | \"now\" | 17:22 | needs the field \"fact\"",
                "\"kill old\" | \"kill old\", \"unawaited\": true | 16:55 | administrative actions",
                "{ \"fault\": \"kill old\" } | {} | 16:19 | one of the fields createTopic",
                "\"topic\": \"orders\" | \"topic\": \"orders\", \"key\": \"a\", \"keys\": [\"b\"]"
                        + " | 8:75 | not both",
                "\"fault\": \"kill old\" | \"configure\": { \"broker\": 1, \"setting\":"
                        + " \"log.retention.mss\", \"value\": 5 } | 16:60 | log.retention.mss",
                "\"topic\": \"orders\" | \"topic\": \"orders\", \"settings\": {"
                        + " \"compression.type\": \"zip\" } | 8:19 | Invalid value zip for"
                        + " configuration compression.type",
                "\"topic\": \"orders\" | \"topic\": \"orders\", \"settings\": { \"retries\": 0 } |"
                        + " 8:19 | Must set retries to non-zero",
                "\"fault\": \"kill old\" | \"startConsumer\": { \"name\": \"c\", \"topics\":"
                    + " [\"orders\"], \"settings\": { \"auto.offset.reset\": \"first\" } } | 16:38"
                    + " | auto.offset.reset",
                "acknowledged(app) == 1 | metric(Size) == 1 | 17:52 | the metrics are",
                "\"title\": \"T\" | \"title\": 7 | 2:12 | found 7, expected a text",
                "\"title\": \"T\" | \"title\": \"T\", \"title\": \"U\" | 2:17 | is there twice",
                "\"title\": \"T\", | \"title\": \"T\" | 3:3 | this is not valid JSON",
                "\"partitions\": 2 | \"replicas\": [[1, 1]] | 7:49 | a different broker",
                "\"partitions\": 2 | \"replicas\": [[1, 7]] | 7:53 | found 7, expected",
                "\"partitions\": 2 | \"settings\": { \"retention.mss\": 1 } | 7:50"
                        + " | did you mean \"retention.ms\"?",
                "\"brokers\": 3 | \"brokers\": 3, \"settings\": { \"min.insync.replica\": 2 }"
                        + " | 6:33 | did you mean \"min.insync.replicas\"?",
                "\"topic\": \"orders\" | \"topic\": \"orders\", \"settings\": { \"linger\": 1 }"
                        + " | 8:69 | did you mean \"linger.ms\"?",
                "acknowledged(app) == 1 | acknowledged(app) == 1 or 1 | 17:45"
                        + " | this is a number, but it must be true or false",
                "\"title\": \"T\" | \"title\": \"T\", \"knows\": [\"ofset\"] | 2:27"
                        + " | did you mean \"offset\"?",
                "\"act\": [{ \"fault\": \"kill old\" }] | \"yourTurn\": \"Kill it.\" | 16:23"
                        + " | needs at least one action",
                "kill old | kill leader | 16:36 | is a function and needs parentheses"
            })
    void mistakeIsReportedWithItsPositionAndWhatIsAllowed(
            String right, String wrong, String at, String words) {
        assertThat(SMALL).contains(right);

        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> LessonReader.read("small.json", SMALL.replace(right, wrong)))
                .withMessageStartingWith("small.json:" + at + ": ")
                .withMessageContaining(words);
    }

    @Test
    void guidanceIsRead() {
        String text =
                SMALL.replace("\"title\": \"T\"", "\"title\": \"T\", \"minutes\": 4, \"knows\": []")
                        .replace(
                                "\"act\"",
                                "\"yourTurn\": \"Press × on {old}, not {1}.\", \"running\": true,"
                                        + " \"introduces\": [\"in-sync replicas (ISR)\"], \"act\"");

        Lesson read = LessonReader.read("small.json", text);

        assertThat(read.minutes()).isEqualTo(4);
        assertThat(read.knows()).isEmpty();
        Guidance guidance = read.chapters().getFirst().steps().getFirst().guidance();
        assertThat(guidance.turn()).isEqualTo("Press × on {old}, not {1}.");
        assertThat(guidance.running()).isTrue();
        assertThat(guidance.introduces()).containsExactly(Term.ISR);
        assertThat(guidance.values()).containsOnlyKeys("old");
        assertThat(LessonReader.read("small.json", LessonWriter.write(read))).isEqualTo(read);
    }

    @Test
    void unclosedBraceIsReported() {
        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> LessonReader.read("small.json", "{\n  \"title\": \"T\"\n"))
                .withMessage(
                        "small.json:3:1: this is not valid JSON: the file ends, but the { in line 1"
                                + " is not closed");
    }

    @Test
    void conditionOverTheLogsCannotUseAlwaysOrNever() {
        String watched =
                SMALL.replace(
                        "\"now\": \"acknowledged(app) == 1\"", "\"never\": \"lost(orders) > 0\"");

        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> LessonReader.read("small.json", watched))
                .withMessageContaining("use eventually or now");
    }
}
