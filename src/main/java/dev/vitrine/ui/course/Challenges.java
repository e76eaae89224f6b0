package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.ChallengeModel.State;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunFiles;

import java.util.Map;
import java.util.stream.Collectors;

/// Runs the student's commands in a challenge: change a setting, run the test, try again and save
/// the run. All methods are for the JavaFX thread.
public final class Challenges {
    private final Sessions sessions;
    private final ChallengeModel model;
    private final CurrentSession current;
    private final Notifications notifications;
    private final RunFiles files;

    public Challenges(
            Sessions sessions,
            LessonModel lesson,
            CurrentSession current,
            Notifications notifications,
            RunFiles files) {
        this.sessions = sessions;
        this.model = lesson.challenge();
        this.current = current;
        this.notifications = notifications;
        this.files = files;
    }

    /// Changes a setting. On failure, shows the error and restores the old value in the view.
    public void change(ChangeableSetting setting, String value) {
        if (model.isToBeRepeated()) {
            model.setValue(setting.key(), value);
            return;
        }
        ChallengePlay play = sessions.challenge();
        if (play == null) {
            return;
        }
        Map<String, String> before = model.valuesProperty().get();
        Futures.whenDone(
                current.attempt(now -> play.change(setting, value)),
                (done, failure) -> {
                    if (play != sessions.challenge()) {
                        return;
                    }
                    if (failure == null) {
                        model.setValue(setting.key(), value);
                    } else {
                        notifications.error(String.valueOf(failure.getMessage()));
                        model.valuesProperty().set(Map.of());
                        model.valuesProperty().set(before);
                    }
                });
    }

    /// Reads the settings from the cluster again, because the window's ordinary controls can change
    /// them too.
    public void refresh() {
        ChallengePlay play = sessions.challenge();
        if (play != null && model.stateProperty().get() == State.CHANGING) {
            model.valuesProperty().set(play.values());
        }
    }

    public void runTest() {
        ChallengePlay play = sessions.challenge();
        if (play != null) {
            play.test();
        }
    }

    /// Repeats the test on a new cluster, with the settings that the student has chosen.
    public void tryAgain() {
        Lesson lesson = model.lessonProperty().get();
        if (lesson != null) {
            sessions.playChallenge(lesson, model.valuesProperty().get());
        }
    }

    /// Saves the run of a solved challenge. The run's title names the challenge and the chosen
    /// settings.
    public void saveRun() {
        Lesson lesson = model.lessonProperty().get();
        if (lesson != null) {
            String values =
                    model.valuesProperty().get().entrySet().stream()
                            .map(each -> each.getKey() + " = " + each.getValue())
                            .collect(Collectors.joining("; "));
            files.save(say("Solved: %s (%s)", lesson.title(), values));
        }
    }
}
