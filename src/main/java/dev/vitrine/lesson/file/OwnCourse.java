package dev.vitrine.lesson.file;

import dev.vitrine.lesson.json.FileKind;
import dev.vitrine.lesson.json.LessonFileException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Opens a teacher's own course: a folder with a `course.json`, that file, or a ZIP archive of the
/// folder.
public final class OwnCourse {
    /// What browsers and file managers add to a name: `kafka (2).zip`.
    private static final Pattern DOWNLOAD = Pattern.compile("(?i)( ?\\(\\d+\\))?(\\.zip)?$");

    /// `course.json`, and what editors and browsers make of that name.
    private static final Pattern COURSE_FILE =
            Pattern.compile("(?i)course(( ?\\(\\d+\\)| \\d+| (- )?copy)?\\.json(\\.\\w+)?|\\.txt)");

    private OwnCourse() {}

    /// Whether the user means a course with this path. It may still have mistakes.
    public static boolean isOne(Path source) {
        return isPacked(source)
                ? CourseArchive.mayHaveCourse(source)
                : folderOf(source).isPresent();
    }

    /// A recording stays a recording, whatever its name is.
    private static boolean isPacked(Path source) {
        FileKind kind = FileKind.of(source);
        return kind == FileKind.ZIP || (kind != FileKind.GZIP && ZipArchive.hasSuffix(source));
    }

    /// Whether this is called `course.json`, in any letter case.
    public static boolean isCourseFile(Path file) {
        return FileNames.key(file).equals(LessonLibrary.COURSE);
    }

    static boolean resemblesCourseFile(String name) {
        return COURSE_FILE.matcher(name).matches();
    }

    /// The end of a sentence about files among which `course.json` is missing.
    static String noCourseFile(Stream<String> names) {
        return "no course.json"
                + names.filter(OwnCourse::resemblesCourseFile)
                        .findFirst()
                        .map(name -> ", but \"" + name + "\": rename that file")
                        .orElse("");
    }

    /// The lessons of a course. An archive is unpacked to a folder that ends with the process.
    ///
    /// @param shipped has the lessons that the course may name beside its own, and the language
    /// @throws LessonFileException if this is no course, or its `course.json` has a mistake
    public static LessonLibrary open(Path source, LessonLibrary shipped) {
        Path whole = source.toAbsolutePath().normalize();
        Path folder = folderToRead(whole);
        String id = new LessonLibrary(folder, LessonLibrary.ENGLISH).course().id().strip();
        if (id.isEmpty()) {
            String name = String.valueOf((isPacked(whole) ? whole : folder).getFileName());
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
            originals.add(FileNames.find(folder, name));
        }
        library.files().stream().filter(file -> file.startsWith(folder)).forEach(originals::add);
        List<Path> all = new ArrayList<>(originals);
        for (Path parent : List.of(folder, library.exercises().folder())) {
            for (Path language : LessonLibrary.translations(parent)) {
                all.addAll(FileNames.jsonFiles(language));
            }
        }
        return all.stream().filter(Files::isRegularFile).toList();
    }

    private static Path folderToRead(Path source) {
        if (isPacked(source)) {
            return CourseArchive.unpack(source);
        }
        String name = String.valueOf(source.getFileName());
        Path folder =
                folderOf(source)
                        .orElseThrow(() ->
                                new LessonFileException(
                                        name,
                                        "this is no course: choose a course.json, its folder, or a"
                                                + " ZIP archive of that folder"));
        if (!Files.isRegularFile(FileNames.find(folder, LessonLibrary.COURSE))) {
            throw new LessonFileException(
                    name, "the folder has " + noCourseFile(courseFiles(folder)));
        }
        return folder;
    }

    private static Optional<Path> folderOf(Path source) {
        if (!Files.isDirectory(source)) {
            return isCourseFile(source) && Files.isRegularFile(source)
                    ? Optional.of(source.toAbsolutePath().resolveSibling(""))
                    : Optional.empty();
        }
        if (mayHaveCourse(source)) {
            return Optional.of(source);
        }
        // Windows unpacks the folder of an archive into one more folder.
        List<Path> inside =
                FileNames.list(
                        source,
                        each ->
                                Files.isDirectory(each)
                                        && !FileNames.isHidden(FileNames.key(each)));
        return inside.stream()
                .filter(each -> inside.size() == 1 && mayHaveCourse(each))
                .findFirst();
    }

    private static boolean mayHaveCourse(Path folder) {
        return courseFiles(folder).findAny().isPresent();
    }

    private static Stream<String> courseFiles(Path folder) {
        return FileNames.list(folder, each -> resemblesCourseFile(FileNames.key(each))).stream()
                .map(each -> String.valueOf(each.getFileName()));
    }
}
