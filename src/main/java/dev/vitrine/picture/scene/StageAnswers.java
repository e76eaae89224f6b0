package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.lesson.Spot;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.words.ShownQuestion;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// The state of a question that is answered by a click on a spot of the stage.
///
/// @param offered the spots to click, in the order of [ShownQuestion#spots]; empty after the answer
/// @param hasOthers whether some answers have no spot
/// @param own the spot of the student's answer; null for none
/// @param right the spot of the right answer; null for none, and while it is not known
/// @param isJudged whether the right answer is known
/// @param hidesResults whether every sign of the explanation waits for the answer
/// @param isOpen whether any question waits for the student, also one without spots
public record StageAnswers(
        List<Spot> offered,
        boolean hasOthers,
        @Nullable Spot own,
        @Nullable Spot right,
        boolean isJudged,
        boolean hidesResults,
        boolean isOpen) {
    public static final StageAnswers NONE = new StageAnswers(List.of(), false, null, null, false);

    /// A question is open, and nobody is asked to click.
    public static final StageAnswers UNATTENDED =
            new StageAnswers(List.of(), false, null, null, false, true, true);

    /// For a question that is not about an output.
    public StageAnswers(
            List<Spot> offered,
            boolean hasOthers,
            @Nullable Spot own,
            @Nullable Spot right,
            boolean isJudged) {
        this(offered, hasOthers, own, right, isJudged, false, !offered.isEmpty());
    }

    /// Without an answer of the student the result has no marks.
    ///
    /// @param selected the answer that the student has selected and not given yet
    public static StageAnswers of(@Nullable ShownQuestion asked, @Nullable Long selected) {
        if (asked == null || asked.spots().isEmpty()) {
            return new StageAnswers(
                    List.of(),
                    false,
                    null,
                    null,
                    false,
                    asked != null && asked.waitsForOutput(),
                    asked != null && asked.waits());
        }
        if (asked.waits()) {
            List<Spot> offered = List.copyOf(asked.spots().values());
            boolean hasOthers = asked.choices().size() > offered.size();
            return new StageAnswers(offered, hasOthers, spot(asked, selected), null, false);
        }
        if (asked.given() == null) {
            return NONE;
        }
        Spot own = spot(asked, asked.given());
        Spot right = spot(asked, asked.right());
        // A wrong answer may name the right spot, for a wrong reason.
        boolean seemsRight = !asked.isRight() && Objects.equals(own, right);
        return new StageAnswers(
                List.of(), false, seemsRight ? null : own, right, asked.right() != null);
    }

    private static @Nullable Spot spot(ShownQuestion asked, @Nullable Long answer) {
        return answer == null ? null : asked.spots().get(answer);
    }

    /// Whether the reference's sign must stay hidden until the student answers. A sign of the
    /// explanation must if it is at an offered spot, or if the answer is true already and only has
    /// to be found in an output.
    boolean isGivenAwayBy(Reference reference) {
        return reference.isResult()
                && reference.sign() != null
                && (hidesResults
                        || (isOpen && reference.has(SignTrait.GIVES_ANSWER_AWAY))
                        || offered.stream().anyMatch(spot -> names(reference, spot)));
    }

    private static boolean names(Reference reference, Spot spot) {
        Range offsets = reference.offsets();
        return reference.subjects().contains(spot.thing())
                && (!spot.isOffset()
                        || (offsets != null
                                && offsets.from() <= spot.offset()
                                && spot.offset() < offsets.to()));
    }

    /// Each spot that the stage has to show.
    Stream<Spot> all() {
        return Stream.concat(offered.stream(), Stream.of(own, right).filter(Objects::nonNull))
                .distinct();
    }

    /// The spots that are offsets of the partition.
    public List<Spot> in(TopicPartition id) {
        Subject partition = new Subject.OfPartition(id.topic(), id.partition());
        return all().filter(each -> each.isOffset() && each.thing().equals(partition)).toList();
    }

    /// One past the highest offset among the partition's spots; 0 if there is none.
    public long end(TopicPartition id) {
        return in(id).stream().mapToLong(each -> each.offset() + 1).max().orElse(0);
    }
}
