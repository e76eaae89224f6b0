package dev.vitrine.ui.handout;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.handout.PlayedStep.Asked;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/// Writes a lesson as one HTML file without scripts. On the screen each answer is folded away below
/// its question. On paper all answers are on the last pages.
public final class HandoutPage {
    private static final String STYLE = "handout.css";

    private final Lesson lesson;
    private final List<PlayedStep> steps;
    private final Glossary glossary;
    private final Html html = new Html();
    private final List<Figure> figures = new ArrayList<>();

    private HandoutPage(Lesson lesson, List<PlayedStep> steps, Glossary glossary) {
        this.lesson = lesson;
        this.steps = steps;
        this.glossary = glossary;
    }

    /// @param transcript of a run that was played to its end
    /// @param glossary explains the terms, in the language of the lesson
    /// @param language a tag such as `de` or `pt-BR`
    public static String of(
            Lesson lesson, LessonTranscript transcript, Glossary glossary, String language) {
        return new HandoutPage(lesson, transcript.steps(), glossary).page(language);
    }

    private String page(String language) {
        html.open("html", "lang", language)
                .open("head")
                .open("meta", "charset", "utf-8")
                .open("meta", "name", "viewport", "content", "width=device-width,initial-scale=1")
                .text("title", lesson.title())
                .open("style")
                .insert(style())
                .close("style")
                .close("head")
                .open("body");
        shapes();
        html.open("header")
                .text("h1", lesson.title())
                .text("p", lesson.summary())
                .text("p", lesson.watchFor())
                .close("header")
                .open("main");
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
        }
        if (chapter > 0) {
            html.close("section");
        }
        variations();
        words();
        answers();
        return html.close("main").close("body").close("html").toString();
    }

    /// Empty for a first chapter that would repeat the lesson's title.
    private String heading(int chapter) {
        String title = lesson.chapters().get(chapter - 1).title();
        return chapter == 1 && title.equals(lesson.title()) ? "" : title;
    }

    private static String style() {
        try (InputStream in = HandoutPage.class.getResourceAsStream(STYLE)) {
            if (in == null) {
                throw new IllegalStateException("the jar lacks " + STYLE);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // ---- steps ---------------------------------------------------------------------------------

    private void write(PlayedStep step, int number) {
        if (step.question().isQuestion()) {
            // On paper a question stays on one page with the text that it refers to.
            html.open("div", "class", "step").text("p", step.narration());
            picture(step.before());
            ask(step.question(), number);
            turn(step);
            html.close("div");
            html.open("details").text("summary", say("The answer"));
            html.text("pre", step.commands());
            answer(step);
            html.close("details");
        } else {
            html.text("p", step.narration());
            turn(step);
            html.text("pre", step.commands());
            html.text("p", step.explanation());
            figure(step.after());
        }
    }

    private void turn(PlayedStep step) {
        if (!step.turn().isEmpty()) {
            html.text("p", say("In Vitrine: %s", step.turn()), "class", "turn");
        }
    }

    private void ask(Asked question, int number) {
        html.open("div", "class", "question")
                .text("h3", say("Question %s", number))
                .text("p", question.text());
        if (question.choices().isEmpty()) {
            html.open("div", "class", "line").close("div");
        } else {
            html.open("ol", "type", "a");
            question.choices().forEach(choice -> html.text("li", choice));
            html.close("ol");
        }
        html.close("div");
    }

    private void answer(PlayedStep step) {
        html.text("p", step.question().right(), "class", "right").text("p", step.explanation());
        figure(step.after());
    }

    // ---- pictures ------------------------------------------------------------------------------

    /// Defines all pictures once, because answers are in the page twice.
    private void shapes() {
        for (PlayedStep step : steps) {
            for (Figure figure : new Figure[] {step.before(), step.after()}) {
                if (figure != null) {
                    figures.add(figure);
                }
            }
        }
        html.open("svg", "class", "shapes", "aria-hidden", "true").open("defs");
        for (Figure figure : figures) {
            html.open("g", "id", id(figure)).insert(figure.svg()).close("g");
        }
        html.close("defs").close("svg");
    }

    private String id(Figure figure) {
        return "picture-" + (figures.indexOf(figure) + 1);
    }

    private void figure(@Nullable Figure figure) {
        if (figure != null) {
            html.open("figure");
            picture(figure);
            html.text("figcaption", figure.caption()).close("figure");
        }
    }

    /// On a phone the picture is large enough to read, and can be moved sideways. A tap sets the
    /// checkbox, which shows it whole without a script.
    private void picture(@Nullable Figure figure) {
        if (figure != null) {
            html.open("label", "class", "picture")
                    .open("input", "type", "checkbox")
                    .open(
                            "svg",
                            "viewBox",
                            viewBox(figure.shown()),
                            "style",
                            "--width: " + Math.round(figure.shown().width()) + "px",
                            "role",
                            "img",
                            "aria-label",
                            figure.caption())
                    .open("use", "href", "#" + id(figure))
                    .close("use")
                    .close("svg")
                    .close("label");
        }
    }

    private static String viewBox(Box box) {
        return DoubleStream.of(box.x(), box.y(), box.width(), box.height())
                .mapToObj(number -> Long.toString(Math.round(number)))
                .collect(Collectors.joining(" "));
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

    private void words() {
        List<Term> terms =
                lesson.introduces().stream()
                        .filter(term -> !glossary.meaning(term).isEmpty())
                        .toList();
        if (!terms.isEmpty()) {
            html.open("section").text("h2", say("New words")).open("dl");
            for (Term term : terms) {
                html.open("div")
                        .text("dt", glossary.name(term))
                        .text("dd", glossary.meaning(term))
                        .close("div");
            }
            html.close("dl").close("section");
        }
    }

    /// Only on paper.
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
