package dev.vitrine.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.cli.setup.files.EnvFile;
import dev.vitrine.cli.setup.files.Interpolation;
import dev.vitrine.cli.setup.files.PropertiesFile;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.support.failure.CommandException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/// Each part of a Compose file is read or named.
final class ComposeReadingTest {
    @TempDir private Path folder;
    private final List<String> said = new ArrayList<>();

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private ClusterSetup setup(String text) throws IOException {
        return CommandLine.populateCommand(
                        new ClusterOptions(), "--config", write("compose.yml", text).toString())
                .setup(setup -> setup.config(TimingPreset.PRODUCTION, null), said::add);
    }

    private static String broker(String variable, String field) {
        return """
        services:
          kafka:
            environment:
              KAFKA_NODE_ID: 1
              %s
            %s
        """
                .formatted(variable, field);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    KAFKA_NUM_PARTITIONS: ${SIX:-1}       | ''                        | 6
                    KAFKA_NUM_PARTITIONS: ${NO:-${NO:-4}} | ''                        | 4
                    KAFKA_NUM_PARTITIONS: ${SIX:+2}$SIX   | ''                        | 26
                    KAFKA_NUM_PARTITIONS: null            | ''                        | 7
                    KAFKA_NUM_PARTITIONS: !override 3     | env_file: a.env           | 3
                    KAFKA_LOG_RETENTION_MS: null          | env_file: [{path: a.env}] | 16
                    """)
    void valuesAreThoseOfCompose(String variable, String field, String value) throws IOException {
        write(".env", "# sizes\r\nexport SIX = 6 # six\r\nKAFKA_NUM_PARTITIONS='7'");
        write("a.env", "KAFKA_NUM_PARTITIONS=\"1${SIX}\"");

        assertThat(setup(broker(variable, field)).settings())
                .isEqualTo(Map.of("num.partitions", value));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    '' | extends: {file: a.yml, service: a}         | extends (kafka)
                    '' | volumes: [./a:/mnt/shared/config:z]        | ./a:/mnt/shared/config
                    '' | command: [a, --override, num.partitions=6] | --override num.partitions
                    '' | deploy: {replicas: 3}                      | deploy.replicas
                    '' | env_file: gone.env                         | gone.env
                    '' | ports: [9092, 9101, 7000-7500]             | : 7000-7500 (kafka), 9101 (kafka)
                    '' | ports: [9092/udp]                          | 9092/udp
                    KAFKA_CREATE_TOPICS: a   | '' | KAFKA_CREATE_TOPICS
                    KAFKA_SUPER_USERS: a$WHO | '' | WHO
                    KAFKA_NODE_ID: 1         | '' | lines: 5
                    """)
    void whatChangesTheBehaviourIsNamedFirst(String variable, String field, String named)
            throws IOException {
        assertThat(setup(broker(variable, field)).notices().getFirst().toString()).contains(named);
        assertThat(said.getFirst()).contains(named);
    }

    @Test
    void refusalNamesItsLikelyCause() {
        assertThatThrownBy(() -> setup("include: [a.yml]"))
                .hasMessageContainingAll(
                        "does not know what its images and commands start", "include");
        assertThatThrownBy(() -> setup(broker("KAFKA_LISTENERS: A://:${MY_PORT}", "")))
                .hasMessageContaining("MY_PORT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"::1:", "[::1]:", "127.0.0.1:", ":", ""})
    void publishedPortMayHaveAnAddress(String address) throws IOException {
        assertThat(setup(broker("", "ports: ['" + address + "7000:9092']")).port()).hasValue(7000);
    }

    @Test
    void toolsAndInactiveProfilesAreNoBrokers() throws IOException {
        String text =
                broker("", "")
                        + """
                          a: {environment: {KAFKA_BROKER_ID: ignored}}
                          b: {command: kafka-topics --list, environment: {KAFKA_BROKER_ID: 1}}
                          c: {profiles: [large], environment: {KAFKA_BROKER_ID: 2}}
                        """;
        assertThat(setup(text).brokers()).hasValue(1);
        write(".env", "COMPOSE_PROFILES=ui,large");
        assertThat(setup(text).brokers()).hasValue(2);
    }

    @Test
    void jaasEntryMayHaveSeveralLinesAndVariables() throws IOException {
        write(".env", "WORD='pa$s #'");
        String variables =
                """
                KAFKA_LISTENERS: SASL_PLAINTEXT://:9092
                      KAFKA_LISTENER_NAME_SASL_PLAINTEXT_PLAIN_SASL_JAAS_CONFIG: |
                        M required \\
                        user_ann="${WORD}";
                """;
        for (String form : List.of(variables, variables.replace('|', '>'))) {
            assertThat(
                            setup(broker(form, ""))
                                    .sasl()
                                    .orElseThrow()
                                    .users()
                                    .accepts("ann", "pa$s #"))
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_NUM_PARTITIONS: $WORD",
                "KAFKA_LISTENERS: $WORD",
                "KAFKA_LISTENERS: A://:9092,$WORD://:1,SSL$WORD://:9093",
                "KAFKA_LISTENERS: A://:9092,B://host.$WORD.internal:9093",
                "KAFKA_AUTHORIZER_CLASS_NAME: $WORD",
                "KAFKA_$WORD: 1",
                "{KAFKA_LISTENERS: 'SASL_PLAINTEXT://:9092',"
                        + " KAFKA_OPTS: -Djava.security.auth.login.config=$WORD}"
            })
    void noMessageRepeatsAnotherFile(String variable) throws IOException {
        write(".env", "WORD=hidden\nHIDDEN=a$hidden\nhidden line");
        String fields =
                "<<: {env_file: [.env, $WORD], ports: [9092-9093, $WORD], volumes:"
                        + " ['$WORD:/config']}";
        try {
            said.add(setup(broker(variable.replace("{", "<<: {"), fields)).toString());
        } catch (CommandException e) {
            said.add(e.toString());
        }
        assertThat(said.toString()).contains(".env:3").doesNotContainIgnoringCase("hidden");
    }

    @Test
    void fileOutsideTheFolderIsNamedAndNotRead(@TempDir Path other) throws IOException {
        Path outside = Files.writeString(other.resolve("a.env"), "KAFKA_NUM_PARTITIONS=6");

        assertThat(setup(broker("", "env_file: '" + outside + "'")).settings()).isEmpty();
        assertThat(said.getFirst()).contains("env_file");
    }

    @Test
    void manyAliasesAreReadAndAFileBeyondALimitGetsASentence() throws IOException {
        String aliases = "[" + "*a, ".repeat(500) + "]";
        assertThat(setup("x: &a [1]\n" + broker("", "x: " + aliases)).brokers()).hasValue(1);
        for (String text :
                List.of(
                        "x: &a [*a]",
                        "x: " + "[".repeat(99) + "]".repeat(99),
                        "x: &a [" + "1, ".repeat(500) + "]\ny: " + aliases,
                        "x: &a " + "a".repeat(50_000) + "\n" + broker("", "command: " + aliases),
                        broker("A: " + "${a-".repeat(1_000), ""),
                        "#".repeat(PropertiesFile.BYTES_MAX + 1))) {
            assertThatThrownBy(() -> setup(text))
                    .isInstanceOf(CommandException.class)
                    .hasMessageContaining("Vitrine's limit");
        }
    }

    @Test
    void randomTextSurvivesQuotesAndIsReadOrRejectedWithoutThem() {
        Random random = new Random(64);
        String signs = "$${}}:-+?aA= #\n\"'\\";
        for (int round = 0; round < 3_000; round++) {
            String text =
                    random.ints(random.nextInt(14), 0, signs.length())
                            .mapToObj(at -> signs.substring(at, at + 1))
                            .collect(Collectors.joining());
            assertThat(values("A=\"" + text.replaceAll("[$\"\\\\]", "\\\\$0") + "\" # a"))
                    .containsExactly(text);
            try {
                assertThat(values("A=" + text)).allMatch(it -> it.length() <= text.length());
            } catch (CommandException e) {
                assertThat(e).hasMessage("f has a ${ without its }");
            }
        }
    }

    private static List<String> values(String file) {
        return EnvFile.read(file, _ -> {}).stream()
                .map(it -> new Interpolation("f", it.template(), _ -> Optional.empty(), _ -> {}))
                .map(Interpolation::result)
                .toList();
    }
}
