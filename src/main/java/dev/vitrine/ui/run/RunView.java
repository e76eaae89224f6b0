package dev.vitrine.ui.run;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.refusal.Refusal;
import dev.vitrine.model.projection.snapshot.FrameTraffic;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.frames.topics.FlowLayout;
import dev.vitrine.picture.motion.episode.LatePicture;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.sides.SidesLayout;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.run.Run;
import dev.vitrine.run.WatchedRun;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.RightSide;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.model.Score;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.panel.RunSlider;
import dev.vitrine.ui.panel.TimeBar;
import dev.vitrine.ui.view.logs.StageRecords;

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
        /// A frame of the screen begins.
        void onFrame(long frameMs);

        /// The stage has got a snapshot. The [WindowModel#moment] may be new, too.
        ///
        /// @param nowMs the engine's time
        void onSnapshot(Snapshot snapshot, long nowMs);

        /// The [WindowModel#moment] has changed without a snapshot, as when records arrive.
        default void onMoment() {}

        /// Called regularly while the past is shown, because the current run continues.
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
    private final ShownMoment moment = new ShownMoment(stage);
    private final TimeTravel travel;
    private final Pulse pulse;
    private final FramePace pace;
    private final Commands commands;
    private final StageRecords records;
    private @Nullable Listener listener;

    /// Reads the second cluster; null until a run has one.
    private @Nullable RunView right;

    private boolean hasRight;

    /// Null unless free play has two clusters.
    private @Nullable SidesLayout sides;

    private final BooleanProperty showsSides = new SimpleBooleanProperty(this, "showsSides");
    private final BooleanProperty watched = new SimpleBooleanProperty(this, "watched");

    /// The moment that was last passed to the stage; null before the first.
    private LatePicture.@Nullable Moment picture;

    private boolean wasPast;
    private boolean isFilmed;
    private boolean holdsEpisodes;
    private boolean showsTopics;
    private boolean isShown = true;

    /// @param commands reads logs and computes past moments in the background
    public RunView(Commands commands) {
        this(commands, new FramePace());
    }

    private RunView(Commands commands, FramePace pace) {
        this.pace = pace;
        travel = new TimeTravel(commands, this::changeRun);
        pulse = new Pulse(this::show, this::frame, this::followStage, travel, this::tick, pace);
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
            show(model.snapshot(), model.nowMs());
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

    /// Draws the second cluster of a session beside the first, if it has one. Call it after
    /// [#attachRight], before any client starts.
    public void showSides(Session session) {
        RightSide side = session.player().map(Player::right).orElse(null);
        RunView second = right();
        if (side != null && second != null) {
            SecondStage beside = new SecondStage(this, second, session, side);
            second.setListener(beside);
            second.show(side.run());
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
        // An earlier run has only the recording of its left cluster.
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
        RunView second = right();
        return second == null
                ? pulse.folded()
                : CompletableFuture.allOf(pulse.folded(), second.folded());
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
        pulse.attach(hub, origin);
    }

    /// Also follows a second cluster with the same time, until another run is shown. Call it after
    /// [#attach].
    public void attachRight(EventHub hub) {
        RunView second = right == null ? new RunView(commands, pace) : right;
        right = second;
        hasRight = true;
        second.attach(hub, null);
        second.start();
    }

    private void dropRight() {
        if (right != null && hasRight) {
            // Releases its recording.
            right.attach(new EventHub(), null);
            right.stop();
            right.listener = null;
        }
        hasRight = false;
        if (sides != null) {
            sides = null;
            layout.flow().setRight(null);
            choosePicture();
        }
    }

    /// The view of the second cluster; null for none.
    public @Nullable RunView right() {
        return hasRight ? right : null;
    }

    /// The records of the shown moment.
    public RecordContents records() {
        return records;
    }

    /// The records that a consumer had received at the shown moment.
    public List<ReceivedRecord> received(String consumer, long count, int recordsMax) {
        return travel.received(consumer, count, recordsMax);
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

    /// Shows a snapshot.
    ///
    /// @param nowMs the engine's time
    public void show(Snapshot snapshot, long nowMs) {
        watched.set(snapshot.isWatched() || travel.isWatching());
        model.showFaults(travel.faults());
        if (continues(snapshot, nowMs)) {
            travel.episodes().take(snapshot, nowMs);
        } else {
            travel.episodes().jumpTo(snapshot, nowMs);
        }
        wasPast = travel.isPast();
        showPicture(snapshot, nowMs);
    }

    /// Whether the snapshot follows the previous one without a jump in time, so that its episodes
    /// can be played.
    private boolean continues(Snapshot next, long nowMs) {
        long events = next.counters().events();
        if (hasRight
                || model.snapshot().nodes().isEmpty()
                || travel.isPast() != wasPast
                || events < model.snapshot().counters().events()
                || (events > travel.recording().size() && !isFilmed)) {
            return false;
        }
        if (travel.isPast()) {
            return travel.player().isPlaying()
                    ? !travel.player().isReplaying()
                    : nowMs == model.nowMs();
        }
        // While the user steps through the time, each step is shown as it is.
        return !isShown
                || !next.traffic().paused()
                || travel.episodes().phase().isPresent()
                || travel.episodes().isBehind();
    }

    /// Shows the moment of the episode player on the stage, and updates the model.
    ///
    /// @param newest the newest snapshot; the stage is behind it during an episode
    private void showPicture(Snapshot newest, long nowMs) {
        LatePicture.Moment late = travel.episodes().shown();
        picture = late;
        var _ = layout.setPhase(travel.episodes().phase().orElse(null));
        stage.show(late.snapshot(), late.nowMs());
        model.show(newest, moment.take(), nowMs, late.nowMs());
        if (listener != null) {
            listener.onSnapshot(newest, nowMs);
        }
    }

    /// Makes the episode player read its moments synchronously from this run. Only for a caller
    /// with its own frame clock.
    public void film(RecordedRun run) {
        isFilmed = true;
        travel.episodes()
                .setReader(
                        (ms, min, max) -> CompletableFuture.completedFuture(run.at(ms, min, max)));
    }

    /// @param isHeld whether the picture of an episode stands still
    public void holdEpisodes(boolean isHeld) {
        holdsEpisodes = isHeld;
    }

    /// The present point of the running run, to return to it. Empty without a live run, and when
    /// its recording is full.
    public Optional<RunSpan.Mark> mark() {
        pulse.catchUp();
        RunView second = right();
        return second == null
                ? travel.mark()
                : travel.mark().flatMap(own -> second.mark().map(own::with));
    }

    /// Shows a moment from [TimeTravel#read] at once.
    ///
    /// @param faults the lasting faults that were active then
    /// @param nowMs the engine's time
    public void showPast(RecordedMoment moment, List<Fault> faults, long nowMs) {
        travel.showPast(moment, faults);
        show(moment.snapshot(), nowMs);
    }

    /// Shows the present of the running run at once.
    public void showPresent() {
        RunView second = right();
        if (second != null) {
            second.showPresent();
        }
        travel.goLive();
        show(now(), travel.mark().map(RunSpan.Mark::ms).orElse(now().atMs()));
    }

    /// Advances the players and the stage by one frame. Call it directly only with your own frame
    /// clock, after [#stop].
    public void frame(long frameMs) {
        travel.player().frame(frameMs);
        travel.episodes().frame(frameMs, holdsEpisodes);
        if (layout.setPhase(travel.episodes().phase().orElse(null))) {
            stage.redraw();
        }
        model.frame(frameMs);
        stage.frame(frameMs);
        moment.frame(frameMs);
        if (listener != null) {
            listener.onFrame(frameMs);
        }
    }

    /// Updates the model when the stage's moment has changed, which also happens between two
    /// snapshots.
    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    private void followStage() {
        if (travel.episodes().shown() != picture) {
            showPicture(model.snapshot(), model.nowMs());
        }
        Snapshot drawn = moment.take();
        if (drawn != model.moment()) {
            model.show(model.snapshot(), drawn, model.nowMs(), travel.episodes().shown().nowMs());
            if (listener != null) {
                listener.onMoment();
            }
        }
    }

    private void tick() {
        if (listener != null) {
            listener.onTick();
        }
    }

    private void changeRun() {
        model.changeRun();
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
        long lastMs = Math.max(recording.lastMs(), model.nowMs());
        long firstMs = recording.size() == 0 ? lastMs : recording.firstMs();
        long shownMs = travel.pastMs().orElse(lastMs);
        return new TimeBar.State(
                traffic.paused(),
                traffic.slowdown(),
                travel.isPast(),
                travel.player().isPlaying(),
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
            right.close();
        }
    }
}
