package dev.vitrine.ui.run;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.model.projection.refusal.Refusal;
import dev.vitrine.model.projection.snapshot.FrameTraffic;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.StageScale;
import dev.vitrine.picture.details.logs.ShownLogs;
import dev.vitrine.picture.details.logs.StageRecords;
import dev.vitrine.picture.frames.topics.FlowLayout;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.playback.Moment;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.sides.SidesLayout;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.run.Run;
import dev.vitrine.run.RunSpan;
import dev.vitrine.run.WatchedRun;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.RightSide;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.ScaledView;
import dev.vitrine.ui.model.Score;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.panel.RunSlider;
import dev.vitrine.ui.panel.TimeBar;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Shows one run, live or recorded, with its own stage, selection and time. It only reads the run.
/// A scene can have several views. All methods are for the JavaFX thread.
///
/// ```text
/// a live run:      attach(hub) ──► the cluster starts ──► show(run)
/// a recorded run:  show(run)
/// ```
public final class RunView implements AutoCloseable {
    /// Callbacks for the parts of a window that show the same run.
    public interface Listener {
        /// Called last in each frame of the screen.
        ///
        /// @param pulseMs the time of a clock that never stops
        void onFrame(long pulseMs);

        /// The playback has another state, or the stage has.
        ///
        /// @param snapshot the state that actions refer to
        /// @param nowMs its time
        void onSnapshot(Snapshot snapshot, long nowMs);

        /// Called regularly while the stage is behind the current run, which continues.
        void onTick();

        /// Another cluster, a file or another branch of a fork is shown.
        void onAnotherRun();
    }

    /// The height of the controls at the bottom of the stage.
    private static final double CONTROLS_HEIGHT = 34;

    private final WindowModel model = new WindowModel();
    private final StageLayout layout = new StageLayout();
    private final FlowLayout flow = new FlowLayout(CONTROLS_HEIGHT);
    private final DrawingView stage = new DrawingView(layout);
    private final ScaledView scaled = new ScaledView(stage);

    private final TimeTravel travel;
    private final Playback playback;
    private final Pulse pulse;
    private final FramePace pace = new FramePace();
    private final Commands commands;
    private final StageRecords records;
    private @Nullable Listener listener;

    /// Null unless the current run has a second cluster.
    private @Nullable SecondCluster right;

    /// Null unless free play compares two running clusters.
    private @Nullable SecondStage beside;

    /// Null unless free play has two clusters.
    private @Nullable SidesLayout sides;

    private final BooleanProperty showsSides = new SimpleBooleanProperty(this, "showsSides");
    private final BooleanProperty watched = new SimpleBooleanProperty(this, "watched");

    /// The frame whose state the stage has.
    private Frame drawn = Frame.EMPTY;

    private boolean showsTopics;
    private boolean isShown = true;

    /// @param commands reads logs and computes past moments in the background
    public RunView(Commands commands) {
        travel = new TimeTravel(commands, this::changeRun);
        playback = travel.playback();
        pulse = new Pulse(playback, this::frame, this::tick, pace);
        this.commands = commands;
        records =
                new StageRecords(
                        new ShownLogs(travel::data, travel::shownLedger, commands::ask),
                        System::nanoTime);
        layout.setContents(records);
        layout.setReceived(travel::received);
        flow.setContents(records);
        stage.selectionProperty().bindBidirectional(model.selectionProperty());
        model.marksProperty().subscribe(stage::setMarks);
    }

    public void setListener(Listener listener) {
        this.listener = listener;
    }

    /// @param action receives the newest refusal of a live run, at most once a frame
    public void setOnRefusal(Consumer<Refusal> action) {
        pulse.setOnRefusal(action);
    }

    /// The node to put into a scene.
    public DrawingView stage() {
        return stage;
    }

    /// The node that holds the stage, and enlarges it on a large screen.
    public ScaledView scaledStage() {
        return scaled;
    }

    public StageLayout layout() {
        return layout;
    }

    /// The layout that shows only topics and programs.
    public FlowLayout flow() {
        return flow;
    }

    /// @param isShown whether the user sees the panels. Hidden panels are not updated
    public void setShown(boolean isShown) {
        boolean comes = isShown && !this.isShown;
        this.isShown = isShown;
        model.setShown(isShown);
        if (comes) {
            renew();
        }
    }

    public boolean isShown() {
        return isShown;
    }

    /// @param isNarrow whether producers are above the brokers
    public void setNarrow(boolean isNarrow) {
        if (layout.isNarrow() != isNarrow) {
            layout.setNarrow(isNarrow);
            stage.redraw();
        }
    }

    /// Chooses the stage's picture: topics and programs, or else the brokers.
    public void showTopics(boolean isChosen) {
        showsTopics = isChosen;
        choosePicture();
    }

    public boolean showsTopics() {
        return showsTopics && sides == null;
    }

    /// Draws the second cluster of a session beside the first, if it has one. Call it after
    /// [#attachRight], before any client starts.
    public void showSides(Session session) {
        RightSide side = session.player().map(Player::right).orElse(null);
        if (side != null && right != null) {
            beside = new SecondStage(this, right, session, side);
            right.follow(side.run());
            showSides(beside.layout());
        }
    }

    /// Draws two clusters. The caller gives the layout the states of the second one.
    public void showSides(SidesLayout both) {
        sides = both;
        both.explore(CONTROLS_HEIGHT);
        choosePicture();
    }

    /// Whether the stage has two clusters.
    public ReadOnlyBooleanProperty showsSidesProperty() {
        return showsSides;
    }

    /// Whether the shown cluster is seen from outside, now or in a recording.
    public ReadOnlyBooleanProperty watchedProperty() {
        return watched;
    }

    private void choosePicture() {
        SidesLayout both = travel.branches().shown() == travel.branches().running() ? sides : null;
        stage.setSource(both != null ? both : showsTopics ? flow : layout);
        showsSides.set(both != null);
    }

    /// The shown snapshot and the selection.
    public WindowModel model() {
        return model;
    }

    public FramePace pace() {
        return pace;
    }

    public Playback playback() {
        return playback;
    }

    public TimeTravel travel() {
        return travel;
    }

    /// The present state of a live run, even while the past is shown.
    public Snapshot now() {
        return pulse.now();
    }

    /// See [Pulse#newest].
    Snapshot newest() {
        return pulse.newest();
    }

    /// Completes when the next frame will take all events so far, also those of a second cluster.
    public CompletableFuture<Void> folded() {
        return right == null
                ? pulse.folded()
                : CompletableFuture.allOf(pulse.folded(), right.folded());
    }

    /// Updates the view once a frame from now on.
    public void start() {
        pulse.start();
    }

    /// Starts over with the events of a hub. Call it before the cluster starts, so that no event is
    /// missed.
    ///
    /// @param origin the fork that starts this run; null for none
    public void attach(EventHub hub, Branch.@Nullable Origin origin) {
        dropRight();
        travel.begin(origin);
        pulse.attach(hub, travel.recording());
    }

    /// Also follows a second cluster with the same time, until another run is shown. Call it after
    /// [#attach].
    public void attachRight(EventHub hub) {
        right = new SecondCluster(hub, playback, commands);
        playback.openRight(right.source());
    }

    private void dropRight() {
        if (right != null) {
            right.stop();
            commands.run(right.recording()::close);
        }
        right = null;
        beside = null;
        playback.openRight(null);
        if (sides != null) {
            sides = null;
            choosePicture();
        }
    }

    /// The second cluster; null for none.
    public @Nullable SecondCluster right() {
        return right;
    }

    /// Shows the live run of the attached hub, before any of its clients starts. Or shows a
    /// recorded run at its end; the view then owns the recording.
    public void show(Run run) {
        travel.show(run);
        switch (run) {
            case LiveRun live -> {
                model.begin(live.timings().settings(TimingPreset.Where.BROKER));
                pulse.follow(live.cluster().clock());
            }
            case WatchedRun outside -> {
                model.begin(Map.of());
                pulse.follow(outside::nowMs);
            }
            case RecordedRun _ -> {
                dropRight();
                pulse.detach();
                model.begin(Map.of());
            }
        }
        changeRun();
    }

    /// Shows a state at once, in a view that has no run of its own.
    ///
    /// @param nowMs the engine's time
    public void show(Snapshot snapshot, long nowMs) {
        playback.take(snapshot, nowMs, 0);
        playback.settle();
        renew();
    }

    /// Shows the playback's state again, as after a command or a change of language.
    public void renew() {
        show(playback.renew());
        move(drawn);
    }

    /// Advances the playback and the stage by one frame. Call it directly only with your own frame
    /// clock, after [#stop].
    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    public void frame(long pulseMs) {
        if (right != null) {
            playback.takeRight(right.now());
        }
        Frame next = playback.step(pulseMs);
        model.frame(pulseMs);
        if (!next.hasStateOf(drawn) || playback.newest().snapshot() != model.snapshot()) {
            show(next);
        }
        move(next);
        stage.frame(next.frameMs());
        if (beside != null) {
            beside.frame(pulseMs);
        }
        if (listener != null) {
            listener.onFrame(pulseMs);
        }
    }

    private void show(Frame next) {
        Moment newest = playback.newest();
        drawn = next;
        watched.set(newest.snapshot().isWatched() || travel.isWatching());
        model.showFaults(travel.faults());
        stage.show(next.snapshot(), next.nowMs());
        // Two clusters need the whole width.
        scaled.setScale((width, height) ->
                next.right() == null ? StageScale.of(width, height, next.snapshot()) : 1);
        model.show(newest.snapshot(), next.snapshot(), newest.nowMs(), next.nowMs());
        if (listener != null) {
            listener.onSnapshot(newest.snapshot(), newest.nowMs());
        }
    }

    private void move(Frame next) {
        boolean movesRight = sides != null && next.right() != null && sides.showRight(next.right());
        if (layout.show(next) || movesRight) {
            stage.redraw();
        }
    }

    /// The present point of the running run, to return to it. Empty without a live run, and when
    /// its recording is full.
    public Optional<RunSpan.Mark> mark() {
        pulse.catchUp();
        SecondCluster second = right;
        return second == null
                ? travel.mark()
                : travel.mark().flatMap(own -> second.mark().map(own::withRight));
    }

    private void tick() {
        if (listener != null && (playback.isPast() || playback.frame().behindMs() > 0)) {
            listener.onTick();
        }
    }

    private void changeRun() {
        model.changeRun();
        pulse.repeat();
        if (right != null) {
            // An earlier run has only the recording of its left cluster.
            boolean isRunning = travel.branches().shown() == travel.branches().running();
            playback.openRight(isRunning ? right.source() : null);
        }
        if (sides != null) {
            choosePicture();
        }
        if (listener != null) {
            listener.onAnotherRun();
        }
    }

    /// The state of the run for a time bar.
    public TimeBar.State time(List<RunSlider.TroubleSpan> troubles, List<RunSlider.Mark> news) {
        FrameTraffic traffic = pulse.now().traffic();
        Recording recording = travel.recording();
        Frame frame = playback.frame();
        long lastMs = Math.max(recording.lastMs(), frame.nowMs() + frame.behindMs());
        long firstMs = recording.size() == 0 ? lastMs : recording.firstMs();
        long shownMs = travel.pastMs().orElse(lastMs - frame.behindMs());
        return new TimeBar.State(
                traffic.paused(),
                traffic.slowdown(),
                travel.isPast(),
                playback.isPlaying(),
                travel.isOver(),
                firstMs,
                travel.isPast() ? recording.lastMs() : lastMs,
                shownMs,
                recording.isFull(),
                travel.branches().runs(),
                travel.branches().marks(),
                troubles,
                news);
    }

    /// The score of the shown moment. Two clusters have no score, because it would count only the
    /// left cluster.
    public Score score() {
        return showsSides.get()
                ? Score.NONE
                : travel.shownLedger()
                        .map(data -> Score.of(model.moment(), data.stored()))
                        .orElse(Score.NONE);
    }

    /// Ends the recording of the live run, and shows its last moment. The run may end then.
    public void freeze() {
        pulse.catchUp();
        pulse.detach();
        travel.goTo(travel.recording().lastMs());
    }

    /// Ends the updates.
    public void stop() {
        if (right != null) {
            right.stop();
        }
        pulse.stop();
        pulse.detach();
    }

    /// Ends the updates and releases the recordings. Close a live run first: it adds to its
    /// recording.
    @Override
    public void close() {
        stop();
        travel.close();
        if (right != null) {
            right.recording().close();
        }
    }
}
