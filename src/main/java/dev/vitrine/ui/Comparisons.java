package dev.vitrine.ui;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.compare.ComparisonSheet;
import dev.vitrine.ui.export.TextExport;
import dev.vitrine.ui.model.LessonModel;

import org.jspecify.annotations.Nullable;

/// Opens the sheet that varies a setting of the shown lesson and measures the results. The sheet
/// keeps its runs and charts until it is opened for another lesson.
final class Comparisons implements AutoCloseable {
    private final LessonModel model;
    private final Overlays overlays;
    private final TextExport exports;
    private final Appearance appearance;
    private @Nullable ComparisonSheet sheet;

    Comparisons(LessonModel model, Overlays overlays, TextExport exports, Appearance appearance) {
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
    boolean isOffered() {
        Lesson lesson = model.lessonProperty().get();
        return lesson != null
                && model.welcomeProperty().get() == null
                && !model.lectureProperty().get()
                && !lesson.isChallenge()
                && !lesson.isExercise()
                && lesson.diagnosis() == null;
    }

    void show() {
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
