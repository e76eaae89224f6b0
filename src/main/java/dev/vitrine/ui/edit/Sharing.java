package dev.vitrine.ui.edit;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.Main;
import dev.vitrine.cluster.tools.OwnJava;
import dev.vitrine.export.slide.Slide;
import dev.vitrine.export.slide.SlideFormat;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.edit.LessonDocument;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.support.failure.UserFacingException;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.command.Choice;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.Notifications;

import javafx.stage.FileChooser.ExtensionFilter;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Exports a lesson for other people: a slide of a step, the web page and the hand-out. Use it only
/// on the JavaFX thread.
public final class Sharing implements AutoCloseable {
    /// The limit for the part of a command's error output that is shown.
    private static final int MESSAGE_BYTES_MAX = 600;

    private final FilePrompt files;
    private final Commands commands;
    private final Notifications notifications;
    private final Set<Process> running = ConcurrentHashMap.newKeySet();
    private boolean isBusy;

    public Sharing(FilePrompt files, Commands commands, Notifications notifications) {
        this.files = files;
        this.commands = commands;
        this.notifications = notifications;
    }

    /// Returns the exports for the step in the lesson view; none if the view shows no step, or
    /// hides the stage.
    public List<Choice> slides(LessonModel shown) {
        Lesson lesson = shown.lessonProperty().get();
        if (lesson == null
                || shown.welcomeProperty().get() != null
                || shown.diagnosis().isHidden()) {
            return List.of();
        }
        int step =
                lesson.stepNumbers()
                        .indexOf(shown.chapterProperty().get() + "." + shown.stepProperty().get());
        return step < 0 || lesson.isChallenge() ? List.of() : slides(lesson, step);
    }

    /// Returns a choice for each slide format. A choice plays the lesson up to the step in the
    /// background, so the user can go on meanwhile.
    ///
    /// @param step the index over all chapters, from 0
    public List<Choice> slides(Lesson lesson, int step) {
        return Stream.of(SlideFormat.values())
                .map(format ->
                        item(
                                format.ending().substring(1),
                                say("This step: %s…", format.text()),
                                () ->
                                        write(
                                                format.output(),
                                                format.text(),
                                                lesson.id()
                                                        + "-"
                                                        + lesson.stepNumbers()
                                                                .get(step)
                                                                .replace('.', '-')
                                                        + format.ending(),
                                                to ->
                                                        () -> {
                                                            Slide.playAndWrite(
                                                                    lesson, step, step, format, to);
                                                            return "";
                                                        })))
                .toList();
    }

    /// @param saved a document without unsaved changes, because the export reads its file
    List<Choice> pages(LessonDocument saved) {
        return List.of(
                page("page", say("Web page…"), saved, ".html", "export", "--html"),
                page("handout", say("Hand-out…"), saved, "-handout.html", "handout", "--output"),
                page(
                        "questions",
                        say("Hand-out without answers…"),
                        saved,
                        "-no-answers.html",
                        "handout",
                        "--no-answers",
                        "--output"));
    }

    private Choice page(
            String id, String text, LessonDocument saved, String ending, String... command) {
        return item(
                id,
                text,
                () ->
                        write(
                                OutputKind.PAGE,
                                say("Web page"),
                                saved.lesson().id() + ending,
                                to ->
                                        () ->
                                                run(
                                                        Stream.concat(
                                                                        Stream.of(command),
                                                                        Stream.of(
                                                                                to.toAbsolutePath()
                                                                                        .toString(),
                                                                                saved.file()
                                                                                        .toAbsolutePath()
                                                                                        .toString(),
                                                                                "--language",
                                                                                language()))
                                                                .toArray(String[]::new))));
    }

    private static String language() {
        String tag = Texts.locale().toLanguageTag();
        return LessonLibrary.shipped(LessonLibrary.ENGLISH).languages().contains(tag)
                ? tag
                : LessonLibrary.ENGLISH;
    }

    private static Choice item(String id, String text, Runnable action) {
        return Choice.of("share-" + id, text, action);
    }

    /// One export runs at a time.
    public boolean isIdle() {
        return !isBusy;
    }

    /// @param work writes a file in the background, and returns its warnings
    private void write(
            OutputKind kind,
            String type,
            String name,
            Function<Path, Commands.Waiting<String>> work) {
        Path to =
                files.toWrite(
                        kind,
                        new ExtensionFilter(type, "*" + name.substring(name.lastIndexOf('.'))),
                        name);
        if (to == null) {
            return;
        }
        isBusy = true;
        notifications.begin(
                say(
                        "Playing the lesson to write %s. This can take a minute or two …",
                        to.getFileName()));
        commands.ask(
                Commands.waiting(work.apply(to)),
                warnings -> {
                    isBusy = false;
                    notifications.progressEnded();
                    notifications.report((say("Saved: %s", to) + " " + warnings).strip());
                },
                failure -> {
                    isBusy = false;
                    notifications.failed(failure);
                });
    }

    /// Runs a command of Vitrine in its own process. A page has thousands of frames, and drawing
    /// them would block the window.
    private String run(String... arguments) throws InterruptedException {
        try {
            Process process =
                    new ProcessBuilder(
                                    OwnJava.command(
                                            List.of("-Dstderr.encoding=UTF-8"),
                                            Main.class,
                                            arguments))
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
            running.add(process);
            try (InputStream errors = process.getErrorStream()) {
                String said =
                        new String(errors.readNBytes(MESSAGE_BYTES_MAX), StandardCharsets.UTF_8)
                                .lines()
                                .collect(Collectors.joining(" "));
                errors.transferTo(OutputStream.nullOutputStream());
                if (process.waitFor() != 0) {
                    throw new UserFacingException(said);
                }
                return said;
            } finally {
                running.remove(process);
            }
        } catch (IOException e) {
            throw new UserFacingException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public void close() {
        running.forEach(Process::destroy);
    }
}
