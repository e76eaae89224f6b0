package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vitrine.Sweep;
import dev.vitrine.cli.VitrineCommand;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.OwnCourse;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.ui.course.StartOptions;

import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// A student opens a teacher's course and hands in, and the teacher sums up the class. The student
/// takes one lesson, or all eight with `-Dlessons=all`.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class OwnCourseJourneyTest {
    private static final int STUDENTS = 30;

    private static final String COURSE =
            """
            { "id": "autumn", "parts": [
              { "title": "Week 1", "about": "Logs, keys and groups.",
                "lessons": ["one", "first-record", "same-key", "four-cooks"] },
              { "title": "Week 2", "about": "Failures.",
                "lessons": ["kill-the-leader", "two", "commit-before-or-after", "three"] }] }
            """;

    private static final String LESSON =
            """
            { "title": "Own", "summary": "A question.", "watchFor": "Nothing.",
              "topology": { "brokers": 1 },
              "chapters": [{ "title": "One", "steps": [{
                "ask": { "question": "Does it run?", "choices": [
                  { "answer": "Yes.", "rightIf": "up(1)" },
                  { "answer": "No.", "rightIf": "not up(1)" } ] },
                "expect": [{ "fact": "It runs.", "now": "up(1)" }] }] }] }
            """;

    @TempDir private Path folder;

    @Test
    void courseIsOpenedFromAnArchiveHandedInAndSummedUp() throws IOException {
        Path saved = folder.resolve("saved.json");
        LessonLibrary shipped = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        StartOptions start = StartOptions.ofWelcome().onPort(0);
        List<String> taken = new ArrayList<>(List.of("one"));
        try (OpenWindow open = OpenWindow.with(start, OwnCourse.open(packed("a.zip"), shipped))) {
            Await.until("the course", () -> listed(open).size() == 8);
            assertThat(Fx.on(() -> listed(open))).startsWith("one", "first-record");
            open.startFromCourse("one");
            answer(open);
            if ("all".equals(System.getProperty("lessons"))) {
                for (String id : Fx.on(() -> listed(open)).subList(1, 8)) {
                    takeNext(open, id);
                    taken.add(id);
                }
            }
            open.click("#hand-in-at-end");
            open.means(saved);
            Fx.on(() -> {
                ((TextField) open.node("#student-name")).setText("Ann");
                return true;
            });
            open.click("#save-answers");

            Fx.on(() -> {
                open.window().course().show();
                return true;
            });
            open.choose("close-course");
            Await.until("Vitrine's course", () -> listed(open).contains("quorum"));
            assertThat(Fx.on(() -> open.window().progress().firstAnswers())).isEmpty();

            open.means(packed("corrected.zip"));
            open.choose("open");
            Await.until("the new version", () -> listed(open).size() == 8);
            assertThat(Fx.on(() -> open.window().progress().sheet().finished()))
                    .containsExactlyInAnyOrderElementsOf(taken);
        }

        AnswerSheet sheet = AnswerSheet.read(saved);
        assertThat(sheet.course()).isEqualTo("autumn");
        Path handedIn = Files.createDirectory(folder.resolve("class"));
        for (int i = 0; i < STUDENTS; i++) {
            Files.writeString(
                    handedIn.resolve(i + ".json"), sheet.signed("Jürgen " + i, null).write());
        }
        Path csv = folder.resolve("class.csv");
        PrintWriter out = new PrintWriter(new StringWriter());
        assertThat(VitrineCommand.run(out, out, "answers", handedIn + "", "--csv", csv + ""))
                .isZero();
        long right = sheet.answers().stream().filter(AnswerSheet.Entry::isRight).count();
        String sums = ",," + right + "," + sheet.answers().size() + "," + taken.size() + ",";
        assertThat(sheet.answers()).extracting(AnswerSheet.Entry::lesson).hasSameElementsAs(taken);
        assertThat(Files.readString(csv).replace(';', ',').lines().skip(1))
                .hasSize(STUDENTS)
                .allMatch(row -> row.startsWith("Jürgen ") && row.contains(",1,1"))
                .allMatch(row -> row.contains(sums));
    }

    private static void takeNext(OpenWindow open, String id) {
        LessonModel model = open.window().lesson();
        open.click("#start-next");
        Await.until(
                id,
                () -> {
                    Lesson shown = model.lessonProperty().get();
                    return shown != null
                            && shown.id().equals(id)
                            && model.phaseProperty().get() == Phase.RUNNING;
                });
        assertThat(new LessonStudent(open, true).playToItsEnd()).as(id).isEqualTo(Phase.FINISHED);
        if (Fx.on(() -> model.trial().isShown())) {
            open.click("#main-button");
        }
        if (Fx.on(() -> model.code().isShown())) {
            open.click("#main-button");
        }
    }

    private Path packed(String name) throws IOException {
        Path zip = folder.resolve(name);
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            for (String id : List.of("course", "one", "two", "three")) {
                out.putNextEntry(new ZipEntry("kafka/" + id + ".json"));
                out.write((id.equals("course") ? COURSE : LESSON).getBytes(UTF_8));
            }
        }
        return zip;
    }

    private static List<String> listed(OpenWindow open) {
        Catalogue all = open.window().lessonList().catalogueProperty().get();
        return all == null
                ? List.of()
                : all.parts().stream()
                        .flatMap(part -> part.lessons().stream())
                        .map(Catalogue.Entry::id)
                        .toList();
    }

    private static void answer(OpenWindow open) {
        LessonModel lesson = open.window().lesson();
        Await.until(
                "the question",
                () -> {
                    ShownQuestion asked = lesson.questionProperty().get();
                    return asked != null && asked.waits();
                });
        open.click("#answer-1");
        open.robot.type(KeyCode.SPACE);
        Await.until(
                "the result", () -> lesson.promptProperty().get() == LessonModel.Prompt.CONTINUE);
        open.robot.type(KeyCode.SPACE);
        Await.until("the last page", () -> lesson.phaseProperty().get() == Phase.FINISHED);
    }
}
