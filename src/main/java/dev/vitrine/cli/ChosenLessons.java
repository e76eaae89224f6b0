package dev.vitrine.cli;

import dev.vitrine.lesson.file.FileNames;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.OwnCourse;
import dev.vitrine.lesson.file.Plans;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The lessons that the arguments of `play` name: files, ids, folders, courses and plans.
///
/// @param isSuite false for one file or id
/// @param sources the folders and course files among the arguments
record ChosenLessons(List<Chosen> all, boolean isSuite, List<Path> sources) {
    /// @param library has its glossary
    record Chosen(Path file, LessonLibrary library) {
        String id() {
            return Catalogue.idOf(file);
        }
    }

    /// @throws CommandException if an argument names nothing, or two lessons have one id
    static ChosenLessons of(List<String> arguments, LanguageOption in) {
        Map<String, Chosen> byId = new LinkedHashMap<>();
        boolean isSuite = arguments.size() > 1;
        LessonLibrary shipped = in.library();
        List<Path> sources = new ArrayList<>();
        for (String argument : arguments) {
            Optional<List<Chosen>> several = several(argument, shipped);
            isSuite |= several.isPresent();
            several.flatMap(_ -> existing(argument)).ifPresent(sources::add);
            for (Chosen each :
                    several.orElseGet(() -> List.of(new Chosen(in.file(argument), shipped)))) {
                // Windows and macOS would give both one folder of pictures.
                Chosen same = byId.putIfAbsent(each.id().toLowerCase(Locale.ROOT), each);
                if (same != null
                        && !same.file
                                .toAbsolutePath()
                                .normalize()
                                .equals(each.file.toAbsolutePath().normalize())) {
                    throw new CommandException(
                            "%s and %s have the same name; rename one, or play them apart"
                                    .formatted(same.file, each.file));
                }
            }
        }
        return new ChosenLessons(List.copyOf(byId.values()), isSuite, List.copyOf(sources));
    }

    /// Whether these are all lessons of their suite. A plan or a list of lessons may be only a
    /// part.
    boolean isWhole() {
        return !sources.isEmpty();
    }

    /// A sentence for each file or subfolder of the named folders whose lessons are not played.
    List<String> skipped() {
        return SkippedLessons.in(sources, all.stream().map(Chosen::file).toList());
    }

    /// Empty if the argument names one lesson, or nothing. An id comes before a folder of that
    /// name, which may have its pictures.
    private static Optional<List<Chosen>> several(String argument, LessonLibrary shipped) {
        if (shipped.find(argument).isPresent()) {
            return Optional.empty();
        }
        Optional<Path> path = existing(argument);
        Optional<LessonLibrary> course =
                path.isPresent()
                        ? path.filter(each ->
                                        Files.isDirectory(each)
                                                ? Files.isRegularFile(
                                                        FileNames.find(each, "course.json"))
                                                : OwnCourse.isOne(each))
                                .map(each -> OwnCourse.open(each, shipped))
                        : Plans.of(shipped).stream()
                                .filter(each -> each.courseId().equals(argument))
                                .findFirst();
        return course.map(it -> lessons(argument, it.files(), it))
                .or(() ->
                        path.filter(Files::isDirectory)
                                .map(folder ->
                                        lessons(
                                                argument,
                                                new LessonLibrary(folder, LessonLibrary.ENGLISH)
                                                        .files(),
                                                shipped)));
    }

    private static Optional<Path> existing(String argument) {
        try {
            return Optional.of(Path.of(argument)).filter(Files::exists);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private static List<Chosen> lessons(String argument, List<Path> files, LessonLibrary library) {
        if (!library.courseId().isEmpty() && !library.missing().isEmpty()) {
            throw new CommandException(
                    "these lessons of the course are missing: "
                            + String.join(", ", library.missing()));
        }
        List<Chosen> found =
                files.stream()
                        .filter(file -> isPlayed(file, library))
                        .map(file -> new Chosen(file, library))
                        .toList();
        if (found.isEmpty()) {
            throw new CommandException(argument + " has no lesson");
        }
        return found;
    }

    /// An exercise needs a program, and a report of an earlier run is no lesson. A lesson with a
    /// mistake stays, so that it fails.
    private static boolean isPlayed(Path file, LessonLibrary library) {
        try {
            return !library.read(file).isExercise();
        } catch (LessonFileException e) {
            return !OutputKind.JSON_REPORT.mayReplace(file) || OutputKind.LESSON.mayReplace(file);
        }
    }
}
