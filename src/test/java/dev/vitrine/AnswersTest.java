package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.AnswerSheet.Entry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The command `answers`.
final class AnswersTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    private int answers(String... files) {
        String[] all = new String[files.length + 1];
        all[0] = "answers";
        System.arraycopy(files, 0, all, 1, files.length);
        return Main.run(new PrintWriter(out, true), new PrintWriter(err, true), all);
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

    /// One broken file must not keep a teacher from reading the others.
    @Test
    void brokenFilesAreLeftOut() throws IOException {
        String ann = sheet("Ann", answer("1.1", "5", true));
        Path marked = folder.resolve("renamed by the school.txt");
        Files.writeString(marked, "\uFEFF" + Files.readString(Path.of(ann)).replace("Ann", "Ben"));
        Path broken = Files.writeString(folder.resolve("broken.json"), "{ \"answers\": [");

        assertThat(answers(ann, broken.toString(), marked.toString())).isEqualTo(Main.FAILED);

        assertThat(out.toString()).contains("Answers of 2 students", "2 of 2");
        assertThat(err.toString()).startsWith("Left out: broken.json:1:").hasLineCount(1);
    }

    @Test
    void otherFilesAreRejectedWithTheirMistake() throws IOException {
        Path lesson = Path.of("scenarios", "same-key.json");
        assertThat(answers(lesson.toString())).isEqualTo(Main.REJECTED);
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
}
