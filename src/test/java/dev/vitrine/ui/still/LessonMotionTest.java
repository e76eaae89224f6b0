package dev.vitrine.ui.still;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson.Source;
import dev.vitrine.export.web.PageFormat;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.picture.DrawingFile;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.run.player.Audience;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Replays the stored lessons frame by frame, and looks for [MotionFaults]. The frames of each
/// fault stay in `target/motion`. `-Dlessons=epochs,racks` selects lessons.
@Tag("slow")
final class LessonMotionTest {
    private static final Path SCENARIOS = Path.of("scenarios");
    private static final Path FOLDER = Path.of("target", "motion");

    private final LessonLibrary library = new LessonLibrary(SCENARIOS, LessonLibrary.ENGLISH);

    @TestFactory
    Stream<DynamicTest> motionIsCalm() {
        return Stream.concat(library.files().stream(), Stream.of(SCENARIOS.resolve("welcome.json")))
                .map(library::read)
                .filter(lesson -> Sweep.has(lesson.id()))
                .map(lesson -> DynamicTest.dynamicTest(lesson.id(), () -> check(lesson)));
    }

    private void check(Lesson lesson) throws InterruptedException, IOException {
        Map<String, List<Drawing>> faults = faults(lesson);
        for (Map.Entry<String, List<Drawing>> each : faults.entrySet()) {
            String name = (lesson.id() + " " + each.getKey()).replaceAll("[^\\w.]+", "-");
            for (int i = 0; i < each.getValue().size(); i++) {
                DrawingFile.save(each.getValue().get(i), FOLDER.resolve(name).resolve(i + ".png"));
            }
        }
        assertThat(faults.keySet()).as(lesson.id()).isEmpty();
    }

    private Map<String, List<Drawing>> faults(Lesson lesson) throws InterruptedException {
        HeadlessDrawing.start();
        Map<String, List<Drawing>> faults = new LinkedHashMap<>();
        MotionFaults measure = new MotionFaults();
        try (PlayedLesson played = Source.shipped(lesson.id()).open(library)) {
            LessonFilming filming =
                    new LessonFilming(new Audience() {}, played, library) {
                        private String step = "";

                        @Override
                        public void onStep(String number, Step begun) {
                            step = number;
                            super.onStep(number, begun);
                        }

                        @Override
                        void addFrame(PageFormat format, Drawing frame, Frame shown) {
                            if (format == PageFormat.WIDE) {
                                measure.of(frame)
                                        .forEach(it ->
                                                faults.putIfAbsent(
                                                        step + " " + it, measure.recent()));
                            }
                        }
                    };

            assertThat(played.play(filming).broken()).isEmpty();
        }
        return faults;
    }
}
