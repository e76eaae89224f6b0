package dev.vitrine.ui.catalogue;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.file.CourseQuestion;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.search.QuestionSearch;
import dev.vitrine.lesson.search.SearchIndex;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.ui.panel.PanelParts;

import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/// Lists the questions that the course answers, below its cards. The list is collapsed behind one
/// link. During a search, the best matches are shown above the cards.
final class QuestionList extends VBox {
    /// The maximum number of questions in a search result.
    private static final int FOUND_MAX = 3;

    private final LessonAccess.Starter starter;
    private final Consumer<GlossaryTerm> lookUp;
    private final Hyperlink fold = new Hyperlink();
    private Catalogue course = new Catalogue(List.of());
    private Glossary glossary = Glossary.NONE;
    private boolean isOpen;

    /// Null until the first search.
    private @Nullable SearchIndex<CourseQuestion> index;

    /// @param lookUp shows an entry of the glossary
    QuestionList(LessonAccess.Starter starter, Consumer<GlossaryTerm> lookUp) {
        this.starter = starter;
        this.lookUp = lookUp;
        setId("questions");
        fold.setId("all-questions");
        fold.setOnAction(event -> {
            isOpen = !isOpen;
            showAll();
        });
    }

    void close() {
        isOpen = false;
    }

    /// @param typed blank without a search
    void show(Catalogue all, Glossary terms, String typed) {
        if (!all.questions().equals(course.questions()) || !terms.equals(glossary)) {
            index = null;
        }
        course = all;
        glossary = terms;
        getChildren().clear();
        if (!typed.isBlank()) {
            if (index == null) {
                index = QuestionSearch.of(all.questions(), terms);
            }
            index.find(typed).stream().limit(FOUND_MAX).map(this::row).forEach(getChildren()::add);
        } else if (!all.questions().isEmpty()) {
            getChildren().add(fold);
            showAll();
        }
    }

    /// Expands or collapses the list. The link is not replaced, so that it keeps the focus.
    private void showAll() {
        fold.setText(
                isOpen
                        ? say("Hide the questions")
                        : say(
                                "Show %d {question|questions} that people ask",
                                course.questions().size()));
        getChildren().retainAll(List.of(fold));
        if (isOpen) {
            course.questions().stream().map(this::row).forEach(getChildren()::add);
        }
    }

    /// A row in which the question links to its lesson, and a second link opens its glossary entry.
    /// Without a lesson, the question links to the entry.
    private Node row(CourseQuestion question) {
        int number = course.questions().indexOf(question) + 1;
        GlossaryTerm term = GlossaryTerm.of(question.term());
        Hyperlink link = link(question.text(), "question-" + number);
        link.setWrapText(true);
        link.maxWidthProperty().bind(widthProperty());
        FlowPane row = new FlowPane(link);
        row.setMinWidth(0);
        row.getStyleClass().add("v-question-row");
        Catalogue.Entry lesson = course.find(question.lesson()).orElse(null);
        if (lesson == null) {
            link.setOnAction(event -> lookUp.accept(term));
        } else {
            link.setOnAction(
                    event -> starter.start(lesson.file(), question.chapter(), question.step()));
            row.getChildren()
                    .add(PanelParts.text(say("Lesson: %s", lesson.title()), "v-question-place"));
        }
        if (!question.term().isEmpty()) {
            Hyperlink entry = link(say("Glossary: %s", glossary.name(term)), "entry-of-" + number);
            entry.getStyleClass().add("v-question-place");
            entry.setOnAction(event -> lookUp.accept(term));
            row.getChildren().add(entry);
        }
        return row;
    }

    private static Hyperlink link(String text, String id) {
        Hyperlink link = new Hyperlink(text);
        link.setId(id);
        link.setMnemonicParsing(false);
        return link;
    }
}
