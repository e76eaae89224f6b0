package dev.vitrine.cli;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.lesson.file.LessonValidator;
import dev.vitrine.lesson.file.LessonValidator.Result;
import dev.vitrine.lesson.file.OwnCourse;
import dev.vitrine.lesson.json.LessonFileException;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/// `validate FILE...`: checks lessons, their translations and the course.
@Command(
        name = "validate",
        description =
                "Check lessons, their translations and the course. For each error, prints its place"
                        + " and what is allowed there, and exits with code 1. Also prints warnings:"
                        + " what can be played but is probably a mistake.")
final class Validate implements Callable<Integer> {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description =
                    "The files to check. A course is checked with all its files: name its folder,"
                            + " its ZIP archive, or only its course.json.")
    private List<Path> files = List.of();

    @Mixin private CaseOption hidden = new CaseOption();

    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
        for (Path file : files) {
            if (!Files.isRegularFile(file) && !OwnCourse.isOne(file)) {
                throw new CommandException(
                        Files.isDirectory(file)
                                ? "there is no file " + file.resolve("course.json")
                                : "there is no file " + file);
            }
        }
        int wrong = 0;
        for (Path file : files) {
            // In `validate *.json` the other arguments name the lessons.
            boolean isOneOfMany = files.size() > 1 && file.endsWith("course.json");
            wrong += OwnCourse.isOne(file) && !isOneOfMany ? checkCourse(file) : check(file, file);
        }
        spec.commandLine().getOut().flush();
        return wrong == 0 ? 0 : ExitCodes.FAILED;
    }

    /// @return the number of files with a mistake
    private int checkCourse(Path source) {
        List<Path> all;
        try {
            all = OwnCourse.filesToCheck(source, LessonLibrary.shipped(LessonLibrary.ENGLISH));
        } catch (LessonFileException e) {
            spec.commandLine().getErr().println(e.getMessage());
            return 1;
        }
        Path folder = all.getFirst().resolveSibling("");
        return all.stream().mapToInt(file -> check(file, folder.relativize(file))).sum();
    }

    /// @return 1 if the file has a mistake, otherwise 0
    private int check(Path file, Path shown) {
        PrintWriter out = spec.commandLine().getOut();
        try {
            Result result = LessonValidator.read(file);
            out.println(shown + ": " + result.text());
            result.warnings().forEach(out::println);
            Diagnosis diagnosis =
                    hidden.isGiven() ? hidden.of(LessonReader.read(file)).diagnosis() : null;
            if (diagnosis != null) {
                out.println("Case " + diagnosis.number() + ": " + diagnosis.chosen().cause());
            }
            return 0;
        } catch (LessonFileException e) {
            spec.commandLine().getErr().println(e.getMessage());
            return 1;
        }
    }
}
