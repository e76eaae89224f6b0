package dev.vitrine.ui.film;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.NumberFormats;

import java.util.Optional;

/// The time span of a run to film, and the format of the pictures.
///
/// @param fromMs the engine's time of the first picture
/// @param toMs no picture shows a later time
/// @param picturesPerSecond per second of the engine's time; the film plays at the same rate
/// @param width of each picture, in pixels
public record FilmPlan(
        long fromMs, long toMs, int picturesPerSecond, FilmKind kind, int width, int height) {
    /// A film with more pictures is rejected.
    public static final int PICTURES_MAX = 600;

    /// Width times height of a picture.
    public static final int PIXELS_MAX = 1_920 * 1_080;

    private static final long SECOND_MS = 1_000;

    public FilmPlan {
        if (fromMs > toMs || picturesPerSecond < 1 || (long) width * height > PIXELS_MAX) {
            throw new IllegalArgumentException(
                    "no film of %d to %d, %d a second, %d × %d pixels"
                            .formatted(fromMs, toMs, picturesPerSecond, width, height));
        }
    }

    /// The number of pictures, even if it exceeds [#PICTURES_MAX].
    public long pictures() {
        return (toMs - fromMs) * picturesPerSecond / SECOND_MS + 1;
    }

    /// Returns the engine's time of a picture. Pictures are numbered from 0.
    public long atMs(int picture) {
        return fromMs + picture * SECOND_MS / picturesPerSecond;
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
