package dev.vitrine.ui.common;

import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.AnswerSheet.Entry;
import dev.vitrine.lesson.file.AnswerSheet.Solution;
import dev.vitrine.presenter.Catalogue.Progress;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The student's progress, answers and solutions in one course, stored in the [WindowPreferences].
/// The keys of a teacher's course begin with its id. All methods are for the JavaFX thread.
public final class StudentWork {
    private static final String LESSON = "lesson.";
    private static final String ANSWER = "answer.";

    /// An answer has this key until it has a verdict. Older versions would read it as wrong.
    private static final String UNJUDGED = "unjudged.answer.";

    private static final String SOLUTION = "solution.";
    private static final String NAME = "student.name";
    private static final String SAVED = "student.saved";
    private static final String CHECKED = "progress.checked";

    /// An answer's choice and case numbers have separate keys, so that older versions can read the
    /// answer.
    private static final String CHOICE = "choice.answer.";

    private static final String CASE = "case.answer.";

    /// The step has a separate key, so that older versions can read the progress.
    private static final String STEP = "step.lesson.";

    private static final Pattern STEP_OF_ALL = Pattern.compile("(\\d{1,5})/(\\d{1,5})");

    private static final Pattern PROGRESS = Pattern.compile("(\\d{1,3})/(\\d{1,3})( done)?");
    private static final Pattern QUESTION = Pattern.compile("(.+)\\.(\\d+\\.\\d+)");
    private static final String RIGHT = "right";

    /// The tab-separated fields of a stored answer: its verdict, the question, and the answer.
    private static final int ANSWER_PARTS = 3;

    private final String prefix;
    private final Properties properties;
    private final BiConsumer<String, Consumer<Properties>> change;

    /// @param course empty for Vitrine's own
    /// @param change takes a name and a change, and applies the change to `kept` and to the file
    StudentWork(String course, Properties kept, BiConsumer<String, Consumer<Properties>> change) {
        this.prefix =
                course.isEmpty()
                        ? ""
                        : "course." + URLEncoder.encode(course, StandardCharsets.UTF_8) + "/";
        this.properties = kept;
        this.change = change;
    }

    private void set(String key, String value) {
        change.accept(prefix + key, all -> all.setProperty(prefix + key, value));
    }

    /// The values whose keys have the prefix `start`, by the rest of the key.
    private Map<String, String> all(String start) {
        Map<String, String> found = new TreeMap<>();
        for (String key : properties.stringPropertyNames()) {
            if (key.startsWith(prefix + start)) {
                found.put(key.substring((prefix + start).length()), properties.getProperty(key));
            }
        }
        return found;
    }

    /// @param lesson the lesson's id, or the path of the user's own file
    public Progress progress(String lesson) {
        Progress reached = progress(properties, lesson);
        Matcher step = STEP_OF_ALL.matcher(properties.getProperty(prefix + STEP + lesson, ""));
        return step.matches()
                ? reached.at(Integer.parseInt(step.group(1)), Integer.parseInt(step.group(2)))
                : reached;
    }

    /// Stores the student's current step in a lesson.
    ///
    /// @param step counted from 1 through all chapters; 0 when the lesson is over
    public void step(String lesson, int step, int steps) {
        String key = prefix + STEP + lesson;
        change.accept(
                key,
                all -> {
                    if (step == 0) {
                        all.remove(key);
                    } else {
                        all.setProperty(key, step + "/" + steps);
                    }
                });
    }

    private Progress progress(Properties all, String lesson) {
        Matcher found = PROGRESS.matcher(all.getProperty(prefix + LESSON + lesson, ""));
        return found.matches()
                ? new Progress(
                        Integer.parseInt(found.group(1)),
                        Integer.parseInt(found.group(2)),
                        found.group(3) != null)
                : Progress.NONE;
    }

    /// Merges new progress with the stored progress, including that from another window.
    public void progress(String lesson, Progress progress) {
        String key = prefix + LESSON + lesson;
        // Include the progress in memory, because this change replaces a pending change of the same
        // key.
        Progress known = progress(properties, lesson);
        change.accept(
                key,
                all -> {
                    Progress best = progress(all, lesson).and(known).and(progress);
                    all.setProperty(
                            key,
                            best.chapter() + "/" + best.chapters() + (best.done() ? " done" : ""));
                });
    }

    /// Clears the lesson's done flag, and keeps its chapter and step.
    public void takeBackDone(String lesson) {
        Progress stored = progress(lesson);
        set(LESSON + lesson, stored.chapter() + "/" + stored.chapters());
    }

    /// Whether the progress that older versions have stored was checked.
    public boolean isProgressChecked() {
        return properties.containsKey(prefix + CHECKED);
    }

    public void setProgressChecked() {
        set(CHECKED, "yes");
    }

    /// The student's first answers in all lessons, also those without a verdict.
    public List<Entry> answers() {
        return Stream.of(ANSWER, UNJUDGED)
                .flatMap(start -> all(start).keySet().stream())
                .sorted()
                .distinct()
                .flatMap(question -> answer(properties, question).stream())
                .toList();
    }

    /// @param question the lesson and the step: `racks.1.2`
    private Optional<Entry> answer(Properties all, String question) {
        String judged = all.getProperty(prefix + ANSWER + question);
        String value = judged != null ? judged : all.getProperty(prefix + UNJUDGED + question, "");
        Matcher place = QUESTION.matcher(question);
        String[] parts = value.split("\t", ANSWER_PARTS);
        if (!place.matches() || parts.length != ANSWER_PARTS) {
            return Optional.empty();
        }
        return Optional.of(
                new Entry(
                        place.group(1),
                        place.group(2),
                        parts[1],
                        parts[2],
                        number(all, CHOICE + question),
                        parts[0].equals(RIGHT),
                        number(all, CASE + question),
                        judged != null));
    }

    /// The stored number; 0 for none.
    private int number(Properties all, String key) {
        String digits = all.getProperty(prefix + key, "");
        return digits.matches("\\d{1,9}") ? Integer.parseInt(digits) : 0;
    }

    /// Stores only the first answer to each question, because later the student knows the right
    /// answer.
    public void answer(Entry answer) {
        String question = answer.lesson() + "." + answer.step();
        change.accept(
                prefix + ANSWER + question,
                all -> {
                    if (answer(all, question).isEmpty()) {
                        put(all, question, answer);
                    }
                });
    }

    /// Adds the verdict to the stored answer of a step, if that has none yet.
    ///
    /// @param judge returns its argument if it cannot judge it; it runs on any thread
    public void judge(String lesson, String step, UnaryOperator<Entry> judge) {
        String question = lesson + "." + step;
        change.accept(
                prefix + UNJUDGED + question,
                all ->
                        answer(all, question)
                                .filter(first -> !first.isJudged())
                                .ifPresent(first -> put(all, question, judge.apply(first))));
    }

    private void put(Properties all, String question, Entry answer) {
        String verdict = !answer.isJudged() ? "" : answer.isRight() ? RIGHT : "wrong";
        all.remove(prefix + UNJUDGED + question);
        all.setProperty(
                prefix + (answer.isJudged() ? ANSWER : UNJUDGED) + question,
                String.join("\t", verdict, answer.question().replace('\t', ' '), answer.answer()));
        putNumber(all, CHOICE + question, answer.choice());
        putNumber(all, CASE + question, answer.caseNumber());
    }

    private void putNumber(Properties all, String key, int number) {
        if (number == 0) {
            all.remove(prefix + key);
        } else {
            all.setProperty(prefix + key, Integer.toString(number));
        }
    }

    /// The latest solution of each solved challenge.
    public List<Solution> solutions() {
        List<Solution> found = new ArrayList<>();
        all(SOLUTION)
                .forEach((lesson, lines) -> {
                    Map<String, String> settings = new LinkedHashMap<>();
                    lines.lines()
                            .map(line -> line.split("\t", 2))
                            .filter(parts -> parts.length == 2)
                            .forEach(parts -> settings.put(parts[0], parts[1]));
                    found.add(new Solution(lesson, settings));
                });
        return found;
    }

    public void solution(Solution solution) {
        set(
                SOLUTION + solution.lesson(),
                solution.settings().entrySet().stream()
                        .map(each -> each.getKey() + "\t" + each.getValue() + "\n")
                        .collect(Collectors.joining()));
    }

    /// The student's name on the answer sheet that was saved last; empty for none.
    public String name() {
        return properties.getProperty(prefix + NAME, "");
    }

    /// Remembers the name and checksum of an answer sheet that the student has saved.
    public void saved(AnswerSheet sheet) {
        set(NAME, sheet.name());
        set(SAVED, checksum(sheet));
    }

    /// Whether the answer sheet that was saved last has the same work.
    public boolean isSaved(AnswerSheet sheet) {
        return checksum(sheet).equals(properties.getProperty(prefix + SAVED));
    }

    private static String checksum(AnswerSheet sheet) {
        String work = sheet.signed("", null).write().replace("\r", "");
        return UUID.nameUUIDFromBytes(work.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /// Deletes all stored work of this course, for the next student.
    public void forget() {
        List<String> starts =
                Stream.of(LESSON, STEP, ANSWER, UNJUDGED, CHOICE, CASE, SOLUTION, NAME, SAVED)
                        .map(start -> prefix + start)
                        .toList();
        change.accept(prefix + "work", all -> WindowPreferences.remove(all, starts));
    }
}
