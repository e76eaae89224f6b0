package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.vitrine.Released;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.lesson.file.AnswerSheet.Entry;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.ui.common.StudentWork;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;

import javafx.scene.control.Label;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The window opens the settings and the saved cluster of 4d1f9089.
@Tag("slow")
final class ReleasedWindowTest {
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    private static final List<String> DONE =
            List.of(
                    "first-task",
                    "break-lost-order",
                    "why-kafka",
                    "kill-the-leader",
                    "three-by-three",
                    "four-cooks");

    @TempDir Path folder;

    @Test
    void theSettingsKeepTheirAnswersAndTheirProgress() throws IOException {
        Path file = folder.resolve("window.properties");
        Files.copy(Released.file("4d1f9089/window.properties"), file);
        WindowPreferences preferences = WindowPreferences.in(file);
        StartOptions options = StartOptions.ofWelcome().onPort(0);

        try (OpenWindow open = OpenWindow.with(options, preferences, LESSONS)) {
            Fx.on(() -> {
                open.window().course().show();
                return true;
            });
            Await.until("the list of lessons", () -> !progress(open).isEmpty());

            assertThat(Fx.on(() -> progress(open))).matches("6 of \\d+ done");
            assertIsWhole(preferences.work());
        }

        preferences.save();
        assertIsWhole(WindowPreferences.in(file).work());
    }

    private static String progress(OpenWindow open) {
        return open.has("#course-progress")
                ? ((Label) open.node("#course-progress")).getText()
                : "";
    }

    private static void assertIsWhole(StudentWork work) {
        assertThat(work.answers())
                .hasSize(19)
                .filteredOn(Entry::isRight)
                .extracting(Entry::lesson, Entry::step, Entry::choice)
                .containsExactlyInAnyOrder(
                        tuple("why-kafka", "1.2", 2),
                        tuple("kill-the-leader", "1.6", 2),
                        tuple("four-cooks", "1.2", 2));
        assertThat(DONE).allMatch(lesson -> work.progress(lesson).done());
        assertThat(work.progress("commit-before-or-after"))
                .isEqualTo(new Progress(1, 3, false, 2, 7));
    }

    /// Broker 2 is the preferred leader of `orders-1`, so elections alone do not suffice.
    @Test
    void theSavedClusterGetsItsLeadersAndItsClientsBack() {
        StartOptions options =
                StartOptions.ofRun(Released.file("4d1f9089/my.vitrine-cluster"))
                        .with(ClusterSetup.DEFAULT.withPort(0));
        WindowPreferences preferences = WindowPreferences.in(folder.resolve("window.properties"));
        Map<String, String> stored =
                Map.of(
                        "orders-0", "leader 1, 20 records",
                        "orders-1", "leader 3, 20 records",
                        "orders-2", "leader 3, 20 records");

        try (OpenWindow open = OpenWindow.with(options, preferences, LESSONS)) {
            Await.until("the cluster", () -> open.window().session() != null);
            Workload clients = open.session().run().workload();
            Await.until(
                    "the clients",
                    () ->
                            Set.copyOf(clients.clients()).equals(Set.of("shop", "cook1", "cook2"))
                                    && clients.isPaused("shop"));
            Await.until("the partitions", () -> partitions(open.window().shown()).equals(stored));
            Await.until("the kitchen", () -> open.hasElement("group-kitchen"));
        }
    }

    private static Map<String, String> partitions(Snapshot now) {
        return now.partitionsOfUsers().stream()
                .collect(
                        Collectors.toMap(
                                each -> each.id().toString(),
                                each ->
                                        "leader %s, %s records"
                                                .formatted(each.leader(), each.highWatermark())));
    }
}
