package dev.vitrine.cli;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.lesson.file.LessonValidator;
import dev.vitrine.lesson.file.LessonValidator.Result;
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
    @Parameters(arity = "1..*", paramLabel = "FILE", description = "The files to check.")
    private List<Path> files = List.of();

    @Mixin private CaseOption hidden = new CaseOption();

    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        for (Path file : files) {
            if (!Files.isRegularFile(file)) {
                throw new CommandException("there is no file " + file);
            }
        }
        int wrong = 0;
        for (Path file : files) {
            try {
                Result result = LessonValidator.read(file);
                out.println(file + ": " + result.text());
                result.warnings().forEach(out::println);
                Diagnosis diagnosis =
                        hidden.isGiven() ? hidden.of(LessonReader.read(file)).diagnosis() : null;
                if (diagnosis != null) {
                    out.println("Case " + diagnosis.number() + ": " + diagnosis.chosen().cause());
                }
            } catch (LessonFileException e) {
                spec.commandLine().getErr().println(e.getMessage());
                wrong++;
            }
        }
        out.flush();
        return wrong == 0 ? 0 : ExitCodes.FAILED;
    }
}
