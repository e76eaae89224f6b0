package dev.vitrine.cli;

import dev.vitrine.classroom.exercise.StarterFiles;
import dev.vitrine.export.handout.ChallengeTranscript;
import dev.vitrine.export.handout.HandoutPage;
import dev.vitrine.export.handout.LessonTranscript;
import dev.vitrine.export.handout.QuestionPage;
import dev.vitrine.export.handout.TaskPage;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.ui.still.LessonStage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The hand-out of a lesson, a challenge, a puzzle, a diagnosis or an exercise.
///
/// @param library in the language of the lesson
record LessonSheet(Lesson lesson, LessonLibrary library, Content content) {
    /// Each has more than the one before.
    enum Content {
        QUESTIONS,
        ANSWERS,
        NOTES
    }

    /// @param audience must hear the whole lesson
    /// @param page then gives the hand-out
    record Writer(Audience audience, Supplier<String> page) {}

    Writer writer(PlayedLesson played) {
        LessonStage stage = new LessonStage(played);
        if (lesson.isChallenge()) {
            ChallengeTranscript tested = new ChallengeTranscript(stage, played::valuesOf);
            return new Writer(tested, () -> task().ofChallenge(tested));
        }
        LessonTranscript transcript = new LessonTranscript(lesson, stage);
        return new Writer(transcript, () -> page(transcript));
    }

    /// A sentence for each fact that the picture of its step contradicts.
    static List<String> falsePictures(Player player) {
        return player.factsNotInPictures().stream()
                .map(fact ->
                        "The fact %s, \"%s\", no longer holds in the picture at the end of its step. Give it a step of its own."
                                .formatted(fact.id(), fact.text()))
                .toList();
    }

    private String page(LessonTranscript transcript) {
        if (lesson.isPuzzle()) {
            return task().ofPuzzle(transcript);
        }
        if (lesson.diagnosis() != null) {
            return task().ofDiagnosis(transcript);
        }
        return content == Content.QUESTIONS
                ? QuestionPage.of(lesson, transcript, library.language())
                : HandoutPage.of(
                        lesson,
                        transcript,
                        library.glossary(),
                        library.language(),
                        content == Content.NOTES);
    }

    /// An exercise is not played, because it needs the student's program.
    String ofExercise(Path file) {
        return task().ofExercise(commands(file));
    }

    private TaskPage task() {
        return new TaskPage(lesson, library.language(), content != Content.QUESTIONS);
    }

    /// What a student types to begin an exercise. The hand-out is read on other computers, so they
    /// have no path of this one.
    private List<String> commands(Path exercise) {
        String name =
                library.exercises().find(lesson.id()).filter(exercise::equals).isPresent()
                        ? lesson.id()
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
                    "the starter files of " + lesson.id() + " cannot be read: " + e.getMessage());
        }
    }
}
