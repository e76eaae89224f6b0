package dev.vitrine.export.film;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.picture.playback.Clip;
import dev.vitrine.picture.playback.Direction;
import dev.vitrine.picture.playback.EpisodePaces;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.shapes.NumberFormats;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherer;
import java.util.stream.Stream;

/// The time span of a run to film, and the format of the pictures.
///
/// @param fromMs the engine's time of the first picture
/// @param toMs no picture shows a later time
/// @param picturesPerSecond per second of the film; a divisor of 20
/// @param width of each picture, in pixels
public record FilmPlan(
        long fromMs, long toMs, int picturesPerSecond, FilmKind kind, int width, int height) {
    /// A span with more pictures is rejected. Those that slow motion adds do not count.
    public static final int PICTURES_MAX = 600;

    /// Width times height of a picture.
    public static final int PIXELS_MAX = 1_920 * 1_080;

    private static final long SECOND_MS = 1_000;

    /// The playback takes steps of this length, however few of its frames become pictures.
    private static final long STEP_MS = 50;

    public FilmPlan {
        if (fromMs > toMs
                || picturesPerSecond < 1
                || SECOND_MS / STEP_MS % picturesPerSecond != 0
                || (long) width * height > PIXELS_MAX) {
            throw new IllegalArgumentException(
                    "no film of %d to %d, %d a second, %d × %d pixels"
                            .formatted(fromMs, toMs, picturesPerSecond, width, height));
        }
    }

    /// The number of pictures without slow motion, even if it exceeds [#PICTURES_MAX].
    public long pictures() {
        return (toMs - fromMs) * picturesPerSecond / SECOND_MS + 1;
    }

    /// Computes the frames of the pictures, one after the other. Slow motion makes them more than
    /// [#pictures].
    public Stream<Frame> frames(Recording run) {
        Gatherer<Frame, ?, Frame> eachPicture =
                Gatherer.<Frame, List<Frame>, Frame>ofSequential(
                        ArrayList::new,
                        (leftOut, frame, pictures) -> {
                            leftOut.clear();
                            return frame.frameMs() % stayMs() == 0
                                    ? pictures.push(frame)
                                    : leftOut.add(frame);
                        },
                        // The film ends with the result.
                        (leftOut, pictures) -> leftOut.forEach(pictures::push));
        return Clip.of(run, fromMs, toMs, 1)
                .frames(Direction.ofRun(run), new EpisodePaces(), STEP_MS)
                .gather(eachPicture);
    }

    /// How long a film shows each picture.
    public int stayMs() {
        return (int) (SECOND_MS / picturesPerSecond);
    }

    /// Why the film is rejected, for the user; empty when it is not.
    public Optional<String> rejection() {
        return pictures() <= PICTURES_MAX
                ? Optional.empty()
                : Optional.of(
                        say(
                                "This would make %s pictures, and the limit is %s. Choose a shorter"
                                        + " time span, or fewer pictures per second.",
                                NumberFormats.grouped(pictures()), PICTURES_MAX));
    }
}
