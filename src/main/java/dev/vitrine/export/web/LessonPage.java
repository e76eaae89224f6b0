package dev.vitrine.export.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.export.handout.Html;
import dev.vitrine.export.handout.PuzzleText;
import dev.vitrine.export.web.LessonData.Asked;
import dev.vitrine.export.web.LessonData.Choice;
import dev.vitrine.export.web.LessonData.Moment;
import dev.vitrine.export.web.LessonData.Picture;
import dev.vitrine.export.web.LessonData.Shot;
import dev.vitrine.export.web.LessonData.View;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.messages.Sequence;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.scene.Pulsing;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Prompt;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Collects the moments of a lesson from the model of its window, and writes them as a web page.
/// Only one thread at a time may use it.
public final class LessonPage {
    /// Stands for any wrong answer that has no spot on the stage.
    private static final long OTHER_ANSWER = Long.MIN_VALUE;

    private final Lesson lesson;
    private final LessonModel model;
    private final Supplier<String> description;
    private final PageFrames frames =
            new PageFrames(
                    say("This lesson is too long for one page. Split it into several lessons."));
    private final List<Moment> moments = new ArrayList<>();
    private final Map<String, Asked> questions = new LinkedHashMap<>();
    private final Set<String> variations = new LinkedHashSet<>();
    private final Map<PageFormat, Movement> movements = new EnumMap<>(PageFormat.class);
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> labelFaults = new LinkedHashSet<>();
    private final PageCaptions captions = new PageCaptions();
    private boolean waits;
    private String desk = "";
    private String advice = "";
    private String messages = "";

    /// @param description supplies the description of the stage that the model shows
    public LessonPage(Lesson lesson, LessonModel model, Supplier<String> description) {
        this.description = description;
        this.lesson = lesson;
        this.model = model;
    }

    /// Adds a frame to the animation that leads to the next moment.
    ///
    /// @param frame the playback's frame that the drawing shows
    public void addFrame(PageFormat format, Drawing drawing, Frame frame) {
        frames.checkSize();
        movement(format)
                .add(format == PageFormat.NARROW ? withoutIdleButtons(drawing) : drawing, frame);
    }

    private Movement movement(PageFormat format) {
        return movements.computeIfAbsent(format, _ -> new Movement(frames, captions));
    }

    /// Lets the animation that leads to the next moment stop at the end of each phase.
    public void waitAtPhases() {
        waits = true;
    }

    /// Sets the counts and outputs that a diagnosis shows in place of the stage from now on.
    ///
    /// @param outputs the outputs of its commands, by the texts of their buttons
    public void setDesk(Snapshot snapshot, Map<String, List<CommandOutput>> outputs) {
        desk = StepText.desk(snapshot, outputs);
    }

    /// @param title of the lesson that teaches the answer to this step's question; empty for none
    public void setLessonToRepeat(String title) {
        advice = title.isEmpty() ? "" : say("Repeat “%s”", title);
    }

    /// Sets the messages that the next moments offer below their text. On the JavaFX thread.
    ///
    /// @param sequence null for none
    public void setMessages(@Nullable Sequence sequence) {
        messages = sequence == null ? "" : MessagesSection.of(sequence, frames);
    }

    /// Adds a suggestion to *Try this* on the last page. An empty text is ignored.
    public void addVariation(String text) {
        if (!text.isEmpty()) {
            variations.add(text);
        }
    }

    /// Adds the model's current state as a moment, with a view for each answer that a student can
    /// give. On the JavaFX thread.
    ///
    /// @param isResult whether the frames since the last moment show what the step did
    /// @param stage draws the stage for the model's current state
    public void addMoment(
            String name, String step, boolean isResult, Function<PageFormat, Drawing> stage) {
        ShownQuestion asked = model.questionProperty().get();
        boolean asks =
                asked != null && asked.waits() && model.promptProperty().get() == Prompt.NONE;
        Map<String, View> views = new LinkedHashMap<>();
        if (asked != null) {
            for (long answer : answers(asked)) {
                model.selectedProperty().set(asks ? answer : null);
                model.questionProperty().set(asks ? asked : asked.answer(answer));
                views.put(Long.toString(answer), view(step, stage));
            }
            model.selectedProperty().set(null);
            model.questionProperty().set(asks ? asked : asked.answer(OTHER_ANSWER));
            storeQuestion(step, asked);
        }
        views.put("", view(step, stage));
        model.questionProperty().set(asked);
        int chapter = model.chapterProperty().get();
        List<Shot> wide = movement(PageFormat.WIDE).shots();
        boolean moves = wide.stream().distinct().count() > 1;
        moments.add(
                new Moment(
                        name,
                        step,
                        chapter == 0 ? "" : lesson.chapters().get(chapter - 1).title(),
                        button(),
                        asks,
                        moves ? wide : List.of(),
                        moves ? movement(PageFormat.NARROW).shots() : List.of(),
                        isResult && moves,
                        waits,
                        views));
        movements.clear();
        waits = false;
    }

    /// The answers that change what the student sees.
    private static Set<Long> answers(ShownQuestion asked) {
        Set<Long> answers = new LinkedHashSet<>(asked.spots().keySet());
        asked.choices().stream()
                .filter(each ->
                        each.output() != null || (asked.right() != null && each.reply() != null))
                .forEach(each -> answers.add(each.value()));
        if (asked.right() != null) {
            answers.add(asked.right());
        }
        return answers;
    }

    private void storeQuestion(String step, ShownQuestion asked) {
        // Choices count from 0 here and from 1 in the file. Brokers have their ids in both.
        long shift = !asked.choices().isEmpty() && asked.choices().getFirst().value() == 0 ? 1 : 0;
        List<Choice> choices =
                asked.choices().stream()
                        .map(each ->
                                new Choice("" + each.value(), each.text(), each.value() + shift))
                        .toList();
        questions.put(
                step,
                new Asked(
                        asked.text(),
                        choices,
                        Objects.toString(asked.right(), ""),
                        asked.because(),
                        advice));
    }

    private View view(String step, Function<PageFormat, Drawing> stage) {
        if (model.diagnosis().isHidden()) {
            return new View(null, null, desk + StepText.of(model, lesson, List.of()), List.of());
        }
        Drawing narrow = withoutIdleButtons(stage.apply(PageFormat.NARROW));
        Drawing wide = stage.apply(PageFormat.WIDE);
        CloseUps closeUps = new CloseUps(narrow, wide, model.shownReferences());
        warnings.addAll(closeUps.warnings(step));
        labelFaults.addAll(closeUps.labelFaults(step));
        return new View(
                picture(frames.add(wide), wide, List.of()),
                picture(
                        frames.add(closeUps),
                        closeUps.drawing(),
                        closeUps.parts().stream().map(CloseUps.Part::to).toList()),
                StepText.of(model, lesson, named(wide)) + messages,
                description.get().lines().toList());
    }

    /// Removes the kill and restart buttons that are not part of the student's turn. They do not
    /// work on a page, and a phone needs the space.
    private static Drawing withoutIdleButtons(Drawing drawing) {
        List<DrawnElement> idle =
                drawing.elements().stream()
                        .filter(each ->
                                each.action() != null
                                        && List.of(
                                                        DrawingAction.Verb.KILL,
                                                        DrawingAction.Verb.RESTART)
                                                .contains(each.action().verb())
                                        && !Pulsing.isOfTurn(each))
                        .toList();
        return new Drawing(
                drawing.width(),
                drawing.height(),
                without(drawing.shapes(), idle),
                drawing.elements().stream().filter(each -> !idle.contains(each)).toList());
    }

    private static List<Shape> without(List<Shape> shapes, List<DrawnElement> buttons) {
        return shapes.stream()
                .filter(shape ->
                        buttons.stream()
                                .map(DrawnElement::bounds)
                                .noneMatch(box ->
                                        (shape instanceof Shape.Plate plate
                                                        && plate.box().equals(box))
                                                || (shape instanceof Shape.Icon icon
                                                        && icon.box().equals(box))))
                .map(shape ->
                        shape instanceof Shape.Translucent(double opacity, List<Shape> inner)
                                ? new Shape.Translucent(opacity, without(inner, buttons))
                                : shape)
                .toList();
    }

    private List<ReferencedElements> named(Drawing drawing) {
        return model.shownReferences().stream()
                .map(each -> ReferencedElements.of(each, drawing.elements()))
                .toList();
    }

    private Picture picture(int frame, Drawing drawing, List<Box> closeUps) {
        List<ReferencedElements> named = named(drawing);
        List<List<DrawnElement>> elements =
                named.stream().map(ReferencedElements::elements).toList();
        Bands bands = new Bands();
        bands.add(drawing);
        closeUps.forEach(bands::add);
        elements.stream()
                .flatMap(List::stream)
                .map(DrawnElement::bounds)
                .filter(Bands::isSmall)
                .forEach(bands::add);
        return new Picture(
                frame,
                StageSpots.of(drawing, named, model.questionProperty().get()),
                bands.all(),
                Focus.ofStep(drawing, elements));
    }

    private String button() {
        if (StepText.showsGoal(model, lesson)) {
            return say("Show a solution");
        }
        if (lesson.isChallenge()) {
            return say(moments.isEmpty() ? "Show a solution" : "Continue");
        }
        return switch (model.promptProperty().get()) {
            case NONE, SHOW, REPAIR -> say("Show me");
            case TURN -> say("Do it for me");
            case CONTINUE -> say("Continue");
        };
    }

    /// Returns the complete HTML file.
    ///
    /// @param handout the same run as a page without scripts
    public String write(String handout, CourseLinks course) {
        Html html = new Html().open("div", "id", "screen");
        PageParts.header(
                html,
                lesson.title(),
                course.page(),
                new Html()
                        .text(
                                "button",
                                say("Auto"),
                                "id",
                                "auto",
                                "aria-pressed",
                                "false",
                                "title",
                                say("Let the lesson play by itself. Any input pauses it.")));
        frames.writeTo(html);
        captions.writeTo(html.open("div", "id", "strip"));
        html.empty("div", "id", "step", "role", "group", "class", "unseen", "tabindex", "-1")
                .open("div", "id", "opening", "role", "group", "aria-label", lesson.title())
                .text(
                        "p",
                        lesson.minutes() == 0
                                ? say("A lesson on Apache Kafka")
                                : say("A lesson on Apache Kafka, %d minutes", lesson.minutes()),
                        "class",
                        "quiet")
                .text("p", lesson.subtitle(), "class", "task")
                .text("p", lesson.summary(), "class", "sentence")
                .close("div");
        html.empty(
                        "div",
                        "id",
                        "text",
                        "role",
                        "group",
                        "data-place",
                        say("Step %s of %s", "{0}", moments.size()),
                        "data-right",
                        say("The right answer: %s", "{0}"))
                .empty("div", "id", "choices", "role", "group")
                .open("label", "id", "typing")
                .plainText(say("Type a number"))
                .open("input", "id", "number", "type", "number", "placeholder", " ")
                .close("label");
        ending(html, course);
        html.empty("p", "id", "meaning", "role", "status")
                .close("div")
                .open("div", "id", "controls")
                .text("button", "‹ " + say("Back"), "id", "back")
                .text("button", say("Ask again"), "id", "ask-again")
                .text("button", say("Show that again"), "id", "again")
                .open("input", "id", "time", "type", "range", "aria-label", say("The shown moment"))
                .text("button", say("Start again"), "id", "restart")
                .text(
                        "a",
                        course.nextPage().isEmpty() ? "" : say("Next: %s", course.nextTitle()),
                        "href",
                        course.nextPage(),
                        "id",
                        "next")
                .empty(
                        "button",
                        "id",
                        "main",
                        "data-skip",
                        say("Show the result"),
                        "data-phase",
                        say("Next phase"),
                        "data-start",
                        say("Start"))
                .close("div")
                .close("div");
        PageParts.footer(html, "");
        SavingControls.questions(html);
        writeData(html);
        return WebPage.of(handout, lesson.title(), lesson.summary(), html, frames.colors());
    }

    /// Warnings about references that a phone cannot show.
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /// Warnings about labels that overlap on a phone, or stand at the wrong element.
    public List<String> labelFaults() {
        return List.copyOf(labelFaults);
    }

    PageFrames frames() {
        return frames;
    }

    PageCaptions captions() {
        return captions;
    }

    void writeData(Html html) {
        Diagnosis diagnosis = lesson.diagnosis();
        int caseNumber = diagnosis == null ? AnswerSheet.Entry.NO_CASE : diagnosis.number();
        PackedJson data = new PackedJson();
        data.add(
                new LessonData(
                        lesson.id(),
                        caseNumber,
                        !lesson.isChallenge() && !lesson.isPuzzle(),
                        moments,
                        questions));
        data.writeTo(html, "lesson");
    }

    private void ending(Html html, CourseLinks course) {
        Glossary glossary = model.glossaryProperty().get();
        String score = say("Right answers: %s of %s.", "{0}", "{1}");
        String said = say("You said: %s", "{0}");
        String right = say("The right answer: %s", "{0}");
        html.open("div", "id", "ending", "role", "group", "aria-label", say("The end"))
                .text("p", say("That was “%s”.", lesson.title()), "class", "sentence")
                .empty("p", "id", "score", "class", "task", "data-text", score)
                .text(
                        "p",
                        say(
                                "You have answered differently before. Your first answers stay"
                                        + " stored."),
                        "id",
                        "earlier",
                        "class",
                        "quiet")
                .text(
                        "p",
                        say(
                                "This lesson counts as done when you have played its last step"
                                        + " yourself."),
                        "id",
                        "unfinished",
                        "class",
                        "quiet");
        if (lesson.isPuzzle()) {
            html.text("h2", say("How to prevent it"));
            new PuzzleText(lesson, html).remedy();
        }
        if (!lesson.learnt().isEmpty()) {
            html.text("h2", say("What you have learnt")).open("ul", "id", "learnt");
            lesson.learnt().forEach(each -> html.text("li", each));
            html.close("ul");
        }
        html.open("div", "id", "mistakes")
                .text("h2", say("Your wrong answers"))
                .empty("ul", "id", "missed", "data-said", said, "data-right", right)
                .close("div");
        if (!lesson.explains().isEmpty()) {
            String words =
                    lesson.explains().stream()
                            .map(glossary::name)
                            .collect(Collectors.joining(", "));
            new MarkedText(html, glossary, List.of(), List.of())
                    .list(say("New words: %s.", words), "quiet");
        }
        html.text("h2", variations.isEmpty() ? "" : say("Try this"));
        variations.forEach(each -> html.text("p", say("In Vitrine: %s", each)));
        SavingControls.write(html, course.id());
        html.close("div");
    }
}
