package dev.vitrine.cli;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.Course;
import dev.vitrine.lesson.file.CourseQuestion;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.presenter.EntryText;
import dev.vitrine.support.failure.CommandException;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/// `lessons`: lists all lessons.
@Command(name = "lessons", description = "List the lessons.")
final class ListLessons implements Callable<Integer> {
    @Option(
            names = "--questions",
            description =
                    "List the questions that the course answers instead, each with its step and its"
                            + " entry of the glossary.")
    private boolean listsQuestions;

    @Mixin private LanguageOption in = new LanguageOption();

    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
        LessonLibrary library = in.library();
        List<Course.Part> parts = library.course().parts();
        if (library.files().isEmpty()) {
            throw new CommandException("there are no lessons in " + library.folder());
        }
        PrintWriter out = spec.commandLine().getOut();
        if (listsQuestions) {
            printQuestions(library, out);
            return 0;
        }
        List<String> rest = new ArrayList<>(library.ids());
        for (Course.Part part : parts) {
            out.println(part.title() + ": " + part.about());
            part.lessons().forEach(id -> print(library, id, out));
            rest.removeAll(part.lessons());
            out.println();
        }
        rest.forEach(id -> print(library, id, out));
        out.flush();
        return 0;
    }

    private void printQuestions(LessonLibrary library, PrintWriter out) {
        in.use();
        Glossary glossary = library.glossary();
        for (CourseQuestion question : library.questions()) {
            out.println(question.text());
            if (!question.lesson().isEmpty()) {
                out.println("  → " + question.lesson() + " " + question.stepNumber());
            }
            EntryText.paragraphs(glossary.entry(GlossaryTerm.of(question.term())))
                    .forEach(each -> out.println("  " + each));
            out.println();
        }
        out.flush();
    }

    private static void print(LessonLibrary library, String id, PrintWriter out) {
        Optional<Path> file = library.find(id);
        if (file.isEmpty()) {
            return;
        }
        try {
            Lesson lesson = library.read(file.get());
            out.printf("  %-24s %s (%s)%n", id, lesson.title(), lesson.level());
            out.printf("  %-24s %s%n", "", lesson.summary());
        } catch (LessonFileException e) {
            out.println("  " + e.getMessage());
        }
    }
}
