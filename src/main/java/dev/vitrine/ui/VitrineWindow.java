package dev.vitrine.ui;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.details.logs.StageRecords;
import dev.vitrine.presenter.AutoModel;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.support.failure.FailureLog;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.action.AddActions;
import dev.vitrine.ui.action.FaultActions;
import dev.vitrine.ui.action.OfferActions;
import dev.vitrine.ui.action.SettingActions;
import dev.vitrine.ui.action.StageDrag;
import dev.vitrine.ui.action.StageMenu;
import dev.vitrine.ui.catalogue.CoursePage;
import dev.vitrine.ui.catalogue.LessonAccess;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.Keys;
import dev.vitrine.ui.command.MenuItems;
import dev.vitrine.ui.command.Scope;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.UnsavedWork;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.console.StageLight;
import dev.vitrine.ui.course.AutoPlay;
import dev.vitrine.ui.course.CardPictures;
import dev.vitrine.ui.course.Challenges;
import dev.vitrine.ui.course.ClusterChoice;
import dev.vitrine.ui.course.FirstRun;
import dev.vitrine.ui.course.Forks;
import dev.vitrine.ui.course.FreePlay;
import dev.vitrine.ui.course.FreePlaySides;
import dev.vitrine.ui.course.LessonFocus;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.course.Modes;
import dev.vitrine.ui.course.MyClusters;
import dev.vitrine.ui.course.Sessions;
import dev.vitrine.ui.course.StageRecordings;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.course.StoredSettings;
import dev.vitrine.ui.course.StudentProgress;
import dev.vitrine.ui.course.UserLessons;
import dev.vitrine.ui.course.Watching;
import dev.vitrine.ui.draw.AutoInputs;
import dev.vitrine.ui.draw.DoubleClicks;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.MenuClicks;
import dev.vitrine.ui.edit.Sharing;
import dev.vitrine.ui.effect.AutoRoom;
import dev.vitrine.ui.effect.ClusterCommands;
import dev.vitrine.ui.effect.FileCommands;
import dev.vitrine.ui.effect.FileOpener;
import dev.vitrine.ui.effect.LectureRoom;
import dev.vitrine.ui.effect.LessonCommands;
import dev.vitrine.ui.effect.LessonViewActions;
import dev.vitrine.ui.effect.OfferPages;
import dev.vitrine.ui.effect.RecordSender;
import dev.vitrine.ui.effect.RunFollower;
import dev.vitrine.ui.effect.StageClicks;
import dev.vitrine.ui.effect.StageLinks;
import dev.vitrine.ui.effect.TimeCommands;
import dev.vitrine.ui.effect.ViewCommands;
import dev.vitrine.ui.effect.WindowDirector;
import dev.vitrine.ui.export.Films;
import dev.vitrine.ui.export.PictureExport;
import dev.vitrine.ui.export.TextExport;
import dev.vitrine.ui.frame.FailureNotices;
import dev.vitrine.ui.frame.NewsActions;
import dev.vitrine.ui.frame.Overlays;
import dev.vitrine.ui.frame.Panels;
import dev.vitrine.ui.frame.RunTools;
import dev.vitrine.ui.frame.StillPanels;
import dev.vitrine.ui.frame.Toolbar;
import dev.vitrine.ui.frame.UnsavedNotice;
import dev.vitrine.ui.frame.ViewTabs;
import dev.vitrine.ui.frame.WindowRegions;
import dev.vitrine.ui.frame.WindowStage;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.lecture.Lecture;
import dev.vitrine.ui.lesson.AnswerSaving;
import dev.vitrine.ui.lesson.LessonSidebar;
import dev.vitrine.ui.lesson.LessonView;
import dev.vitrine.ui.model.StartingPoint;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.page.Comparisons;
import dev.vitrine.ui.page.CourseSwitch;
import dev.vitrine.ui.page.EditorSwitch;
import dev.vitrine.ui.page.ExerciseSwitch;
import dev.vitrine.ui.page.FullPage;
import dev.vitrine.ui.page.ModeParts;
import dev.vitrine.ui.page.WindowScope;
import dev.vitrine.ui.panel.AddPopovers;
import dev.vitrine.ui.panel.BusyNotice;
import dev.vitrine.ui.panel.FaultForms;
import dev.vitrine.ui.panel.OfferSource;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.TimeBar;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunFiles;
import dev.vitrine.ui.run.RunIncidents;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.run.TimeTravel;
import dev.vitrine.ui.side.Place;
import dev.vitrine.ui.side.SidePanel;
import dev.vitrine.ui.side.Sources;

import javafx.application.ConditionalFeature;
import javafx.application.Platform;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Scene;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The main window. Creates all parts and connects them; no part refers back to this class. Tests
/// read the fields that are not private. All methods are for the JavaFX thread.
public final class VitrineWindow implements AutoCloseable {
    private final StartOptions options;
    private final WindowPreferences preferences;
    private final Commands commands = new Commands(Platform::runLater, this::showError);
    private final WindowRegions regions = new WindowRegions();
    private final BusyNotice busy = new BusyNotice();
    private final LessonModel lesson = new LessonModel();
    final RunView view = new RunView(commands);
    final CommandSet commandSet = new CommandSet(this::scope);
    private final Toolbar toolbar = new Toolbar(commandSet);
    final RunTools bar = new RunTools(commandSet);
    final Notifications notifications = new Notifications(view.scaledStage());
    final CurrentSession current = new CurrentSession(commands, notifications, view.travel());
    private final FaultActions faults = new FaultActions(current);
    private final AddActions adding = new AddActions(current, notifications);
    private final RunIncidents incidents =
            new RunIncidents(view.travel(), view::now, view.model(), notifications);
    private final AddPopovers popovers =
            new AddPopovers(regions.root(), view.model()::snapshot, adding);

    private final Scene scene;
    final Appearance appearance;
    final FilePrompt files;
    final ViewTabs tabs;
    private final RecordSender records;
    private final OfferActions offers;
    private final LessonFocus focus;
    final Modes modes = new Modes();
    final LessonList list;
    final StudentProgress progress;
    final Sessions sessions;
    final FreePlay freePlay;
    final Forks forks;
    final Overlays overlays;
    private final RunFiles runFiles;
    private final MyClusters clusters;
    private final TimeBar timeBar;
    private final Films films;
    private final StageMenu stageMenu;
    final Lessons lessons;
    private final NewsActions news;
    private final Challenges challenges;
    private final Comparisons comparisons;
    private final CardPictures cardPictures;
    private final LessonLayout layout;
    private final LessonSidebar sidebar;
    final Panels panels;
    final Lecture lecture;
    final AutoPlay autoPlay;
    private final RunFollower follower;
    final CourseSwitch course;
    private final FullPage fullPage;
    private final ExerciseSwitch exercises;
    private final EditorSwitch editor;
    private final Sharing sharing;
    private final UnsavedNotice unsaved;
    private final UnsavedWork work;
    private final WindowScope scope;
    private final FileOpener opener;

    /// The glossary over the panels. The lesson view has its own.
    final GlossaryPanel glossary;

    public VitrineWindow(
            StartOptions options, WindowPreferences preferences, LessonLibrary library) {
        this.options = options;
        this.preferences = preferences;
        WindowModel model = view.model();
        TimeTravel travel = view.travel();
        ScaledRoot root = new ScaledRoot(regions.root());
        scene = new Scene(root, preferences.width(), preferences.height());
        appearance = new Appearance(scene, root, preferences);
        files = new FilePrompt(scene::getWindow, notifications::error);
        TextExport exports = new TextExport(files, notifications);
        records = new RecordSender(model, current, notifications, popovers);
        tabs = new ViewTabs(view, current, new SidePanel(sources(exports)));

        // The run, and the parts that act on it.
        focus = new LessonFocus(model, view.layout(), view.stage(), tabs::choose);
        ClusterChoice choice = new ClusterChoice(options.cluster(), preferences);
        LessonLibrary translated = options.inItsLanguage(library, preferences);
        list = new LessonList(translated, preferences, lesson, commands, notifications);
        progress = new StudentProgress(list, preferences);
        sessions =
                new Sessions(
                        options,
                        choice,
                        view,
                        lesson,
                        bar,
                        notifications,
                        commands,
                        current,
                        focus,
                        modes,
                        progress::store);
        freePlay = new FreePlay(modes, sessions);
        overlays = new Overlays(freePlay::restart, popovers);
        unsaved = new UnsavedNotice(regions.root(), overlays, files, commands, notifications);
        sessions.setDiscardQuestion(overlays::askToDiscard);
        runFiles = new RunFiles(travel, files, commands, notifications, freePlay::show);
        forks = new Forks(sessions, travel, current, notifications);
        timeBar = new TimeBar(commandSet, travel::goTo);
        films = new Films(timeBar, travel, files, commands, notifications, model, view.layout());
        FaultForms forms = new FaultForms(popovers, model, faults::apply, faults::end);
        offers =
                new OfferActions(
                        model,
                        current,
                        popovers,
                        notifications,
                        new OfferPages(
                                view,
                                current,
                                tabs,
                                records,
                                popovers,
                                forms,
                                () -> layout().explore()));
        stageMenu = new StageMenu(view.stage(), offers);
        new StageDrag(view.stage(), offers, stageMenu).install();

        // The lessons.
        lessons =
                new Lessons(
                        list,
                        progress,
                        modes,
                        lesson,
                        sessions,
                        notifications,
                        preferences.isFirstVisit());
        bar.onPort(kafkaPort ->
                freePlay.start(StartingPoint.EMPTY, () -> choice.useKafkaPort(kafkaPort)));
        clusters = new MyClusters(choice, freePlay, current, files, commands, notifications);
        news = new NewsActions(view, lessons, list, tabs, offers, clusters);
        challenges = new Challenges(sessions, lesson, current, notifications, runFiles);
        comparisons = new Comparisons(lesson, overlays, exports, appearance);
        UserLessons own =
                new UserLessons(list, travel, files, overlays::askToSave, commands, notifications);
        StageRecordings stages =
                new StageRecordings(
                        translated.withoutCourse().folder(), commands, notifications::error);
        cardPictures = new CardPictures(list, stages, commands);
        LessonViewActions actions =
                new LessonViewActions(
                        lessons,
                        list,
                        progress,
                        freePlay,
                        challenges,
                        offers,
                        comparisons,
                        tabs,
                        exports,
                        this::layout,
                        headline -> overlays.showWhy(headline, model.snapshot()));
        layout =
                new LessonLayout(
                        lesson,
                        new StageRecords(current.logs(), System::nanoTime),
                        regions.frame(),
                        actions,
                        view,
                        current,
                        stageMenu::press,
                        tabs::showInLesson,
                        glossary(stages),
                        notifications::cover);
        sessions.setLessonLayout(layout);
        AutoInputs.install(scene, lesson);
        course =
                new CourseSwitch(
                        regions, layout, view.stage(), () -> coursePage(own, stages, actions));
        FullPage.Parts parts =
                new FullPage.Parts(
                        regions, bar, layout, course, lessons, list, modes, sessions, choice,
                        travel);
        fullPage = new FullPage(parts, notifications);
        exercises =
                new ExerciseSwitch(
                        parts, preferences, files, commands, fullPage, progress, commandSet);
        sharing = new Sharing(files, commands, notifications);
        editor = new EditorSwitch(parts, fullPage, own, commandSet, notifications, unsaved);
        own.setOnSaved(editor::openNew);
        modes.setParts(
                new ModeParts(
                        sessions,
                        lesson,
                        layout,
                        course,
                        exercises,
                        editor,
                        bar,
                        films.bar(),
                        overlays));
        work =
                new UnsavedWork(
                        List.of(
                                new StoredSettings(preferences, list, progress),
                                editor,
                                clusters.running()));
        unsaved.follow(work);
        lecture =
                new Lecture(
                        lesson,
                        scene,
                        new LectureRoom(
                                lesson, lessons, layout, overlays, appearance, notifications),
                        commandSet);
        autoPlay =
                new AutoPlay(
                        lesson,
                        lessons,
                        sessions,
                        challenges,
                        current,
                        new AutoRoom(layout, course, overlays, lecture, list));

        // The layout with all panels.
        glossary = glossary(stages);
        news.linkTo(glossary);
        lesson.glossaryProperty().subscribe(news.bar()::renewSentence);
        sidebar =
                new LessonSidebar(
                        lesson,
                        actions,
                        () -> freePlay.leaveLesson(lesson.phaseProperty().get() == Phase.FINISHED),
                        glossary,
                        regions.frame().visibleProperty());
        panels =
                new Panels(
                        preferences,
                        appearance,
                        view,
                        lesson.phaseProperty().isNotEqualTo(Phase.IDLE),
                        lesson.phaseProperty()
                                .isNotEqualTo(Phase.IDLE)
                                .and(lesson.welcomeProperty().isNull()),
                        sidebar,
                        tabs);
        panels.arrange(regions, notifications, news, films.bar(), timeBar, glossary);
        regions.layouts().getChildren().addAll(tabs.besideLesson(layout.view()), busy);
        regions.root().getChildren().add(overlays.node());
        regions.root().getChildren().add(lecture.cover());
        follower =
                new RunFollower(
                        view,
                        current,
                        sessions,
                        incidents,
                        busy,
                        bar,
                        timeBar,
                        news,
                        tabs,
                        panels.metrics(),
                        layout,
                        unsaved);
        connectParts();
        connectRunTools();
        scope = new WindowScope(lesson, layout, course, fullPage, modes);
        opener =
                new FileOpener(
                        files,
                        commands,
                        preferences,
                        lessons,
                        list,
                        course,
                        freePlay,
                        clusters,
                        runFiles,
                        notifications);
        bindCommandsOfFiles(own);
        bindCommandsOfCluster(forms);
        bindCommandsOfView();
        connectBars();
    }

    private Sources sources(TextExport exports) {
        ObjectProperty<Appearance.Style> style = new SimpleObjectProperty<>();
        appearance.onChange(style::set);
        return new Sources(
                view,
                current.logs(),
                current.ledger(),
                commands,
                exports,
                this::offers,
                new SettingActions(current),
                () -> layout().isShown() ? lesson.names() : ShownNames.NONE,
                () -> !layout().isShown(),
                records::send,
                style);
    }

    /// Otherwise the button that led to the panels would keep the focus, and Space would press it.
    private void focusStage() {
        if (view.stage().getScene() == null) {
            // The stage is in the scene only when the pane around it has its skin.
            regions.frame().applyCss();
        }
        view.stage().requestFocus();
    }

    private GlossaryPanel glossary(StageRecordings stages) {
        return new GlossaryPanel(
                lesson, list.catalogueProperty(), stages, file -> lessons.start(file, 1));
    }

    private CoursePage coursePage(
            UserLessons own, StageRecordings stages, LessonViewActions actions) {
        CoursePage page =
                new CoursePage(
                        lesson,
                        list.catalogueProperty(),
                        list.chosenProperty(),
                        LessonAccess.of(lessons, list, progress, cardPictures, own, editor::open),
                        glossary(stages),
                        () -> AnswerSaving.ofCourse(actions),
                        notifications::cover);
        appearance.onChange(style -> page.applyTheme(style.theme(), style.factor()));
        return page;
    }

    private void connectParts() {
        view.setListener(follower);
        view.playback().setDirector(new WindowDirector(view, current, sessions, layout));
        view.playback().setSlowMotion(preferences.slowMotion());
        view.watchedProperty()
                .subscribe((_, isWatched) -> {
                    bar.setWatched(isWatched);
                    timeBar.setWatched(isWatched);
                    tabs.drawer().offerConsole(!isWatched);
                });
        regions.frame().visibleProperty().subscribe(view::setShown);
        regions.root()
                .widthProperty()
                .subscribe(width ->
                        view.setNarrow(
                                width.doubleValue() > 0
                                        && width.doubleValue() < LessonView.WIDE_FROM));
        StageLight light = new StageLight(view.stage(), regions.stagePlace());
        tabs.console().setOnPoint(light::show);
        lesson.references().pointedProperty().subscribe(light::show);

        StageClicks clicks =
                new StageClicks(view.stage(), commandSet, tabs, view.model(), stageMenu);
        view.layout().setOnPress(clicks::press);
        layout.shareHuesWith(view.layout());
        stageMenu.alsoOn(layout.stage(), () -> layout.isShown() && lesson.puzzle().isSolving());
        view.flow().setOnPress(clicks::press);
        FreePlaySides sides = new FreePlaySides(forks, view, modes, popovers);
        timeCommands().bindRuns(forks, sides, toolbar.anchor());
        panels.sides().onChange(sides::choose);
        panels.sides().onOneCluster(sides::keepLeft);
        StageLinks links = new StageLinks(tabs.side(), view.model());
        view.stage().setLinks(links::of);
        layout.onOpen(challenges::refresh);
        layout.onExplore(lecture::end);
        layout.onExplore(this::focusStage);
        modes.currentProperty()
                .subscribe(mode -> {
                    if (mode.isTaskInFreePlay()) {
                        panels.showLesson();
                    }
                });
        lesson.lectureProperty().subscribe(course::hide);
        appearance.onChange(style -> {
            films.setTheme(style.theme());
            layout.applyTheme(style);
            exercises.applyTheme(style);
            editor.applyTheme(style);
            glossary.applyTheme(style.theme(), style.factor());
        });
        lesson.languageProperty().addListener((of, before, now) -> renewTexts());
    }

    private void connectRunTools() {
        view.model().headlineProperty().subscribe(bar::show);
        bar.onTrouble(trouble -> incidents.goTo(trouble.fromMs(), trouble.about()));
        panels.zoom().detailsProperty().subscribe(bar::showDetails);
        current.newestActionProperty().subscribe(bar::showUndoAction);
        bar.onViolated(() -> tabs.side().open(Place.CHECKS));
        bar.onCopied(notifications::info, view.model()::snapshot);
        layout.onOpen(() -> bar.backToLesson(""));
        layout.onExplore(() ->
                bar.backToLesson(
                        lesson.phaseProperty().get() == Phase.IDLE
                                ? ""
                                : say("Back to the lesson")));
    }

    private Optional<DrawingView> shownStage() {
        if (panels.areShown()) {
            return Optional.of(view.stage());
        }
        return Optional.of(layout.stage())
                .filter(_ -> layout.isShown() && !course.isShown() && !layout.hidesCluster());
    }

    private void savePicture() {
        PictureExport.ask(scene, appearance, files, notifications);
    }

    /// The glossary of the visible page or layout.
    GlossaryPanel shownGlossary() {
        if (course.isShown()) {
            return course.page().glossary();
        }
        return layout.isShown() && !fullPage.isShown() ? layout.view().glossary() : glossary;
    }

    private void bindCommandsOfFiles(UserLessons own) {
        FileCommands ofFiles =
                new FileCommands(
                        commandSet,
                        opener,
                        own,
                        clusters,
                        runFiles,
                        films.bar(),
                        sharing,
                        editor,
                        lesson,
                        view,
                        current,
                        notifications);
        ofFiles.bind(this::savePicture, this::quit);
        ofFiles.bindCopying(
                () -> layout.isShown() ? layout.view().sentence() : news.bar().sentence(),
                this::shownStage,
                bar);
        opener.acceptDrops(scene, () -> commandSet.isPossible(Command.OPEN));
    }

    private TimeCommands timeCommands() {
        return new TimeCommands(commandSet, view, current, layout, notifications);
    }

    private void bindCommandsOfCluster(FaultForms forms) {
        ClusterCommands ofCluster =
                new ClusterCommands(
                        commandSet, view.model(), current, stageMenu, overlays, notifications);
        Watching watching = new Watching(freePlay, popovers, files, commands);
        ofCluster.bindClusters(freePlay, clusters, watching, toolbar.anchor());
        ofCluster.bindAdding(adding, popovers, records, forms, bar.addButton());
        ofCluster.bindSelection(tabs);
        timeCommands().bindClock(preferences);
        timeCommands().bindMoments(incidents, news);
        LessonCommands ofLesson =
                new LessonCommands(
                        commandSet, lesson, lessons, list, layout, course, exercises, editor);
        ofLesson.bindPlaces(freePlay, bar, opener);
        ofLesson.bindSteps(sidebar);
        ofLesson.bindAuthoring(comparisons, current);
    }

    private void bindCommandsOfView() {
        ViewCommands ofView = new ViewCommands(commandSet, panels, appearance, overlays);
        ofView.bindPanels(tabs);
        ofView.bindAppearance();
        ofView.bindLanguage(
                list,
                () -> {
                    // The texts of a lesson are translated when it starts.
                    if (lesson.welcomeProperty().get() != null && layout.isShown()) {
                        lessons.goTo(1, 1);
                    }
                });
        ofView.bindHelp(this::shownGlossary);
        ofView.bindDismissing(this::shownGlossary, course, view.model());
    }

    private void connectBars() {
        VBox bars = regions.bars();
        bars.getChildren().addAll(MenuItems.bar(commandSet), toolbar);
        lesson.lectureProperty().subscribe(isLecture -> PanelParts.show(bars, !isLecture));
        layout.view()
                .barsHeightProperty()
                .bind(
                        Bindings.when(bars.visibleProperty())
                                .then(bars.heightProperty())
                                .otherwise(0));
        scope.fill(toolbar, commandSet, bar);
        scene.addPreLayoutPulseListener(commandSet::refresh);
        Keys.install(scene, commandSet, overlays::isFormOpen);
        DoubleClicks.install(scene);
        MenuClicks.install(scene);
    }

    /// Renders the texts about the run again after a change of language.
    private void renewTexts() {
        view.model().renew();
        bar.renew();
        timeBar.renew();
        films.bar().renew();

        view.renew();
    }

    // Callbacks for parts that need another part that is created after them.

    private void showError(String sentence) {
        notifications.error(sentence);
    }

    private OfferSource offers() {
        return offers;
    }

    private Scope scope() {
        return scope.now();
    }

    public Scene scene() {
        return scene;
    }

    /// Gives the window the large letters of a lecture, without the speaker's window.
    public void showAsOnProjector() {
        lesson.setLecture(true);
        appearance.setLecture(true);
    }

    /// A still picture has no cluster, but shows these buttons as they are while one runs.
    public void showButtonsAsInARun() {
        for (Command each : List.of(Command.PAUSE, Command.SPEED, Command.SKIP)) {
            commandSet.on(each).when(() -> true);
        }
    }

    /// Prepares the layout with all panels for still pictures.
    public StillPanels stillPanels() {
        return new StillPanels(view, bar, news, focus);
    }

    public LessonModel lesson() {
        return lesson;
    }

    public LessonLayout layout() {
        return layout;
    }

    /// Shows the window and starts the cluster.
    ///
    /// @param first opens the first content instead of the start options; null to follow the
    ///   options
    void open(Stage on, @Nullable Consumer<FreePlay> first) {
        FailureLog.installed().ifPresent(log -> FailureNotices.follow(log, regions.root()));
        new FirstRun(
                        lessons,
                        list,
                        freePlay,
                        layout,
                        runFiles,
                        clusters,
                        bar,
                        preferences,
                        course::show)
                .start(options, first);
        regions.addFrameWhenShown();
        on.setOnCloseRequest(event -> {
            event.consume();
            askToClose(on::close);
        });
        windowStage()
                .showEmptyFirst(
                        on,
                        () -> {
                            startDrawing(on);
                            follower.onTick();
                        });
    }

    private void quit() {
        askToClose(scene.getWindow()::hide);
    }

    /// Asks before closing would lose unsaved work, or a cluster that Vitrine never stores.
    private void askToClose(Runnable close) {
        unsaved.askBeforeLosing(
                work,
                () -> {
                    if (clusters.running().failure().isPresent()) {
                        // The first question was about this cluster, too.
                        close.run();
                    } else {
                        modes.askBeforeEnd(close);
                    }
                });
    }

    /// Shows the window without a cluster.
    void show(Stage on) {
        windowStage().show(on);
        startDrawing(on);
    }

    private WindowStage windowStage() {
        return new WindowStage(scene, preferences, lesson.lectureProperty());
    }

    private void startDrawing(Stage on) {
        if (layout.isShown()) {
            layout.view().focusText();
        } else {
            view.stage().requestFocus();
        }
        on.iconifiedProperty().subscribe(view.pace()::setHidden);
        // Only the software renderer lacks 3D. With it each frame costs a copy of the whole window,
        // and the records of a lesson travel slowly enough for fewer frames.
        if (!Platform.isSupported(ConditionalFeature.SCENE3D)) {
            layout.shownProperty().subscribe(view.pace()::setSaving);
        }
        view.start();
    }

    /// Ends the cluster. Blocks until the cluster has ended.
    @Override
    public void close() {
        lesson.auto().stateProperty().set(AutoModel.State.OFF);
        exercises.close();
        editor.close();
        sharing.close();
        lecture.close();
        view.stop();
        films.close();
        comparisons.close();
        cardPictures.close();
        tabs.console().close();
        layout.close();
        popovers.hide();
        preferences.save();
        list.close();
        sessions.close();
        view.close();
        appearance.close();
        Texts.use(Language.ENGLISH);
    }
}
