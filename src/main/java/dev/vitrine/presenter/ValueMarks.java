package dev.vitrine.presenter;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.cluster.tools.OutputValue;
import dev.vitrine.cluster.tools.OutputValue.Field;
import dev.vitrine.lesson.OutputSpot;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.words.ShownQuestion;

import org.jspecify.annotations.Nullable;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/// Decides which values in the output of a step are highlighted: the answers to its question, and
/// the values that its text refers to.
///
/// @param references the references in the text that the student reads
/// @param asked null for no question
/// @param selected the answer that the student has selected but not submitted yet
public record ValueMarks(
        List<Reference> references, @Nullable ShownQuestion asked, @Nullable Long selected) {
    public enum Mark {
        NONE,
        /// A click on the value answers the question.
        OFFERED,
        /// The student has chosen the value, or the text refers to it.
        LIT,
        RIGHT,
        WRONG
    }

    public static ValueMarks of(LessonModel model) {
        return new ValueMarks(
                model.shownReferences(),
                model.questionProperty().get(),
                model.selectedProperty().get());
    }

    public Mark on(OutputValue value) {
        OptionalLong answer = asked == null ? OptionalLong.empty() : asked.answerBy(value);
        if (asked != null && answer.isPresent()) {
            Long its = answer.getAsLong();
            if (asked.waits()) {
                return its.equals(selected) ? Mark.LIT : Mark.OFFERED;
            } else if (its.equals(asked.right())) {
                return Mark.RIGHT;
            } else if (its.equals(asked.given())) {
                return asked.right() == null ? Mark.LIT : Mark.WRONG;
            }
        }
        return references.stream().anyMatch(each -> ValueMeaning.isNamed(value, each))
                ? Mark.LIT
                : Mark.NONE;
    }

    /// Returns the part of a value to highlight. That is the whole value, or only the first broker
    /// of a replica list if the text refers to the broker that took over.
    public OutputValue marked(OutputValue value) {
        List<Integer> replicas = value.numbers(Field.REPLICAS);
        if (value.field() != Field.REPLICAS
                || replicas.isEmpty()
                || references.stream()
                        .filter(each -> each.sign() == Sign.TOOK_OVER)
                        .flatMap(each -> each.subjects().stream())
                        .noneMatch(thing -> OutputSpot.isAbout(value, thing))) {
            return value;
        }
        String first = replicas.getFirst().toString();
        Map<Field, String> row = new EnumMap<>(value.row());
        row.put(Field.REPLICAS, first);
        int to = value.to() - value.value().length() + first.length();
        return new OutputValue(value.from(), to, Field.REPLICAS, row);
    }

    /// Returns the values whose subjects get a ring on the stage.
    public List<OutputValue> lit(List<CommandOutput> outputs) {
        return outputs.stream()
                .flatMap(output -> output.values().stream())
                .filter(value -> on(value) == Mark.LIT || on(value) == Mark.RIGHT)
                .map(this::marked)
                .toList();
    }
}
