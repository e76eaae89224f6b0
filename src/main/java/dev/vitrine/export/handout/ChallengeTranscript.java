package dev.vitrine.export.handout;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.run.player.Audience;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Captures a challenge for its hand-out: the initial settings and picture, and the picture after
/// the test of the file's solution.
public final class ChallengeTranscript implements Audience {
    private final LessonTranscript.Stage stage;
    private final Function<ChallengeSettings, Map<String, String>> cluster;
    private Map<String, String> values = Map.of();
    private @Nullable Figure before;
    private @Nullable Figure solved;

    /// @param cluster gives the present values of the settings
    public ChallengeTranscript(
            LessonTranscript.Stage stage,
            Function<ChallengeSettings, Map<String, String>> cluster) {
        this.stage = stage;
        this.cluster = cluster;
    }

    /// The values at the start, by [dev.vitrine.lesson.ChangeableSetting#key].
    Map<String, String> values() {
        return values;
    }

    @Nullable Figure before() {
        return before;
    }

    /// The picture after the test; null if the test has failed.
    @Nullable Figure solved() {
        return solved;
    }

    @Override
    public Map<String, String> awaitChanges(Challenge challenge, ChallengeSettings settings) {
        values = cluster.apply(settings);
        before = stage.draw(say("The cluster before your changes"));
        return challenge.solution();
    }

    @Override
    public void onStep(String number, Step step) {
        stage.begin(number, step);
    }

    @Override
    public void onReferences(List<Reference> references) {
        stage.refer(references);
    }

    @Override
    public void onEnd(LessonOutcome outcome) {
        if (outcome.passed()) {
            solved = stage.draw(say("The cluster after the test"));
        }
    }
}
