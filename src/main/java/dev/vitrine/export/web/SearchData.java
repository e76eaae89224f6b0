package dev.vitrine.export.web;

import dev.vitrine.export.handout.Html;
import dev.vitrine.lesson.file.CourseQuestion;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.search.LessonSearch;
import dev.vitrine.lesson.search.QuestionSearch;
import dev.vitrine.lesson.search.SearchIndex;
import dev.vitrine.presenter.Catalogue;

import java.util.List;
import java.util.function.Function;

/// The texts of the window's search, for the search on the page of a course. `types.d.ts` has the
/// same types.
///
/// @param fillers the words that a query leaves out
record SearchData(
        List<SearchText> lessons,
        List<SearchText> questions,
        List<String> fillers,
        List<ErrorMessage> errors) {

    /// @param thing the key of a card or a question on the page
    record SearchText(String thing, String text, double weight) {}

    /// @param term the name of the term that explains the message
    record ErrorMessage(String message, String term) {}

    static SearchData of(LessonLibrary library) {
        Glossary glossary = library.glossary();
        List<CourseQuestion> questions = library.questions();
        return new SearchData(
                texts(
                        LessonSearch.of(library, library.files()),
                        file -> keyOf(Catalogue.idOf(file))),
                texts(QuestionSearch.of(questions, glossary), each -> keyOf(each, questions)),
                SearchIndex.fillers(),
                glossary.terms().stream()
                        .flatMap(term ->
                                glossary.entry(term).errors().stream()
                                        .map(message ->
                                                new ErrorMessage(message, glossary.name(term))))
                        .toList());
    }

    static String keyOf(String lesson) {
        return "lesson-" + lesson;
    }

    static String keyOf(CourseQuestion question, List<CourseQuestion> all) {
        return "question-" + all.indexOf(question);
    }

    private static <T> List<SearchText> texts(SearchIndex<T> index, Function<T, String> key) {
        return index.texts().stream()
                .map(each -> new SearchText(key.apply(each.thing()), each.text(), each.weight()))
                .toList();
    }

    void writeTo(Html html) {
        PackedJson data = new PackedJson();
        data.add(this);
        data.writeTo(html, "searched");
    }
}
