package dev.vitrine.picture.shapes;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Says whether an element of the stage is a sign, a subject itself or a plain label, and which
/// subjects it belongs to.
///
/// @param sign null for a subject itself, and for a label that is not a sign
/// @param isThing whether the element is the card, frame or row of a subject
/// @param about the subjects that the element belongs to. A replica also stands for its broker,
///   partition and topic
/// @param offsets the records that the element marks; null for none
/// @param colour the text colour of a phrase that refers to the element
public record SignMeaning(
        @Nullable Sign sign,
        boolean isThing,
        List<Subject> about,
        @Nullable Range offsets,
        Colour colour)
        implements DrawnElement.Value {
    public static SignMeaning of(Sign sign, Colour colour, Subject... about) {
        return of(sign, colour, List.of(about));
    }

    public static SignMeaning of(Sign sign, Colour colour, List<Subject> about) {
        return new SignMeaning(sign, false, about, null, colour);
    }

    public static SignMeaning ofThing(Colour colour, List<Subject> about) {
        return new SignMeaning(null, true, about, null, colour);
    }

    /// The meaning of a label that no text can refer to, such as "empty". The stage's description
    /// still includes the label.
    public static SignMeaning ofWords(Colour colour, Subject... about) {
        return ofWords(colour, List.of(about));
    }

    public static SignMeaning ofWords(Colour colour, List<Subject> about) {
        return new SignMeaning(null, false, about, null, colour);
    }

    public boolean isWords() {
        return sign == null && !isThing;
    }

    /// A copy that marks a range of offsets.
    ///
    /// @param to exclusive
    public SignMeaning at(long from, long to) {
        return new SignMeaning(sign, isThing, about, new Range(from, to), colour);
    }

    public boolean isAbout(Subject thing) {
        return about.stream().anyMatch(each -> each.equals(thing) || isPart(each, thing));
    }

    private static boolean isPart(Subject part, Subject whole) {
        return switch (part) {
            case Subject.OfReplica(String topic, int partition, int node) ->
                    whole.equals(new Subject.OfNode(node))
                            || whole.equals(new Subject.OfPartition(topic, partition))
                            || whole.equals(new Subject.OfTopic(topic));
            case Subject.OfPartition(String topic, int _) ->
                    whole.equals(new Subject.OfTopic(topic));
            default -> false;
        };
    }
}
