package dev.vitrine.ui.effect;

import dev.vitrine.lesson.ShownNames;
import dev.vitrine.picture.playback.Direction;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.Sessions;
import dev.vitrine.ui.model.StartingPoint;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.run.Session;

import java.util.Optional;
import java.util.function.Supplier;

/// Says what the visible part of the window wants from the playback. On the JavaFX thread.
public record WindowDirector(
        RunView view, CurrentSession current, Sessions sessions, LessonLayout lesson)
        implements Supplier<Direction> {
    @Override
    public Direction get() {
        Session session = current.session();
        boolean isReplaying = session != null && session.isReplaying();
        if (lesson.isShown()) {
            return lesson.director().ofLessonView(!isReplaying, lesson.slowdown());
        } else if (!view.isShown()) {
            return Direction.NONE;
        }
        Optional<StartingPoint> start = sessions.untouchedStart();
        return new Direction(
                Direction.Screen.FREE_PLAY,
                !isReplaying,
                null,
                lesson.director().pace(),
                ShownNames.NONE,
                view.showsTopics() ? 0 : 1,
                new Direction.Start(
                        session == null ? Long.MIN_VALUE : session.filledAtMs(),
                        start.map(StartingPoint::about).orElse(""),
                        start.map(StartingPoint::hint).orElse(""),
                        start.equals(Optional.of(StartingPoint.EMPTY))));
    }
}
