package dev.vitrine.picture.signs.marks;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.AclRule;
import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.frames.parts.CardBadge;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.scene.ReaderRoom;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.rules.RightsRule;
import dev.vitrine.projection.snapshot.Denial;
import dev.vitrine.projection.snapshot.Rights;
import dev.vitrine.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.List;

/// Says as whom a client has logged in, and who may use a topic or a group.
public record RightsWords(DrawingBuilder drawing, StageContent content) {
    private static final double GAP = 6;

    /// More ACLs of a group are only counted.
    private static final int IN_FRAME_MAX = 2;

    private static final int IN_ROW_MAX = 8;

    /// The user of a client. With the internals also its refusal, for which a line may have no
    /// room.
    public List<CardPart> onCard(StageClient client, ClientDetail detail, double width) {
        Rights rights = content.snapshot().rights();
        Subject subject = new Subject.OfClient(client.name());
        List<CardPart> parts = new ArrayList<>();
        if (detail.compareTo(ClientDetail.NAME) > 0
                && !content.options().refersTo(Sign.USER, subject)) {
            return parts;
        }
        String user = rights.users().get(client.name());
        Denial denial = rights.denials().get(client.name());
        if (denial instanceof Denial.OfLogin failed && !failed.user().isEmpty()) {
            parts.add(
                    pill(
                            "user-" + client.name(),
                            say("claims to be %s", failed.user()),
                            SignMeaning.of(Sign.USER, Ink.DANGER_TEXT, subject),
                            width));
        } else if (user != null) {
            String whole = say("logged in as %s", user);
            parts.add(
                    pill(
                            "user-" + client.name(),
                            drawing.pillWidth(whole) <= width ? whole : say("user %s", user),
                            SignMeaning.of(Sign.USER, Ink.ACCENT, subject),
                            width));
        }
        if (denial != null && content.options().showsInternals() && detail == ClientDetail.FULL) {
            parts.addAll(
                    CardPart.Line.wrapped(
                            drawing,
                            say(denial.message()),
                            TextStyle.BODY,
                            Ink.DANGER_TEXT,
                            width));
        }
        return parts;
    }

    /// For the frame of a group, while a text refers to its ACLs.
    public List<CardPart> ofGroup(String group, double width) {
        Subject subject = new Subject.OfGroup(group);
        if (!content.options().refersTo(Sign.ACL, subject)) {
            return List.of();
        }
        List<AclRule> acls = content.snapshot().rights().on(AclRule.GROUP, group);
        List<Words> all =
                acls.isEmpty() || acls.size() > IN_FRAME_MAX ? counted(acls) : named(acls);
        List<CardPart> parts = new ArrayList<>();
        // An ACL of a topic can have the same words.
        parts.add(CardPart.Line.of(say("ACLs of this group"), TextStyle.STRONG, Ink.TEXT));
        for (int i = 0; i < all.size(); i++) {
            SignMeaning meaning = SignMeaning.of(Sign.ACL, all.get(i).ink(), subject);
            parts.add(pill("acl-group-" + group + "-" + i, all.get(i).text(), meaning, width));
        }
        return parts;
    }

    /// Lists the ACLs of a topic below its first partition, and counts those that have no room. A
    /// lesson also shows the one that was just removed.
    void ofTopic(SignLines lines, Box line) {
        TopicPartition id = lines.log().row().log().id();
        if (id.partition() != 0
                || !ReaderRoom.hasAclLine(content)
                || !content.options().explains(Term.ACL)
                || !lines.take(line)) {
            return;
        }
        Rights rights = content.snapshot().rights();
        List<AclRule> acls = rights.on(AclRule.TOPIC, id.topic());
        List<Words> all = new ArrayList<>(acls.isEmpty() ? counted(acls) : named(acls));
        double y = line.centreY();
        double x =
                drawing.label(
                                lines.track().box().x(),
                                y,
                                say("ACLs"),
                                TextStyle.STRONG,
                                Ink.TEXT,
                                lines.track().on())
                        + GAP;
        double room = line.right() - x + GAP;
        for (int shown = Math.min(all.size() - 1, IN_ROW_MAX);
                shown >= 0 && width(all) > room;
                shown--) {
            all.subList(shown, all.size()).clear();
            all.add(new Words("+" + (acls.size() - shown), Ink.MUTED));
        }
        AclRule removed = rights.justRemoved();
        if (removed != null
                && removed.covers(AclRule.TOPIC, id.topic())
                && content.options().isLesson()) {
            all.add(new Words(say("removed: %s", RightsRule.words(removed)), Ink.WARNING_TEXT));
        }
        for (int i = 0; i < all.size() && width(all.subList(0, i + 1)) <= room; i++) {
            Words each = all.get(i);
            Box box =
                    drawing.pill(
                            x + drawing.pillWidth(each.text()) / 2,
                            y,
                            each.text(),
                            each.ink(),
                            false);
            drawing.sign(
                    lines.log().row().id("acl") + "-" + i,
                    each.text(),
                    box,
                    SignMeaning.of(Sign.ACL, each.ink(), lines.replica()));
            x = box.right() + GAP;
        }
    }

    private record Words(String text, Ink ink) {}

    private double width(List<Words> all) {
        return all.stream().mapToDouble(each -> drawing.pillWidth(each.text()) + GAP).sum();
    }

    private static List<Words> counted(List<AclRule> acls) {
        return List.of(
                acls.isEmpty()
                        ? new Words(say("no ACL"), Ink.WARNING_TEXT)
                        : new Words(say("%s {ACL|ACLs}", acls.size()), Ink.MUTED));
    }

    private static List<Words> named(List<AclRule> acls) {
        return acls.stream()
                .map(acl ->
                        new Words(
                                RightsRule.words(acl),
                                acl.allows() ? Ink.GOOD_TEXT : Ink.DANGER_TEXT))
                .toList();
    }

    private CardPart pill(String id, String text, SignMeaning meaning, double width) {
        String shown = drawing.fit(text, width - drawing.pillWidth(""), TextStyle.STRONG);
        return new CardPart.Pill(CardBadge.pill(id, shown, false, meaning));
    }
}
