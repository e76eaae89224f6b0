package dev.vitrine.ui.catalogue;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.file.Course;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.ui.catalogue.PartIndex.Item;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.Styles;

import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Collects the rows of the course page from top to bottom, and the items of its index.
final class CourseRows {
    /// The maximum number of glossary terms in a search result.
    private static final int TERMS_MAX = 3;

    private final LessonCards cards;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Item> items = new ArrayList<>();

    CourseRows(LessonCards cards) {
        this.cards = cards;
    }

    List<Node> nodes() {
        return nodes;
    }

    /// Empty for a search result.
    List<Item> items() {
        return items;
    }

    /// Adds the next lesson, the parts, the puzzles and the questions.
    ///
    /// @param start plays a puzzle
    void addCourse(Catalogue all, NextLesson next, QuestionList questions, Consumer<Entry> start) {
        if (all.parts().isEmpty()) {
            addNote(say("There are no lessons in this installation."));
            return;
        }
        if (!all.title().isEmpty()) {
            nodes.add(PanelParts.text(all.title(), "v-course-title"));
        }
        nodes.add(next);
        items.add(new Item(say("Next lesson"), nodes.getFirst(), List.of(), false));
        Course.Section previous = null;
        for (Catalogue.Part part : all.parts()) {
            Course.Section section = part.section();
            if (section != null && !section.equals(previous) && !section.title().isEmpty()) {
                addSection(section);
            }
            previous = section;
            addPart(part.title(), part.about(), part.lessons());
            nodes.add(new CardGrid(part.lessons(), cards::of));
        }
        if (!all.puzzles().isEmpty()) {
            addPart(say("Puzzles"), "", all.puzzles());
            nodes.add(new PuzzleRow(all.puzzles(), start));
        }
        if (!all.questions().isEmpty()) {
            addPart(say("Questions"), "", List.of());
            nodes.add(questions);
        }
    }

    private void addSection(Course.Section section) {
        Node heading =
                new VBox(
                        PanelParts.heading(section.title()),
                        PanelParts.text(section.about(), Styles.MUTED));
        heading.getStyleClass().add("v-section-heading");
        nodes.add(heading);
        items.add(new Item(section.title(), heading, List.of(), true));
    }

    private void addPart(String title, String about, List<Entry> lessons) {
        nodes.add(heading(title, about));
        items.add(new Item(title, nodes.getLast(), lessons, false));
    }

    private static Node heading(String title, String about) {
        VBox heading = new VBox(PanelParts.text(title, Styles.TITLE));
        if (!about.isEmpty()) {
            heading.getChildren().add(PanelParts.text(about, "v-part-about"));
        }
        heading.getStyleClass().add("v-part-heading");
        return heading;
    }

    /// Adds links to the glossary terms that match a search, and the questions that match it.
    void addAnswers(
            String typed, Glossary terms, Consumer<GlossaryTerm> lookUp, QuestionList questions) {
        FlowPane links = new FlowPane();
        links.getStyleClass().add("v-term-links");
        for (GlossaryTerm term : terms.find(typed).stream().limit(TERMS_MAX).toList()) {
            Hyperlink link = new Hyperlink(say("What is “%s”?", terms.name(term)));
            link.setId("look-up-" + term.name());
            link.setOnAction(_ -> lookUp.accept(term));
            links.getChildren().add(link);
        }
        if (!links.getChildren().isEmpty()) {
            nodes.add(links);
        }
        nodes.add(questions);
    }

    /// Adds the lessons that a search has found.
    void addFound(List<Entry> lessons) {
        if (lessons.isEmpty()) {
            addNote(say("No lesson is about this. Try another word."));
        } else {
            nodes.add(heading(say("Lessons"), say("The best match comes first.")));
            nodes.add(new CardGrid(lessons, cards::of));
        }
    }

    private void addNote(String text) {
        nodes.add(PanelParts.text(text, "v-part-about"));
    }
}
