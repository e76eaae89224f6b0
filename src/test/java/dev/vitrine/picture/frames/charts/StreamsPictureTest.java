package dev.vitrine.picture.frames.charts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.gallery.Exhibit;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.scene.StreamsProgram;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The picture of a Kafka Streams program, in a recording of the lesson `streams-count`.
class StreamsPictureTest {
    private static final double WIDTH = 1_080;
    private static final double HEIGHT = 470;
    private static final Set<Term> ALL = EnumSet.allOf(Term.class);

    private static Snapshot crashed;
    private static Snapshot restored;

    @BeforeAll
    static void readRecording() throws IOException {
        try (Recording run =
                RecordingFile.open(Path.of("src/test/resources/lessons/streams-count.vitrine"))) {
            restored = run.at(run.size());
            List<Event> events = new ArrayList<>();
            run.events(0, run.size(), events::add);
            crashed = run.at(events.stream().takeWhile(each -> !isCrash(each)).count() + 1);
        }
    }

    private static boolean isCrash(Event event) {
        return event instanceof Event.ClientStopped stopped && stopped.client().equals("counter");
    }

    private static StageOptions options(Sign sign, Set<Term> terms, Action... turn) {
        Reference reference =
                new Reference("", "it", "", false, sign.word(), sign, List.of(), null);
        return new StageOptions(true, terms, List.of(turn), List.of(reference), null);
    }

    private static List<String> texts(Snapshot now, Set<Term> terms) {
        return draw(now, terms).labels().stream().map(Shape.Label::text).toList();
    }

    private static Drawing draw(Snapshot now, Set<Term> terms) {
        StageLayout stage = Fx.on(Stages::detailed);
        stage.setNeeds(
                StepNeeds.ofStep(
                        new LessonLibrary(Path.of("scenarios"), "en")
                                .read(Path.of("scenarios", "streams-count.json")),
                        "1.6"));
        stage.setOptions(options(Sign.REPARTITION_TOPIC, terms));
        Exhibit exhibit = new Exhibit(() -> stage, "", "", now, now.atMs(), null, WIDTH, HEIGHT);
        return Stages.draw(stage, exhibit, WIDTH, HEIGHT, null);
    }

    @Test
    void eachOfSixPartitionsHasItsOwnColour() {
        List<Colour> hues = IntStream.range(0, Colour.HUES).mapToObj(Colour::hueText).toList();

        List<Colour> cells =
                draw(restored, ALL).shapes().stream()
                        .flatMap(shape ->
                                shape instanceof Shape.Plate plate && plate.box().height() > 40
                                        ? Stream.ofNullable(plate.fill())
                                        : Stream.empty())
                        .map(Paint::colour)
                        .filter(hues::contains)
                        .distinct()
                        .toList();

        assertThat(cells).isEqualTo(hues);
    }

    @Test
    void replacesTheBrokersOnlyWhileAStepRefersToIt() {
        assertThat(StreamsProgram.wanted(options(Sign.CHANGELOG, ALL), restored))
                .contains(new StreamsProgram("counter", "counter", "orders", true));
        assertThat(StreamsProgram.wanted(options(Sign.TABLE, ALL), restored)).isEmpty();
    }

    @Test
    void brokersStayWhenTheStudentMustPressAControlOfAnotherClient() {
        StageOptions own = options(Sign.CHANGELOG, ALL, new Action.CrashClient("counter"));
        StageOptions other = options(Sign.CHANGELOG, ALL, new Action.CrashClient("shop"));

        assertThat(StreamsProgram.wanted(own, restored)).isPresent();
        assertThat(StreamsProgram.wanted(other, restored)).isEmpty();
    }

    @Test
    void afterACrashTheCountsAreGoneAndTheChangelogStays() {
        assertThat(texts(crashed, ALL))
                .contains("crashed", "empty: the counts are gone", "a backup of each new count")
                .doesNotContain("Pizza: 4", "reads", "saves");
    }

    @Test
    void afterARestartEachCountSaysWhatCameFromTheChangelog() {
        assertThat(texts(restored, ALL))
                .containsSubsequence(
                        "Pizza: 5",
                        "4 from the changelog + 1 new",
                        "Taco: 2",
                        "2 from the changelog",
                        "read back at the start")
                .doesNotContain("crashed");
    }

    @Test
    void storeAndChangelogAppearOnlyWhenTheyAreExplained() {
        assertThat(texts(restored, EnumSet.of(Term.REPARTITION_TOPIC)))
                .contains("repartition topic")
                .doesNotContain("Pizza: 5", "changelog");
    }
}
