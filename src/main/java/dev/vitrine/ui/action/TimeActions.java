package dev.vitrine.ui.action;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.fault.TimeCommand;
import dev.vitrine.model.fault.TimeCommand.Goal;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.panel.TimeBar;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunFiles;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.run.TimeTravel;

import javafx.application.Platform;

/// Implements the actions of the time bar and its keys.
public final class TimeActions implements TimeBar.Actions {
    private final CurrentSession current;
    private final TimeTravel travel;

    private final Notifications notifications;
    private final RunFiles files;
    private final Runnable fork;

    /// @param fork forks the run at the shown moment
    public TimeActions(
            CurrentSession current,
            TimeTravel travel,
            Notifications notifications,
            RunFiles files,
            Runnable fork) {
        this.current = current;
        this.travel = travel;

        this.notifications = notifications;
        this.files = files;
        this.fork = fork;
    }

    @Override
    public void togglePause() {
        Playback playback = travel.playback();
        if (playback.isPast()) {
            playback.setPlaying(!playback.isPlaying());
            return;
        }
        // Pause or resume the episode's animation together with the cluster.
        current.controls().ifPresent(now -> playback.setPaused(!now.cluster().clock().isPaused()));
        current.controlTime(now ->
                now.perform(
                        Action.of(
                                now.cluster().clock().isPaused()
                                        ? new TimeCommand.GoOn()
                                        : new TimeCommand.StandStill())));
    }

    @Override
    public void step() {
        travel.playback().act();
        current.controlTime(this::step);
    }

    /// Runs in the background.
    private void step(Session now) {
        if (!now.cluster().clock().isPaused()) {
            tell(say("You can only step while time is paused. Press Space first."));
        } else if (!now.cluster().step()) {
            tell(say("There is no pending event to step to."));
        }
    }

    private void tell(String sentence) {
        Platform.runLater(() -> notifications.info(sentence));
    }

    @Override
    public void runTo(Goal goal) {
        current.controlTime(now -> now.perform(Action.of(new TimeCommand.RunTo(goal))));
    }

    @Override
    public void slowDownTo(int slowdown) {
        current.controlTime(now -> now.perform(Action.of(new TimeCommand.SlowDown(slowdown))));
    }

    @Override
    public void goTo(long ms) {
        travel.goTo(ms);
    }

    @Override
    public void goLive() {
        travel.goLive();
    }

    @Override
    public void fork() {
        fork.run();
    }

    @Override
    public void look(int run) {
        travel.look(run);
    }

    @Override
    public void save() {
        files.save();
    }

    @Override
    public void open() {
        files.open();
    }

    @Override
    public void exportEvents() {
        files.exportEvents();
    }
}
