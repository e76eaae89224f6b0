package dev.vitrine.ui.still;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.export.slide.LiveLesson;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.run.player.Audience;

import java.nio.file.Path;

/// Makes the file of a real run, with its records and its ledger.
public final class RecordedLesson {
    private RecordedLesson() {}

    public static void save(Path lessonFile, Path to) throws InterruptedException {
        Lesson lesson =
                new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH).read(lessonFile);
        try (LiveLesson run = LiveLesson.record(lesson)) {
            assertThat(run.play(new Audience() {}).broken()).isEmpty();
            RecordingFile.save(run.recording(), lesson.title(), to);
        }
    }
}
