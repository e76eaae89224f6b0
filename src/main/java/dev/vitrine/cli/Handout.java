package dev.vitrine.cli;

import dev.vitrine.exercise.StarterFiles;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Outcome;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.live.ClusterConfig;
import dev.vitrine.live.EventHub;
import dev.vitrine.player.Player;
import dev.vitrine.player.SnapshotFeed;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.Drawing;
import dev.vitrine.ui.draw.HeadlessDrawing;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SvgPainter;
import dev.vitrine.ui.handout.ChallengeTranscript;
import dev.vitrine.ui.handout.Figure;
import dev.vitrine.ui.handout.HandoutPage;
import dev.vitrine.ui.handout.LessonTranscript;
import dev.vitrine.ui.handout.QuestionPage;
import dev.vitrine.ui.handout.TaskPage;
import dev.vitrine.ui.still.LessonStage;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Palette;
import dev.vitrine.ui.theme.Theme;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/// `handout LESSON`: a lesson as one HTML file for students.
@Command(
        name = "handout",
        description =
                "Write a lesson, a challenge or an exercise as one HTML file for students: its"
                    + " texts, questions and pictures, and the answers folded away. It can be read"
                    + " on a phone and printed. Plays the lesson first, because the run gives the"
                    + " answers.",
        sortOptions = false)
final class Handout implements Callable<Integer> {
    private static final Path STANDARD_OUTPUT = Path.of("-");

    /// On A4 paper its texts are still readable.
    private static final double WIDTH = 1_000;

    /// Around the content of a picture.
    private static final double MARGIN = 8;

    /// More partitions need more height.
    private static final double[] HEIGHTS = {460, 520, 580, 640, 700, 760, 820};

    @Parameters(
            paramLabel = "LESSON",
            description =
                    "The lesson's file, or its id as the commands lessons and exercise list it.")
    private String lesson = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description =
                    "The file to write; - is standard output. An existing file is replaced."
                            + " Default: the lesson's id with the ending .html, in this folder.")
    private @Nullable Path output;

    @Option(
            names = "--no-answers",
            description =
                    "Leave out the answers, hints and solutions, and the explanations and pictures"
                            + " that would tell them. The default file ends with -no-answers.html.")
    private boolean hasNoAnswers;

    @Mixin private CaseOption hidden = new CaseOption();

    @Mixin private LanguageOption in = new LanguageOption();

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        in.use();
        Path file = in.file(lesson);
        Lesson parsed = hidden.of(in.isExercise(file) ? in.readExercise(file) : in.read(file));
        String name = parsed.id() + (hidden.isGiven() ? "-" + hidden.number() : "");
        Path to =
                output == null
                        ? Path.of(name + (hasNoAnswers ? "-no-answers" : "") + ".html")
                        : output;
        check(file, to);
        Optional<String> page =
                parsed.isExercise()
                        ? Optional.of(task(parsed).ofExercise(commands(file)))
                        : play(parsed);
        page.ifPresent(text -> write(text, to));
        return page.isPresent() ? 0 : ExitCodes.FAILED;
    }

    private TaskPage task(Lesson parsed) {
        return new TaskPage(parsed, in.library().language(), !hasNoAnswers);
    }

    /// What a student types to begin an exercise. The hand-out is read on other computers, so they
    /// have no path of this one.
    private List<String> commands(Path exercise) {
        String name =
                in.library().exercises().find(lesson).filter(exercise::equals).isPresent()
                        ? lesson
                        : String.valueOf(exercise.getFileName());
        String typed = name.contains(" ") ? '"' + name + '"' : name;
        String test = "vitrine test " + typed + " -- ";
        try {
            List<String> tests =
                    StarterFiles.of(exercise).stream()
                            .map(StarterFiles::commandFor)
                            .filter(command -> !command.isEmpty())
                            .map(test::concat)
                            .toList();
            return tests.isEmpty()
                    ? List.of(test + "python3 program.py")
                    : Stream.concat(
                                    Stream.of("vitrine exercise " + typed + " --starter ."),
                                    tests.stream())
                            .toList();
        } catch (IOException e) {
            throw new CommandException(
                    "the starter files of " + lesson + " cannot be read: " + e.getMessage());
        }
    }

    /// The page of a lesson or a challenge; empty if it has stopped.
    private Optional<String> play(Lesson parsed) throws InterruptedException {
        HeadlessDrawing.start();
        EventHub hub = new EventHub();
        try (SnapshotFeed feed = new SnapshotFeed(hub);
                Player player =
                        Player.open(parsed, parsed.timings(), hub, ClusterConfig::repeatable)) {
            SvgStage stage = new SvgStage(new LessonStage(player, feed));
            player.setHurrying(true);
            if (parsed.isChallenge()) {
                ChallengeTranscript tested = new ChallengeTranscript(stage, player::now);
                return hasEnded(player.play(tested))
                        ? Optional.of(task(parsed).ofChallenge(tested))
                        : Optional.empty();
            }
            LessonTranscript transcript = new LessonTranscript(parsed, stage);
            return hasEnded(player.play(transcript))
                    ? Optional.of(page(parsed, transcript))
                    : Optional.empty();
        }
    }

    /// Also prints what went wrong.
    private boolean hasEnded(Outcome outcome) {
        PrintWriter err = spec.commandLine().getErr();
        if (!outcome.broken().isEmpty()) {
            err.println("There is no hand-out: the lesson stopped: " + outcome.broken());
            return false;
        }
        for (FactResult wrong : outcome.wrong()) {
            err.println(TextLesson.wrong(wrong));
        }
        return true;
    }

    private String page(Lesson parsed, LessonTranscript transcript) {
        if (parsed.diagnosis() != null) {
            return task(parsed).ofDiagnosis(transcript);
        }
        LessonLibrary library = in.library();
        if (!hasNoAnswers) {
            return HandoutPage.of(parsed, transcript, library.glossary(), library.language());
        }
        if (QuestionPage.leavesOutSentences(parsed)) {
            spec.commandLine()
                    .getErr()
                    .println(
                            "The sentences after the first question are left out, because they may"
                                + " tell an answer. To keep them, check them, and give at least one"
                                + " step \"onPaper\": a text that replaces it.");
        }
        return QuestionPage.of(parsed, transcript, library.language());
    }

    private void check(Path lessonFile, Path to) {
        if (output == null && Files.exists(to)) {
            throw new CommandException(to + " exists already; -o " + to + " replaces it");
        }
        try {
            if (Files.exists(to) && Files.isSameFile(lessonFile, to)) {
                throw new CommandException("the hand-out would overwrite the lesson " + to);
            }
        } catch (IOException e) {
            throw new CommandException(to + " cannot be read: " + e.getMessage());
        }
    }

    private void write(String page, Path to) {
        PrintWriter out = spec.commandLine().getOut();
        if (to.equals(STANDARD_OUTPUT)) {
            out.print(page);
            out.flush();
            return;
        }
        try {
            Path folder = to.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
            Files.writeString(to, page);
        } catch (IOException e) {
            throw new CommandException(to + " cannot be written: " + e.getMessage());
        }
        out.println("The hand-out is in " + to);
    }

    /// Draws the stage in the light theme.
    private record SvgStage(LessonStage stage) implements LessonTranscript.Stage {
        @Override
        public void begin(String number, Step step) {
            stage.begin(number, step);
        }

        @Override
        public void refer(List<Reference> references) {
            stage.refer(references);
        }

        @Override
        public void follow(ViewDirective.Resolved directive) {
            stage.follow(directive);
        }

        @Override
        public Figure draw(String caption) {
            Palette palette = Theme.LIGHT.palette();
            Snapshot now = stage.now();
            Drawing drawing = HeadlessDrawing.of(() -> stage.draw(now, palette, WIDTH, HEIGHTS));
            return new Figure(
                    caption, SvgPainter.of(drawing, palette, Ink.STAGE, caption), content(drawing));
        }

        /// Without the empty margin, a picture has larger letters on a phone.
        private static Box content(Drawing drawing) {
            Box used =
                    Box.union(drawing.shapes().stream().map(Shape::bounds).toList()).inset(-MARGIN);
            return Box.around(
                    Math.max(0, used.x()),
                    Math.max(0, used.y()),
                    Math.min(drawing.width(), used.right()),
                    Math.min(drawing.height(), used.bottom()),
                    0);
        }
    }
}
