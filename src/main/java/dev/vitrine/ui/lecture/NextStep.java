package dev.vitrine.ui.lecture;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.expression.TextWithValues;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.TitlePages;
import dev.vitrine.presenter.TitlePages.Page;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// A preview of the step that follows the current step of a lesson.
///
/// @param narration empty after the last step
/// @param question empty if the step asks nothing
record NextStep(String narration, String question) {
    private static final String LATER = "…";
    private static final NextStep NONE = new NextStep("", "");

    /// What the class sees next: the title of a chapter, the step behind a title page, or the
    /// following step.
    static NextStep in(LessonModel model) {
        TitlePages titles = model.titles();
        Page page = titles.pageProperty().get();
        Lesson lesson = model.lessonProperty().get();
        NextStep step =
                page == Page.LESSON || page == Page.CHAPTER
                        ? after(lesson, titles.chapter(), 0)
                        : after(lesson, model.chapterProperty().get(), model.stepProperty().get());
        return titles.chapterToCome()
                .map(number -> say("Chapter %d: %s", number, titles.titleOf(number)))
                .map(title -> new NextStep(title, ""))
                .orElse(step);
    }

    /// @param chapter of the current step, from 1
    /// @param step from 1; 0 before the first one
    private static NextStep after(@Nullable Lesson lesson, int chapter, int step) {
        if (lesson == null || chapter < 1 || chapter > lesson.chapters().size()) {
            return NONE;
        }
        List<Step> steps = lesson.chapters().get(chapter - 1).steps();
        if (step < steps.size()) {
            return of(steps.get(step));
        }
        return chapter < lesson.chapters().size()
                ? of(lesson.chapters().get(chapter).steps().getFirst())
                : NONE;
    }

    private static NextStep of(Step step) {
        Question asked = step.question();
        return new NextStep(
                withoutValues(step, step.narration()),
                asked == null ? "" : withoutValues(step, asked.text()));
    }

    /// Replaces the placeholders in a text with an ellipsis. Their values are known only when the
    /// step begins.
    private static String withoutValues(Step step, String text) {
        String known = text;
        for (String value : step.guidance().values().keySet()) {
            known = known.replace("{" + value + "}", LATER);
        }
        return TextWithValues.unescaped(known);
    }
}
