package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vitrine.Main;
import dev.vitrine.classroom.exercise.ExamplePrograms;
import dev.vitrine.engine.wire.Frames;
import dev.vitrine.export.web.Browser;
import dev.vitrine.ui.Fx;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/// Kafka's tools and several clients use one password with `serve`. Then no output has it, or a
/// proof or key that is made of it.
@Tag("slow")
@Timeout(180)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PasswordsTest {
    private static final String PASSWORD = "open-sesame-4711";

    /// Debian's kafka-python 2.0 sends its SASL messages without Kafka's header.
    private static final String PYTHON =
            """
            import sys, kafka
            producer = kafka.KafkaProducer(
                bootstrap_servers=sys.argv[1], security_protocol="SASL_PLAINTEXT",
                sasl_mechanism=sys.argv[2], sasl_plain_username="ann",
                sasl_plain_password=sys.argv[3])
            print("stored in", producer.send("orders", b"tea").get(60).topic)
            """;

    @TempDir static Path folder;
    private static Served served;
    private static String address;
    private static final StringBuilder PRINTED = new StringBuilder();

    @BeforeAll
    static void start() throws Exception {
        served =
                new Served(
                        folder,
                        "--brokers=2",
                        "--sasl=0",
                        "--acls",
                        "--user=ann=" + PASSWORD,
                        "--set=ssl.key.password=" + PASSWORD,
                        "--data=" + folder.resolve("data"),
                        "--record=" + folder.resolve("run.vitrine"));
        served.awaitReady();
        address =
                served.errors().stream()
                        .filter(line -> line.startsWith("clients log in at "))
                        .findFirst()
                        .orElseThrow()
                        .replaceAll("clients log in at |\\.$", "");
        assertThat(served.answer("{\"createTopic\": {\"name\": \"orders\"}}")).startsWith("done");
        assertThat(
                        tool(
                                "configs --alter --user ann --add-config SCRAM-SHA-512=[password="
                                        + PASSWORD
                                        + "]"))
                .contains("Completed updating config for user ann");
        assertThat(
                        tool(
                                "acls --add --allow-principal User:ann --operation All --topic"
                                        + " orders --cluster"))
                .contains("principal=User:ann");
    }

    @AfterAll
    static void stop() {
        served.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-512"})
    @Order(1)
    void kcatLogsIn(String mechanism) throws Exception {
        Assumptions.assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/kcat")), "kcat is not installed");
        assertThat(
                        run(
                                List.of(
                                        "/usr/bin/kcat",
                                        "-L",
                                        "-m60",
                                        "-b" + address,
                                        "-Xsecurity.protocol=SASL_PLAINTEXT",
                                        "-Xsasl.mechanism=" + mechanism,
                                        "-Xsasl.username=ann",
                                        "-Xsasl.password=" + PASSWORD)))
                .contains("topic \"orders\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-512"})
    @Order(1)
    void pythonLogsIn(String mechanism) throws Exception {
        Optional<String> python = ExamplePrograms.findPython();
        Assumptions.assumeTrue(python.isPresent(), "Python's Kafka clients are not installed");
        Path program = Files.writeString(folder.resolve("shop.py"), PYTHON);
        assertThat(
                        run(
                                List.of(
                                        python.orElseThrow(),
                                        program.toString(),
                                        address,
                                        mechanism,
                                        PASSWORD)))
                .contains("stored in orders");
    }

    @Test
    @Order(2)
    void noOutputHasThePassword() throws Exception {
        // Frames that wait are kept and reported in another way.
        assertThat(served.answer("time 1/20")).startsWith("done");
        useInSettings();
        useWrongly();
        served.answer("quit");
        assertThat(served.hasEnded()).isTrue();

        String outputs = outputs();
        assertThat(
                        Stream.of(
                                "ClientLoggedIn",
                                "LoginFailed",
                                "Envelope",
                                "\"storedKey\":\"****",
                                "sasl.jaas.config\",\"value\":\"****"))
                .allMatch(outputs::contains);
        assertThat(secrets()).hasSizeGreaterThan(4).noneMatch(outputs::contains);
        assertThat(Pattern.compile("[pv]=[A-Za-z0-9+/]{40}").matcher(outputs).results()).isEmpty();
    }

    private static void useInSettings() throws Exception {
        String answer =
                served.answer(
                        "{\"configure\": {\"broker\": 2, \"setting\": \"sasl.jaas.config\","
                                + " \"value\": \""
                                + PASSWORD
                                + "\"}}");
        assertThat(answer).startsWith("done");
        PRINTED.append(answer);
        try (Admin admin = admin("ann", PASSWORD)) {
            var change =
                    new AlterConfigOp(
                            new ConfigEntry(
                                    "listener.name.a.plain.sasl.jaas.config",
                                    "a=\"" + PASSWORD + "\""),
                            AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(
                                    new ConfigResource(ConfigResource.Type.BROKER, "1"),
                                    List.of(change)))
                    .all()
                    .get();
        }
    }

    private static void useWrongly() throws IOException {
        try (Admin swapped = admin(PASSWORD, "ann")) {
            assertThatThrownBy(swapped.listTopics().names()::get)
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
        byte[] bare = ("\0Ann\0" + PASSWORD).getBytes(UTF_8);
        byte[] whole =
                Frames.encodeRequest(
                                ApiKeys.SASL_AUTHENTICATE,
                                (short) 1,
                                1,
                                "a",
                                new SaslAuthenticateRequestData().setAuthBytes(bare))
                        .array();
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        for (byte[] frame : List.of(bare, whole, Arrays.copyOf(whole, whole.length - 1))) {
            try (Socket socket = new Socket("127.0.0.1", port)) {
                socket.getOutputStream()
                        .write(
                                ByteBuffer.allocate(4 + frame.length)
                                        .putInt(frame.length)
                                        .put(frame)
                                        .array());
                assertThat(socket.getInputStream().read()).isNegative();
            }
        }
    }

    /// What the programs have printed, the exports, and the recording with the bytes that the view
    /// of the wire shows.
    private static String outputs() throws IOException {
        Path run = folder.resolve("run.vitrine");
        Path export = folder.resolve("events.jsonl");
        PrintWriter nowhere = new PrintWriter(new StringWriter());
        assertThat(
                        VitrineCommand.run(
                                nowhere,
                                nowhere,
                                "export",
                                run.toString(),
                                "--events",
                                export.toString()))
                .isZero();
        Path page = folder.resolve("run.html");
        Fx.on(() -> true);
        assertThat(
                        VitrineCommand.run(
                                nowhere,
                                nowhere,
                                "export",
                                run.toString(),
                                "--html",
                                page.toString()))
                .isZero();
        StringBuilder all =
                new StringBuilder(PRINTED)
                        .append(served.errors())
                        .append(Files.readString(export))
                        .append(Browser.unpacked(page));
        try (var in = new GZIPInputStream(Files.newInputStream(run))) {
            String lines = new String(in.readAllBytes(), ISO_8859_1);
            all.append(lines);
            Pattern.compile("\"bytes\":\"([^\"]*)")
                    .matcher(lines)
                    .results()
                    .forEach(it -> all.append(decoded(it.group(1))));
        }
        return all.toString();
    }

    /// A part of the password, and its keys from the metadata log, as text and as bytes.
    private static List<String> secrets() throws Exception {
        String log =
                Files.readString(
                        folder.resolve("data/node-1/__cluster_metadata-0/00000000000000000000.log"),
                        ISO_8859_1);
        List<String> secrets = new ArrayList<>(List.of("sesame"));
        for (MatchResult key :
                Pattern.compile("\"(salt|storedKey|serverKey)\":\"([^\"]*)")
                        .matcher(log)
                        .results()
                        .toList()) {
            secrets.addAll(List.of(key.group(2), decoded(key.group(2))));
            if (key.group(1).equals("salt")) {
                var salted =
                        new PBEKeySpec(
                                PASSWORD.toCharArray(),
                                Base64.getDecoder().decode(key.group(2)),
                                4_096,
                                512);
                secrets.add(
                        new String(
                                SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512")
                                        .generateSecret(salted)
                                        .getEncoded(),
                                ISO_8859_1));
            }
        }
        return secrets;
    }

    private static String decoded(String base64) {
        return new String(Base64.getDecoder().decode(base64), ISO_8859_1);
    }

    private static Admin admin(String user, String password) {
        return Admin.create(
                Map.of(
                        "bootstrap.servers",
                        address,
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "SCRAM-SHA-512",
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                                .formatted(user, password)));
    }

    private static String tool(String line) throws Exception {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Djava.io.tmpdir=" + folder,
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Main.class.getName(),
                                "kafka"));
        command.addAll(List.of(line.split(" ")));
        return run(command);
    }

    private static String run(List<String> command) throws Exception {
        Path output = Files.createTempFile(folder, "output", ".txt");
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(process.waitFor()).as("%s", Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
        PRINTED.append(Files.readString(output));
        return Files.readString(output);
    }
}
