package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.Course;
import dev.vitrine.lesson.file.CourseQuestion;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.lesson.file.Plans;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.lesson.search.LessonSearch;
import dev.vitrine.lesson.search.SearchIndex;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.StudentWork;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.model.Catalogue;
import dev.vitrine.ui.model.Catalogue.Entry;
import dev.vitrine.ui.model.Catalogue.Part;
import dev.vitrine.ui.model.Catalogue.Progress;
import dev.vitrine.ui.model.CodeModel;
import dev.vitrine.ui.model.Futures;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.model.LessonModel.Phase;
import dev.vitrine.ui.model.LessonModel.Welcome;
import dev.vitrine.ui.model.PuzzleModel;
import dev.vitrine.ui.model.StartingPoint;
import dev.vitrine.ui.model.TrialModel;
import dev.vitrine.ui.theme.LiveText;

import javafx.application.Platform;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The lessons in the window: the list, their language, the user's progress, and the current
/// lesson. All methods are for the JavaFX thread.
public final class Lessons {
    private final WindowPreferences preferences;
    private final LessonModel model;
    private final Sessions sessions;
    private final Commands commands;
    private final Notifications notifications;

    private final ReadOnlyObjectWrapper<@Nullable Catalogue> catalogue =
            new ReadOnlyObjectWrapper<>(this, "catalogue");
    private final ObjectProperty<@Nullable Path> chosen =
            new SimpleObjectProperty<>(this, "chosen");
    private LessonLibrary library;
    private Runnable started = () -> {};
    private Runnable left = () -> {};
    private BiConsumer<Path, Lesson> onExercise = (file, lesson) -> {};

    /// The current lesson; null in free play.
    private @Nullable Path playing;

    /// The lesson that started last, and the first step that the user sees.
    private @Nullable Lesson played;

    private StepPosition begun = StepPosition.FIRST;

    /// The student's answers since the lesson last started. The last page counts these.
    private final List<AnswerSheet.Entry> answersOfRun = new ArrayList<>();

    /// The case in which a diagnosis starts.
    private int caseNumber = 1;

    /// Counts how often the list was read, to ignore results that arrive late.
    private int readings;

    /// Of the list that is shown; null until it is needed.
    private @Nullable CompletableFuture<SearchIndex<Path>> index;

    public Lessons(
            LessonLibrary library,
            WindowPreferences preferences,
            LessonModel model,
            Sessions sessions,
            Commands commands,
            Notifications notifications) {
        this.library = library;
        this.preferences = preferences;
        this.model = model;
        this.sessions = sessions;
        this.commands = commands;
        this.notifications = notifications;
        model.lectureProperty()
                .subscribe((_, _) -> {
                    if (playing != null && model.phaseProperty().get() == Phase.FINISHED) {
                        model.nextProperty().set(next().map(Entry::title).orElse(""));
                    }
                });
        model.chapterProperty().subscribe(this::keepProgress);
        model.stepProperty()
                .subscribe(step -> {
                    // While a lesson starts it has no step, and may still have the phase of the one
                    // before.
                    if (step.intValue() > 0) {
                        keepProgress();
                    }
                });
        model.phaseProperty().subscribe(this::keepProgress);
        model.puzzle().stateProperty().subscribe((_, _) -> keepProgress());
        model.answerProperty()
                .subscribe(answer -> {
                    if (answer != null) {
                        work().answer(answer);
                        answersOfRun.add(answer);
                    }
                });
    }

    public void setOnStart(Runnable action) {
        started = action;
    }

    /// @param action runs when the user leaves the lesson for free play
    public void setOnLeave(Runnable action) {
        left = action;
    }

    /// @param action opens an exercise, in place of the start of a lesson
    public void setOnExercise(BiConsumer<Path, Lesson> action) {
        onExercise = action;
    }

    /// Null until the files are read.
    public ReadOnlyObjectProperty<@Nullable Catalogue> catalogueProperty() {
        return catalogue.getReadOnlyProperty();
    }

    /// The file that the user has opened or saved, until the page of the course has shown it.
    public ObjectProperty<@Nullable Path> chosenProperty() {
        return chosen;
    }

    /// Loads the texts of the window.
    public void begin() {
        loadTexts();
    }

    /// Reads the list when the cluster of the first screen runs, or has failed: both need the
    /// processor.
    void listAfterStart() {
        int before = readings;
        Runnable once =
                () -> {
                    if (readings == before) {
                        list();
                    }
                };
        model.narrationProperty().subscribe(once);
        model.phaseProperty()
                .subscribe((was, now) -> {
                    if (was == LessonModel.Phase.RUNNING) {
                        once.run();
                    }
                });
    }

    /// Drops a list that is still being read: JavaFX cannot style the nodes of a closed window.
    public void close() {
        readings++;
        index = null;
    }

    public LessonLibrary library() {
        return library;
    }

    /// Changes the language of the window and of the lessons that start from now on.
    public void setLanguage(String language) {
        library = library.in(language);
        preferences.language(language);
        loadTexts();
        list();
    }

    /// Lists another course, with its own progress. The current lesson counts no more.
    public void setCourse(LessonLibrary course) {
        String language = library.language();
        library =
                course.in(course.languages().contains(language) ? language : LessonLibrary.ENGLISH);
        playing = null;
        catalogue.set(null);
        loadTexts();
        list();
    }

    /// The file of the current lesson.
    public Optional<Path> playing() {
        return Optional.ofNullable(playing);
    }

    /// Whether a lesson is the user's own: not part of Vitrine, and not of an opened course.
    public boolean canEdit(Path file) {
        return !library.has(file);
    }

    public boolean isPlaying() {
        return playing != null;
    }

    /// Loads the window's texts in the lessons' language. If that file is invalid, shows the error
    /// and uses English.
    private void loadTexts() {
        Language text = Language.ENGLISH;
        try {
            text = library.phrases();
        } catch (LessonFileException e) {
            notifications.error(String.valueOf(e.getMessage()));
        }
        Texts.use(text);
        model.languageProperty().set(text);
        LiveText.renewAll();
        readGlossary();
    }

    /// Reads the terms in the background, because the first sentence can be read without them.
    private void readGlossary() {
        LessonLibrary from = library;
        commands.ask(
                from::glossary,
                found -> {
                    if (from == library) {
                        model.glossaryProperty().set(found);
                    }
                });
    }

    // ---- the list ------------------------------------------------------------------------------

    /// Reads the list of lessons.
    public void list() {
        LessonLibrary from = library;

        List<Path> own = preferences.ownLessons();
        int mine = ++readings;
        commands.ask(
                () -> read(from, own),
                found -> {
                    if (mine == readings) {
                        show(found);
                    }
                });
    }

    /// @param found without the user's progress
    public void show(Catalogue found) {
        Catalogue all = found;
        for (Part part : found.parts()) {
            for (Entry id : part.lessons()) {
                Progress kept = work().progress(name(id.file()));
                all = all.with(id.file(), kept.and(id.progress()));
            }
        }
        index = null;
        catalogue.set(all);
        showWelcome(model.welcomeProperty().get() != null);
    }

    /// Reads the texts of the listed lessons for the search, once for each list.
    ///
    /// @param then receives the index, unless another list is shown by then
    @SuppressWarnings("ReferenceEquality") // A future has no value to compare.
    public void index(Consumer<SearchIndex<Path>> then) {
        Catalogue all = catalogue.get();
        LessonLibrary from = library;
        if (all != null) {
            CompletableFuture<SearchIndex<Path>> mine =
                    index != null ? index : commands.ask(() -> LessonSearch.of(from, all.files()));
            index = mine;
            Futures.onSuccess(
                    mine,
                    found -> {
                        if (mine == index) {
                            then.accept(found);
                        }
                    });
        }
    }

    public StudentWork work() {
        return preferences.work(library.courseId());
    }

    /// The key of a lesson in the preferences.
    public String name(Path file) {
        return library.has(file) ? Catalogue.idOf(file) : file.toString();
    }

    /// Runs in the background.
    private Catalogue read(LessonLibrary from, List<Path> own) {
        Glossary terms = glossary(from);
        Map<String, Entry> left = new LinkedHashMap<>();
        from.files().forEach(file -> left.put(Catalogue.idOf(file), entry(from, terms, file)));
        List<Part> parts = new ArrayList<>();
        for (Course.Part part : course(from)) {
            List<Entry> lessons =
                    part.lessons().stream().map(left::remove).filter(Objects::nonNull).toList();
            add(parts, part.title(), Catalogue.about(part), lessons);
        }
        add(parts, say("More lessons"), "", List.copyOf(left.values()));
        if (from.courseId().isEmpty()) {
            LessonLibrary exercises = from.exercises();
            List<Course.Part> about = course(exercises);
            add(
                    parts,
                    about.isEmpty() ? say("Exercises") : about.getFirst().title(),
                    about.isEmpty() ? "" : about.getFirst().about(),
                    exercises.files().stream().map(file -> entry(exercises, terms, file)).toList());
        } else if (!from.missing().isEmpty()) {
            String ids = String.join(", ", from.missing());
            Platform.runLater(() ->
                    notifications.error(say("These lessons of the course are missing: %s", ids)));
        }
        List<Path> there =
                own.stream().filter(file -> Files.isRegularFile(file) && !from.has(file)).toList();
        add(
                parts,
                say("Your own"),
                "",
                there.stream().map(file -> entry(from, terms, file)).toList());
        return new Catalogue(title(from), parts, questions(from), plans(from));
    }

    /// [#course] shows an error in its file.
    private static List<CourseQuestion> questions(LessonLibrary from) {
        try {
            return from.questions();
        } catch (LessonFileException e) {
            return List.of();
        }
    }

    /// If a plan is invalid, its error is shown and none is offered.
    private List<Catalogue.Plan> plans(LessonLibrary from) {
        try {
            return Plans.of(from).stream()
                    .map(each -> new Catalogue.Plan(each.title(), each))
                    .toList();
        } catch (LessonFileException e) {
            String trouble = String.valueOf(e.getMessage());
            Platform.runLater(() -> notifications.error(trouble));
            return List.of();
        }
    }

    /// [#readGlossary] shows an error in its files.
    private static Glossary glossary(LessonLibrary from) {
        try {
            return from.glossary();
        } catch (LessonFileException e) {
            return Glossary.NONE;
        }
    }

    /// If the course file is invalid, its error is shown and the lessons are listed without parts.
    private List<Course.Part> course(LessonLibrary from) {
        try {
            return from.course().parts();
        } catch (LessonFileException e) {
            String trouble = String.valueOf(e.getMessage());
            Platform.runLater(() -> notifications.error(trouble));
            return List.of();
        }
    }

    /// [#course] shows an error in its file.
    private static String title(LessonLibrary from) {
        try {
            return from.title();
        } catch (LessonFileException e) {
            return "";
        }
    }

    private static void add(List<Part> parts, String title, String about, List<Entry> lessons) {
        if (!lessons.isEmpty()) {
            parts.add(new Part(title, about, lessons));
        }
    }

    private static Entry entry(LessonLibrary library, Glossary terms, Path file) {
        try {
            Lesson read = library.read(file);
            return new Entry(
                    file,
                    read.title(),
                    read.subtitle(),
                    read.summary(),
                    read.level(),
                    read.minutes(),
                    read.tags(),
                    names(read.explains(), terms),
                    terms.mentions(read).stream().map(GlossaryTerm::word).toList(),
                    new Progress(0, read.chapters().size(), false),
                    "",
                    read.isExercise(),
                    read.isPuzzle());
        } catch (LessonFileException e) {
            return new Entry(
                    file,
                    String.valueOf(file.getFileName()),
                    "",
                    "",
                    0,
                    List.of(),
                    List.of(),
                    List.of(),
                    Progress.NONE,
                    String.valueOf(e.getMessage()));
        }
    }

    /// In English and in the lesson's language.
    private static List<String> names(List<GlossaryTerm> introduced, Glossary terms) {
        return introduced.stream()
                .flatMap(term -> Stream.of(term.word(), terms.name(term)))
                .distinct()
                .toList();
    }

    private void keepProgress() {
        int chapter = model.chapterProperty().get();
        boolean done = model.phaseProperty().get() == Phase.FINISHED || model.puzzle().isWon();
        Path file = playing;
        if (file == null || (chapter == 0 && !done)) {
            return;
        }
        keepStep(file, done || model.endingProperty().get() != null);
        Progress now =
                work().progress(name(file))
                        .and(new Progress(chapter, model.chapters().size(), done));
        work().progress(name(file), now);
        if (done && model.challenge().hasVerdict() && played != null && played.isChallenge()) {
            Map<String, String> settings = model.challenge().valuesProperty().get();
            work().solution(new AnswerSheet.Solution(Catalogue.idOf(file), settings));
        }
        Catalogue all = catalogue.get();
        if (all != null) {
            catalogue.set(all.with(file, now));
        }
        model.nextProperty().set(done ? next().map(Entry::title).orElse("") : "");
    }

    /// While earlier steps are replayed there is no step, and the stored one stays.
    private void keepStep(Path file, boolean done) {
        Lesson lesson = played;
        int step = model.stepProperty().get();
        if (lesson != null && (done || step > 0)) {
            int before =
                    new StepPosition(model.chapterProperty().get(), step).before(lesson).size();
            work().step(name(file), done ? 0 : before + 1, lesson.steps());
        }
    }

    /// Stores how many tests of an exercise a program has passed, if that is the best result.
    public void keepTests(Path file, int passed, int tests) {
        work().progress(name(file), new Progress(passed, tests, passed == tests));
        Catalogue all = catalogue.get();
        if (all != null) {
            catalogue.set(all.with(file, work().progress(name(file))));
        }
    }

    private Optional<Entry> next() {
        Catalogue all = catalogue.get();
        if (all == null || playing == null) {
            return Optional.empty();
        }
        return model.lectureProperty().get() ? all.afterInLecture(playing) : all.after(playing);
    }

    // ---- answers -------------------------------------------------------------------------------

    /// The first answer to each question of all lessons.
    public List<AnswerSheet.Entry> firstAnswers() {
        return work().answers();
    }

    /// All that the student has done, without a name and a date.
    public AnswerSheet sheet() {
        List<String> finished = new ArrayList<>();
        List<AnswerSheet.Tests> exercises = new ArrayList<>();
        Catalogue all = catalogue.get();
        for (Part part : all == null ? List.<Part>of() : all.parts()) {
            for (Entry each : part.lessons()) {
                Progress kept = work().progress(name(each.file()));
                if (each.isExercise() && kept.chapters() > 0) {
                    int passed = Math.min(kept.chapter(), kept.chapters());
                    exercises.add(new AnswerSheet.Tests(each.id(), passed, kept.chapters()));
                } else if (kept.done()) {
                    finished.add(each.id());
                }
            }
        }
        return new AnswerSheet(
                "",
                library.courseId(),
                null,
                firstAnswers(),
                finished,
                work().solutions(),
                exercises);
    }

    /// Deletes the stored answers, solutions and progress, because another student uses the
    /// computer.
    ///
    /// @param keepsRun whether the answers since the lesson last started are the new student's
    public void forgetAnswers(boolean keepsRun) {
        work().forget();
        preferences.forgetCommands();
        list();
        if (keepsRun) {
            keepProgress();
            answersOfRun.forEach(work()::answer);
        } else {
            caseNumber = 1;
        }
    }

    // ---- playing -------------------------------------------------------------------------------

    /// Adds the user's own file to the list, also if it is invalid.
    void open(Path file) {
        Path whole = file.toAbsolutePath().normalize();
        if (!library.has(whole)) {
            preferences.ownLesson(whole);
        }
        chosen.set(whole);
        list();
    }

    /// Reads the file again, so that authors see their changes.
    ///
    /// @return false when the file is invalid; then the error is shown
    public boolean start(Path id, int chapter) {
        return start(id, chapter, 1);
    }

    /// Goes on at the step where the user has left a lesson. The current one keeps its cluster,
    /// unless its texts have changed.
    public void goOn(Path id) {
        withLesson(
                id,
                lesson -> {
                    boolean runs =
                            id.equals(playing)
                                    && model.phaseProperty().get() == Phase.RUNNING
                                    && model.lessonProperty().get() != null;
                    if (runs
                            && played != null
                            && LessonWriter.write(played).equals(LessonWriter.write(lesson))) {
                        started.run();
                    } else {
                        begin(id, lesson, StepPosition.of(work().progress(name(id)), lesson));
                    }
                });
    }

    /// Like [#start(Path, int)], at a step of the chapter.
    public boolean start(Path id, int chapter, int step) {
        return withLesson(id, lesson -> begin(id, lesson, new StepPosition(chapter, step)));
    }

    private void begin(Path id, Lesson lesson, StepPosition first) {
        sessions.askBeforeEnd(() -> play(id, lesson, first.chapter(), first.step()));
    }

    /// @return false when the file is invalid; then the error is shown
    private boolean withLesson(Path id, Consumer<Lesson> then) {
        try {
            then.accept(library.read(id).inCase(caseNumber));
            return true;
        } catch (LessonFileException e) {
            notifications.error(String.valueOf(e.getMessage()));
            list();
            return false;
        }
    }

    private void play(Path id, Lesson lesson, int chapter, int step) {
        if (lesson.isExercise()) {
            playing = null;
            showWelcome(false);
            onExercise.accept(id, lesson);
            return;
        }
        playing = id;
        // The same answer as before is a new answer, too.
        model.answerProperty().set(null);
        showWelcome(false);
        started.run();
        played = lesson;
        // Nobody skips the question of a diagnosis.
        Diagnosis diagnosis = lesson.diagnosis();
        begun =
                new StepPosition(
                        Math.min(chapter, lesson.chapters().size()),
                        diagnosis == null ? step : Math.min(step, diagnosis.faultStep()));
        keepEarlierAnswers(lesson);
        // A student who goes back to a step must find the same leaders there.
        sessions.play(lesson.repeatable(), begun.chapter(), begun.step());
    }

    /// The last page also counts the questions before the first step that the student sees: with
    /// the answers of the run before, or else with the stored ones.
    private void keepEarlierAnswers(Lesson lesson) {
        List<String> skipped = lesson.stepNumbers().subList(0, begun.before(lesson).size());
        Predicate<AnswerSheet.Entry> isSkipped =
                each -> each.lesson().equals(lesson.id()) && skipped.contains(each.step());
        answersOfRun.removeIf(isSkipped.negate());
        model.setEarlierAnswers(
                model.lectureProperty().get()
                        ? List.of()
                        : Stream.concat(
                                        answersOfRun.stream(),
                                        firstAnswers().stream().filter(isSkipped))
                                .toList());
    }

    /// Replays the lesson up to a step, both from 1. The first screen starts again.
    public void goTo(int chapter, int step) {
        if (playing != null) {
            start(playing, chapter, step);
        } else if (model.welcomeProperty().get() != null) {
            sessions.askBeforeEnd(this::welcome);
        }
    }

    /// A diagnosis that starts from now on has this case.
    public void setCase(int number) {
        caseNumber = number;
    }

    /// Shows finished steps again.
    public StepReview review() {
        return sessions.review();
    }

    /// Goes one step back: from the last page to *In your program*, then to *Try this*, and then to
    /// the last step. If the recording does not have that step, the lesson is played again up to
    /// there; during that it goes one step further back.
    public void goBack() {
        Lesson lesson = played;
        TrialModel trial = model.trial();
        CodeModel code = model.code();
        boolean isFinished = model.phaseProperty().get() == Phase.FINISHED;
        if (isFinished && code.hasExamples() && !code.openProperty().get()) {
            review().showPresent();
            code.openProperty().set(true);
        } else if (isFinished && trial.hasControls() && !trial.isShown()) {
            review().showPresent();
            trial.openProperty().set(true);
        } else if (lesson != null && !model.diagnosis().isHidden() && !review().goBack()) {
            StepPosition previous = position(lesson).previous(lesson);
            goTo(previous.chapter(), previous.step());
        }
    }

    private StepPosition position(Lesson lesson) {
        if (model.phaseProperty().get() == Phase.FINISHED) {
            return StepPosition.endOf(lesson);
        }
        int step = model.stepProperty().get();
        return step == 0 ? begun : new StepPosition(model.chapterProperty().get(), step);
    }

    /// Shows the first screen: a running cluster, one thing to press, and the way to the lessons.
    ///
    /// @return false if there is none
    public boolean welcome() {
        Path file = library.welcome().orElse(null);
        if (file == null) {
            return false;
        }
        try {
            Lesson lesson = library.read(file);
            playing = null;
            showWelcome(true);
            sessions.playWelcome(lesson);
            return true;
        } catch (LessonFileException e) {
            notifications.error(String.valueOf(e.getMessage()));
            return false;
        }
    }

    /// @param isShown whether it is shown after this call
    private void showWelcome(boolean isShown) {
        Catalogue all = catalogue.get();
        Entry next = all == null ? null : all.next().orElse(null);
        model.welcomeProperty()
                .set(
                        isShown
                                ? new Welcome(
                                        preferences.isFirstVisit(),
                                        next == null ? "" : next.title(),
                                        next == null ? 0 : next.minutes(),
                                        all == null ? 0 : all.size())
                                : null);
    }

    /// Does what the main button says.
    public void continueLesson() {
        if (model.welcomeProperty().get() == null) {
            sessions.continueLesson();
            return;
        }
        Catalogue all = catalogue.get();
        if (all != null) {
            all.next().ifPresent(next -> goOn(next.file()));
        }
    }

    /// Starts the challenge that follows a puzzle which the student has won.
    public void prevent() {
        Lesson puzzle = model.puzzle().lessonProperty().get();
        if (puzzle != null && model.puzzle().isWon()) {
            started.run();
            sessions.playChallenge(
                    new PuzzleLessons(puzzle)
                            .prevention(model.puzzle().stateProperty().get().solution()),
                    Map.of());
        }
    }

    /// What the bar of a puzzle shows.
    public PuzzleModel puzzle() {
        return model.puzzle();
    }

    /// A class begins at the first step, wherever the speaker has left that lesson.
    public void startNext() {
        if (model.lectureProperty().get()) {
            next().ifPresent(id -> start(id.file(), 1));
        } else {
            next().ifPresent(id -> goOn(id.file()));
        }
    }

    /// Returns to free play.
    public void leave() {
        leaveAfter(() -> {});
    }

    /// The same, with a change that the new cluster needs. It runs only if the old one may end.
    public void leaveAfter(Runnable change) {
        sessions.askBeforeEnd(() -> {
            change.run();
            playFreely();
        });
    }

    private void playFreely() {
        forgetLesson();
        sessions.playFreely();
    }

    /// Starts free play with a new cluster.
    ///
    /// @param change what that cluster needs. It runs only if the old one may end
    public void newCluster(StartingPoint start, Runnable change) {
        sessions.askBeforeEnd(() -> {
            change.run();
            forgetLesson();
            sessions.playFreely(start);
        });
    }

    /// Starts free play with a cluster that Vitrine has kept.
    void continueCluster(Path folder) {
        sessions.askBeforeEnd(() -> {
            forgetLesson();
            sessions.continueWith(folder);
        });
    }

    /// Leaves a lesson or the first screen for free play. Free play goes on as it is.
    ///
    /// @param then runs unless the user keeps the lesson's cluster
    public void exploreFreely(Runnable then) {
        if (model.phaseProperty().get() == Phase.IDLE && !model.puzzle().isShown()) {
            then.run();
        } else {
            sessions.askBeforeEnd(() -> {
                playFreely();
                then.run();
            });
        }
    }

    /// The caller starts free play next, or shows another page.
    public void forgetLesson() {
        left.run();
        playing = null;
        showWelcome(false);
    }
}
