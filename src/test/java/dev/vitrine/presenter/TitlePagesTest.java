package dev.vitrine.presenter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.presenter.TitlePages.Page;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

final class TitlePagesTest {
    private static final Lesson TWO_STEPS =
            LessonReader.read(Path.of("src/test/resources/quick/lesson.json"));

    private final LessonModel model = new LessonModel();
    private final TitlePages titles = model.titles();

    private void beginTalk(String... chapters) {
        List<Lesson.Step> steps = TWO_STEPS.chapters().getFirst().steps();
        Lesson talk =
                TWO_STEPS.withChapters(
                        Stream.of(chapters)
                                .map(title -> new Chapter(title, List.of(), steps))
                                .toList());
        model.setLecture(true);
        model.talkProperty().set(talk);
        model.begin(talk);
    }

    private void reach(int chapter, int step) {
        model.enterChapter(chapter - 1);
        model.stepProperty().set(step);
    }

    private Page page() {
        return titles.pageProperty().get();
    }

    @Test
    void eachTitleTakesOnePressInBothDirections() {
        beginTalk("One", "Two");
        titles.showLesson();
        reach(1, 1);
        assertThat(titles.chapterToCome()).hasValue(1);
        titles.goOn();
        assertThat(page()).isEqualTo(Page.CHAPTER);
        titles.goOn();
        assertThat(page()).isEqualTo(Page.NONE);

        for (Page expected : List.of(Page.CHAPTER, Page.LESSON, Page.LESSON)) {
            assertThat(titles.goBack()).isTrue();
            assertThat(page()).isEqualTo(expected);
        }
    }

    @Test
    void nextChapterBeginsWithItsTitleAndBackLeadsToThePreviousStep() {
        beginTalk("One", "Two");
        reach(1, 2);
        assertThat(titles.chapterToCome()).hasValue(2);
        reach(2, 1);
        assertThat(page()).isEqualTo(Page.CHAPTER);

        assertThat(titles.goBack()).isFalse();
        assertThat(page()).isEqualTo(Page.NONE);
    }

    @Test
    void chapterThatIsReachedByAReplayOrByGoingBackShowsNoTitle() {
        beginTalk("One", "Two", "Three");
        titles.showLesson();
        model.enterChapter(0);
        model.enterChapter(1);
        reach(3, 1);
        assertThat(page()).isEqualTo(Page.NONE);
        reach(2, 2);
        assertThat(page()).isEqualTo(Page.NONE);
    }

    @Test
    void firstChapterDoesNotRepeatTheTitleOfTheTalk() {
        beginTalk(TWO_STEPS.title());
        titles.showLesson();
        reach(1, 1);
        titles.goOn();
        assertThat(page()).isEqualTo(Page.NONE);
        assertThat(titles.goBack()).isTrue();
        assertThat(page()).isEqualTo(Page.LESSON);
    }

    @Test
    void onlyATalkInALectureShowsTheTitlesOfItsChapters() {
        beginTalk("One", "Two", "Three");
        model.setLecture(false);
        reach(1, 2);
        reach(2, 1);
        assertThat(page()).isEqualTo(Page.NONE);

        model.setLecture(true);
        model.talkProperty().set(null);
        reach(3, 1);
        assertThat(page()).isEqualTo(Page.NONE);
        assertThat(titles.goBack()).isFalse();
    }
}
