package dev.vitrine.ui.common;

import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.AnswerSheet.Entry;
import dev.vitrine.lesson.file.AnswerSheet.Solution;
import dev.vitrine.ui.model.Catalogue.Progress;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the student has done in one course: a part of the [WindowPreferences]. The keys of a
/// teacher's course begin with its id. All methods are for the JavaFX thread.
public final class StudentWork {
    private static final String LESSON = "lesson.";
    private static final String ANSWER = "answer.";
    private static final String SOLUTION = "solution.";
    private static final String NAME = "student.name";
    private static final String SAVED = "student.saved";
    private static final String CHECKED = "progress.checked";

    /// The numbers of an answer have keys of their own, so that older versions read the answer.
    private static final String CHOICE = "choice.answer.";

    private static final String CASE = "case.answer.";

    /// The step has a key of its own, so that older versions read the progress.
    private static final String STEP = "step.lesson.";

    private static final Pattern STEP_OF_ALL = Pattern.compile("(\\d{1,5})/(\\d{1,5})");

    private static final Pattern PROGRESS = Pattern.compile("(\\d{1,3})/(\\d{1,3})( done)?");
    private static final Pattern QUESTION = Pattern.compile("(.+)\\.(\\d+\\.\\d+)");
    private static final String RIGHT = "right";

    /// Right or wrong, the question, and the answer.
    private static final int ANSWER_PARTS = 3;

    private final String prefix;
    private final Properties kept;
    private final BiConsumer<String, Consumer<Properties>> change;

    /// @param course empty for Vitrine's own
    /// @param change takes the name of a change, and applies it to `kept` and to the file
    StudentWork(String course, Properties kept, BiConsumer<String, Consumer<Properties>> change) {
        this.prefix =
                course.isEmpty()
                        ? ""
                        : "course." + URLEncoder.encode(course, StandardCharsets.UTF_8) + "/";
        this.kept = kept;
        this.change = change;
    }

    private void set(String key, String value) {
        change.accept(prefix + key, all -> all.setProperty(prefix + key, value));
    }

    /// The values whose keys begin alike, by the rest of the key.
    private Map<String, String> all(String start) {
        Map<String, String> found = new TreeMap<>();
        for (String key : kept.stringPropertyNames()) {
            if (key.startsWith(prefix + start)) {
                found.put(key.substring((prefix + start).length()), kept.getProperty(key));
            }
        }
        return found;
    }

    /// @param lesson its id, or the path of the user's own file
    public Progress progress(String lesson) {
        Progress reached = progress(kept, lesson);
        Matcher step = STEP_OF_ALL.matcher(kept.getProperty(prefix + STEP + lesson, ""));
        return step.matches()
                ? reached.at(Integer.parseInt(step.group(1)), Integer.parseInt(step.group(2)))
                : reached;
    }

    /// The student is at this step of a lesson.
    ///
    /// @param step from 1 through all chapters; 0 when the lesson is over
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

    /// Adds progress. What was reached before, also in another window, remains.
    public void progress(String lesson, Progress progress) {
        String key = prefix + LESSON + lesson;
        // This change replaces an earlier one that is not written yet.
        Progress known = progress(kept, lesson);
        change.accept(
                key,
                all -> {
                    Progress best = progress(all, lesson).and(known).and(progress);
                    all.setProperty(
                            key,
                            best.chapter() + "/" + best.chapters() + (best.done() ? " done" : ""));
                });
    }

    /// The lesson is not done. The chapter and the step stay.
    public void takeBackDone(String lesson) {
        Progress stored = progress(lesson);
        set(LESSON + lesson, stored.chapter() + "/" + stored.chapters());
    }

    /// Whether the progress that older versions have stored was checked.
    public boolean isProgressChecked() {
        return kept.containsKey(prefix + CHECKED);
    }

    public void setProgressChecked() {
        set(CHECKED, "yes");
    }

    /// What the student predicted in all lessons.
    public List<Entry> answers() {
        List<Entry> found = new ArrayList<>();
        all(ANSWER)
                .forEach((key, value) -> {
                    Matcher place = QUESTION.matcher(key);
                    String[] parts = value.split("\t", ANSWER_PARTS);
                    if (place.matches() && parts.length == ANSWER_PARTS) {
                        found.add(
                                new Entry(
                                        place.group(1),
                                        place.group(2),
                                        parts[1],
                                        parts[2],
                                        number(CHOICE + key),
                                        parts[0].equals(RIGHT),
                                        number(CASE + key)));
                    }
                });
        return found;
    }

    /// 0 for none.
    private int number(String key) {
        String digits = kept.getProperty(prefix + key, "");
        return digits.matches("\\d{1,9}") ? Integer.parseInt(digits) : 0;
    }

    /// Keeps the first answer to each question: later the student knows the right one.
    public void answer(Entry answer) {
        String question = answer.lesson() + "." + answer.step();
        String value =
                String.join(
                        "\t",
                        answer.isRight() ? RIGHT : "wrong",
                        answer.question().replace('\t', ' '),
                        answer.answer());
        change.accept(
                prefix + ANSWER + question,
                all -> {
                    if (all.putIfAbsent(prefix + ANSWER + question, value) == null) {
                        putNumber(all, CHOICE + question, answer.choice());
                        putNumber(all, CASE + question, answer.caseNumber());
                    }
                });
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

    /// The name in the file that was saved last; empty for none.
    public String name() {
        return kept.getProperty(prefix + NAME, "");
    }

    /// The student has saved this file.
    public void saved(AnswerSheet sheet) {
        set(NAME, sheet.name());
        set(SAVED, checksum(sheet));
    }

    /// Whether the file that was saved last has the same work.
    public boolean isSaved(AnswerSheet sheet) {
        return checksum(sheet).equals(kept.getProperty(prefix + SAVED));
    }

    private static String checksum(AnswerSheet sheet) {
        String work = sheet.signed("", null).write().replace("\r", "");
        return UUID.nameUUIDFromBytes(work.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /// Deletes everything, for the next student.
    public void forget() {
        List<String> starts =
                Stream.of(LESSON, STEP, ANSWER, CHOICE, CASE, SOLUTION, NAME, SAVED)
                        .map(start -> prefix + start)
                        .toList();
        change.accept(prefix + "work", all -> WindowPreferences.remove(all, starts));
    }
}
