package dev.vitrine.ui.still;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.run.player.Audience;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// In the grid of a lesson, no mark displaces another one or stands where it says something false.
@Tag("slow")
final class GridMarksTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    /// By lesson and step.
    private static final Map<String, Drawing> STAGES = new HashMap<>();

    @BeforeAll
    static void draw() throws InterruptedException {
        HeadlessDrawing.start();
        for (String id : List.of("three-by-three", "more-partitions", "lag-grows")) {
            try (PlayedLesson played = StoredLesson.Source.shipped(id).open(SHIPPED);
                    StillLesson stages = new Stages(played)) {
                var _ = played.play(stages);
            }
        }
    }

    private static final class Stages extends StillLesson {
        private final String id;

        Stages(PlayedLesson played) {
            super(
                    new Audience() {},
                    played,
                    SHIPPED,
                    new LessonScreenshots.Format(1_366, 768, Theme.LIGHT));
            id = played.lesson().id();
        }

        @Override
        void lookAt(String name, StillWindow window) {
            STAGES.put(id + " " + name, HeadlessDrawing.of(() -> window.stage().drawing()));
        }
    }

    @ParameterizedTest
    @CsvSource({"1.2, 1, 3", "1.3, 0, 1", "1.4, 1, 3", "1.5, 0, 1"})
    void aProducersWireGoesBehindWordsToTheLastRecord(String step, int partition, int leader) {
        Drawing stage = STAGES.get("three-by-three " + step);
        Subject log = new Subject.OfReplica("orders", partition, leader);
        Box last =
                signs(stage, Sign.RECORDS, log)
                        .filter(each -> each.role() == Role.RECORD)
                        .toList()
                        .getLast()
                        .bounds();
        List<Shape.Path> parts =
                IntStream.range(0, stage.shapes().size())
                        .filter(i ->
                                stage.keys()
                                        .get(i)
                                        .id()
                                        .matches("writes-orders-" + partition + " .* end"))
                        .mapToObj(i -> (Shape.Path) stage.shapes().get(i))
                        .toList();

        assertThat(parts.getFirst().ys().getFirst())
                .isLessThan(last.y() - DrawingBuilder.PILL_HEIGHT);
        assertThat(parts.getLast().ys().getLast()).isEqualTo(last.y());
        assertThat(parts)
                .flatMap(Shape.Path::xs)
                .as("a route around the words would look like a frame")
                .allMatch(x -> last.x() < x && x < last.right());
    }

    @ParameterizedTest
    @CsvSource({"three-by-three 1.5, 2, 4", "more-partitions 2.3, 0, 0"})
    void namedRecordsKeepTheirTicks(String step, int partition, long offset) {
        assertThat(
                        signs(
                                        STAGES.get(step),
                                        Sign.READ,
                                        new Subject.OfPartition("orders", partition))
                                .map(each -> ((SignMeaning) each.value()).offsets().from()))
                .contains(offset);
    }

    @Test
    void aCardDoesNotContradictTheFlags() {
        assertThat(textsOf(STAGES.get("more-partitions 1.1")))
                .contains("committed 0", "began at the end")
                .doesNotContain("nothing was committed");
    }

    @Test
    void aPinLiesInALowCardThatHasRoom() {
        Drawing stage = STAGES.get("lag-grows 2.1");
        assertThat(stage.element("pin-0").bounds()).matches(card(stage, "cook5")::contains);
    }

    @Test
    void aPinThatIsWiderThanItsCardStandsApartFromIt() {
        Drawing stage = STAGES.get("lag-grows 2.1");
        assertThat(stage.element("pin-1").bounds())
                .matches(pin -> !pin.inset(-4).overlaps(card(stage, "app")));
    }

    @Test
    void aConsumerThatNoTextNamesSaysWhatItReads() {
        Drawing stage = STAGES.get("more-partitions 1.3");
        Box card = card(stage, "accounting");
        assertThat(stage.labels())
                .filteredOn(label -> card.contains(label.box()))
                .extracting(Shape.Label::text)
                .contains("has read 4 of 4", "got: Ann, Hal, Ben, Jo", "orders-0", "orders-1");
    }

    @Test
    void wordsAboutSeveralRowsDoNotStandBelowTheBarOfOne() {
        Drawing stage = STAGES.get("lag-grows 1.2");
        double bar = stage.element("bar-orders-0-kitchen").bounds().centreY();
        assertThat(words(stage, new Subject.OfClient("cook1")))
                .isNotEmpty()
                .allMatch(note -> note.bounds().bottom() < bar);
    }

    private static Stream<DrawnElement> signs(Drawing stage, Sign sign, Subject about) {
        return stage.elements().stream()
                .filter(each ->
                        each.value() instanceof SignMeaning meaning
                                && meaning.sign() == sign
                                && meaning.isAbout(about));
    }

    private static Stream<DrawnElement> words(Drawing stage, Subject about) {
        return stage.elements().stream()
                .filter(each ->
                        each.value() instanceof SignMeaning meaning
                                && meaning.isWords()
                                && meaning.isAbout(about));
    }

    private static Box card(Drawing stage, String client) {
        return stage.elements().stream()
                .filter(each ->
                        each.role() == Role.CLIENT
                                && new Subject.OfClient(client).equals(each.subject()))
                .findFirst()
                .orElseThrow()
                .bounds();
    }

    private static String textsOf(Drawing stage) {
        return stage.labels().stream().map(Shape.Label::text).collect(Collectors.joining(" "));
    }
}
