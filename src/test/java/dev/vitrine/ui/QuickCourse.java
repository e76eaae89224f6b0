package dev.vitrine.ui;

import dev.vitrine.lesson.file.LessonLibrary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A course whose lessons, puzzles and challenges end after a few clicks. It has two of each, such
/// as `lesson-1` and `lesson-2`, and Vitrine's first screen and exercises.
final class QuickCourse {
    private static final Path SHIPPED = Path.of("scenarios");
    private static final Path QUICK = Path.of("src/test/resources/quick");

    private QuickCourse() {}

    /// @param shipped the ids of further lessons, of Vitrine's course or in
    ///   `src/test/resources/quick`
    static LessonLibrary in(Path folder, String... shipped) throws IOException {
        List<String> files =
                new ArrayList<>(
                        List.of(
                                "welcome.json",
                                "template.json",
                                "schema.json",
                                "glossary.json",
                                "words.json",
                                "exercises",
                                "programs",
                                "pictures",
                                "de"));
        Files.createDirectories(folder);
        for (String id : shipped) {
            if (Files.exists(QUICK.resolve(id + ".json"))) {
                copy(id, folder.resolve(id + ".json"));
            } else {
                files.add(id + ".json");
            }
        }
        for (String name : files) {
            try (Stream<Path> all = Files.walk(SHIPPED.resolve(name))) {
                for (Path each :
                        all.filter(it -> !it.equals(SHIPPED.resolve("de/course.json"))).toList()) {
                    Files.copy(each, folder.resolve(SHIPPED.relativize(each)));
                }
            }
        }
        List<String> ids = new ArrayList<>();
        for (int number = 1; number <= 2; number++) {
            for (String kind : List.of("puzzle", "lesson", "challenge")) {
                ids.add(kind + "-" + number);
                copy(kind, folder.resolve(ids.getLast() + ".json"));
            }
        }
        ids.addAll(List.of(shipped));
        Files.writeString(
                folder.resolve("course.json"),
                "{\"parts\": [{\"title\": \"Quick\", \"about\": \"For tests.\", \"lessons\": [\"%s\"]}]}"
                        .formatted(String.join("\", \"", ids)));
        return new LessonLibrary(folder, LessonLibrary.ENGLISH);
    }

    /// @param kind `lesson`, `puzzle` or `challenge`
    static Path copy(String kind, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        return Files.copy(QUICK.resolve(kind + ".json"), to);
    }
}
