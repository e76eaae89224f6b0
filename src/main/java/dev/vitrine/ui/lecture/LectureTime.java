package dev.vitrine.ui.lecture;

import dev.vitrine.presenter.LessonModel;

import org.jspecify.annotations.Nullable;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;

/// The time since a speaker began with a lesson, and the time of day.
record LectureTime(Clock clock, Instant began, String lesson) {
    private static final DateTimeFormatter TIME_OF_DAY = DateTimeFormatter.ofPattern("HH:mm");

    /// Keeps the previous timer if the speaker returns to the middle of the same lesson. Otherwise
    /// starts a new timer.
    ///
    /// @param last the timer of the previous lecture; null for none
    static LectureTime of(LessonModel model, Clock clock, @Nullable LectureTime last) {
        String lesson = model.titleProperty().get();
        return last != null && last.lesson.equals(lesson) && !model.isAtStart()
                ? last
                : new LectureTime(clock, clock.instant(), lesson);
    }

    /// `12:41`, or `1:02:41` after an hour.
    String sinceStart() {
        Duration since = Duration.between(began, clock.instant());
        return since.toHours() > 0
                ? "%d:%02d:%02d"
                        .formatted(since.toHours(), since.toMinutesPart(), since.toSecondsPart())
                : "%d:%02d".formatted(since.toMinutes(), since.toSecondsPart());
    }

    String timeOfDay() {
        return TIME_OF_DAY.format(LocalTime.now(clock));
    }
}
