package dev.vitrine.cli;

import dev.vitrine.classroom.handin.AnswerKey;
import dev.vitrine.classroom.handin.Student;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.AnswerSheet.Entry;
import dev.vitrine.lesson.file.AnswerSheet.Solution;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.json.JsonFile;
import dev.vitrine.lesson.json.LessonFileException;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Judges what students have handed in by the teacher's copy of the course. `src/docs/TEACHING.md`
/// has the rules.
final class CourseCheck {
    private record Copy(Lesson lesson, AnswerKey key) {}

    private final LessonLibrary course;
    private final CourseRuns runs;
    private final Map<String, Path> files = new HashMap<>();
    private final Map<String, Copy> copies = new HashMap<>();

    /// @param more lessons beside those of the course
    CourseCheck(LessonLibrary course, List<Path> more, CourseRuns runs) {
        this.course = course;
        this.runs = runs;
        for (Path file : Stream.concat(course.files().stream(), more.stream()).toList()) {
            files.put(JsonFile.withoutSuffix(String.valueOf(file.getFileName())), file);
        }
    }

    /// The student with only those answers and solutions that the course has judged.
    ///
    /// @throws LessonFileException if a lesson has a mistake
    Student judge(Student student) {
        AnswerSheet sheet = student.sheet();
        Verdicts verdicts = new Verdicts();
        // An answer that is found by its step must not displace one that is found by its text.
        List<Entry> others = new ArrayList<>();
        for (Entry answer : sheet.answers()) {
            List<String> steps =
                    copy(answer.lesson())
                            .map(copy -> copy.key.stepsByText(answer))
                            .orElse(List.of());
            if (steps.isEmpty()) {
                others.add(answer);
            } else {
                verdicts.add(answer, steps);
            }
        }
        others.forEach(answer -> verdicts.add(answer, List.of(answer.step())));
        sheet.challenges().forEach(verdicts::add);
        return new Student(
                new AnswerSheet(
                        sheet.name(),
                        sheet.course(),
                        sheet.date(),
                        verdicts.answers,
                        sheet.finished().stream().distinct().filter(files::containsKey).toList(),
                        verdicts.solved,
                        sheet.exercises()),
                student.files(),
                verdicts.unchecked,
                verdicts.corrected);
    }

    /// The ids of the puzzles that someone has won. A file has them among its finished lessons.
    Set<String> puzzlesOf(List<Student> students) {
        return students.stream()
                .flatMap(each -> each.sheet().finished().stream())
                .distinct()
                .filter(this::isPuzzle)
                .collect(Collectors.toSet());
    }

    private boolean isPuzzle(String id) {
        Path file = files.get(id);
        try {
            return file != null && course.read(file).isPuzzle();
        } catch (LessonFileException e) {
            // Nothing of it is judged here, so it counts as a lesson.
            return false;
        }
    }

    private Optional<Copy> copy(String id) {
        return Optional.ofNullable(files.get(id))
                .map(file -> copies.computeIfAbsent(id, _ -> read(file)));
    }

    private Copy read(Path file) {
        List<Lesson> languages =
                course.languages().stream().map(each -> course.in(each).read(file)).toList();
        Lesson lesson = languages.getFirst();
        return new Copy(
                lesson, new AnswerKey(languages, () -> runs.of(lesson, Map.of()).answers()));
    }

    /// The results of one student.
    private final class Verdicts {
        private final List<Entry> answers = new ArrayList<>();
        private final List<Solution> solved = new ArrayList<>();
        private final List<String> unchecked = new ArrayList<>();
        private final List<String> corrected = new ArrayList<>();

        /// The questions and challenges that have a result. Each counts once.
        private final Set<String> seen = new HashSet<>();

        /// @param steps those that the answer can belong to, the most likely first
        void add(Entry answer, List<String> steps) {
            String name = answer.lesson() + " " + answer.step();
            AnswerKey key = copy(answer.lesson()).map(Copy::key).orElse(null);
            if (key == null) {
                unchecked.add(name + ": the course has no such lesson");
                return;
            }
            for (String step : steps) {
                if (key.asksAt(step) && seen.add(answer.lesson() + " " + step)) {
                    add(name, answer, key, step);
                    return;
                }
            }
            unchecked.add(name + ": the lesson has no such question, or the file repeats it");
        }

        private void add(String name, Entry answer, AnswerKey key, String step) {
            if (key.dependsOnRun(step)) {
                unchecked.add(name + ": the right answer depends on the run");
                return;
            }
            Entry judged = key.judge(answer, step).orElse(null);
            if (judged == null) {
                unchecked.add(name + ": the lesson cannot judge this answer");
                return;
            }
            answers.add(judged);
            if (answer.isJudged() && judged.isRight() != answer.isRight()) {
                corrected.add(
                        name
                                + (judged.isRight()
                                        ? " is right, but the file says wrong"
                                        : " is wrong, but the file says right"));
            }
        }

        void add(Solution solution) {
            String name = solution.lesson();
            Lesson lesson = copy(name).map(Copy::lesson).orElse(null);
            Challenge challenge = lesson == null ? null : lesson.challenge();
            if (lesson == null || challenge == null) {
                unchecked.add(name + ": the course has no such challenge");
            } else if (!seen.add(name)) {
                unchecked.add(name + ": the file repeats it");
            } else if (!solution.settings().entrySet().stream()
                    .allMatch(each -> offers(lesson, challenge, each.getKey(), each.getValue()))) {
                unchecked.add(name + ": the challenge does not offer " + solution.settings());
            } else if (runs.of(lesson, solution.settings()).passed()) {
                solved.add(solution);
            } else if (runs.of(lesson, solution.settings()).isUndecided()) {
                unchecked.add(name + ": its test stopped early with " + solution.settings());
            } else {
                corrected.add(name + " fails its test with " + solution.settings());
            }
        }
    }

    /// A solution also has the settings that the student has left as they were.
    private boolean offers(Lesson lesson, Challenge challenge, String key, String value) {
        return challenge.mayChange().stream()
                .filter(setting -> setting.key().equals(key))
                .anyMatch(setting ->
                        setting.values().contains(value)
                                || value.equals(runs.of(lesson, Map.of()).tested().get(key)));
    }
}
