package dev.vitrine.ui.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.StudentWork;
import dev.vitrine.ui.common.WindowPreferences;

import javafx.scene.layout.Pane;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Settings that the version d68d7dee wrote after a won puzzle.
final class UnearnedProgressTest {
    private static final LessonLibrary LIBRARY =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final String WON = "lesson.break-two-leaders=0/0 done\n";
    private static final Catalogue COURSE =
            new CatalogueReader(LIBRARY, Assertions::fail).read(List.of());

    @TempDir Path home;

    private WindowPreferences open() {
        WindowPreferences preferences = WindowPreferences.in(home.resolve("window.properties"));
        try (Commands commands = new Commands(Runnable::run, Assertions::fail)) {
            Fx.on(() -> {
                new LessonList(
                                LIBRARY,
                                preferences,
                                new LessonModel(),
                                commands,
                                new Notifications(new Pane()))
                        .show(COURSE);
                return true;
            });
        }
        preferences.save();
        return preferences;
    }

    private StudentWork corrected(String settings) throws IOException {
        Files.writeString(home.resolve("window.properties"), settings.replace(";", "\n") + "\n");
        open();
        return WindowPreferences.in(home.resolve("window.properties")).work();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lesson.why-kafka=0/0 done",
                "lesson.why-kafka=1/3 done;step.lesson.why-kafka=3/6",
                "lesson.why-kafka=1/1 done;step.lesson.why-kafka=1/6"
            })
    void aLessonThatWasOnlyBegunIsNotDone(String stored) throws IOException {
        StudentWork work = corrected(WON + stored);

        assertThat(work.progress("why-kafka").done()).isFalse();
        assertThat(work.progress("why-kafka").step() > 0).isEqualTo(stored.contains("step"));
        assertThat(work.progress("break-two-leaders").done()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                WON + "lesson.why-kafka=3/3 done",
                WON
                        + "lesson.why-kafka=3/3"
                        + " done;step.lesson.why-kafka=1/6;answer.why-kafka.1.3=right\\tWhy?\\tSo.",
                "lesson.why-kafka=1/3 done;step.lesson.why-kafka=3/6"
            })
    void aLessonThatMayHaveBeenFinishedStaysDone(String stored) throws IOException {
        assertThat(corrected(stored).progress("why-kafka").done()).isTrue();
    }

    @Test
    void laterProgressIsNotJudged() throws IOException {
        corrected(WON);
        WindowPreferences later = open();
        later.work().progress("why-kafka", new Catalogue.Progress(3, 3, true));
        later.work().step("why-kafka", 1, 6);
        later.save();

        assertThat(open().work().progress("why-kafka").done()).isTrue();
    }
}
