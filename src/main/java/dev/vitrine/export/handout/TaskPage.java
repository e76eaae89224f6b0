package dev.vitrine.export.handout;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Exercise;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.presenter.SettingText;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Writes a challenge, a puzzle, an exercise or a diagnosis as one HTML file with its task. On the
/// screen the hints and the solution are folded away, and on paper they are on the last page. A
/// page without answers has neither, because the last hint is most of the solution.
public final class TaskPage {
    /// The number of blank lines for the student's reasons.
    private static final int LINES = 3;

    private final Lesson lesson;
    private final boolean hasAnswers;
    private final Sheet sheet;
    private final Html html;

    /// @param language a tag such as `de` or `pt-BR`
    public TaskPage(Lesson lesson, String language, boolean hasAnswers) {
        this.lesson = lesson;
        this.hasAnswers = hasAnswers;
        this.sheet = new Sheet(lesson.title(), language);
        this.html = sheet.html();
    }

    /// @param transcript of a run that was played to its end
    public String ofChallenge(ChallengeTranscript transcript) {
        return ofChallenge(transcript.values(), transcript.before(), transcript.solved());
    }

    /// @param values the settings at the start, by [ChangeableSetting#key]
    String ofChallenge(
            Map<String, String> values, @Nullable Figure before, @Nullable Figure solved) {
        Challenge challenge = Objects.requireNonNull(lesson.challenge());
        sheet.begin(!hasAnswers, lesson.summary(), hasAnswers ? lesson.watchFor() : "");
        sheet.figure(before);
        html.text("h2", say("The test")).text("p", lesson.chapters().getFirst().title());
        list("ul", lesson.facts().stream().map(Expectation::text).distinct().toList());
        html.open("div", "class", "question").text("h3", say("You may change:"));
        settings(challenge.mayChange(), values);
        html.text("p", say("What do you change, and why?"));
        sheet.lines(LINES);
        html.close("div");
        List<String> solution =
                changes(challenge.mayChange(), challenge.solution(), lesson.names());
        return end(challenge.hints(), solution, challenge.success(), solved);
    }

    private void settings(List<ChangeableSetting> settings, Map<String, String> values) {
        html.open("table").open("tr");
        Stream.of(say("Setting"), say("Now"), say("Choose from"))
                .forEach(heading -> html.text("th", heading));
        html.close("tr");
        for (ChangeableSetting each : settings) {
            html.open("tr")
                    .text("td", name(each, lesson.names()))
                    .open("td")
                    .text("span", SettingText.value(each, values.getOrDefault(each.key(), "")))
                    .close("td")
                    .open("td");
            each.values()
                    .forEach(value ->
                            html.text("span", SettingText.value(each, value), "class", "value"));
            html.close("td").close("tr");
        }
        html.close("table");
    }

    private static String name(ChangeableSetting setting, ShownNames names) {
        return SettingText.owner(setting, names) + ": " + SettingText.name(setting);
    }

    /// A line for each of the settings that gets a value.
    static List<String> changes(
            List<ChangeableSetting> settings, Map<String, String> values, ShownNames names) {
        return settings.stream()
                .filter(each -> values.containsKey(each.key()))
                .map(each ->
                        name(each, names)
                                + " → "
                                + SettingText.value(each, values.getOrDefault(each.key(), "")))
                .toList();
    }

    /// @param transcript of its first solution
    public String ofPuzzle(LessonTranscript transcript) {
        List<PlayedStep> steps = transcript.steps();
        PuzzleText text = new PuzzleText(lesson, html);
        sheet.begin(!hasAnswers, lesson.watchFor());
        sheet.figure(steps.getFirst().after());
        text.rules();
        html.open("div", "class", "question")
                .text("h3", say("Your goal: %s", lesson.summary()))
                .text("p", say("Which moves do you make, and why?"));
        sheet.lines(LINES);
        html.close("div");
        return end(
                Objects.requireNonNull(lesson.puzzle()).hints(),
                say("One solution"),
                () -> {
                    for (int move = 1; move < steps.size(); move++) {
                        html.text("p", move + ". " + steps.get(move).narration(), "class", "right")
                                .lines(steps.get(move).commands())
                                .text("p", steps.get(move).explanation());
                    }
                    sheet.figure(steps.getLast().after());
                    sheet.html().text("h3", say("How to prevent it"));
                    text.remedy();
                    learnt();
                });
    }

    /// A sheet for one case. The symptom does not tell the cause, so the student runs the commands
    /// in Vitrine and notes what they show.
    ///
    /// @param transcript of a run that was played to its end
    public String ofDiagnosis(LessonTranscript transcript) {
        Diagnosis diagnosis = Objects.requireNonNull(lesson.diagnosis());
        PlayedStep asked = transcript.steps().get(diagnosis.faultStep());
        sheet.begin(
                !hasAnswers,
                lesson.summary(),
                say(
                        "Start this lesson in Vitrine, and enter %s as your case.",
                        diagnosis.number()));
        html.text("h2", say("The symptom")).text("p", asked.narration());
        html.text("h2", say("What do the metrics and commands show?")).text("p", lesson.watchFor());
        sheet.lines(1);
        for (Diagnosis.Command each : diagnosis.commands()) {
            html.text("p", each.button()).lines(each.run().text());
            sheet.lines(1);
        }
        HandoutPage.ask(sheet, asked.question(), 1);
        String why = asked.explanation() + " " + transcript.steps().getLast().narration();
        return end(List.of(), List.of(asked.question().right()), why, asked.after());
    }

    /// @param commands the commands that write the starter files and test the student's program
    public String ofExercise(List<String> commands) {
        Exercise exercise = Objects.requireNonNull(lesson.exercise());
        sheet.begin(false, lesson.summary());
        html.open("div", "class", "question").text("h3", say("Task"));
        exercise.task().forEach(paragraph -> html.text("p", paragraph));
        html.close("div")
                .text("h2", say("How to test your program"))
                .lines(String.join("\n", commands))
                .text("h2", say("The tests"));
        int number = 0;
        for (Lesson.Chapter test : lesson.chapters()) {
            html.open("div", "class", "step")
                    .text("h3", say("Test %s: %s", ++number, test.title()));
            list(
                    "ul",
                    test.steps().stream()
                            .flatMap(step -> step.expectations().stream())
                            .map(Expectation::text)
                            .distinct()
                            .toList());
            html.close("div");
        }
        List<String> solution =
                exercise.success().isEmpty() ? List.of() : List.of(exercise.success());
        return end(exercise.hints(), solution, "", null);
    }

    private String end(
            List<String> hints, List<String> solution, String why, @Nullable Figure solved) {
        return end(
                hints,
                say("The solution"),
                solution.isEmpty() ? null : () -> solution(solution, why, solved));
    }

    /// Adds the hints and the solution if the page has answers, and returns the whole file.
    ///
    /// @param solution writes the solution; runs once for the screen and once for print. Null for
    ///   none
    private String end(List<String> hints, String title, @Nullable Runnable solution) {
        if (!hasAnswers || (hints.isEmpty() && solution == null)) {
            return sheet.end();
        }
        for (int at = 0; at < hints.size(); at++) {
            html.open("details", "class", "hint")
                    .text("summary", say("Hint %d of %d", at + 1, hints.size()))
                    .text("p", hints.get(at))
                    .close("details");
        }
        if (solution != null) {
            html.open("details").text("summary", title);
            solution.run();
            html.close("details");
        }
        html.open("section", "class", "answers");
        if (!hints.isEmpty()) {
            html.text("h2", say("Hints"));
            list("ol", hints);
        }
        if (solution != null) {
            html.text("h2", title);
            solution.run();
        }
        html.close("section");
        return sheet.end();
    }

    private void solution(List<String> solution, String why, @Nullable Figure solved) {
        solution.forEach(each -> html.text("p", each, "class", "right"));
        html.text("p", why);
        learnt();
        sheet.figure(solved);
    }

    private void learnt() {
        if (!lesson.learnt().isEmpty()) {
            html.text("h3", say("What you have learnt"));
            list("ul", lesson.learnt());
        }
    }

    private void list(String element, List<String> items) {
        html.open(element);
        items.forEach(item -> html.text("li", item));
        html.close(element);
    }
}
