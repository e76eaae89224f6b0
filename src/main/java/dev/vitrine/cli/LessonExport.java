package dev.vitrine.cli;

import dev.vitrine.cli.LessonsAtOnce.Job;
import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.export.slide.LiveLesson;
import dev.vitrine.export.web.CourseLinks;
import dev.vitrine.export.web.CourseSite;
import dev.vitrine.export.web.LessonPage;
import dev.vitrine.export.web.PageTooLargeException;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.still.CardDrawings;
import dev.vitrine.ui.still.LessonFilming;

import picocli.CommandLine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/// Writes lessons as web pages that play them.
///
/// @param library has the language and the glossary
record LessonExport(LessonLibrary library, CommandLine command) {
    /// The first screen of a site has the first two steps of this lesson.
    private static final String FRONT = "three-by-three";

    /// Goes on after a lesson that fails, so that one run names all of them.
    ///
    /// @return whether all pages were written
    boolean writeCourse(Path folder) throws InterruptedException {
        if (Files.isRegularFile(folder) || new PageOutput(folder, command).isStandard()) {
            throw new CommandException("a course needs a folder, and " + folder + " is none");
        }
        if (!library.missing().isEmpty()) {
            throw new CommandException(
                    "the course names lessons that do not exist: "
                            + String.join(", ", library.missing()));
        }
        List<Path> files = library.files();
        CourseSite site = new CourseSite(library, files.stream().map(library::read).toList());
        OutputCheck.require(OutputKind.OWN_PAGE, folder.resolve(CourseSite.INDEX));
        for (Lesson lesson : site.lessons()) {
            OutputCheck.require(OutputKind.OWN_PAGE, CourseSite.file(folder, lesson));
        }
        new PageOutput(folder.resolve(CourseSite.INDEX), command)
                .write(index(site, files), "The page of the course");
        List<Job<Boolean>> jobs = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            Lesson lesson = site.lessons().get(i);
            Path from = files.get(i);
            Path to = CourseSite.file(folder, lesson);
            CourseLinks links = site.linksOf(lesson);
            jobs.add(new Job<>(lesson.id(), () -> write(from, lesson.inCase(1), links, to)));
        }
        List<Boolean> written = new ArrayList<>();
        Texts.lock(library.phrases());
        try {
            new LessonsAtOnce(command.getErr(), 0, jobs.size()).play(jobs, written::add);
        } finally {
            Texts.unlock();
        }
        return !written.contains(false);
    }

    private String index(CourseSite site, List<Path> files) throws InterruptedException {
        HeadlessDrawing.start();
        LessonLibrary shipped = LessonLibrary.shipped(library.language());
        Map<String, Drawing> pictures = new HashMap<>();
        for (int i = 0; i < files.size(); i++) {
            Lesson lesson = site.lessons().get(i);
            CardDrawings.of(files.get(i), lesson, shipped.folder())
                    .ifPresent(picture -> pictures.put(lesson.id(), picture));
        }
        Path file = shipped.find(FRONT).orElse(null);
        if (file == null) {
            return site.index(null, pictures);
        }
        Lesson whole = shipped.read(file);
        Lesson.Chapter first = whole.chapters().getFirst();
        Lesson front =
                whole.withChapters(
                        List.of(
                                new Lesson.Chapter(
                                        first.title(), List.of(), first.steps().subList(0, 2))));
        return play(
                        new LessonSheet(front, library, LessonSheet.Content.ANSWERS),
                        (page, _) -> site.index(page, pictures))
                .orElseGet(() -> site.index(null, pictures));
    }

    /// @return whether the page was written. For a lesson of Vitrine, also whether a phone shows
    ///   all that its texts name
    boolean write(Path file, Lesson lesson, CourseLinks links, Path to)
            throws InterruptedException {
        PageOutput out = new PageOutput(to, command);
        out.check();
        LessonSheet sheet = new LessonSheet(lesson, library, LessonSheet.Content.ANSWERS);
        List<String> lacking = new ArrayList<>();
        Optional<String> page =
                lesson.isExercise()
                        ? Optional.of(CourseSite.ofExercise(sheet.ofExercise(file), lesson, links))
                        : play(
                                sheet,
                                (filmed, handout) -> {
                                    lacking.addAll(filmed.warnings());
                                    filmed.labelFaults()
                                            .forEach(each ->
                                                    command.getErr()
                                                            .println(
                                                                    "warning: "
                                                                            + lesson.id()
                                                                            + ": "
                                                                            + each));
                                    return filmed.write(handout, links);
                                });
        // For a teacher's lesson it is only a warning: a teacher cannot change the layout.
        boolean isShipped = file.startsWith(LessonLibrary.shipped(library.language()).folder());
        lacking.forEach(each ->
                command.getErr()
                        .println(
                                (isShipped ? "error: " : "warning: ") + lesson.id() + ": " + each));
        page.ifPresent(text -> out.write(text, "The page"));
        return page.isPresent() && (lacking.isEmpty() || !isShipped);
    }

    /// Empty if the lesson has failed. Its sentences would not fit its pictures then.
    private Optional<String> play(LessonSheet sheet, BiFunction<LessonPage, String, String> writer)
            throws InterruptedException {
        Lesson lesson = sheet.lesson();
        HeadlessDrawing.start();
        try (LiveLesson played = LiveLesson.record(lesson)) {
            LessonSheet.Writer handout = sheet.writer(played);
            LessonFilming filming = new LessonFilming(handout.audience(), played, library);
            LessonOutcome outcome = played.play(filming);
            List<String> falsePictures = LessonSheet.falsePictures(played.player());
            if (outcome.passed() && !falsePictures.isEmpty()) {
                sayWhyNot(lesson, String.join(" ", falsePictures));
                return Optional.empty();
            }
            if (outcome.passed()) {
                return Optional.of(writer.apply(filming.page(), handout.page().get()));
            }
            sayWhyNot(
                    lesson,
                    outcome.broken().isEmpty()
                            ? "A fact did not hold."
                            : "The lesson stopped: " + outcome.broken());
            outcome.wrong().stream()
                    .filter(FactResult::reached)
                    .map(TextLesson::wrong)
                    .forEach(command.getErr()::println);
        } catch (PageTooLargeException e) {
            sayWhyNot(lesson, String.valueOf(e.getMessage()));
        }
        return Optional.empty();
    }

    private void sayWhyNot(Lesson lesson, String why) {
        command.getErr().println("The page of " + lesson.id() + " was not written. " + why);
    }
}
