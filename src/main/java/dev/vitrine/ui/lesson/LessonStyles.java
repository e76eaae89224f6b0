package dev.vitrine.ui.lesson;

import java.net.URL;
import java.util.List;

/// Style classes of `lesson.css`.
public final class LessonStyles {
    static final String SIDEBAR = "v-lesson-sidebar";
    static final String STRIP = "v-lesson-strip";
    static final String STEP_STRIP = "v-step-strip";
    static final String STEP_TEXT = "v-step-text";

    /// Classes for a strip whose text needs a smaller font, the largest font first.
    static final List<String> TIGHTER = List.of("v-tight", "v-tighter", "v-tightest");

    /// On the lesson view in a narrow window.
    static final String NARROW = "v-narrow";

    static final String REVIEW = "v-review";
    static final String BESIDE_REVIEW = "v-beside-review";
    static final String SENTENCE = "v-sentence";
    static final String QUESTION = "v-question";
    static final String HINT = "v-hint";
    static final String ONCE_MORE = "v-once-more";
    static final String ENDING = "v-ending";
    static final String LEARNT = "v-learnt";
    static final String CORRECTED = "v-corrected";
    static final String TURNER = "v-turner";
    static final String WITH_VOTES = "v-with-votes";
    static final String ANSWER = "v-answer";
    static final String ANSWER_SELECTED = "v-answer-selected";
    static final String ANSWER_RIGHT = "v-answer-right";
    static final String VOTES = "v-votes";
    static final String VOTING = "v-voting";
    static final String TITLE_PAGE = "v-title-page";
    static final String LESSON_TITLE = "v-title-page-name";
    static final String ANSWER_NUMBER = "v-answer-number";
    static final String MAIN = "v-main-button";
    static final String KEY_HINT = "v-key-hint";
    static final String STEP = "v-step";
    static final String STEP_PAST = "v-step-past";
    static final String STEP_HERE = "v-step-here";

    /// Marks a node that looks different after a step was inserted or removed. No CSS rule uses
    /// this class.
    public static final String STEP_POSITION = "v-step-position";

    static final String SECOND_LINE = "v-second-line";
    static final String RIGHT = "v-right-answer";
    static final String WRONG = "v-wrong-answer";

    static final String TRY_HEADING = "v-try-heading";
    static final String CONTROLS = "v-controls";
    static final String CODE = "v-code";
    static final String CODE_LINE = "v-code-line";
    static final String CODE_DOT = "v-code-dot";
    static final String CODE_PLAIN = "v-code-plain";
    static final String CODE_STRING = "v-code-string";
    static final String CODE_COMMENT = "v-code-comment";
    static final String CODE_RUN = "v-code-run";
    static final String CODE_STRIP = "v-code-strip";
    static final String SLID = "v-slid";

    static final String GOAL = "v-goal";
    static final String FACT = "v-test-fact";
    static final String SECOND = "v-second-button";
    static final String CHOICES = "v-choices";
    static final String VERDICT = "v-test-verdict";

    /// On the lesson view while a speaker shows it to a class.
    static final String LECTURE = "v-lecture";

    /// The smallest font size in a lecture, in pixels at 100 %. With [#LECTURE], no text of the
    /// lesson view is smaller.
    public static final double SMALLEST_IN_LECTURE = 15;

    private static final String SHEET = "lesson.css";

    private LessonStyles() {}

    /// The URL of the style sheet.
    public static String sheet() {
        URL found = LessonStyles.class.getResource(SHEET);
        if (found == null) {
            throw new IllegalStateException("missing in the jar: " + SHEET);
        }
        return found.toExternalForm();
    }
}
