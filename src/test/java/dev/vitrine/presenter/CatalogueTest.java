package dev.vitrine.presenter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.presenter.Catalogue.Progress;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

final class CatalogueTest {
    private static final Path FIRST = Path.of("first");
    private static final Progress BEGUN = new Progress(1, 2, false);
    private static final Progress DONE = new Progress(2, 2, true);

    private final Catalogue course =
            new Catalogue(
                            List.of(
                                    new Catalogue.Part(
                                            "All",
                                            "",
                                            Stream.of("first", "puzzle", "second", "third")
                                                    .map(CatalogueTest::entry)
                                                    .toList())))
                    .with(FIRST, DONE);

    private static Entry entry(String id) {
        return new Entry(
                Path.of(id),
                id,
                "",
                "",
                "",
                4,
                List.of(),
                List.of(),
                List.of(),
                Progress.NONE,
                "",
                false,
                id.equals("puzzle"));
    }

    @Test
    void puzzleComesInItsTurnAlsoAfterALookAtALaterLesson() {
        assertThat(course.after(FIRST)).map(Entry::id).hasValue("puzzle");
        assertThat(course.with(Path.of("third"), BEGUN).next()).map(Entry::id).hasValue("puzzle");
    }

    @Test
    void courseDoesNotLeadBackToASkippedPuzzle() {
        assertThat(course.after(Path.of("puzzle"))).map(Entry::id).hasValue("second");
        assertThat(course.with(Path.of("second"), BEGUN).next()).map(Entry::id).hasValue("second");
        assertThat(
                        course.with(Path.of("second"), DONE)
                                .with(Path.of("third"), DONE)
                                .after(Path.of("third")))
                .isEmpty();
    }

    @Test
    void lecturePassesOverPuzzles() {
        assertThat(course.afterInLecture(FIRST)).map(Entry::id).hasValue("second");
    }
}
