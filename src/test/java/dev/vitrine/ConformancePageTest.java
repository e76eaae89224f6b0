package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The page about conformance matches the tables of the conformance run. `mvn -q test -Dwrite`
/// updates it.
@Tag(Generated.WRITES)
class ConformancePageTest {
    private static final Path PAGE = Path.of("src/docs/CONFORMANCE.md");
    private static final Path TABLES = Path.of("src/conformance/resources/conformance");
    private static final List<String> AREAS =
            List.of(
                    "topics",
                    "configs",
                    "ctl",
                    "fetch",
                    "storage",
                    "groups",
                    "k848",
                    "transactions",
                    "admin",
                    "quotas",
                    "login",
                    "rights");

    @Test
    void pageMatchesTheTables() throws IOException {
        String page = page();
        Generated.check(PAGE, page);
    }

    @Test
    void everyDifferenceHasAReason() throws IOException {
        for (String table : List.of("known-differences.json", "normal.json")) {
            assertThat(read(table))
                    .allSatisfy(entry -> assertThat(entry.path("why").asText()).isNotEmpty());
        }
    }

    private static String page() throws IOException {
        StringBuilder page = new StringBuilder();
        page.append(
                """
                # How Vitrine is compared with Apache Kafka

                `mvn verify -Pconformance` downloads the server and the command-line tools of Apache Kafka. It starts
                three brokers of Kafka and three of Vitrine, sends the same requests to both, and compares the answers.

                The scripts in `src/conformance/resources/conformance` contain the requests. A request with `vary` is
                sent in every version and in many variants. In each variant one field has a special value: null, empty,
                twice, unknown, too long, invalid, or the smallest or largest number. The answers are compared field by
                field, with their error messages. A closed connection counts as an answer.

                The test fails

                - when it finds a difference that is not in the list below,
                - when a difference in the list no longer occurs,
                - when no script uses a version that Vitrine advertises.

                The areas `login` and `rights` run on one broker of each, with a SASL listener and an authorizer:
                `-Dtest=LoginConformanceTest`.

                Kafka's tools run against both clusters, too. They must print the same and end with the same exit code.

                `target/conformance` has a report for each area, and all requests and answers. These options select a
                part:

                - `-Dtest=ConformanceTest -Dconformance.only=fetch/` runs one area, `fetch/produce` some of its scripts.
                - `-Dtest=ToolsTest -Dconformance.only=topics` runs one group of tools.
                - `-Dconformance.kafka=HOST:PORT,HOST:PORT,HOST:PORT` uses Kafka brokers that are already running.

                This page is generated from the scripts:
                `mvn -q test -Dwrite`.

                ## The lessons on Apache Kafka

                `mvn -q test -Pconformance -Dtest=LessonsOnKafkaTest` plays the lesson files on processes of Kafka 4.4.
                A relay holds requests, and Vitrine observes as `vitrine watch` does. It also reads the brokers' files.
                `-Dlessons=a,b` chooses lessons. The figures are from Linux with two cores.

                | lessons | facts that held | not checked |
                |---|---|---|
                | `rebalance` | 4 | 10 |
                | `noisy-neighbour` | 1 | 7 |
                | `numbered-batches` | 8 | 3 |
                | `epochs`, `fenced-producer`, `lag-grows`, `lost-answer`, `nearest-replica`, `racks` | 43 | 6 |
                | the other 45 | 424 | 0 |

                - A fact is not checked if it needs what the observer cannot see, such as a throttle or a revocation.
                - Values come from polls. So `now` may be three seconds late, a wait gets 20 seconds more, and
                  `always` and `never` see only the polled states. Answers to SyncGroup wait for a poll.
                - Sessions, elections and lagging replicas get longer timeouts, because several JVMs share the cores.
                - In a lesson that cuts the network, the connections to the controllers pass the relays, too.
                - Questions, challenges, puzzles and exercises are left out. So are `two-teams` and `share-group`, which need
                  logins and the state of a share group. A diagnosis plays one case.

                ## Known differences

                | area | where | why |
                |---|---|---|
                """);
        for (JsonNode entry : read("known-differences.json")) {
            String where = code(entry.path("call").asText());
            if (entry.has("path")) {
                where += " at " + code(entry.path("path").asText());
            }
            row(page, entry.path("area").asText(), where, entry.path("why").asText());
        }
        page.append(
                """

                ## Differences that no script shows

                - The broker that led a partition last, and was the last in sync, returns with a new, empty disk. It is
                  elected as soon as it is alive, although `unclean.leader.election.enable` is false, and the other
                  replicas truncate their logs to nothing. Kafka 4.4 does the same a moment later: there the broker
                  first tells the controller in which directory its replicas are (KIP-858).
                - A request that has the same entry more than 100 times in one list is rejected as malformed. Kafka's
                  classes would need minutes to read it.
                - An answer contains the same group or topics with unknown ids at most 500 times, and at most 250 000
                  settings or producers. In Kafka only the memory limits it.
                - The voters of a new cluster elect their first leader within a quarter of
                  `controller.quorum.election.timeout.ms`, so that the cluster starts quickly. In Kafka they first wait
                  for a leader, for this time or up to twice as long.
                - With fewer than three brokers, `__consumer_offsets`, `__transaction_state` and `__share_group_state`
                  have a replica on each of them. Kafka cannot create these topics there unless
                  `offsets.topic.replication.factor`, `transaction.state.log.replication.factor` and
                  `share.coordinator.state.topic.replication.factor` are lower. Without the last one, its share
                  consumers get nothing. Here a cluster of one broker works with the default settings.
                - Locks, sessions, logins and the ages of records use the cluster's time, which waits for a busy computer
                  ([CLIENTS.md](CLIENTS.md#a-busy-computer-and-slow-motion)). Vitrine then accepts a late acknowledgement
                  or an old timestamp that Kafka refuses. So a busy computer causes no failure in a lesson.
                - A log that retention has emptied keeps its producers over a restart, until they expire. Kafka forgets
                  them, and then accepts an old epoch again. Here a fenced producer stays fenced.
                - A producer can reach epoch 32767 after a change of `transaction.version`, or from the data folder of
                  an older Vitrine. It can commit, and then gets the next producer id. Kafka lets it only abort.
                - After a follower has truncated its log, its fetch session sends the high watermark again. In Kafka's
                  code the session counts it as sent with the diverging answer, so the follower can stay behind it until
                  the next record.
                - A share fetch reads at most 1 MiB of a partition, or one batch. When records have failed often, Kafka
                  delivers halves of the range that was first acquired, and Vitrine halves of their batch in the log.
                - A share group with `earliest` or `by_duration` keeps the start offset of its first fetch. Kafka chooses
                  again until the first acknowledgement. So here a later choice cannot skip records.
                - `by_duration` counts back from the machine's date, as in Kafka, and not in the cluster's time like
                  retention. Clients compare it with the timestamps of their records.
                - An acknowledgement for a deleted topic gets UNKNOWN_TOPIC_ID. Kafka has an internal error.
                - SCRAM accepts a user name with letters outside ASCII, such as `jürgen`. Kafka creates this user, but
                  refuses the login. SCRAM also accepts the wrong nonce of librdkafka before 2.6.1, which Kafka refuses.
                  Neither lets in a client without the password, and a class can use its own names and older clients.
                - A client may send ApiVersions twice before its login, and choose another mechanism when it logs in
                  again as the same user. Kafka's code refuses both. Only the author of a client library would notice.
                - Without `sasl.enabled.mechanisms`, PLAIN and SCRAM are enabled. Kafka's default is Kerberos.
                - The settings of a broker do not list its port for other brokers. Nodes need no ACL there.
                - A broker that has stopped cleanly may register again at once. Kafka rejects it with
                  DUPLICATE_BROKER_REGISTRATION until its last session has ended, up to `broker.session.timeout.ms`. So
                  nobody has to wait when a lesson restarts a broker.
                - When `unclean.leader.election.enable` is switched on, a partition without a leader waits for the
                  controller's next check (`unclean.leader.election.interval.ms`). In Kafka and in `vitrine serve`, it
                  comes every five minutes. With classroom timings, and in a lesson with any timings, it comes every second.
                - When a replica is in sync again, the ISR has the order of the replicas, such as `2,3,1`. Kafka 4.4 reports
                  `1,2,3` there. The members are the same, and elections go by the order of the replicas.

                ## Values that may differ

                | value | in | what is compared | why |
                |---|---|---|---|
                """);
        for (JsonNode rule : read("normal.json")) {
            List<String> fields = new ArrayList<>();
            rule.path("fields").forEach(field -> fields.add(code(field.asText())));
            rule.path("settings").forEach(setting -> fields.add(code(setting.asText())));
            rule.path("texts").fieldNames().forEachRemaining(text -> fields.add(code(text)));
            row(
                    page,
                    String.join(", ", fields),
                    of(rule),
                    rule.has("texts") ? "all but this part" : how(rule.path("as").asText("set")),
                    rule.path("why").asText());
        }
        page.append(
                """

                The entries of a list are compared by their names or ids, not by their order. Only the in-sync replicas
                and the partitions of a transaction are compared in order. Where the cluster chooses the replicas of a
                topic, they are compared by their place in the list of replicas.

                ## When a script waits

                A broker learns a little later what the controller or another broker has decided. So the test waits

                - after CreateTopics, CreatePartitions and DeleteTopics, until every broker knows the change,
                - after Produce, until the records are committed,
                - before it uses a group, until the group's coordinator is ready and every broker has producer ids.

                A request that only reads is sent up to four more times, 60 ms apart, while the answers differ.

                ## Exceptions for single requests

                A request with *until* is repeated up to 200 times, until the answer has that value. *Own entries*
                means that only entries with the names of the script are compared.

                | area | request | exception | why |
                |---|---|---|---|
                """);
        for (String area : AREAS) {
            Set<List<String>> rows = new LinkedHashSet<>();
            calls(read(area + ".json"), call -> ofCall(area, call).ifPresent(rows::add));
            rows.forEach(cells -> row(page, cells.toArray(String[]::new)));
        }
        page.append(
                """

                ## Exceptions for tools

                Addresses, folders and random ids are replaced by the same names on both sides, and the width of columns
                is ignored. The other exceptions are:

                | command | replaced | lines compared |
                |---|---|---|
                """);
        Set<List<String>> rows = new LinkedHashSet<>();
        read("tools.json")
                .forEach(
                        tool -> tool.path("runs").forEach(run -> ofTool(run).ifPresent(rows::add)));
        rows.forEach(cells -> row(page, cells.toArray(String[]::new)));
        return page.toString();
    }

    /// Passes on every call of a script, at any depth.
    private static void calls(JsonNode at, Consumer<JsonNode> each) {
        if (at.has("call")) {
            each.accept(at);
        }
        at.forEach(inner -> calls(inner, each));
    }

    /// The cells for a call that is repeated or whose answer is compared only in part.
    private static Optional<List<String>> ofCall(String area, JsonNode call) {
        List<String> how = new ArrayList<>();
        if (call.has("any")) {
            how.add("without " + codes(call.path("any")));
        }
        if (call.path("own").asBoolean()) {
            how.add("own entries");
        }
        for (Map.Entry<String, JsonNode> value : call.path("until").properties()) {
            String wanted = value.getValue().asText();
            how.add(
                    "until "
                            + code(value.getKey())
                            + " is "
                            + (wanted.isEmpty() ? "gone" : wanted));
        }
        return how.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        List.of(
                                area,
                                call.path("call").asText(),
                                String.join(", ", how),
                                call.path("why").asText()));
    }

    private static Optional<List<String>> ofTool(JsonNode run) {
        if (!run.has("any") && !run.has("lines") && !run.path("sorted").asBoolean()) {
            return Optional.empty();
        }
        String[] words = run.path("run").asText().split(" +");
        String options =
                Arrays.stream(words)
                        .skip(1)
                        .filter(word -> word.startsWith("--") && !word.equals("--bootstrap-server"))
                        .collect(Collectors.joining(" "));
        List<String> replaced = new ArrayList<>();
        run.path("any").fieldNames().forEachRemaining(pattern -> replaced.add(code(pattern)));
        String lines = run.has("lines") ? "with " + code(run.path("lines").asText()) : "all";
        return Optional.of(
                List.of(
                        code((words[0].replaceAll(".*\\.", "") + " " + options).strip()),
                        String.join(", ", replaced),
                        lines + (run.path("sorted").asBoolean() ? ", in any order" : "")));
    }

    private static String codes(JsonNode texts) {
        List<String> codes = new ArrayList<>();
        texts.forEach(text -> codes.add(code(text.asText())));
        return String.join(", ", codes);
    }

    private static String of(JsonNode rule) {
        if (rule.has("settings")) {
            return "values of settings";
        }
        return rule.has("texts") ? "texts" : rule.path("api").asText("every API");
    }

    private static String how(String as) {
        return switch (as) {
            case "id" -> "whether the same value returns";
            case "number" -> "whether it is 0";
            case "some" -> "whether it is negative";
            case "positive" -> "whether it is positive";
            case "now" -> "whether it is within the last hour";
            case "port" -> "of which node it is";
            case "set" -> "whether it is set";
            case "any" -> "nothing";
            default -> throw new IllegalArgumentException(as);
        };
    }

    private static String code(String text) {
        return "`" + text.replace("|", "\\|") + "`";
    }

    private static void row(StringBuilder page, String... cells) {
        page.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }

    private static JsonNode read(String table) throws IOException {
        return JsonMapper.builder()
                .enable(JsonParser.Feature.ALLOW_COMMENTS)
                .build()
                .readTree(Files.readString(TABLES.resolve(table)));
    }
}
