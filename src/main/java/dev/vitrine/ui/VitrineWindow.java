package dev.vitrine.ui;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Action.AddBroker;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.PanelText;
import dev.vitrine.live.EventHub;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.recording.Recording;
import dev.vitrine.text.Texts;
import dev.vitrine.ui.action.AddActions;
import dev.vitrine.ui.action.BrokerActions;
import dev.vitrine.ui.action.FaultActions;
import dev.vitrine.ui.action.InspectorActions;
import dev.vitrine.ui.action.TimeActions;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.LanguageChange;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.ScreenFit;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.common.WindowPreferences.Layout;
import dev.vitrine.ui.course.Challenges;
import dev.vitrine.ui.course.GlossaryActions;
import dev.vitrine.ui.course.LessonFocus;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.course.Sessions;
import dev.vitrine.ui.course.StageRecordings;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.course.UserLessons;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.RecordHighlight;
import dev.vitrine.ui.export.Films;
import dev.vitrine.ui.export.PictureExport;
import dev.vitrine.ui.export.TextExport;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.lecture.Lecture;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.panel.AddPopovers;
import dev.vitrine.ui.panel.BusyNotice;
import dev.vitrine.ui.panel.Drawer;
import dev.vitrine.ui.panel.FaultForms;
import dev.vitrine.ui.panel.InspectorPanel;
import dev.vitrine.ui.panel.LessonList;
import dev.vitrine.ui.panel.LessonPanel;
import dev.vitrine.ui.panel.MetricRow;
import dev.vitrine.ui.panel.TimeBar;
import dev.vitrine.ui.panel.ZoomControl;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunFiles;
import dev.vitrine.ui.run.RunIncidents;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.run.TimeTravel;
import dev.vitrine.ui.view.View;
import dev.vitrine.ui.view.charts.ChartsView;
import dev.vitrine.ui.view.checks.ChecksView;
import dev.vitrine.ui.view.groups.GroupsView;
import dev.vitrine.ui.view.ledger.LedgerView;
import dev.vitrine.ui.view.logs.LogsView;
import dev.vitrine.ui.view.logs.StageRecords;
import dev.vitrine.ui.view.quorum.QuorumView;
import dev.vitrine.ui.view.timeline.TimelineView;
import dev.vitrine.ui.view.transactions.TransactionsView;
import dev.vitrine.ui.view.why.WhyView;
import dev.vitrine.ui.view.wire.WireView;

import javafx.application.Platform;
import javafx.geometry.Dimension2D;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.Window;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The main window. Creates all parts and connects them. All methods are for the JavaFX thread.
public final class VitrineWindow implements AutoCloseable {
    private static final double STAGE_WIDTH_MIN = 360;
    private static final double STAGE_HEIGHT_MIN = 260;
    private static final double ZOOM_MARGIN = 6;

    /// The topic in client commands while there is none.
    private static final String FIRST_TOPIC = "orders";

    private final BusyNotice busy = new BusyNotice();
    private final StartOptions options;
    private final WindowPreferences preferences;
    private final Commands commands = new Commands(Platform::runLater, this::showError);
    private final RunView view = new RunView(commands);
    private final WindowModel model = view.model();
    private final DrawingView stage = view.stage();
    private final TimeTravel travel = view.travel();
    private final LessonModel lesson = new LessonModel();
    private final WindowRegions regions = new WindowRegions();
    private final TopBar bar = new TopBar();
    private final ZoomControl zoom = new ZoomControl(view.layout(), this::redrawZoomed);
    private final InspectorPanel inspector;
    private final Panels panels;
    private final WhyView why = new WhyView();
    private final ChecksView checks = new ChecksView();
    private final MetricRow metrics = new MetricRow(this::askWhy, this::openCharts);
    private final Drawer drawer;
    private final AddPopovers popovers;
    private final Overlays overlays;
    private final Notifications notifications;
    private final FilePrompt files = new FilePrompt(this::window);
    private final TextExport exports;
    private final RunFiles runFiles;
    private final TimeActions time;
    private final RunIncidents incidents;
    private final TimeBar timeBar;
    private final Films films;
    private final Scene scene;
    private final CurrentSession current;
    private final FaultActions faults;
    private final BrokerActions brokers;
    private final Sessions sessions;
    private final LessonFocus focus;
    private final LessonLayout lessonLayout;
    private final Lessons lessons;
    private final Challenges challenges;
    private final StageRecordings stages;

    /// The glossary over the panels. The lesson view has its own.
    private final GlossaryPanel panelsGlossary;

    private final ScaledRoot root;
    private final Appearance appearance;
    private final FocusOrder parts;
    private final Lecture lecture;

    public VitrineWindow(
            StartOptions options, WindowPreferences preferences, LessonLibrary library) {
        this.options = options;
        this.preferences = preferences;
        notifications = new Notifications(stage);
        exports = new TextExport(files, notifications);
        current = new CurrentSession(commands, notifications, travel);
        incidents = new RunIncidents(travel, view::now, model, notifications);
        runFiles =
                new RunFiles(
                        travel, files, commands, notifications, this::askBeforeEnd, this::show);
        time = new TimeActions(current, travel, commands, notifications, runFiles, this::fork);
        timeBar = new TimeBar(time, ZoneId.systemDefault());
        films = new Films(timeBar, travel, files, commands, notifications, model, view.layout());
        faults = new FaultActions(current);
        popovers = new AddPopovers(regions.root(), model::snapshot, new AddActions(current));
        overlays = new Overlays(this::playFreely, popovers);
        FaultForms forms = new FaultForms(popovers, model, faults::apply, faults::end);
        timeBar.onLinks(forms::links);
        inspector =
                new InspectorPanel(
                        model,
                        new InspectorActions(
                                model,
                                current,
                                popovers,
                                faults,
                                this::askWhy,
                                () -> openTab("wire")),
                        forms);
        brokers = new BrokerActions(model, faults, inspector, stage, notifications);
        drawer = new Drawer(model, views());
        focus = new LessonFocus(model, view.layout(), stage, this::openTab);
        sessions =
                new Sessions(options, view, lesson, bar, notifications, commands, current, focus);
        lessons =
                new Lessons(
                        options.inItsLanguage(library, preferences),
                        preferences,
                        lesson,
                        sessions,
                        commands,
                        notifications,
                        this::showLessonView,
                        () -> bar.backToLesson(""));
        challenges = new Challenges(sessions, lesson, current, notifications, runFiles);
        UserLessons own = new UserLessons(lessons, travel, files, exports, commands, notifications);
        stages = new StageRecordings(lessons.library().folder(), commands, notifications::error);
        panelsGlossary = glossaryPanel();
        lessonLayout =
                new LessonLayout(
                        lesson,
                        new StageRecords(current.logs(), System::nanoTime),
                        regions.frame(),
                        lessonViewActions(),
                        current,
                        brokers::act,
                        lessonPictures(),
                        lessonList(own),
                        glossaryPanel(),
                        notifications::cover);
        sessions.setLessonLayout(lessonLayout);
        sessions.setDiscardQuestion(overlays::askToDiscard);
        timeBar.onSaveActions(own::saveActions);
        LessonPanel lessonPanel = new LessonPanel(lesson, lessons, lessonList(own));
        lessonPanel.followWhile(regions.frame().visibleProperty());
        panels =
                new Panels(
                        preferences,
                        lesson.phaseProperty().isNotEqualTo(LessonModel.Phase.IDLE),
                        lessonPanel,
                        inspector,
                        new VBox(films.bar(), timeBar),
                        drawer,
                        regions.frame());
        root = new ScaledRoot(regions.root());
        scene = new Scene(root, preferences.width(), preferences.height());
        appearance = new Appearance(scene, root, preferences);
        parts = new FocusOrder(scene, this::parts);
        lecture = new Lecture(lesson, scene, lectureRoom());
        arrange();
        connect();
    }

    private LessonViewActions lessonViewActions() {
        return new LessonViewActions(
                lessons,
                challenges,
                this::layout,
                this::explore,
                () -> lecture.start(),
                this::askWhy,
                this::openTab,
                this::saveAnswers);
    }

    private LectureRoom lectureRoom() {
        return new LectureRoom(
                lesson,
                lessons,
                lessonLayout,
                overlays,
                appearance,
                notifications,
                this::glossary,
                this::showLessonView);
    }

    private void redrawZoomed() {
        preferences.level(view.layout().chosen());
        stage.redraw();
    }

    private void showError(String sentence) {
        notifications.error(sentence);
    }

    /// Writes the file that a teacher reads with the command `answers`.
    private void saveAnswers(String name) {
        exports.save(
                say("Answers"),
                AnswerSheet.fileName(name),
                new AnswerSheet(name, preferences.answers()).write());
    }

    private LessonList lessonList(UserLessons own) {
        return new LessonList(
                lesson.phrasesProperty(),
                lessons.catalogueProperty(),
                lessons.chosenProperty(),
                lessons::start,
                own,
                new GlossaryActions(lesson, this::glossary));
    }

    private GlossaryPanel glossaryPanel() {
        return new GlossaryPanel(
                lesson, lessons.catalogueProperty(), stages, file -> lessons.start(file, 1));
    }

    /// The glossary of the layout that is shown.
    GlossaryPanel glossary() {
        return lessonLayout.isShown() ? lessonLayout.view().glossary() : panelsGlossary;
    }

    /// The views that a step of a lesson can show beside the stage.
    private List<View> lessonPictures() {
        return List.of(
                new TimelineView(exports::save, travel::goTo, this::runStartMs),
                new LogsView(current.logs(), ZoneId.systemDefault()),
                new GroupsView(this::runStartMs),
                new TransactionsView(this::runStartMs),
                new LedgerView(current.ledger(), this::mark),
                new QuorumView(),
                new WireView(current::bytes),
                new ChartsView(this::askWhy));
    }

    private List<View> views() {
        List<View> views = new ArrayList<>(lessonPictures());
        views.addAll(List.of(checks, why));
        return views;
    }

    private long runStartMs() {
        return travel.recording().firstMs();
    }

    private List<Node> parts() {
        return List.of(
                bar.row(),
                panels.panel(Side.LEFT),
                stage,
                panels.panel(Side.RIGHT),
                timeBar,
                drawer.getCenter());
    }

    private void arrange() {
        regions.stagePlace().getChildren().setAll(notifications.pane(), zoom);
        StackPane.setAlignment(zoom, Pos.BOTTOM_RIGHT);
        StackPane.setMargin(zoom, new Insets(0, ZOOM_MARGIN, ZOOM_MARGIN, 0));
        VBox top = new VBox(bar.row(), metrics);
        regions.frame().setTop(top);
        top.heightProperty()
                .subscribe(height ->
                        StackPane.setMargin(
                                panelsGlossary, new Insets(height.doubleValue(), 0, 0, 0)));
        metrics.setVisible(preferences.isOpen("metrics"));
        StackPane.setAlignment(panelsGlossary, Pos.CENTER_RIGHT);
        panelsGlossary
                .openProperty()
                .addListener((of, before, now) -> {
                    if (!now) {
                        stage.requestFocus();
                    }
                });
        regions.root().getChildren().addAll(panelsGlossary, lessonLayout.view());
        regions.root().getChildren().add(busy);
        regions.root().getChildren().addAll(overlays.nodes());
        regions.root().getChildren().add(lecture.cover());
        stage.setId("stage");
        view.layout().choose(preferences.level());
    }

    private void connect() {
        view.setListener(new RunPanels());
        stage.setOnAction(brokers::act);
        stage.setMinSize(STAGE_WIDTH_MIN, STAGE_HEIGHT_MIN);
        drawer.setOnAction(brokers::act);
        drawer.setOnWhy(line -> {
            why.ask(line);
            panels.openTab(why.id());
        });
        drawer.setOnMoment(line -> incidents.goTo(line.atMs(), line.about()));
        model.headlineProperty().subscribe(bar::show);
        bar.onTrouble(trouble -> incidents.goTo(trouble.fromMs(), trouble.about()));
        bar.onAddBroker(() -> current.command(now -> now.perform(new AddBroker())));
        bar.onTimings(overlays::showTimings);
        bar.onBackToLesson(this::showLessonView);
        bar.onViolated(() -> panels.openTab(checks.id()));
        bar.onAddTopic(popovers::topic);
        bar.onAddProducer(popovers::producer);
        bar.onAddConsumer(popovers::consumer);
        bar.onCopy(
                this::copy,
                () -> Forms.topics(model.snapshot()).stream().findFirst().orElse(FIRST_TOPIC));
        ViewActions view =
                new ViewActions(
                        overlays,
                        lessons,
                        lecture,
                        this::glossary,
                        this::exportPicture,
                        this::toggleProjector);
        ViewMenu menu = new ViewMenu(appearance, view);
        menu.fill(bar.viewMenu());
        menu.fill(lessonLayout.view().look());
        new Keys(
                        scene,
                        new KeyActions(
                                model,
                                current,
                                brokers,
                                faults,
                                time,
                                travel,
                                incidents,
                                notifications),
                        new WindowKeyActions(
                                view,
                                appearance,
                                zoom,
                                panels,
                                parts,
                                overlays,
                                this::askWhy,
                                this::copyAddress,
                                this::toggleMetrics),
                        new LessonKeyActions(lesson, lessons, lessonLayout, panels, lecture))
                .install();
        appearance.onChange(this::applyStyle);
        lessons.onLanguage(this::renewTexts);
    }

    /// Shows all texts in another language.
    ///
    /// @param renewed from [dev.vitrine.text.Texts#use]
    private void renewTexts(UnaryOperator<String> renewed) {
        model.renew();
        bar.renew();
        timeBar.renew();
        films.bar().renew();
        zoom.show();
        show(model.snapshot(), model.nowMs());
        new LanguageChange(renewed).apply(regions.root());
    }

    private void playFreely(TimingPreset with) {
        overlays.hide();
        askBeforeEnd(() -> sessions.playFreely(with));
    }

    private void askBeforeEnd(Runnable ending) {
        sessions.askBeforeEnd(ending);
    }

    private void openCharts() {
        openTab("charts");
    }

    private void openTab(String id) {
        panels.openTab(id);
    }

    private void askWhy() {
        why.askOfSelection();
        panels.openTab(why.id());
    }

    private void askWhy(long change) {
        why.ask(change);
        panels.openTab(why.id());
    }

    public Scene scene() {
        return scene;
    }

    DrawingView stage() {
        return stage;
    }

    Appearance appearance() {
        return appearance;
    }

    TopBar bar() {
        return bar;
    }

    FilePrompt files() {
        return files;
    }

    Drawer drawer() {
        return drawer;
    }

    Panels panels() {
        return panels;
    }

    WindowModel model() {
        return model;
    }

    public LessonModel lesson() {
        return lesson;
    }

    Lessons lessons() {
        return lessons;
    }

    public void showLessonView() {
        challenges.refresh();
        bar.backToLesson("");
        lessonLayout.shownProperty().set(true);
        // The button that led here disappears, and some other button would get the focus.
        lessonLayout.view().focusText();
    }

    /// Shows the cluster of the lesson with all panels.
    private void explore() {
        lecture.end();
        bar.backToLesson("‹ " + lesson.say(PanelText.BACK_TO_LESSON));
        lessonLayout.shownProperty().set(false);
    }

    Lecture lecture() {
        return lecture;
    }

    public LessonLayout layout() {
        return lessonLayout;
    }

    /// Shows a snapshot.
    ///
    /// @param nowMs the engine's time
    void show(Snapshot snapshot, long nowMs) {
        view.show(snapshot, nowMs);
    }

    /// Lets the bars, panels and the lesson view follow the run.
    private final class RunPanels implements RunView.Listener {
        @Override
        public void onFrame(long frameMs) {
            Session running = session();
            busy.setVisible(running != null && running.cluster().isLagging());
            drawer.view().frame(frameMs);
            lessonLayout.frame(frameMs);
        }

        @Override
        public void onSnapshot(Snapshot snapshot, long nowMs) {
            current.observe(snapshot);
            drawer.show(snapshot, nowMs);
            metrics.show(snapshot, nowMs);
            lessonLayout.show(snapshot, nowMs);
            showTime();
        }

        @Override
        public void onTick() {
            showTime();
        }

        @Override
        public void onAnotherRun() {
            why.askOfSelection();
        }
    }

    private void show(Recording run) {
        sessions.show(run);
    }

    void fork() {
        sessions.fork();
    }

    private Window window() {
        return scene.getWindow();
    }

    TimeTravel travel() {
        return travel;
    }

    private void showTime() {
        incidents.update();
        timeBar.show(view.time(incidents.marks()));
    }

    /// The shown cluster; null while it starts.
    @Nullable Session session() {
        return current.session();
    }

    /// Shows the window and starts the cluster.
    void open(Stage on) {
        show(on);
        lessons.begin();
        Path lesson = options.lesson();
        Path run = options.run();
        if (run != null) {
            bar.breadcrumb(() -> say("Opening %s …", run.getFileName()));
            showTime();
            runFiles.open(run, sessions::playFreely);
        } else if (lesson != null ? !lessons.start(lesson, 1) : !welcomes()) {
            sessions.playFreely();
        }
        lessonLayout.shownProperty().subscribe(this::storeLayout);
    }

    /// Opens the first screen, unless the user wants to explore.
    private boolean welcomes() {
        boolean explores = preferences.layout().equals(Optional.of(Layout.EXPLORE));
        if (!options.welcomes() || explores || !lessons.welcome()) {
            return false;
        }
        showLessonView();
        lessonLayout.view().showLessons(!preferences.isFirstVisit());
        return true;
    }

    private void storeLayout(boolean isLessonShown) {
        preferences.layout(isLessonShown ? Layout.LESSONS : Layout.EXPLORE);
    }

    /// Shows the events of a hub, without a cluster for commands.
    void watch(Stage on, EventHub hub) {
        show(on);
        view.attach(hub, null);
    }

    private void show(Stage on) {
        on.setTitle("Vitrine");
        on.getIcons().addAll(WindowIcon.all());
        on.setScene(scene);
        on.setMinWidth(ScaledRoot.WIDTH_MIN);
        on.setMinHeight(ScaledRoot.HEIGHT_MIN);
        on.show();
        scene.widthProperty().subscribe((was, now) -> keepSize());
        scene.heightProperty().subscribe((was, now) -> keepSize());
        stage.requestFocus();
        view.start();
    }

    private void keepSize() {
        if (!lesson.lectureProperty().get()) {
            Dimension2D size =
                    ScreenFit.toStore(
                            new Dimension2D(preferences.width(), preferences.height()),
                            new Dimension2D(scene.getWidth(), scene.getHeight()),
                            Screen.getPrimary().getVisualBounds());
            preferences.size(size.getWidth(), size.getHeight());
        }
    }

    // ---- what a person asks for ----------------------------------------------------------------

    private void exportPicture() {
        PictureExport.ask(scene, appearance, files, notifications);
    }

    private void copyAddress() {
        copy(bar.bootstrap());
    }

    /// Hides or shows the row of metrics.
    private void toggleMetrics() {
        metrics.setVisible(!metrics.isVisible());
        preferences.open("metrics", metrics.isVisible());
    }

    private void copy(String text) {
        if (!text.isEmpty()) {
            Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text));
            notifications.info(say("Copied: %s", text));
        }
    }

    private void applyStyle(Appearance.Style style) {
        stage.setTheme(style.theme());
        films.setTheme(style.theme());
        stage.setResolution(style.factor());
        stage.setTravelMs(style.still() ? 0 : DrawingView.TRAVEL_MS);
        drawer.setTheme(style.theme());
        drawer.view().setResolution(style.factor());
        inspector.setTheme(style.theme());
        metrics.applyTheme(style.theme(), style.factor());
        lessonLayout.applyTheme(style);
        panelsGlossary.applyTheme(style.theme(), style.factor());
    }

    /// In projector mode the stage gets more room. The panels are restored afterwards.
    void toggleProjector() {
        boolean projector = !appearance.isForProjector();
        panels.setProjector(projector);
        appearance.setProjector(projector);
    }

    /// Highlights records in all drawings and selects the first partition that has some.
    private void mark(RecordHighlight highlight) {
        model.marksProperty().set(highlight);
        highlight.ranges().keySet().stream()
                .findFirst()
                .ifPresent(id ->
                        model.selectionProperty()
                                .set(new Subject.OfPartition(id.topic(), id.partition())));
    }

    /// Ends the cluster. Blocks until the cluster has ended.
    @Override
    public void close() {
        lecture.close();
        view.stop();
        films.close();
        popovers.hide();
        preferences.save();
        lessons.close();
        sessions.close();
        view.close();
        appearance.close();
        Texts.use(LessonLibrary.ENGLISH, Map.of(), Map.of());
    }

    Notifications notifications() {
        return notifications;
    }

    Snapshot shown() {
        return model.snapshot();
    }
}
