package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cli.pictures.KeptScreenshots;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.paint.Picture;
import dev.vitrine.picture.details.logs.StillRecords;
import dev.vitrine.picture.playback.PhaseList;
import dev.vitrine.picture.playback.Source;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.common.WindowPreferences.Look;
import dev.vitrine.ui.common.WindowPreferences.Motion;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.still.PictureText;
import dev.vitrine.ui.still.Screenshot;

import javafx.scene.control.Labeled;
import javafx.stage.Stage;

import org.jspecify.annotations.Nullable;

import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// A change in a stored run, as the window of free play shows it frame by frame. The test steps the
/// frame clock, so each computer gets the same frames.
///
/// @param picture [#PICTURES] of the frames at equal distances, in rows from the upper left
public record FilmStrip(List<Frame> frames, BufferedImage picture) {
    public static final int FRAMES_A_SECOND = 30;
    private static final int PICTURES = 8;
    private static final int COLUMNS = 2;
    private static final int WIDTH = 1_366;
    private static final int HEIGHT = 768;
    private static final double SCALE = 0.5;

    /// These frames come before the first one, so that records are already on their way.
    private static final int LEAD_IN_FRAMES = FRAMES_A_SECOND;

    /// @param atMs since the first frame
    /// @param drawing the shapes and elements of the stage
    /// @param sentence the text below the stage
    /// @param phases the names in the row of phases, up to the phase on the screen
    public record Frame(long atMs, Drawing drawing, String sentence, List<String> phases) {}

    /// Films from the first event of a kind.
    ///
    /// @param run a recording
    public static FilmStrip from(Path run, Predicate<Event> start, Duration length) {
        return from(run, start, length, _ -> {});
    }

    /// @param setUp changes the window before the first frame
    static FilmStrip from(
            Path run, Predicate<Event> start, Duration length, Consumer<VitrineWindow> setUp) {
        // Each reader of a recording is fast only while it goes forward.
        try (Recording recording = RecordingFile.open(run);
                Recording late = RecordingFile.open(run)) {
            List<Event> starts = new ArrayList<>();
            recording.events(
                    0,
                    recording.size(),
                    event -> Optional.of(event).filter(start).ifPresent(starts::add));
            assertThat(starts).as("the event at which the film starts, in %s", run).isNotEmpty();
            int count = (int) (length.toMillis() * FRAMES_A_SECOND / 1_000) + 1;
            return Fx.on(() ->
                    film(
                            new RecordedRun(recording),
                            new RecordedRun(late),
                            starts.getFirst().atMs(),
                            count,
                            setUp));
        }
    }

    private static long timeOf(int frame) {
        return frame * 1_000L / FRAMES_A_SECOND;
    }

    private static List<Integer> pictured(int count) {
        return IntStream.range(0, PICTURES)
                .mapToObj(i -> i * (count - 1) / (PICTURES - 1))
                .toList();
    }

    private static FilmStrip film(
            RecordedRun run,
            RecordedRun late,
            long startMs,
            int count,
            Consumer<VitrineWindow> setUp) {
        WindowPreferences preferences = WindowPreferences.none();
        preferences.size(WIDTH, HEIGHT);
        preferences.look(Look.LIGHT);
        preferences.motion(Motion.FULL);
        LessonLibrary lessons = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        List<Frame> frames = new ArrayList<>();
        List<BufferedImage> pictures = new ArrayList<>();
        Stage stage = new Stage();
        try (VitrineWindow window =
                new VitrineWindow(StartOptions.ofFreePlay(0), preferences, lessons)) {
            window.show(stage);
            RunView view = window.view;
            view.stop();
            AtomicReference<RecordedMoment> moment = new AtomicReference<>();
            view.playback()
                    .open(
                            new Source(
                                    late.recording(),
                                    Source.Reader.AT_ONCE,
                                    (consumer, read) -> moment.get().readsSince(consumer, read)));
            window.bar.hideAddress();

            view.layout()
                    .setContents(
                            StillRecords.of(() ->
                                    Objects.requireNonNullElse(
                                            view.playback().frame().moment().recorded(),
                                            moment.get())));
            setUp.accept(window);
            for (int frame = -LEAD_IN_FRAMES; frame < count; frame++) {
                long nowMs = startMs + timeOf(frame);
                long seen =
                        moment.get() == null
                                ? Long.MAX_VALUE
                                : moment.get().snapshot().counters().events();
                moment.set(run.at(nowMs));
                // The user has clicked before the film begins, and only watches then.
                run.recording()
                        .events(
                                frame > 0 ? Long.MAX_VALUE : seen,
                                moment.get().snapshot().counters().events(),
                                event -> {
                                    if (event instanceof Event.ActionBegan) {
                                        view.playback().act();
                                    }
                                });
                view.playback().take(moment.get().snapshot(), nowMs, 0);
                view.frame(timeOf(frame + LEAD_IN_FRAMES));
                ScaledRoot.settle(window.scene());
                if (frame >= 0) {
                    String sentence = ((Labeled) window.scene().lookup("#news-text")).getText();
                    frames.add(
                            new Frame(
                                    timeOf(frame),
                                    view.stage().drawing(),
                                    sentence,
                                    names(view.playback().frame().phases())));
                }
                if (pictured(count).contains(frame)) {
                    view.stage().repaint();
                    pictures.add(small(Picture.pixels(window.scene().snapshot(null))));
                }
            }
        } finally {
            stage.close();
            stage.setScene(null);
        }
        return new FilmStrip(
                frames,
                Golden.sheet(pictures.stream().gather(Gatherers.windowFixed(COLUMNS)).toList()));
    }

    private static List<String> names(@Nullable PhaseList row) {
        return row == null
                ? List.of()
                : row.episode().phases().stream()
                        .limit(row.isPlaying() ? row.current() + 1 : Long.MAX_VALUE)
                        .map(each -> Texts.say(PhaseText.label(each)))
                        .toList();
    }

    private static BufferedImage small(BufferedImage picture) {
        int width = (int) (picture.getWidth() * SCALE);
        int height = (int) (picture.getHeight() * SCALE);
        BufferedImage small = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = small.createGraphics();
        graphics.setRenderingHint(
                RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
        graphics.drawImage(picture, 0, 0, width, height, null);
        graphics.dispose();
        return small;
    }

    /// Compares the picture with the kept one, as [TestWindow#compareScreenshot] does. Its text has
    /// the time and the sentence of each frame in it.
    public void compareScreenshot(String name) {
        List<String> lines =
                pictured(frames.size()).stream()
                        .map(frames::get)
                        .map(each -> each.atMs() + " ms: " + each.sentence())
                        .toList();
        KeptScreenshots.compare(
                new Screenshot(
                        name, picture, new PictureText("a film strip", lines, List.of()), null));
    }
}
