package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vitrine.cli.setup.ClusterOptions;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.engine.security.Scram;
import dev.vitrine.engine.security.ScramCredential;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.run.ClusterSetup;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The users of `--add-scram` in a Compose file.
final class ComposeScramTest {
    @TempDir private Path folder;
    private final List<String> said = new ArrayList<>();

    private ClusterConfig config(ClusterSetup setup) {
        return setup.config(TimingPreset.CLASSROOM, folder.resolve("data"));
    }

    /// @param fields more fields of the broker's service
    /// @param others more services
    private List<ScramCredential> users(String fields, String others) throws IOException {
        Files.writeString(folder.resolve(".env"), "OF_DOT_ENV=se cret\n");
        Files.writeString(folder.resolve("own.env"), "OF_FILE=se cret\n");
        String broker =
                """
                services:
                  kafka:
                    env_file: own.env
                    environment:
                      KAFKA_LISTENERS: A://:0,SASL_PLAINTEXT://:0
                      KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-256,SCRAM-SHA-512
                      OWN: se cret
                """;
        Path file =
                Files.writeString(
                        folder.resolve("compose.yml"),
                        broker + fields.indent(4) + others.indent(2));
        ClusterSetup setup =
                CommandLine.populateCommand(new ClusterOptions(), "--config", file.toString())
                        .setup(this::config, said::add);
        return config(setup).sasl().orElseThrow().scram();
    }

    private static void assertUser(
            ScramCredential found, String name, Scram mechanism, String password) {
        byte[] salt = Base64.getDecoder().decode(found.keys().salt());
        assertThat(found).isEqualTo(ScramCredential.of(name, mechanism, password, salt, 4_096));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: kafka-storage format --add-scram 'SCRAM-SHA-256=[name=ann,password=se"
                        + " cret]'",
                "command: [kafka-storage, format, -S, 'SCRAM-SHA-256=[name=ann,password=se cret]']",
                "entrypoint: [kafka-storage, format]\n"
                    + "command: ['--add-scram=SCRAM-SHA-256=[name=\"ann\",password=\"se cret\"]']",
                """
                command: >
                  sh -c 'kafka-storage format -t $$(kafka-storage random-uuid)
                  --add-scram "SCRAM-SHA-256=[name=ann,password=${OF_DOT_ENV}]"&& start'\
                """,
                "command: bash -c \"kafka-storage format -S"
                        + " \\\"SCRAM-SHA-256=[name=ann,password=$$OWN]\\\"; curl -S url\"",
                """
                entrypoint: [sh, -c]
                command:
                - |
                  # don't --add-scram SCRAM-SHA-256=[name=old,password=old]
                  WHO=ann
                  kafka-storage format \\
                    --add-scram "SCRAM-SHA-256=[name=$$WHO,password=$${OF_FILE}]"\
                """,
                "command:\n"
                        + "- sh\n"
                        + "- -c\n"
                        + "- echo \"kafka-storage format -S"
                        + " 'SCRAM-SHA-256=[name=$${WHO:-ann},password=se cret]'\" >> ensure"
            })
    void eachFormOfTheCommandGivesTheUser(String fields) throws IOException {
        List<ScramCredential> users = users(fields, "");
        assertThat(users).hasSize(1);
        assertUser(users.getFirst(), "ann", Scram.SHA_256, "se cret");
        assertThat(said)
                .noneMatch(
                        it -> it.contains("scram") || it.contains("SCRAM") || it.contains("cret"));
    }

    @Test
    void everyActiveServiceMayAddUsers() throws IOException {
        List<ScramCredential> users =
                users(
                        "command: sh -c \"x format -S 'SCRAM-SHA-256=[name=ann,password=a$$b=]'\"",
                        """
                        init:
                          command: x format -S SCRAM-SHA-512=[name=ann,password=b] -S SCRAM-SHA-512=[name=ben,password=c]
                        unused:
                          profiles: [other]
                          command: x format -S SCRAM-SHA-512=[name=eve,password=d]
                        """);
        assertThat(users).hasSize(3);
        assertUser(users.get(0), "ann", Scram.SHA_256, "a$b=");
        assertUser(users.get(1), "ann", Scram.SHA_512, "b");
        assertUser(users.get(2), "ben", Scram.SHA_512, "c");
    }

    @Test
    void saltIterationsAndSaltedPasswordCount() throws IOException {
        byte[] salt = "salt".getBytes(UTF_8);
        assertThat(
                        users(
                                """
                                command: >
                                  x format -S 'SCRAM-SHA-256=[name=ann,password=a,salt="c2FsdA==",iterations=8192]'
                                  -S 'SCRAM-SHA-512=[name=ben,salt=c2FsdA==,saltedpassword="a2V5"]'
                                """,
                                ""))
                .containsExactly(
                        ScramCredential.of("ann", Scram.SHA_256, "a", salt, 8_192),
                        new ScramCredential(
                                "ben",
                                Scram.SHA_512,
                                Scram.SHA_512.keys(salt, "key".getBytes(UTF_8), 4_096)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SCRAM-SHA-1=[name=ann,password=hidden]",
                "SCRAM-SHA-256=[password=hidden]",
                "SCRAM-SHA-256=[name=ann,password=hid,den]",
                "SCRAM-SHA-256=[name=ann,password=${UNSET}]",
                "SCRAM-SHA-256=[name=ann,password=hidden$$UNSET]",
                "SCRAM-SHA-256=[name=ann,password=$$(cat hidden)]",
                "SCRAM-SHA-256=[name=ann,password=hidden,iterations=2000000000]",
                "SCRAM-SHA-256=[name=ann,password=hidden,salt=!]",
                "SCRAM-SHA-256=[name=ann,saltedpassword=hidden]",
                ""
            })
    void unreadableValueIsNamedWithoutItsPassword(String value) throws IOException {
        assertThat(users("command: sh -c 'x format --add-scram \"" + value + "\"'", "")).isEmpty();
        assertThat(said)
                .anyMatch(it -> it.contains("their users cannot log in: #1 (kafka)"))
                .anyMatch(it -> it.contains("no SCRAM users"))
                .noneMatch(it -> it.contains("hid"));
    }

    @Test
    void tooManyValuesAreRefused() {
        String options =
                IntStream.rangeClosed(0, 200)
                        .mapToObj(i -> " -S SCRAM-SHA-256=[name=u" + i + ",password=p]")
                        .collect(Collectors.joining());
        assertThatThrownBy(() -> users("command: x format" + options, ""))
                .hasMessageContaining("more than 200 values");
    }
}
