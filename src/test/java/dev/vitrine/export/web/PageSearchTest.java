package dev.vitrine.export.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.lesson.file.CourseQuestion;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.search.LessonSearch;
import dev.vitrine.lesson.search.QuestionSearch;
import dev.vitrine.lesson.search.SearchIndex;
import dev.vitrine.presenter.Catalogue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The page of the course finds the same lessons and questions as the window, in the same order.
@Tag("slow")
final class PageSearchTest {
    private static final int QUESTIONS_MAX = 3;

    private static final List<String> USUAL =
            List.of(
                    "acks=all",
                    "what is a leader",
                    "idempotnet",
                    "fail over",
                    "Schlüssel",
                    "org.apache.kafka.common.errors.NotEnoughReplicasException");

    record Found(String typed, List<String> lessons, List<String> questions) {}

    @Test
    void pageFindsWhatTheWindowFinds(@TempDir Path folder) throws Exception {
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        Glossary glossary = library.glossary();
        SearchIndex<Path> lessons = LessonSearch.of(library, library.files());
        SearchIndex<CourseQuestion> questions = QuestionSearch.of(library.questions(), glossary);
        List<String> queries = new ArrayList<>(USUAL);
        queries.addAll(List.of("xylophone", "((["));
        column("search-words.tsv", 0).forEach(queries::add);
        column("search-questions.tsv", 1).forEach(queries::add);
        List<Found> expected = new ArrayList<>();
        for (String typed : queries) {
            String subject = glossary.subjectOf(typed);
            expected.add(
                    new Found(
                            typed,
                            lessons.find(subject).stream().map(Catalogue::idOf).toList(),
                            questions.find(subject).stream()
                                    .limit(QUESTIONS_MAX)
                                    .map(CourseQuestion::text)
                                    .toList()));
        }
        assertThat(expected.subList(0, USUAL.size())).noneMatch(each -> each.lessons().isEmpty());
        Path results = folder.resolve("results.json");
        new ObjectMapper().writeValue(results.toFile(), expected);
        CourseSite site =
                new CourseSite(library, library.files().stream().map(library::read).toList());
        Path page = Files.writeString(folder.resolve(CourseSite.INDEX), site.index(null, Map.of()));

        Browser.run(folder, "page-search.mjs", page, results);
    }

    private static Stream<String> column(String table, int index) throws IOException {
        return Files.readAllLines(Path.of("src/test/resources", table)).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\t", -1)[index]);
    }
}
