package dev.vitrine.lesson;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonReader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/// The contents of `lessons/mutations.json`, by the id of the lesson.
record Mutations(Map<String, Mutations.OfLesson> lessons) {
    /// @param unseen facts that no mutation has shown to fail
    record OfLesson(List<Mutation> changes, List<String> unseen) {}

    static final Path FILE = Path.of("src/test/resources/lessons/mutations.json");

    /// How many changed lessons play at the same time.
    static final int AT_ONCE = 4;

    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final DefaultPrettyPrinter PRINTER =
            new DefaultPrettyPrinter()
                    .withObjectIndenter(new DefaultIndenter("  ", "\n"))
                    .withArrayIndenter(new DefaultPrettyPrinter.FixedSpaceIndenter());

    static Mutations read() throws IOException {
        return new Mutations(JSON.readValue(FILE.toFile(), new TypeReference<>() {}));
    }

    void write() throws IOException {
        Files.writeString(FILE, JSON.writer(PRINTER).writeValueAsString(lessons) + "\n");
    }

    /// The lessons of the library; with `-Dlessons=first-record,epochs` only those.
    /// [ChallengesTest] plays the challenges.
    static List<Path> files() {
        String wanted = System.getProperty("lessons", "");
        return wanted.isEmpty()
                ? SHIPPED.files().stream()
                        .filter(file -> !SHIPPED.read(file).isChallenge())
                        .toList()
                : Stream.of(wanted.split(",")).flatMap(id -> SHIPPED.find(id).stream()).toList();
    }

    OfLesson of(Lesson lesson) {
        return lessons.getOrDefault(lesson.id(), new OfLesson(List.of(), List.of()));
    }

    /// Plays every step without its actions if one of its facts has never failed. Finds the failing
    /// facts of changes without a list, and lists the facts that never fail.
    Mutations completed() throws IOException, InterruptedException, ExecutionException {
        Map<String, List<Future<Mutation>>> played = new LinkedHashMap<>();
        try (ExecutorService stages = Executors.newFixedThreadPool(AT_ONCE)) {
            for (Path file : files()) {
                Lesson lesson = LessonReader.read(file);
                String text = Files.readString(file);
                List<Future<Mutation>> all = new ArrayList<>();
                for (Mutation change : withSilentSteps(lesson)) {
                    all.add(
                            stages.submit(() ->
                                    change.fails().isEmpty()
                                            ? change.failing(
                                                    change.play(change.of(lesson.id(), text)))
                                            : change));
                }
                played.put(lesson.id(), all);
            }
        }
        Map<String, OfLesson> completed = new LinkedHashMap<>(lessons);
        for (Path file : files()) {
            Lesson lesson = LessonReader.read(file);
            List<Mutation> changes = new ArrayList<>();
            for (Future<Mutation> each : played.getOrDefault(lesson.id(), List.of())) {
                if (!each.get().fails().isEmpty()) {
                    changes.add(each.get());
                }
            }
            completed.put(lesson.id(), new OfLesson(changes, unseen(lesson, changes)));
        }
        return new Mutations(completed);
    }

    private List<Mutation> withSilentSteps(Lesson lesson) {
        List<Mutation> changes = new ArrayList<>(of(lesson).changes());
        List<String> unseen = unseen(lesson, changes);
        int chapter = 0;
        for (Lesson.Chapter each : lesson.chapters()) {
            chapter++;
            for (int step = 1; step <= each.steps().size(); step++) {
                String number = chapter + "." + step;
                if (!each.steps().get(step - 1).actions().isEmpty()
                        && unseen.stream().anyMatch(fact -> fact.startsWith(number + "."))
                        && changes.stream().noneMatch(made -> number.equals(made.without()))) {
                    changes.add(Mutation.without(number));
                }
            }
        }
        return changes;
    }

    static List<String> unseen(Lesson lesson, List<Mutation> changes) {
        Set<String> seen = new HashSet<>();
        changes.forEach(change -> seen.addAll(change.fails()));
        return lesson.facts().stream()
                .map(Expectation::id)
                .filter(id -> !seen.contains(id))
                .toList();
    }
}
