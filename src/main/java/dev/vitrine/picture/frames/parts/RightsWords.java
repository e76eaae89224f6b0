package dev.vitrine.picture.frames.parts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.AclRule;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Denial;
import dev.vitrine.model.projection.snapshot.Rights;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.marks.AclMarks;

import java.util.ArrayList;
import java.util.List;

/// Creates the card parts for authentication and authorization: a client's user, its denial, and
/// the ACLs of a group.
public record RightsWords(DrawingBuilder drawing, StageScene scene) {

    /// The maximum number of ACLs that a group's frame lists. With more, the frame only counts
    /// them.
    private static final int IN_FRAME_MAX = 2;

    /// The pill with a client's user. A full card on a stage with the internals also gets the
    /// denial's message, which may not fit on the client's wire.
    public List<CardPart> onCard(StageClient client, ClientDetail detail, double width) {
        Rights rights = scene.snapshot().rights();
        Subject subject = new Subject.OfClient(client.name());
        List<CardPart> parts = new ArrayList<>();
        if (detail.compareTo(ClientDetail.NAME) > 0 && !scene.refersTo(Sign.USER, subject)) {
            return parts;
        }
        String user = rights.users().get(client.name());
        Denial denial = rights.denials().get(client.name());
        if (denial instanceof Denial.OfLogin failed && !failed.user().isEmpty()) {
            parts.add(
                    pill(
                            "user-" + client.name(),
                            say("claims to be %s", failed.user()),
                            SignMeaning.of(Sign.USER, Colour.DANGER_TEXT, subject),
                            width));
        } else if (user != null) {
            String whole = say("logged in as %s", user);
            parts.add(
                    pill(
                            "user-" + client.name(),
                            drawing.pillWidth(whole) <= width ? whole : say("user %s", user),
                            SignMeaning.of(Sign.USER, Colour.ACCENT, subject),
                            width));
        }
        if (denial != null && scene.has(Feature.CLIENT_DETAILS) && detail == ClientDetail.FULL) {
            parts.addAll(
                    CardPart.Line.wrapped(
                            drawing,
                            say(denial.message()),
                            TextStyle.BODY,
                            Colour.DANGER_TEXT,
                            width));
        }
        return parts;
    }

    /// The ACLs of a group, for its frame. Empty unless a text refers to them.
    public List<CardPart> ofGroup(String group, double width) {
        Subject subject = new Subject.OfGroup(group);
        if (!scene.refersTo(Sign.ACL, subject)) {
            return List.of();
        }
        List<AclRule> acls = scene.snapshot().rights().on(AclRule.GROUP, group);
        List<AclMarks.Words> all =
                acls.isEmpty() || acls.size() > IN_FRAME_MAX
                        ? AclMarks.counted(acls)
                        : AclMarks.named(acls);
        List<CardPart> parts = new ArrayList<>();
        // Add a heading, because an ACL of a topic can have the same text.
        parts.add(CardPart.Line.of(say("ACLs of this group"), TextStyle.STRONG, Colour.TEXT));
        for (int i = 0; i < all.size(); i++) {
            SignMeaning meaning = SignMeaning.of(Sign.ACL, all.get(i).colour(), subject);
            parts.add(pill("acl-group-" + group + "-" + i, all.get(i).text(), meaning, width));
        }
        return parts;
    }

    private CardPart pill(String id, String text, SignMeaning meaning, double width) {
        String shown = drawing.fit(text, width - drawing.pillWidth(""), TextStyle.STRONG);
        return new CardPart.Pill(CardBadge.pill(id, shown, false, meaning));
    }
}
