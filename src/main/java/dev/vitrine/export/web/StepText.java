package dev.vitrine.export.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.export.handout.Html;
import dev.vitrine.export.handout.PuzzleText;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.DiagnosisCount;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.OutputPiece;
import dev.vitrine.presenter.SettingText;
import dev.vitrine.presenter.ValueMarks;
import dev.vitrine.run.player.Turn;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Writes the text below the stage at one moment, as HTML.
final class StepText {
    private final Html html = new Html();
    private final LessonModel model;
    private final MarkedText text;

    private StepText(LessonModel model, Lesson lesson, List<ReferencedElements> named) {
        this.model = model;
        this.text = new MarkedText(html, model.glossaryProperty().get(), named, lesson.explains());
    }

    static String of(LessonModel model, Lesson lesson, List<ReferencedElements> named) {
        if (model.code().isShown()) {
            return CodeSection.of(lesson, model.code().pageProperty().get(), named);
        }
        StepText step = new StepText(model, lesson, named);
        Challenge challenge = lesson.challenge();
        if (showsGoal(model, lesson)) {
            step.goal(lesson);
        } else if (challenge == null) {
            step.step();
        } else {
            step.challenge(lesson, challenge);
        }
        return step.html.toString();
    }

    /// Whether the cluster of a puzzle runs, and its solution comes next.
    static boolean showsGoal(LessonModel model, Lesson lesson) {
        return lesson.isPuzzle()
                && model.stepProperty().get() == 1
                && model.promptProperty().get() == LessonModel.Prompt.CONTINUE;
    }

    private void goal(Lesson lesson) {
        text.paragraph(say("The goal: %s", lesson.summary()), "sentence");
        text.paragraph(
                say(
                        "Which moves would you make? Think about it, and then see a solution. You"
                                + " can make the moves yourself only in the application Vitrine."),
                "task");
        List<String> hints = Objects.requireNonNull(lesson.puzzle()).hints();
        html.open("div", "class", "columns")
                .open("div")
                .text("h2", hints.isEmpty() ? "" : say("Hints"));
        hints(hints);
        html.close("div").open("div");
        new PuzzleText(lesson, html).rules();
        html.close("div").close("div");
    }

    private void step() {
        ShownQuestion asked = model.questionProperty().get();
        Turn turn = model.turnProperty().get();
        String explanation = model.explanationProperty().get();
        if (asked != null && asked.right() != null) {
            html.text(
                    "p",
                    asked.verdict(),
                    "id",
                    "verdict",
                    "class",
                    asked.isRight() ? "good" : "bad");
            text.paragraph(explanation, "sentence");
        } else {
            text.paragraph(
                    explanation.isEmpty() ? model.narrationProperty().get() : explanation,
                    "sentence");
        }
        output(html, model.references().outputsProperty().get(), ValueMarks.of(model));
        if (turn != null) {
            text.paragraph(turn.text(), "task");
        } else if (asked != null && asked.waits()) {
            text.paragraph(asked.text(), "task");
        }
    }

    private void challenge(Lesson lesson, Challenge challenge) {
        ChallengeModel shown = model.challenge();
        boolean isStart = shown.stateProperty().get() == ChallengeModel.State.STARTING;
        String news = shown.hasVerdict() ? challenge.success() : shown.eventProperty().get();
        text.paragraph(news.isEmpty() ? lesson.summary() : news, "sentence");
        html.open("div", "class", "columns").open("div").text("h2", say("The test"));
        html.text("p", isStart ? lesson.chapters().getFirst().title() : "");
        for (ChallengeModel.Result each : shown.results()) {
            html.text(
                    "p", (each.verdict() == LessonModel.Verdict.HOLDS ? "✓ " : "○ ") + each.text());
        }
        html.close("div")
                .open("div")
                .text("h2", say(isStart ? "What do you change, and why?" : "The solution"));
        for (ChangeableSetting each : challenge.mayChange()) {
            if (isStart || challenge.solution().containsKey(each.key())) {
                setting(each, lesson.names(), isStart);
            }
        }
        html.close("div").close("div");
        if (isStart) {
            hints(challenge.hints());
        }
    }

    private void hints(List<String> hints) {
        for (int i = 0; i < hints.size(); i++) {
            html.open("details")
                    .text("summary", say("Hint %d of %d", i + 1, hints.size()))
                    .text("p", hints.get(i))
                    .close("details");
        }
    }

    private void setting(ChangeableSetting setting, ShownNames names, boolean withOthers) {
        String now = model.challenge().valuesProperty().get().getOrDefault(setting.key(), "");
        String others =
                setting.values().stream()
                        .filter(each -> !each.equals(now))
                        .map(each -> SettingText.value(setting, each))
                        .collect(Collectors.joining(", "));
        html.open("p")
                .plainText(
                        SettingText.owner(setting, names)
                                + ": "
                                + SettingText.name(setting)
                                + " = ")
                .text("b", SettingText.value(setting, now))
                .text("span", withOthers ? say("(or %s)", others) : "", "class", "quiet")
                .close("p");
    }

    /// The HTML that a diagnosis shows in place of the stage: counts and command outputs.
    ///
    /// @param outputs the outputs of its commands, by the texts of their buttons
    static String desk(Snapshot snapshot, Map<String, List<CommandOutput>> outputs) {
        Html html = new Html();
        for (List<DiagnosisCount> row :
                List.of(DiagnosisCount.ofRecords(snapshot), DiagnosisCount.ofMetrics(snapshot))) {
            html.open("ul", "class", "counts");
            for (DiagnosisCount each : row) {
                html.open("li", "class", each.isWrong() ? "bad" : "", "title", each.meaning())
                        .text("b", each.text())
                        .plainText(each.name())
                        .close("li");
            }
            html.close("ul");
        }
        outputs.forEach((button, output) -> {
            html.open("details").text("summary", button);
            output(html, output, new ValueMarks(List.of(), null, null));
            html.close("details");
        });
        return html.toString();
    }

    private static void output(Html html, List<CommandOutput> outputs, ValueMarks marks) {
        if (outputs.isEmpty()) {
            return;
        }
        html.open("pre", "tabindex", "0");
        for (OutputPiece piece : OutputPiece.of(outputs, marks)) {
            if (piece.answer().isPresent()) {
                String answer = Long.toString(piece.answer().getAsLong());
                html.open("span", "data-mark", piece.mark(), "data-answer", answer);
            } else {
                html.open("span", "data-mark", piece.mark(), "title", piece.meaning());
            }
            html.plainText(piece.text()).closeInline("span");
        }
        html.close("pre");
    }
}
