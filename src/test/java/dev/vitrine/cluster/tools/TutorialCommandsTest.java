package dev.vitrine.cluster.tools;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/// Commands in the forms that tutorials have.
final class TutorialCommandsTest {
    private static final String LIST = "kafka-topics --list";

    private static String run(String line) {
        try {
            return TutorialCommands.parse(line, () -> "localhost:9092").text();
        } catch (ToolException e) {
            return e.getMessage();
        }
    }

    private static List<String> paste(String text) {
        return PastedText.commands(PastedText.oneLine(text)).stream()
                .map(command -> run(command.text()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "> bin/kafka-topics.sh --list",
                "$ kafka-topics --list\norders\nCreated topic bills.",
                "% kafka-topics --list # all",
                "ann@lab:~/kafka$ bin/kafka-topics.sh --list",
                "[root@lab kafka]# bin/kafka-topics.sh --list",
                "& \"C:\\Program Files\\kafka\\bin\\windows\\kafka-topics.bat\" --list",
                "\u279c  ~ kafka-topics --list",
                "\u279c  kafka git:(main) \u2717 kafka-topics --list",
                "\u279c  kafka-topics --list",
                "laptop:kafka user$ bin/kafka-topics.sh --list",
                "broker:/opt/kafka/bin$ ./kafka-topics.sh --list",
                "I have no name!@3f2a:/$ kafka-topics.sh --list",
                "%KAFKA_HOME%\\bin\\windows\\kafka-topics.bat --list",
                "~/kafka/bin/kafka-topics.sh\t--list",
                "docker exec $NAME \\\n kafka-topics --list --bootstrap-server $BROKER",
                "docker exec k bash -c '\n  kafka-topics \\\n  --list\n'",
                "kafka-topics --list\n{\n  \"version\": 1\n}",
                "PS C:\\My kafka> .\\bin\\windows\\kafka-topics.bat `\r\n>>   --list",
                "C:\\kafka>bin\\windows\\kafka-topics.bat ^\r\n --list",
                "REM all topics\nkafka-topics \\\n  --list",
                "# it's a list\n# kafka-topics --delete --topic a\nkafka-topics --list",
                "kafka-topics\n--list",
                "kafka-topics\u00a0\u2013list",
                "Don't forget:\nkafka-topics --list &",
                "docker exec -it kafka-broker /opt/kafka/bin/kafka-topics.sh --list"
                        + " --bootstrap-server kafka:29092",
                "sudo docker compose -f a.yml exec kafka bash -c 'kafka-topics"
                        + " --bootstrap-server=kafka:1 --list'",
                "kubectl exec kafka-0 -- kafka-topics.sh --list",
                "KAFKA_HEAP_OPTS=-Xmx1g $KAFKA_HOME/bin/kafka-topics.sh --list",
                "kafka-run-class.sh org.apache.kafka.tools.TopicCommand --list"
            })
    void onlyTheToolIsLeft(String text) {
        assertThat(paste(text)).containsExactly(LIST);
    }

    @Test
    void severalCommandsStayApart() {
        assertThat(
                        paste(
                                "kafka-topics --list && kafka-topics --list\n\n"
                                        + "topics --list; topics --list"))
                .containsExactly(LIST, LIST, LIST, LIST);
        assertThat(
                        paste(
                                """
                                kafka-console-producer --topic a --property 'key.separator=; #'
                                >tea
                                soup
                                kafka-topics --list\
                                """))
                .containsExactly(
                        "kafka-console-producer --topic a --property \"key.separator=; #\"", LIST);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '~',
            textBlock =
                    """
                    bin/zookeeper-server-start.sh config/zookeeper.properties ! need no ZooKeeper
                    kafka-server-start.bat -daemon my.properties ! vitrine --config my.properties
                    ID="$(bin/kafka-storage.sh random-uuid)" ! do not need this step
                    kafka-storage format --cluster-id <id> ! do not need this step
                    docker compose up -d ! vitrine --config docker-compose.yml
                    docker compose -f kafka.yml up ! vitrine --config kafka.yml
                    docker run -p 9092:9092 apache/kafka:4.1.0 ! vitrine --port 9092
                    docker run -p 8080:8080 provectuslabs/kafka-ui ! does not know this docker command
                    docker logs kafka ! does not know this docker command
                    docker stop postgres ! does not know this docker command
                    docker stop zookeeper ! need no ZooKeeper
                    brew install jq ! does not know this brew command
                    sudo systemctl stop kafka.service ! To stop a broker
                    confluent kafka topic list ! does not know this confluent command
                    docker exec -it kafka bash ! You need no container
                    docker exec kafka rm -r /data ! You need no container
                    docker compose stop kafka-2 ! To stop a broker
                    docker restart kafka-2 ! To start a broker again
                    docker exec k bash -c "seq 3 | kafka-console-producer --topic a" ! type or paste the records
                    docker exec k bash -c "kafka-topics --list | wc" ! put vitrine kafka directly before
                    console-producer --broker-list k:9094 --producer.config p.conf ! --bootstrap-server localhost:9094
                    topics --command-config p.conf --alter --topic a --config b=1 ! --command-config p.conf
                    configs --alter --user u --add-config SCRAM-SHA-256=[password=x],SCRAM-SHA-512=[password=x] ! one SCRAM mechanism
                    brew services start kafka ! vitrine --port 9092
                    echo tea | kafka-console-producer --topic a ! type or paste the records
                    kafka-topics --list | wc ! This is no shell
                    sudo rm -r data ! rm is not one of the Kafka tools
                    kafka-run-class.sh java.lang.Thread ! runs no other classes
                    docker exec k kafka-topics --list --command-config /etc/none.conf ! is a file in the container
                    """)
    void otherCommandGetsASentence(String line, String sentence) {
        assertThat(run(line)).contains(sentence);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            textBlock =
                    """
                    topics --zookeeper zk:2181 --create --partition 2 --topic a ! topics ! --create --partitions 2 --topic a
                    console-producer --broker-list=kafka:9092 --topic a ! console-producer ! --topic a
                    console-consumer --new-consumer --whitelist a ! console-consumer ! --include a
                    console-consumer --formatter kafka.tools.NoOpMessageFormatter ! console-consumer ! --formatter org.apache.kafka.tools.consumer.NoOpMessageFormatter
                    topics --alter --topic a --config retention.ms=1 ! configs ! --alter --topic a --add-config retention.ms=1
                    topics --alter --topic a --delete-config retention.ms ! configs ! --alter --topic a --delete-config retention.ms
                    acls --authorizer-properties zookeeper.connect=zk:2181 --list ! acls ! --list
                    kafka-run-class kafka.tools.GetOffsetShell --broker-list a:1 --topic a ! get-offsets ! --topic a
                    kafka-consumer-offset-checker --zookeeper zk:1 --topic a --group g ! consumer-groups ! --describe --group g
                    """)
    void removedOptionGetsTodaysCommand(String line, String tool, String options) {
        String today = "kafka-" + tool + " --bootstrap-server localhost:9092 " + options;

        assertThat(run(line))
                .startsWith("Kafka 4.4 no longer has ")
                .endsWith("Today you write: " + today);
        assertThat(run(today)).isEqualTo(today);
    }

    @Test
    void optionsThatKafkaStillHasAreRun() {
        assertThat(
                        List.of(
                                "kafka-reassign-partitions --generate --broker-list 1,2",
                                "kafka-console-consumer --partition 0",
                                "kafka-topics --create --config a=b"))
                .allSatisfy(line -> assertThat(run(line)).isEqualTo(line));
    }

    @Test
    void loginInAContainerKeepsItsPort() {
        assertThat(
                        run(
                                "docker exec k kafka-console-consumer --bootstrap-server k:9093"
                                        + " --command-property security.protocol=SASL_PLAINTEXT"))
                .startsWith("kafka-console-consumer --bootstrap-server localhost:9093 ");
    }

    @Test
    void anyTextGivesCommandsOrSentences() {
        List<String> parts =
                List.of(
                        "docker ",
                        "exec ",
                        "kafka-topics ",
                        "kafka-run-class ",
                        "--zookeeper",
                        " ",
                        "\n",
                        "\\",
                        "^",
                        "`",
                        "'",
                        "\"",
                        "# ",
                        "$ ",
                        ";",
                        "&&",
                        "&",
                        "bash -c ",
                        "A=",
                        "sudo ",
                        ">",
                        "--bootstrap-server",
                        "bootstrap.servers=");
        Random random = new Random(50);
        for (int round = 0; round < 3_000; round++) {
            String text =
                    random.ints(random.nextInt(10), 0, parts.size())
                            .mapToObj(parts::get)
                            .collect(Collectors.joining());
            assertThat(paste(text))
                    .as(text)
                    .allMatch(said ->
                            said.startsWith("kafka-")
                                    || said.endsWith(".")
                                    || said.contains("Today you write"));
        }
    }
}
