package dev.vitrine.export.handout;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.export.handout.PlayedStep.Asked;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Turn;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Collects the texts and pictures of a lesson's steps, while the lesson is played without a
/// window. The questions stay unanswered.
public final class LessonTranscript implements Audience {
    private final Stage stage;
    private final String key;
    private final boolean isPuzzle;
    private final List<PlayedStep> steps = new ArrayList<>();
    private int chapter;
    private boolean introducesTerms;
    private String narration = "";
    private @Nullable Figure before;
    private Asked question = Asked.NOTHING;
    private String turn = "";
    private String explanation = "";
    private final List<String> commands = new ArrayList<>();

    /// Draws the lesson's stage as SVG. Called on the player's thread.
    public interface Stage {
        /// @param number the chapter and the step: `2.3`
        void begin(String number, Step step);

        void refer(List<Reference> references);

        void follow(ViewDirective.Resolved directive);

        /// Draws the present state.
        ///
        /// @param caption what the picture shows
        Figure draw(String caption);
    }

    public LessonTranscript(Lesson lesson, Stage stage) {
        this.stage = stage;
        this.key = key(lesson);
        this.isPuzzle = lesson.isPuzzle();
    }

    /// The step that gets a picture if the lesson has no questions: the last one with the most
    /// facts. Empty if it has questions.
    private static String key(Lesson lesson) {
        String key = "";
        int most = 0;
        for (int chapter = 0; chapter < lesson.chapters().size(); chapter++) {
            List<Step> steps = lesson.chapters().get(chapter).steps();
            for (int place = 0; place < steps.size(); place++) {
                if (steps.get(place).question() != null) {
                    return "";
                }
                int facts = steps.get(place).expectations().size();
                if (facts >= most) {
                    most = facts;
                    key = (chapter + 1) + "." + (place + 1);
                }
            }
        }
        return key;
    }

    List<PlayedStep> steps() {
        return steps;
    }

    @Override
    public void onChapter(int number, Chapter begun) {
        chapter = number;
    }

    @Override
    public void onStep(String number, Step step) {
        introducesTerms = !step.guidance().introduces().isEmpty();
        narration = "";
        before = null;
        question = Asked.NOTHING;
        turn = "";
        commands.clear();
        explanation = "";
        stage.begin(number, step);
    }

    @Override
    public void onReferences(List<Reference> references) {
        stage.refer(references);
    }

    @Override
    public void onNarration(String words) {
        narration = words;
    }

    @Override
    public void onLook(ViewDirective.Resolved directive) {
        stage.follow(directive);
    }

    @Override
    public OptionalLong awaitAnswer(Question asked) {
        boolean isFirst = steps.stream().noneMatch(step -> step.question().isQuestion());
        if (isFirst) {
            before = stage.draw(say("The cluster before the first question"));
        } else if (introducesTerms) {
            // The text refers to the new term's sign: "this line is the high watermark".
            before = stage.draw(asked.text());
        }
        return OptionalLong.empty();
    }

    @Override
    public CompletableFuture<Void> onTurn(Turn begun) {
        turn = begun.text();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onVerdict(AnswerResult verdict) {
        Question asked = verdict.question();
        List<String> choices =
                asked instanceof Question.OfChoice(String _, var offered, var _)
                        ? offered.stream().map(Question.Choice::text).toList()
                        : List.of();
        String right =
                switch (asked) {
                    case Question.OfBroker _ -> say("Broker %s", verdict.right());
                    case Question.OfChoice _ ->
                            (char) ('a' + verdict.right()) + ". " + verdict.text();
                    case Question.OfNumber _ -> verdict.text();
                };
        question = new Asked(asked.text(), choices, right, replies(verdict));
    }

    private static List<String> replies(AnswerResult verdict) {
        if (!(verdict.question() instanceof Question.OfChoice asked)) {
            return List.of();
        }
        return IntStream.range(0, asked.choices().size())
                .filter(i -> i != verdict.right() && !asked.choices().get(i).reply().isEmpty())
                .mapToObj(i ->
                        say(
                                "Not %s: %s",
                                Character.toString('a' + i), asked.choices().get(i).reply()))
                .toList();
    }

    @Override
    public void onOutput(CommandOutput output) {
        commands.add("$ " + output.command().text());
        output.input().forEach(line -> commands.add(">" + line));
        commands.addAll(output.repeatable().lines());
    }

    @Override
    public void onExplanation(String words) {
        explanation = words;
    }

    @Override
    public void onStepDone(String number, Step step, Snapshot snapshot) {
        boolean isKey = question.isQuestion() || number.equals(key);
        Figure after = isKey ? stage.draw(say("The cluster after this step")) : null;
        if (isPuzzle && steps.isEmpty()) {
            after = stage.draw(say("The cluster before your changes"));
        }
        steps.add(
                new PlayedStep(
                        chapter,
                        narration,
                        before,
                        question,
                        turn,
                        String.join("\n", commands),
                        explanation,
                        after,
                        step.variation(),
                        step.guidance().onPaper(),
                        step.guidance().notes(),
                        step.keepsOutput()));
    }
}
