package dev.vitrine.export.handout;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.handout.PlayedStep.Asked;
import dev.vitrine.lesson.Lesson;

import java.util.List;
import java.util.stream.Stream;

/// Writes a lesson without its answers. The questions have the same numbers as in a [HandoutPage].
///
/// Up to the first question, the page has all steps. After that it omits explanations and pictures,
/// which would reveal answers. For the same reason it has no summary, chapter titles or glossary.
/// Only the author knows whether a later sentence reveals an answer; see [#hasSentences].
public final class QuestionPage {
    private final Lesson lesson;
    private final List<PlayedStep> steps;
    private final Sheet sheet;
    private final Html html;
    private int number;

    QuestionPage(Lesson lesson, List<PlayedStep> steps, String language) {
        this.lesson = lesson;
        this.steps = steps;
        this.sheet = new Sheet(lesson.title(), language);
        this.html = sheet.html();
    }

    /// @param transcript of a run that was played to its end
    /// @param language a tag such as `de` or `pt-BR`
    public static String of(Lesson lesson, LessonTranscript transcript, String language) {
        return new QuestionPage(lesson, transcript.steps(), language).page();
    }

    /// Whether the page has the sentences after the first question. It does if the author has
    /// checked them, and has replaced at least one with `onPaper`.
    private static boolean hasSentences(Lesson lesson) {
        return steps(lesson).anyMatch(step -> !step.guidance().onPaper().isEmpty());
    }

    /// Whether a question lacks the sentences that lead to it.
    public static boolean leavesOutSentences(Lesson lesson) {
        return !hasSentences(lesson)
                && steps(lesson).filter(step -> step.question() != null).count() > 1;
    }

    private static Stream<Lesson.Step> steps(Lesson lesson) {
        return lesson.chapters().stream().flatMap(chapter -> chapter.steps().stream());
    }

    String page() {
        long questions = steps.stream().filter(step -> step.question().isQuestion()).count();
        sheet.begin(
                true,
                leavesOutSentences(lesson)
                        ? say(
                                "Play the lesson in Vitrine. It shows what happens before each"
                                        + " question.")
                        : "");
        String output = "";
        // The steps after the last question only explain.
        for (int at = 0; at < steps.size() && (number < questions || questions == 0); at++) {
            PlayedStep step = steps.get(at);
            if (step.question().isQuestion()) {
                ask(step, step.keepsOutput() ? output : "");
            } else {
                writeNarration(step);
            }
            output = step.keepsOutput() ? output : step.commands();
        }
        return sheet.end();
    }

    private void writeNarration(PlayedStep step) {
        boolean isSafe = number == 0 || hasSentences(lesson);
        if (!step.onPaper().isEmpty()) {
            html.text("p", step.onPaper());
        } else if (isSafe) {
            html.text("p", step.narration());
        }
        if (number == 0 && step.onPaper().isEmpty()) {
            html.lines(step.commands()).text("p", step.explanation());
            sheet.figure(step.after());
        }
    }

    /// @param output of the commands that the question is about
    private void ask(PlayedStep step, String output) {
        boolean isFirst = number++ == 0;
        boolean isReplaced = !step.onPaper().isEmpty();
        html.open("div", "class", "step");
        if (!isReplaced && (isFirst || hasSentences(lesson))) {
            html.text("p", step.narration());
        }
        if (isFirst) {
            sheet.picture(step.before());
        } else if (hasSentences(lesson)) {
            html.lines(output);
        }
        HandoutPage.ask(
                sheet,
                isReplaced ? new Asked(step.onPaper(), List.of(), "") : step.question(),
                number);
        html.close("div");
    }
}
