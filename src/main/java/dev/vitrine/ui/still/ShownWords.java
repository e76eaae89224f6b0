package dev.vitrine.ui.still;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.SettingText;
import dev.vitrine.run.player.Turn;
import dev.vitrine.ui.console.StepOutput;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Collects the texts beside the stage in a still picture, one per line. It leaves out buttons and
/// hints on using the window, because they depend on the window size.
final class ShownWords {
    private ShownWords() {}

    static List<String> ofStep(LessonModel model) {
        List<String> lines = new ArrayList<>();
        ShownQuestion asked = model.questionProperty().get();
        Turn turn = model.turnProperty().get();
        String explanation = model.explanationProperty().get();
        if (asked != null && asked.right() != null) {
            lines.add(asked.verdict());
        } else if (explanation.isEmpty()) {
            lines.add(model.narrationProperty().get());
        }
        lines.add(explanation);
        lines.addAll(StepOutput.texts(model.references().outputsProperty().get()));
        if (!explanation.isEmpty()) {
            return lines;
        }
        if (turn != null) {
            lines.add(turn.text());
        } else if (asked != null && asked.waits()) {
            lines.add(asked.text());
            for (int i = 0; i < asked.choices().size(); i++) {
                lines.add((i + 1) + ": " + asked.choices().get(i).text());
            }
        }
        return lines;
    }

    static List<String> ofChallenge(ChallengeModel model, Lesson lesson) {
        Challenge challenge = Objects.requireNonNull(lesson.challenge());
        boolean isPassed = model.stateProperty().get() == ChallengeModel.State.PASSED;
        List<String> lines = new ArrayList<>();
        if (model.hasVerdict()) {
            lines.add(isPassed ? say("Test passed") : say("Test failed"));
        }
        for (ChangeableSetting each : challenge.mayChange()) {
            String value = model.valuesProperty().get().get(each.key());
            if (value != null) {
                lines.add(
                        "%s, %s: %s"
                                .formatted(
                                        SettingText.owner(each, lesson.names()),
                                        SettingText.name(each),
                                        SettingText.value(each, value)));
            }
        }
        lines.add(model.sentence());
        model.cost().ifPresent(lines::add);
        if (isPassed && !lesson.learnt().isEmpty()) {
            lines.addAll(lesson.learnt());
        } else {
            model.results()
                    .forEach(each ->
                            lines.add(each.sign() + " " + each.text() + " " + each.found()));
        }
        return lines;
    }
}
