package dev.vitrine.export.handout;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.handout.PlayedStep.Asked;
import dev.vitrine.lesson.CodeExample;
import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.presenter.CodeText;
import dev.vitrine.presenter.EntryText;

import java.util.List;

/// Writes a lesson as one HTML file without scripts. On the screen each answer is folded away below
/// its question. On paper all answers are on the last pages.
public final class HandoutPage {
    private final Lesson lesson;
    private final List<PlayedStep> steps;
    private final Glossary glossary;
    private final boolean hasNotes;
    private final Sheet sheet;
    private final Html html;

    private HandoutPage(
            Lesson lesson,
            List<PlayedStep> steps,
            Glossary glossary,
            String language,
            boolean hasNotes) {
        this.hasNotes = hasNotes;
        this.sheet = new Sheet(lesson.title(), language);
        this.html = sheet.html();
        this.lesson = lesson;
        this.steps = steps;
        this.glossary = glossary;
    }

    /// @param transcript of a run that was played to its end
    /// @param glossary explains the terms, in the language of the lesson
    /// @param language a tag such as `de` or `pt-BR`
    /// @param hasNotes whether each step has the speaker's notes
    public static String of(
            Lesson lesson,
            LessonTranscript transcript,
            Glossary glossary,
            String language,
            boolean hasNotes) {
        return new HandoutPage(lesson, transcript.steps(), glossary, language, hasNotes).page();
    }

    private String page() {
        sheet.begin(false, lesson.summary(), lesson.watchFor());
        int question = 0;
        int chapter = 0;
        for (PlayedStep step : steps) {
            if (step.chapter() != chapter) {
                if (chapter > 0) {
                    html.close("section");
                }
                chapter = step.chapter();
                html.open("section").text("h2", heading(chapter));
            }
            question += step.question().isQuestion() ? 1 : 0;
            write(step, question);
            if (hasNotes && !step.notes().isEmpty()) {
                String notes = say("For the speaker: %s", step.notes());
                html.text("aside", notes, "class", "speaker-notes");
            }
        }
        if (chapter > 0) {
            html.close("section");
        }
        variations();
        writeGlossary();
        answers();
        learnt();
        code();
        return sheet.end();
    }

    /// Empty for a first chapter that would repeat the lesson's title.
    private String heading(int chapter) {
        String title = lesson.chapters().get(chapter - 1).title();
        return chapter == 1 && title.equals(lesson.title()) ? "" : title;
    }

    // ---- steps ---------------------------------------------------------------------------------

    private void write(PlayedStep step, int number) {
        if (step.question().isQuestion()) {
            // On paper a question stays on one page with the text that it refers to.
            html.open("div", "class", "step").text("p", step.narration());
            sheet.picture(step.before());
            ask(sheet, step.question(), number);
            turn(step);
            html.close("div");
            html.open("details").text("summary", say("The answer"));
            answer(step);
            html.close("details");
        } else {
            html.text("p", step.narration());
            turn(step);
            html.lines(step.commands());
            html.text("p", step.explanation());
            sheet.figure(step.after());
        }
    }

    private void turn(PlayedStep step) {
        if (!step.turn().isEmpty()) {
            html.text("p", say("In Vitrine: %s", step.turn()), "class", "turn");
        }
    }

    static void ask(Sheet sheet, Asked question, int number) {
        Html html = sheet.html();
        html.open("div", "class", "question")
                .text("h3", say("Question %s", number))
                .text("p", question.text());
        if (question.choices().isEmpty()) {
            sheet.lines(1);
        } else {
            html.open("ol", "type", "a");
            question.choices().forEach(choice -> html.text("li", choice));
            html.close("ol");
        }
        html.close("div");
    }

    private void answer(PlayedStep step) {
        html.text("p", step.question().right(), "class", "right")
                .lines(step.commands())
                .text("p", step.explanation());
        step.question().replies().forEach(reply -> html.text("p", reply));
        sheet.figure(step.after());
    }

    // ---- the end -------------------------------------------------------------------------------

    private void variations() {
        List<String> variations =
                steps.stream()
                        .map(PlayedStep::variation)
                        .filter(text -> !text.isEmpty())
                        .distinct()
                        .toList();
        if (!variations.isEmpty()) {
            html.open("section").text("h2", say("Try this")).open("ul");
            variations.forEach(text -> html.text("li", text));
            html.close("ul").close("section");
        }
    }

    /// Writes the summary of the lesson. It follows the printed answers, because it reveals some of
    /// them.
    private void learnt() {
        if (!lesson.learnt().isEmpty()) {
            html.open("section").text("h2", say("What you have learnt")).open("ul");
            lesson.learnt().forEach(text -> html.text("li", text));
            html.close("ul").close("section");
        }
    }

    /// Writes the example programs. The printed page has only their excerpts, not the whole files.
    private void code() {
        if (lesson.code().isEmpty()) {
            return;
        }
        html.open("section", "class", "code")
                .text("h2", say("In your program"))
                .text("p", lesson.code().note());
        for (CodeExample each : lesson.code().examples()) {
            List<String> lines =
                    each.shownAt(CodeText.usualBrokers(lesson)).stream()
                            .map(CodeExample.Line::text)
                            .toList();
            html.text("h3", CodeText.title(each.kind()))
                    .lines(String.join("\n", lines))
                    .open("details", "class", "hint")
                    .text("summary", CodeText.wholeTitle(each.kind()))
                    .text("p", CodeText.howToRunElsewhere(each.kind()))
                    .lines(CodeText.commandFor(each))
                    .lines(each.at(CodeText.usualBrokers(lesson)))
                    .close("details");
        }
        html.close("section");
    }

    private void writeGlossary() {
        List<GlossaryTerm> terms =
                lesson.explains().stream()
                        .filter(term -> !glossary.meaning(term).isEmpty())
                        .toList();
        if (!terms.isEmpty()) {
            html.open("section").text("h2", say("New words")).open("dl");
            for (GlossaryTerm term : terms) {
                html.open("div").text("dt", glossary.name(term));
                EntryText.paragraphs(glossary.entry(term)).forEach(each -> html.text("dd", each));
                html.close("div");
            }
            html.close("dl").close("section");
        }
    }

    /// Writes the section with all answers, which appears only in print.
    private void answers() {
        List<PlayedStep> asked =
                steps.stream().filter(step -> step.question().isQuestion()).toList();
        if (!asked.isEmpty()) {
            html.open("section", "class", "answers").text("h2", say("Answers"));
            for (int place = 0; place < asked.size(); place++) {
                html.open("div", "class", "answer")
                        .text("h3", say("Question %s", place + 1))
                        .text("p", asked.get(place).question().text(), "class", "asked");
                answer(asked.get(place));
                html.close("div");
            }
            html.close("section");
        }
    }
}
