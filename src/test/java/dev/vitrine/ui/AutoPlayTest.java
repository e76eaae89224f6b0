package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.common.WindowPreferences.Motion;
import dev.vitrine.ui.course.AutoPlay;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.run.Session;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// Lessons play by themselves. Nobody reads here, and idle time is skipped.
@Tag("slow")
final class AutoPlayTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final long LESSON_S_MAX = 300;
    private static final long MEGABYTE = 1 << 20;

    @TempDir private Path folder;
    private OpenWindow open;

    /// The ids of the lessons that have come to their end.
    private final List<String> finished = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        open.close();
    }

    static List<Path> lessons() {
        return Sweep.of(
                Sweep.lessons(SHIPPED), List.of(SHIPPED.find("first-record").orElseThrow()));
    }

    private void open(LessonLibrary library, Path first) {
        WindowPreferences preferences = WindowPreferences.none();
        preferences.motion(Motion.REDUCED);
        open =
                OpenWindow.with(
                        StartOptions.ofLesson(first, null, 1, "en").onPort(0),
                        preferences,
                        library);
        Fx.on(() -> {
            LessonModel model = open.window().lesson();
            open.window().autoPlay().setPace(0);
            model.phaseProperty()
                    .subscribe(phase -> {
                        if (phase == LessonModel.Phase.FINISHED) {
                            finished.add(model.lessonProperty().get().id());
                        }
                    });
            model.lessonProperty()
                    .subscribe(_ ->
                            Optional.ofNullable(open.window().session())
                                    .flatMap(Session::player)
                                    .ifPresent(it -> it.setHurrying(true)));
            return true;
        });
    }

    private void start(List<Path> lessons, boolean loops) {
        Fx.on(() -> {
            open.window().autoPlay().start(new AutoPlay.Programme(lessons, loops));
            return true;
        });
    }

    private boolean isOn() {
        return open.window().lesson().auto().isPlaying();
    }

    private String stateOfPuzzle() {
        LessonModel model = open.window().lesson();
        return "%s; its test: %s, %s, %s"
                .formatted(
                        model.puzzle().stateProperty().get(),
                        model.challenge().stateProperty().get(),
                        model.challenge().valuesProperty().get(),
                        model.challenge().sentence());
    }

    private void assertNothingIsStored() {
        assertThat(Fx.on(() -> open.window().progress().sheet().isEmpty())).isTrue();
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void aShippedLessonEndsWithoutInput(Path lesson) {
        open(SHIPPED, lesson);
        start(List.of(lesson), false);

        Await.until("the end", () -> !isOn(), LESSON_S_MAX);

        assertThat(finished).as(Fx.on(this::stateOfPuzzle)).containsExactly(Catalogue.idOf(lesson));
        assertThat(Fx.on(() -> List.copyOf(open.window().lesson().checks())))
                .noneMatch(each -> each.verdict() == LessonModel.Verdict.FAILS);
        assertNothingIsStored();
    }

    @Test
    void theSwitchStartsItAndAKeyPausesIt() throws IOException {
        LessonLibrary quick = QuickCourse.in(folder);
        open(quick, quick.find("lesson-1").orElseThrow());
        Fx.on(() -> {
            open.window().autoPlay().setPace(1_000);
            return true;
        });
        assertThat(Fx.on(this::isOn)).isFalse();

        open.click("#auto-play");
        Await.until("the switch", this::isOn);
        open.robot.type(KeyCode.SHIFT);
        Await.until("the pause", () -> !isOn());
        open.click("#auto-play");
        Await.until("the switch", this::isOn);
        open.click("#auto-play");
        Await.until("the pause", () -> !isOn());
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void tenLessonsInALoopHoldTheirMemory() throws IOException {
        LessonLibrary quick = QuickCourse.in(folder, "break-no-orders");
        List<Path> ten = new ArrayList<>(quick.files());
        // The second half of a quick puzzle cannot be passed.
        ten.removeIf(file -> Catalogue.idOf(file).startsWith("puzzle-"));
        while (ten.size() < 10) {
            ten.add(QuickCourse.copy("lesson", folder.resolve("more-" + ten.size() + ".json")));
        }
        open(quick, ten.getFirst());
        start(ten, true);
        List<Long> heapMb = new ArrayList<>();

        for (int round = 1; round <= 3; round++) {
            int lessons = round * ten.size();
            Await.until("round " + round, () -> finished.size() >= lessons, 2 * LESSON_S_MAX);
            ManagementFactory.getMemoryMXBean().gc();
            heapMb.add(
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MEGABYTE);
        }

        System.out.println("The heap after each round, in MB: " + heapMb);
        assertThat(finished.subList(20, 30)).isEqualTo(ten.stream().map(Catalogue::idOf).toList());
        assertThat(heapMb.getLast()).isLessThan(heapMb.getFirst() + 15);
        assertNothingIsStored();
    }
}
