package dev.vitrine.ui.page;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.compare.ComparisonSheet;
import dev.vitrine.ui.export.TextExport;
import dev.vitrine.ui.frame.Overlays;

import org.jspecify.annotations.Nullable;

/// Opens the sheet that varies a setting of the shown lesson and measures the results. The sheet
/// keeps its runs and charts until it is opened for another lesson.
public final class Comparisons implements AutoCloseable {
    private final LessonModel model;
    private final Overlays overlays;
    private final TextExport exports;
    private final Appearance appearance;
    private @Nullable ComparisonSheet sheet;

    public Comparisons(
            LessonModel model, Overlays overlays, TextExport exports, Appearance appearance) {
        this.model = model;
        this.overlays = overlays;
        this.exports = exports;
        this.appearance = appearance;
        appearance.onChange(style -> {
            if (sheet != null) {
                sheet.applyTheme(style);
            }
        });
    }

    /// Whether the sheet is available. For a challenge or a diagnosis, the runs would reveal the
    /// solution. A lecture intercepts all keys.
    public boolean isOffered() {
        Lesson lesson = model.lessonProperty().get();
        return lesson != null
                && model.welcomeProperty().get() == null
                && !model.lectureProperty().get()
                && !lesson.isChallenge()
                && !lesson.isExercise()
                && lesson.diagnosis() == null;
    }

    public void show() {
        Lesson lesson = model.lessonProperty().get();
        if (lesson == null || !isOffered()) {
            return;
        }
        if (sheet != null && !sheet.isOf(lesson)) {
            sheet.cancel();
            sheet = null;
        }
        if (sheet == null) {
            sheet = new ComparisonSheet(lesson, exports, appearance.style(), overlays::hide);
        }
        overlays.showComparison(sheet);
    }

    @Override
    public void close() {
        if (sheet != null) {
            sheet.close();
        }
    }
}
