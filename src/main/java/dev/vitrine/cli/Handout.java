package dev.vitrine.cli;

import dev.vitrine.export.handout.QuestionPage;
import dev.vitrine.export.slide.LiveLesson;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.support.failure.CommandException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;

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
    @Parameters(
            paramLabel = "LESSON",
            description =
                    "The lesson's file, or its id as the commands lessons and exercise list it.")
    private String lesson = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description =
                    "The file to write; - is standard output. It replaces only a web page."
                            + " Default: the lesson's id with the ending .html, in this folder.")
    private @Nullable Path output;

    @Option(
            names = "--no-answers",
            description =
                    "Leave out the answers, hints and solutions, and the explanations, pictures and"
                            + " code that would tell them. The default file ends with"
                            + " -no-answers.html.")
    private boolean hasNoAnswers;

    @Option(
            names = "--notes",
            description =
                    "Add the speaker's notes of a lesson, for the teacher. The default file ends"
                            + " with -notes.html.")
    private boolean hasNotes;

    @Mixin private CaseOption hidden = new CaseOption();

    @Mixin private LanguageOption in = new LanguageOption();

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        in.use();
        if (hasNoAnswers && hasNotes) {
            throw new CommandException(
                    "--notes needs the answers, so it does not go with --no-answers");
        }
        LessonSheet.Content content =
                hasNoAnswers
                        ? LessonSheet.Content.QUESTIONS
                        : hasNotes ? LessonSheet.Content.NOTES : LessonSheet.Content.ANSWERS;
        Path file = in.file(lesson);
        Lesson parsed = hidden.of(in.isExercise(file) ? in.readExercise(file) : in.read(file));
        String name = parsed.id() + (hidden.isGiven() ? "-" + hidden.number() : "");
        Path to =
                output == null
                        ? Path.of(
                                name
                                        + (hasNoAnswers ? "-no-answers" : hasNotes ? "-notes" : "")
                                        + ".html")
                        : output;
        if (output == null && Files.exists(to)) {
            throw new CommandException(to + " exists already; -o " + to + " replaces it");
        }
        PageOutput out = new PageOutput(to, spec.commandLine());
        out.check();
        LessonSheet sheet = new LessonSheet(parsed, in.library(), content);
        Optional<String> page =
                parsed.isExercise() ? Optional.of(sheet.ofExercise(file)) : play(sheet);
        page.ifPresent(text -> out.write(text, "The hand-out"));
        return page.isPresent() ? 0 : ExitCodes.FAILED;
    }

    /// The page of a lesson or a challenge; empty if it has stopped.
    private Optional<String> play(LessonSheet sheet) throws InterruptedException {
        HeadlessDrawing.start();
        Lesson parsed = sheet.lesson();
        try (LiveLesson played = LiveLesson.start(parsed, parsed.timings())) {
            LessonSheet.Writer writer = sheet.writer(played);
            if (!hasEnded(played.play(writer.audience()))) {
                return Optional.empty();
            }
            LessonSheet.falsePictures(played.player())
                    .forEach(spec.commandLine().getErr()::println);
            sayWhatIsLeftOut(parsed);
            return Optional.of(writer.page().get());
        }
    }

    /// Also prints what went wrong.
    private boolean hasEnded(LessonOutcome outcome) {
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

    private void sayWhatIsLeftOut(Lesson parsed) {
        if (hasNoAnswers
                && parsed.diagnosis() == null
                && !parsed.isPuzzle()
                && QuestionPage.leavesOutSentences(parsed)) {
            spec.commandLine()
                    .getErr()
                    .println(
                            "The sentences after the first question are left out, because they may"
                                + " tell an answer. To keep them, check them, and give at least one"
                                + " step \"onPaper\": a text that replaces it.");
        }
    }
}
