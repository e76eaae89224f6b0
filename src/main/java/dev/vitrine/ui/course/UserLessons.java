package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.classroom.exercise.CodeFiles;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.edit.EditedFile;
import dev.vitrine.lesson.edit.LessonDocument;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.lesson.json.JsonFile;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.run.player.replay.LessonFromSession;
import dev.vitrine.run.player.replay.RecordedSession;
import dev.vitrine.support.failure.UserFacingException;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.run.Branch.Script;
import dev.vitrine.ui.run.TimeTravel;

import javafx.application.Platform;
import javafx.stage.FileChooser.ExtensionFilter;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// The user's own lessons: saved actions, copies and new lessons. Lessons that are part of Vitrine
/// are never changed. All methods are for the JavaFX thread.
public final class UserLessons {
    private static final ExtensionFilter LESSON = new ExtensionFilter(english("Lesson"), "*.json");

    private final LessonList lessons;
    private final TimeTravel travel;
    private final FilePrompt files;
    private final BiConsumer<List<String>, Runnable> question;
    private final Commands commands;
    private final Notifications notifications;

    private Consumer<Path> onSaved = _ -> {};

    /// Whether a trial run of the recorded steps is in progress.
    private boolean isBusy;

    /// @param question shows remarks on what a lesson leaves out, and runs its callback if the user
    ///   agrees
    public UserLessons(
            LessonList lessons,
            TimeTravel travel,
            FilePrompt files,
            BiConsumer<List<String>, Runnable> question,
            Commands commands,
            Notifications notifications) {
        this.lessons = lessons;
        this.travel = travel;
        this.files = files;
        this.question = question;
        this.commands = commands;
        this.notifications = notifications;
    }

    public void setOnSaved(Consumer<Path> action) {
        onSaved = action;
    }

    public void copy(Path lesson) {
        save(Catalogue.idOf(lesson) + "-copy.json", to -> withPrograms(lesson, to));
    }

    /// Copies a lesson's programs into the folder of `to`, and returns the text for the copied
    /// lesson file.
    private String withPrograms(Path original, Path to) {
        Lesson lesson = lessons.library().read(original);
        try {
            CodeFiles.copyBeside(lesson.code(), to);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    say(
                            "Cannot write to %s: %s",
                            to.resolveSibling(""), FileErrors.whyNotWritten(e)),
                    e);
        }
        String translated = LessonWriter.write(lesson);
        return translated.equals(LessonWriter.write(LessonReader.read(original)))
                ? JsonFile.text(original, LessonReader.FILE_BYTES_MAX)
                : translated;
    }

    /// Creates a lesson from the template, which shows what a step can do.
    public void create() {
        save("my-lesson.json", to -> lessons.library().template());
    }

    /// Saves the user's actions up to the shown moment as a lesson.
    public void saveActions() {
        Script script = travel.branches().shown().script();
        if (script == null) {
            notifications.error(
                    say(
                            "You can only save a run as a lesson if it started with a new cluster"
                                    + " in this window."));
            return;
        }
        Supplier<RecordedSession> session = recorded(script, travel.recording().firstMs());
        Path to = isBusy ? null : choose("my-lesson.json");
        if (to != null) {
            runTrial(
                    progress ->
                            LessonFromSession.of(
                                    title(to),
                                    script.topology(),
                                    script.timings(),
                                    session.get(),
                                    progress),
                    lesson -> write(to, () -> LessonWriter.write(lesson)));
        }
    }

    /// Adds the user's actions to a lesson that the shown run has played.
    ///
    /// @param fromMs when its last step ended
    public void extend(Lesson lesson, long fromMs, Consumer<Lesson> then) {
        Script script = travel.branches().shown().script();
        if (script == null || travel.branches().shown().origin() != null) {
            question.accept(
                    List.of(
                            say(
                                    "This is not the run that played the lesson, so no steps are"
                                            + " added.")),
                    () -> then.accept(lesson));
        } else if (!isBusy) {
            Supplier<RecordedSession> session = recorded(script, fromMs);
            runTrial(progress -> LessonFromSession.after(lesson, session.get(), progress), then);
        }
    }

    private Supplier<RecordedSession> recorded(Script script, long fromMs) {
        Recording run = travel.recording();
        long untilMs = travel.pastMs().orElse(run.lastMs());
        return () ->
                RecordedSession.of(
                        script.actionLog(), fromMs, untilMs, ms -> run.at(run.momentAt(ms)));
    }

    private interface Trial {
        LessonFromSession play(LessonFromSession.Progress progress) throws InterruptedException;
    }

    /// Any thread may call.
    private void showProgress(int run, int step, int steps) {
        Platform.runLater(() ->
                notifications.progress(
                        say(
                                "Playing your actions twice, to find what holds each time: run %s,"
                                        + " step %s of %s …",
                                run, step, steps)));
    }

    private void runTrial(Trial steps, Consumer<Lesson> then) {
        isBusy = true;
        notifications.begin(
                say(
                        "Playing your actions twice, to find what holds each time. This can take a"
                                + " minute …"));
        commands.ask(
                Commands.waiting(() -> steps.play(this::showProgress)),
                made -> {
                    isBusy = false;
                    notifications.progressEnded();
                    Runnable accepted =
                            () -> {
                                try {
                                    then.accept(made.lesson());
                                } catch (UserFacingException e) {
                                    notifications.failed(e);
                                }
                            };
                    if (made.remarks().isEmpty()) {
                        accepted.run();
                    } else {
                        question.accept(made.remarks(), accepted);
                    }
                },
                failure -> {
                    isBusy = false;
                    notifications.failed(failure);
                });
    }

    /// Derives a title from a file name: `my-failover.json` gives `My failover`.
    private static String title(Path file) {
        String words = Catalogue.idOf(file).replaceAll("[-_\\s]+", " ").strip();
        return words.isEmpty()
                ? say("My actions")
                : Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }

    /// @param text creates the lesson's text for a file; may throw with a message for the user
    private void save(String fileName, Function<Path, String> text) {
        Path to = choose(fileName);
        if (to != null) {
            write(to, () -> text.apply(to));
        }
    }

    private @Nullable Path choose(String fileName) {
        Path to = files.toWrite(OutputKind.LESSON, LESSON, fileName);
        if (to != null && lessons.library().has(to)) {
            notifications.error(
                    say(
                            "%s is part of Vitrine and can't be changed. Choose another name or"
                                    + " folder.",
                            to.getFileName()));
            return null;
        }
        return to;
    }

    /// Validates the text as a lesson, writes it in the background, and adds the file to the list.
    /// An invalid lesson is not written.
    private void write(Path to, Supplier<String> text) {
        commands.ask(
                () -> {
                    EditedFile.write(LessonDocument.of(to, text.get()));
                    return to.toAbsolutePath().normalize();
                },
                file -> {
                    lessons.open(file);
                    notifications.info(say("Saved: %s", file));
                    onSaved.accept(file);
                    commands.run(() -> lessons.library().writeSchema(file));
                });
    }
}
