package dev.vitrine.ui.course;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.lesson.search.LessonSearch;
import dev.vitrine.lesson.search.SearchIndex;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.presenter.Catalogue.Part;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.StudentWork;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.theme.LiveText;

import javafx.application.Platform;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The course that the window lists: its lessons with the user's progress, its language and its
/// search index. All methods are for the JavaFX thread.
public final class LessonList {

    private final WindowPreferences preferences;
    private final LessonModel model;
    private final Commands commands;
    private final Notifications notifications;
    private final ReadOnlyObjectWrapper<@Nullable Catalogue> catalogue =
            new ReadOnlyObjectWrapper<>(this, "catalogue");
    private final ObjectProperty<@Nullable Path> chosen =
            new SimpleObjectProperty<>(this, "chosen");
    private LessonLibrary library;

    /// Counts how often the list was read, to ignore results that arrive late.
    private int readings;

    /// The search index of the shown list; null until it is needed.
    private @Nullable CompletableFuture<SearchIndex<Path>> index;

    public LessonList(
            LessonLibrary library,
            WindowPreferences preferences,
            LessonModel model,
            Commands commands,
            Notifications notifications) {
        this.library = library;
        this.preferences = preferences;
        this.model = model;
        this.commands = commands;
        this.notifications = notifications;
    }

    /// Null until the files are read.
    public ReadOnlyObjectProperty<@Nullable Catalogue> catalogueProperty() {
        return catalogue.getReadOnlyProperty();
    }

    /// The file that the user has opened or saved, until the page of the course has shown it.
    public ObjectProperty<@Nullable Path> chosenProperty() {
        return chosen;
    }

    /// Reads the list only once the first screen's cluster runs or has failed, so that the two
    /// tasks do not compete for the CPU.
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

    /// The lessons of a teacher's course that can be played, in order; none for Vitrine's own.
    public List<Path> lessonsOfOwnCourse() {
        Catalogue all = catalogue.get();
        return all == null || library.courseId().isEmpty()
                ? List.of()
                : all.parts().stream()
                        .flatMap(part -> part.lessons().stream())
                        .filter(each -> !each.isExercise())
                        .map(Entry::file)
                        .toList();
    }

    /// Changes the language of the window and of the lessons that start from now on.
    public void setLanguage(String language) {
        library = library.in(language);
        preferences.language(language);
        loadTexts();
        list();
    }

    /// Lists another course, with its own progress. No lesson of the old one may be running.
    public void setCourse(LessonLibrary course) {
        String language = library.language();
        library =
                course.in(course.languages().contains(language) ? language : LessonLibrary.ENGLISH);
        catalogue.set(null);
        loadTexts();
        list();
    }

    /// Whether the lesson is the user's own: it belongs neither to Vitrine nor to an opened course.
    public boolean canEdit(Path file) {
        return !library.has(file);
    }

    /// Loads the window's texts in the lessons' language. If that file is invalid, shows the error
    /// and uses English.
    void loadTexts() {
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

    /// Reads the list of lessons in the background, and then shows it.
    public void list() {
        LessonLibrary from = library;

        List<Path> own = preferences.ownLessons();
        int mine = ++readings;
        commands.ask(
                () -> new CatalogueReader(from, this::showError).read(own),
                found -> {
                    if (mine == readings) {
                        show(found);
                    }
                });
    }

    private void showError(String sentence) {
        Platform.runLater(() -> notifications.error(sentence));
    }

    /// Adds the stored progress to a catalogue, and publishes the result.
    ///
    /// @param found the catalogue without the user's progress
    public void show(Catalogue found) {
        new UnearnedProgress(this).correct(found);
        Catalogue all = found;
        for (Part part : found.parts()) {
            for (Entry id : part.lessons()) {
                Progress kept = work().progress(name(id.file()));
                all = all.with(id.file(), kept.and(id.progress()));
            }
        }
        index = null;
        catalogue.set(all);
    }

    /// Shows the stored progress of one lesson.
    void showProgress(Path file) {
        Catalogue all = catalogue.get();
        if (all != null) {
            catalogue.set(all.with(file, work().progress(name(file))));
        }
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

    /// Adds the user's own file to the list, also if it is invalid.
    public void open(Path file) {
        Path whole = file.toAbsolutePath().normalize();
        if (!library.has(whole)) {
            preferences.ownLesson(whole);
        }
        chosen.set(whole);
        list();
    }
}
