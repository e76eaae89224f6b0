package dev.vitrine;

import dev.vitrine.lesson.file.LessonLibrary;

import java.nio.file.Path;
import java.util.List;

/// The cases of the tests that go through many lessons, sizes or seeds. With `-Dsweeps=part` they
/// get a fixed part, and the tests with the tag [#ONLY_WHOLE] are left out.
public final class Sweep {
    public static final String ONLY_WHOLE = "sweep";

    /// A group with several partitions, replicas with a failover, two clusters with transactions, a
    /// challenge and a puzzle.
    private static final List<String> LESSONS =
            List.of(
                    "four-cooks",
                    "kill-the-leader",
                    "once-side-by-side",
                    "challenge-lost-payments",
                    "break-lost-order");

    private Sweep() {}

    public static boolean isWhole() {
        return !"part".equals(System.getProperty("sweeps"));
    }

    /// @param part some of the cases, which differ the most
    public static <T> T of(T whole, T part) {
        return isWhole() ? whole : part;
    }

    /// Whether a sweep of the lessons has this one. `-Dlessons=epochs,racks` names others.
    public static boolean has(String lesson) {
        String named = System.getProperty("lessons", "");
        if (named.isEmpty()) {
            return isWhole() || LESSONS.contains(lesson);
        }
        return List.of(named.split(",")).contains(lesson);
    }

    /// The files of the lessons and challenges that a sweep has.
    public static List<Path> lessons(LessonLibrary library) {
        return library.ids().stream()
                .filter(Sweep::has)
                .map(id -> library.find(id).orElseThrow())
                .toList();
    }
}
