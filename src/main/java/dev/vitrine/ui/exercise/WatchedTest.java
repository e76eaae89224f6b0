package dev.vitrine.ui.exercise;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.classroom.exercise.ProgramCommand;
import dev.vitrine.classroom.exercise.ProgramEvent;
import dev.vitrine.classroom.exercise.TestResult;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Exercise;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.picture.frames.topics.TestOverlay;
import dev.vitrine.run.LiveRun;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.run.RunView;

import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The window's model of one test: live while the test runs, and afterwards from its recording. All
/// methods are for the JavaFX thread.
final class WatchedTest implements AutoCloseable {
    /// The maximum number of output lines. Older lines are dropped.
    private static final int LINES_MAX = 1_000;

    private final int number;
    private final Exercise exercise;
    private final ProgramCommand command;
    private final Commands commands;
    private final RunView view;
    private final ObservableList<ProgramEvent> output = FXCollections.observableArrayList();
    private final ReadOnlyLongWrapper shownMs = new ReadOnlyLongWrapper(this, "shownMs");

    /// The narration of each step, by the cluster's time. It stays small, because a test has a
    /// limited number of steps.
    private final NavigableMap<Long, String> narration = new TreeMap<>();

    private String address = "";
    private boolean isLive = true;
    private boolean wasKilled;
    private boolean isDown;
    private @Nullable TestMarks marks;

    /// @param hub of a cluster that has not started yet
    WatchedTest(
            int number,
            Exercise exercise,
            ProgramCommand command,
            EventHub hub,
            Commands commands) {
        this.number = number;
        this.exercise = exercise;
        this.command = command;
        this.commands = commands;
        view = new RunView(commands);
        view.showTopics(true);
        view.setListener(new Follower());
        view.attach(hub, null);
        view.start();
    }

    private final class Follower implements RunView.Listener {
        @Override
        public void onSnapshot(Snapshot snapshot, long nowMs) {
            shownMs.set(nowMs);
            showFindings();
        }

        @Override
        public void onFrame(long frameMs) {}

        @Override
        public void onTick() {}

        @Override
        public void onAnotherRun() {}
    }

    int number() {
        return number;
    }

    DrawingView stage() {
        return view.stage();
    }

    Recording recording() {
        return view.travel().recording();
    }

    ObservableList<ProgramEvent> output() {
        return output;
    }

    /// The cluster's time in the picture.
    ReadOnlyLongProperty shownMsProperty() {
        return shownMs.getReadOnlyProperty();
    }

    boolean isLive() {
        return isLive;
    }

    /// The first broker's address while the cluster runs; otherwise empty.
    String address() {
        return isLive ? address : "";
    }

    // ---- while it runs -------------------------------------------------------------------------

    void begin(LiveRun run) {
        view.show(run);
        address = run.cluster().bootstrap().split(",", 2)[0];
    }

    void narrate(long atMs, String words) {
        narration.put(atMs, words);
    }

    void add(List<ProgramEvent> events) {
        for (ProgramEvent event : events) {
            switch (event) {
                case ProgramEvent.Started _ -> isDown = false;
                case ProgramEvent.Ended _ -> isDown = true;
                case ProgramEvent.Killed _ -> {
                    isDown = true;
                    wasKilled = true;
                }
                case ProgramEvent.Printed _ -> {}
            }
        }
        output.addAll(events);
        output.remove(0, Math.max(0, output.size() - LINES_MAX));
    }

    /// Ends the recording, and shows its last moment. Call it before the cluster ends.
    void freeze() {
        if (isLive) {
            isLive = false;
            view.freeze();
        }
    }

    void end(TestResult result) {
        freeze();
        if (output.size() == LINES_MAX) {
            // With this much output, the window has not received the last lines. Take them from the
            // result.
            output.setAll(result.output());
        }
        marks = new TestMarks(exercise, result, List.of());
        if (wasKilled) {
            Recording of = recording();
            commands.ask(
                    () -> lags(of.at(of.momentAt(result.momentMs()))),
                    atKill -> {
                        marks = new TestMarks(exercise, result, atKill);
                        showFindings();
                    },
                    // The next attempt has closed the recording.
                    closed -> {});
        }
    }

    private List<Lag> lags(Snapshot then) {
        GroupView group = then.group(exercise.group());
        return group == null ? List.of() : group.lags();
    }

    // ---- its moments ---------------------------------------------------------------------------

    void goTo(long ms) {
        view.travel().goTo(ms);
    }

    boolean hasMoment() {
        return marks != null;
    }

    void showMoment() {
        if (marks != null) {
            goTo(marks.result().momentMs());
        }
    }

    private boolean isAtMoment() {
        return marks != null && shownMs.get() == marks.result().momentMs();
    }

    /// Returns a sentence about the test's step at the shown moment.
    String caption() {
        Map.Entry<Long, String> step = narration.floorEntry(shownMs.get());
        String words = step == null ? say("The cluster starts.") : step.getValue();
        if (isAtMoment()) {
            return say("Test %s, the worst moment: %s", number, words);
        }
        return (!isLive && shownMs.get() >= recording().lastMs())
                ? say("Test %s, at its end", number)
                : say("Test %s: %s", number, words);
    }

    private void showFindings() {
        TestOverlay.OwnProgram own =
                new TestOverlay.OwnProgram(
                        say("Your program"),
                        command.text(),
                        exercise.group(),
                        trouble(),
                        !(isLive && isDown));
        view.flow()
                .setFindings(
                        new TestOverlay(
                                own,
                                marks == null ? List.of() : marks.at(shownMs.get(), this::logEnd)));
        view.stage().redraw();
    }

    private long logEnd(TopicPartition id) {
        PartitionView partition = view.model().snapshot().partition(id.topic(), id.partition());
        return partition == null ? 0 : partition.logEnd();
    }

    private String trouble() {
        if (!wasKilled || (marks != null && shownMs.get() < marks.result().momentMs())) {
            return "";
        }
        return (isAtMoment() || (isLive && isDown))
                ? say("killed by the test")
                : say("killed, and started again");
    }

    @Override
    public void close() {
        view.close();
    }
}
