package dev.vitrine.picture.playback;

import dev.vitrine.model.fault.Fault;

import java.util.List;
import java.util.Objects;

/// Where a playback stands in a film, and whether it plays from there.
final class FilmPosition {
    final Film film;
    private double atMs;
    private boolean isPlaying;

    /// @param share 0 for the film's beginning, 1 for its end
    FilmPosition(Film film, double share, boolean plays) {
        this.film = film;
        atMs = share * film.lengthMs();
        isPlaying = plays;
    }

    double share() {
        return film.lengthMs() == 0 ? 1 : atMs / film.lengthMs();
    }

    boolean isPlaying() {
        return isPlaying && share() < 1;
    }

    void setPlaying(boolean plays) {
        isPlaying = plays;
    }

    void advance(double passedMs) {
        atMs = isPlaying ? Math.min((double) film.lengthMs(), atMs + passedMs) : atMs;
    }

    void playFrom(long episode, int index) {
        film.beginOf(episode, index)
                .ifPresent(ms -> {
                    atMs = ms;
                    isPlaying = true;
                });
    }

    void next() {
        atMs = Objects.requireNonNullElse(film.cuts().higher((long) atMs), film.lengthMs());
    }

    void previous() {
        long begunMs = Objects.requireNonNullElse(film.cuts().floor((long) atMs), 0L);
        atMs = Objects.requireNonNullElse(film.cuts().lower(begunMs), 0L);
    }

    void skip() {
        while (film.at((long) atMs).phase() != null && share() < 1) {
            next();
        }
    }

    /// The lasting faults, which only the marks of the film's span have.
    List<Fault> faults() {
        return (atMs == 0 ? film.span().from() : film.span().to()).faults();
    }

    Frame frame(long screenMs) {
        Frame frame = film.at((long) atMs).at((long) atMs, screenMs);
        PhaseList row = frame.phases();
        return row == null || !row.isPlaying() || isPlaying
                ? frame
                : frame.with(row.paused(), frame.sentence());
    }
}
