package dev.vitrine.picture.words;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.tools.OutputValue;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.OutputSpot;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Spot;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A question and, after it is answered, its result.
///
/// @param choices empty when the answer is a number
/// @param offsets the offsets that the student can click, when that number is an offset
/// @param given the student's answer; null until it is given
/// @param right the right answer; null until it is revealed
/// @param because the right answer as text; empty until it is revealed
/// @param votes of the class in a lecture; null when one student answers
public record ShownQuestion(
        String text,
        List<Choice> choices,
        List<Spot> offsets,
        @Nullable Long given,
        @Nullable Long right,
        String because,
        @Nullable Votes votes) {
    /// @param value index of the choice, or a broker's id
    /// @param subject a click on it on the stage selects this choice; null for none
    /// @param offset in the partition `subject`, or [Spot#WHOLE]
    /// @param output a value in the output of a command that selects this choice; null for none
    /// @param reply explains why this choice is wrong; null for none
    public record Choice(
            String text,
            long value,
            @Nullable Subject subject,
            long offset,
            @Nullable OutputSpot output,
            @Nullable String reply) {
        public Choice(String text, long value, @Nullable Subject subject) {
            this(text, value, subject, Spot.WHOLE, null, null);
        }

        /// Whether the clicked subject is this choice's subject or a part of it. A replica does not
        /// select its broker, because the student may want to inspect the replica first.
        public boolean isChosenBy(Subject clicked) {
            if (subject == null || offset != Spot.WHOLE) {
                return false;
            }
            return switch (clicked) {
                case Subject.OfReplica(String topic, int partition, int _) ->
                        subject.equals(new Subject.OfPartition(topic, partition))
                                || subject.equals(new Subject.OfTopic(topic));
                case Subject.OfPartition(String topic, int _) ->
                        subject.equals(clicked) || subject.equals(new Subject.OfTopic(topic));
                case Subject.OfMember(String group, String _) ->
                        subject.equals(new Subject.OfGroup(group));
                case Subject.OfNode _,
                        Subject.OfTopic _,
                        Subject.OfClient _,
                        Subject.OfGroup _,
                        Subject.OfMessage _,
                        Subject.OfFrame _,
                        Subject.OfCluster _ ->
                        subject.equals(clicked);
            };
        }
    }

    public static ShownQuestion of(String text, List<Choice> choices) {
        return new ShownQuestion(text, List.copyOf(choices), List.of(), null, null, "", null);
    }

    /// @param cluster supplies the brokers to choose from
    public static ShownQuestion of(Question question, Snapshot cluster) {
        List<Choice> choices =
                switch (question) {
                    case Question.OfChoice(String _, var offered, var _) ->
                            IntStream.range(0, offered.size())
                                    .mapToObj(i -> choice(offered.get(i), i))
                                    .toList();
                    case Question.OfNumber _ -> List.of();
                    case Question.OfBroker _ ->
                            cluster.nodes().stream()
                                    .filter(NodeView::broker)
                                    .map(node -> broker(node.id()))
                                    .toList();
                };
        List<Spot> offsets =
                question instanceof Question.OfNumber number ? number.offsets() : List.of();
        return new ShownQuestion(question.text(), choices, offsets, null, null, "", null);
    }

    private static Choice choice(Question.Choice offered, int index) {
        Spot spot = offered.place() == null ? null : offered.place().spot();
        String reply = offered.reply().isEmpty() ? null : offered.reply();
        return spot == null
                ? new Choice(offered.text(), index, null, Spot.WHOLE, offered.output(), reply)
                : new Choice(offered.text(), index, spot.thing(), spot.offset(), null, reply);
    }

    /// The clickable spots on the stage, keyed by the answer that each gives.
    public Map<Long, Spot> spots() {
        Map<Long, Spot> spots = new LinkedHashMap<>();
        offsets.forEach(spot -> spots.put(spot.offset(), spot));
        for (Choice choice : choices) {
            if (choice.subject != null) {
                spots.put(choice.value, new Spot(choice.subject, choice.offset));
            }
        }
        return spots;
    }

    private static Choice broker(int id) {
        return new Choice(say("Broker %d", id), id, new Subject.OfNode(id));
    }

    public ShownQuestion answer(long answer) {
        return new ShownQuestion(text, choices, offsets, answer, right, because, votes);
    }

    public ShownQuestion reveal(long answer, String words) {
        return new ShownQuestion(text, choices, offsets, given, answer, words, votes);
    }

    public ShownQuestion reveal(AnswerResult verdict) {
        boolean isBroker = verdict.question() instanceof Question.OfBroker;
        String words = isBroker ? say("Broker %d", verdict.right()) : verdict.text();
        return reveal(verdict.right(), words);
    }

    public ShownQuestion with(@Nullable Votes others) {
        return new ShownQuestion(text, choices, offsets, given, right, because, others);
    }

    /// A copy with the given answer and the votes of `other`.
    public ShownQuestion answeredLike(ShownQuestion other) {
        return new ShownQuestion(text, choices, offsets, other.given, right, because, other.votes);
    }

    /// Ends the vote. The answer with the most votes becomes the class's answer, unless there is a
    /// tie.
    public ShownQuestion endVote() {
        if (votes == null) {
            return this;
        }
        ShownQuestion ended = with(votes.close());
        OptionalLong chosen = votes.mostChosen();
        return chosen.isPresent() ? ended.answer(chosen.getAsLong()) : ended;
    }

    public boolean waits() {
        return given == null && right == null && (votes == null || votes.isOpen());
    }

    /// The answer that a click on an item of the stage gives; empty for none.
    public OptionalLong answerBy(Subject clicked) {
        return choices.stream()
                .filter(choice -> choice.isChosenBy(clicked))
                .mapToLong(Choice::value)
                .findFirst();
    }

    /// The answer that a click on a value in the output of a command gives; empty for none.
    public OptionalLong answerBy(OutputValue clicked) {
        return choices.stream()
                .filter(choice -> choice.output != null && choice.output.is(clicked))
                .mapToLong(Choice::value)
                .findFirst();
    }

    /// Whether the student is to find the answer in the output of a command now.
    public boolean waitsForOutput() {
        return waits() && choices.stream().anyMatch(choice -> choice.output != null);
    }

    /// The answer of the entry of [#spots] with this index, from 0; empty if the question does not
    /// wait for an answer.
    public OptionalLong answerAt(int spot) {
        return spots().keySet().stream()
                .skip(spot)
                .filter(_ -> waits())
                .mapToLong(Long::longValue)
                .findFirst();
    }

    /// The feedback text after the right answer is revealed.
    public String verdict() {
        if (!reply().isEmpty()) {
            return say("Not quite. %s Right answer: %s", reply(), because);
        }
        return say(
                given == null
                        ? "The right answer: %s"
                        : isRight() ? "Right: %s" : "Not quite. Right answer: %s",
                because);
    }

    /// The explanation of why the given answer is wrong. Empty unless it is known to be wrong.
    public String reply() {
        if (given == null || right == null || isRight()) {
            return "";
        }
        return choices.stream()
                .filter(choice -> Objects.equals(given, choice.value))
                .flatMap(choice -> Stream.ofNullable(choice.reply))
                .findFirst()
                .orElse("");
    }

    public boolean isRight() {
        return given != null && given.equals(right);
    }
}
