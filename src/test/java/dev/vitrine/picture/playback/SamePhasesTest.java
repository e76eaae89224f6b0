package dev.vitrine.picture.playback;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.export.film.Caption;
import dev.vitrine.export.film.DatedStage;
import dev.vitrine.export.film.FilmKind;
import dev.vitrine.export.film.FilmPlan;
import dev.vitrine.export.film.RunPart;
import dev.vitrine.export.web.Browser;
import dev.vitrine.export.web.RunPage;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/// The window, the page and the GIF of a run have the same phases and sentences.
final class SamePhasesTest {
    private static final Path RUNS = Path.of("src", "test", "resources");

    /// How much of the run is shown before an episode, and after it.
    private static final long AROUND_MS = 300;

    private record Said(int index, String phase, String text, String more) {
        /// Null outside the episode.
        static @Nullable Said of(Caption caption, Episode episode) {
            return caption.episode() != episode.id()
                    ? null
                    : new Said(
                            caption.current(),
                            caption.phases().get(caption.current()),
                            caption.text(),
                            caption.more());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "released/de1588d1/run, FAILOVER",
        "released/de1588d1/run, RETURN",
        "truth/film-eager, REBALANCE",
        "truth/film-cooperative, REBALANCE",
        "truth/film-consumer, REBALANCE"
    })
    void anEpisodeIsToldAlike(String name, Episode.Kind kind) throws IOException {
        Path file = RUNS.resolve(name + RecordingFile.SUFFIX);
        try (Recording run = RecordingFile.open(file)) {
            Episode episode =
                    run.at(run.size()).diagnostics().episodes().stream()
                            .filter(each -> each.kind() == kind)
                            .toList()
                            .getLast();
            long fromMs = episode.beganAtMs() - AROUND_MS;
            long toMs = episode.phases().getLast().last().atMs() + AROUND_MS;

            List<Said> inWindow = inWindow(file, fromMs - run.firstMs(), episode);

            assertThat(inWindow).hasSameSizeAs(episode.phases()).hasSizeGreaterThan(2);
            assertThat(onPage(run, new RunPart(fromMs, toMs, true), episode)).isEqualTo(inWindow);
            assertThat(inGif(run, new FilmPlan(fromMs, toMs, 5, FilmKind.GIF, 1_280, 720), episode))
                    .isEqualTo(inWindow);
        }
    }

    @Test
    void theFirstRebalanceOfANewClusterIsNotPlayed() {
        try (Recording run = RecordingFile.open(RUNS.resolve("played/welcome.vitrine"))) {
            List<Frame> frames =
                    Clip.of(run, run.firstMs(), run.lastMs(), 1)
                            .frames(Direction.ofRun(run), new EpisodePaces(), 200)
                            .toList();

            assertThat(run.at(run.size()).diagnostics().episodes())
                    .extracting(Episode::kind)
                    .contains(Episode.Kind.REBALANCE);
            assertThat(
                            Viewer.sequence(
                                    frames,
                                    each ->
                                            each.phase() == null
                                                    ? null
                                                    : each.phase().episode().kind()))
                    .containsExactly(Episode.Kind.FAILOVER);
        }
    }

    private static List<Said> inWindow(Path file, long startMs, Episode episode) {
        try (Viewer viewer = new Viewer(file, startMs)) {
            viewer.until(frame -> Caption.of(frame).episode() == episode.id());
            viewer.until(frame -> Caption.of(frame).episode() != episode.id());
            return Viewer.sequence(viewer.frames, frame -> Said.of(Caption.of(frame), episode));
        }
    }

    private static List<Said> onPage(Recording run, RunPart part, Episode episode)
            throws IOException {
        HeadlessDrawing.start();
        String page = RunPage.of(run, "A run", part, ZoneOffset.UTC, _ -> true).orElseThrow();
        List<JsonNode> captions = Browser.data(page, "captions");
        ObjectMapper json = new ObjectMapper();
        return Browser.data(page, "run").stream()
                .map(shot -> captions.get(shot.get("caption").asInt()))
                .map(caption -> Said.of(json.convertValue(caption, Caption.class), episode))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /// Also checks that the first picture of each phase has these texts.
    private static List<Said> inGif(Recording run, FilmPlan plan, Episode episode) {
        List<Said> all = new ArrayList<>();
        plan.frames(run)
                .forEach(frame -> {
                    Said said = Said.of(Caption.of(frame), episode);
                    if (said != null && !all.contains(said)) {
                        all.add(said);
                        assertThat(Fx.on(() -> drawnText(frame, plan)))
                                .contains(said.phase(), said.text(), said.more());
                    }
                });
        return all;
    }

    private static String drawnText(Frame frame, FilmPlan plan) {
        DatedStage stage = new DatedStage(plan.fromMs(), null);
        stage.show(frame);
        DrawingInput input =
                new DrawingInput(
                        frame.snapshot(),
                        frame.nowMs(),
                        plan.width(),
                        plan.height(),
                        0,
                        null,
                        Theme.LIGHT.palette());
        return stage.draw(input, new FontMeasure()).labels().stream()
                .map(Shape.Label::text)
                .collect(Collectors.joining(" "));
    }
}
