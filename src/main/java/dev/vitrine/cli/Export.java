package dev.vitrine.cli;

import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.OwnCourse;
import dev.vitrine.lesson.json.FileKind;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.draw.HeadlessDrawing;
import dev.vitrine.ui.film.RunPart;
import dev.vitrine.ui.slide.Slide;
import dev.vitrine.ui.slide.SlideFormat;
import dev.vitrine.ui.web.CourseLinks;
import dev.vitrine.ui.web.PageFile;
import dev.vitrine.ui.web.PageTooLargeException;
import dev.vitrine.ui.web.RunPage;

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
                "Write a lesson, a course or a recording as web pages that replay it, or a step as"
                    + " a picture. Or write the events of a recording as text, one JSON object per"
                    + " line. If the recording is cut off or corrupt, writes what can be read and"
                    + " exits with code 1.",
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
                    "Write the stage of one step of a lesson, for slides. The name ends with .png,"
                            + " .svg or .gif.")
    private @Nullable Path picture;

    @Option(
            names = "--step",
            paramLabel = "N.N",
            description =
                    "The chapter and the step for --picture, such as 1.2. Default: the last step.")
    private @Nullable String step;

    @Mixin private RunPartOptions part = new RunPartOptions();

    @Mixin private CaseOption hidden = new CaseOption();

    @Mixin private LanguageOption in = new LanguageOption();

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        if (picture != null || step != null) {
            writePicture();
            return 0;
        }
        Path to = html == null ? events : html;
        if (source.toString().isEmpty() || to == null || (html != null && events != null)) {
            throw new CommandException(
                    "export needs a SOURCE, and either '--html=FILE' or '--events=FILE'");
        }
        boolean isRun = events != null || isRecording();
        boolean isCourse = !isRun && (source.equals(SHIPPED) || OwnCourse.isOne(source));
        if (part.isGiven() && (!isRun || events != null)) {
            throw new CommandException(
                    "--from, --to and --no-contents need a recording and --html");
        }
        if (hidden.isGiven() && (isRun || isCourse)) {
            throw new CommandException("--case needs a diagnosis, and " + source + " is none");
        }
        if (html != null) {
            in.use();
        }
        boolean isWhole = isRun ? writeRun(to) : isCourse ? writeCourse(to) : writeLesson(to);
        return isWhole ? 0 : ExitCodes.FAILED;
    }

    private void writePicture() throws InterruptedException {
        Path to = picture;
        if (to == null
                || source.toString().isEmpty()
                || isRecording()
                || html != null
                || events != null
                || part.isGiven()) {
            throw new CommandException(
                    "a picture needs a lesson, as in: export kill-the-leader --step 1.2 --picture"
                            + " slide.png");
        }
        SlideFormat format =
                SlideFormat.of(to)
                        .orElseThrow(() ->
                                new CommandException(to + " must end with .png, .svg or .gif"));
        in.use();
        Lesson lesson = hidden.of(in.read(in.file(source.toString())));
        int index = step == null ? lesson.steps() - 1 : lesson.stepNumbers().indexOf(step);
        if (index < 0) {
            throw new CommandException(
                    "there is no step "
                            + step
                            + "; the lesson has "
                            + String.join(", ", lesson.stepNumbers()));
        }
        OutputCheck.require(format.output(), to);
        HeadlessDrawing.start();
        Slide.playAndWrite(lesson, index, format, to);
        spec.commandLine().getOut().println("The picture is in " + to);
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
            if (!recording.remark().isEmpty()) {
                spec.commandLine().getErr().println(recording.remark());
            }
            return recording.remark().isEmpty();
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
