package dev.vitrine.ui.still;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson.Source;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.ui.StepsOnStage;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The pictures of every shipped lesson on a small laptop, from its stored run.
/// `-Dlessons=epochs,racks` selects lessons.
@Tag("slow")
final class LaptopPicturesTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    private final List<Integer> labels = new ArrayList<>();

    @TestFactory
    Stream<DynamicTest> stageShowsWhatEachStepSpeaksOf() {
        HeadlessDrawing.start();
        String named = System.getProperty("lessons", "");
        if (!named.isEmpty()) {
            return Stream.of(named.split(",")).map(this::testOf);
        }
        return Stream.concat(
                Stream.concat(SHIPPED.ids().stream(), Stream.of("template", "welcome"))
                        .map(this::testOf),
                Stream.of(
                        DynamicTest.dynamicTest(
                                "half of the steps have at most twenty labels",
                                () ->
                                        assertThat(
                                                        labels.stream()
                                                                .sorted()
                                                                .toList()
                                                                .get(labels.size() / 2))
                                                .isLessThanOrEqualTo(20))));
    }

    private DynamicTest testOf(String id) {
        return DynamicTest.dynamicTest(id, () -> check(id));
    }

    private void check(String id) throws InterruptedException {
        try (PlayedLesson played = Source.shipped(id).open(SHIPPED).withControls()) {
            StepsOnStage steps = new StepsOnStage(played);
            PictureFaults pictures = new PictureFaults();
            var _ =
                    played.lesson().hasReferences()
                            ? ReferenceCheck.playOnLaptop(played, steps, SHIPPED, pictures)
                            : played.play(steps);
            labels.addAll(pictures.labels());
            assertThat(Stream.concat(steps.faults().stream(), pictures.all().stream()))
                    .as(id)
                    .isEmpty();
        }
    }
}
