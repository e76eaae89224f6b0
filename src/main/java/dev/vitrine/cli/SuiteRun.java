package dev.vitrine.cli;

import dev.vitrine.cli.ChosenLessons.Chosen;
import dev.vitrine.cli.LessonsAtOnce.Job;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.support.failure.UserFacingException;
import dev.vitrine.support.text.Texts;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;

/// Plays several lessons without a window, also after a failure. It prints their results in the
/// order of the lessons, and does not print the lessons as text.
record SuiteRun(LessonRun run, LanguageOption in, PrintWriter out, PrintWriter err) {
    /// A lesson's result, and what it has printed.
    private record Played(LessonResult result, String notes, String errors) {}

    List<LessonResult> play(List<Chosen> all) throws InterruptedException {
        run.pictures().checkForSuite();
        List<LessonResult> results = new ArrayList<>();
        while (results.size() < all.size()) {
            playNextOfOneLibrary(all, results);
        }
        return results;
    }

    /// The process has one language at a time, and each library can have its own translations.
    ///
    /// @param results has those of the first lessons, and gets the next ones
    private void playNextOfOneLibrary(List<Chosen> all, List<LessonResult> results)
            throws InterruptedException {
        LessonLibrary library = all.get(results.size()).library();
        List<Job<Played>> jobs =
                all.stream()
                        .skip(results.size())
                        .takeWhile(each -> each.library().equals(library))
                        .map(each -> new Job<>(each.id(), () -> playOne(each)))
                        .toList();
        Texts.lock(library.phrases());
        try {
            new LessonsAtOnce(out, results.size(), all.size())
                    .play(jobs, played -> results.add(print(played)));
        } finally {
            Texts.unlock();
        }
    }

    private Played playOne(Chosen lesson) throws InterruptedException {
        StringWriter notes = new StringWriter();
        StringWriter errors = new StringWriter();
        LessonRun.Output to =
                new LessonRun.Output(
                        new PrintWriter(Writer.nullWriter()),
                        new PrintWriter(notes),
                        new PrintWriter(errors));
        LessonResult result;
        try {
            result = run.play(in.read(lesson.file()).inCase(1), lesson, false, to);
        } catch (UserFacingException e) {
            result = LessonResult.ofError(lesson.id(), e);
            to.err().println(result.error());
        }
        return new Played(result, notes.toString(), errors.toString());
    }

    private LessonResult print(Played played) {
        out.print(played.notes);
        out.flush();
        err.print(played.errors);
        err.flush();
        out.printf(
                "  %s: %s%n",
                played.result.passed() ? "ok" : "FAILED", Summary.details(List.of(played.result)));
        return played.result;
    }
}
