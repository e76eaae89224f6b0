package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.vitrine.Released;
import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.run.saved.ClusterFile;
import dev.vitrine.run.saved.ClusterPlan;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// A file for other people has no path of its author's computer. Each test works in a folder with a
/// name that is easy to find, and searches the unpacked files.
@Tag("slow")
@Timeout(300)
final class AuthorsPathsTest {
    private static final String AUTHOR = "Quirinus";

    /// The folder of the temporary clusters has the user's name on Windows.
    private static final String TEMPORARY =
            Path.of(System.getProperty("java.io.tmpdir"), "vitrine").toString();

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{24,}+");

    /// The message about a full disk names a file.
    private static final String LESSON =
            """
            {
              "title": "A full disk",
              "summary": "A broker stops.",
              "topology": {
                "brokers": 3,
                "repeatable": true,
                "topics": [{ "name": "orders", "replicas": [[2, 3, 1]] }],
                "producers": [{ "name": "shop", "topic": "orders" }]
              },
              "chapters": [{
                "title": "The disk",
                "steps": [{
                  "narrate": "The disk of broker 2 is full.",
                  "look": { "select": "2" },
                  "act": [{ "fault": "full-disk 2" }, { "send": { "producer": "shop", "records": 1 } }],
                  "expect": [{ "fact": "Broker 3 leads.", "eventually": "leader(orders-0) == 3" }]
                }]
              }]
            }
            """;

    @TempDir private Path temporary;
    private Path home;
    private Path out;

    @BeforeEach
    void makeFolders() throws IOException {
        home = Files.createDirectories(temporary.resolve(AUTHOR + " & Co"));
        out = Files.createDirectories(home.resolve("out"));
    }

    @Test
    void recordingAndItsExports() throws Exception {
        Path run = out.resolve("run.vitrine");
        try (Served served =
                        new Served(home, "--data", home + "/data", "--record", run.toString());
                Admin admin = Admin.create(Map.of("bootstrap.servers", served.awaitReady()))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 3))).all().get();
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
            String folder =
                    admin.describeConfigs(List.of(broker))
                            .all()
                            .get()
                            .get(broker)
                            .get("log.dirs")
                            .value();

            assertThat(folder).as("a client gets the real folder").contains(AUTHOR);
            assertThat(admin.describeLogDirs(List.of(1)).allDescriptions().get().get(1))
                    .containsOnlyKeys(folder);

            // The answer does not matter: the request has the path.
            admin.alterReplicaLogDirs(Map.of(new TopicPartitionReplica("orders", 0, 1), folder))
                    .all()
                    .toCompletionStage()
                    .exceptionally(_ -> null)
                    .toCompletableFuture()
                    .get();
            served.answer("full-disk 2");
            admin.createTopics(List.of(new NewTopic("bills", 1, (short) 1)));
            while (admin.describeCluster().nodes().get().size() == 3) {
                admin.listTopics().names().get();
            }
            served.stop();
        }
        run(0, "export", run, "--events", out.resolve("events.jsonl"));
        run(0, "export", run, "--html", out.resolve("run.html"));

        assertThat(unpacked(run)).contains("No space left on device");
        assertHasNoPath("run.vitrine", "events.jsonl", "run.html");
        assertThat(unpacked(run)).contains("\"log.dirs\":\"node-1\"").containsPattern("\\*.node-1");
    }

    @Test
    void exportsOfAnOlderRecording() throws IOException {
        Path old = Released.file("4d1f9089/run.vitrine");
        run(0, "export", old, "--events", out.resolve("events.jsonl"));
        try (Recording recording = RecordingFile.open(old)) {
            RecordingFile.save(recording, "Again", out.resolve("again.vitrine"));
        }

        assertThat(unpacked(old)).contains("/home/user");
        assertThat(found("/home/user", out.resolve("events.jsonl"))).isEmpty();
        assertThat(found("/home/user", out.resolve("again.vitrine"))).isEmpty();
    }

    @Test
    void savedCluster() throws IOException {
        ClusterPlan plan = ClusterFile.check(Released.file("4d1f9089/my.vitrine-cluster"));
        try (Cluster cluster =
                Cluster.start(plan.config().withBasePort(0).withDataDir(home.resolve("data")))) {
            cluster.awaitReady(Duration.ofMinutes(2));
            ClusterFile.save(cluster, plan, out.resolve("my.vitrine-cluster"));
        }

        assertThat(unpacked(out.resolve("my.vitrine-cluster"))).contains("cluster.id");
        assertHasNoPath("my.vitrine-cluster");
    }

    @Test
    void lessonWithItsPagesAndItsPictures() throws IOException {
        Path lesson = Files.writeString(home.resolve("disk.json"), LESSON);

        Files.writeString(out.resolve("saved.json"), LessonWriter.write(LessonReader.read(lesson)));
        run(0, "export", lesson, "--html", out.resolve("page.html"));
        run(0, "handout", lesson, "--output", out.resolve("handout.html"));
        run(0, "play", lesson, "--shots", out.resolve("shots"));

        assertHasNoPath("saved.json", "page.html", "handout.html", "shots/1.1.txt");
    }

    /// The suite has a file that is skipped, a folder that is left over, and missing pictures.
    @Test
    void reportsOfASuite() throws IOException {
        Path lessons = Files.createDirectories(home.resolve("lessons"));
        Files.writeString(lessons.resolve("disk.json"), LESSON);
        Files.writeString(lessons.resolve("welcome.json"), LESSON);
        Path text = Released.file("4d1f9089/suite/pictures/tabs/1.1.txt");
        for (String each : List.of("pictures/disk", "pictures/gone")) {
            Files.copy(text, Files.createDirectories(home.resolve(each)).resolve("1.1.txt"));
        }

        run(
                1,
                "play",
                lessons,
                "--compare=" + home.resolve("pictures"),
                "--text",
                "--report=" + out.resolve("report.json"),
                "--report=" + out.resolve("report.xml"),
                "--report=" + out.resolve("report.html"));

        assertThat(out.resolve("report.html")).content().contains("welcome.json", "gone is left");
        assertHasNoPath("report.json", "report.xml", "report.html");
    }

    /// The program's stack trace names its file, as that of Python does.
    @Test
    void starterFilesAndReportsOfAnExercise() throws IOException {
        Path program =
                Files.writeString(
                        home.resolve("Fails.java"),
                        """
                        void main() {
                            throw new Error(System.getProperty("jdk.launcher.sourcefile"));
                        }
                        """);

        run(0, "exercise", "first-producer", "--starter", out.resolve("starter"));
        run(
                1,
                "test",
                "first-producer",
                "--report=" + out.resolve("report.json"),
                "--report=" + out.resolve("report.xml"),
                "--record=" + out.resolve("run.vitrine"),
                "--",
                Path.of(System.getProperty("java.home"), "bin", "java"),
                program);

        assertThat(out.resolve("report.xml")).content().containsPattern("Error: .*Fails.java");
        assertHasNoPath("starter/first_producer.py", "report.json", "report.xml");
    }

    @Test
    void handInAndTables() throws IOException {
        Path earlier = Files.copy(Released.file("de1588d1/answers.json"), home.resolve("a.json"));
        Path lesson = Files.writeString(home.resolve("disk.json"), LESSON);

        Files.writeString(out.resolve("answers.json"), AnswerSheet.read(earlier).write());
        run(0, "answers", earlier, "--csv", out.resolve("class.csv"));
        run(
                0,
                "compare",
                lesson,
                "--vary=shop linger.ms=0,5",
                "--times=1",
                "--csv=" + out.resolve("linger.csv"));

        assertThat(out.resolve("class.csv")).content().contains("a.json");
        assertHasNoPath("answers.json", "class.csv", "linger.csv");
    }

    /// Searches all files that the test has made.
    ///
    /// @param expected some of them
    private void assertHasNoPath(String... expected) throws IOException {
        StringBuilder places = new StringBuilder();
        try (Stream<Path> all = Files.walk(out)) {
            List<Path> files = all.filter(Files::isRegularFile).toList();
            assertThat(files).containsAll(Stream.of(expected).map(out::resolve).toList());
            for (Path each : files) {
                // Libraries are copies.
                if (!each.toString().endsWith(".jar")) {
                    places.append(found(AUTHOR, each)).append(found(TEMPORARY, each));
                }
            }
        }
        assertThat(places).isEmpty();
    }

    /// The first place that has the text; empty if there is none.
    private static String found(String text, Path file) throws IOException {
        String all = unpacked(file);
        int at = all.indexOf(text);
        return at < 0
                ? ""
                : "%n%s: %s"
                        .formatted(
                                file.getFileName(),
                                all.substring(
                                        Math.max(0, at - 60), Math.min(all.length(), at + 60)));
    }

    private static String unpacked(Path file) throws IOException {
        return unpacked(Files.readAllBytes(file));
    }

    /// The bytes as text, and all that gzip, ZIP and base64 have packed in them.
    private static String unpacked(byte[] bytes) throws IOException {
        String text = new String(bytes, ISO_8859_1);
        if (text.startsWith("\u001f\u008b\u0008")) {
            return unpacked(new GZIPInputStream(new ByteArrayInputStream(bytes)).readAllBytes());
        }
        StringBuilder all = new StringBuilder(text);
        if (text.startsWith("PK\3\4")) {
            ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes));
            for (ZipEntry each = zip.getNextEntry(); each != null; each = zip.getNextEntry()) {
                all.append(unpacked(zip.readAllBytes()));
            }
        }
        for (String each : BASE64.matcher(text).results().map(MatchResult::group).toList()) {
            if (each.length() % 4 != 1) {
                all.append(unpacked(Base64.getDecoder().decode(each)));
            }
        }
        return all.toString();
    }

    private static void run(int exit, Object... words) {
        StringWriter text = new StringWriter();
        PrintWriter both = new PrintWriter(text, true);
        String[] args = Stream.of(words).map(String::valueOf).toArray(String[]::new);
        assertThat(VitrineCommand.run(both, both, args)).as("%s", text).isEqualTo(exit);
    }
}
