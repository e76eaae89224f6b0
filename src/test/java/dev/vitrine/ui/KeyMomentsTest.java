package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.recording.Recording;
import dev.vitrine.recording.RecordingFile;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.view.View;
import dev.vitrine.ui.view.groups.GroupsView;
import dev.vitrine.ui.view.ledger.LedgerView;
import dev.vitrine.ui.view.logs.LogsView;
import dev.vitrine.ui.view.timeline.TimelineView;
import dev.vitrine.workload.LedgerPage;

import javafx.scene.image.Image;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Checks the picture of the lesson view at the key moment of each lesson, and of the first screen.
///
/// Two runs never look the same, because leaders, times and requests on their way differ. So one
/// recording of each lesson up to that moment is stored, and the test draws it. After a change to a
/// lesson, `mvn test -Dtest=KeyMomentsTest -Dmoments=write -Dgoldens=write -Dlessons=epochs`
/// records it again.
@Tag("slow")
final class KeyMomentsTest {
    private static final Path RUNS = Path.of("src/test/resources/lessons");
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final String WELCOME = "welcome";
    private static final int WIDTH = 1_366;
    private static final int HEIGHT = 768;

    static List<String> lessons() {
        String wanted = System.getProperty("lessons", "");
        return wanted.isEmpty() ? all() : List.of(wanted.split(","));
    }

    /// The ids of the lessons that have a picture.
    static List<String> all() {
        List<String> all = new ArrayList<>(List.of(WELCOME));
        for (Path file : SHIPPED.files()) {
            Lesson lesson = SHIPPED.read(file);
            if (!lesson.isChallenge()) {
                all.add(lesson.id());
            }
        }
        return all;
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void looksAsItDid(String id) throws IOException {
        if ("write".equals(System.getProperty("moments"))) {
            LessonRecorder.record(lesson(id), run(id), texts(id));
        }
        assertThat(run(id)).as("-Dmoments=write records it").exists();
        Golden.check("moment-" + id, picture(id));
    }

    private static Lesson lesson(String id) {
        Path file = (id.equals(WELCOME) ? SHIPPED.welcome() : SHIPPED.find(id)).orElseThrow();
        return SHIPPED.open(file);
    }

    private static Path run(String id) {
        return RUNS.resolve(id + RecordingFile.SUFFIX);
    }

    private static Path texts(String id) {
        return RUNS.resolve(id + ".moment.json");
    }

    /// Draws the key moment of a lesson from its stored run.
    static Image picture(String id) throws IOException {
        Lesson lesson = lesson(id);
        LessonMoment moment = LessonMoment.read(texts(id));
        try (Recording recording = RecordingFile.open(run(id))) {
            Snapshot snapshot = recording.at(recording.size());
            LedgerPage ledger = recording.ledgerAt(Long.MAX_VALUE);
            Consumer<LessonLayout> right =
                    lesson.sideBySide() == null
                            ? _ -> {}
                            : new StoredRightSide(lesson, RUNS).read(recording);
            return Fx.on(
                    () -> picture(lesson, moment, snapshot, ledger, recording.firstMs(), right));
        }
    }

    private static Image picture(
            Lesson lesson,
            LessonMoment moment,
            Snapshot snapshot,
            LedgerPage ledger,
            long firstMs,
            Consumer<LessonLayout> right) {
        LessonScreen screen = new LessonScreen(WIDTH, HEIGHT);
        RecordedAccess access = new RecordedAccess(moment, ledger);
        right.accept(screen.window().layout());
        screen.show(lesson, moment, snapshot, access);
        View picture = picture(moment.aim(), access, firstMs);
        if (picture != null) {
            screen.showPicture(picture, snapshot);
        }
        Image image = screen.window().scene().snapshot(null);
        screen.window().close();
        return image;
    }

    /// The view that a step shows beside the stage, for the recorded run; null for none, and for
    /// those that need only the snapshot.
    private static @Nullable View picture(
            ViewDirective.Resolved aim, RecordedAccess access, long firstMs) {
        return switch (aim.tab()) {
            case "microscope" -> new LogsView(access, ZoneOffset.UTC);
            case "ledger" -> new LedgerView(access, marks -> {});
            case "groups" -> comparesGroups(aim) ? null : new GroupsView(() -> firstMs);
            case "timeline" ->
                    new TimelineView((kind, name, content) -> {}, ms -> {}, () -> firstMs);
            default -> null;
        };
    }

    private static boolean comparesGroups(ViewDirective.Resolved aim) {
        return aim.highlighted().stream().filter(Subject.OfGroup.class::isInstance).count() > 1;
    }
}
