package dev.vitrine.picture.scene;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.ShareChange;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.ShareSpan;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;

/// The colour, the sign and the label for a span of records of a share group.
public record ShareState(GroupView group, ShareSpan span) {
    /// The label of the span: the member that holds or has acknowledged the records, or else a word
    /// for their state.
    public String byWhom(ShownNames names) {
        return switch (span.state()) {
            case ACQUIRED, ACKNOWLEDGED -> names.of(span.client());
            case AVAILABLE -> say("again");
            case ARCHIVED ->
                    span.change() == null
                            ? ""
                            : span.change() == ShareChange.REJECTED
                                    ? say("rejected")
                                    : say("at limit");
        };
    }

    public Colour colour() {
        return switch (span.state()) {
            case ACQUIRED -> ClientColours.colour(group);
            case ACKNOWLEDGED -> Colour.GOOD_TEXT;
            case AVAILABLE -> Colour.WARNING_TEXT;
            case ARCHIVED -> Colour.DANGER_TEXT;
        };
    }

    public Sign sign() {
        return switch (span.state()) {
            case ACQUIRED -> Sign.LOCKED;
            case ACKNOWLEDGED -> Sign.ACCEPTED;
            case AVAILABLE -> Sign.AVAILABLE;
            case ARCHIVED -> Sign.ARCHIVED;
        };
    }

    /// The meaning of a sign that belongs to the group, the member and a replica.
    public SignMeaning meaning(Sign sign, Subject replica) {
        return SignMeaning.of(
                sign,
                colour(),
                new Subject.OfGroup(group.name()),
                new Subject.OfClient(span.client()),
                replica);
    }
}
