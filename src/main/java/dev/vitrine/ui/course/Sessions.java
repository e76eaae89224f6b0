package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.model.projection.refusal.Refusal;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.run.WatchedRun;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.StepSkip;
import dev.vitrine.run.saved.ClusterPlan;
import dev.vitrine.run.saved.KeptCluster;
import dev.vitrine.run.saved.StoredCluster;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.course.ProgressEvent.Achievement;
import dev.vitrine.ui.model.PortOffer;
import dev.vitrine.ui.model.StartingPoint;
import dev.vitrine.ui.run.Branch.Origin;
import dev.vitrine.ui.run.Branch.Script;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.OwnChanges;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.run.SessionSwitch;
import dev.vitrine.ui.run.TimeTravel;

import javafx.application.Platform;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Starts and replaces the running cluster: for free play, a lesson or a fork. There is one at a
/// time. It does not change the [Mode]: [Modes] calls it after the change.
///
/// ```text
/// starting ──► a session for free play ⇄ a session for a lesson ──► closed
///                        └──► a run from a file ◄──┘
/// ```
public final class Sessions {
    private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);

    private final StartOptions options;
    private final ClusterChoice choice;
    private final RunView view;
    private final LessonModel lessonModel;
    private final RunTitle bar;
    private final Notifications notifications;
    private final Commands commands;
    private final CurrentSession current;
    private final TimeTravel travel;
    private final LessonFocus focus;
    private final Modes modes;
    private final Consumer<ProgressEvent> progress;
    private final AutoWork autoWork;
    private final SessionSwitch sessionSwitch = new SessionSwitch();

    /// The current lesson; null in free play.
    private @Nullable LessonPlay play;

    /// The current challenge; null for none.
    private @Nullable ChallengePlay challenge;

    private @Nullable PuzzlePlay puzzle;
    private @Nullable LessonLayout lessonLayout;
    private @Nullable StepReview review;
    private @Nullable WatchedRun watched;

    /// Tracks whether the user has changed the cluster. Null without a cluster, in a puzzle, and
    /// for a cluster that continues from its own folder or uses the user's data folder.
    private @Nullable OwnChanges changes;

    private Consumer<Runnable> discardQuestion = Runnable::run;
    private Runnable onStarted = () -> {};

    private TimingPreset freePlay = TimingPreset.CLASSROOM;

    /// How the running cluster began; null for a lesson, a fork or a file.
    private @Nullable StartingPoint startingPoint;

    public Sessions(
            StartOptions options,
            ClusterChoice choice,
            RunView view,
            LessonModel lessonModel,
            RunTitle bar,
            Notifications notifications,
            Commands commands,
            CurrentSession current,
            LessonFocus focus,
            Modes modes,
            Consumer<ProgressEvent> progress) {
        this.options = options;
        this.choice = choice;
        this.view = view;
        this.lessonModel = lessonModel;
        this.bar = bar;
        this.notifications = notifications;
        this.commands = commands;
        this.current = current;
        this.travel = view.travel();
        this.focus = focus;
        this.modes = modes;
        this.progress = progress;
        view.stage().setOnPick(this::picked);
        view.setOnRefusal(this::refused);
        autoWork = new AutoWork(lessonModel.auto());
    }

    public void setLessonLayout(LessonLayout lessonLayout) {
        this.lessonLayout = lessonLayout;
        review = new StepReview(lessonModel, view, lessonLayout);
        lessonLayout
                .shownProperty()
                .subscribe(isShown -> {
                    if (changes != null) {
                        changes.setExploring(!isShown);
                    }
                });
    }

    StepReview review() {
        return Objects.requireNonNull(review);
    }

    AutoWork autoWork() {
        return autoWork;
    }

    Snapshot shownState() {
        return view.model().snapshot();
    }

    /// @param question asks the user, and runs its argument if the user agrees
    public void setDiscardQuestion(Consumer<Runnable> question) {
        discardQuestion = question;
    }

    /// Runs a task that ends the running cluster. Asks the user first if that would delete their
    /// work.
    public void askBeforeEnd(Runnable ending) {
        if (hasWork() && (kept().isEmpty() || whyNotSaved().isPresent())) {
            discardQuestion.accept(ending);
        } else {
            ending.run();
        }
    }

    /// Returns why the user's work in free play is not saved; empty if it is saved, or if there is
    /// none.
    Optional<String> whyNotSaved() {
        return Optional.ofNullable(current.session())
                .flatMap(Session::whyNotSaved)
                .filter(_ -> hasWork());
    }

    /// Detects the user's changes from outside the window's controls, and new topics and groups.
    /// Updates the cluster's plan with them.
    public void observe() {
        Session running = current.session();
        if (changes != null
                && changes.observe(view.now())
                && running != null
                && kept().isPresent()) {
            commands.run(() -> running.changePlan(ClusterPlan::changed));
        }
        ClusterPlan plan = running == null ? null : running.plan().orElse(null);
        if (running != null && plan != null) {
            Snapshot now = view.now();
            if (!plan.orderedAs(now).equals(plan)) {
                commands.run(() -> running.changePlan(newest -> newest.orderedAs(now)));
            }
        }
    }

    private boolean hasWork() {
        observe();
        return changes != null && (changes.exist() || travel.branches().running().origin() != null);
    }

    /// The folder of the running cluster, if Vitrine keeps it.
    Optional<KeptCluster> kept() {
        return Optional.ofNullable(current.session()).flatMap(Session::kept);
    }

    /// @param onStarted runs after each start of a cluster
    void setOnStarted(Runnable onStarted) {
        this.onStarted = onStarted;
    }

    /// Ends the running cluster and shows a run from a file.
    public void show(Recording run) {
        int none = leave();
        notifications.progressEnded();
        view.show(new RecordedRun(run));
        bar.breadcrumb(() ->
                run.title().isEmpty() ? say("Recorded run") : say("Recorded run: %s", run.title()));
        commands.run(() -> sessionSwitch.end(none));
    }

    /// Ends the running cluster, and shows an external cluster.
    void watch(WatchedRun run, EventHub hub) {
        int none = leave();
        notifications.progressEnded();
        watched = run;
        view.attach(hub, null);
        view.show(run);
        run.start(events -> events.forEach(hub));
        bar.breadcrumb(() -> say("Watching %s", run.target().bootstrap()));
        commands.run(() -> sessionSwitch.end(none));
    }

    Optional<WatchedRun> watched() {
        return Optional.ofNullable(watched);
    }

    /// Ends the running cluster, and starts none.
    ///
    /// @return a task that blocks until the cluster has ended; any thread may run it
    public Runnable end() {
        int none = leave();
        notifications.progressEnded();
        view.attach(new EventHub(), null);
        Runnable ending = () -> sessionSwitch.end(none);
        commands.run(ending);
        return ending;
    }

    /// Free play has these timings from its next start on.
    void setTimings(TimingPreset timings) {
        freePlay = timings;
    }

    /// How the running cluster of free play began, or else how a new one begins.
    StartingPoint startingPoint() {
        return startingPoint == null ? usualStart() : startingPoint;
    }

    /// Ends the running cluster and starts one for free play.
    public void playFreely() {
        playFreely(usualStart());
    }

    /// Returns the empty cluster if the window was opened for free play or on stored data, because
    /// such users bring their own topics.
    private StartingPoint usualStart() {
        return options.welcomes() && options.data() == null
                ? StartingPoint.ORDERS
                : StartingPoint.EMPTY;
    }

    /// @param start only the empty starting point opens the user's data folder
    void playFreely(StartingPoint start) {

        Path data = start == StartingPoint.EMPTY ? options.data() : null;
        bar.breadcrumb(() -> data == null ? "" : say("Cluster in %s", data));
        ClusterSetup setup = start.setup(choice.setup());
        Topology topology = setup.forWindow().topology();
        TimingPreset timings = freePlay;
        replace(
                hub -> new FreePlayStart(setup).fresh(timings, data, choice.kept(), hub),
                null,
                null,
                started -> {
                    if (data == null) {
                        keepScript(started, topology, null);
                    }
                    fill(started, start.actions());
                });
        startingPoint = start;
    }

    /// Ends the running cluster, and continues one that is on the disk.
    void continueWith(StoredCluster stored) {
        bar.breadcrumb(() -> "");
        FreePlayStart start = new FreePlayStart(choice.setup());
        replace(
                hub -> start.continued(stored, hub),
                null,
                null,
                started -> {
                    if (started.kept().isEmpty()) {
                        changes = new OwnChanges(started.run().executor().actionLog(), true);
                    }
                    fill(started, started.plan().orElseThrow().startingActions());
                });
    }

    private void fill(Session started, List<Action> actions) {
        started.fill(
                actions, why -> showError(say("The run stopped early: %s.", why)), this::failed);
    }

    /// Returns the starting point of free play; empty after the user's first action.
    public Optional<StartingPoint> untouchedStart() {
        Session running = current.session();
        boolean hasActed =
                running != null
                        && running.run().executor().actionLog().newest().stream()
                                .anyMatch(done ->
                                        !done.scripted()
                                                && !(done.action() instanceof Action.Time));
        return hasActed ? Optional.empty() : Optional.ofNullable(startingPoint);
    }

    private void failed(Throwable fault) {
        Platform.runLater(notifications::progressEnded);
        showError(say("The cluster stopped with an internal error: %s", fault.getMessage()));
    }

    private void showError(String sentence) {
        Platform.runLater(() -> notifications.error(sentence));
    }

    /// Plays a lesson.
    ///
    /// @param chapter the chapter of the first step for the student, from 1; earlier steps are
    ///   replayed without questions
    /// @param step its number in the chapter, from 1
    void play(Lesson lesson, int chapter, int step) {
        autoWork.reset();
        if (lesson.isPuzzle()) {
            playPuzzle(lesson);
            return;
        }
        if (lesson.isChallenge()) {
            playChallenge(lesson, Map.of());
            return;
        }

        TimingPreset timings = timingsOf(lesson);
        bar.breadcrumbOfLesson(lesson.title());
        playLesson(
                lesson,
                timings,
                null,
                (started, begun) ->
                        chapter == 1 && step == 1
                                ? begun
                                : shortcut(started, begun, chapter, step));
    }

    private void playPuzzle(Lesson lesson) {
        bar.breadcrumbOfLesson(lesson.title());
        lessonModel.puzzle().begin(lesson);
        playLesson(
                new PuzzleLessons(lesson).unsolved(),
                timingsOf(lesson),
                null,
                (started, begun) -> {
                    PuzzlePlay begins =
                            new PuzzlePlay(
                                    lesson,
                                    begun,
                                    started.player().orElseThrow(),
                                    lessonModel,
                                    Objects.requireNonNull(lessonLayout)::open);
                    puzzle = begins;
                    return begins.attempt();
                });
    }

    /// The first half of a puzzle; empty for none, or while its cluster starts.
    Optional<PuzzlePlay> puzzle() {
        return Optional.ofNullable(puzzle);
    }

    /// Returns a callback that credits achievements to the lesson that is current now, even after
    /// the window has left it. The callback ignores the achievements of *Auto*.
    private Consumer<Achievement> reporter() {
        if (modes.current() instanceof Mode.Played played) {
            return each -> {
                if (autoWork.attribute(each)) {
                    progress.accept(new ProgressEvent(played.file(), played.lesson(), each));
                } else if (!lessonModel.auto().isPlaying()) {
                    notifications.info(
                            say("Auto has played a part of this, so it does not count as done."));
                }
            };
        }
        return _ -> {};
    }

    /// Plays the first screen.
    void playWelcome(Lesson lesson) {
        bar.breadcrumbOfLesson(lesson.title());
        // Broker 1 then is the controller. So the first kill of the leader needs no new controller.
        playLesson(
                lesson,
                timingsOf(lesson),
                null,
                ClusterConfig::repeatable,
                (_, begun) -> new WelcomePlay(begun));
    }

    /// Starts a challenge.
    ///
    /// @param values the settings that the student has chosen in an earlier attempt; empty for a
    ///   fresh start
    void playChallenge(Lesson lesson, Map<String, String> values) {
        if (values.isEmpty()) {
            autoWork.reset();
        }
        bar.breadcrumbOfLesson(lesson.title());
        lessonModel.challenge().begin(lesson, !values.isEmpty());
        playLesson(
                lesson,
                timingsOf(lesson),
                null,
                (started, begun) -> {
                    ChallengePlay begins =
                            new ChallengePlay(begun, started, lessonModel, values, view.playback());
                    challenge = begins;
                    return begins;
                });
    }

    /// The current challenge; null for none, or while its cluster starts.
    @Nullable ChallengePlay challenge() {
        return challenge;
    }

    private TimingPreset timingsOf(Lesson lesson) {
        return options.timings() == null ? lesson.timings() : options.timings();
    }

    private static Audience shortcut(Session started, LessonPlay begun, int chapter, int step) {
        started.setReplaying(true);
        begun.catchUp(new StepPosition(chapter, step));
        return new StepSkip(begun, chapter, step, () -> started.setReplaying(false));
    }

    /// @param audience creates the receiver of the player's events
    void playLesson(
            Lesson lesson,
            TimingPreset timings,
            @Nullable Origin origin,
            BiFunction<Session, LessonPlay, Audience> audience) {
        playLesson(lesson, timings, origin, UnaryOperator.identity(), audience);
    }

    private void playLesson(
            Lesson lesson,
            TimingPreset timings,
            @Nullable Origin origin,
            UnaryOperator<ClusterConfig> change,
            BiFunction<Session, LessonPlay, Audience> audience) {
        lessonModel.begin(lesson.title(), List.of());
        Consumer<Achievement> achieved = reporter();
        EventHub rightHub = new EventHub();
        ClusterSetup ports = choice.setup();
        replace(
                hub -> Session.open(lesson, timings, ports, hub, rightHub, change),
                origin,
                lesson.sideBySide() == null ? null : rightHub,
                started -> {
                    // A fork of a puzzle would have neither its rules nor its goal.
                    if (!lesson.isPuzzle()) {
                        keepScript(started, lesson.topology(), lesson);
                    }
                    if (origin == null) {
                        started.cluster().clock().setSlowdown(options.slowdown());
                    }
                    LessonLayout shows = Objects.requireNonNull(lessonLayout);
                    shows.followRight(started.player().orElseThrow());
                    LessonPacing pacing = shows.begin(started);
                    LessonPlay begun =
                            new LessonPlay(
                                    lesson,
                                    lessonModel,
                                    view.model()::snapshot,
                                    task -> Platform.runLater(() -> review().runOrPostpone(task)),
                                    directive -> {
                                        focus.follow(directive);
                                        shows.follow(directive);
                                    },
                                    pacing);
                    begun.setOnAchievement(achieved);
                    play = begun;
                    started.play(
                            audience.apply(started, begun),
                            fault -> {
                                Platform.runLater(notifications::progressEnded);
                                begun.fail(fault);
                            });
                });
    }

    /// Starts free play that first repeats the actions of another run.
    ///
    /// @param replay has these actions, and may have two clusters
    void replayFreePlay(
            Lesson replay,
            TimingPreset timings,
            @Nullable Origin origin,
            Function<Session, Audience> audience) {

        bar.breadcrumb(() -> "");
        ClusterSetup ports = choice.setup();
        EventHub rightHub = new EventHub();
        replace(
                hub ->
                        Session.open(
                                replay, timings, ports, hub, rightHub, UnaryOperator.identity()),
                origin,
                replay.sideBySide() == null ? null : rightHub,
                started -> {
                    keepScript(started, replay.topology(), null);
                    started.follow(ClusterPlan.of(replay.topology(), timings));
                    view.showSides(started);
                    started.play(audience.apply(started), this::failed);
                });
    }

    /// Plays a lesson unattended, and then continues as free play.
    ///
    /// @param then receives the cluster's time at which the user takes over
    public void playFreelyAfter(Lesson lesson, LongConsumer then) {
        replayFreePlay(
                lesson.repeatable(),
                lesson.timings(),
                null,
                started -> {
                    started.setReplaying(true);
                    return new Audience() {
                        @Override
                        public void onEnd(LessonOutcome outcome) {
                            long endMs = started.cluster().clock().nowMs();
                            started.setReplaying(false);
                            Platform.runLater(() -> {
                                if (started != current.session()) {
                                    return;
                                }
                                notifications.progressEnded();
                                if (outcome.broken().isEmpty()) {
                                    then.accept(endMs);
                                } else {
                                    notifications.error(
                                            say("The run stopped early: %s.", outcome.broken()));
                                }
                            });
                        }
                    };
                });
        notifications.begin(say("Playing the lesson up to its end …"));
    }

    /// Runs a computation in the background, and passes its result to the callback. Drops the
    /// result if another run starts meanwhile.
    <T> void ask(Supplier<T> question, Consumer<T> then) {
        int mine = sessionSwitch.latest();
        commands.ask(
                question,
                answer -> {
                    if (mine == sessionSwitch.latest()) {
                        then.accept(answer);
                    }
                },
                notifications::failed);
    }

    // ---- one at a time -------------------------------------------------------------------------

    /// Ends the running cluster and starts another. The window shows its events from the first one
    /// on.
    ///
    /// @param origin the fork that starts this run; null for none
    /// @param rightHub gets the events of a second cluster; null for none
    private void replace(
            Function<EventHub, Session> open,
            @Nullable Origin origin,
            @Nullable EventHub rightHub,
            Consumer<Session> then) {
        EventHub hub = new EventHub();
        int mine = leave();
        view.attach(hub, origin);
        if (rightHub != null) {
            view.attachRight(rightHub);
        }
        if (origin == null) {
            notifications.progressEnded();
        }
        commands.ask(
                () -> sessionSwitch.start(mine, () -> open.apply(hub)),
                started -> {
                    if (started != null && mine == sessionSwitch.latest()) {
                        started(started);
                        then.accept(started);
                    }
                },
                failure -> {
                    LOG.warn("The cluster did not start", failure.getCause());
                    if (mine == sessionSwitch.latest()) {
                        notStarted(failure);
                    }
                });
    }

    /// Reports a failed start. A lesson shows the error until the user tries again; otherwise a
    /// notification shows it.
    private void notStarted(Exception failure) {
        if (lessonModel.phaseProperty().get() == LessonModel.Phase.IDLE) {
            notifications.failed(failure);
        } else {
            notifications.progressEnded();
            lessonModel.fail(say("The cluster did not start: %s", failure.getMessage()));
        }
    }

    /// Detaches the window from the running cluster, because its mode ends. The cluster stops when
    /// the next one starts, or with [#end].
    public void detach() {
        leave();
    }

    /// Detaches the window from the current run and lesson.
    ///
    /// @return the number of the next request to start or end a session
    private int leave() {
        if (hasWork()) {
            kept().ifPresent(folder -> folder.setWanted(true));
        }
        watched().ifPresent(run -> commands.run(run::close));
        watched = null;
        current.replace(null);
        if (lessonLayout != null) {
            lessonLayout.showOneCluster();
        }
        bar.ports(PortOffer.NONE);

        changes = null;
        startingPoint = null;
        leaveLesson();
        return sessionSwitch.next();
    }

    private void leaveLesson() {
        if (play != null) {
            play.leave();
            play = null;
            challenge = null;
            puzzle().map(PuzzlePlay::end).ifPresent(commands::run);
            puzzle = null;
            focus.reset();
            review().forget();
        }
    }

    /// Whether free play can go on with the running lesson's cluster.
    boolean canHandOver() {
        return current.session() != null && view.right() == null;
    }

    /// Makes the cluster of a finished lesson the cluster of free play, which the user can fork and
    /// save.
    void handOver() {
        Session running = Objects.requireNonNull(current.session());
        Topology topology = running.player().orElseThrow().lesson().topology();
        leaveLesson();
        bar.breadcrumb(() -> "");
        OwnChanges made = changes;
        keepScript(running, topology, null);
        changes = made;
        running.follow(ClusterPlan.of(topology, running.run().timings()));
    }

    /// Stores the script that a fork needs. Call it only for a cluster that started empty.
    ///
    /// @param lesson null for free play
    private void keepScript(Session started, Topology topology, @Nullable Lesson lesson) {
        ActionLog log = started.run().executor().actionLog();
        SideBySide sides = started.player().map(each -> each.lesson().sideBySide()).orElse(null);
        changes = new OwnChanges(log, !Objects.requireNonNull(lessonLayout).isShown());
        travel.branches()
                .running()
                .setScript(new Script(topology, lesson, started.run().timings(), log, sides));
    }

    private void started(Session started) {
        current.replace(started);
        view.show(started.run());

        bar.ports(choice.offer(started.cluster()));
        choice.announce(started, notifications);
        onStarted.run();
    }

    /// Shows a refusal as a warning, except in a lesson, which explains its own refusals.
    private void refused(Refusal refusal) {
        if (modes.played().isEmpty()) {
            notifications.warning(Session.sentence(say(refusal.text())));
        }
    }

    /// Ends the running cluster for good. Blocks until it has ended.
    public void close() {
        puzzle().map(PuzzlePlay::end).ifPresent(Runnable::run);
        int none = leave();
        commands.close();
        sessionSwitch.end(none);
    }

    // ---- the person ----------------------------------------------------------------------------

    void continueLesson() {
        if (play != null && !review().goForward()) {
            play.continueLesson();
        }
    }

    void endQuestion() {
        if (play != null && !review().goForward()) {
            play.endQuestion();
        }
    }

    /// Passes a subject that the user has picked to the lesson, because it may answer a question.
    private void picked(Subject thing) {
        if (play != null) {
            play.picked(thing);
        }
    }
}
