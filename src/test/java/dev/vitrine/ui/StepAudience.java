package dev.vitrine.ui;

import dev.vitrine.cluster.workload.ConsumerHistory;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Question.OfBroker;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.run.RunData;
import dev.vitrine.run.player.Audience;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Remembers what the lesson view shows in a step.
abstract class StepAudience implements Audience {

    private ViewDirective.Resolved aim = ViewDirective.Resolved.UNCHANGED;
    private String narration = "";
    private List<Reference> references = List.of();
    private @Nullable ShownQuestion question;

    /// The records of the cluster.
    abstract RunData data();

    /// The names of its clients, also of those that have left.
    abstract List<String> clients();

    @Override
    public void onStep(String number, Step step) {
        references = List.of();
    }

    @Override
    public void onReferences(List<Reference> all) {
        references = all;
    }

    @Override
    public void onNarration(String words) {
        narration = words;
    }

    @Override
    public void onLook(ViewDirective.Resolved aimed) {
        aim = aimed;
        question = null;
    }

    @Override
    public void onVerdict(AnswerResult verdict) {
        boolean isBroker = verdict.question() instanceof OfBroker;
        String text = isBroker ? "Broker " + verdict.right() : verdict.text();
        question =
                ShownQuestion.of(verdict.question().text(), List.of())
                        .answer(verdict.right())
                        .reveal(verdict.right(), text);
    }

    /// @param number the chapter and the step: `2.3`
    final LessonMoment moment(
            String number,
            String explanation,
            String turn,
            List<String> faults,
            List<LessonMoment.Log> logs) {
        int dot = number.indexOf('.');
        Map<String, List<ReceivedRecord>> received = new TreeMap<>();
        for (String client : clients()) {
            received.put(
                    client, data().received(client, Long.MAX_VALUE, ConsumerHistory.RECORDS_MAX));
        }
        return new LessonMoment(
                Integer.parseInt(number.substring(0, dot)),
                Integer.parseInt(number.substring(dot + 1)),
                narration,
                question,
                explanation,
                turn,
                faults,
                aim,
                received,
                logs,
                references.stream().map(LessonMoment.Phrase::of).toList());
    }
}
