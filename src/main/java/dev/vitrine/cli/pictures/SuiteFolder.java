package dev.vitrine.cli.pictures;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.RetriedFiles;
import dev.vitrine.lesson.Quantity;
import dev.vitrine.lesson.file.FileNames;
import dev.vitrine.support.failure.CommandException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The folder with the kept pictures of a suite. It has a folder for each lesson.
public record SuiteFolder(Path root) {
    /// The pictures in one folder, which belong to no lesson.
    public record LeftOver(KeptFiles files) {
        public Path folder() {
            return files.folder();
        }

        public String problem() {
            return "%s is left over: it has %s, but no lesson of this name was played."
                    .formatted(folder(), Quantity.of(files.texts().size(), "picture"));
        }

        /// Deletes Vitrine's files, and then the folder if it is empty. A picture goes before its
        /// text, so that a later run still knows the rest.
        public void delete() {
            try {
                files.deleteNew();
                VariationsFile.write(new TreeMap<>(), folder());
                for (String name : files.names()) {
                    for (Path file : files.filesOf(name)) {
                        RetriedFiles.delete(file);
                    }
                }
                if (KeptFiles.list(folder()).isEmpty()) {
                    RetriedFiles.delete(folder());
                }
            } catch (IOException e) {
                throw new CommandException(
                        "cannot change " + folder() + ": " + FileErrors.reason(e));
            }
        }
    }

    /// Whether a folder has pictures in its subfolders, and none itself.
    public static boolean isOne(Path folder) {
        return KeptFiles.in(folder).isEmpty()
                && new SuiteFolder(folder)
                        .subfolders()
                        .map(KeptFiles::in)
                        .anyMatch(SuiteFolder::isOfALesson);
    }

    /// A folder with only PNG files may have the user's own figures.
    private static boolean isOfALesson(KeptFiles files) {
        return files.texts().stream()
                .map(name -> new PictureFiles(files.folder(), name).text())
                .anyMatch(text -> PictureTextFile.read(text).isPresent());
    }

    /// A link may lead to the pictures of another suite.
    private Stream<Path> subfolders() {
        return KeptFiles.list(root).stream()
                .filter(each -> !FileNames.isHidden(String.valueOf(each.getFileName())))
                .filter(each -> Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS))
                .filter(Files::isReadable);
    }

    /// @param lessons the ids of all lessons of the suite
    public List<LeftOver> leftOver(List<String> lessons) {
        // On Windows and macOS, a lesson's folder may have another spelling than its id.
        Set<Path> used =
                lessons.stream()
                        .map(root::resolve)
                        .map(SuiteFolder::real)
                        .collect(Collectors.toSet());
        return Stream.concat(Stream.of(root), subfolders())
                .filter(each -> !used.contains(real(each)))
                .map(KeptFiles::in)
                .filter(SuiteFolder::isOfALesson)
                .map(LeftOver::new)
                .toList();
    }

    private static Path real(Path folder) {
        try {
            return Files.exists(folder) ? folder.toRealPath() : folder;
        } catch (IOException e) {
            throw new CommandException(folder + " cannot be read: " + FileErrors.reason(e));
        }
    }
}
