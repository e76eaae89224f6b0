package dev.vitrine.ui;

import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.picture.motion.episode.EpisodePlayer;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.run.Session;

/// Decides which episodes the window plays. On the JavaFX thread.
record EpisodeScreen(RunView view, CurrentSession current, LessonLayout lesson, NewsActions news)
        implements EpisodePlayer.Screen {

    /// The consumers of a new cluster join their group within this time after their start.
    private static final long FIRST_JOINS_MS = 2_000;

    @Override
    public boolean plays(Episode episode) {
        Session session = current.session();
        if (session != null && (session.isReplaying() || isOfStart(episode, session))) {
            return false;
        }
        return lesson.isShown() ? lesson.episodes().plays(episode) : view.isShown();
    }

    private boolean isOfStart(Episode episode, Session session) {
        return episode.beganAtMs() - FIRST_JOINS_MS < session.filledAtMs()
                && !view.travel().episodes().isAnswering()
                && view.travel().pastMs().isEmpty();
    }

    @Override
    public boolean isReady() {
        return lesson.isShown() ? lesson.flow().transfers().isEmpty() : news.isRead();
    }
}
