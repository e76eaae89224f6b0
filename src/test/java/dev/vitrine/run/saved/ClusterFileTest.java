package dev.vitrine.run.saved;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.support.failure.UserFacingException;
import dev.vitrine.ui.model.StartingPoint;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Files that are not what they should be get a sentence, and leave nothing behind.
final class ClusterFileTest {
    @TempDir Path home;

    static ClusterPlan plan() {
        ClusterPlan plan =
                ClusterPlan.of(ClusterSetup.DEFAULT.forWindow().topology(), TimingPreset.CLASSROOM);
        for (Action each : StartingPoint.PIPELINE.actions()) {
            plan = plan.after(each, true);
        }
        return plan;
    }

    private KeptClusters kept() {
        return new KeptClusters(home.resolve("clusters"));
    }

    private static String json() throws IOException {
        return new String(PlanFile.write(plan()), StandardCharsets.UTF_8);
    }

    private static byte[] zip(String plan, String name) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String each : List.of(PlanFile.NAME, "cluster.properties", name)) {
                zip.putNextEntry(new ZipEntry(each));
                zip.write(plan.getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private Path open(byte[] content) throws IOException {
        return ClusterFile.open(Files.write(home.resolve("my"), content), kept());
    }

    private void refuses(byte[] content, String words) throws IOException {
        assertThatThrownBy(() -> open(content))
                .isInstanceOf(UserFacingException.class)
                .hasMessageContaining(words);
        try (Stream<Path> files = Files.walk(home)) {
            assertThat(files.filter(Files::isRegularFile)).containsExactly(home.resolve("my"));
        }
    }

    @Test
    void aClientIsPausedRightAfterItsStart() {
        Action pause = new Action.PauseClient("shop");
        ClusterPlan plan = plan().after(pause, true);

        List<Action> starting = plan.startingActions();

        assertThat(starting).containsExactlyInAnyOrderElementsOf(plan.actions());
        assertThat(starting).isNotEqualTo(plan.actions());
        assertThat(starting.get(starting.indexOf(pause) - 1).startedClient()).isEqualTo("shop");
    }

    @Test
    void thePlanKeepsClientsPausesAndSettings() throws IOException {
        ClusterPlan plan =
                plan().after(new Action.PauseClient("shop"), true)
                        .after(new Action.StopClient("waiter1"), true)
                        .after(
                                new Action.Configure(
                                        new Owner.AllBrokers(),
                                        "log.retention.check.interval.ms",
                                        "1000"),
                                true)
                        .after(
                                new Action.Configure(
                                        new Owner.Broker(2),
                                        "log.retention.check.interval.ms",
                                        "7"),
                                true);
        assertThat(plan.actions()).hasSize(4);
        assertThat(plan.settings()).containsEntry("log.retention.check.interval.ms", "1000");
        assertThat(PlanFile.read("my", new ByteArrayInputStream(PlanFile.write(plan))))
                .isEqualTo(plan);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"../x", "node-1/../../../x", "/x", "node-1\\..\\x", "C:/x", "node-1/.."})
    void noNameLeadsOutOfTheFolder(String name) throws IOException {
        refuses(zip(json(), name), "damaged");
    }

    @Test
    void eachWrongFileHasItsSentence() throws IOException {
        byte[] good = zip(json(), "node-1/x");
        refuses(zip("{\"version\": 2}", "other"), "newer version");
        refuses(Arrays.copyOf(good, good.length / 2), "incomplete");
        refuses("<html>".getBytes(StandardCharsets.UTF_8), "not a saved cluster");
        refuses(zip(json().replace("startProducer", "command"), "node-1/x"), "damaged");
        // The last entry of the archive's directory states 3 GB.
        int size = new String(good, StandardCharsets.ISO_8859_1).lastIndexOf("PK\1\2") + 24;
        good[size + 3] = (byte) 0xC0;
        refuses(good, "too large");
    }

    @Test
    void randomDamageOpensOrGetsASentence() throws IOException {
        Random random = new Random(1);
        int refused = 0;
        for (int i = 0; i < 300; i++) {
            StringBuilder text = new StringBuilder(json());
            if (i % 2 == 0) {
                text.setCharAt(random.nextInt(text.length()), "09-x{[\"".charAt(random.nextInt(7)));
            }
            byte[] bytes = zip(text.toString(), "node-1/x");
            if (i % 2 == 1) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            try {
                Path folder = open(bytes);
                assertThat(folder.resolve("data/cluster.properties")).hasContent(text.toString());
                KeptClusters.delete(folder);
            } catch (UserFacingException _) {
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(200);
        assertThat(kept().root()).isEmptyDirectory();
    }

    @Test
    void aSecondWindowAndTheLimitDeleteNothing() throws IOException {
        byte[] good = zip(json(), "node-1/x");
        try (KeptCluster first = KeptCluster.take(open(good))) {
            assertThatThrownBy(() -> KeptClusters.delete(first.folder()))
                    .hasMessageContaining("another window");
        }
        for (int i = 1; i < KeptClusters.CLUSTERS_MAX; i++) {
            open(good);
        }
        assertThatThrownBy(() -> open(good)).hasMessageContaining("at most 20 clusters");
        assertThat(kept().list()).hasSize(KeptClusters.CLUSTERS_MAX);
    }

    @Test
    void aWriteThatFailsKeepsTheEarlierFile() throws IOException {
        Path file = Files.writeString(home.resolve("my"), "earlier");
        assertThatThrownBy(() ->
                        WholeFile.write(
                                file,
                                out -> {
                                    out.write(new byte[100_000]);
                                    throw new IOException("No space left on device");
                                }))
                .hasMessageContaining("No space");
        assertThat(file).hasContent("earlier");
        assertThat(home).isDirectoryNotContaining("glob:**.tmp");
    }

    @Test
    void whatAKilledProcessWouldLeaveSaysWhatItIs() throws IOException {
        WholeFile.write(
                home.resolve("my.vitrine-cluster"),
                _ ->
                        assertThat(home)
                                .isDirectoryContaining(
                                        "glob:**unfinished-copy-of-my.vitrine-cluster-*.tmp"));
    }

    @Test
    void aValidFileOpensWithoutAFolderForClusters() throws IOException {
        Path file = Files.write(home.resolve("my"), zip(json(), "node-1/x"));
        KeptClusters broken = new KeptClusters(file.resolve("clusters"));

        StoredCluster opened = StoredCluster.open(file, Optional.of(broken));

        assertThat(opened.whyNotKept()).startsWith("Cannot write to " + broken.root());
        try (KeptCluster taken = opened.take()) {
            assertThat(taken.data().resolve("node-1/x")).exists();
        }
        assertThat(opened.folder()).doesNotExist();
    }
}
