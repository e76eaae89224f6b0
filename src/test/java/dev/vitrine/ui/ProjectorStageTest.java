package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.picture.words.ShownQuestion.Choice;
import dev.vitrine.presenter.LessonModel;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A class sees the records and the clients that the author of a lesson sees in the window.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class ProjectorStageTest {
    private static final Path RUNS = Path.of("src/test/resources/lessons");
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final ShownQuestion ASKED =
            ShownQuestion.of(
                    "How many orders does the busiest partition get?",
                    List.of(
                            new Choice("About 17: Kafka balances the load.", 0, null),
                            new Choice("40: all of Ann's.", 1, null),
                            new Choice("All 50.", 2, null)));

    @Test
    void projectorLeavesOutNothingOfAKeyMoment() throws IOException {
        LessonScreen screen = Fx.on(() -> new LessonScreen(1_440, 900));
        List<String> missing = new ArrayList<>();
        try {
            for (String id : List.of("connecting", "test-first-steps", "four-cooks")) {
                missing.addAll(missing(screen, id));
            }
        } finally {
            Fx.on(() -> {
                screen.window().close();
                return true;
            });
        }
        assertThat(missing).isEmpty();
    }

    private static List<String> missing(LessonScreen screen, String id) throws IOException {
        Lesson lesson = SHIPPED.read(SHIPPED.find(id).orElseThrow());
        LessonMoment moment = LessonMoment.read(RUNS.resolve(id + ".moment.json"));
        try (Recording run = RecordingFile.open(RUNS.resolve(id + RecordingFile.SUFFIX))) {
            Snapshot end = run.at(run.size());
            RecordedAccess access = new RecordedAccess(moment, run.ledgerAt(Long.MAX_VALUE));
            return Fx.on(() -> {
                List<String> missing = new ArrayList<>();
                for (boolean asks : List.of(false, true)) {
                    Runnable show =
                            () -> {
                                screen.show(lesson, moment, end, access);
                                if (asks) {
                                    ask(screen.window().lesson());
                                }
                            };
                    List<String> inWindow = new ArrayList<>(shown(screen, false, show));
                    inWindow.removeAll(shown(screen, true, show));
                    inWindow.forEach(each -> missing.add(id + (asks ? " asks: " : ": ") + each));
                }
                return missing;
            });
        }
    }

    private static void ask(LessonModel model) {
        model.enterStep("The shop sends 50 orders.", List.of());
        model.ask(ASKED);
    }

    /// The cards of the clients, and whether records have their texts.
    private static List<String> shown(LessonScreen screen, boolean isLecture, Runnable show) {
        WindowParts window = screen.window();
        window.lesson().setLecture(isLecture);
        window.appearance().setLecture(isLecture);
        screen.resize(isLecture ? 1_920 : 1_440, isLecture ? 1_080 : 900);
        show.run();
        CannedWindow.settle(window);
        return screen.stage().drawing().elements().stream()
                .map(DrawnElement::id)
                .filter(each -> each.startsWith("client-") || each.startsWith("cell-"))
                .map(each -> each.startsWith("cell-") ? "records" : each)
                .distinct()
                .toList();
    }
}
