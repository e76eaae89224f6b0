package dev.vitrine.ui.effect;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.fault.TimeCommand;
import dev.vitrine.model.fault.TimeCommand.Goal;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.playback.SlowMotion;
import dev.vitrine.ui.command.Choice;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.Scope;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.Forks;
import dev.vitrine.ui.course.FreePlaySides;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.frame.NewsActions;
import dev.vitrine.ui.panel.TimeBar;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunIncidents;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.run.Session;

import javafx.application.Platform;
import javafx.scene.Node;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The effects of the commands that control the cluster's time, and that choose the shown moment.
public record TimeCommands(
        CommandSet commands,
        RunView view,
        CurrentSession current,
        LessonLayout lesson,
        Notifications notifications) {
    /// How far one command moves through the run.
    private static final long TRAVEL_MS = 1_000;

    /// The speeds that can be chosen, as real seconds per second of the cluster.
    private static final List<Integer> SLOWDOWNS = List.of(1, 2, 5, 10, 20, 50, 100, 1_000);

    private static final List<Integer> SLOWDOWNS_OF_LESSON = List.of(1, 2);

    public void bindClock(WindowPreferences preferences) {
        commands.on(Command.PAUSE)
                .runs(this::togglePause)
                .when(() -> playback().isPast() || current.isReady())
                .explainsRefusal();
        commands.on(Command.STEP)
                .runs(this::step)
                .when(() -> current.isReady() && clock().filter(it -> it.isPaused()).isPresent())
                .explainsRefusal();
        commands.on(Command.RUN_UNTIL).offers(this::goals).when(current::isReady);
        commands.on(Command.SPEED)
                .lists(this::speeds)
                .when(() -> isInLessonView() ? lesson.hasSpeed() : current.isReady());
        commands.on(Command.SLOW_EPISODES)
                .offers(() ->
                        Stream.of(SlowMotion.values())
                                .map(each -> slowMotion(each, preferences))
                                .toList());
    }

    public void bindMoments(RunIncidents incidents, NewsActions news) {
        commands.on(Command.PREVIOUS_PHASE).runs(playback()::previous).when(playback()::hasPhases);
        commands.on(Command.NEXT_PHASE).runs(playback()::next).when(playback()::hasPhases);
        commands.on(Command.REPLAY_EPISODE).runs(news::showAgain).when(news::canShowAgain);
        commands.on(Command.EARLIER)
                .runs(() -> playback().goBy(-TRAVEL_MS))
                .when(() -> view.travel().recording().size() > 0);
        commands.on(Command.LATER).runs(() -> playback().goBy(TRAVEL_MS)).when(playback()::isPast);
        commands.on(Command.PREVIOUS_PROBLEM)
                .runs(() -> incidents.goToNext(-1))
                .when(() -> incidents.hasNext(-1))
                .explainsRefusal();
        commands.on(Command.NEXT_PROBLEM)
                .runs(() -> incidents.goToNext(1))
                .when(() -> incidents.hasNext(1))
                .explainsRefusal();
        commands.on(Command.GO_LIVE)
                .runs(view.travel()::goLive)
                .when(() ->
                        (playback().isPast() || playback().isBehind()) && !view.travel().isOver())
                .explainsRefusal();
    }

    /// @param anchor the node below which a form opens
    public void bindRuns(Forks forks, FreePlaySides sides, Node anchor) {
        commands.on(Command.FORK).runs(forks::fork).when(forks::canFork).explainsRefusal();
        commands.on(Command.SHOW_RUN).offers(this::runs);
        commands.on(Command.COMPARE).runs(() -> sides.choose(anchor)).when(sides::canCompare);
    }

    private Playback playback() {
        return view.playback();
    }

    private Optional<DilatableClock> clock() {
        return current.controls().map(now -> now.cluster().clock());
    }

    private boolean isInLessonView() {
        return Scope.LESSON_VIEW.contains(commands.scope());
    }

    /// In the past it plays the recording, or stops that.
    private void togglePause() {
        if (playback().isPast()) {
            playback().setPlaying(!playback().isPlaying());
            return;
        }
        // Pause or resume the episode's animation together with the cluster.
        clock().ifPresent(now -> playback().setPaused(!now.isPaused()));
        current.controlTime(now ->
                now.perform(
                        Action.of(
                                now.cluster().clock().isPaused()
                                        ? new TimeCommand.GoOn()
                                        : new TimeCommand.StandStill())));
    }

    private void step() {
        playback().act();
        current.controlTime(this::step);
    }

    /// Runs in the background.
    private void step(Session now) {
        if (!now.cluster().clock().isPaused()) {
            tell(
                    say(
                            "You can only step while time is paused. Press %s first.",
                            Command.PAUSE.keyText()));
        } else if (!now.cluster().step()) {
            tell(say("There is no pending event to step to."));
        }
    }

    private void tell(String sentence) {
        Platform.runLater(() -> notifications.info(sentence));
    }

    private void perform(TimeCommand command) {
        current.controlTime(now -> now.perform(Action.of(command)));
    }

    private List<Choice> goals() {
        return Stream.of(Goal.values())
                .map(goal ->
                        Choice.of(
                                "time-to-" + goal.name().toLowerCase(Locale.ROOT),
                                switch (goal) {
                                    case ELECTION -> say("Next election");
                                    case IN_SYNC -> say("Next change of in-sync replicas");
                                    case REBALANCE -> say("Next rebalance");
                                    case PRODUCE -> say("Next Produce request");
                                },
                                () -> perform(new TimeCommand.RunTo(goal))))
                .toList();
    }

    private List<Choice> speeds() {
        int now = clock().map(it -> it.slowdown()).orElse(1);
        return (isInLessonView() ? SLOWDOWNS_OF_LESSON : SLOWDOWNS)
                .stream()
                        .map(each ->
                                Choice.value(
                                        "time-pace-" + each,
                                        TimeBar.speed(each),
                                        each == now,
                                        () -> slowDownTo(each)))
                        .toList();
    }

    /// The lesson view changes the speed without an action, so that it is no step of the run.
    private void slowDownTo(int slowdown) {
        if (isInLessonView()) {
            lesson.setSlowdown(slowdown);
        } else {
            perform(new TimeCommand.SlowDown(slowdown));
        }
    }

    private Choice slowMotion(SlowMotion value, WindowPreferences preferences) {
        return Choice.value(
                "slow-motion-" + value.name().toLowerCase(Locale.ROOT),
                switch (value) {
                    case FIRST -> say("The first failover, return and rebalance");
                    case ALWAYS -> say("Always");
                    case NEVER -> say("Never");
                },
                value == preferences.slowMotion(),
                () -> {
                    preferences.slowMotion(value);
                    playback().setSlowMotion(value);
                });
    }

    private List<Choice> runs() {
        TimeBar.State now = view.time(List.of(), List.of());
        List<Choice> choices = new ArrayList<>();
        if (now.runs().size() > 1) {
            for (TimeBar.Run each : now.runs()) {
                choices.add(
                        Choice.value(
                                "time-run-" + each.number(),
                                each.text(),
                                each.isShown(),
                                () -> view.travel().look(each.number())));
            }
        }
        if (now.full()) {
            choices.add(
                    Choice.note(
                            "time-run-full",
                            say(
                                    "This run has reached its size limit. New events are not"
                                            + " recorded.")));
        }
        return choices;
    }
}
