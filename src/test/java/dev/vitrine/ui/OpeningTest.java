package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Released;
import dev.vitrine.Sweep;
import dev.vitrine.cluster.clients.LiveCluster;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;

import javafx.scene.control.Label;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// What the window can open with, besides a new cluster and a lesson.
@Tag("slow")
final class OpeningTest {
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    @TempDir Path folder;

    @Test
    void aRunIsShownAtItsEnd() {
        Path run = Path.of("src/test/resources/released/run.vitrine");
        try (OpenWindow open = OpenWindow.with(StartOptions.ofRun(run), LESSONS)) {
            Await.until("the broker of the run", () -> open.hasElement("broker-1"));
            assertThat(open.shown().partition("orders", 0)).isNotNull();
            assertThat(open.window().session()).isNull();
            assertThat(Fx.on(() -> open.window().travel().isOver())).isTrue();
        }
    }

    /// Its beginning was right, or there would be no window.
    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void insteadOfADamagedRunThereIsANewCluster() throws IOException {
        Path run = folder.resolve("run.vitrine");
        Files.write(run, new byte[] {1, 2, 3});
        try (OpenWindow open = OpenWindow.with(StartOptions.ofRun(run), LESSONS)) {
            Await.until("a cluster", () -> open.window().session() != null);
            assertThat(Fx.on(() -> open.hadNotice("not a Vitrine recording"))).isTrue();
        }
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void aStoredClusterGoesOnAndIsKept() {
        String id;
        try (LiveCluster stored = LiveCluster.of(1, folder)) {
            id = stored.cluster.clusterId();
        }
        try (OpenWindow open = OpenWindow.with(StartOptions.ofData(folder), LESSONS)) {
            Await.until("the cluster", () -> open.window().session() != null);
            open.session().awaitReady();
            assertThat(open.session().cluster().clusterId()).isEqualTo(id);
            assertThat(open.session().cluster().nodeIds()).containsExactly(1);
            Fx.on(() -> {
                open.window().travel().goTo(0);
                open.window().fork();
                return true;
            });
            assertThat(Fx.on(() -> open.window().notifications().shown()))
                    .isEqualTo(
                            "You can only fork a run that started with a new cluster in this"
                                    + " window.");
        }
        assertThat(folder.resolve("node-1/.kafka_cleanshutdown")).exists();
    }

    @Test
    void aSavedClusterGoesOnWithItsClients() {
        StartOptions options =
                StartOptions.ofRun(Released.file("f9d43900/shop.vitrine-cluster"))
                        .with(ClusterSetup.DEFAULT.withPort(0));
        try (OpenWindow open =
                OpenWindow.with(
                        options,
                        WindowPreferences.in(folder.resolve("window.properties")),
                        LESSONS)) {
            Await.until("the kitchen", () -> open.hasElement("group-kitchen"));
            assertThat(open.session().cluster().clusterId()).isEqualTo("EU5SvpmAiKIQhxTk_fPI7Q");
            Await.until("the shop", () -> open.window().shown().client("shop") != null);
        }
    }

    @Test
    void aClusterThatWasSavedWithADeadBrokerSaysThatItRunsAgain() {
        StartOptions options =
                StartOptions.ofRun(Released.file("d68d7dee/my.vitrine-cluster"))
                        .with(ClusterSetup.DEFAULT.withPort(0));
        try (OpenWindow open =
                OpenWindow.with(
                        options,
                        WindowPreferences.in(folder.resolve("window.properties")),
                        LESSONS)) {
            Await.until(
                    "both sentences",
                    () ->
                            says(open, "#news-text", "Your cluster is back.")
                                    && says(open, "#news-more", "Broker 3 runs again."));
        }
    }

    /// The preferred leaders of `orders` are three brokers, so elections alone do not suffice.
    @Test
    void aSavedClusterGetsItsLeadersAndItsClientsBack() {
        StartOptions options =
                StartOptions.ofRun(Released.file("de1588d1/my.vitrine-cluster"))
                        .with(ClusterSetup.DEFAULT.withPort(0));
        try (OpenWindow open =
                OpenWindow.with(
                        options,
                        WindowPreferences.in(folder.resolve("window.properties")),
                        LESSONS)) {
            Await.until("the cluster", () -> open.window().session() != null);
            Workload clients = open.session().run().workload();
            Await.until(
                    "the clients",
                    () ->
                            Set.copyOf(clients.clients()).equals(Set.of("shop", "cook1", "cook2"))
                                    && clients.isPaused("shop"));
            Map<String, Integer> stored =
                    Map.of("bills-0", 3, "heads-0", 2, "orders-0", 2, "orders-1", 2, "orders-2", 2);

            Await.until("the leaders", () -> leaders(open.window().shown()).equals(stored));
            Await.until("the sentence", () -> says(open, "#news-text", "Your cluster is back."));

            assertThat(clients.producer("shop").plan().recordsPerSecond()).isEqualTo(1);
            assertThat(clients.administrator().replicas())
                    .filteredOn(each -> each.topic().equals("orders"))
                    .map(each -> each.brokers().getFirst())
                    .containsExactlyInAnyOrder(1, 2, 3);
        }
    }

    private static Map<String, Integer> leaders(Snapshot now) {
        return now.partitionsOfUsers().stream()
                .collect(Collectors.toMap(each -> each.id().toString(), PartitionView::leader));
    }

    @Test
    void releasedSettingsKeepTheirProgressInTheWindow() throws IOException {
        Path file = folder.resolve("window.properties");
        Files.copy(Released.file("de1588d1/window.properties"), file);
        WindowPreferences preferences = WindowPreferences.in(file);
        StartOptions options = StartOptions.ofWelcome().onPort(0);
        try (OpenWindow open = OpenWindow.with(options, preferences, LESSONS)) {
            Fx.on(() -> {
                open.window().course().show();
                return true;
            });
            Await.until("the list of lessons", () -> says(open, "#course-progress", " done"));

            assertThat(Fx.on(() -> ((Label) open.node("#course-progress")).getText()))
                    .matches("1 of \\d+ done");
            assertThat(preferences.work().progress("why-kafka"))
                    .isEqualTo(new Progress(1, 3, false, 3, 6));
            assertThat(preferences.work().answers()).hasSize(1);
        }
    }

    private static boolean says(OpenWindow open, String label, String sentence) {
        return open.has(label) && ((Label) open.node(label)).getText().contains(sentence);
    }
}
