package dev.vitrine.lesson.file;

import dev.vitrine.lesson.json.FileKind;
import dev.vitrine.lesson.json.LessonFileException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Opens a teacher's own course: a folder with a `course.json`, that file, or a ZIP archive of the
/// folder.
public final class OwnCourse {
    /// What browsers and file managers add to a name: `kafka (2).zip`.
    private static final Pattern DOWNLOAD = Pattern.compile("(?i)( ?\\(\\d+\\))?(\\.zip)?$");

    private OwnCourse() {}

    /// Whether the user means a course with this path. It may still have mistakes.
    public static boolean isOne(Path source) {
        return FileKind.of(source) == FileKind.ZIP
                ? CourseArchive.mayHaveCourse(source)
                : folderOf(source).isPresent();
    }

    /// The lessons of a course. An archive is unpacked to a folder that ends with the process.
    ///
    /// @param shipped has the lessons that the course may name beside its own, and the language
    /// @throws LessonFileException if this is no course, or its `course.json` has a mistake
    public static LessonLibrary open(Path source, LessonLibrary shipped) {
        Path whole = source.toAbsolutePath().normalize();
        boolean isPacked = FileKind.of(whole) == FileKind.ZIP;
        Path folder = folderToRead(whole);
        String id = new LessonLibrary(folder, LessonLibrary.ENGLISH).course().id().strip();
        if (id.isEmpty()) {
            String name = String.valueOf((isPacked ? whole : folder).getFileName());
            id = DOWNLOAD.matcher(name).replaceFirst("");
        }
        return shipped.withCourse(folder, id.isEmpty() ? LessonLibrary.COURSE : id);
    }

    /// All files that students get to see: the course, its glossary, its own lessons, and their
    /// translations. `course.json` is the first.
    ///
    /// @throws LessonFileException if this is no course
    public static List<Path> filesToCheck(Path source, LessonLibrary shipped) {
        Path folder = folderToRead(source.toAbsolutePath().normalize());
        LessonLibrary library = shipped.withCourse(folder, LessonLibrary.COURSE);
        List<Path> originals = new ArrayList<>();
        for (String name :
                List.of(LessonLibrary.COURSE, LessonLibrary.GLOSSARY, LessonLibrary.WORDS)) {
            originals.add(folder.resolve(name));
        }
        library.files().stream().filter(file -> file.startsWith(folder)).forEach(originals::add);
        List<Path> all = new ArrayList<>(originals);
        for (Path parent : List.of(folder, library.exercises().folder())) {
            for (Path language : LessonLibrary.list(parent)) {
                if (LessonLibrary.isLanguage(language)) {
                    LessonLibrary.list(language).stream()
                            .filter(LessonLibrary::isJson)
                            .forEach(all::add);
                }
            }
        }
        return all.stream().filter(Files::isRegularFile).toList();
    }

    private static Path folderToRead(Path source) {
        if (FileKind.of(source) == FileKind.ZIP) {
            return CourseArchive.unpack(source);
        }
        return folderOf(source)
                .orElseThrow(() ->
                        new LessonFileException(
                                String.valueOf(source.getFileName()),
                                "this is no course: choose a course.json, its folder, or a ZIP"
                                        + " archive of that folder"));
    }

    private static Optional<Path> folderOf(Path source) {
        if (!Files.isDirectory(source)) {
            return source.endsWith(LessonLibrary.COURSE) && Files.isRegularFile(source)
                    ? Optional.of(source.toAbsolutePath().resolveSibling(""))
                    : Optional.empty();
        }
        if (hasCourse(source)) {
            return Optional.of(source);
        }
        // Windows unpacks the folder of an archive into one more folder.
        List<Path> inside =
                LessonLibrary.list(source).stream()
                        .filter(each -> !CourseArchive.isHidden(String.valueOf(each.getFileName())))
                        .toList();
        return inside.stream().filter(each -> inside.size() == 1 && hasCourse(each)).findFirst();
    }

    private static boolean hasCourse(Path folder) {
        return Files.isRegularFile(folder.resolve(LessonLibrary.COURSE));
    }
}
