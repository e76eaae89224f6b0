package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.GroupHistory.MemberPast;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.scene.Membership;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.shapes.Colour;

import java.util.List;

/// A note that a static member has replaced an earlier member with the same instance id. It is
/// shown until the group next rebalances.
record ReturnNote(NoteOnCard note, StageClient consumer) {
    List<CardPart> parts() {
        MemberPast former =
                note.shows(Sign.SAME_PLACE) ? new Membership(consumer).replaced() : null;
        if (former == null || !consumer.isHere()) {
            return List.of();
        }
        String words =
                former.clientId().equals(consumer.name())
                        ? say("is back in its place, without a rebalance")
                        : say(
                                "same name: it took the place of %s",
                                note.scene().nameOf(former.name()));
        return note.of(Sign.SAME_PLACE, Colour.GOOD_TEXT, words);
    }
}
