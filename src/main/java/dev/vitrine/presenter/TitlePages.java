package dev.vitrine.presenter;

import dev.vitrine.lesson.Lesson;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableBooleanValue;
import javafx.beans.value.ObservableIntegerValue;
import javafx.beans.value.ObservableValue;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/// The page with a title that covers the lesson in a lecture. In a talk, each such page takes one
/// press of the clicker, in both directions:
///
/// ```text
/// LESSON ⇄ CHAPTER ⇄ its steps ⇄ CHAPTER ⇄ its steps ⇄ the last page ⇄ END
/// ```
///
/// A lesson of a course has only `LESSON`, and only when it starts during a lecture.
public final class TitlePages {
    public enum Page {
        NONE,
        LESSON,
        CHAPTER,
        END
    }

    private final ObjectProperty<Page> page = new SimpleObjectProperty<>(this, "page", Page.NONE);
    private final ObservableValue<@Nullable Lesson> talk;
    private final ObservableBooleanValue lecture;
    private final ObservableIntegerValue chapter;
    private final ObservableIntegerValue step;

    TitlePages(
            ObservableValue<@Nullable Lesson> talk,
            ObservableBooleanValue lecture,
            ObservableIntegerValue chapter,
            ObservableIntegerValue step) {
        this.talk = talk;
        this.lecture = lecture;
        this.chapter = chapter;
        this.step = step;
        chapter.addListener((_, before, now) -> onChapter(before.intValue(), now.intValue()));
        step.addListener((_, _, now) -> onStep(now.intValue()));
    }

    /// A chapter that is reached by going back, or by a replay, gets no page.
    private void onChapter(int before, int now) {
        if (isTalk() && now > 1) {
            boolean follows = now == before + 1 && step.get() > 0;
            page.set(follows && hasPage(now) ? Page.CHAPTER : Page.NONE);
        }
    }

    private void onStep(int now) {
        if (isTalk() && now > 1) {
            hide();
        }
    }

    private boolean isTalk() {
        return lecture.get() && talk.getValue() != null;
    }

    /// A first chapter with the title of the talk has no page.
    private boolean hasPage(int number) {
        Lesson lesson = talk.getValue();
        String title = titleOf(number);
        return lesson != null && !title.isBlank() && (number > 1 || !title.equals(lesson.title()));
    }

    /// The title of a talk's chapter, from 1; empty if there is no such chapter.
    public String titleOf(int number) {
        Lesson lesson = talk.getValue();
        return lesson == null || number > lesson.chapters().size()
                ? ""
                : lesson.chapters().get(number - 1).title();
    }

    public ReadOnlyObjectProperty<Page> pageProperty() {
        return page;
    }

    public boolean isShown() {
        return page.get() != Page.NONE;
    }

    /// The chapter behind the page, from 1. It is also 1 while the cluster starts.
    public int chapter() {
        return Math.max(1, chapter.get());
    }

    /// The chapter whose page comes after the shown page or step.
    public Optional<Integer> chapterToCome() {
        int next =
                switch (page.get()) {
                    case LESSON -> 1;
                    case NONE -> isAtEndOfChapter() ? chapter.get() + 1 : 0;
                    case CHAPTER, END -> 0;
                };
        return Optional.of(next).filter(number -> number > 0 && hasPage(number));
    }

    private boolean isAtEndOfChapter() {
        Lesson lesson = talk.getValue();
        return lesson != null
                && chapter.get() > 0
                && lesson.chapters().stream()
                        .skip(chapter.get() - 1L)
                        .limit(1)
                        .anyMatch(each -> each.steps().size() == step.get());
    }

    public void showLesson() {
        page.set(Page.LESSON);
    }

    public void showEnd() {
        page.set(Page.END);
    }

    public void hide() {
        page.set(Page.NONE);
    }

    /// Leaves the shown page. The end of a talk stays.
    public void goOn() {
        if (page.get() != Page.END) {
            page.set(page.get() == Page.LESSON && hasPage(1) ? Page.CHAPTER : Page.NONE);
        }
    }

    /// Goes back from the shown page or step. The first page of a talk stays.
    ///
    /// @return false if the previous step must be shown now
    public boolean goBack() {
        if (!isTalk() || page.get() == Page.END) {
            boolean wasShown = isShown();
            hide();
            return wasShown;
        }
        if (!isShown() && (chapter.get() == 0 || step.get() != 1)) {
            return false;
        }
        if (!isShown() && hasPage(chapter())) {
            page.set(Page.CHAPTER);
        } else {
            page.set(chapter() == 1 ? Page.LESSON : Page.NONE);
        }
        return isShown();
    }
}
