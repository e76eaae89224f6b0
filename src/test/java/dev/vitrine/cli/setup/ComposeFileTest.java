package dev.vitrine.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.cluster.clients.LiveCluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.FreePorts;
import dev.vitrine.cluster.live.SaslConfig;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.support.failure.UserFacingException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

final class ComposeFileTest {
    private static final String TWO_BROKERS =
            """
            x-kafka: &kafka
              KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT
              KAFKA_NUM_PARTITIONS: ${PARTITIONS:-4}
              KAFKA_AUTO_CREATE_TOPICS_ENABLE: false
              KAFKA_HEAP_OPTS: -Xmx1g
            services:
              zookeeper:
                image: confluentinc/cp-zookeeper
              one:
                image: confluentinc/cp-kafka:7.4.0
                ports: ["127.0.0.1:%d:9092"]
                environment:
                  <<: *kafka
                  KAFKA_BROKER_RACK: east
                  KAFKA_ADVERTISED_LISTENERS: INSIDE://one:29092,OUTSIDE://192.0.2.7:9092
              two:
                ports:
                  - target: 9092
                    published: %d
                environment:
                  <<: *kafka
                  KAFKA_BROKER_RACK: west
                  KAFKA_ADVERTISED_LISTENERS: INSIDE://two:29092,OUTSIDE://${HOST}:9092
              setup:
                image: confluentinc/cp-kafka:7.4.0
                command: kafka-topics --list
            """;

    @TempDir private Path folder;
    private final List<String> said = new ArrayList<>();

    private ClusterSetup setup(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yml"), text);
        return CommandLine.populateCommand(new ClusterOptions(), "--config", file.toString())
                .setup(setup -> setup.config(TimingPreset.PRODUCTION, null), said::add);
    }

    @Test
    void fileGivesBrokersPortsAndSettingsAndNamesTheRest() throws IOException {
        ClusterSetup setup = setup(TWO_BROKERS.formatted(19092, 39092));

        assertThat(setup.brokers()).hasValue(2);
        assertThat(setup.port()).hasValue(19092);
        assertThat(setup.nextPorts()).containsExactly(39092);
        assertThat(setup.second()).isEmpty();
        assertThat(setup.racks()).containsExactly("east", "west");
        assertThat(setup.settings())
                .isEqualTo(Map.of("num.partitions", "4", "auto.create.topics.enable", "false"));
        assertThat(String.join("\n", said))
                .contains(
                        "no container starts",
                        "no brokers: zookeeper, setup",
                        "KAFKA_HEAP_OPTS",
                        "listeners INSIDE");
    }

    @Test
    void aServiceThatCreatesTopicsIsNamedBeforeTheSkippedOnes() throws IOException {
        String file = TWO_BROKERS.formatted(19092, 39092);
        setup(file);
        assertThat(said).noneMatch(each -> each.contains("--create"));
        said.clear();
        setup(file.replace("--list", "--create --topic orders"));
        assertThat(String.join("\n", said))
                .containsSubsequence(
                        "your topics are missing",
                        "kafka-topics --create for setup",
                        "no container starts",
                        "skipped");
    }

    @Test
    @Tag("slow")
    void brokersAdvertiseTheirPublishedPortsOnThisComputer() throws IOException {
        int first = FreePorts.three();
        ClusterConfig config =
                setup(TWO_BROKERS.formatted(first + 2, first)).config(TimingPreset.CLASSROOM, null);
        try (LiveCluster kafka = LiveCluster.of(config)) {
            assertThat(kafka.cluster.bootstrap())
                    .isEqualTo("127.0.0.1:%d,127.0.0.1:%d", first + 2, first);
        }
    }

    private static final String WITH_TOOL =
            """
            services:
              kafka:
                environment:
                  KAFKA_NODE_ID: 101
                  KAFKA_NUM_PARTITIONS: ${PARTITIONS}
              load:
                image: apache/kafka
                ports: ["9997:9997"]
                command: [sh, -c, /opt/kafka/bin/kafka-producer-perf-test.sh --topic a]
            """;

    @Test
    void containerThatRunsAToolIsNoBroker() throws IOException {
        assertThat(setup(WITH_TOOL).brokers()).hasValue(1);
    }

    @Test
    void otherIdsAndMissingValuesAreNamed() throws IOException {
        setup(WITH_TOOL);
        assertThat(String.join("\n", said)).contains("1 for 101", "KAFKA_NUM_PARTITIONS");
    }

    @Test
    void volumeBringsTheUsers() throws IOException {
        Files.writeString(
                Files.createDirectory(folder.resolve("secrets")).resolve("jaas.conf"),
                "KafkaServer { M required user_ann=\"secret\"; };");
        ClusterSetup setup =
                setup(
                        """
                        services:
                          kafka:
                            ports:
                              - 9092-9093:9092-9093
                            volumes:
                              - ./secrets:/etc/secrets:ro
                            environment:
                              - KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://:9092,CONTROLLER://:9093
                              - KAFKA_OPTS=-Djava.security.auth.login.config=/etc/secrets/jaas.conf
                              - KAFKA_CFG_LISTENER_NAME_SASL_PLAINTEXT_PLAIN_SASL_JAAS_CONFIG=M required user_ben="secret";
                        """);

        SaslConfig sasl = setup.sasl().orElseThrow();
        assertThat(sasl.firstPort()).isEqualTo(9092);
        assertThat(sasl.users().accepts("ann", "secret") && sasl.users().accepts("ben", "secret"))
                .isTrue();
        assertThat(said.toString()).doesNotContain("secret");
    }

    @Test
    void imageWithItsDefaultsIsOneBroker() throws IOException {
        ClusterSetup setup =
                setup(
                        """
                        services:\r
                          kafka:\r
                            image: apache/kafka\r
                            ports: [7000:9092]\r
                        """);

        assertThat(setup.brokers()).hasValue(1);
        assertThat(setup.port()).hasValue(7000);
    }

    @Test
    void mistakeGetsASentence() {
        assertThatThrownBy(() -> setup("services:\n\tkafka: secret"))
                .hasMessageContaining("no YAML at line 2")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> setup("services: !!java.io.File [a]"))
                .hasMessageContaining("no YAML");
        assertThatThrownBy(() -> setup("services: {web: {image: nginx}}"))
                .hasMessageContaining("no service that is a Kafka broker")
                .hasMessageNotContaining("--brokers");
    }

    @Test
    void serviceThatStartsKafkaWithAFileGetsThatFileAsItsHint() throws IOException {
        String services =
                "services: {a: {%1$s}, b: {%1$s}}"
                        .formatted(
                                "command: 'kafka-server-start.sh /s/a.properties', volumes:"
                                        + " ['./:/s']");
        assertThatThrownBy(() -> setup(services))
                .hasMessageContaining("cannot reach /s/a.properties");

        Path file = Files.writeString(folder.resolve("a.properties"), "node.id=1");
        assertThatThrownBy(() -> setup(services))
                .hasMessageContaining("in a, b, so use --config " + file + " --brokers 2");
    }

    @Test
    void damagedFileIsReadOrRejectedInASentence() throws IOException {
        Random random = new Random(50);
        String signs = "*&:-${}[]9 \n,/";
        int read = 0;
        for (int round = 0; round < 300; round++) {
            StringBuilder text = new StringBuilder(TWO_BROKERS.formatted(19092, 39092));
            random.ints(2, 0, text.length())
                    .forEach(
                            at -> text.setCharAt(at, signs.charAt(random.nextInt(signs.length()))));
            try {
                setup(text.toString());
                read++;
            } catch (UserFacingException e) {
                assertThat(e.getMessage()).isNotBlank().doesNotContain("\n");
            }
        }
        assertThat(read).isBetween(30, 270);
    }
}
