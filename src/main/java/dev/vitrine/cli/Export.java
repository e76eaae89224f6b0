package dev.vitrine.cli;

import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.export.film.RunGif;
import dev.vitrine.export.film.RunPart;
import dev.vitrine.export.slide.Slide;
import dev.vitrine.export.slide.SlideFormat;
import dev.vitrine.export.web.CourseLinks;
import dev.vitrine.export.web.PageFile;
import dev.vitrine.export.web.PageTooLargeException;
import dev.vitrine.export.web.RunPage;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.OwnCourse;
import dev.vitrine.lesson.json.FileKind;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.concurrent.Callable;

/// `export`: writes a lesson, a course or a recording for a browser, or the events of a recording
/// for other programs.
@Command(
        name = "export",
        description =
                "Write a lesson, a course or a recording as web pages that replay it, as a picture"
                    + " or as a film. Or write the messages of a recording's episodes, or its"
                    + " events as one JSON object per line. If the recording is cut off or corrupt,"
                    + " writes what can be read and exits with code 1.",
        sortOptions = false)
final class Export implements Callable<Integer> {
    private static final Path STANDARD_OUTPUT = Path.of("-");

    /// Stands for the course that comes with Vitrine.
    private static final Path SHIPPED = Path.of("course");

    @Parameters(
            paramLabel = "SOURCE",
            arity = "0..1",
            description =
                    "A recording that the window or serve --record wrote; a lesson's file or id;"
                        + " the folder or ZIP file of a course; or the word course, for Vitrine's.")
    private Path source = Path.of("");

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description =
                    "The page to write, or the folder for a course. It replaces only web pages.")
    private @Nullable Path html;

    @Option(
            names = "--events",
            paramLabel = "FILE",
            description = "The file for the events; - is standard output. It replaces only events.")
    private @Nullable Path events;

    @Option(
            names = "--picture",
            paramLabel = "FILE",
            description =
                    "Write the stage of one step of a lesson as .png or .svg, or a film of a lesson"
                            + " or a recording as .gif.")
    private @Nullable Path picture;

    @Option(
            names = "--step",
            paramLabel = "N.N",
            description =
                    "The chapter and the step for --picture, such as 1.2, or a range for a film,"
                            + " such as 1.2-1.4. Default: the last step; for a film, all steps.")
    private @Nullable String step;

    @Mixin private MessagesOptions messages = new MessagesOptions();

    @Mixin private RunPartOptions part = new RunPartOptions();

    @Mixin private CaseOption hidden = new CaseOption();

    @Mixin private LanguageOption in = new LanguageOption();

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        if (messages.isGiven()) {
            return writeMessages() ? 0 : ExitCodes.FAILED;
        }
        if (picture != null || step != null) {
            return writePicture() ? 0 : ExitCodes.FAILED;
        }
        Path to = html == null ? events : html;
        if (source.toString().isEmpty() || to == null || (html != null && events != null)) {
            throw new CommandException(
                    "export needs a SOURCE, and either '--html=FILE' or '--events=FILE'");
        }
        boolean isRun = events != null || isRecording();
        boolean isCourse = !isRun && (source.equals(SHIPPED) || OwnCourse.isOne(source));
        checkOptions(isRun, isCourse);
        if (html != null) {
            in.use();
        }
        boolean isWhole = isRun ? writeRun(to) : isCourse ? writeCourse(to) : writeLesson(to);
        return isWhole ? 0 : ExitCodes.FAILED;
    }

    private void checkOptions(boolean isRun, boolean isCourse) {
        if (part.isGiven() && (!isRun || events != null)) {
            throw new CommandException(
                    "--from, --to and --no-contents need a recording and --html or --picture");
        }
        if (hidden.isGiven() && (isRun || isCourse)) {
            throw new CommandException("--case needs a diagnosis, and " + source + " is none");
        }
    }

    private boolean writeMessages() {
        if (!isRecording()
                || html != null
                || events != null
                || picture != null
                || step != null
                || part.isGiven()
                || hidden.isGiven()) {
            throw new CommandException(
                    "--messages needs a recording and no other output, as in: export run.vitrine"
                            + " --messages -");
        }
        Path to = messages.checkedFile();
        in.use();
        try (Recording recording = RecordingFile.open(source)) {
            messages.write(recording, to, spec.commandLine().getOut());
            return reportDamage(recording);
        }
    }

    private boolean writePicture() throws InterruptedException {
        Path to = picture;
        if (to == null || source.toString().isEmpty() || html != null || events != null) {
            throw new CommandException(
                    "a picture needs a lesson or a recording, as in: export kill-the-leader --step"
                            + " 1.2 --picture slide.png");
        }
        SlideFormat format =
                SlideFormat.of(to)
                        .orElseThrow(() ->
                                new CommandException(to + " must end with .png, .svg or .gif"));
        checkOptions(isRecording(), false);
        in.use();
        boolean isWhole = true;
        if (isRecording()) {
            isWhole = writeFilm(format, to);
        } else {
            Lesson lesson = hidden.of(in.read(in.file(source.toString())));
            StepRange steps = StepRange.of(step, lesson, format == SlideFormat.GIF);
            OutputCheck.require(format.output(), to);
            HeadlessDrawing.start();
            Slide.playAndWrite(lesson, steps.first(), steps.last(), format, to);
        }
        spec.commandLine().getOut().println("The picture is in " + to);
        return isWhole;
    }

    private boolean writeFilm(SlideFormat format, Path to) {
        if (format != SlideFormat.GIF || step != null) {
            throw new CommandException(
                    "a recording has no steps, and its picture is a film, as in: export"
                            + " run.vitrine --from 0:10 --to 0:30 --picture run.gif");
        }
        OutputCheck.require(format.output(), to);
        try (Recording recording = RecordingFile.open(source)) {
            RunPart chosen = part.of(recording);
            if (chosen.isTooLong()) {
                throw new CommandException(
                        "a film holds at most "
                                + RunPart.MINUTES_MAX
                                + " minutes of a run; choose a part, such as --from 1:30 --to"
                                + " 2:30");
            }
            HeadlessDrawing.start();
            RunGif.write(recording, chosen, to);
            return reportDamage(recording);
        }
    }

    /// @return whether the recording is whole
    private boolean reportDamage(Recording recording) {
        if (!recording.remark().isEmpty()) {
            spec.commandLine().getErr().println(recording.remark());
        }
        return recording.remark().isEmpty();
    }

    private boolean isRecording() {
        return source.toString().endsWith(RecordingFile.SUFFIX)
                || FileKind.of(source) == FileKind.GZIP;
    }

    private boolean writeCourse(Path folder) throws InterruptedException {
        LessonLibrary course =
                OwnCourse.isOne(source) ? OwnCourse.open(source, in.library()) : in.library();
        return new LessonExport(course, spec.commandLine()).writeCourse(folder);
    }

    private boolean writeLesson(Path to) throws InterruptedException {
        if (Files.isDirectory(source) && in.library().find(source.toString()).isEmpty()) {
            throw new CommandException("there is no file " + source.resolve("course.json"));
        }
        Path file = in.file(source.toString());
        Lesson lesson = hidden.of(in.isExercise(file) ? in.readExercise(file) : in.read(file));
        return new LessonExport(in.library(), spec.commandLine())
                .write(file, lesson, CourseLinks.NONE, to);
    }

    private boolean writeRun(Path to) {
        if (!to.equals(STANDARD_OUTPUT)) {
            OutputCheck.require(html == null ? OutputKind.EVENTS : OutputKind.PAGE, to);
        }
        try (Recording recording = RecordingFile.open(source)) {
            if (html != null) {
                writePage(recording, new PageOutput(to, spec.commandLine()));
            } else if (to.equals(STANDARD_OUTPUT)) {
                RecordingFile.writeEvents(recording, System.out);
                System.out.flush();
            } else {
                RecordingFile.saveEvents(recording, to);
            }
            return reportDamage(recording);
        }
    }

    private void writePage(Recording recording, PageOutput out) {
        RunPart chosen = part.of(recording);
        if (!chosen.isTooLong()) {
            String choice = chosen.hasContents() ? " --no-contents leaves them out." : "";
            spec.commandLine().getErr().println(chosen.aboutContents() + choice);
            HeadlessDrawing.start();
        }
        try {
            String title = PageFile.titleOf(source);
            out.write(
                    RunPage.of(recording, title, chosen, ZoneId.systemDefault(), _ -> true)
                            .orElseThrow(),
                    "The page");
        } catch (PageTooLargeException e) {
            throw new CommandException(e.getMessage() + " For example: --from 1:30 --to 2:30");
        }
    }
}
