package dev.vitrine.ui.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Released;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.presenter.Catalogue.Progress;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// What the window remembers, and that nonsense in the file is no harm.
final class WindowPreferencesTest {
    @TempDir private Path folder;

    @Test
    void remembersSizeLookAndPanels() {
        Path file = folder.resolve("deep/window.properties");
        WindowPreferences preferences = WindowPreferences.in(file);
        preferences.size(1_200, 800);
        preferences.look(WindowPreferences.Look.LIGHT);
        preferences.open("left", true);
        preferences.level(ZoomLevel.ROWS);
        preferences.save();

        WindowPreferences replay = WindowPreferences.in(file);
        assertThat(replay.width()).isEqualTo(1_200);
        assertThat(replay.height()).isEqualTo(800);
        assertThat(replay.look()).isEqualTo(WindowPreferences.Look.LIGHT);
        assertThat(replay.isOpen("left")).isTrue();
        assertThat(replay.isOpen("right")).isFalse();
        assertThat(replay.level()).isEqualTo(ZoomLevel.ROWS);
    }

    @Test
    void aLevelThatFollowsFromWhatHasRoomStaysSo() {
        Path file = folder.resolve("window.properties");
        WindowPreferences preferences = WindowPreferences.in(file);
        assertThat(preferences.level()).isNull();
        preferences.level(ZoomLevel.MATRIX);
        preferences.level(null);
        preferences.save();
        assertThat(WindowPreferences.in(file).level()).isNull();
    }

    @Test
    void keepsTheFirstAnswerToEachQuestion() {
        Path file = folder.resolve("window.properties");
        WindowPreferences preferences = WindowPreferences.in(file);
        var first = new AnswerSheet.Entry("same-key", "1.2", "How many\tare left?", "3", false);
        var again = new AnswerSheet.Entry("same-key", "1.2", "How many are left?", "1", true);
        preferences.work().answer(first);
        preferences.work().answer(again);
        preferences.save();

        assertThat(WindowPreferences.in(file).work().answers())
                .containsExactly(
                        new AnswerSheet.Entry("same-key", "1.2", "How many are left?", "3", false));
    }

    @Test
    void remembersHowFarOneCameAndOnesOwnLessonsTheLastFirst() {
        Path file = folder.resolve("window.properties");
        WindowPreferences preferences = WindowPreferences.in(file);
        assertThat(preferences.work().progress("epochs")).isEqualTo(Progress.NONE);
        assertThat(preferences.language()).isEmpty();
        preferences.work().progress("epochs", new Progress(2, 3, false));
        preferences.work().progress("first-record", new Progress(2, 2, true));
        preferences.language("de");
        for (int i = 0; i <= WindowPreferences.OWN_LESSONS_MAX; i++) {
            preferences.ownLesson(folder.resolve(i + ".json"));
        }
        preferences.ownLesson(folder.resolve("3.json"));
        preferences.save();

        WindowPreferences replay = WindowPreferences.in(file);
        assertThat(replay.work().progress("epochs")).isEqualTo(new Progress(2, 3, false));
        assertThat(replay.work().progress("first-record").done()).isTrue();
        assertThat(replay.language()).contains("de");
        assertThat(replay.ownLessons())
                .extracting(path -> path.getFileName().toString())
                .containsExactly("3.json", "5.json", "4.json", "2.json", "1.json");
    }

    /// Written by commit b2f4017.
    @Test
    void aReleasedFileIsUnderstoodAndNothingInItIsLost() throws IOException {
        Path released = Path.of("src/test/resources/released/window.properties");
        Path file = Files.copy(released, folder.resolve("window.properties"));
        WindowPreferences preferences = WindowPreferences.in(file);
        assertThat(preferences.look()).isEqualTo(WindowPreferences.Look.DARK);
        assertThat(preferences.work().progress("retention")).isEqualTo(new Progress(1, 2, false));
        assertThat(preferences.ownLessons())
                .containsExactly(Path.of("/home/user/lessons/my-lesson.json"));
        assertThat(preferences.isOpen("right")).isTrue();
        preferences.layout(WindowPreferences.Layout.LESSONS);
        preferences.save();
        assertThat(Files.readAllLines(file))
                .containsAll(
                        Files.readAllLines(released).stream()
                                .filter(line -> !line.startsWith("#"))
                                .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "29b7f2f5, marks, 1, 2",
        "fd9cc765, three-by-three, 1, 10",
        "f9d43900, why-kafka, 3, 15"
    })
    void progressAndAnswersOfAReleasedFileAreKept(
            String version, String finished, int chapters, int answers) throws IOException {
        Path released = Released.file(version + "/window.properties");
        Path file = Files.copy(released, folder.resolve("window.properties"));
        WindowPreferences preferences = WindowPreferences.in(file);
        assertThat(preferences.work().progress(finished))
                .isEqualTo(new Progress(chapters, chapters, true));
        assertThat(preferences.work().answers()).hasSize(answers);
        preferences.work().progress("racks", new Progress(1, 2, false));
        preferences.save();
        assertThat(Files.readAllLines(file))
                .contains("lesson.racks=1/2")
                .containsAll(
                        Files.readAllLines(released).stream()
                                .filter(line -> !line.startsWith("#"))
                                .toList());
    }

    @Test
    void aReleasedFileHasItsWonPuzzleAndItsUnfinishedLesson() throws IOException {
        Path released = Released.file("d68d7dee/window.properties");
        Path file = Files.copy(released, folder.resolve("window.properties"));
        StudentWork work = WindowPreferences.in(file).work();

        assertThat(work.progress("break-two-leaders").done()).isTrue();
        assertThat(work.progress("why-kafka")).isEqualTo(new Progress(1, 3, false, 3, 6));
        assertThat(work.answers())
                .singleElement()
                .returns("why-kafka", AnswerSheet.Entry::lesson)
                .returns("1.3", AnswerSheet.Entry::step)
                .returns(3, AnswerSheet.Entry::choice)
                .returns(true, AnswerSheet.Entry::isRight);
        assertThat(work.name()).isEqualTo("Student");
    }

    @Test
    void aReleasedFileHasBothHalvesOfItsPuzzles() throws IOException {
        Path released = Released.file("de1588d1/window.properties");
        Path file = Files.copy(released, folder.resolve("window.properties"));
        StudentWork work = WindowPreferences.in(file).work();

        assertThat(work.progress("why-kafka")).isEqualTo(new Progress(1, 3, false, 3, 6));
        assertThat(work.progress("first-record")).isEqualTo(new Progress(1, 2, false, 1, 8));
        assertThat(work.progress("cut-off-leader")).isEqualTo(new Progress(1, 1, false, 1, 5));
        assertThat(work.progress("break-two-leaders").done()).isTrue();
        assertThat(work.progress("break-stopped-reader")).isEqualTo(Progress.GOAL_REACHED);
        assertThat(work.answers())
                .singleElement()
                .returns("why-kafka", AnswerSheet.Entry::lesson)
                .returns("1.2", AnswerSheet.Entry::step)
                .returns(2, AnswerSheet.Entry::choice)
                .returns(true, AnswerSheet.Entry::isRight);
        assertThat(work.name()).isEqualTo("Student");
        assertThat(work.isProgressChecked()).isTrue();
    }

    @Test
    void keepsTheLayoutThatTheWindowWasLeftIn() {
        Path file = folder.resolve("window.properties");
        WindowPreferences preferences = WindowPreferences.in(file);
        assertThat(preferences.layout()).isEmpty();
        preferences.layout(WindowPreferences.Layout.EXPLORE);
        preferences.save();
        assertThat(WindowPreferences.in(file).layout()).contains(WindowPreferences.Layout.EXPLORE);
    }

    @Test
    void theFirstVisitEndsWithTheFirstStoredChange() {
        Path file = folder.resolve("window.properties");
        WindowPreferences preferences = WindowPreferences.in(file);
        assertThat(preferences.isFirstVisit()).isTrue();
        preferences.size(1_000, 700);
        preferences.save();
        assertThat(preferences.isFirstVisit()).isTrue();
        assertThat(WindowPreferences.in(file).isFirstVisit()).isFalse();
    }

    /// Changes are collected until the returned task runs.
    private static WindowPreferences writing(Path file, List<Runnable> tasks) {
        return new WindowPreferences(new PreferencesFile(file, tasks::add));
    }

    @Test
    void changesOfOneMomentAreWrittenTogetherBeforeTheWindowCloses() {
        Path file = folder.resolve("window.properties");
        List<Runnable> tasks = new ArrayList<>();
        WindowPreferences preferences = writing(file, tasks);
        preferences.work().progress("epochs", new Progress(2, 3, false));
        preferences.look(WindowPreferences.Look.LIGHT);
        preferences.ownLesson(folder.resolve("mine.json"));
        assertThat(tasks).hasSize(1);
        tasks.removeFirst().run();

        WindowPreferences afterKill = WindowPreferences.in(file);
        assertThat(afterKill.work().progress("epochs")).isEqualTo(new Progress(2, 3, false));
        assertThat(afterKill.look()).isEqualTo(WindowPreferences.Look.LIGHT);
        assertThat(afterKill.ownLessons()).containsExactly(folder.resolve("mine.json"));

        preferences.look(WindowPreferences.Look.LIGHT);
        assertThat(tasks).as("writes without a change").isEmpty();
        preferences.look(WindowPreferences.Look.DARK);
        assertThat(tasks).hasSize(1);
    }

    @Test
    void aChangeIsWrittenWithoutBeingAsked() throws Exception {
        Path file = folder.resolve("window.properties");
        try (WatchService changes = folder.getFileSystem().newWatchService()) {
            folder.register(changes, StandardWatchEventKinds.ENTRY_CREATE);
            WindowPreferences.in(file).work().progress("epochs", new Progress(1, 3, false));
            while (!Files.exists(file)) {
                WatchKey key = changes.poll(60, TimeUnit.SECONDS);
                assertThat(key).as("a new file within a minute").isNotNull();
                key.reset();
            }
        }
        assertThat(WindowPreferences.in(file).work().progress("epochs").chapter()).isEqualTo(1);
    }

    @Test
    void twoWindowsKeepEachOthersChanges() {
        Path file = folder.resolve("window.properties");
        WindowPreferences one = WindowPreferences.in(file);
        WindowPreferences other = WindowPreferences.in(file);
        one.work().progress("epochs", new Progress(3, 3, true));
        one.work().progress("retention", new Progress(1, 2, false));
        one.ownLesson(folder.resolve("one.json"));
        one.look(WindowPreferences.Look.LIGHT);
        other.work().progress("epochs", new Progress(1, 3, false));
        other.work().progress("quorum", new Progress(1, 4, false));
        other.ownLesson(folder.resolve("other.json"));
        one.save();
        other.save();

        WindowPreferences both = WindowPreferences.in(file);
        assertThat(both.work().progress("epochs")).isEqualTo(new Progress(3, 3, true));
        assertThat(both.work().progress("retention")).isEqualTo(new Progress(1, 2, false));
        assertThat(both.work().progress("quorum")).isEqualTo(new Progress(1, 4, false));
        assertThat(both.look()).isEqualTo(WindowPreferences.Look.LIGHT);
        assertThat(both.ownLessons())
                .containsExactly(folder.resolve("other.json"), folder.resolve("one.json"));
    }

    /// A process that ended while it wrote leaves its temporary file.
    @Test
    void anUnfinishedWriteChangesNothing() throws IOException {
        Path file = folder.resolve("window.properties");
        WindowPreferences preferences = WindowPreferences.in(file);
        preferences.work().progress("epochs", new Progress(2, 3, false));
        preferences.save();
        Files.writeString(folder.resolve(".window.properties.new"), "lesson.epo");

        WindowPreferences next = WindowPreferences.in(file);
        assertThat(next.work().progress("epochs").chapter()).isEqualTo(2);
        next.look(WindowPreferences.Look.DARK);
        next.save();
        assertThat(WindowPreferences.in(file).work().progress("epochs").chapter()).isEqualTo(2);
        assertThat(folder.resolve(".window.properties.new")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "theme=dark\nlesson.epo", "theme=dark\n\0\0\0", "theme=\\u00zz\n"})
    void aDamagedFileIsKeptBesideTheNewOne(String content) throws IOException {
        Path file = folder.resolve("window.properties");
        Files.writeString(file, content);
        WindowPreferences preferences = WindowPreferences.in(file);
        assertThat(preferences.look()).isEqualTo(WindowPreferences.Look.SYSTEM);
        assertThat(preferences.isFirstVisit()).isFalse();
        preferences.look(WindowPreferences.Look.LIGHT);
        preferences.save();
        assertThat(WindowPreferences.in(file).look()).isEqualTo(WindowPreferences.Look.LIGHT);
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.filter(each -> each.toString().contains(".damaged-")))
                    .singleElement()
                    .satisfies(old -> assertThat(Files.readString(old)).isEqualTo(content));
        }
    }

    @Test
    void aFileThatWasEditedByHandNeedsNoLastLineBreak() throws IOException {
        Path file = folder.resolve("window.properties");
        Files.writeString(file, "zoom=rows\ntheme=dark");
        assertThat(WindowPreferences.in(file).look()).isEqualTo(WindowPreferences.Look.DARK);
        assertThat(WindowPreferences.in(file).level()).isEqualTo(ZoomLevel.ROWS);
    }

    @Test
    void theLowestWindowIsRemembered() {
        WindowPreferences preferences = WindowPreferences.none();

        preferences.size(1_000, ScaledRoot.HEIGHT_MIN);

        assertThat(preferences.height()).isEqualTo(ScaledRoot.HEIGHT_MIN);
    }

    @Test
    void nonsenseIsForgotten() throws IOException {
        Path file = folder.resolve("window.properties");
        Files.writeString(file, "width=-3\nheight=wide\ntheme=pink\nzoom=very\nlayout=round\n");
        WindowPreferences preferences = WindowPreferences.in(file);
        assertThat(preferences.width()).isEqualTo(WindowPreferences.WIDTH);
        assertThat(preferences.height()).isEqualTo(WindowPreferences.HEIGHT);
        assertThat(preferences.look()).isEqualTo(WindowPreferences.Look.SYSTEM);
        assertThat(preferences.level()).isNull();
        assertThat(preferences.layout()).isEmpty();
    }

    @Test
    void aChangeThatCannotBeWrittenIsWrittenWithTheNextOne() throws IOException {
        Path blocked = folder.resolve("settings");
        Files.writeString(blocked, "a file where the folder belongs");
        Path file = blocked.resolve("window.properties");
        WindowPreferences preferences = WindowPreferences.in(file);
        preferences.work().progress("epochs", new Progress(1, 3, false));
        preferences.save();
        assertThat(blocked).isRegularFile();

        Files.delete(blocked);
        preferences.look(WindowPreferences.Look.DARK);
        preferences.save();
        assertThat(WindowPreferences.in(file).work().progress("epochs").chapter()).isEqualTo(1);
    }

    @Test
    void nextStudentKeepsNoAnswerOfTheOneBefore() {
        Path file = folder.resolve("window.properties");
        WindowPreferences preferences = WindowPreferences.in(file);
        preferences
                .work()
                .answer(new AnswerSheet.Entry("same-key", "1.1", "Which?", "All.", 1, false));
        preferences
                .work()
                .answer(new AnswerSheet.Entry("same-key", "1.2", "How many?", "3", false));
        preferences.save();
        var next = new AnswerSheet.Entry("same-key", "1.1", "Which?", "None.", 2, true);

        preferences.work().forget();
        preferences.work().answer(next);
        preferences.save();

        assertThat(WindowPreferences.in(file).work().answers()).containsExactly(next);
    }

    @Test
    void eachCourseHasWorkOfItsOwn() {
        Path file = folder.resolve("window.properties");
        WindowPreferences preferences = WindowPreferences.in(file);
        var answer = new AnswerSheet.Entry("a.b", "1.1", "Why?", "Lag.", 2, true).inCase(17);
        var solution = new AnswerSheet.Solution("rush", Map.of("shop keys", "Ann, Ben"));
        for (String course : List.of("", "Kurs 1", "Kurs 1/lesson.x")) {
            preferences.work(course).answer(answer);
            preferences.work(course).solution(solution);
            preferences.work(course).progress("a.b", new Progress(1, 1, true));
        }
        preferences.work("Kurs 1").forget();
        preferences.save();

        WindowPreferences later = WindowPreferences.in(file);
        assertThat(later.work("Kurs 1").answers()).isEmpty();
        assertThat(later.work("Kurs 1").solutions()).isEmpty();
        assertThat(later.work("Kurs 1").progress("a.b")).isEqualTo(Progress.NONE);
        for (String course : List.of("", "Kurs 1/lesson.x")) {
            assertThat(later.work(course).answers()).containsExactly(answer);
            assertThat(later.work(course).solutions()).containsExactly(solution);
            assertThat(later.work(course).progress("a.b").done()).isTrue();
        }
    }

    @Test
    void workIsSavedUntilItChanges() {
        StudentWork work = WindowPreferences.none().work();
        var answer = new AnswerSheet.Entry("same-key", "1.1", "Which?", "All.", 1, false);
        work.saved(new AnswerSheet("Ann", List.of(answer)));

        assertThat(work.name()).isEqualTo("Ann");
        assertThat(work.isSaved(new AnswerSheet("", List.of(answer)))).isTrue();
        assertThat(work.isSaved(new AnswerSheet("Ann", List.of(answer, answer)))).isFalse();
    }

    @Test
    void answerWithoutAVerdictStaysTheFirstInAnotherWindow() {
        Path file = folder.resolve("window.properties");
        WindowPreferences one = WindowPreferences.in(file);
        WindowPreferences other = WindowPreferences.in(file);
        var first = new AnswerSheet.Entry("racks", "1.2", "Who?", "Broker 3", 3, false, 0, false);
        var second = new AnswerSheet.Entry("racks", "1.2", "Who?", "Broker 2", 2, false, 0, false);
        one.work().answer(first);
        one.save();
        assertThat(WindowPreferences.in(file).work().answers()).containsExactly(first);

        other.work().answer(second);
        other.work().judge("racks", "1.2", answer -> answer.withVerdict(answer.choice() == 2));
        other.save();

        assertThat(WindowPreferences.in(file).work().answers())
                .containsExactly(first.withVerdict(false));
    }
}
