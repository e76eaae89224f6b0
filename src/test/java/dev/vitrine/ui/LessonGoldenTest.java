package dev.vitrine.ui;

import dev.vitrine.Generated;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.presenter.Catalogue.Part;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.ui.common.WindowPreferences;

import javafx.scene.image.Image;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The window while one chooses among twenty lessons, and while a step points things out.
@Tag(Generated.WRITES)
class LessonGoldenTest {
    /// Title, level from 0, tags.
    private static final List<List<String>> PARTS =
            List.of(
                    List.of(
                            "First steps",
                            "The first record/0/record, offset",
                            "Kill the leader/0/acks, leader",
                            "Same key, same partition/0/key, order",
                            "No key: batches stick/0/batch",
                            "What the high watermark waits for/0/high watermark"),
                    List.of(
                            "Nothing is lost",
                            "acks=0 believes everything/1/acks",
                            "min.insync.replicas says no/1/acks, in-sync set",
                            "\"All\" can mean one/1/acks, in-sync set",
                            "An unclean election, and who notices/2/election",
                            "Epochs make three logs one again/2/epoch",
                            "A lost answer, a second copy/1/idempotence"),
                    List.of(
                            "Readers",
                            "Commit before or after/1/offsets",
                            "Three ways to share the work/1/rebalance",
                            "Members that stay/1/rebalance",
                            "Old segments go/1/retention",
                            "One open transaction stalls readers/2/transaction"),
                    List.of(
                            "Running a cluster",
                            "Adding partitions breaks the key/1/key",
                            "Moving partitions/1/reassignment",
                            "Losing the quorum/2/controller",
                            "Racks and the nearest copy/2/rack",
                            "Stale metadata/2/metadata"));

    private static final List<String> LEVELS = List.of("first steps", "basics", "advanced");

    /// Six are done, and in the seventh somebody came to its second chapter.
    private static Catalogue catalogue() {
        List<Part> parts = new ArrayList<>();
        int number = 0;
        for (List<String> part : PARTS) {
            List<Entry> lessons = new ArrayList<>();
            for (String each : part.subList(1, part.size())) {
                number++;
                String[] texts = each.split("/");
                lessons.add(
                        new Entry(
                                Path.of("lesson-" + number + ".json"),
                                texts[0],
                                "Two brokers fall silent, one after the other, and the third has"
                                        + " to decide whom it may still believe.",
                                LEVELS.get(Integer.parseInt(texts[1])),
                                0,
                                List.of(texts[2].split(", ")),
                                List.of(),
                                List.of(),
                                new Progress(number < 7 ? 3 : number == 7 ? 2 : 0, 3, number < 7),
                                ""));
            }
            parts.add(new Part(part.getFirst(), "", lessons));
        }
        return new Catalogue(parts);
    }

    private static void check(
            String name,
            WindowPreferences.Look look,
            int width,
            int height,
            Consumer<WindowParts> shows)
            throws IOException {
        Image picture =
                Fx.on(() -> {
                    WindowParts window = CannedWindow.of(width, height, 100, false, look);
                    shows.accept(window);
                    CannedWindow.show(window);
                    CannedWindow.settle(window);
                    Image image = window.scene().snapshot(null);
                    window.close();
                    return image;
                });
        Golden.check(name, picture);
    }

    @Test
    void twentyLessonsAreListed() throws IOException {
        check(
                "course-light",
                WindowPreferences.Look.LIGHT,
                1_280,
                720,
                window -> {
                    window.lesson().leave();
                    window.bar().breadcrumb(() -> "");
                    window.lessonList().show(catalogue());
                    window.course().show();
                });
    }

    @Test
    void aStepPointsThingsOut() throws IOException {
        check(
                "lesson-step-dark",
                WindowPreferences.Look.DARK,
                1_440,
                900,
                window ->
                        window.stage()
                                .pointOut(
                                        List.of(
                                                new Subject.OfPartition("orders", 1),
                                                new Subject.OfClient("checkout"))));
    }
}
