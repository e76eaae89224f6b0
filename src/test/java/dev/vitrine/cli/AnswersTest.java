package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.AnswerSheet.Entry;
import dev.vitrine.lesson.file.LessonLibrary;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The command `answers`.
final class AnswersTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    private int answers(String... files) {
        String[] all = new String[files.length + 1];
        all[0] = "answers";
        System.arraycopy(files, 0, all, 1, files.length);
        return VitrineCommand.run(new PrintWriter(out, true), new PrintWriter(err, true), all);
    }

    private String sheet(String name, Entry... answers) throws IOException {
        return sheet(name, name, answers);
    }

    private String sheet(String fileName, String name, Entry... answers) throws IOException {
        Path file = folder.resolve(fileName + ".json");
        Files.writeString(file, new AnswerSheet(name, List.of(answers)).write());
        return file.toString();
    }

    private static Entry answer(String step, String answer, boolean isRight) {
        return new Entry("kill-the-leader", step, "Question " + step + "?", answer, isRight);
    }

    @Test
    void countsRightAnswersAndNamesTheMostCommonWrongOne() throws IOException {
        String ann = sheet("Ann", answer("1.2", "5", false), answer("1.10", "yes", true));
        String ben = sheet("Ben", answer("1.2", "5", false), answer("1.10", "yes", true));
        String cem = sheet("Cem", answer("1.2", "7", false));
        String eve = sheet("Eve", answer("1.2", "3", true));

        assertThat(answers(ann, ben, cem, eve)).as(err.toString()).isZero();

        assertThat(out.toString().lines().toList())
                .containsExactly(
                        "Answers of 4 students",
                        "",
                        "kill-the-leader",
                        "  1.2     1 of 4   Question 1.2?",
                        "                 most common wrong answer: 5 (2)",
                        "  1.10    2 of 2   Question 1.10?");
    }

    @Test
    void sumsUpAClassOfThirty() throws IOException {
        String[] files = new String[30];
        for (int student = 0; student < files.length; student++) {
            String number = student < 17 ? "3" : student < 26 ? "5" : "7";
            boolean saysYes = student % 3 != 0;
            files[student] =
                    sheet(
                            "Student " + student,
                            answer("1.2", number, number.equals("3")),
                            answer("2.1", saysYes ? "yes" : "no", saysYes));
        }

        assertThat(answers(files)).as(err.toString()).isZero();

        assertThat(out.toString())
                .startsWith("Answers of 30 students")
                .containsSubsequence(
                        "17 of 30",
                        "most common wrong answer: 5 (9)",
                        "20 of 30",
                        "most common wrong answer: no (10)");
    }

    @Test
    void severalFilesOfOneStudentCountOnce() throws IOException {
        String first = sheet("Ann", answer("1.1", "5", false));
        String later = sheet("later", "ann ", answer("1.1", "5", false), answer("1.2", "7", true));
        String other = sheet("other", "Ann", answer("1.1", "3", true));

        assertThat(answers(first, later, other, first)).isZero();

        assertThat(out.toString().lines().toList())
                .containsExactly(
                        "Answers of 2 students",
                        "",
                        "kill-the-leader",
                        "  1.1     1 of 2   Question 1.1?",
                        "                 most common wrong answer: 5 (1)",
                        "  1.2     1 of 1   Question 1.2?",
                        "",
                        "Several files are from Ann. They count as one student.",
                        "Several students are called Ann: their files have different answers.");
    }

    @Test
    void folderGivesARowForEachStudent() throws IOException {
        Files.createDirectory(folder.resolve("sub"));
        sheet("a", "=1+1", answer("1.1", "5", false));
        var full =
                new AnswerSheet(
                        "Jürgen",
                        "",
                        OffsetDateTime.parse("2026-10-05T14:30:01Z"),
                        List.of(answer("1.1", "3", true)),
                        List.of("x"),
                        List.of(new AnswerSheet.Solution("c", Map.of("shop acks", "all"))),
                        List.of(new AnswerSheet.Tests("e", 2, 3)));
        Files.writeString(folder.resolve("sub/answers.json"), full.write());
        Files.writeString(folder.resolve("sub/notes.txt"), "Hello");
        Path csv = folder.resolve("class.csv");

        assertThat(answers(folder.toString(), "--csv", csv.toString())).isEqualTo(ExitCodes.FAILED);

        assertThat(Files.readString(csv).replace(';', ',').lines())
                .containsExactly(
                        "\uFEFFname,date,right,answered,lessons finished,challenges solved,"
                                + "tests passed,c solved,e tests passed,kill-the-leader answered,"
                                + "kill-the-leader right,file",
                        "'=1+1,,0,1,0,0,0,,,1,0,…" + File.separator + "a.json",
                        "Jürgen,2026-10-05T14:30:01Z,1,1,1,1,2,1,2,1,1,…"
                                + "/sub/answers.json".replace('/', File.separatorChar));
        assertThat(err.toString()).startsWith("Left out: notes.txt").contains("sub)");
    }

    private void work(String date, String lesson, int passed) throws IOException {
        var sheet =
                new AnswerSheet(
                        "Ann",
                        "",
                        OffsetDateTime.parse(date + "T10:00:01Z"),
                        List.of(),
                        List.of(lesson, "both"),
                        List.of(new AnswerSheet.Solution(lesson, Map.of("shop acks", "all"))),
                        List.of(new AnswerSheet.Tests("e", passed, 3)));
        Files.writeString(folder.resolve(date + ".json"), sheet.write());
    }

    @Test
    void workFromTwoComputersIsAddedUp() throws IOException {
        work("2026-10-05", "lab", 3);
        work("2026-10-06", "home", 1);
        Path csv = folder.resolve("class.csv");

        assertThat(answers(folder.toString(), "--csv", csv.toString())).isZero();

        assertThat(Files.readAllLines(csv).getLast().replace(';', ','))
                .startsWith("Ann,2026-10-06T10:00:01Z,0,0,3,2,3,");
    }

    /// As in `answers --csv *.json`, where the name of the table is missing.
    @Test
    void tableDoesNotReplaceTheFileOfAStudent() throws IOException {
        String ann = sheet("Ann", answer("1.1", "5", true));
        String ben = sheet("Ben", answer("1.1", "5", true));
        String before = Files.readString(Path.of(ann));

        assertThat(answers("--csv", ann, ben)).isEqualTo(ExitCodes.REJECTED);

        assertThat(Path.of(ann)).content().isEqualTo(before);
        assertThat(err.toString()).startsWith(ann + " is not a CSV table, so it is not replaced");
    }

    @Test
    void filesOfTheOperatingSystemAreNoMistake() throws IOException {
        sheet("Ann", answer("1.1", "5", true));
        Files.createDirectory(folder.resolve(".git"));
        for (String name : List.of("desktop.ini", "Thumbs.db", ".git/HEAD")) {
            Files.writeString(folder.resolve(name), "x");
        }

        assertThat(answers(folder.toString())).as(err.toString()).isZero();
    }

    /// One broken file must not keep a teacher from reading the others.
    @Test
    void brokenFilesAreLeftOut() throws IOException {
        String ann = sheet("Ann", answer("1.1", "5", true));
        Path marked = folder.resolve("renamed by the school.txt");
        Files.writeString(marked, "\uFEFF" + Files.readString(Path.of(ann)).replace("Ann", "Ben"));
        Path broken = Files.writeString(folder.resolve("broken.json"), "{ \"answers\": [");

        assertThat(answers(ann, broken.toString(), marked.toString())).isEqualTo(ExitCodes.FAILED);

        assertThat(out.toString()).contains("Answers of 2 students", "2 of 2");
        assertThat(err.toString()).startsWith("Left out: broken.json:1:").hasLineCount(1);
    }

    @Test
    void otherFilesAreRejectedWithTheirMistake() throws IOException {
        Path lesson = Path.of("scenarios", "same-key.json");
        assertThat(answers(lesson.toString())).isEqualTo(ExitCodes.REJECTED);
        assertThat(err.toString()).contains("a file with answers has no field \"$schema\"");
    }

    @Test
    void textFromAFileCannotControlTheTerminal() throws IOException {
        assertThat(answers(sheet("Ann", answer("1.1", "\u001b[2Jred", false)))).isZero();
        assertThat(out.toString()).contains("[2Jred").doesNotContain("\u001b");
    }

    @Test
    void fileNameHasTheNameOfTheStudent() {
        assertThat(AnswerSheet.fileName("")).isEqualTo("answers.json");
        assertThat(AnswerSheet.fileName("Zoë M. / 5b")).isEqualTo("answers-Zoë-M-5b.json");
    }

    @Test
    void sheetIsReadAsItWasWritten() {
        AnswerSheet sheet = new AnswerSheet("Zoë \"Z\"", List.of(answer("2.1", "Bröker 2", true)));
        assertThat(AnswerSheet.read("zoe.json", sheet.write())).isEqualTo(sheet);
        assertThat(AnswerSheet.read("zoe.json", "\uFEFF" + sheet.write())).isEqualTo(sheet);
    }

    /// A file as released versions wrote it: with the text of the answer only.
    private String oldSheet(String name, String lesson, String question, String answer)
            throws IOException {
        String text =
                """
                {"name": "%s", "answers": [{"lesson": "%s", "step": "1.1", "question": "%s",
                 "answer": "%s", "right": false}]}
                """
                        .formatted(name, lesson, question, answer);
        return Files.writeString(folder.resolve(name + ".json"), text).toString();
    }

    /// Four students chose "None of them.", two of them in German.
    private List<String> oldSheetsInTwoLanguages() throws IOException {
        List<String> files = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            files.add(oldSheet("other " + i, "own", "Which one?", "The first."));
        }
        for (int i = 0; i < 2; i++) {
            files.add(oldSheet("en " + i, "own", "Which one?", "None of them."));
            files.add(oldSheet("de " + i, "own", "Welches?", "Keines davon."));
        }
        return files;
    }

    @Test
    void oldFilesInTwoLanguagesNameNoMostCommonAnswerWithoutTheirLesson() throws IOException {
        assertThat(answers(oldSheetsInTwoLanguages().toArray(String[]::new))).isZero();

        assertThat(out.toString())
                .doesNotContain("most common wrong answer:")
                .contains("The first. (3)", "None of them. (2)", "Keines davon. (2)", "--lesson");
    }

    @Test
    void oldFilesInTwoLanguagesAreMatchedByTheTranslationOfTheirLesson() throws IOException {
        Path lesson =
                Files.writeString(
                        folder.resolve("own.json"),
                        """
                        { "title": "Own", "summary": "A question.", "watchFor": "Nothing.",
                          "topology": { "brokers": 1 },
                          "chapters": [{ "title": "One", "steps": [{
                            "ask": { "question": "Which one?", "choices": [
                              { "answer": "All.", "rightIf": "up(1)" },
                              { "answer": "The first.", "rightIf": "not up(1)" },
                              { "answer": "None of them.", "rightIf": "not up(1)" } ] },
                            "expect": [{ "fact": "It runs.", "now": "up(1)" }] }] }] }
                        """);
        Files.writeString(
                Files.createDirectory(folder.resolve("de")).resolve("own.json"),
                "{ \"Which one?\": \"Welches?\", \"None of them.\": \"Keines davon.\" }");
        List<String> words = oldSheetsInTwoLanguages();
        words.addAll(List.of("--lesson", lesson.toString()));

        assertThat(answers(words.toArray(String[]::new))).as(err.toString()).isZero();

        assertThat(out.toString()).contains("most common wrong answer: None of them. (4)");
    }

    @Test
    void oldFilesOfAShippedLessonAreMatchedInAllLanguages() throws IOException {
        List<String> files = new ArrayList<>();
        for (String language : List.of("en", "de")) {
            LessonLibrary library = LessonLibrary.shipped(language);
            Lesson test = library.read(library.find("test-first-steps").orElseThrow());
            List<Lesson.Step> steps = test.chapters().getFirst().steps();
            int step = 0;
            while (!(steps.get(step).question() instanceof Question.OfChoice asked)) {
                step++;
            }
            String text = asked.choices().getFirst().text();
            files.add(
                    sheet(
                            language,
                            new Entry(test.id(), "1." + (step + 1), asked.text(), text, false)));
        }

        assertThat(answers(files.toArray(String[]::new))).isZero();

        assertThat(out.toString()).containsPattern("most common wrong answer: .* \\(2\\)");
    }

    @Test
    void choiceCountsAsTheSameInAllLanguagesAlsoBesideAnOldFile() throws IOException {
        String ann = sheet("Ann", new Entry("own", "1.1", "Which one?", "None of them.", 3, false));
        String ben = sheet("Ben", new Entry("own", "1.1", "Welches?", "Keines davon.", 3, false));
        String cem = oldSheet("Cem", "own", "Welches?", "Keines davon.");
        String eve = sheet("Eve", new Entry("own", "1.1", "Which one?", "All.", 1, false));
        String fay = oldSheet("Fay", "own", "Which one?", "All.");

        assertThat(answers(ann, ben, cem, eve, fay)).isZero();

        assertThat(out.toString()).contains("most common wrong answer: None of them. (3)");
    }

    @Test
    void answersToAReplacedQuestionHaveALineOfTheirOwn() throws IOException {
        String old = "Where does Ann's second order go?";
        String now = "Why does her second order go there, too?";
        String ann =
                sheet(
                        "Ann",
                        new Entry(
                                "same-key",
                                "1.3",
                                old,
                                "To partition 2, like her first one.",
                                1,
                                true));
        String ben =
                sheet(
                        "Ben",
                        new Entry(
                                "same-key",
                                "1.3",
                                "Wohin geht Anns zweite Bestellung?",
                                "In Partition 2, wie ihre erste.",
                                true));
        String cem =
                sheet(
                        "Cem",
                        new Entry(
                                "same-key",
                                "1.3",
                                now,
                                "The same key gives the same number.",
                                2,
                                true));

        assertThat(answers(ann, ben, cem)).as(err.toString()).isZero();

        assertThat(out.toString().lines())
                .endsWith("  1.3     1 of 1   " + now, "  1.3 old   2 of 2   " + old);
    }

    @Test
    void puzzlesCountApartFromLessons() throws IOException {
        sheet("a", "Ann", answer("1.1", "5", false));
        var ben =
                new AnswerSheet(
                        "Ben",
                        "",
                        null,
                        List.of(),
                        List.of("same-key", "break-one-cook", "break-unknown"),
                        List.of(),
                        List.of());
        Files.writeString(folder.resolve("b.json"), ben.write());
        Path csv = folder.resolve("class.csv");

        assertThat(answers(folder.toString(), "--csv", csv.toString())).isZero();

        assertThat(Files.readString(csv).replace(';', ','))
                .contains(
                        "tests passed,puzzles solved,break-one-cook solved,",
                        "Ann,,0,1,0,0,0,0,,",
                        "Ben,,0,0,2,0,0,1,1,");
    }

    @Test
    void answerWithoutAVerdictIsNotCountedAsWrong() throws IOException {
        Entry left = new Entry("kill-the-leader", "1.2", "Question 1.2?", "3", 0, false, 0, false);
        String ann = sheet("Ann", left, answer("1.3", "5", false));
        String ben = sheet("Ben", left);
        String benLater = sheet("later", "Ben", left.withVerdict(true));

        assertThat(answers(ann, ben, benLater)).as(err.toString()).isZero();

        assertThat(out.toString())
                .contains("1.2     1 of 1", "1.3     0 of 1")
                .contains("Not checked for 1 student: kill-the-leader 1.2: the student left");
    }
}
