package dev.vitrine.ui.course;

import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.panel.LessonList;

import java.util.List;

/// Runs what the list of lessons requests from the glossary.
///
/// @param panel the glossary that is opened
public record GlossaryActions(LessonModel model, GlossaryPanel panel) implements LessonList.Words {
    @Override
    public List<Term> find(String typed) {
        Glossary glossary = model.glossaryProperty().get();
        return glossary.terms().stream().filter(term -> glossary.isFound(term, typed)).toList();
    }

    @Override
    public String name(Term term) {
        return model.glossaryProperty().get().name(term);
    }

    @Override
    public void show(Term term) {
        panel.show(term);
    }

    @Override
    public void toggle() {
        panel.toggle();
    }
}
