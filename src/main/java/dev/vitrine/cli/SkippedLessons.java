package dev.vitrine.cli;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.lesson.Quantity;
import dev.vitrine.lesson.file.FileNames;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.json.JsonFile;
import dev.vitrine.support.output.OutputKind;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the lessons and exercises in and below a folder that `play` does not play. It knows them
/// by their content, so it names no translation, glossary or report.
final class SkippedLessons {
    /// The search ends after this many files and folders.
    private static final int ENTRIES_MAX = 20_000;

    private static final int DEPTH_MAX = 5;

    private final Set<Path> played;
    private final Set<Path> seen = new HashSet<>();
    private final List<String> sentences = new ArrayList<>();
    private int entries;

    private SkippedLessons(List<Path> played) {
        this.played = played.stream().map(SkippedLessons::whole).collect(Collectors.toSet());
    }

    /// A sentence for each such file, and for each subfolder with such files.
    static List<String> in(List<Path> folders, List<Path> played) {
        SkippedLessons search = new SkippedLessons(played);
        List<Path> named = folders.stream().filter(Files::isDirectory).toList();
        named.forEach(each -> search.seen.add(whole(each)));
        named.stream().distinct().forEach(each -> search.search(each, 0));
        return List.copyOf(search.sentences);
    }

    private static Path whole(Path file) {
        return file.toAbsolutePath().normalize();
    }

    private void search(Path folder, int depth) {
        List<Path> all = list(folder);
        List<Path> skipped = all.stream().filter(this::isSkipped).toList();
        if (depth == 0) {
            skipped.forEach(each -> sentences.add("Skipped " + each + ": " + reason(each) + "."));
        } else if (!skipped.isEmpty()) {
            sentences.add(
                    "Skipped %s: a subfolder with %s."
                            .formatted(folder, Quantity.of(skipped.size(), "lesson")));
        }
        for (Path each : all) {
            if (depth < DEPTH_MAX && Files.isDirectory(each) && seen.add(whole(each))) {
                search(each, depth + 1);
            }
        }
    }

    private List<Path> list(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> all =
                    files.filter(each -> !FileNames.isHidden(String.valueOf(each.getFileName())))
                            .limit(ENTRIES_MAX - entries)
                            .sorted()
                            .toList();
            entries += all.size();
            return all;
        } catch (IOException e) {
            sentences.add("Skipped " + folder + ": " + FileErrors.reason(e) + ".");
            return List.of();
        }
    }

    private boolean isSkipped(Path file) {
        return JsonFile.hasSuffix(file.toString().toLowerCase(Locale.ROOT))
                && Files.isRegularFile(file)
                && !played.contains(whole(file))
                && OutputKind.LESSON.mayReplace(file);
    }

    private static String reason(Path file) {
        if (LessonLibrary.isReserved(file)) {
            return "its name has another meaning in a folder of lessons";
        }
        return Files.isRegularFile(FileNames.find(file.resolveSibling(""), "course.json"))
                ? "it is an exercise, or course.json does not name it"
                : "it is an exercise";
    }
}
