package dev.vitrine.ui.course;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Pace;
import dev.vitrine.picture.playback.Direction;
import dev.vitrine.picture.playback.Direction.Screen;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/// Says what a lesson wants from the playback. On the JavaFX thread.
public final class LessonDirector {
    private final LessonModel model;

    LessonDirector(LessonModel model, Playback playback) {
        this.model = model;
        model.stepProperty().subscribe(playback::forgetEpisode);
        model.chapterProperty().subscribe(playback::forgetEpisode);
        // Skip the episode when the lesson continues or a puzzle gets its verdict. Both refer to
        // the current state.
        model.promptProperty()
                .subscribe(() -> {
                    if (playback.isReplay()) {
                        playback.skip();
                    }
                });
        model.puzzle().verdictProperty().subscribe(playback::skip);
    }

    /// A lesson plays the episodes that its steps cause, once it has explained their terms.
    ///
    /// @param isWatched false while earlier steps are replayed in a hurry
    /// @param slowdown 2 at half speed
    public Direction ofLessonView(boolean isWatched, int slowdown) {
        Lesson lesson = model.lessonProperty().get();
        Lesson puzzle = model.puzzle().lessonProperty().get();
        boolean plays =
                isWatched
                        && lesson != null
                        && !isSettingUp(lesson)
                        && !model.diagnosis().isHidden()
                        && !model.puzzle().hasVerdict()
                        // The test of a puzzle skips idle time.
                        && !model.puzzle().isPreventing();
        return new Direction(
                screen(),
                plays,
                puzzle == null ? model.termsProperty().get() : StageOptions.termsOfPuzzle(puzzle),
                Objects.requireNonNullElse(pace(), Pace.USUAL),
                model.names(),
                slowdown,
                null);
    }

    private boolean isSettingUp(Lesson lesson) {
        return lesson.isChallenge()
                ? model.challenge().stateProperty().get() == ChallengeModel.State.STARTING
                : model.phaseProperty().get() == Phase.RUNNING && model.stepProperty().get() == 0;
    }

    private Screen screen() {
        if (model.welcomeProperty().get() != null && model.phaseProperty().get() == Phase.RUNNING) {
            return Screen.WELCOME;
        }
        return model.trial().isShown() ? Screen.TRIAL : Screen.STEP;
    }

    /// The pace of the step that is played; null if no lesson runs.
    public @Nullable Pace pace() {
        Lesson lesson = model.lessonProperty().get();
        if (lesson == null || model.phaseProperty().get() != Phase.RUNNING) {
            return null;
        }
        Pace pace =
                Direction.paceOf(
                        lesson,
                        lesson.isChallenge()
                                ? model.challenge().step()
                                : StepPosition.shownIn(model).orElse(null));
        // Nobody is there to go on while *Auto* plays.
        return pace == Pace.WAIT && model.auto().isPlaying() ? Pace.SLOW : pace;
    }
}
